#include "actors/core/views/exam_facts.hpp"

#include <algorithm>

#include "actors/core/room/context.hpp"
#include "messages/types/limits.hpp"

namespace vigie::views {
namespace {

using replies::Fact;

struct FactList {
  std::vector<Fact> facts;
  void add(Fact fact, bool holds) {
    if (holds && std::ranges::count(facts, fact) == 0) facts.push_back(fact);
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
  const room::OrderRecord* order = state.orders().find(exam.id);
  list.add(Fact::reopenable, order && order->closed_at && !order->unread);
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

/// These depend on members that are not tracked: notes, answers, messages, region and age class.
void add_clinical_facts(FactList& list, const room::State& state, const Exam& exam,
                        PersonId viewer) {
  list.add(Fact::question_open, room::is_asked(state, exam));
  list.add(Fact::answers_full, exam.answers.size() >= limits::answers_count);
  list.add(Fact::messages_full, exam.messages.size() >= limits::messages_count);
  const auto is_new = [&](const ExamMessage& message) {
    return message.to == Role::reader &&
           std::ranges::count(message.read, viewer, &ReadMark::by) == 0;
  };
  list.add(Fact::saw_messages,
           has_unread_message(exam, Role::reader) && std::ranges::none_of(exam.messages, is_new));
  list.add(Fact::supervised,
           is_or_was_reading(exam, viewer) && room::needs_supervision(state, exam, viewer));
}

/// In a local room, has_duty() is true for everybody, and any reader may stand in.
bool acts_as_duty_head(const View& v, PersonId viewer) {
  const Person* person = v.directory.person(viewer);
  return person && room::has_duty(v.state, viewer) &&
         (person->roles.contains(Role::duty_head) || person->roles.contains(Role::reader));
}

}  // namespace

std::vector<Fact> facts_of(const View& v, const Exam& exam, PersonId viewer,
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

std::optional<std::vector<std::string>> assignable_readers(const View& v, const Exam& exam,
                                                           PersonId viewer) {
  const bool awaits_reader =
      exam.state >= ExamState::protocolled && exam.state <= ExamState::offered;
  if (!awaits_reader || !acts_as_duty_head(v, viewer)) return std::nullopt;
  const bool interrupts = exam.urgency == Urgency::p0 && exam.state >= ExamState::ready;
  std::vector<std::string> names;
  for (const auto& [id, slot] : v.state.sessions().slots()) {
    const room::Session& session = slot.record;
    if (session.role != Role::reader || !session.live) continue;
    const bool is_busy =
        interrupts && room::is_reading(v.state, &session) && !room::may_set_aside(v.state, session);
    if (is_busy || room::why_not_directed(v.state, exam, session) != Filter::eligible) continue;
    names.push_back(v.person(session.person));
  }
  std::ranges::sort(names);
  return names;
}

std::vector<ReportId> supervised_reports(const View& v, const Exam& exam, PersonId viewer) {
  std::vector<ReportId> ids;
  for (const Report& report : exam.reports) {
    if (report.kind != ReportKind::late || !acts_as_duty_head(v, viewer)) continue;
    if (room::needs_supervision(v.state, exam, report.author)) ids.push_back(report.id);
  }
  return ids;
}

}  // namespace vigie::views
