// What follows an order, as hospitals write it: further examinations under its number, what was
// found out since, and news of what is over.
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace {

std::vector<std::string> procedures(const Hospital& h) {
  std::vector<std::string> all;
  for (const Exam& exam : h.exams()) all.push_back(exam.request.procedure);
  return all;
}
hl7::Sealed sealed_of(const Exam& exam) { return hl7::unseal(exam.request.sealed).value(); }

/// By a reader of Bordeaux.
void read(Night& night, ExamId exam) {
  if (night.state(exam) == ExamState::requested) night.accepted(exam);
  room::test::Actor& anne = night.read(room::test::p_anne);
  anne.free();
  night.complete(exam);
  EXPECT_EQ(anne.accept_offer(exam).code, Errc::ok);
  EXPECT_EQ(anne.sign(exam, exam.value).code, Errc::ok);
}

const std::string head = "TDMC^Crâne^L", abdomen = "TDMA^Abdomen^L";
const std::string skull = "SCAN^SCANNER CRANE", chest = "SCAN^SCANNER THORAX";

/// Of two procedures, both with a protocol, `news` end or complete the second alone.
void means_the_second(Hospital& h, const std::string& news) {
  ASSERT_EQ(h.exams().size(), 2u) << news;
  for (const Exam& exam : h.exams()) h.night.accepted(exam.id);
  EXPECT_TRUE(is_taken(h.order(lea + news))) << news;
  EXPECT_EQ(h.exams()[0].state, ExamState::protocolled) << news;
  EXPECT_NE(h.exams()[1].state, ExamState::protocolled) << news;
}

TEST(Changes, AProcedureInAMessageOfItsOwnIsAnExamOfItsOwn) {
  for (const bool is_filled : {true, false}) {  // else its accession number tells
    const auto message = [&](const std::string& procedure, const std::string& number) {
      return lea + orc("NW", "A1", is_filled ? "F" + number : "", procedure,
                       is_filled ? "" : "ACC" + number);
    };
    Hospital h;
    h.order(message(head, "1"));
    EXPECT_EQ(stored(h.order(message(abdomen, "2"))), hl7::Stored::replicated);
    EXPECT_EQ(stored(h.order(message(head, "1"))), hl7::Stored::duplicate);
    EXPECT_EQ(stored(h.order(message(abdomen, "2"))), hl7::Stored::duplicate);
    EXPECT_EQ(procedures(h), (std::vector{head, abdomen})) << is_filled;
  }
}

TEST(Changes, ANewOrderWithoutNumbersOfItsOwnChangesWhatIsNotRead) {
  Hospital h;
  h.order(lea + orc("NW", "A1", "", head));
  h.order(lea + orc("NW", "A1", "", abdomen));
  EXPECT_EQ(procedures(h), std::vector{abdomen});
  read(h.night, h.exams()[0].id);
  h.order(lea + orc("NW", "A1", "", head));
  EXPECT_EQ(procedures(h), (std::vector{abdomen, head})) << "a report is of what was asked for";
}

TEST(Changes, OfOneCodeTheWordsDecideWhichProcedureIsMeant) {
  const std::string belly = "SCAN^SCANNER ABDOMEN";
  Hospital h;
  h.order(lea + orc("NW", "A1", "", skull) + orc("NW", "A1", "", chest) +
          orc("NW", "A1", "", belly));
  EXPECT_EQ(procedures(h), (std::vector{skull, chest, belly}));
  h.order(lea + orc("XO", "A1", "", belly) + orc("XO", "A1", "", skull));
  EXPECT_EQ(procedures(h), (std::vector{skull, chest, belly})) << "in another order";
  h.order(lea + orc("CA", "A1", "", chest));
  EXPECT_EQ(h.exams()[0].state, ExamState::requested);
  EXPECT_EQ(h.exams()[1].state, ExamState::cancelled);
  EXPECT_EQ(h.exams()[2].state, ExamState::requested);
}

TEST(Changes, OfOneCodeThePartOfTheBodyDecides) {
  const auto part = [](const std::string& code) {
    return "OBX|1|CE|REGION_ANATOMIQUE^^TLR_OBSERVATION|1.1|" + code + "^SCT\r";
  };
  const std::string knee = part("72696002^genou"), hip = part("29836001^hanche");
  Hospital h;
  h.order(lea + orc("NW", "A1", "", "RX^Radio^L") + knee + orc("NW", "A1", "", "RX^Radio^L") + hip);
  ASSERT_EQ(h.exams().size(), 2u);
  h.order(lea + orc("CA", "A1", "", "RX^Radio^L") + hip);
  EXPECT_EQ(h.exams()[0].state, ExamState::requested);
  EXPECT_EQ(h.exams()[1].state, ExamState::cancelled);
}

TEST(Changes, AnOrderSentAgainWithOtherContentKeepsWhatCameSince) {
  Hospital h;
  const std::string order = lea + orc("NW", "A1");
  h.order(order);
  h.order(lea + orc("SC^CM", "A1") + "OBX|1|NM|2160-0^Creatinine^LN||71|umol/L\r");
  EXPECT_EQ(stored(h.order(order)), hl7::Stored::duplicate) << "as it was";
  EXPECT_EQ(stored(h.order(order + "NTE|1||à jeun\r")), hl7::Stored::replicated);
  ASSERT_EQ(h.exams().size(), 1u);
  EXPECT_EQ(context_of(h.exams()[0], "creatinine"), "71 umol/L");
  EXPECT_EQ(context_of(h.exams()[0], "note"), "à jeun");
}

TEST(Changes, AnUltrasoundThatBecomesACtIsARequest) {
  const std::string echo = "OBR|1|A1||ECHO^Échographie^L" + std::string(20, '|') + "US\r";
  Hospital h;
  h.order(lea + "ORC|NW|A1\r" + echo);
  ASSERT_EQ(h.exams()[0].state, ExamState::refused);
  EXPECT_EQ(stored(h.order(lea + "ORC|XO|A1\r" + echo)), hl7::Stored::duplicate) << "as it was";
  EXPECT_EQ(stored(h.order(lea + orc("XO", "A1"))), hl7::Stored::replicated);
  ASSERT_EQ(h.exams().size(), 2u);
  EXPECT_EQ(h.exams()[1].state, ExamState::requested);
}

TEST(Changes, NewsOfWhatHasEndedUnreadAreTaken) {
  const std::string echo = "OBR|1|A1||ECHO^Échographie^L" + std::string(20, '|') + "US\r";
  for (const bool is_refused : {true, false}) {
    Hospital h;
    h.order(lea + (is_refused ? "ORC|NW|A1\r" + echo : orc("NW", "A1")));
    if (!is_refused) h.order(lea + orc("CA", "A1"));
    const ExamState ended = h.exams()[0].state;
    for (const char* news : {"ORC|SC|A1|||IP\r", "ORC|CA|A1\r"}) {
      EXPECT_EQ(stored(h.order(lea + news)), hl7::Stored::duplicate) << news;
    }
    ASSERT_EQ(h.exams().size(), 1u);
    EXPECT_TRUE(is_taken(h.order(lea + "ORC|SC|A1|||CM\r")));
    EXPECT_EQ(h.exams().size(), is_refused ? 1u : 2u) << "who reads what was done all the same?";
    EXPECT_EQ(h.exams()[0].state, ended);
  }
}

TEST(Changes, WhoGaveANumberMayBeLeftOutAfterTheOrder) {
  Hospital h;
  h.order(lea + orc("NW", "A1^DPI"));
  h.night.accepted(h.exams()[0].id);
  EXPECT_TRUE(is_taken(h.order(lea + "ORC|SC|A1|||CM\r")));
  EXPECT_GE(h.exams()[0].state, ExamState::ready);
  h.order(lea + orc("NW", "A2^DPI"));
  EXPECT_FALSE(is_taken(h.order(noe + "ORC|CA|A2\r"))) << "it is not theirs";
  EXPECT_TRUE(is_taken(h.order(lea + "ORC|CA|A2\r")));
  ASSERT_EQ(h.exams().size(), 2u);
  EXPECT_EQ(h.exams()[1].state, ExamState::cancelled);
}

TEST(Changes, OneNumberInCommonIsThePatients) {
  const auto person = [](const std::string& numbers, const std::string& family) {
    return "PID|1||" + numbers + "||" + family + "^Léa^^^^^L||19800229|F\r";
  };
  const std::string regional = "777^^^REGION^PI", own = "1020^^^GAM^PI",
                    both = regional + "~" + own;
  Hospital h;
  h.order(person(both, "AUBIN") + orc("NW", "A1"));
  EXPECT_TRUE(is_taken(h.order(person(own, "AUBAIN") + orc("XO", "A1", "", abdomen))));
  EXPECT_EQ(procedures(h), std::vector{abdomen});
  Hospital other;
  other.order(person(own, "AUBIN") + orc("NW", "A1"));
  other.order(pid("777", "Noé", "ROUX") + orc("NW", "A2"));
  EXPECT_TRUE(is_taken(other.send("ADT^A08^ADT_A01", person(both, "AUBAIN"))));
  EXPECT_EQ(sealed_of(other.exams()[0]).identity.birth_name, "AUBAIN");
  EXPECT_EQ(sealed_of(other.exams()[1]).identity.birth_name, "ROUX") << "whose own number is equal";
}

TEST(Changes, APatientsRecordChangesWhoTheyAreAndNotTheOrdersStay) {
  const std::string numbers = "PID|1||1001^^^TIMONE^PI||";
  Hospital h;
  h.order(numbers + "AUBIN^Léa^^^^^L||19800229|F||||||||||V77\rPV1|1|E|URG\r" + orc("NW", "A1"));
  h.send("ADT^A31^ADT_A05", numbers + "AUBAIN^Léa^^^^^L||20200229|F\rPV1|1|N\r");
  const hl7::Sealed sealed = sealed_of(h.exams()[0]);
  EXPECT_EQ(sealed.identity.birth_name, "AUBAIN");
  EXPECT_EQ(h.exams()[0].request.age_class, AgeClass::child);
  EXPECT_EQ(sealed.identity.visit, "V77");
  EXPECT_TRUE(sealed.pid.ends_with("|V77")) << sealed.pid;
  EXPECT_EQ(sealed.pv1, "PV1|1|E|URG");
}

TEST(Changes, AReportGoesToThePlacerWhicheverSystemUpdatesTheOrder) {
  Hospital h;
  h.order(lea + orc("NW", "A1"));
  h.take("MSH|^~\\&|PACS|IMAGERIE|VIGIE|GARDE|||ORM^O01|P1|P|2.5.1\r" + lea + orc("SC^CM", "A1") +
         "TQ1|1||||||20260314113000\rOBX|1|NM|29463-7^Body weight^LN||71|kg\r");
  const hl7::Sealed sealed = sealed_of(h.exams()[0]);
  EXPECT_EQ(sealed.sending_application, "RIS");
  EXPECT_EQ(sealed.sending_facility, "TIMONE");
  EXPECT_EQ(sealed.exam_time, "20260314113000");
  EXPECT_EQ(context_of(h.exams()[0], "weight"), "71 kg");
}

TEST(Changes, AChangeBringsItsStudyAndTakesAwayWhatItEmpties) {
  const auto order = [](const std::string& control, const std::string& phone,
                        const std::string& glasgow) {
    return lea + "ORC|" + control + "|A1" + std::string(12, '|') + phone +
           "\rOBR|1|A1||TDM^TDM^L\rOBX|1|NM|GCS^Glasgow^L||" + glasgow + "\r";
  };
  Hospital h;
  h.order(order("NW", "0491000001", "9"));
  EXPECT_EQ(h.exams()[0].request.callback_phone, "0491000001");
  EXPECT_EQ(context_of(h.exams()[0], "observation"), "Glasgow : 9");
  h.order(order("XO", "", "9") + "ZDS|1.2.826.5^100^Application^DICOM\r");
  EXPECT_EQ(h.exams()[0].request.callback_phone, "0491000001") << "it says nothing of it";
  EXPECT_EQ(h.exams()[0].request.studies, std::vector<std::string>{"1.2.826.5"});
  h.order(order("XO", "\"\"", "\"\""));
  EXPECT_EQ(h.exams()[0].request.callback_phone, "");
  EXPECT_EQ(context_of(h.exams()[0], "observation"), "");
}

TEST(Changes, OfSeveralProceduresTheFillerNumberDecidesWhichIsMeant) {
  for (const char* control : {"SC^CM", "CA"}) {
    for (const char* procedure : {"SCAN", ""}) {
      Hospital h;
      h.order(lea + orc("NW", "A1", "F1", chest));
      h.order(lea + orc("NW", "A1", "F2", skull));
      means_the_second(h, orc(control, "A1", "F2", procedure));
      Hospital other;
      other.order(lea + orc("NW", "A1", "F1", chest));
      EXPECT_FALSE(is_taken(other.order(lea + orc("CA", "A1", "F2", procedure)))) << "nobody's";
      EXPECT_EQ(other.exams()[0].state, ExamState::requested);
    }
  }
}

TEST(Changes, ACancelThatFitsSeveralProceduresEndsNone) {
  Hospital h;
  h.order(lea + orc("NW", "A1", "F1", skull));
  h.order(lea + orc("NW", "A1", "F2", chest));
  EXPECT_FALSE(is_taken(h.order(lea + orc("CA", "A1", "", "SCAN"))));
  EXPECT_FALSE(is_taken(h.order(lea + orc("CA", "A1", "", abdomen)))) << "nor one that fits none";
  for (const Exam& exam : h.exams()) EXPECT_EQ(exam.state, ExamState::requested);
  EXPECT_TRUE(is_taken(h.order(lea + "ORC|CA|A1\r"))) << "the whole order";
  for (const Exam& exam : h.exams()) EXPECT_EQ(exam.state, ExamState::cancelled);
}

TEST(Changes, OneFillerNumberForAllOfAnOrderIdentifiesNoProcedures) {
  for (const char* control : {"SC^CM", "CA"}) {
    Hospital h;
    h.order(lea + orc("NW", "A1", "F1", head, "ACC1"));
    h.order(lea + orc("NW", "A1", "F1", abdomen, "ACC2"));
    means_the_second(h, orc(control, "A1", "F1", "", "ACC2"));
  }
}

TEST(Changes, WhatMadeTwoExamsFindsThemAgain) {
  const auto study = [](const char* number) { return "ZDS|1.2.826." + std::string(number) + "\r"; };
  for (const char* control : {"SC^CM", "CA"}) {
    Hospital h;
    h.order(lea + orc("NW", "A1", "", head, "ACC1"));
    h.order(lea + orc("NW", "A1", "", abdomen, "ACC2"));
    means_the_second(h, orc(control, "A1", "", "", "ACC2"));
    Hospital other;
    other.order(lea + orc("NW", "A1", "", head) + study("1"));
    other.order(lea + orc("NW", "A1", "", abdomen) + study("2"));
    means_the_second(other, orc(control, "A1", "", "") + study("2"));
  }
}

TEST(Changes, ChangedWordsMeanTheProcedureThatHasTheAccessionNumber) {
  const std::string reworded = "SCAN^SCANNER THORAX INJECTE";
  for (const char* control : {"SC^CM", "CA"}) {
    Hospital h;
    h.order(lea + orc("NW", "A1", "", skull, "ACC1"));
    h.order(lea + orc("NW", "A1", "", chest, "ACC2"));
    h.order(lea + orc("XO", "A1", "", reworded, "ACC2"));
    EXPECT_EQ(procedures(h), (std::vector{skull, reworded}));
    means_the_second(h, orc(control, "A1", "", "SCAN^THORAX AVEC INJECTION", "ACC2"));
  }
}

TEST(Changes, AnOrderSentAgainAfterItsReportIsNoSecondExam) {
  const std::string reworded = "SCAN^SCANNER THORAX INJECTE";
  for (const auto& [filler, accession] : {std::pair{"F1", ""}, {"", "ACC1"}, {"F1", "ACC1"}}) {
    Hospital h;
    h.order(lea + orc("NW", "A1", filler, chest, accession));
    read(h.night, h.exams()[0].id);
    h.order(lea + orc("NW", "A1", filler, chest, accession) + "NTE|1||à jeun\r");
    h.order(lea + orc("NW", "A1", filler, reworded, accession));
    EXPECT_EQ(h.exams().size(), 1u) << filler << accession;
  }
  Hospital h;
  h.order(lea + orc("NW", "A1", "", head));
  h.night.accepted(h.exams()[0].id);
  h.order(lea + orc("NW", "A1", "", abdomen));
  read(h.night, h.exams()[0].id);
  EXPECT_EQ(stored(h.order(lea + orc("NW", "A1", "", abdomen))), hl7::Stored::duplicate);
  EXPECT_EQ(h.exams().size(), 1u) << "it was changed after its protocol";
}

TEST(Changes, AChangeSentAgainUndoesNothing) {
  const std::string change = lea + orc("XO", "A1") + "TQ1|1||||||||S\r";
  Hospital h;
  h.order(lea + orc("NW", "A1"));
  h.order(change);
  h.night.accepted(h.exams()[0].id, Urgency::p3);
  EXPECT_EQ(stored(h.order(change)), hl7::Stored::duplicate);
  EXPECT_EQ(h.exams()[0].urgency, Urgency::p3) << "as the regulator says";
}

TEST(Changes, AnAnnouncedOrderIsAnsweredToItsPlacer) {
  const std::string ana = pid("3003", "Ana");
  for (const char* control : {"NW", "XO"}) {
    Hospital h;
    h.take("MSH|^~\\&|PACS|IMAGERIE|VIGIE|GARDE|||ORM^O01|P1|P|2.5.1||||||8859/1\r" + ana +
           orc("SC^CM", "A1"));
    ASSERT_EQ(h.exams()[0].state, ExamState::held);
    h.order(ana + orc(control, "A1"));
    ASSERT_EQ(h.exams().size(), 1u);
    EXPECT_EQ(h.exams()[0].state, ExamState::requested);
    const hl7::Sealed sealed = sealed_of(h.exams()[0]);
    EXPECT_EQ(sealed.sending_application, "RIS");
    EXPECT_EQ(sealed.sending_facility, "TIMONE");
    EXPECT_EQ(sealed.charset, "") << "and in its own character set";
    h.night.accepted(h.exams()[0].id);
    EXPECT_EQ(h.exams()[0].state, ExamState::ready) << "the examination is done";
  }
}

TEST(Changes, WhatComesAfterItsAnnouncementHasExpiredIsNotLost) {
  for (const auto& [control, state] : {std::pair{"XO", ExamState::requested},
                                       {"NW", ExamState::requested},
                                       {"SC^CM", ExamState::held},
                                       {"SC^IP", ExamState::held}}) {
    Hospital h;
    h.order(lea + orc("SC^IP", "A1"));
    h.night.wait(13_h);
    ASSERT_EQ(h.exams()[0].state, ExamState::cancelled);
    EXPECT_EQ(stored(h.order(lea + orc("CA", "A1"))), hl7::Stored::duplicate);
    h.order(lea + orc(control, "A1"));
    ASSERT_EQ(h.exams().size(), 2u) << control;
    EXPECT_EQ(h.exams()[1].state, state) << control;
  }
}

TEST(Changes, AProcedureSentAgainAfterItHasLeftIsNotAskedForAgain) {
  const std::vector<std::string> orders = {lea + orc("NW", "A1", "F1", skull),
                                           lea + orc("NW", "A1", "F2", chest),
                                           lea + orc("NW", "A1", "F3", abdomen)};
  Hospital h;
  for (const std::string& order : orders) h.order(order);
  ASSERT_EQ(h.exams().size(), orders.size());
  for (const Exam& exam : h.exams()) {
    read(h.night, exam.id);
    EXPECT_EQ(h.night.acknowledge(exam.id).code, Errc::ok);
  }
  h.night.wait(13_h);
  ASSERT_TRUE(h.exams().empty());
  for (const std::string& order : orders) {
    EXPECT_EQ(stored(h.order(order)), hl7::Stored::duplicate) << order;
  }
  EXPECT_TRUE(h.exams().empty());
}

TEST(Changes, AnOrderSentAgainAfterARestartOfTheEntryNodeIsTheSame) {
  const std::string order = pid("2002", "Zoe", "ROUX") + orc("NW", "A1");
  Hospital h;
  h.feed.written = hl7::Charset::windows1252;  // by another message, before the restart
  h.order(order);
  h.feed.written.reset();
  EXPECT_EQ(stored(h.order(order)), hl7::Stored::duplicate);
}

TEST(Changes, ThePlainFilmOfAPrescriptionIsNotItsCt) {
  const std::string film =
      "ORC|SC|A1|||IP\rOBR|2|A1||RXT^Radio du thorax^L||||||||||||||ACC9||||||DX\r";
  Hospital h;
  h.order(lea + orc("NW", "A1", "", head));
  h.order(lea + film);
  ASSERT_EQ(h.exams().size(), 2u);
  EXPECT_EQ(h.exams()[0].request.procedure, head);
  EXPECT_EQ(h.exams()[0].request.modality, Modality::ct);
  EXPECT_TRUE(h.exams()[0].request.accessions.empty());
}

TEST(Changes, WhatWasDoneStandsBesideWhatWasOrdered) {
  Hospital h;
  h.order(lea + orc("NW", "A1", "", head));
  h.order(lea + orc("SC^CM", "A1", "", "TDMCI^Crâne injecté^L"));
  ASSERT_EQ(h.exams().size(), 1u);
  EXPECT_EQ(h.exams()[0].request.procedure, head);
  EXPECT_EQ(sealed_of(h.exams()[0]).procedure, head);
  EXPECT_EQ(context_of(h.exams()[0], "performed"), "Crâne injecté");
}

TEST(Changes, ProceduresOfOneFillerAndAccessionNumberHaveStudiesOfTheirOwn) {
  Hospital h;
  h.order(lea + orc("NW", "A1", "F1", head, "ACC1") + "ZDS|1.2.1^100^Application^DICOM\r");
  h.order(lea + orc("NW", "A1", "F1", abdomen, "ACC1") + "ZDS|1.2.2^100^Application^DICOM\r");
  EXPECT_EQ(procedures(h), (std::vector{head, abdomen}));
}

TEST(Changes, NumbersThatComeWithAStatusAreTheReports) {
  for (const char* control : {"SC^SC", "SC^IP", "SC^CM"}) {
    for (const bool is_accepted : {false, true}) {
      Hospital h;
      h.order(lea + orc("NW", "A1", "", head));
      if (is_accepted) h.night.accepted(h.exams()[0].id);
      EXPECT_TRUE(is_taken(h.order(lea + orc(control, "A1", "F1", head, "ACC1"))));
      ASSERT_EQ(h.exams().size(), 1u);
      EXPECT_EQ(sealed_of(h.exams()[0]).obr3, "F1") << control;
      EXPECT_EQ(sealed_of(h.exams()[0]).obr18, "ACC1") << control;
    }
  }
}

TEST(Changes, AStatusThatRepeatsThePriorityLeavesWhatTheRegulatorJudged) {
  const std::string stat = "TQ1|1||||||20260314213000||S\r";
  Hospital h;
  h.order(lea + "ORC|NW|A1\rTQ1|1||||||||S\rOBR|1|A1||" + head + "||||||||||||||||||||CT\r");
  const ExamId exam = h.exams()[0].id;
  h.night.accepted(exam, Urgency::p3);
  ASSERT_EQ(h.exams()[0].urgency, Urgency::p3);
  for (const char* control : {"SC|A1|||CM", "XO|A1"}) {
    h.order(lea + "ORC|" + control + "\r" + stat + "OBR|1|A1||" + head +
            "||||||||||||||ACC1||||||CT\r");
    EXPECT_EQ(h.exams()[0].urgency, Urgency::p3) << control;
  }
}

TEST(Changes, WhoGaveANumberMayBeWrittenInTwoWays) {
  for (const char* number : {"A1^DPI", "A1^^1.2.250.1.999^ISO", "A1"}) {
    Hospital h;
    h.order(lea + orc("NW", "A1^DPI^1.2.250.1.999^ISO"));
    EXPECT_TRUE(is_taken(h.order(lea + orc("CA", number)))) << number;
    ASSERT_EQ(h.exams().size(), 1u) << number;
    EXPECT_EQ(h.exams()[0].state, ExamState::cancelled) << number;
  }
}

TEST(Changes, OfAnExamOfTwoStudiesOneIsNotCancelledAlone) {
  const std::string film = "RXG^Radio du genou^L";
  Hospital h;
  h.order(lea + orc("NW", "A1", "", film, "ACC1") + orc("NW", "A1", "", film, "ACC2"));
  ASSERT_EQ(h.exams().size(), 1u);
  EXPECT_FALSE(is_taken(h.order(lea + orc("CA", "A1", "", film, "ACC2"))));
  EXPECT_TRUE(is_taken(h.order(lea + "ORC|CA|A1\r")));
  EXPECT_EQ(h.exams()[0].state, ExamState::cancelled);
}

TEST(Changes, AShorterRecordOfThePatientTakesNothingFromTheReport) {
  const std::string whole =
      "PID|1||1001^^^TIMONE^PI~280029913012345^^^ASIP-SANTE-INS-NIR&1.2.250.1.213.1.4.8&ISO^INS||"
      "AUBIN^Léa^^^^^L||19800229|F||||||||||V77||||||||||||||VALI";
  Hospital h;
  h.order(whole + "\rPV1|1|E|URG||||||||||||||||V77\r" + orc("NW", "A1"));
  h.order("PID|1||1001^^^TIMONE^PI||AUBIN^LEA\rPV1|1|E\r" + orc("SC^CM", "A1", "F1"));
  const hl7::Sealed sealed = sealed_of(h.exams()[0]);
  EXPECT_EQ(sealed.pid, whole);
  EXPECT_EQ(sealed.pv1, "PV1|1|E|URG||||||||||||||||V77");
  EXPECT_EQ(sealed.identity.birth_date, "19800229");
  EXPECT_EQ(sealed.identity.ins, "280029913012345");
}

TEST(Changes, ANewQuestionAfterTheReportIsAnotherExamination) {
  const auto asks = [](const std::string& question) {
    return lea + "ORC|NW|A1\rOBR|1|A1||" + head + "|||||||||" + question + "|||||||||||CT\r";
  };
  Hospital h;
  h.order(asks("chute"));
  read(h.night, h.exams()[0].id);
  h.order(asks("chute") + "NTE|1||à jeun\r");
  EXPECT_EQ(h.exams().size(), 1u);
  EXPECT_EQ(stored(h.order(asks("contrôle à H6"))), hl7::Stored::replicated);
  ASSERT_EQ(h.exams().size(), 2u);
  EXPECT_EQ(h.exams()[1].state, ExamState::requested);
}

TEST(Changes, WhatFollowsTheHospitalsOwnCancelIsNotLost) {
  Hospital h;
  h.order(lea + orc("NW", "A1"));
  h.order(lea + orc("CA", "A1"));
  const std::string revoked = lea + orc("XO", "A1");
  EXPECT_EQ(stored(h.order(revoked)), hl7::Stored::replicated);
  EXPECT_EQ(stored(h.order(revoked)), hl7::Stored::duplicate);
  ASSERT_EQ(h.exams().size(), 2u);
  EXPECT_EQ(h.exams()[1].state, ExamState::requested);
  Hospital done;
  done.order(lea + orc("NW", "A1"));
  done.order(lea + orc("CA", "A1"));
  for (int again = 0; again < 2; ++again) {
    EXPECT_TRUE(is_taken(done.order(lea + orc("SC^CM", "A1"))));
    ASSERT_EQ(done.exams().size(), 2u);
  }
  EXPECT_EQ(done.exams()[1].state, ExamState::held) << "somebody was examined: who reads it?";
  Hospital judged;
  judged.order(lea + orc("NW", "A1"));
  judged.night.regulator().say(Cancel{{judged.exams()[0].id, {}, {}}, "doublon"});
  EXPECT_EQ(stored(judged.order(revoked)), hl7::Stored::duplicate) << "a regulator has judged it";
}

TEST(Changes, AnExamPerformedBeforeRegulationIsReported) {
  Hospital h;
  h.order(lea + orc("NW", "A1"));
  h.order(lea + orc("SC^CM", "A1"));
  EXPECT_NE(context_of(h.exams()[0], "begun"), "");
}

}  // namespace
}  // namespace vigie::orders
