#include "messages/workflow/risks.hpp"

#include <algorithm>

#include "messages/calendar/civil.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/identity.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/support/text.hpp"

namespace vigie::presentation {
namespace {

using clinical::Grade;
using clinical::HazardKind;

std::string statement_of(const clinical::Hazard& one) {
  return support::join_filled({one.text, support::join(one.notes, ", "), one.time}, ", ");
}

std::vector<replies::Risk> risks_from(Grade least, const hl7::Sealed& payload, AgeClass age_class) {
  std::vector<clinical::Hazard> hazards = hl7::hazards_of(payload, age_class);
  std::ranges::stable_sort(hazards, {}, &clinical::Hazard::kind);
  std::vector<replies::Risk> risks;
  for (const clinical::Hazard& one : hazards) {
    if (one.grade < least) continue;
    risks.push_back({std::string(hl7::code_of(one.kind)), statement_of(one),
                     sentence_of(hl7::item_of(one, payload), Language::english)});
  }
  return risks;
}

/// The regulator had a reason to ask, so "ne sait pas" is a risk too.
void add_answer(std::vector<replies::Risk>& risks, const std::string& question,
                const std::string& answer, clinical::Patient patient) {
  const auto is_open = [](const clinical::Hazard& one) { return one.grade != Grade::absent; };
  if (!answer.empty() &&
      std::ranges::any_of(clinical::hazards_answered(question, answer, patient), is_open)) {
    risks.push_back({"answer", support::join_filled({question, answer}, " ")});
  }
}

std::vector<replies::Exchange> questions_of(const replies::ExamDetail& exam) {
  std::vector<replies::Exchange> questions;
  for (const replies::NoteRow& note : exam.notes) {
    if (note.event == EventKind::info_requested) questions.push_back({note.at, note.text, {}});
  }
  return questions;
}

/// Without a birth date, a child may be an adolescent.
bool may_be_pregnant(const hl7::Sealed& payload, const replies::ExamDetail& exam) {
  const calendar::CivilTime day = calendar::civil_time(exam.received_at);
  int years = hl7::clinical_patient(payload, AgeClass::unknown).age_years;
  if (years < 0 && exam.received_at)  // a form has no time of its own
    years = hl7::age_years(payload.identity.birth_date, {day.year, day.month, day.day});
  return payload.identity.sex != "M" && exam.age_class != AgeClass::infant &&
         (years < 0 || (years >= 10 && years < 60));
}

bool asks_about(const Protocol& protocol, HazardKind kind) {
  return kind == HazardKind::implant ? protocol.modality == Modality::mr
                                     : clinical::bears_on(kind, protocol);
}

replies::CheckAdvice prefilled(HazardKind kind, const std::vector<clinical::Hazard>& hazards,
                               const replies::ExamDetail& exam) {
  replies::CheckAdvice check{std::string(name_of(kind)), "unknown", {}, {}};
  Grade worst = Grade::absent;
  for (const clinical::Hazard& one : hazards) {
    if (one.kind != kind) continue;
    check.texts.push_back(statement_of(one));
    worst = std::max(worst, one.grade);
  }
  if (worst >= Grade::present) check.answer = "yes";
  if (worst == Grade::absent && !check.texts.empty()) check.answer = "no";
  for (const replies::CheckRow& given : exam.checklist) {
    if (given.item == check.item && (given.answer == "yes" || !exam.checklist_outdated))
      check.answer = given.answer;
  }
  return check;
}

}  // namespace

std::optional<std::string> open_question(const replies::ExamDetail& exam) {
  const std::vector<replies::Exchange> asked = questions_of(exam);
  if (exam.state == ExamState::needs_info) {
    if (!asked.empty()) return asked.back().question;
    return exam.reason.empty() ? "?" : exam.reason;
  }
  const bool is_over = is_final(exam.state) || is_ended_unread(exam.state);
  if (is_over || asked.size() <= exam.answers.size()) return std::nullopt;
  return asked.back().question;
}

std::vector<replies::Exchange> exchanges_of(const replies::ExamDetail& exam) {
  std::vector<replies::Exchange> exchanges = questions_of(exam);
  std::vector<UtcTime> answered_at;
  for (const replies::TimelineRow& item : exam.timeline) {
    if (item.event == EventKind::info_provided) answered_at.push_back(item.at);
  }
  answered_at.resize(exam.answers.size());  // a long timeline loses items
  for (std::size_t i = 0; i < exam.answers.size(); ++i) {
    const UtcTime at = answered_at[i];
    const auto asked =
        std::find_if(exchanges.rbegin(), exchanges.rend(),
                     [&](const replies::Exchange& one) { return !at || one.at <= at; });
    if (asked == exchanges.rend()) {
      exchanges.insert(exchanges.begin(), {at, {}, exam.answers[i]});
    } else {
      asked->answer = support::join_filled({asked->answer, exam.answers[i]}, "\n");
    }
  }
  return exchanges;
}

bool may_use_contrast(const Protocol& protocol) { return clinical::may_inject(protocol); }

std::vector<replies::Risk> cautions_of(std::string_view payload, AgeClass age_class) {
  return risks_from(Grade::present, hl7::unsealed(payload), age_class);
}

std::vector<replies::Risk> risks_of(const replies::ExamDetail& exam) {
  const hl7::Sealed payload = hl7::unsealed(exam.sealed);
  std::vector<replies::Risk> risks = risks_from(Grade::unclear, payload, exam.age_class);
  for (const replies::Exchange& one : exchanges_of(exam)) {
    add_answer(risks, one.question, one.answer, hl7::clinical_patient(payload, exam.age_class));
  }
  return risks;
}

std::vector<replies::Risk> risks_of(const ExamCard& request) {
  const hl7::Sealed payload = hl7::unsealed(request.sealed);
  std::vector<replies::Risk> risks = risks_from(Grade::unclear, payload, request.age_class);
  for (const std::string& answer : request.answers) {
    add_answer(risks, {}, answer, hl7::clinical_patient(payload, request.age_class));
  }
  return risks;
}

std::vector<replies::Risk> risks_for(const Protocol& protocol, std::vector<replies::Risk> risks) {
  for (const auto kind : {HazardKind::allergy, HazardKind::implant, HazardKind::pregnancy,
                          HazardKind::renal, HazardKind::precaution}) {
    std::erase_if(risks, [&](const replies::Risk& risk) {
      return risk.code == hl7::code_of(kind) && !clinical::bears_on(kind, protocol);
    });
  }
  return risks;
}

std::vector<replies::CheckAdvice> checks_for(const Directory& directory,
                                             const replies::ExamDetail& exam) {
  if (exam.withheld) return {};
  const hl7::Sealed payload = hl7::unsealed(exam.sealed);
  const clinical::Patient patient = hl7::clinical_patient(payload, exam.age_class);
  std::vector<clinical::Hazard> hazards = hl7::hazards_of(payload, exam.age_class);
  for (const replies::Exchange& one : exchanges_of(exam)) {
    if (one.answer.empty()) continue;
    for (const auto& hazard : clinical::hazards_answered(one.question, one.answer, patient))
      hazards.emplace_back(hazard).text = support::join_filled({one.question, one.answer}, " ");
  }
  std::vector<replies::CheckAdvice> checks;
  for (const auto kind :
       {HazardKind::allergy, HazardKind::renal, HazardKind::implant, HazardKind::pregnancy}) {
    replies::CheckAdvice check = prefilled(kind, hazards, exam);
    if (kind == HazardKind::pregnancy && check.answer != "yes" && !may_be_pregnant(payload, exam))
      continue;
    for (const Protocol& one : directory.protocols) {
      if (asks_about(one, kind)) check.protocols.push_back(one.code);
    }
    checks.push_back(std::move(check));
  }
  return checks;
}

}  // namespace vigie::presentation
