// Merges the clinical content of a later message into an order. The newest value wins, and no value
// is lost: a real difference is listed in a `changed` item ("Côté : gauche → droit"), a note that
// is not repeated stays with a mark, and any other replaced value goes into an `earlier` item.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include "messages/hl7/orders/context_items.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/assessment.hpp"
#include "messages/types/directory.hpp"

namespace vigie::hl7 {

/// All of `said`, for people, if a part of it is not in `kept`; else empty, as for an unnamed
/// patient.
std::string other_identity(const Identity& kept, const Identity& incoming);

/// Without its country code and separators.
std::string phone_digits(std::string_view phone);
/// Both are given, and are not the same number.
bool is_other_phone(std::string_view known, std::string_view incoming);

/// The words of code^text^scheme, else its code.
std::string procedure_words(std::string_view procedure);
/// The second code^text^scheme has another code or other words, whatever they mean.
bool is_reworded(std::string_view known, std::string_view incoming);
/// In what the procedure of `said` differs enough from that of `base` to stop someone.
Concerns procedure_differences(const Sealed& base, const Sealed& incoming,
                               const Protocol* protocol);
/// `said` has a question that is not a repetition, a part or a concatenation of the known ones.
bool asks_more(const ContextItems& known, const ContextItems& incoming);

/// The safety codes under which the payload has a hazard or a doubt.
std::set<std::string> notable_codes(const Sealed& payload);
/// A replaced or outdated value of this item is listed, rather than only kept.
/// @param current The payload with the value that holds instead.
/// @param notable Its notable_codes().
bool is_worth_listing(const ContextItem& item, const Sealed& current,
                      const std::set<std::string>& notable);

/// Gives the items that only repeat `base`, in other capitals, accents or spacing, their known
/// text.
void keep_known_wording(const Sealed& base, Sealed& incoming);

/// Sets procedure, version and context of `out` from `said` over `base`.
void merge_clinical(const Sealed& base, const Sealed& incoming, const Protocol* protocol,
                    Sealed& out);
/// merge() for an exam that may have a protocol, against which a first statement is compared.
Sealed merge(const Sealed& base, Sealed newer, Lateness late, const Protocol* protocol);
struct Order;
/// Gives `after` the numbers of a merge, even if that has too few names to replace an identity.
void take_numbers(const Order& merge, const Sealed& before, Sealed& after);

}  // namespace vigie::hl7
