// What a message that is neither an order nor an admission says about its patient: laboratory
// results and documents. Internal.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/syntax/group.hpp"

namespace vigie::hl7 {

/// The segment is an OBX that says to whom a document may be sent.
bool is_routing_flag(const Group& group, const Segment* segment);
/// The segment is a routing flag, or an OBX that is recognised as another analyte than a hazard's:
/// by the feed's settings, its LOINC code or the lexicon.
bool is_routine_observation(const Group& group, const Segment* segment);

/// A laboratory also names allergens and isolates, so other kinds count only if present.
bool is_hazard_of_result(const ContextItem& item);
/// Its hazards and, of a laboratory's message, whatever else is not a normal value.
ContextItems context_of_result(const Group& group);
/// The title in OBX-3 or TXA-2. A laboratory's report that may be the only source of a creatinine
/// is marked as to be read, and so no longer has the title of a routine document.
std::string document_label(const Group& group, std::string_view field);
/// All but imaging reports, without their content: a stay's documents would fill the payload.
std::vector<Attachment> documents_of_result(const Group& group);

}  // namespace vigie::hl7
