// T63 and T64.
#include "actors/core/room/rules/hazards.hpp"

#include "actors/core/room/rules/instructions.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test::weighed_hazards {

using enum HazardTopic;

void report_hazard(Night& night, ExamId exam, HazardTopic topic) {
  Amend amend{night.request("A1"), "ORU"};
  amend.request.sealed = night.exam(exam).request.sealed + "x";
  amend.assessment.add(topic == critical_analyte ? Impact::inform : Impact::stop, Concern::hazard);
  amend.assessment.new_hazards.add(topic);
  ASSERT_EQ(night.node(marseille, amend).code, Errc::ok);
}

struct Scan {
  explicit Scan(Injection injection, Modality modality = Modality::ct, Level level = level_max)
      : night(directory_with(injection, modality), level), id(night.accepted(night.submit("A1"))) {}

  static Directory directory_with(Injection injection, Modality modality) {
    Directory directory = three_centres();
    directory.protocols[0].injection = injection;
    directory.protocols[0].modality = modality;
    return directory;
  }
  void report(HazardTopic topic) { report_hazard(night, id, topic); }
  bool has_open(TaskKind task) { return has_task(night.exam(id), task); }
  bool is_unacked() { return has(night.exam(id).flags, ExamFlag::unacked_change); }
  bool is_stopped() {
    EXPECT_EQ(is_unacked(), has_open(TaskKind::review_change));
    return is_unacked();
  }
  bool starts() { return night.technologist().say(AcquisitionStarted{{id, {}}}).code == Errc::ok; }
  bool completes() {
    return night.technologist().say(AcquisitionComplete{{id, {}}, {}, {}, 900}).code == Errc::ok;
  }

  Night night;
  ExamId id;
};

TEST(WeighedHazards, EachStopsOnlyTheProtocolsThatItBearsOn) {
  for (const HazardTopic topic : {allergy, renal, implant, pregnancy, precaution, other}) {
    SCOPED_TRACE(static_cast<int>(topic));
    const auto stops = [&](Scan&& scan) {
      scan.report(topic);
      return scan.is_stopped();
    };
    EXPECT_TRUE(stops(Scan(Injection::yes)));
    EXPECT_TRUE(stops(Scan(Injection::unknown)));
    EXPECT_EQ(stops(Scan(Injection::no)), topic == pregnancy || topic == other);
    EXPECT_EQ(stops(Scan(Injection::no, Modality::mr)), topic != allergy && topic != renal);
    EXPECT_TRUE(stops(Scan(Injection::no, Modality::ct, Level{11})));
  }
}

TEST(WeighedHazards, AnAddedInjectionStopsUnlessTheRegulatorHasConfirmedTheHazard) {
  using enum CheckAnswer;
  for (const auto& [protocol, words, answer, stops] :
       {std::tuple{"AVC v3", "", unasked, true},
        {"AVC v3", "", no, true},
        {"AVC v3", "", yes, false},
        {"TDM v1", "Injecter si pas de saignement", unasked, true},
        {"TDM v1", "Ajouter un angioscanner", unasked, true},
        {"TDM v1", "Ne pas faire d'injection", unasked, false},
        {"TDM v1", "Injection contre-indiquée", unasked, false},
        {"TDM v1", "Crâne sans injection, rachis sans injection", unasked, false},
        {"TDM v1", "Coupes fines, ne pas injecter", unasked, false}}) {
    Scan scan(Injection::no);
    scan.report(renal);
    ASSERT_EQ(scan.night.regulator()
                  .say(ReviseProtocol{scan.id, protocol, "r", words, 1, {.renal = answer}})
                  .code,
              Errc::ok);
    EXPECT_EQ(scan.is_stopped(), stops) << protocol << words;
  }
}

TEST(WeighedHazards, MoreImagesAssessEveryHazardAgain) {
  for (const HazardTopic topic : {renal, critical_analyte}) {
    Scan scan(Injection::no);
    scan.report(topic);
    ASSERT_TRUE(scan.completes());
    Actor& anne = scan.night.read(p_anne);
    anne.free();
    anne.accept_offer(scan.id);
    ASSERT_EQ(anne.say(WantImages{scan.id, scan.night.exam(scan.id).epoch, "TSA"}).code, Errc::ok);
    EXPECT_EQ(scan.is_stopped(), topic == renal);
    scan.report(allergy);
    EXPECT_TRUE(scan.is_stopped());
  }
}

TEST(WeighedHazards, ImagesDoNotWaitAndOnlyAHazardFromBeforeTheStartMakesAnIncident) {
  for (const bool was_started : {false, true}) {
    Scan scan(Injection::yes);
    ASSERT_TRUE(!was_started || scan.starts());
    scan.report(allergy);
    EXPECT_TRUE(scan.completes());
    EXPECT_EQ(scan.night.exam(scan.id).state, ExamState::ready);
    EXPECT_TRUE(scan.is_stopped()) << "the regulator and the reader still see it";
    EXPECT_EQ(scan.has_open(TaskKind::unapproved_scan), !was_started);
  }
}

TEST(WeighedHazards, AReviewSettlesTheScanOnceTheHospitalHasAnyNewProtocol) {
  for (const std::string_view review : {"none", "kept", "revised", "phoned", "outdated"}) {
    Scan scan(Injection::yes);
    scan.report(renal);
    Actor& regulator = scan.night.regulator();
    if (review == "kept" || review == "outdated")
      regulator.say(CloseTask{scan.id, TaskKind::review_change, "vital", 2});
    if (review == "outdated") scan.report(allergy);
    if (review == "revised" || review == "phoned")
      regulator.say(ReviseProtocol{scan.id, "TDM v1", "r", "Hydrater avant", 2});
    if (review == "phoned") regulator.say(RecordCall{scan.id, "manipulateur"});
    ASSERT_EQ(scan.night.node(marseille, AcquisitionStarted{{scan.id, {}}}).code, Errc::ok);
    const bool is_settled = review == "kept" || review == "phoned";
    EXPECT_EQ(scan.has_open(TaskKind::unapproved_scan), !is_settled) << review;
    EXPECT_EQ(scan.is_unacked(), !is_settled) << review;
  }
}

TEST(WeighedHazards, AWithdrawnInjectionCountsUntilTheHospitalIsTold) {
  for (const bool is_told : {false, true}) {
    Scan scan(Injection::no);
    Actor& regulator = scan.night.regulator();
    regulator.say(ReviseProtocol{scan.id, "AVC v3", "r"});
    regulator.say(ReviseProtocol{scan.id, "TDM v1", "r"});
    const std::uint32_t shown = scan.night.exam(scan.id).to_hospital.back().number;
    if (is_told) regulator.say(RecordCall{scan.id, "manipulateur", shown});
    scan.report(allergy);
    EXPECT_EQ(scan.is_stopped(), !is_told);
  }
}

TEST(WeighedHazards, TheStartKeepsTheAlertWhileTheHospitalMayStillInject) {
  Scan scan(Injection::yes);
  scan.report(allergy);
  scan.night.regulator().say(ReviseProtocol{scan.id, "TDM v1", "r", "Ne pas injecter", 2});
  ASSERT_EQ(scan.night.node(marseille, AcquisitionStarted{{scan.id, {}}}).code, Errc::ok);
  EXPECT_TRUE(scan.is_unacked());
  EXPECT_FALSE(scan.has_open(TaskKind::unapproved_scan));
}

TEST(WeighedHazards, TheStartKeepsTextThatArrivedAfterTheReview) {
  Scan scan(Injection::yes);
  scan.report(renal);
  scan.night.regulator().say(CloseTask{scan.id, TaskKind::review_change, "vital", 2});
  Amend text{scan.night.request("A1"), "ORU"};
  text.request.sealed = scan.night.exam(scan.id).request.sealed + "y";
  text.assessment.add(Impact::inform, Concern::other);
  text.assessment.has_new_text = true;
  ASSERT_EQ(scan.night.node(marseille, text).code, Errc::ok);
  ASSERT_EQ(scan.night.node(marseille, AcquisitionStarted{{scan.id, {}}}).code, Errc::ok);
  EXPECT_TRUE(scan.is_unacked());
  EXPECT_TRUE(scan.night.exam(scan.id).late_text.is_in_order);
}

TEST(WeighedHazards, ACriticalAnalyteNotifiesOnlyBeforeTheStart) {
  Scan scan(Injection::yes);
  scan.report(critical_analyte);
  EXPECT_TRUE(scan.starts());
  scan.report(critical_analyte);
  EXPECT_FALSE(scan.is_stopped());
  EXPECT_EQ(std::ranges::count(scan.night.events, critical_analyte_text, &Event::text), 1);
}

TEST(WeighedHazards, WhatALocalRoomOnlyShowedStopsAnInjectionThatWasAddedMeanwhile) {
  for (const bool is_injected : {false, true}) {
    TwoRooms rooms;
    const ExamId exam = rooms.shared.accepted(rooms.shared.submit("A1"));
    rooms.shared.regulator().say(ReviseProtocol{exam, "RX v1", "r"});
    rooms.shared.regulator().say(RecordCall{exam, "manipulateur"});
    Night& local = rooms.open();
    const ExamId copy = rooms.copy(exam);
    report_hazard(local, copy, renal);
    EXPECT_FALSE(has_task(local.exam(copy), TaskKind::review_change));
    if (is_injected) rooms.shared.regulator().say(ReviseProtocol{exam, "TDM v1", "r"});
    rooms.hand_over(copy);
    EXPECT_EQ(has_task(rooms.shared.exam(exam), TaskKind::review_change), is_injected);
    EXPECT_TRUE(rooms.shared.exam(exam).hazards.contains(renal));
  }
}

TEST(AddedInjection, AProductOrASecondPhaseAddsAnInjection) {
  for (const char* text : {"Ioméron 350", "Xénétix, 90 mL", "sans puis avec", "temps artériel"})
    EXPECT_TRUE(may_ask_injection(text)) << text;
  EXPECT_FALSE(may_ask_injection("Coupes fines, sans injection"));
}

}  // namespace vigie::room::test::weighed_hazards
