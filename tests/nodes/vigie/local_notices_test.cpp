// What the command line prints during and after a cut.
#include "nodes/vigie/text/local_notices.hpp"

#include <gtest/gtest.h>

#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/query/verb_local.hpp"
#include "nodes/vigie/text/exam_text.hpp"
#include "nodes/vigie/text/hospital_text.hpp"
#include "nodes/vigie/text/stored_reports.hpp"

namespace vigie::cli {
namespace {

::testing::AssertionResult mentions(const std::string& text, const char* part) {
  return ::testing::AssertionResult(text.find(part) != std::string::npos) << text;
}

Json exam_read_twice() {
  return Json::parse(R"({"exam": "RUN-7K2Q", "state": "DELIVERED", "flags": ["read_twice"],
    "reports": [
      {"report": "1", "kind": "final", "version": 1, "author": "anne"},
      {"report": "2", "kind": "late", "version": 0, "author": "mia", "sent_as": "preliminary",
       "replaced": true}],
    "timeline": [{"at": "2026-03-02T06:10:00.000Z", "event": "ExamDelivered"},
                 {"at": "2026-03-02T06:00:00.000Z", "event": "ExamCopied"}]})");
}

TEST(LocalNotices, AReportThatWentOutAsPreliminaryIsNotCalledFinal) {
  const Json exam = Json::parse(R"({"exam": "RUN-U7K2Q", "flags": ["goes_preliminary"],
                                    "reports": [{"kind": "final", "version": 1}]})");
  EXPECT_TRUE(mentions(exam_text(exam, Language::english), "report, PRELIMINARY"));
  EXPECT_TRUE(mentions(exam_text(exam, Language::french), "compte rendu PRÉLIMINAIRE"));
  Event event;
  event.kind = EventKind::report_validated;
  EXPECT_TRUE(mentions(hospital_text(event, exam), "PRÉLIMINAIRE"));
  EXPECT_TRUE(mentions(hospital_text(event, exam_read_twice()), "le texte de mia"));
}

TEST(LocalNotices, TheHospitalIsWarnedWhileItsNewestTextMissesAChange) {
  Json exam = Json::parse(R"({"exam": "RUN-7K2Q", "outdated_report": true})");
  Event event;
  for (const EventKind kind : {EventKind::procedure_changed, EventKind::report_validated}) {
    event.kind = kind;
    EXPECT_TRUE(mentions(hospital_text(event, exam), "vérifiez le côté"));
  }
  exam.erase("outdated_report");
  EXPECT_FALSE(mentions(hospital_text(event, exam), "vérifiez le côté"));
}

TEST(LocalNotices, AnImportedExamShowsWhatWasReplacedAndItsEventsInOrder) {
  const std::string text = exam_text(exam_read_twice(), Language::english);
  EXPECT_TRUE(mentions(text, "preliminary, REPLACED by another report, by mia"));
  EXPECT_LT(text.find("ExamCopied"), text.find("ExamDelivered"));
}

TEST(LocalNotices, TheAuthorOfALateReportLearnsWhatTheHospitalHas) {
  const Json row = {{"exam", "RUN-7K2Q"}, {"report", "2"}};
  EXPECT_TRUE(mentions(filed_text(row, exam_read_twice()), "l'a reçu comme PRÉLIMINAIRE"));
  EXPECT_TRUE(mentions(filed_text(row, Json::object(), true), "a pu le recevoir"));
  Answer stale;
  stale.code = Errc::stale;
  EXPECT_TRUE(mentions(signed_text("RUN-7K2Q", stale, true), "a pu le recevoir"));
  EXPECT_TRUE(mentions(signed_text("RUN-7K2Q", stale, false), "ne l'a pas"));
}

TEST(LocalNotices, TheSharedRoomIsCountedAndItsRowsShowStoredChanges) {
  const Json list = Json::parse(
      R"({"counts": {"p0": {"READY": 1, "READING": 2}, "p1": {"OFFERED": 2}, "p2": {"READY": 4}}})");
  EXPECT_TRUE(mentions(shared_room_summary(list), "9 examens en cours, dont 1 p0 et 2 p1 SANS"));
  EXPECT_EQ(shared_room_summary(Json::object()), "");
  Json row = {{"exam", "RUN-7K2Q"}, {"modality", "CT"}, {"region", "head"}, {"side", "L"}};
  const Json local = Json::parse(R"({"stored": [{"exam": "RUN-7K2Q", "changes": ["cancel"]}]})");
  row["stored_changes"] = stored_changes(local, "RUN-7K2Q");
  EXPECT_TRUE(mentions(exam_row_text(row), "TDM tête"));
  EXPECT_TRUE(mentions(exam_row_text(row), "ANNULÉ PAR L'HÔPITAL"));
  EXPECT_TRUE(stored_changes(local, "RUN-9K2Q").empty());
}

TEST(LocalNotices, ACentreThatIsNotAloneYetSaysWhy) {
  replies::LocalRoom reply;
  EXPECT_EQ(local_room_text("nice", reply), "nice is not working alone");
  EXPECT_TRUE(mentions(local_room_text("nice", reply, "03:10"), "cut off since 03:10"));
  EXPECT_TRUE(mentions(local_room_text("nice", reply, "03:10"), "work_alone_after"));
  reply.unavailable = "level_too_low";
  EXPECT_TRUE(mentions(local_room_text("nice", reply, "03:10"), "below level 9"));
}

TEST(LocalNotices, TasksAreListedWithTheirOwnerAndDueTime) {
  const std::string text = task_table(Json::parse(R"([{"exam": "RUN-7K2Q", "tasks": [
      {"task": "settle_late", "owner": "duty_head", "due_at": "2026-03-02T06:10:00.000Z",
       "overdue": true}]}])"));
  for (const char* part : {"settle_late", "duty_head", ":10", "OVERDUE"}) {
    EXPECT_TRUE(mentions(text, part));
  }
}

}  // namespace
}  // namespace vigie::cli
