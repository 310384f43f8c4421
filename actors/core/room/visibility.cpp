#include "actors/core/room/visibility.hpp"

#include <algorithm>
#include <string>

#include "messages/types/protocol/assignment_events.hpp"

namespace vigie::room {
namespace {

void add_to_caseload(Caseload& caseload, const Exam& own) {
  // An exam requested by phone may have no patient number yet.
  if (own.request.patient_key != PatientKey{}) caseload.patients.insert(own.request.patient_key);
  if (own.parent) caseload.relatives.insert(own.parent);
  caseload.relatives.insert(own.children.begin(), own.children.end());
}

/// The part of the caseload that can concern `exam`.
Caseload caseload_around(const State& state, const Viewer& viewer, const Exam& exam) {
  std::vector<ExamId> others = exam.children;
  if (exam.parent) others.push_back(exam.parent);
  if (exam.request.patient_key != PatientKey{}) {
    for (const ExamId id : state.exams_of(exam.request.patient_key)) others.push_back(id);
  }
  Caseload caseload;
  for (const ExamId id : others) {
    const Exam* other = state.exams().find(id);
    if (other && is_own_exam(*other, viewer.person)) add_to_caseload(caseload, *other);
  }
  return caseload;
}

/// A claim outlasts the qualification under which it was made.
bool has_claimed(const Viewer& viewer, const Exam& exam) {
  return viewer.roles.contains(Role::regulator) && exam.state == ExamState::in_regulation &&
         exam.regulator == viewer.person;
}

/// One byte for each digit or letter, from Latin to Arabic. ASCII is in lower case.
std::string letters_and_digits(std::string_view text) {
  std::string found;
  unsigned char lead = 0;
  for (char c : text) {
    if (c >= 'A' && c <= 'Z') c = static_cast<char>(c - 'A' + 'a');
    const bool ends_letter = (lead >= 0xc3 && lead <= 0xc9) || (lead >= 0xce && lead <= 0xd9);
    if (ends_letter || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9')) found += c;
    lead = static_cast<unsigned char>(c);
  }
  return found;
}

}  // namespace

Caseload caseload_of(const State& state, const Viewer& viewer) {
  Caseload caseload;
  if (!viewer.has_caseload) return caseload;
  state.briefs().each([&](const ExamBrief& brief) {
    const Exam* exam = brief.has_had_reader ? state.exams().find(brief.id) : nullptr;
    if (exam && is_own_exam(*exam, viewer.person)) add_to_caseload(caseload, *exam);
  });
  return caseload;
}

bool is_own_exam(const Exam& exam, PersonId reader) {
  if (!reader) return false;
  const auto was_given = [&](const TimelineItem& item) {
    return item.by == reader && is_given(static_cast<EventKind>(item.event));
  };
  // The room stores a late report from any reader, so sending one must not open the exam.
  const auto has_signed = [&](const Report& report) {
    return report.author == reader && report.kind != ReportKind::late;
  };
  return exam.reader == reader || exam.last_reader == reader || exam.reserved_for == reader ||
         std::ranges::any_of(exam.timeline, was_given) ||
         std::ranges::any_of(exam.reports, has_signed) ||
         std::ranges::any_of(exam.regions, has_signed, &RegionText::text);
}

bool states_reason(std::string_view reason) {
  constexpr std::string_view runs = "azertyuiop qsdfghjklm wxcvbn qwertyuiop asdfghjkl abcdefgh";
  const std::string typed = letters_and_digits(reason);
  if (typed.find_first_not_of("0123456789") == std::string::npos) return false;
  if (typed.find_first_not_of(typed.front()) == std::string::npos) {
    return typed == "aaa";  // an abdominal aortic aneurysm
  }
  return typed.size() < 3 || !runs.contains(typed);
}

bool states_reference(std::string_view reason) {
  return states_reason(reason) || reason.find_first_of("123456789") != std::string::npos;
}

Disclosure disclosure_of(const Viewer& viewer, const Exam& exam, const Caseload& caseload,
                         std::string_view reason) {
  const bool is_opened =
      viewer.has_caseload && (states_reason(reason) || is_own_exam(exam, viewer.person) ||
                              caseload.relatives.contains(exam.id) ||
                              caseload.patients.contains(exam.request.patient_key));
  if (is_opened || has_claimed(viewer, exam)) return Disclosure::clinical;
  return viewer.of(exam.request.establishment);
}

Disclosure disclosure_of(const Viewer& viewer, const Exam& exam, const State& state,
                         std::string_view reason) {
  const Disclosure alone = disclosure_of(viewer, exam, Caseload{}, reason);
  if (alone == Disclosure::clinical || !viewer.has_caseload) return alone;
  return disclosure_of(viewer, exam, caseload_around(state, viewer, exam), reason);
}

}  // namespace vigie::room
