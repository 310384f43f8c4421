#include "nodes/vigie/text/wait_text.hpp"

#include <gtest/gtest.h>

#include "tests/nodes/vigie/sample_replies.hpp"

namespace vigie::cli {
namespace {

std::vector<replies::ExamRow> waiting_for(const std::string& wait, Role owner) {
  replies::ExamRow exam = sample_exam("A", ExamState::reading);
  replies::WaitRow& row = exam.waits.emplace_back();
  row.wait = wait;
  row.owner = row.asks = owner;
  row.stage = replies::WaitStage::owner;
  return {exam};
}

Alert announced(DueWaits& waits, const std::vector<replies::ExamRow>& rows) {
  const auto notices = waits.take(rows);
  return notices.empty() ? Alert::none : notices.front().alert;
}

TEST(DueWaits, EachStageIsAnnouncedOnceAndAgainAfterADeferral) {
  using enum replies::WaitStage;
  auto rows = waiting_for("report", Role::reader);
  DueWaits head(Role::duty_head), reader(Role::reader);
  const std::pair<replies::WaitStage, Alert> steps[] = {{owner, Alert::none},
                                                        {duty_head, Alert::chime},
                                                        {pager, Alert::alarm},
                                                        {not_due, Alert::none},
                                                        {duty_head, Alert::chime}};
  for (const auto& [stage, alert] : steps) {
    rows[0].waits[0].stage = stage;
    EXPECT_EQ(announced(head, rows), alert);
    EXPECT_EQ(announced(head, rows), Alert::none);
    EXPECT_EQ(announced(reader, rows), stage == not_due ? Alert::none : Alert::notice);
  }
}

TEST(DueWaits, ACallThatRangByItsEventSoundsAgainOnlyWithMoreToSay) {
  auto rows = waiting_for("call_technologist", Role::assistant);
  auto& say = rows[0].tasks.emplace_back(sample_task(TaskKind::call_technologist)).say;
  say.push_back({replies::CallSubject::question, Role::requester, "Poids ?"});
  DueWaits waits(Role::regulator);
  waits.note_task(rows[0].id, "call_technologist", Alert::chime);
  EXPECT_EQ(announced(waits, rows), Alert::notice);
  say.push_back({replies::CallSubject::message, Role::requester, "À jeun ?"});
  EXPECT_EQ(announced(waits, rows), Alert::chime);
}

TEST(DueWaits, RemindersSoundWhereTheNodeListsNoWaits) {
  for (const auto& [kind, text] : {std::pair(EventKind::task_overdue, "critical_result"),
                                   {EventKind::regulation_overdue, "2"},
                                   {EventKind::info_overdue, "2"},
                                   {EventKind::exam_held, "1"},
                                   {EventKind::exam_without_reader, ""}}) {
    Event event;
    event.kind = kind;
    event.exam = {7};
    event.text = text;
    const auto alert_of = [&](Role role) {
      return alert_without_waits(event, presentation::EventAlerts(role, {}).take(event), role);
    };
    EXPECT_GE(alert_of(Role::duty_head), Alert::chime) << name_of(kind);
    EXPECT_LE(alert_of(Role::observer), Alert::notice) << name_of(kind);
  }
}

TEST(DueWaits, EveryWaitHasAWordOfItsOwn) {
  for (const presentation::Label& wait : presentation::wait_labels()) {
    if (wait.group != Group::wait) continue;
    EXPECT_EQ(name_typed(task_word(wait.name)), wait.name);
  }
}

}  // namespace
}  // namespace vigie::cli
