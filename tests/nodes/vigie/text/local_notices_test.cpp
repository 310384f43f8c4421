// What the command line prints during and after a cut.
#include <gtest/gtest.h>

#include "messages/support/timestamps.hpp"
#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/query/local_command.hpp"
#include "nodes/vigie/text/exam_text.hpp"
#include "nodes/vigie/text/hospital_text.hpp"
#include "nodes/vigie/text/service_notices.hpp"
#include "nodes/vigie/text/stored_reports.hpp"
#include "tests/nodes/vigie/sample_replies.hpp"

namespace vigie::cli {
namespace {

::testing::AssertionResult mentions(const std::string& text, const char* part) {
  return ::testing::AssertionResult(text.find(part) != std::string::npos) << text;
}

replies::ExamDetail exam_read_twice() {
  auto exam = sample_exam("RUN-7K2Q", ExamState::delivered);
  exam.flags = replies::flag_names(ExamFlag::read_twice);
  auto late = sample_report(ReportKind::late, 0, {2});
  late.author = "mia";
  late.sent_as = replies::SentAs::preliminary;
  late.replaced = true;
  exam.reports = {sample_report(ReportKind::final_, 1, {1}), late};
  exam.timeline = {{{1}, UtcTime{2000}, EventKind::report_validated, "", ""},
                   {{2}, UtcTime{1000}, EventKind::exam_copied, "", ""}};
  return exam;
}

TEST(LocalNotices, AReportThatWentOutAsPreliminaryIsNotCalledFinal) {
  auto exam = sample_exam("RUN-U7K2Q", ExamState::validated);
  exam.flags = replies::flag_names(ExamFlag::goes_preliminary);
  exam.reports = {sample_report(ReportKind::final_, 1)};
  EXPECT_TRUE(mentions(exam_text(exam, Language::english), "report, PRELIMINARY"));
  EXPECT_TRUE(mentions(exam_text(exam, Language::french), "compte rendu PRÉLIMINAIRE"));
  Event event;
  event.kind = EventKind::report_validated;
  EXPECT_TRUE(mentions(hospital_text(event, exam), "PRÉLIMINAIRE"));
  EXPECT_TRUE(mentions(hospital_text(event, exam_read_twice()), "le texte de mia"));
}

TEST(LocalNotices, TheHospitalIsWarnedWhileItsNewestTextMissesAChange) {
  auto exam = sample_exam("RUN-7K2Q", ExamState::validated);
  exam.outdated_report = true;
  Event event;
  for (const EventKind kind : {EventKind::procedure_changed, EventKind::report_validated}) {
    event.kind = kind;
    EXPECT_TRUE(mentions(hospital_text(event, exam), "NE PAS L'UTILISER"));
  }
  exam.outdated_report = false;
  EXPECT_FALSE(mentions(hospital_text(event, exam), "NE PAS L'UTILISER"));
}

TEST(LocalNotices, AnImportedExamShowsWhatWasReplacedAndItsEventsInOrder) {
  const std::string text = exam_text(exam_read_twice(), Language::english);
  EXPECT_TRUE(mentions(text, "preliminary, REPLACED by another report, by mia"));
  EXPECT_LT(text.find("ExamCopied"), text.find("ReportValidated"));
}

TEST(LocalNotices, TheAuthorOfALateReportLearnsWhatTheHospitalHas) {
  replies::KeptReport row;
  row.exam = "RUN-7K2Q";
  row.report = {2};
  EXPECT_TRUE(mentions(forwarded_text(row, exam_read_twice()), "l'a reçu comme PRÉLIMINAIRE"));
  EXPECT_TRUE(mentions(forwarded_text(row, {}, true), "a pu le recevoir"));
  Answer stale;
  stale.code = Errc::stale;
  EXPECT_TRUE(mentions(signed_text("RUN-7K2Q", stale, true), "a pu le recevoir"));
  EXPECT_TRUE(mentions(signed_text("RUN-7K2Q", stale, false), "ne l'a pas"));
}

TEST(LocalNotices, TheSharedRoomIsCountedAndItsRowsShowStoredChanges) {
  replies::ExamList list;
  list.counts = {{Urgency::p0, {{ExamState::ready, 1}, {ExamState::reading, 2}}},
                 {Urgency::p1, {{ExamState::offered, 2}}},
                 {Urgency::p2, {{ExamState::ready, 4}}}};
  EXPECT_TRUE(mentions(shared_room_summary(list), "9 examens en cours, dont 1 p0 et 2 p1 SANS"));
  EXPECT_EQ(shared_room_summary({}), "");
  auto row = sample_exam("RUN-7K2Q", ExamState::ready);
  row.modality = Modality::ct;
  row.region = Region::head;
  replies::LocalRoom local;
  local.stored.emplace().push_back({"RUN-7K2Q", {replies::LocalChange::cancel}});
  row.stored_changes = stored_changes(local, "RUN-7K2Q");
  EXPECT_TRUE(mentions(exam_row_text(row), "TDM tête"));
  EXPECT_TRUE(mentions(exam_row_text(row), "ANNULÉ PAR L'HÔPITAL"));
  EXPECT_TRUE(stored_changes(local, "RUN-9K2Q").empty());
}

TEST(LocalNotices, ACentreThatIsNotAloneYetSaysWhy) {
  replies::LocalRoom reply;
  EXPECT_EQ(local_room_text("nice", reply), "nice is not working alone");
  EXPECT_TRUE(mentions(local_room_text("nice", reply, "03:10"), "cut off since 03:10"));
  EXPECT_TRUE(mentions(local_room_text("nice", reply, "03:10"), "ask its site lead"));
  reply.unavailable = "level_too_low";
  EXPECT_TRUE(mentions(local_room_text("nice", reply, "03:10"), "below level 12"));
}

TEST(LocalNotices, TasksAreListedWithTheirOwnerAndDueTime) {
  auto exam = sample_exam("RUN-7K2Q", ExamState::delivered);
  exam.tasks = {{TaskKind::settle_late, Role::duty_head,
                 *support::parse_timestamp("2026-03-02T06:10Z"), true}};
  const std::string text = task_table({exam});
  for (const char* part : {"settle_late", "duty_head", ":10", "OVERDUE"}) {
    EXPECT_TRUE(mentions(text, part));
  }
}

}  // namespace
}  // namespace vigie::cli
