// Evidence of a run in which a centre worked alone.
#include <gtest/gtest.h>

#include "messages/types/protocol/batch.hpp"
#include "tests/verify/test/night.hpp"

namespace vigie::verify {
namespace {

const ExamId lone_exam = make_exam_id({3}, local_sequence_bit | 5);

/// Ana signs order ORD-9 in a local room, its hospital gets the report, and entry 14 imports it.
Night night_alone() {
  Night night;
  const json request = {{"client", "ana"},        {"room", hex16(0x1d)}, {"session", hex16(0xa2)},
                        {"incarnation", 1},       {"request", 1},        {"command", "sign"},
                        {"exam", lone_exam.value}};
  json invoke = request, answer = request;
  invoke.update({{"op", "invoke"}, {"report", hex16(0x99)}, {"text", hex16(fnv("AVC"))}});
  answer.update({{"op", "answer"}, {"code", "ok"}, {"index", 6}});
  night.append("ana.jsonl", invoke);
  night.append("ana.jsonl", answer);
  night.push_entry(Night::entry(14, 0, 0, ImportExams{{"opaque"}}));
  json imported = Night::record(lone_exam, "ORD-9", {});
  imported["import"] = 14;
  imported["reports"] = {
      {{"id", 0x99}, {"kind", 2}, {"version", 1}, {"index", 6}, {"text", "AVC"}}};
  for (Centre& centre : night.centres) centre.imports = {imported};
  night.reports["0003.hl7"] = night.hl7(
      "P", "ID-8", "COMPTE RENDU PRÉLIMINAIRE. Le radiologue appelle.\n\nAVC", "ORD-9", lone_exam);
  night.reports["0004.hl7"] = night.hl7("F", "ID-9", "AVC", "ORD-9", lone_exam);
  return night;
}

TEST(LocalEvidence, OfAnImportedReportAgrees) {
  const Verdict verdict = night_alone().check();
  EXPECT_TRUE(verdict.ok()) << to_text(verdict);
  EXPECT_EQ(verdict.exams, 3u);
  EXPECT_EQ(verdict.reports_delivered, 2u);
}

TEST(LocalEvidence, AReportThatWasNotImportedIsLost) {
  Night night = night_alone();
  for (Centre& centre : night.centres) centre.imports[0]["reports"] = json::array();
  EXPECT_EQ(night.check().lost, 1u);
}

TEST(LocalEvidence, APreliminaryReportMustBeFollowedByTheFinalOne) {
  Night night = night_alone();
  night.reports.erase("0004.hl7");
  EXPECT_TRUE(night.check().has("undelivered"));
}

TEST(LocalEvidence, AFinalReportWithAnotherTextIsRefused) {
  Night night = night_alone();
  night.reports["0005.hl7"] = night.hl7("F", "ID-10", "normal", "ORD-9", lone_exam);
  const Verdict verdict = night.check();
  EXPECT_TRUE(verdict.has("two_finals")) << to_text(verdict);
  EXPECT_TRUE(verdict.has("report_text")) << to_text(verdict);
}

TEST(BatchEvidence, AnOrderInABatchIsAnOrder) {
  Night night;
  night.push_entry(Night::entry(14, 0, 0, Batch{{*batch_step(Night::submit("ORD-3", "M3"))}}));
  json submitted = night.find("bob.jsonl", "event", "ReportValidated");
  submitted.erase("epoch");
  submitted.erase("whose");
  submitted.update({{"kind", "RequestSubmitted"},
                    {"state", "READY"},
                    {"index", 14},
                    {"at", Night::stamp(14).value},
                    {"exam", Night::child.value}});
  night.append("bob.jsonl", submitted);
  const Verdict verdict = night.check();
  EXPECT_TRUE(verdict.ok()) << to_text(verdict);
  EXPECT_EQ(verdict.exams, 3u);
}

}  // namespace
}  // namespace vigie::verify
