// After an injected protocol, structure decides what must be read. The patients are fictitious.
#include <random>

#include "messages/clinical/lexicon.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "nodes/hospital/plan/assess.hpp"
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace new_text {

std::string order(const std::string& control, const std::string& act = "H1^Scanner du crâne^L") {
  return lea + orc(control, "A1", "", act);
}
std::string result(const std::string& value, const std::string& flag) {
  return "OBX|1|NM|Z7^Zorvase^L||" + value + "|U/L|2-9|" + flag + "\r";
}

struct NewText : testing::Test {
  void start(const std::string& first = order("NW")) {
    h.emplace().order(first);
    bring_to(*h, ExamState::protocolled);
    ASSERT_TRUE(clinical::may_inject(*h->night.room.directory().protocol(exam().protocol)));
  }
  /// @return The assessment of what the message has changed.
  Assessment send(const std::string& segments, const std::string& type = "ORM^O01") {
    const Exam before = exam();
    EXPECT_TRUE(is_taken(h->send(type, segments)));
    return hospital::assess(before, exam().request, h->night.room.directory());
  }
  Exam exam() const { return h->exams().at(0); }
  bool is_unacked() const { return has(exam().flags, ExamFlag::unacked_change); }
  std::optional<Hospital> h;
};

TEST_F(NewText, AnyWordsByAnyRouteAreAcknowledgedOnceWithAnEmptyLexicon) {
  const clinical::ScopedLexicon empty{clinical::Lexicon{}};
  std::mt19937 random(static_cast<unsigned>(testing::UnitTest::GetInstance()->random_seed()));
  for (const std::string place :
       {"NTE|1||%", "DG1|1||^%", "AL1|1||^%", "OBX|1|ST|X^Avis^L||%", "OBX|1|ST|X^Avis^L||%|||N",
        "OBX|1|ST|2160-0||%", "OBX|1|ST|29463-7||%", "OBX|1|ST|X^%^L",
        "OBX|1|NM|X^Taux^L||4|||N\rNTE|1||%", "OBX|1|ED|X^%||^application^pdf^Base64^QUJD",
        "PV2|||^%", "RXA|||||%", "ZCL|%"}) {
    for (const std::string control : {"XO", "SC^SC", "NW", "A08"}) {
      std::string words = "mot ";
      for (int i = 0; i < 9; ++i) words += static_cast<char>('a' + random() % 26);
      const std::string segments = (control == "A08" ? lea : order(control)) +
                                   std::string(place).replace(place.find('%'), 1, words) + "\r";
      const std::string type = control == "A08" ? "ADT^A08" : "ORM^O01";
      SCOPED_TRACE(segments);
      start();
      const hl7::Sealed before = hl7::unsealed(exam().request.sealed);
      h->at("2105").send(type, segments);
      EXPECT_TRUE(is_unacked());
      const auto lines = hl7::new_texts(before, hl7::unsealed(exam().request.sealed));
      EXPECT_NE(testing::PrintToString(lines).find(words), std::string::npos);
      EXPECT_FALSE(send(segments, type).has_new_text);
    }
  }
}

TEST_F(NewText, ASignADateAShorterNoteOrAnotherAlphabetIsNew) {
  for (const std::string note :
       {"Test rapide + le 12/03/2026", "Test rapide le 13/03/2026", "Test rapide", "аллергия"}) {
    start(order("NW") + "NTE|1||Test rapide le 12/03/2026\r");
    EXPECT_TRUE(send(order("XO") + "NTE|1||" + note + "\r").has_new_text) << note;
  }
}

TEST_F(NewText, TheStartOfANoteAndItsContinuationAreNewOnce) {
  const std::string part = "NTE|1||Boîtier sous la clavicule gauche",
                    whole = part + ", enlevé par le chirurgien en mars dernier";
  for (const auto& [first, second] : {std::pair(part, whole), std::pair(whole, part)}) {
    for (const std::string type : {"ORM^O01", "ADT^A08", "ORU^R01"}) {
      start(order("NW") + first + "\r");
      const std::string late = (type == "ORM^O01" ? order("XO") : lea) + second + "\r";
      EXPECT_TRUE(send(late, type).has_new_text) << type << second;
      EXPECT_FALSE(send(late, type).has_new_text) << type << second;
    }
  }
}

TEST_F(NewText, TheNoteOfARefusedChangeStopsItsExamOnce) {
  start();
  for (int i = 0; i < 2; ++i)
    EXPECT_FALSE(is_taken(h->send("ORM^O01", order("XO") + "NTE|1||zorvose\rORC|CA|Z9\r")));
  EXPECT_EQ(exam().stops.count, 1u);
  EXPECT_TRUE(has_task(exam(), TaskKind::review_change));
  EXPECT_NE(shown(exam()).find("zorvose"), std::string::npos);
}

TEST_F(NewText, RepeatsMovesAndNormalResultsCostNothing) {
  for (const std::string& more : std::vector<std::string>{
           "NTE|1||VOMIT - A JEUN\r", "PV1||E|Salle de déchocage\r", "NK1|1|AUBIN^Luc|FTH\r",
           "OBX|1|NM|29463-7||70|kg\r", "OBX|1|NM|2160-0||70|umol/L\r", "ZRX|202603142105\r",
           result("5", "N")}) {
    start(order("NW") + "NTE|1||à jeun\rNTE|2||vomit\r");
    send(order("XO") + more);
    EXPECT_FALSE(is_unacked()) << more;
  }
}

TEST_F(NewText, WhatTheFeedDeclaresAdministrativeCostsNothing) {
  start();
  h->feed.administrative_codes = {"TRANSPORT", "Z7", "ZRX"};
  send(order("XO") + result("12", "") + "NTE|1||ambulance commandée|TRANSPORT\rZRX|salle deux\r");
  EXPECT_FALSE(is_unacked()) << shown(exam());
  EXPECT_TRUE(shows(exam(), "note", "ambulance commandée"));
  EXPECT_EQ(send(order("XO") + "NTE|1||allergie à l'iode|TRANSPORT\r").impact, Impact::stop);
  EXPECT_EQ(send(order("XO") + result("90", "HH")).impact, Impact::stop);
}

TEST_F(NewText, EachCriticalValueStopsOnceUnderAnyLabel) {
  const clinical::ScopedLexicon empty{clinical::Lexicon{}};
  for (const std::string type : {"ORM^O01", "ADT^A08", "ORU^R01"}) {
    for (const char* flag : {"HH", "LL", "A~AA^Critique^HL70078"}) {
      start();
      for (const char* value : {"90", "90", "95", "95"})
        send((type == "ORM^O01" ? order("XO") : lea) + result(value, flag), type);
      EXPECT_TRUE(has_task(exam(), TaskKind::review_change)) << type << flag;
      EXPECT_EQ(exam().stops.count, 2u) << type << shown(exam());
    }
  }
}

TEST_F(NewText, ALaboratorysAbnormalResultIsReadBeforeTheExamAndLeavesAReportedOneAlone) {
  start();
  send(lea + "OBX|1|TX|CR^Texte^L||Hématome|||AA\rOBX|2|TX|RESULTAT_CRITIQUE||Appel\r", "ORU^R01");
  EXPECT_FALSE(is_unacked()) << "Vigie's own report";
  send(lea + result("12", "H"), "ORU^R01");
  EXPECT_TRUE(is_unacked());
  EXPECT_FALSE(has_task(exam(), TaskKind::review_change));
  EXPECT_FALSE(send(lea + result("8,5", ""), "ORU^R01").has_new_text);
  EXPECT_TRUE(send(lea + result("9,5", ""), "ORU^R01").has_new_text) << "outside its range";
  h.emplace().order(order("NW"));
  bring_to(*h, ExamState::delivered);
  EXPECT_EQ(send(lea + result("90", "HH"), "ORU^R01").impact, Impact::quiet);
}

TEST_F(NewText, AResultMessagesTextIsReadOnceUnlessItIsAnImagingReport) {
  for (const char* text : {"NTE|1||Seuil abaissé chez la femme enceinte\r",
                           "OBX|1|TX|X^Avis^L||zorvose\r", "OBX|1|NM|X^Taux^L||480\r"}) {
    start();
    send(lea + "OBR|1|||S1^Scanner du thorax^L\r" + text, "ORU^R01");
    EXPECT_FALSE(is_unacked()) << text;
    send(lea + text, "ORU^R01");
    EXPECT_TRUE(exam().late_text.is_only_change) << text;
    EXPECT_FALSE(send(lea + text, "ORU^R01").has_new_text) << text;
  }
}

TEST_F(NewText, TextThatDoesNotFitIsAcknowledgedOnce) {
  const std::string filler = "NTE|1||" + std::string(limits::sealed_bytes, 'x');
  start(order("NW") + filler + "\r");
  EXPECT_FALSE(send(order("XO") + filler + "\r").has_new_text);
  for (const std::string& more : {filler + " zorvose\r", std::string("ZCL|zorvite aiguë\r")}) {
    EXPECT_TRUE(send(order("XO") + more).has_new_text) << more.size();
    EXPECT_FALSE(send(order("XO") + more).has_new_text) << more.size();
    EXPECT_TRUE(exam().late_text.is_only_change);
  }
}

TEST_F(NewText, AnotherNationalCodeStopsUnlessTheProtocolListsIt) {
  const auto act = [](const std::string& code, const std::string& system) {
    return code + "^Scanner du crâne^" + system;
  };
  for (const auto& [first, system, second, spelling] :
       {std::tuple{"ACQH003", "CCAM", "EAQH002", "FR-CCAM"},
        {"24727-0", "LN", "24726-2", "loinc"}}) {
    start(order("NW", act(first, system)));
    EXPECT_EQ(send(order("XO", act("S12", "RIS"))).impact, Impact::quiet);
    const Exam before = exam();
    for (int i = 0; i < 2; ++i) send(order("XO", act(second, spelling)));
    EXPECT_EQ(exam().stops.count, 1u) << second;
    Directory listing = h->night.room.directory();
    for (Protocol& one : listing.protocols) one.procedure_codes = {second};
    EXPECT_NE(hospital::assess(before, exam().request, listing).impact, Impact::stop);
  }
}

TEST_F(NewText, TheLabelGivesTheModalityButNeverOverrulesTheField) {
  const auto worded = [](const std::string& control, const std::string& words) {
    return lea + "ORC|" + control + "|A1\rOBR|1|A1||H1^" + words + "^L\r";
  };
  for (const char* words : {"Abdomen (écho non contributive)", "Échographie ou scanner"}) {
    h.emplace().order(worded("NW", words));
    EXPECT_EQ(exam().state, ExamState::requested) << words;
  }
  h.emplace().order(worded("NW", "Scanner du crâne"));
  EXPECT_EQ(exam().request.modality, Modality::ct);
  send(worded("XO", "IRM du crâne"));
  EXPECT_EQ(exam().request.modality, Modality::mr);
  h.emplace().order(order("NW", "H1^IRM du crâne^L"));
  send(worded("XO", "IRM du crâne"));
  EXPECT_EQ(exam().request.modality, Modality::ct);
}

TEST_F(NewText, AnOrderThatAReleaseStoredIsRepeatedQuietly) {
  start(lea + limb("NW", "LT", "Cheville droite", "Chute (GCS-15) : 14") +
        "PV2|||^malaise\rAL1|1||^iode|SV|choc\rNTE|1||en 2020\r" + result("90", "HH") +
        "OBX|2|NM|2160-0||300|||H|||P|||202603142000\rZRX|agité\r");
  Exam released = exam();
  released.request.sealed.erase(released.request.sealed.find("sent.items="));
  EXPECT_EQ(hl7::new_critical_results({}, hl7::unsealed(released.request.sealed)).size(), 1u);
  Request repeated = exam().request;
  repeated.sealed = hl7::merged(released.request.sealed, repeated.sealed);
  EXPECT_EQ(hospital::assess(released, repeated, h->night.room.directory()),
            Assessment{Impact::quiet});
}

}  // namespace new_text
}  // namespace vigie::orders
