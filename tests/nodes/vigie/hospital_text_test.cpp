// What a hospital is told of its exams.
#include "nodes/vigie/text/hospital_text.hpp"

#include <gtest/gtest.h>

namespace vigie::cli {
namespace {

Event event(EventKind kind, std::string text = {}) {
  Event e;
  e.kind = kind;
  e.text = std::move(text);
  return e;
}

const Json scan = {{"exam", "GAP-7K2Q"}, {"placer_order", "A100"}, {"reason", "DFG ?"}};

TEST(HospitalText, ARefusedCancelIsToldWithItsOwnReason) {
  EXPECT_EQ(hospital_text(event(EventKind::cancel_refused, "le patient est sur la table"), scan),
            "annulation refusée : GAP-7K2Q, ordre A100 : le patient est sur la table");
  EXPECT_EQ(hospital_text(event(EventKind::cancel_refused, "unanswered"), scan),
            "annulation refusée : GAP-7K2Q, ordre A100 : personne n'a répondu à temps");
}

TEST(HospitalText, ASecondReadingIsNamed) {
  Json read = scan;
  read["children"] = {"GAP-9K2Q"};
  const Event second = event(EventKind::child_read, "second_opinion");
  EXPECT_EQ(hospital_text(second, read),
            "SECONDE LECTURE RENDUE : GAP-7K2Q, ordre A100 (voir GAP-9K2Q)");
}

TEST(HospitalText, WhatBeganOnThePhoneHasNoOrderNumber) {
  EXPECT_EQ(order_text({{"order_authority", "phone"}, {"placer_order", "a1b2c3"}}),
            "par téléphone, sans ordre encore");
  EXPECT_EQ(order_text({{"placer_order", ""}}), "") << "a reading once more";
}

TEST(HospitalText, AnOrdersNumberIsThatOfItsOwnHospital) {
  const auto row = [](const char* exam, const char* hospital, const char* state) {
    return Json{{"exam", exam}, {"establishment", hospital}, {"state", state}};
  };
  const Json reply = {{"exams",
                       {row("A", "ch-pau", "REQUESTED"), row("B", "ch-gap", "CANCELLED"),
                        row("C", "ch-gap", "REQUESTED")}}};
  EXPECT_EQ(wanted_of(reply, {"ch-gap"}).value("exam", ""), "C");
  EXPECT_TRUE(wanted_of(reply, {"ch-dax"}).is_null());
}

TEST(HospitalText, ACorrectionIsToldAsOne) {
  Json read = scan;
  read["reports"] = {{{"version", 1}, {"kind", "final"}}, {{"version", 2}, {"kind", "correction"}}};
  EXPECT_EQ(hospital_text(event(EventKind::report_revised, "correction"), read),
            "COMPTE RENDU RECTIFIÉ : GAP-7K2Q, ordre A100 (voir GAP-7K2Q)");
}

TEST(HospitalText, ACriticalResultIsToldUntilItIsAcknowledgedOrWithdrawn) {
  Json read = scan;
  read.update({{"critical", "HSA"}, {"flags", {"asked_stat", "critical"}}});
  const std::string told = "(voir GAP-7K2Q) RÉSULTAT CRITIQUE HSA (accuser GAP-7K2Q)";
  EXPECT_TRUE(hospital_text(event(EventKind::report_validated), read).ends_with(told));
  EXPECT_TRUE(hospital_text(event(EventKind::report_revised), read).ends_with(told));
  Json withdrawn = read;
  withdrawn["reports"] = {{{"version", 2}, {"kind", "withdrawal"}}};
  EXPECT_TRUE(
      hospital_text(event(EventKind::report_revised), withdrawn).ends_with("(voir GAP-7K2Q)"));
  read["critical"] = "CRITIQUE";
  EXPECT_TRUE(hospital_text(event(EventKind::report_validated), read)
                  .ends_with("(voir GAP-7K2Q) RÉSULTAT CRITIQUE (accuser GAP-7K2Q)"));
  read["flags"] = Json::array();
  EXPECT_TRUE(hospital_text(event(EventKind::report_validated), read).ends_with("(voir GAP-7K2Q)"));
}

TEST(HospitalText, ARequestThatBecamePartOfAnotherIsNoCancellation) {
  EXPECT_EQ(hospital_text(event(EventKind::exam_cancelled, "joined"),
                          {{"exam", "A"}, {"placer_order", "1"}, {"reason", "joined"}}),
            "A, ordre 1 : réuni à une autre demande du même examen, RIEN N'EST ANNULÉ");
}

TEST(HospitalText, AProtocolIsNamedWithTheUrgencyThatTheExamHasByIt) {
  Json exam = scan;
  exam.update({{"protocol", "CRANE-TDM v2"}, {"urgency", "p2"}, {"asked_urgency", "p1"}});
  EXPECT_EQ(hospital_text(event(EventKind::protocol_assigned), exam),
            "protocole donné : GAP-7K2Q, ordre A100 : CRANE-TDM v2, p2 (demandé p1)");
}

TEST(HospitalText, ImagesThatNobodyCanReadOrThatStopAreToldAsSuch) {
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

TEST(HospitalText, AHoldIsToldWithItsReason) {
  Event held = event(EventKind::exam_held, "bloc occupé");
  held.by = {201};
  EXPECT_EQ(hospital_text(held, scan), "mis en attente : GAP-7K2Q, ordre A100 : bloc occupé");
}

TEST(HospitalText, WhoMakesTheImagesAndWhoRegulatesSeeAChild) {
  EXPECT_EQ(to_acquire_text({{"exam", "GAP-7K2Q"},
                             {"state", "PROTOCOLLED"},
                             {"urgency", "p2"},
                             {"age_class", "child"},
                             {"protocol", "CRANE-TDM v2"},
                             {"procedure", "TDMC^Scanner crâne^L"}}),
            "à réaliser : GAP-7K2Q p2 ENFANT CRANE-TDM v2, Scanner crâne");
  EXPECT_EQ(to_acquire_text({{"exam", "A"}, {"state", "ACQUIRING"}, {"urgency", "p0"}}),
            "en cours de réalisation : A p0");
  ExamCard card;
  card.urgency = Urgency::p1;
  card.age_class = AgeClass::infant;
  card.modality = Modality::ct;
  card.region = Region::head;
  card.procedure = "TDMC^Scanner crâne^L";
  card.callback_phone = "0492001122";
  EXPECT_EQ(request_text("A", card, "ch-gap"),
            "A p1 NOURRISSON TDM tête Scanner crâne, ch-gap, rappel 0492001122");
}

TEST(HospitalText, OnlyWhatWaitsAnewIsToldAsARequest) {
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
  const Json exam = {
      {"notes",
       {{{"at", "2026-11-23T20:00"}, {"event", "InfoRequested"}, {"text", "DFG ?"}},
        {{"at", "2026-11-23T20:20"}, {"event", "InfoRequested"}, {"text", "poids ?"}}}},
      {"answers", {"80"}},
      {"timeline",
       {{{"at", "2026-11-23T20:00"}, {"event", "InfoRequested"}},
        {{"at", "2026-11-23T20:10"}, {"event", "InfoProvided"}, {"by", "urgences"}}}}};
  const std::vector<Json> notes = notes_of(exam);
  ASSERT_EQ(notes.size(), 3u);
  EXPECT_EQ(notes[1].value("text", ""), "80");
  EXPECT_EQ(notes[1].value("by", ""), "urgences");
  EXPECT_TRUE(notes_of({{"timeline", exam["timeline"]}}).empty()) << "an older node's";
}

TEST(HospitalText, VersionsBeforeAWithdrawalAreWithdrawn) {
  const Json exam = {{"reports",
                      {{{"version", 0}, {"kind", "preliminary"}},
                       {{"version", 1}, {"kind", "final"}},
                       {{"version", 2}, {"kind", "withdrawal"}},
                       {{"version", 3}, {"kind", "correction"}}}}};
  EXPECT_FALSE(is_withdrawn(exam, exam["reports"][0]));
  EXPECT_TRUE(is_withdrawn(exam, exam["reports"][1]));
  EXPECT_FALSE(is_withdrawn(exam, exam["reports"][2]));
  EXPECT_FALSE(is_withdrawn(exam, exam["reports"][3]));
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
  EXPECT_EQ(given_text("GAP-7K2Q", {{"given_to", "Dr Blanc"}}),
            "À RÉALISER QUAND MÊME : GAP-7K2Q, lu par Dr Blanc et non par la garde");
}

}  // namespace
}  // namespace vigie::cli
