// The kinds of context items, and the items in which Vigie keeps an order's history.
#pragma once

#include <initializer_list>
#include <string_view>
#include <vector>

#include "messages/hl7/payload/sealed.hpp"

namespace vigie::hl7 {

inline constexpr std::string_view changed_code = "changed", outdated_code = "outdated",
                                  unapplied_code = "unapplied", earlier_code = "earlier";
/// Labels are merge keys in stored payloads, so they never change.
inline constexpr std::string_view other_wording_label = "Examen selon un autre message",
                                  replacement_label = "Remplace la demande";
/// Those under which the changes of an attribute are recorded.
inline constexpr std::pair<Concern, std::string_view> attribute_labels[] = {
    {Concern::side, "Côté"},           {Concern::procedure, "Examen"},
    {Concern::modality, "Modalité"},   {Concern::region, "Région"},
    {Concern::injection, "Injection"}, {Concern::patient, "Patient"},
    {Concern::question, "Question"},   {Concern::urgency, "Urgence"},
    {Concern::patient, "Sexe"}};
/// The attribute that a `changed` item is about; else Concern::other.
Concern changed_attribute(const ContextItem& item);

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

/// An item that quotes `value` under a label.
ContextItem labelled(std::string_view code, std::string_view label, ContextItem value);
/// Likewise under the item's own label, or that of its code.
ContextItem labelled(std::string_view code, const ContextItem& item);
/// What labelled() has quoted; else the item.
const ContextItem& unquoted(const ContextItem& item);
/// Quotes a fact that came under the name of a patient who may be another one.
ContextItem under_name(std::string_view code, const std::string& name, const ContextItem& fact);
/// The start of its sentence, if that is longer.
ContextItem shortened_item(ContextItem item, std::size_t bytes_max);
/// What people call the items of a code: "Question", "Créatinine".
std::string_view label_of_code(std::string_view code);
std::string_view modality_in_french(Modality modality);

ContextItem change_item(std::string_view label, ContextItem before, ContextItem after);
/// Appends a `changed` item.
void record_change(Sealed& sealed, ContextItem change);
void record_change(Sealed& sealed, std::string_view label, std::string_view before,
                   std::string_view after);
/// Appends an `earlier` item, once. A code of one or two characters is not kept.
void keep_earlier(Sealed& sealed, std::string_view label, std::string_view value);
void keep_earlier(Sealed& sealed, ContextItem labelled);
ContextItem outdated_item(std::string_view label, std::string_view value);
ContextItem outdated_item(const ContextItem& item);
/// Appends it, once, to a bounded list.
void add_unapplied(Sealed& sealed, const Unapplied& unapplied);
/// Drops the oldest items of a long history: side, procedure, modality and patient go last, and a
/// `cut` item says that something went.
void bound_history(ContextItems& context);

}  // namespace vigie::hl7
