// What follows an order stops people if it matters, once, and never otherwise. The patients are
// fictitious.
#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "messages/hl7/orders/context_items.hpp"
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace assessment {

/// @param time HHMM, by the sender's clock.
std::string from(const std::string& sender, const std::string& time, const std::string& segments,
                 const std::string& type = "ORM^O01") {
  return "MSH|^~\\&|" + sender + "|TIMONE|VIGIE|GARDE|20260314" + time + "00||" + type + "|" +
         sender + time + "|P|2.5.1\r" + segments;
}
std::string about(const std::string& control, const std::string& procedure,
                  const std::string& patient = lea) {
  return patient + orc(control, "A1", "", procedure);
}
std::string creatinine(const std::string& value) {
  return "OBX|1|NM|2160-0^Créatinine^LN||" + value + "|umol/L\r";
}
const std::string left = "G1^Scanner du genou gauche sans injection^DPI",
                  right = "G2^Scanner du genou droit sans injection^DPI";

struct Ordered : testing::Test {
  Ordered() { start(ExamState::protocolled); }
  void start(ExamState state, const std::string& order = about("NW", left)) {
    h.emplace();
    h->take(from("DPI", "2100", order));
    bring_to(*h, state);
  }
  Exam exam() const { return h->exams().at(0); }
  bool is_disputed() const { return hl7::is_side_disputed(hl7::unsealed(exam().request.sealed)); }
  std::optional<Hospital> h;
};

TEST_F(Ordered, EachDangerStopsOnceWhateverBringsItAndWhateverTheClock) {
  for (const ExamState state : {ExamState::protocolled, ExamState::reading, ExamState::delivered}) {
    for (const std::string control : {"XO", "SC^SC", "SC^CM", "HD"}) {
      for (const std::string& danger :
           {about(control, right), about(control, "C1^Scanner de la cheville gauche^DPI"),
            about(control, "G3^Scanner du genou gauche injecté^DPI"), about(control, left, noe),
            about(control, left) + "AL1|1||^iode|SV\r", about(control, left) + creatinine("390")}) {
        for (const std::string sender : {"DPI", "RIS"}) {
          SCOPED_TRACE(std::string(name_of(state)) + " " + sender + " " + danger);
          start(state, about("NW", left) + creatinine("70"));
          for (const char* time : {"2050", "2050", "2051"}) h->take(from(sender, time, danger));
          EXPECT_TRUE(has_task(exam(), TaskKind::review_change)) << shown(exam());
          EXPECT_EQ(exam().stops.count, 1u) << shown(exam());
        }
      }
    }
  }
}

TEST_F(Ordered, AnotherCatalogueAndOtherCapitalsAreQuiet) {
  for (const ExamState state : {ExamState::protocolled, ExamState::delivered}) {
    for (const std::string control : {"XO", "SC^IP", "SC^CM", "XO^CM"}) {
      for (const char* procedure : {"77^TDM GENOU G SANS INJ^RIS", "78^TDM GENOU^RIS"}) {
        start(state, about("NW", left) + "NTE|1||à jeun\r" + creatinine("70"));
        h->take(
            from("RIS", "2058", about(control, procedure) + "NTE|1||A JEUN\r" + creatinine("74")));
        EXPECT_FALSE(has(exam().flags, ExamFlag::amended)) << control << shown(exam());
        EXPECT_EQ(shown(exam(), "changed"), "");
        EXPECT_EQ(exam().request.side, Side::left);
      }
    }
  }
}

TEST_F(Ordered, AnOrderThatIsResentAfterARecodingAndTheReportIsNoSecondExam) {
  for (const char* recoded :
       {"77^TDM GENOU G SANS INJ^RIS", "G1^TDM GENOU G SANS INJ^DPI", "78^TDM GENOU^RIS",
        "79^SCANNER DU GENOU GAUCHE SANS INJECTION^RIS"}) {
    start(ExamState::requested);
    h->take(from("RIS", "2105", about("XO", recoded)));
    bring_to(*h, ExamState::delivered);
    for (const char* time : {"2100", "2200"}) h->take(from("DPI", time, about("NW", left)));
    EXPECT_EQ(h->exams().size(), 1u) << recoded;
    EXPECT_EQ(exam().stops.count, 0u) << recoded;
    h->take(from("DPI", "2300", about("NW", right)));
    EXPECT_EQ(h->exams().size(), 2u) << "a further procedure";
  }
}

TEST_F(Ordered, NoOrderOfArrivalUndoesACorrectionInSilence) {
  std::vector<std::string> messages = {
      from("DPI", "2100", about("NW", left)), from("DPI", "2110", about("XO", right)),
      from("RIS", "2130", about("XO", left)), from("RIS", "2131", about("SC^SC", left))};
  do {
    h.emplace();
    std::string arrival;
    for (const std::string& message : messages) {
      h->take(message);
      arrival += message.substr(9, 40);
    }
    const Exam first = exam();
    EXPECT_TRUE(first.request.side == Side::right || has_task(first, TaskKind::review_change))
        << arrival;
    for (const std::string& message : messages) h->take(message);
    EXPECT_EQ(exam().request.side, first.request.side) << arrival;
  } while (std::next_permutation(messages.begin(), messages.end()));
}

TEST_F(Ordered, AnEchoDisputesTheSideUntilItsOwnSenderAgrees) {
  h->take(from("RIS", "2058", about("XO", right)));
  h->take(from("DPI", "2100", about("NW", left)));
  EXPECT_FALSE(is_disputed()) << "a repeated message";
  h->take(from("DPI", "2110", about("XO", left)));
  h->take(from("RIS", "2111", about("XO", right)));
  EXPECT_EQ(exam().request.side, Side::right);
  EXPECT_TRUE(is_disputed());
  h->take(from("DPI", "2112", about("XO", right)));
  EXPECT_FALSE(is_disputed());
  h->take(from("DPI", "2113", about("XO", left)));
  EXPECT_EQ(exam().request.side, Side::left) << "it knew of the correction";
}

TEST_F(Ordered, TheOrdersOwnCreatinineDoesNotReplaceANewerOne) {
  start(ExamState::protocolled, about("NW", left) + creatinine("70"));
  h->take(from("GAM", "2105", lea + creatinine("390"), "ADT^A08"));
  h->take(from("DPI", "2110", about("XO", left) + creatinine("70")));
  EXPECT_EQ(shown(exam(), "creatinine"), "390 umol/L\n");
  EXPECT_EQ(exam().stops.count, 1u);
}

TEST_F(Ordered, AHazardInALateMessageReplacesAnEarlierResultOrStandsBesideAnUndatedOne) {
  const auto dated = [](std::string result, const std::string& time) {
    return result.insert(result.size() - 1, "|||||F|||" + time);
  };
  for (const std::string first : {"202603141800", ""}) {
    start(ExamState::protocolled, about("NW", left) + dated(creatinine("70"), first));
    for (const char* time : {"2050", "2051"})
      h->take(from("DPI", time, about("XO", left) + dated(creatinine("390"), "202603142000")));
    EXPECT_TRUE(shows(exam(), "creatinine", "390"));
    EXPECT_EQ(shows(exam(), "creatinine", "70"), first.empty());
    EXPECT_EQ(exam().stops.count, 1u);
  }
}

TEST_F(Ordered, ACancellationIsAppliedOrGoesToTheRegulatorOnce) {
  h->take(from("RIS", "2050", about("OC", "78^TDM GENOU^RIS")));
  EXPECT_EQ(exam().state, ExamState::cancelled);
  for (const std::string& cancel :
       {from("DPI", "2050", about("CA", left)), from("DPI", "2110", about("CA", right)),
        from("RIS", "2110", about("CA", "9^TDM THORAX^RIS")),
        from("DPI", "2110", about("CA", left) + orc("CA", "B7"))}) {
    start(ExamState::requested);
    h->take(cancel);
    h->take(cancel);
    EXPECT_TRUE(has_task(exam(), TaskKind::review_change)) << cancel;
    EXPECT_EQ(exam().stops.count, 1u) << cancel;
  }
}

TEST_F(Ordered, WhatContradictsAnExamThatIsOverGoesToTheRegulator) {
  for (const char* control : {"XO", "SC^CM"}) {
    start(ExamState::protocolled);
    h->take(from("DPI", "2110", about("CA", left)));
    h->take(from("RIS", "2105", about(control, left)));
    EXPECT_TRUE(has_task(h->exams().at(1), TaskKind::review_change)) << control;
  }
}

TEST_F(Ordered, ATextThatAsksForTheOtherSideStopsUntilTheOrderIsCorrected) {
  for (const std::string text :
       {"\rNTE|1||Erreur de côté : à DROITE", "\rNTE|1||c'est le genou droit et non le gauche",
        "|||||||Entorse du genou droit"}) {
    const auto with_text = [&](std::string order) { return order.insert(order.size() - 1, text); };
    start(ExamState::protocolled);
    for (const char* time : {"2110", "2111"})
      h->take(from("DPI", time, with_text(about("XO", left))));
    EXPECT_TRUE(is_disputed() && exam().stops.unacked == Concerns::of(Concern::side)) << text;
    EXPECT_EQ(exam().stops.count, 1u) << text;
    h->take(from("DPI", "2115", lea + orc("NW", "A2")));
    EXPECT_FALSE(shows(h->exams().at(1), {}, "vérifier")) << "it is no fact about the patient";
    h->take(from("DPI", "2120", with_text(about("XO", right))));
    EXPECT_FALSE(is_disputed()) << text;
  }
}

TEST_F(Ordered, OnlyThePatientsPresentConditionStops) {
  const auto stops = [&](const std::string& question) {
    start(ExamState::protocolled, lea + limb("NW", "L", "Genou", "Chute"));
    h->take(from("DPI", "2110", lea + limb("XO", "L", "Genou", question)));
    return has_task(exam(), TaskKind::review_change);
  };
  for (const char* quiet :
       {"Genou douloureux, hémiplégie droite", "Ancienne fracture du genou droit",
        "Genou droit opéré en 2019", "Grossesse extra-utérine en 2012", "GEU il y a 3 ans",
        "Père dialysé. Vient accompagnée de sa fille enceinte de 20 SA",
        "Mari porteur d'un pacemaker"})
    EXPECT_FALSE(stops(quiet)) << quiet;
  for (const char* danger :
       {"Jeune fille enceinte", "Fille allergique à l'iode", "Selon sa mère dialysée",
        "GEU en 2012, enceinte", "Grossesse en 3e trimestre", "Mère dialysée, patiente dialysée",
        "Vient avec son mari pacemaker"})
    EXPECT_TRUE(stops(danger)) << danger;
}

TEST_F(Ordered, ADiagnosisCountsByItsCode) {
  for (const std::string code : {"Z95.0", "Z952", "Z96.2", "Z96.4", "Z49.1", "N185", "Z34.0",
                                 "Y57.5", "Z88.0", "Z29.0", "Z95.1", ""}) {
    start(ExamState::protocolled);
    h->take(from("GAM", "2110", lea + "DG1|1||" + code + "^Suivi^CIM-10\r", "ADT^A08"));
    EXPECT_EQ(!has_task(exam(), TaskKind::review_change), code == "Z95.1" || code.empty()) << code;
  }
}

TEST_F(Ordered, AResultBringsItsHazardsAndNoOtherNormalValue) {
  const std::string panel = lea + "OBR|1|L7||B^Biochimie^L\rOBX|1|NM|^CRP||3|mg/L|<5\r";
  EXPECT_TRUE(is_taken(h->take(from("LAB", "2105", panel, "ORU^R01"))));
  EXPECT_TRUE(is_taken(h->take(from("LAB", "2106", panel + creatinine("70"), "ORU^R01"))));
  EXPECT_FALSE(has(exam().flags, ExamFlag::amended));
  h->take(from("LAB", "2107", panel + creatinine("310"), "ORU^R01"));
  EXPECT_TRUE(exam().stops.unacked.contains(Concern::hazard));
  EXPECT_FALSE(shows(exam(), {}, "CRP"));
}

TEST_F(Ordered, APregnancyThatIsStampedBeforeItsDenialIsShown) {
  const std::string asked = "OBX|1|ST|Q^Grossesse^L||";
  start(ExamState::protocolled, about("NW", left) + asked + "Non\r");
  h->take(from("DPI", "2058", about("XO", left) + asked + "Oui\r"));
  EXPECT_TRUE(shows(exam(), "pregnancy", "Oui")) << shown(exam());
  EXPECT_EQ(exam().stops.count, 1u);
}

TEST(OpenPhonedExam, ItsWrittenOrderIsNoticedAndCancellingThatStopsIt) {
  for (const ExamState state : {ExamState::requested, ExamState::protocolled, ExamState::reading}) {
    Hospital h;
    const auto request = [&](const char* number, Region region) {
      Request out = h.night.request(number);
      out.patient_key = {1, 2};
      out.region = region;
      return out;
    };
    Request call = request("call", Region::head);
    call.key.authority = "phone";
    call.flags = ExamFlag::phoned;
    const ExamId phoned = h.night.regulator().say(Submit{{call}, "call"}).exam;
    bring_to(h, state);
    for (const Region region : {Region::limb, Region::head}) {
      const bool is_same = region == call.region;
      const ExamId written =
          h.night.submit(room::test::lyon, request(is_same ? "A1" : "A2", region), "NW").exam;
      EXPECT_EQ(has_task(h.night.exam(written), TaskKind::phoned_before), is_same);
      h.night.node(room::test::lyon, Cancel{{written, {}, {}}, {}});
      EXPECT_EQ(has_task(h.night.exam(phoned), TaskKind::review_change), is_same);
    }
  }
}

TEST_F(Ordered, OnlyAnOrderThatMayBeOfAPhonedExamWithoutNumbersIsSuspected) {
  Request call = h->night.request("call");
  call.establishment = exam().request.establishment;
  call.key = {exam().request.key.legal_entity, "phone", "call"};
  call.sealed = exam().request.sealed;
  call.patient_key = {};
  call.region = Region::unknown;
  call.flags = ExamFlag::phoned;
  const auto is_suspected = [&](const std::string& order) {
    h.emplace();
    h->night.regulator().say(Submit{{call}, "call"});
    bring_to(*h, ExamState::delivered);
    EXPECT_TRUE(is_taken(h->take(from("DPI", "2110", order))));
    return std::ranges::any_of(
        h->exams(), [](const Exam& one) { return has_task(one, TaskKind::phoned_before); });
  };
  EXPECT_TRUE(is_suspected(about("NW", left)));
  EXPECT_FALSE(is_suspected(about("NW", "T1^Scanner thoracique^DPI")));
  EXPECT_FALSE(is_suspected(about("NW", left, "PID|1||7007||FICTIF^Bernard||19370717|M\r")));
}

struct ClosedOrder : Ordered {
  void start_closed() {
    start(ExamState::delivered, about("NW", left) + allergy);
    closed = exam().id;
    h->night.wait(13_h);
  }
  bool has_one_task() const {
    return h->exams().size() == 1 && has_task(exam(), TaskKind::review_change);
  }
  const std::string allergy = "AL1|1||^latex\r", merged_lea = pid("3003", "Léa");
  ExamId closed;
};

TEST_F(ClosedOrder, AContradictionGoesToTheRegulatorAndTheExamCanStillBeReopened) {
  for (const std::string control : {"XO", "XO^CM", "SC^CM", "SC^SC"}) {
    for (const std::string& danger :
         {about(control, right), about(control, right, merged_lea), about(control, right, ""),
          about(control, "9^TDM THORAX^RIS"), about(control, left, noe),
          about(control, left) + "AL1|1||^iode|SV\r"}) {
      SCOPED_TRACE(danger);
      start_closed();
      for (int copy = 0; copy < 2; ++copy)
        EXPECT_TRUE(is_taken(h->take(from("RIS", "2359", danger))));
      ASSERT_TRUE(has_one_task());
      EXPECT_TRUE(shows(exam(), "unapplied", "examen clos"));
      EXPECT_NE(Hospital::patient_of(exam()), "");
      EXPECT_TRUE(h->night.room.state().orders().contains(closed));
    }
  }
}

TEST_F(ClosedOrder, ARepetitionOrARecodingLeavesNoEntry) {
  start_closed();
  for (const std::string control : {"XO", "XO^CM", "SC^CM", "SC^SC"}) {
    for (const std::string& same :
         {about(control, left) + allergy, about(control, left, merged_lea),
          about(control, "77^TDM GENOU G SANS INJ^RIS"), about(control, "78^TDM GENOU^RIS")}) {
      EXPECT_TRUE(is_taken(h->take(from("RIS", "2359", same))));
      ASSERT_TRUE(h->exams().empty()) << same << shown(exam());
    }
  }
}

TEST_F(ClosedOrder, ItsCancellationIsRefused) {
  start_closed();
  const hl7::Answer answer = h->take(from("DPI", "2359", about("CA", left)));
  EXPECT_EQ(std::get<hl7::Refusal>(answer).text, "Examen déjà interprété et clos");
}

TEST_F(ClosedOrder, WithoutItsRecordAnySideGoesToTheRegulator) {
  start_closed();
  h->night.archive.clear();
  h->take(from("RIS", "2359", about("SC^CM", right)));
  EXPECT_TRUE(has_one_task());
}

TEST_F(ClosedOrder, AnExamThatIsDoneLongAfterItsCancellationGoesToTheRegulator) {
  h->take(from("DPI", "2110", about("CA", left)));
  DeliveryResult notice;
  notice.exam = exam().id;
  notice.outcome = DeliveryOutcome::acked;
  h->night.node(room::test::marseille, notice);
  h->night.wait(13_h);
  ASSERT_TRUE(h->exams().empty());
  h->take(from("RIS", "2359", about("SC^CM", left)));
  EXPECT_TRUE(has_one_task());
}

TEST_F(Ordered, APlaceholderInTheDateOfDeathIsNoDeath) {
  const auto is_dead = [&](const std::string& date_and_indicator) {
    start(ExamState::requested);
    const std::string before = lea.substr(0, lea.size() - 1) + std::string(21, '|');
    h->take(from("GAM", "2105", before + date_and_indicator + "\r", "ADT^A08"));
    return shows(exam(), "stay", "décédé");
  };
  for (const char* alive : {"00000000", "99991231|N", "\"\"|N"})
    EXPECT_FALSE(is_dead(alive)) << alive;
  for (const char* dead : {"202603142102", "|Y", "|O"}) EXPECT_TRUE(is_dead(dead)) << dead;
}

TEST_F(Ordered, AStatusBringsPriorityPhoneAndResultStatus) {
  const std::string result = lea + "ORC|SC|A1\rOBR|1|A1" + std::string(23, '|');
  h->take(from("RIS", "2105", result + "F\r"));
  EXPECT_TRUE(shows(exam(), "status", "déjà interprété"));
  h->take(from("RIS", "2106", result + "X\r"));
  EXPECT_TRUE(exam().stops.unacked.contains(Concern::status));
  h->take(from("RIS", "2107", lea + "ORC|SC|A1|||SC||^^^^^S|||||||0491000007\r"));
  EXPECT_EQ(exam().urgency, Urgency::p1);
  EXPECT_EQ(exam().request.callback_phone, "0491000007");
}

TEST_F(Ordered, ANewOrderThatIsDoneWaitsForNoImages) {
  start(ExamState::requested, about("NW^CM", left));
  h->night.accepted(exam().id);
  EXPECT_EQ(exam().state, ExamState::ready);
}

TEST_F(Ordered, AMovementIsQuietADepartureInformsAndAnotherPatientStops) {
  h->take(from("GAM", "2105", lea + "PV1|1|I|Chirurgie\r", "ADT^A02"));
  EXPECT_FALSE(has(exam().flags, ExamFlag::amended));
  h->take(from("GAM", "2106", lea + "ZFM|8|7\r", "ADT^A03"));
  EXPECT_TRUE(has(exam().flags, ExamFlag::amended));
  EXPECT_TRUE(shows(exam(), "stay", "transféré"));
  h->take(from("GAM", "2107", lea, "ADT^A13"));
  EXPECT_EQ(shown(exam(), "stay"), "");
  EXPECT_EQ(exam().stops.count, 0u);
  start(ExamState::protocolled, about("NW", left, pid("1001", "X", "INCONNU")));
  h->take(from("GAM", "2105", lea, "ADT^A08"));
  EXPECT_EQ(exam().stops.count, 0u);
  h->take(from("GAM", "2106", pid("1001", "Noé", "ROUX"), "ADT^A08"));
  EXPECT_TRUE(exam().stops.unacked.contains(Concern::patient));
}

TEST_F(Ordered, ANamesakeWithAnotherBirthDateAndInsStopsTheExam) {
  const auto patient = [](const std::string& ins, const std::string& birth_date) {
    return "PID|1||1001^^^TIMONE^PI~" + ins +
           "^^^ASIP-SANTE-INS-NIR&1.2.250.1.213.1.4.8&ISO^INS||AUBIN^Léa^^^^^L||" + birth_date +
           "|F" + std::string(24, '|') + "VALI\r";
  };
  const std::string first_ins = "286040090045415", first_date = "19860402";
  for (const std::string& ins : {first_ins, std::string("287010050045682")}) {
    for (const std::string& date : {first_date, std::string("19870113")}) {
      start(ExamState::protocolled, about("NW", left, patient(first_ins, first_date)));
      h->take(from("GAM", "2105", patient(ins, date), "ADT^A08"));
      EXPECT_EQ(exam().stops.unacked.contains(Concern::patient),
                ins != first_ins && date != first_date)
          << ins << ' ' << date;
    }
  }
}

TEST_F(Ordered, AUsedGivenNameOrAShortNumberFindsTheExamAndLeavesItsIdentity) {
  const std::string whole =
      "PID|1||001001^^^TIMONE^PI||AUBIN^Léa^^^^^L~MOREL^Suzanne^^^^^D||19800229|F";
  for (const std::string& patient : {pid("001001", "SUZANNE", "MOREL"), lea}) {
    start(ExamState::protocolled, about("NW", left, whole + "\r"));
    h->take(from("RIS", "2110", about("SC^CM", left, patient)));
    EXPECT_EQ(exam().state, ExamState::ready);
    EXPECT_EQ(hl7::unsealed(exam().request.sealed).pid, whole);
    EXPECT_FALSE(has(exam().flags, ExamFlag::amended));
  }
}

TEST_F(Ordered, AHazardThatDoesNotFitStopsAllTheSame) {
  std::string note;
  while (note.size() < limits::sealed_bytes) note += "radiographiquement normal. ";
  h->take(from("DPI", "2110", about("XO", left) + "DG1|1||^" + note.substr(0, 9000) + "\r"));
  h->take(from("DPI", "2111",
               about("XO", left) + "NTE|1||" + note.substr(0, 9000) + ". Allergie à l'iode\r"));
  EXPECT_TRUE(exam().stops.unacked.contains(Concern::hazard));
  EXPECT_TRUE(shows(exam(), "unapplied", "iode"));
}

}  // namespace assessment
}  // namespace vigie::orders
