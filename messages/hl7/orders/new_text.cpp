// Finds the clinical text that a change brings. An item's kind, field and flag decide, so text in
// unknown words counts like any other.
#include <algorithm>
#include <set>

#include "messages/clinical/laboratory.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/context_items.hpp"
#include "messages/hl7/orders/imaging_facts.hpp"
#include "messages/hl7/orders/unapplied.hpp"
#include "messages/hl7/terms/field_values.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

/// "68 kg".
bool is_bare_quantity(const std::string& text) {
  const auto words = support::split(text.substr(0, text.find(" (")), " ");
  return words.size() == 1 || (words.size() == 2 && words[1].size() <= 3);
}

/// Of the fields without a place of their own, all but those about people, places and scheduling.
bool is_clinical_field(const ContextItem& item) {
  if (is_one_of(item.field,
                "PD1-6 PV1-15 PV2-4 PV2-39 PV2-42 OBR-12 OBR-13 OBR-31 OBR-39 OBR-43 "
                "PV2-40 OBR-38 OBR-45 OBR-46 OBR-47 OBR-48"))
    return true;
  const bool is_reference =
      item.text.find(' ') == item.text.npos && std::ranges::any_of(item.text, support::is_digit);
  return !item.field.empty() && !(item.field.starts_with('Z') && is_reference) &&
         !is_one_of(item.field.substr(0, 3), "MSH EVN PID PD1 NK1 CTD PV1 PV2 ORC OBR TQ1 TQ2 IPC");
}

/// A renal or pregnancy test that is no hazard counts as normal, such as a filtration of 75.
bool is_normal_result(const ContextItem& item, clinical::Patient patient) {
  constexpr std::size_t dose_bytes_max = 40;
  const bool is_number = item.text.find_first_of("0123456789<>") == 0;
  const bool is_test =
      item.code == "creatinine" ? is_number : item.code == "pregnancy" && !item.identifier.empty();
  if (is_test && !item.text.empty() &&
      hazard_of(statement_of(item), patient)->grade == clinical::Grade::absent)
    return true;
  if (item.flag != ResultFlag::none) return item.flag == ResultFlag::normal;
  if (!is_number) return false;
  if (item.code == observation_code)
    return item.text.size() <= dose_bytes_max && is_imaging_dose(item.label + item.text);
  return has_code_in(item, {"weight", "height"}) && is_bare_quantity(item.text);
}

/// A creatinine that has doubled suggests an acute kidney injury, even within its limit.
bool has_doubled(const ContextItem& item, const Sealed& before, clinical::Patient patient) {
  if (item.code != "creatinine" || is_routine(item)) return false;
  const auto result = hazard_of(item, patient);
  return result && result->renal_percent > 0 &&
         clinical::added_by(*result, clinical::KnownHazards(hazards_of(before))) ==
             clinical::Difference::unclear_hazard;
}

bool is_clinical_text(const ContextItem& item, clinical::Patient patient) {
  if (item.is(ItemStatus::administrative) || is_side_warning(item) || is_routine(item) ||
      is_normal_result(item, patient))
    return false;
  if (item.code == "other") return is_clinical_field(item);
  return !(is_remark(item) || is_history(item) || is_about_procedure(item) ||
           has_code_in(item, {"", "wanted", "product", "device"}));
}

/// A system may move free text to another field, but an answer only repeats itself under its label.
class KnownItems {
 public:
  explicit KnownItems(const ContextItems& items) {
    for (const ContextItem& item : items) {
      if (item.code == earlier_code || is_taken_back(item)) continue;
      const ContextItem& incoming = unquoted(item);
      answers_.insert(answer_key(item));
      if (is_free_text(incoming.code)) texts_.add(own_words(statement_of(incoming)));
      for (const std::string& note : incoming.notes) texts_.add(note);
    }
  }

  bool lacks_statement(const ContextItem& item) const {
    const ContextItem& incoming = unquoted(item);
    return is_free_text(incoming.code) ? texts_.is_new(own_words(statement_of(incoming)))
                                       : !answers_.contains(answer_key(item));
  }
  bool lacks_note(const ContextItem& item) const {
    const auto is_harmless =
        is_safety(item.code) ? clinical::is_remark_without_caveat : clinical::is_laboratory_remark;
    return std::ranges::any_of(
        item.notes, [&](const auto& note) { return texts_.is_new(note) && !is_harmless(note); });
  }

 private:
  static std::string answer_key(const ContextItem& item) {
    // The code of a labelled item depends on the lexicon of the release that stored it.
    return (item.label.empty() ? item.code : "") +
           clinical::comparable_text(sentence_of(statement_of(item)));
  }

  clinical::KnownTexts texts_;
  std::set<std::string> answers_;
};

/// In a full payload, any other change moves the end of a long text.
bool is_cut_shorter(const ContextItem& item, const Sealed& before) {
  constexpr std::size_t kept_bytes_min = 60;
  const std::string text = stored_text(item);
  return text.size() >= kept_bytes_min && std::ranges::any_of(before.context, [&](const auto& old) {
           return may_start_alike(old, item) && stored_text(old).starts_with(text);
         });
}

/// It is neither known nor the record of something that no longer holds.
bool is_added(const ContextItem& item, const Sealed& before) {
  return has_value(item) && item.code != earlier_code && !is_taken_back(unquoted(item)) &&
         !item.is(ItemStatus::former_side) && !holds_item(before.context, item);
}

}  // namespace

std::vector<std::string> new_texts(const Sealed& before, const Sealed& after, Language language) {
  std::vector<std::string> lines;
  std::optional<KnownItems> known;
  const clinical::Patient patient = clinical_patient(after);
  for (const ContextItem& item : after.context) {
    if (!is_added(item, before) || (after.cut && is_cut_shorter(item, before))) continue;
    if (!known) known.emplace(before.context);
    const ContextItem& incoming = unquoted(item);
    const bool is_unlabelled = item.code == "other" && item.label.empty();  // from a client
    const bool is_clinical = is_unlabelled || is_clinical_text(incoming, patient) ||
                             has_doubled(incoming, before, patient);
    if ((is_clinical && known->lacks_statement(item)) || known->lacks_note(incoming))
      lines.push_back(sentence_of(
          is_history(item) || (!item.label.empty() && item.code != "allergy") ? item
                                                                              : labelled({}, item),
          language));
  }
  for (const Attachment& one : after.attachments) {
    if (!std::ranges::contains(before.attachments, one.sha256, &Attachment::sha256) &&
        !clinical::names_routine_document(one.label))
      lines.push_back(sentence_of(document_item(one), language));
  }
  const auto is_new_cut = [&](const Unapplied& one) {
    return is_cut_text(one) && !std::ranges::contains(before.unapplied, one);
  };
  if (std::ranges::any_of(after.unapplied, is_new_cut))
    lines.push_back(sentence_of(remark_item(Remark::cut), language));
  return lines;
}

std::vector<HazardTopic> new_critical_results(const Sealed& before, const Sealed& after) {
  std::vector<HazardTopic> topics;
  for (const ContextItem& item : after.context) {
    const ContextItem& incoming = unquoted(item);
    const auto is_same = [&](const ContextItem& old) {
      const ContextItem& known = unquoted(old);
      // A routine analyte notifies once, however its value moves while it is critical.
      const bool is_repeat = known.text == incoming.text || is_routine(incoming);
      return known.flag == incoming.flag && is_repeat && !is_taken_back(known) &&
             (old.label == item.label ||
              (!incoming.identifier.empty() && known.identifier == incoming.identifier));
    };
    if (incoming.flag != ResultFlag::critical || !is_added(item, before) ||
        std::ranges::any_of(before.context, is_same))
      continue;
    topics.push_back(topic_of(hazard_of(incoming).value_or(clinical::Hazard{}), incoming));
  }
  return topics;
}

}  // namespace vigie::hl7
