// What a hospital is told of its exams.
#include "nodes/vigie/text/hospital_text.hpp"

#include <gtest/gtest.h>

#include "tests/nodes/vigie/sample_replies.hpp"

namespace vigie::cli {
namespace {

Event event(EventKind kind, std::string text = {}) {
  Event e;
  e.kind = kind;
  e.text = std::move(text);
  return e;
}

const replies::ExamDetail scan = [] {
  auto exam = sample_exam("GAP-7K2Q", ExamState::protocolled);
  exam.placer_order = "A100";
  exam.reason = "DFG ?";
  return exam;
}();

TEST(HospitalText, ARefusedCancelIsShownWithItsOwnReason) {
  EXPECT_EQ(hospital_text(event(EventKind::cancel_refused, "le patient est sur la table"), scan),
            "annulation refusée : GAP-7K2Q, ordre A100 : le patient est sur la table");
  EXPECT_EQ(hospital_text(event(EventKind::cancel_refused, "unanswered"), scan),
            "annulation refusée : GAP-7K2Q, ordre A100 : personne n'a répondu à temps");
}

TEST(HospitalText, ASecondReadingIsNamed) {
  auto read = scan;
  read.children = {"GAP-9K2Q"};
  const Event second = event(EventKind::child_read, "second_opinion");
  EXPECT_EQ(hospital_text(second, read),
            "SECONDE LECTURE RENDUE : GAP-7K2Q, ordre A100 (voir GAP-9K2Q)");
}

TEST(HospitalText, WhatBeganOnThePhoneHasNoOrderNumber) {
  auto exam = scan;
  exam.order_authority = "phone";
  EXPECT_EQ(order_text(exam), "par téléphone, sans ordre encore");
  EXPECT_EQ(order_text({}), "") << "an additional reading";
}

TEST(HospitalText, AnOrdersNumberIsThatOfItsOwnHospital) {
  const auto row = [](const char* number, const char* hospital, ExamState state) {
    auto exam = sample_exam(number, state);
    exam.establishment = hospital;
    return exam;
  };
  replies::ExamList reply;
  reply.exams = {row("A", "ch-pau", ExamState::requested), row("B", "ch-gap", ExamState::cancelled),
                 row("C", "ch-gap", ExamState::requested)};
  EXPECT_EQ(wanted_of(reply, {"ch-gap"}), &reply.exams[2]);
  EXPECT_EQ(wanted_of(reply, {"ch-dax"}), nullptr);
}

TEST(HospitalText, ACorrectionIsShownAsOne) {
  auto read = scan;
  read.reports = {sample_report(ReportKind::final_, 1), sample_report(ReportKind::correction, 2)};
  EXPECT_EQ(hospital_text(event(EventKind::report_revised, "correction"), read),
            "COMPTE RENDU RECTIFIÉ : GAP-7K2Q, ordre A100 (voir GAP-7K2Q)");
}

TEST(HospitalText, ACriticalResultIsShownUntilItIsAcknowledgedOrWithdrawn) {
  auto read = scan;
  read.critical = "HSA";
  read.flags = replies::flag_names(ExamFlag::asked_stat | ExamFlag::critical);
  const std::string expected_text = "(voir GAP-7K2Q) RÉSULTAT CRITIQUE HSA (accuser GAP-7K2Q)";
  EXPECT_TRUE(hospital_text(event(EventKind::report_validated), read).ends_with(expected_text));
  EXPECT_TRUE(hospital_text(event(EventKind::report_revised), read).ends_with(expected_text));
  auto withdrawn = read;
  withdrawn.reports = {sample_report(ReportKind::withdrawal, 2)};
  EXPECT_TRUE(
      hospital_text(event(EventKind::report_revised), withdrawn).ends_with("(voir GAP-7K2Q)"));
  read.critical = "CRITIQUE";
  EXPECT_TRUE(hospital_text(event(EventKind::report_validated), read)
                  .ends_with("(voir GAP-7K2Q) RÉSULTAT CRITIQUE (accuser GAP-7K2Q)"));
  read.flags.clear();
  EXPECT_TRUE(hospital_text(event(EventKind::report_validated), read).ends_with("(voir GAP-7K2Q)"));
}

TEST(HospitalText, ARequestThatBecamePartOfAnotherIsNoCancellation) {
  auto exam = scan;
  exam.reason = "joined";
  EXPECT_EQ(hospital_text(event(EventKind::exam_cancelled, "joined"), exam),
            "GAP-7K2Q, ordre A100 : réuni à une autre demande du même examen, RIEN N'EST ANNULÉ");
}

TEST(HospitalText, AProtocolIsNamedWithTheUrgencyThatTheExamHasByIt) {
  auto exam = scan;
  exam.protocol = "CRANE-TDM v2";
  exam.urgency = Urgency::p2;
  exam.asked_urgency = Urgency::p1;
  EXPECT_EQ(hospital_text(event(EventKind::protocol_assigned), exam),
            "protocole donné : GAP-7K2Q, ordre A100 : CRANE-TDM v2, p2 (demandé p1)");
}

TEST(HospitalText, ImagesThatNobodyCanReadOrThatStopAreShownAsSuch) {
  const Event declined = event(EventKind::images_stalled, "declined");
  EXPECT_EQ(hospital_text(declined, scan),
            "images illisibles : GAP-7K2Q, ordre A100 : un lecteur les a déclinées");
  Event stopped = event(EventKind::images_stalled, "1");
  auto card = std::make_shared<ExamCard>();
  card->images = 120;
  stopped.card = card;
  EXPECT_EQ(hospital_text(stopped, scan),
            "les images n'arrivent plus : GAP-7K2Q, ordre A100 : 120 reçues");
  EXPECT_EQ(hospital_text(event(EventKind::images_wanted, "coupes fines"), scan),
            "des images sont demandées : GAP-7K2Q, ordre A100 : coupes fines");
}

TEST(HospitalText, AWishForAP0IsWithTheRegulators) {
  Event wish = event(EventKind::urgency_set, "p1");
  auto card = std::make_shared<ExamCard>();
  card->urgency = Urgency::p1;
  card->flags = ExamFlag::urgency_lowered;
  wish.card = card;
  EXPECT_EQ(hospital_text(wish, scan),
            "P0 DEMANDÉ : GAP-7K2Q, ordre A100 : les régulateurs décident, p1 en attendant");
}

TEST(HospitalText, AHoldIsShownWithItsReason) {
  Event held = event(EventKind::exam_held, "bloc occupé");
  held.by = {201};
  EXPECT_EQ(hospital_text(held, scan), "mis en attente : GAP-7K2Q, ordre A100 : bloc occupé");
}

TEST(HospitalText, WhoMakesTheImagesAndWhoRegulatesSeeAChild) {
  auto exam = scan;
  exam.age_class = AgeClass::child;
  exam.protocol = "CRANE-TDM v2";
  exam.procedure = "TDMC^Scanner crâne^L";
  EXPECT_EQ(to_acquire_text(exam), "à réaliser : GAP-7K2Q p2 ENFANT CRANE-TDM v2, Scanner crâne");
  exam = sample_exam("A", ExamState::acquiring);
  exam.urgency = Urgency::p0;
  EXPECT_EQ(to_acquire_text(exam), "en cours de réalisation : A p0");
  ExamCard card;
  card.urgency = Urgency::p1;
  card.age_class = AgeClass::infant;
  card.modality = Modality::ct;
  card.region = Region::head;
  card.procedure = "TDMC^Scanner crâne^L";
  card.callback_phone = "0492001122";
  EXPECT_EQ(request_text("A", card, "ch-gap"),
            "A p1 NOURRISSON Scanner crâne, ch-gap, rappel 0492001122");
}

TEST(HospitalText, OnlyANewlyWaitingExamIsShownAsARequest) {
  EXPECT_EQ(request_heading(event(EventKind::request_submitted)), "demande :");
  EXPECT_EQ(request_heading(event(EventKind::info_provided)), "demande :");
  EXPECT_EQ(request_heading(event(EventKind::urgency_set)), "urgence changée :");
  EXPECT_EQ(request_heading(event(EventKind::exam_handed_over, "day service")), "");
  EXPECT_EQ(request_heading(event(EventKind::task_opened, "hand_over")), "");
}

TEST(HospitalText, ARequestThatIsGoneSaysWhy) {
  EXPECT_EQ(ending_text(event(EventKind::exam_cancelled, "joined"), false),
            "annulé : réuni à une autre demande du même examen, RIEN N'EST ANNULÉ");
  EXPECT_EQ(ending_text(event(EventKind::exam_cancelled, "Dr Blanc"), true),
            "donné au service de jour : Dr Blanc");
  EXPECT_EQ(ending_text(event(EventKind::request_refused_by_rule, "CHU Nord, 25 min"), false),
            "refusé, une échographie ne se lit pas à distance : CHU Nord, 25 min");
  EXPECT_FALSE(ends_regulation(event(EventKind::protocol_assigned)));
}

TEST(HospitalText, AnswersStandAmongTheNotesByWhenTheyCame) {
  auto exam = scan;
  exam.notes = {{UtcTime{10}, EventKind::info_requested, "", "DFG ?"},
                {UtcTime{30}, EventKind::info_requested, "", "poids ?"}};
  exam.answers = {"80"};
  exam.timeline = {{{1}, UtcTime{10}, EventKind::info_requested, "", ""},
                   {{2}, UtcTime{20}, EventKind::info_provided, "urgences", ""}};
  const auto notes = notes_of(exam);
  ASSERT_EQ(notes.size(), 3u);
  EXPECT_EQ(notes[1].text, "80");
  EXPECT_EQ(notes[1].by, "urgences");
  exam.notes.clear();
  exam.answers.clear();
  EXPECT_TRUE(notes_of(exam).empty());
}

TEST(HospitalText, VersionsBeforeAWithdrawalAreWithdrawn) {
  auto exam = scan;
  exam.reports = {sample_report(ReportKind::preliminary, 0), sample_report(ReportKind::final_, 1),
                  sample_report(ReportKind::withdrawal, 2),
                  sample_report(ReportKind::correction, 3)};
  EXPECT_FALSE(is_withdrawn(exam, exam.reports[0]));
  EXPECT_TRUE(is_withdrawn(exam, exam.reports[1]));
  EXPECT_FALSE(is_withdrawn(exam, exam.reports[2]));
  EXPECT_FALSE(is_withdrawn(exam, exam.reports[3]));
}

TEST(HospitalText, WhatTheDayServiceTakesIsNotCancelledAndIsToBeDone) {
  const auto at = [](EventKind kind, std::uint64_t index) {
    Event e = event(kind);
    e.index = {index};
    return e;
  };
  DayService day;
  EXPECT_FALSE(day.took(at(EventKind::exam_cancelled, 6)));
  EXPECT_FALSE(day.took(at(EventKind::exam_handed_over, 7)));
  EXPECT_TRUE(day.took(at(EventKind::exam_cancelled, 7)));
  EXPECT_FALSE(day.took(at(EventKind::exam_cancelled, 8)));
  auto exam = scan;
  exam.given_to = "Dr Blanc";
  EXPECT_EQ(given_text("GAP-7K2Q", exam),
            "À RÉALISER QUAND MÊME : GAP-7K2Q, lu par Dr Blanc et non par la garde");
}

}  // namespace
}  // namespace vigie::cli
