// The typed facts of a stored payload. They are derived on each reading, so the payloads of earlier
// releases have them too.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/clinical/difference.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/exam.hpp"

namespace vigie::hl7 {

/// The context code of a kind: "creatinine" for renal function, "precaution" for isolation.
std::string_view code_of(clinical::HazardKind kind);

/// The age is that on the day of the order or, for a payload without a time, by `age_class`.
clinical::Patient clinical_patient(const Sealed& payload, AgeClass age_class = AgeClass::unknown);

/// Of a critical result, or a safety item that is not emptied; nothing for any other.
std::optional<clinical::Hazard> hazard_of(const ContextItem& item, clinical::Patient patient = {});
/// One for each safety item, then what the other texts mention in addition.
std::vector<clinical::Hazard> hazards_of(const Sealed& payload,
                                         AgeClass age_class = AgeClass::unknown);

/// @param source The item in which the hazard was found.
HazardTopic topic_of(const clinical::Hazard& hazard, const ContextItem& source);
/// A laboratory's result, remark or report that bears on no protocol. Its notes are judged apart.
bool is_routine(const ContextItem& item);

/// It warns of a contradiction about the side.
bool is_side_hazard(const clinical::Hazard& hazard);
/// The item that states one of hazards_of(payload). For a mention, it is made of that passage.
ContextItem item_of(const clinical::Hazard& hazard, const Sealed& payload);

/// Of a stored code^text^scheme alone, with the side of its wording.
clinical::Procedure typed_procedure(std::string_view procedure);
/// As the hospital last stated it.
clinical::Procedure typed_procedure(const Sealed& payload);

/// The sides that the clinical questions name.
Side question_side_of(const Sealed& payload);

clinical::Facts facts_of(const Sealed& payload, AgeClass age_class = AgeClass::unknown);
/// The request's own attributes count where its payload has none.
clinical::Facts facts_of(const Request& request);

/// An item's text for a screen: without field numbers, which are merge keys in the payload, and
/// without empty components. Empty for administrative data that an earlier release stored.
std::string readable_text(const ContextItem& item, Language language = Language::french);
/// What the hospital wrote: without the label of a field, and the mark of an earlier message.
std::string own_words(ContextItem item);

/// A line for each clinical text of `after` that `before` lacks, unless it is routine.
std::vector<std::string> new_texts(const Sealed& before, const Sealed& after,
                                   Language language = Language::french);
/// Of the results flagged HH, LL or AA that `after` has and `before` lacks.
std::vector<HazardTopic> new_critical_results(const Sealed& before, const Sealed& after);

/// The warning, if a note or the question asks for the other side than the order.
std::optional<clinical::Hazard> contrary_side_in(const Sealed& payload);

}  // namespace vigie::hl7
