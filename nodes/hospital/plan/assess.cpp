#include "nodes/hospital/plan/assess.hpp"

#include <algorithm>
#include <optional>
#include <tuple>

#include "messages/clinical/difference.hpp"
#include "messages/clinical/procedure.hpp"
#include "messages/hl7/orders/action.hpp"
#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/laterality.hpp"
#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/orders/unapplied.hpp"
#include "messages/hl7/reports/filing.hpp"
#include "messages/types/node/relevance.hpp"
#include "messages/workflow/protocols.hpp"
#include "nodes/hospital/plan/patient_facts.hpp"
#include "nodes/hospital/plan/patient_match.hpp"

namespace vigie::hospital {
namespace {

using clinical::Difference;

bool is_moved_to_other_chart(const hl7::Sealed& before, const hl7::Sealed& after) {
  if (!after.by_record) return false;
  if (chart_number(patient_of(before)).empty()) return false;  // there was no chart to leave
  // A merge keeps the former number. A stay that moves to a namesake does not.
  const bool is_merge =
      !after.former.empty() && after.former != hl7::ins_index_entry(hl7::ins_number(after));
  if (is_merge) return false;
  const identity::Numbers numbers = compare_numbers(patient_of(before), patient_of(after));
  return numbers < identity::Numbers::ins && numbers != identity::Numbers::weak;
}

std::optional<Difference> patient_difference(const hl7::Sealed& before, const hl7::Sealed& after) {
  const hl7::Identity &known = before.identity, &now = after.identity;
  if (!hl7::has_real_name(known)) {
    return hl7::has_real_name(now) ? std::optional(Difference::corrected_identity) : std::nullopt;
  }
  if (is_moved_to_other_chart(before, after) || is_other_person(before, after))
    return Difference::other_patient;
  if (is_other_sex(known, now) || !is_name_unchanged(known, now))
    return Difference::corrected_identity;
  return std::nullopt;
}

/// What a new item means, if it is one of Vigie's own remarks.
std::optional<Difference> remark_difference(const hl7::ContextItem& item, const Request& newer) {
  if (item.code == hl7::identity_note) {
    return has(newer.flags, ExamFlag::other_patient) ? Difference::other_patient
                                                     : Difference::corrected_identity;
  }
  if (item.code == "cancelled") return Difference::cancellation;
  if (item.remark == hl7::Remark::not_done) return Difference::contrary_status;
  if (hl7::has_code_in(item, {hl7::status_code, hl7::stay_code, hl7::hold_code, "begun"}))
    return Difference::other_status;
  if (hl7::has_code_in(item, {hl7::changed_code, hl7::outdated_code, "cut"}))
    return Difference::new_information;
  return std::nullopt;
}

/// A regulator may have given the exam that urgency already. P2 only follows from the patient
/// class.
bool is_more_urgent(const Exam& exam, const Request& newer) {
  const bool is_stat =
      has(newer.flags, ExamFlag::asked_stat) && !has(exam.flags, ExamFlag::asked_stat);
  return is_open(exam) && exam.urgency != Urgency::p0 &&
         (is_stat || newer.asked < std::min({exam.request.asked, exam.urgency, Urgency::p2}));
}

void add_unapplied(const hl7::Sealed& before, const hl7::Sealed& after, Assessment& out) {
  const Assessment set_aside = clinical::assess(Difference::set_aside);
  for (const hl7::ContextItem& item : after.context) {
    if (is_under_other_name(item) && !hl7::holds_item(before.context, item))
      out.add({set_aside.impact, set_aside.concerns | Concerns::of(Concern::hazard)});
  }
  for (const hl7::Unapplied& one : after.unapplied) {
    if (is_cut_text(one) ||
        std::ranges::contains(before.unapplied, one.text, &hl7::Unapplied::text))
      continue;
    out.add({set_aside.impact, set_aside.concerns | Concerns::of(one.concern)});
  }
}

/// The room decides whether it bears on the protocol (T63).
Assessment of_new_hazard(HazardTopic topic) {
  const bool may_stop = relevance_of(topic, {}) == Relevance::stops;
  return {.impact = may_stop ? Impact::stop : Impact::inform,
          .concerns = Concerns::of(Concern::hazard),
          .new_hazards = HazardTopics::of(topic)};
}

HazardTopic topic_in(const hl7::Sealed& payload, const clinical::Hazard& hazard) {
  return hl7::topic_of(hazard, payload.context[hazard.item]);
}

HazardTopics topics_of(const std::vector<clinical::Hazard>& hazards, const hl7::Sealed& payload) {
  HazardTopics topics;
  for (const clinical::Hazard& hazard : hazards) {
    if (hazard.grade >= clinical::Grade::possible && !hl7::is_side_hazard(hazard))
      topics.add(topic_in(payload, hazard));
  }
  return topics;
}

void add_clinical(const Request& before, const Request& after, const Protocol* protocol,
                  Assessment& out) {
  const clinical::Facts known = hl7::facts_of(before), now = hl7::facts_of(after);
  const hl7::Sealed payload = hl7::unsealed(after.sealed);
  for (const auto& [difference, hazard] : clinical::compare(known, now, protocol)) {
    Assessment one = clinical::assess(difference);
    if (hazard && hl7::is_side_hazard(*hazard)) {
      one.concerns = Concerns::of(Concern::side);
    } else if (hazard && one.impact == Impact::stop) {
      one = of_new_hazard(topic_in(payload, *hazard));
    } else if (difference == Difference::lifted_hazard) {
      one.lifted_hazards = topics_of(known.hazards, hl7::unsealed(before.sealed))
                               .without(topics_of(now.hazards, payload));
    }
    out.add(one);
  }
}

/// The hospital writes of an injection before a plain scan, so hazards that were only shown count.
bool announces_injection(const Exam& exam, const hl7::Sealed& before, const hl7::Sealed& after,
                         const Protocol* protocol) {
  if (!protocol || protocol->injection != Injection::no || stage_of(exam) >= ExamState::ready)
    return false;
  if (!exam.hazards.contains(HazardTopic::allergy) && !exam.hazards.contains(HazardTopic::renal))
    return false;
  return std::ranges::any_of(after.context, [&](const hl7::ContextItem& item) {
    const bool is_note =
        item.code == "note" || item.code == "instruction" || item.code == "question";
    return is_note && !std::ranges::contains(before.context, item.text, &hl7::ContextItem::text) &&
           clinical::completed({{}, item.text}).injection == Injection::yes;
  });
}

/// A renal result that was understood is no unknown text. Without an injection nobody needs to
/// read it, and it stops the exam if one is added.
bool has_text_to_read(const hl7::Sealed& before, hl7::Sealed after, const Protocol* protocol) {
  if (protocol && protocol->injection == Injection::no) {
    const clinical::Patient patient = hl7::clinical_patient(after);
    for (hl7::ContextItem& item : after.context) {
      const auto renal = item.code == "creatinine" && item.text.find_first_of("0123456789<>") == 0
                             ? hl7::hazard_of(item, patient)
                             : std::nullopt;
      if (renal && renal->renal_percent > 0) item.set(hl7::ItemStatus::routine);
    }
  }
  return !hl7::new_texts(before, after).empty();
}

/// Only a change of the cue is sent, so that a repeated order does not undo a regulator's urgency.
void add_vital_cue(const Exam& exam, Request newer, const Directory& directory, Assessment& out) {
  const Request& known = exam.request;
  if (stage_of(exam) >= ExamState::protocolled) return;
  if (newer.procedure.empty()) newer.procedure = known.procedure;
  if (newer.modality == Modality::unknown) newer.modality = known.modality;
  if (newer.region == Region::unknown) newer.region = known.region;
  const VitalCue before = presentation::vital_cue_of(directory, known),
                 after = presentation::vital_cue_of(directory, newer);
  if (after == before) return;
  // A catalogue's label for the same scan often says less than the doctor did.
  const bool is_other_scan =
      !(out.concerns & Concerns::of(Concern::region, Concern::modality)).empty();
  if (after < exam.vital_cue && !is_other_scan) return;
  out.sets_vital_cue = true;
  out.vital_cue = after;
  if (after > exam.vital_cue) out.add(Impact::inform, Concern::question);
}

/// The room needs it only for an order that states no side.
Side side_in_question(const Request& request, const hl7::Sealed& payload) {
  const Side side = request.side == Side::none ? hl7::question_side_of(payload) : Side::none;
  return side == Side::both ? Side::none : side;
}

}  // namespace

Assessment assess(const Exam& exam, const Request& newer, const Directory& directory) {
  const Request& known = exam.request;
  Request whole = newer;
  if (whole.sealed.empty()) whole.sealed = known.sealed;
  const hl7::Sealed before = hl7::unsealed(known.sealed), after = hl7::unsealed(whole.sealed);
  Assessment out{Impact::quiet, {}, hl7::changes_filing(known, whole)};
  const auto add = [&](std::optional<Difference> difference) {
    if (difference) out.add(clinical::assess(*difference));
  };
  const auto clinical_part = [](const Request& r, const hl7::Sealed& payload) {
    return std::tie(r.side, r.modality, r.region, r.procedure, r.age_class, payload.version,
                    payload.procedure, payload.identity, payload.context);
  };
  if (clinical_part(known, before) != clinical_part(whole, after)) {
    add_clinical(known, whole, directory.protocol(exam.protocol), out);
    add_vital_cue(exam, whole, directory, out);
    out.question_side = side_in_question(whole, after);
  }
  add_unapplied(before, after, out);
  add(patient_difference(before, after));
  for (const hl7::ContextItem& item : after.context) {
    if (!hl7::holds_item(before.context, item)) add(remark_difference(item, newer));
  }
  if (is_more_urgent(exam, newer)) add(Difference::raised_urgency);
  if (hl7::is_other_phone(known.callback_phone, newer.callback_phone))
    add(Difference::other_contact);
  for (const HazardTopic topic : hl7::new_critical_results(before, after))
    out.add(of_new_hazard(topic));
  if (announces_injection(exam, before, after, directory.protocol(exam.protocol)))
    add(Difference::new_hazard);
  const bool is_unreadable = whole.sealed != known.sealed && !hl7::unseal(whole.sealed);
  if (is_unreadable) add(Difference::new_information);
  out.has_new_text =
      is_unreadable || has_text_to_read(before, after, directory.protocol(exam.protocol));
  return out;
}

Assessment assess_new(const Request& request, const Directory& directory) {
  const hl7::Sealed payload = hl7::unsealed(request.sealed);
  Assessment out{Impact::quiet};
  out.vital_cue = presentation::vital_cue_of(directory, request);
  out.sets_vital_cue = out.vital_cue != VitalCue::none;
  out.question_side = side_in_question(request, payload);
  add_unapplied({}, payload, out);
  const Protocol* protocol = directory.protocol(request.protocol);
  const std::vector<clinical::Hazard> hazards = hl7::hazards_of(payload, request.age_class);
  out.new_hazards = topics_of(hazards, payload);
  if (!protocol) return out;
  if (hl7::is_side_disputed(payload)) out.add(clinical::assess(Difference::other_side));
  for (const clinical::Hazard& hazard : hazards) {
    if (topic_in(payload, hazard) == HazardTopic::critical_analyte) continue;
    const auto added = clinical::added_by(hazard, {});
    if (added && clinical::bears_on(hazard.kind, *protocol)) out.add(clinical::assess(*added));
  }
  return out;
}

}  // namespace vigie::hospital
