// What the reader should know, and what came with the request: the "question, context", "done" and
// "attachments" rows of table 1.2. Internal.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/syntax/group.hpp"

namespace vigie::hl7 {

/// A piece of context, and the field that said it.
struct FoundContext {
  ContextItem item;
  std::string source;  ///< "OBX(11322-5)-5"
};

/// All that the group says, of an order or of a patient (ADT), but what is administrative or has a
/// place outside the context. Most important first. ops/docs/hl7-fields.md lists the codes.
std::vector<FoundContext> found_context(const Group& group);
/// The same, without where it stood.
std::vector<ContextItem> context_of(const Group& group);

/// What became of a populated field. Where its values fare differently, the last of these counts.
enum class Outcome : std::uint8_t { administrative, mapped, other };
struct FieldOutcome {
  const Segment* segment = nullptr;
  int field = 0;
  Outcome outcome = Outcome::other;
  std::string target;  ///< the kind of administrative field, the named place, or the label shown
};
/// For each populated field of the group and of the header, in the order of the message.
std::vector<FieldOutcome> field_outcomes(const Group& group);

/// A longer field is not echoed in the report: the payload has room for one copy, in the context.
inline constexpr std::size_t echo_bytes_max = 1024;

inline constexpr std::string_view viewer_code = "URL_PARTIELLE_VIEWER";

/// OBX of type ED, but the viewer's address.
std::vector<Attachment> attachments_of(const Group& group);

/// SHA-256 of the parts, joined by CR; 32 bytes.
std::string sha256(const std::vector<std::string_view>& parts);

}  // namespace vigie::hl7
