// The kinds of context items, and the items in which Vigie keeps an order's history.
#pragma once

#include <initializer_list>
#include <string_view>
#include <vector>

#include "messages/hl7/payload/sealed.hpp"

namespace vigie::hl7 {

using ContextItems = std::vector<ContextItem>;

inline constexpr std::string_view changed_code = "changed", outdated_code = "outdated",
                                  unapplied_code = "unapplied", earlier_code = "earlier";
inline constexpr std::string_view earlier_mark = " (message précédent)";
inline constexpr std::string_view other_wording_label = "Examen selon un autre message : ";
inline constexpr std::string_view dispute_mark = " selon un avis de l'hôpital";

bool has_code_in(const ContextItem& item, std::initializer_list<std::string_view> codes);
bool holds_item(const ContextItems& items, const ContextItem& item);
/// It has one of the four codes above.
bool is_history(const ContextItem& item);
/// Vigie's own remarks, and what is not clinical.
bool is_remark(const ContextItem& item);
bool is_about_side(const ContextItem& item);
bool is_about_procedure(const ContextItem& item);
/// An item other than `side` that repeats the side of its order in the hospital's words.
bool restates_side(const ContextItem& item, Side side);
/// The warning that another message contradicts the order's side.
bool is_dispute(const ContextItem& item);
/// The order contradicts itself about the side, or another message contradicts the order.
bool is_side_disputed(const Sealed& sealed);

struct Labelled {
  std::string_view label, value;
};
Labelled labelled(const ContextItem& item);
/// What people call the items of a code: "Question", "Créatinine".
std::string_view label_of_code(std::string_view code);
std::string_view modality_in_french(Modality modality);

/// Appends a `changed` item.
void record_change(Sealed& sealed, std::string_view label, std::string_view before,
                   std::string_view after);
/// Appends an `earlier` item, once. A code of one or two characters is not kept.
void keep_earlier(Sealed& sealed, std::string_view label, std::string_view value);
ContextItem outdated_item(std::string_view label, std::string_view value);
/// Appends it, once, to a bounded list.
void add_unapplied(Sealed& sealed, const Unapplied& unapplied);
/// Drops the oldest items of a long history: side, procedure, modality and patient go last, and a
/// `cut` item says that something went.
void bound_history(ContextItems& context);

}  // namespace vigie::hl7
