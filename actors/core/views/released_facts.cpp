#include "actors/core/views/released_facts.hpp"

#include <algorithm>

#include "actors/core/room/rules/checks.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/context.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::views {
namespace {

using replies::Fact;

struct FactList {
  std::vector<Fact> facts;
  void add(Fact fact, bool holds) {
    if (holds && !std::ranges::contains(facts, fact)) facts.push_back(fact);
  }
};

void add_exam_facts(FactList& list, const room::State& state, const Exam& exam) {
  const ExamState stage = is_ended_unread(exam.state) ? ExamState::none : stage_of(exam);
  list.add(Fact::regulated, stage >= ExamState::protocolled);
  list.add(Fact::acquisition_begun, stage >= ExamState::acquiring || exam.first_image_at);
  list.add(Fact::images_complete, stage >= ExamState::ready);
  list.add(Fact::question_open, exam.state == ExamState::needs_info);
  list.add(Fact::children_full, exam.children.size() >= limits::children_count);
  list.add(Fact::reports_full, exam.reports.size() >= limits::reports_per_exam);
  list.add(Fact::below_level_9, state.scalars().level < Level{9});
  list.add(Fact::takes_paragraphs, room::levels::takes_paragraphs(state.scalars().level));
  list.add(Fact::in_local_room, state.local_room() != 0);
  list.add(Fact::needs_other_reading, room::has_open_mandatory(state, exam));
  if (is_open(exam)) return;
  const auto newest = std::ranges::max_element(exam.reports, {}, &Report::version);
  list.add(Fact::withdrawn, newest != exam.reports.end() && newest->kind == ReportKind::withdrawal);
  list.add(Fact::deliverable, !room::why_not_resent(state, exam, {}));
  list.add(Fact::reopenable, static_cast<bool>(room::check_reopening(state, exam.id)));
}

void add_staff_facts(FactList& list, const View& v, const Exam& exam, const Person& person) {
  const auto has_claim = [&](Role role) {
    if (exam.state != ExamState::in_regulation) return false;
    const room::Session* session = v.state.session_of(person.id, role);
    return session && room::is_one_unit(v.state, exam.regulator_session, session->id);
  };
  list.add(Fact::off_duty,
           person.roles.contains(Role::duty_head) && !room::has_duty(v.state, person.id));
  list.add(Fact::unqualified, person.roles.contains(Role::regulator) &&
                                  !person.is_qualified(Role::regulator, v.state.utc(v.now)));
  list.add(Fact::other_hospital,
           person.establishment && person.establishment != exam.request.establishment);
  list.add(Fact::claimed_as_regulator, has_claim(Role::regulator));
  list.add(Fact::claimed_as_assistant, has_claim(Role::assistant));
}

bool is_or_was_reading(const Exam& exam, PersonId reader) {
  return is_open(exam) && (exam.reader == reader || exam.last_reader == reader);
}

void add_reader_facts(FactList& list, const room::State& state, const Exam& exam, PersonId reader) {
  list.add(Fact::last_reader, exam.last_reader == reader);
  for (const Report& report : exam.reports) {
    if (report.author != reader) continue;
    list.add(Fact::wrote_late, report.kind == ReportKind::late);
    list.add(Fact::wrote_preliminary, report.kind == ReportKind::preliminary);
    list.add(Fact::wrote_version, is_version(report.kind));
  }
  if (!is_or_was_reading(exam, reader)) return;
  const room::Session* session = state.session_of(reader, Role::reader);
  list.add(Fact::has_exam, session && session->exam);
  list.add(Fact::has_set_aside, session && session->suspended);
}

/// Release 0.2.0 reviewed an exam once, and its board offers no signature while this holds. Whether
/// a further review is needed depends on the text, so the room decides that at the signature.
bool awaits_first_review(const room::State& state, const Exam& exam, PersonId reader) {
  const auto is_finished_review = [&](ExamId id) {
    const Exam* child = state.exams().find(id);
    return child && child->purpose == Purpose::supervision && is_final(child->state);
  };
  return !exam.parent && std::ranges::none_of(exam.children, is_finished_review) &&
         room::needs_supervision(state, exam, reader, Report{});
}

/// These depend on members that are not tracked: notes, answers, messages, region and age class.
void add_clinical_facts(FactList& list, const room::State& state, const Exam& exam,
                        PersonId viewer) {
  list.add(Fact::question_open, room::is_asked(state, exam));
  list.add(Fact::answers_full, exam.answers.size() >= limits::answers_count);
  list.add(Fact::messages_full, exam.messages.size() >= limits::messages_count);
  const auto is_new = [&](const ExamMessage& message) {
    return message.to == Role::reader &&
           !std::ranges::contains(message.read, viewer, &ReadMark::by);
  };
  list.add(Fact::saw_messages,
           has_unread_message(exam, Role::reader) && std::ranges::none_of(exam.messages, is_new));
  list.add(Fact::supervised,
           is_or_was_reading(exam, viewer) && awaits_first_review(state, exam, viewer));
}

}  // namespace

std::vector<Fact> released_facts(const View& v, const Exam& exam, PersonId viewer,
                                 Disclosure disclosure) {
  FactList list;
  add_exam_facts(list, v.state, exam);
  if (const Person* person = v.directory.person(viewer)) {
    add_staff_facts(list, v, exam, *person);
    add_reader_facts(list, v.state, exam, viewer);
  }
  if (disclosure == Disclosure::clinical) add_clinical_facts(list, v.state, exam, viewer);
  return list.facts;
}

}  // namespace vigie::views
