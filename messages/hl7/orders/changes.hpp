// Merges the clinical content of a later message into an order. The newest value wins, and no value
// is lost: a replaced one is kept in a `changed` item ("Côté : gauche → droit"), a note that is not
// repeated stays with a mark, and the values of an outdated message go into `outdated` items.
#pragma once

#include <string>
#include <string_view>

#include "messages/hl7/payload/sealed.hpp"

namespace vigie::hl7 {

inline constexpr std::string_view changed_code = "changed", outdated_code = "outdated";

/// Appends a `changed` item. The list is bounded: side, procedure, modality and patient go last,
/// and a `cut` item says that something went.
void record_change(Sealed& sealed, std::string_view label, std::string_view before,
                   std::string_view after);

/// The order contradicts itself about the side, or another message contradicts the order.
bool is_side_disputed(const Sealed& sealed);

/// An `outdated` item.
ContextItem outdated_item(std::string_view label, std::string_view value);
/// All of `said`, for people, if a part of it is not in `kept`; else empty, as for an unnamed
/// patient.
std::string other_identity(const Identity& kept, const Identity& said);
/// What people call the items of a code: "Question", "Créatinine".
std::string_view label_of_code(std::string_view code);
/// The words of code^text^scheme, else its code.
std::string procedure_words(std::string_view procedure);
/// Two values of code^text^scheme differ by more than spelling, or the second adds words.
bool is_other_procedure(std::string_view known, std::string_view said);

/// Turns whatever in the late message `said` would overwrite `base` into `outdated` items.
void set_outdated_aside(const Sealed& base, Lateness late, Sealed& said);

/// Sets procedure, version and context of `out` from `said` over `base`.
void merge_clinical(const Sealed& base, const Sealed& said, Sealed& out);

}  // namespace vigie::hl7
