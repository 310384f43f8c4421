// Whose exam it is: what hospitals write under numbers that they use again.
#include <set>

#include "messages/hl7/orders/match.hpp"
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace {

TEST(Patients, ANumberUsedAgainIsAnExamOfItsOwn) {
  for (const Level level : {level_min, level_max}) {
    Hospital h(level);
    EXPECT_EQ(stored(h.order(lea + orc("NW", "N1"))), hl7::Stored::replicated);
    EXPECT_EQ(stored(h.order(noe + orc("NW", "N1", "", "RX^Poignet^L"))), hl7::Stored::replicated);
    const auto exams = h.exams();
    ASSERT_EQ(exams.size(), 2u);
    EXPECT_EQ(Hospital::patient_of(exams[0]), "Léa");
    EXPECT_EQ(Hospital::patient_of(exams[1]), "Noé");
    const std::string context_text = context_of(exams[1], "identity");
    EXPECT_NE(context_text.find("ROUX Noé"), std::string::npos) << context_text;
    EXPECT_NE(context_text.find("AUBIN Léa"), std::string::npos) << context_text;
    // All that follows is for whom it names.
    EXPECT_TRUE(is_taken(h.order(noe + orc("XO", "N1", "", "RX^Main^L"))));
    EXPECT_EQ(h.exams()[0].request.procedure, "TDM^TDM^L");
    EXPECT_EQ(h.exams()[1].request.procedure, "RX^Main^L");
    EXPECT_FALSE(is_taken(h.order(noe + orc("CA", "N1")))) << "it is of another procedure";
    EXPECT_TRUE(is_taken(h.order(noe + orc("CA", "N1", "", "RX^Main^L"))));
    EXPECT_EQ(h.exams()[0].state, ExamState::requested);
    EXPECT_EQ(h.exams()[1].state, ExamState::cancelled);
  }
}

TEST(Patients, TheSameOrderSentAgainIsTheSameExam) {
  Hospital h;
  h.order(lea + orc("NW", "N1"));
  h.order(noe + orc("NW", "N1"));
  EXPECT_EQ(stored(h.order(noe + orc("NW", "N1"))), hl7::Stored::duplicate);
  EXPECT_EQ(stored(h.order(lea + orc("NW", "N1"))), hl7::Stored::duplicate);
  EXPECT_EQ(h.exams().size(), 2u);
}

TEST(Patients, ANumberThatComesLaterIsTaken) {
  Hospital h;
  h.order(pid("", "Léa") + orc("NW", "N1"));
  const std::string again = "MSH|^~\\&|RIS|TIMONE|VIGIE|GARDE|||ORM^O01|M1|P|2.5.1\r";
  EXPECT_TRUE(is_taken(h.take(again + lea + orc("NW", "N1")))) << "under the same message number";
  ASSERT_EQ(h.exams().size(), 1u);
  EXPECT_TRUE(h.exams()[0].request.patient_key);
}

TEST(Patients, AChangeThatNamesAnotherPatientIsForTheRegulator) {
  Hospital h;
  h.order(pid("T-17", "X", "INCONNU") + orc("NW", "N1"));
  EXPECT_TRUE(is_taken(h.order(lea + orc("XO", "N1", "", "TDM^TDM^L", "ACC1"))));
  auto exams = h.exams();
  ASSERT_EQ(exams.size(), 2u);
  EXPECT_EQ(Hospital::patient_of(exams[0]), "X");
  ASSERT_EQ(exams[1].tasks.size(), 1u);
  EXPECT_EQ(exams[1].tasks[0].kind, TaskKind::identity);
  const LinkOrder same{exams[0].id, {}, exams[1].id};
  EXPECT_EQ(h.night.regulator().say(same).code, Errc::ok);
  exams = h.exams();
  EXPECT_EQ(Hospital::patient_of(exams[0]), "Léa");
  EXPECT_EQ(exams[0].request.accessions, std::vector<std::string>{"ACC1"});
  EXPECT_EQ(exams[1].state, ExamState::cancelled);
}

TEST(Patients, AFillerNumberIsNoPlacerNumber) {
  Hospital h;
  h.order(lea + orc("NW", "660001", "A7"));
  h.order(noe + orc("NW", "N2", "660001"));
  h.order(pid("3003", "Ana") + orc("NW", "", "N2"));
  ASSERT_EQ(h.exams().size(), 3u);
  EXPECT_TRUE(is_taken(h.order(noe + orc("SC^CM", "", "660001", "TDM^TDM^L", "ACC2"))));
  EXPECT_TRUE(h.exams()[0].request.accessions.empty());
  EXPECT_EQ(h.exams()[1].request.accessions, std::vector<std::string>{"ACC2"});
  EXPECT_EQ(h.exams().size(), 3u);
}

TEST(Patients, ProceduresUnderOneNumberAreToldApart) {
  Hospital h;
  const std::string head = "OBR|1|N1||TDMC^Crâne^L\r", wrist = "OBR|2|N1||RXP^Poignet^L\r";
  h.order(lea + "ORC|NW|N1\r" + head + wrist);
  ASSERT_EQ(h.exams().size(), 2u);
  h.order(lea + "ORC|XO|N1|||||||||||||urgent\r" + wrist + head);
  ASSERT_EQ(h.exams().size(), 2u) << "in another order";
  EXPECT_EQ(h.exams()[0].request.procedure, "TDMC^Crâne^L");
  EXPECT_EQ(h.exams()[1].request.procedure, "RXP^Poignet^L");
  EXPECT_TRUE(is_taken(h.order(lea + "ORC|CA|N1\r")));
  for (const Exam& exam : h.exams()) EXPECT_EQ(exam.state, ExamState::cancelled);
}

TEST(Patients, AStatusOfAnUnknownOrderIsListedAskedOrRefused) {
  const std::string begun = lea + orc("SC^IP", "N1");
  Hospital listed;
  EXPECT_TRUE(is_taken(listed.order(begun)));
  ASSERT_EQ(listed.exams().size(), 1u);
  EXPECT_EQ(listed.exams()[0].state, ExamState::held);
  EXPECT_TRUE(is_taken(listed.order(lea + orc("SC^CM", "N1"))));
  EXPECT_TRUE(is_taken(listed.order(lea + orc("NW", "N1"))));
  ASSERT_EQ(listed.exams().size(), 1u);
  EXPECT_EQ(listed.exams()[0].state, ExamState::requested) << "its order has come";
  Hospital asked;
  asked.unknown_status = settings::FeedUnknownStatus::request;
  EXPECT_TRUE(is_taken(asked.order(begun)));
  EXPECT_EQ(asked.exams().at(0).state, ExamState::requested);
  Hospital refused;
  refused.unknown_status = settings::FeedUnknownStatus::refuse;
  EXPECT_FALSE(is_taken(refused.order(begun)));
  EXPECT_TRUE(refused.exams().empty());
}

TEST(Patients, AChangeOfAnUnknownOrderIsARequest) {
  Hospital h;
  EXPECT_EQ(stored(h.order(lea + orc("XO", "N1"))), hl7::Stored::replicated);
  EXPECT_EQ(h.exams().at(0).state, ExamState::requested);
  EXPECT_TRUE(h.exams()[0].tasks.empty());
}

TEST(Patients, AnExaminationBegunBeforeItsProtocolIsTakenNote) {
  Hospital h;
  h.order(lea + orc("NW", "N1"));
  EXPECT_TRUE(is_taken(h.order(lea + orc("SC^IP", "N1"))));
  EXPECT_NE(context_of(h.exams()[0], "begun"), "");
  EXPECT_EQ(h.exams()[0].state, ExamState::requested);
}

TEST(Patients, ACorrectionThatFindsNothingReportsIt) {
  Hospital h;
  h.order(lea + orc("NW", "N1"));
  EXPECT_EQ(stored(h.send("ADT^A08^ADT_A01", noe)), hl7::Stored::nothing);
  EXPECT_EQ(stored(h.send("ADT^A08^ADT_A01", pid("1001", "Léa", "AUBAIN"))),
            hl7::Stored::replicated);
  EXPECT_EQ(hl7::unseal(h.exams()[0].request.sealed)->identity.birth_name, "AUBAIN");
}

TEST(Patients, AMessageWithoutAPatientDoesNotChooseBetweenTwo) {
  Hospital h;
  h.order(lea + orc("NW", "N1"));
  EXPECT_TRUE(is_taken(h.order(orc("SC^CM", "N1", "", "TDM^TDM^L", "ACC1"))));
  EXPECT_EQ(h.exams()[0].request.accessions.size(), 1u);
  h.order(noe + orc("NW", "N1"));
  const auto answer = h.order(orc("SC^CM", "N1", "", "TDM^TDM^L", "ACC2"));
  ASSERT_FALSE(is_taken(answer));
  EXPECT_EQ(std::get<hl7::Refusal>(answer).place.text(), "PID^1^3");
  EXPECT_EQ(h.exams()[0].request.accessions.size(), 1u);
  EXPECT_TRUE(h.exams()[1].request.accessions.empty());
}

TEST(Patients, ACancelThatNamesAnotherIsForTheRegulatorAndNotConfirmed) {
  Hospital h;
  h.order(pid("T-17", "X", "INCONNU") + orc("NW", "N1"));
  EXPECT_TRUE(is_taken(h.order(lea + orc("CA", "N1"))));
  EXPECT_TRUE(h.told.empty());
  const auto exams = h.exams();
  ASSERT_EQ(exams.size(), 2u);
  EXPECT_EQ(exams[0].state, ExamState::requested);
  EXPECT_EQ(exams[1].state, ExamState::held);
  EXPECT_EQ(exams[1].tasks.size(), 1u);
  EXPECT_TRUE(context_of(exams[1], "identity").starts_with("annulation")) << "what it wants";
}

TEST(Patients, AnAccessionNumberOfSeveralOrdersMeansNone) {
  Hospital h;
  h.order(lea + orc("NW", "N8", "", "TDM^TDM^L", "A"));
  EXPECT_FALSE(is_taken(h.order(lea + orc("CA", "N9", "", "RX^RX^L", "A"))));
  h.order(lea + orc("XO", "N9", "", "RX^RX^L", "A"));
  const auto exams = h.exams();
  ASSERT_EQ(exams.size(), 2u);
  EXPECT_EQ(exams[0].state, ExamState::requested);
  EXPECT_EQ(exams[0].request.procedure, "TDM^TDM^L");
}

TEST(Patients, OfProceduresUnderOneNumberTheFillerNumberDecidesWhich) {
  Hospital h;
  h.order(lea + "ORC|NW|N1\rOBR|1|N1|F1|TDMC^Crâne^L\rOBR|2|N1|F2|RXP^Poignet^L\r");
  ASSERT_EQ(h.exams().size(), 2u);
  h.order(lea + "ORC|XO|N1|F2\rOBR|1|N1|F2|RXM^Main^L\r");
  EXPECT_EQ(h.exams()[0].request.procedure, "TDMC^Crâne^L");
  EXPECT_EQ(h.exams()[1].request.procedure, "RXM^Main^L");
  h.order(lea + "ORC|CA|N1|F2\r");
  EXPECT_EQ(h.exams()[0].state, ExamState::requested);
  EXPECT_EQ(h.exams()[1].state, ExamState::cancelled);
}

TEST(Patients, AFurtherProcedureUnderOneNumberReplacesNone) {
  Hospital h;
  h.order(lea + "ORC|NW|N1\rOBR|1|N1||TDMC^Crâne^L\rOBR|2|N1||RXP^Poignet^L\r");
  h.order(lea + "ORC|XO|N1\rOBR|1|N1||TDMR^Rachis^L\r");
  ASSERT_EQ(h.exams().size(), 3u);
  EXPECT_EQ(h.exams()[0].request.procedure, "TDMC^Crâne^L");
}

TEST(Patients, AnAnnouncementThatIsTheSameRequestIsOne) {
  Hospital h;
  h.order(pid("T-17", "X", "INCONNU") + orc("SC^IP", "N1"));
  h.order(lea + orc("XO", "N1"));
  const auto exams = h.exams();
  ASSERT_EQ(exams.size(), 2u);
  const LinkOrder same{exams[0].id, {}, exams[1].id};
  EXPECT_EQ(h.night.regulator().say(same).code, Errc::ok);
  EXPECT_EQ(h.exams()[0].state, ExamState::requested);
}

TEST(Patients, NewsOfAnAnnouncementDoNotAskForIt) {
  Hospital h;
  h.order(lea + orc("SC^IP", "N1"));
  h.order(lea + orc("SC^CM", "N1") + "OBX|1|NM|29463-7^Body weight^LN||71|kg|||||O\r");
  ASSERT_EQ(h.exams().size(), 1u);
  EXPECT_EQ(h.exams()[0].state, ExamState::held);
}

TEST(Patients, AnOrderUnderANumberMergedSinceIsStillTheirs) {
  Hospital h;
  h.order(lea + orc("NW", "N1"));
  h.order(noe + orc("NW", "N1"));
  h.send("ADT^A40^ADT_A39", pid("2003", "Noé", "ROUX") + "MRG|2002^^^TIMONE^PI\r");
  ASSERT_EQ(h.exams().size(), 2u);
  for (const char* number : {"2002", "2003"}) {
    EXPECT_TRUE(is_taken(h.order(pid(number, "Noé", "ROUX") + orc("XO", "N1", "", "RX^Main^L"))));
    ASSERT_EQ(h.exams().size(), 2u) << number;
    EXPECT_EQ(h.exams()[1].request.procedure, "RX^Main^L");
    EXPECT_EQ(hl7::unseal(h.exams()[1].request.sealed)->identity.ipp, "2003") << "as corrected";
  }
}

TEST(Patients, AStatusThatNamesThePatientByNumberKeepsTheName) {
  Hospital h;
  h.order(lea + orc("NW", "N1"));
  for (const char* short_pid : {"PID|1||1001^^^TIMONE^PI\r", "PID|1\r"}) {
    h.order(short_pid + orc("SC^CM", "N1") + "OBX|1|NM|29463-7^Body weight^LN||71|kg|||||O\r");
    EXPECT_EQ(Hospital::patient_of(h.exams()[0]), "Léa") << short_pid;
  }
}

TEST(Patients, TwoFirstOrdersAtTheSameMomentAreOfTheirOwnPatients) {
  const std::string unnumbered = pid("", "Tom", "PETIT");
  for (const bool is_numbered_first : {false, true}) {
    Hospital h;
    const std::string& one = is_numbered_first ? lea : unnumbered;
    const std::string& other = is_numbered_first ? unnumbered : lea;
    h.meanwhile = [&] { h.order(one + orc("NW", "N1")); };
    EXPECT_TRUE(is_taken(h.order(other + orc("NW", "N1", "", "RX^Main^L"))));
    ASSERT_EQ(h.exams().size(), 2u) << is_numbered_first;
    EXPECT_NE(Hospital::patient_of(h.exams()[0]), Hospital::patient_of(h.exams()[1]));
  }
}

TEST(Patients, AFurtherProcedureUnderATakenPartIsTaken) {
  Hospital h;
  const std::string two =
      orc("NW", "N1", "F1", "TDMC^Crâne^L") + orc("NW", "N1", "F2", "RXP^Poignet^L");
  EXPECT_TRUE(is_taken(h.order(lea + two)));
  EXPECT_TRUE(is_taken(h.order(lea + orc("XO", "N1", "F2", "RXM^Main^L"))));
  EXPECT_TRUE(is_taken(h.order(lea + orc("NW", "N1", "", "RXP^Poignet^L"))));
  EXPECT_TRUE(is_taken(
      h.order(noe + orc("NW", "N1", "", "TDMC^Crâne^L") + orc("NW", "N1", "", "RXP^Poignet^L"))));
  EXPECT_TRUE(is_taken(h.order(noe + orc("XO", "N1", "", "RXM^Main^L"))));
  std::vector<std::string> his;
  for (const Exam& exam : h.exams()) {
    if (Hospital::patient_of(exam) == "Noé") his.push_back(exam.request.procedure);
  }
  EXPECT_EQ(his, (std::vector<std::string>{"TDMC^Crâne^L", "RXP^Poignet^L", "RXM^Main^L"}));
}

TEST(Patients, WhatIsDoneTwiceIsDoneOnce) {
  Hospital h;
  const std::string two =
      orc("NW", "N1", "", "TDMC^Crâne^L") + orc("NW", "N1", "", "RXP^Poignet^L");
  h.order(lea + two);
  const std::string wrist = orc("CA", "N1", "", "RXP^Poignet^L");
  const std::string done_elsewhere = orc("SC^CM", "N9", "", "TDMR^Rachis^L");
  for (const std::string& groups : {wrist + done_elsewhere, wrist}) {
    EXPECT_TRUE(is_taken(h.order(lea + groups)));
    EXPECT_EQ(h.exams()[0].state, ExamState::requested) << "the head";
    EXPECT_EQ(h.exams()[1].state, ExamState::cancelled) << "the wrist";
  }
}

TEST(Patients, WhatIsAskedForAgainAfterItsCancelReplacesNothing) {
  Hospital h;
  h.order(lea + orc("NW", "N1", "", "TDMC^Crâne^L") + orc("NW", "N1", "", "RXP^Poignet^L"));
  h.order(lea + orc("CA", "N1", "", "RXP^Poignet^L"));
  h.order(lea + orc("NW", "N1", "", "RXP^Poignet^L"));
  ASSERT_EQ(h.exams().size(), 3u);
  EXPECT_EQ(h.exams()[0].request.procedure, "TDMC^Crâne^L");
  EXPECT_EQ(h.exams()[2].state, ExamState::requested);
}

TEST(Patients, ACancelledExamWhoseNumberHasANewerOneIsNotMeant) {
  Hospital h;
  h.order(lea + orc("NW", "N1", "", "TDMC^Crâne^L"));
  h.order(lea + orc("CA", "N1", "", "TDMC^Crâne^L"));
  h.order(lea + orc("NW", "N1", "", "RXM^Main^L") + orc("NW", "N1", "", "RXP^Poignet^L"));
  h.order(lea + orc("NW", "N1", "", "TDMC^Crâne^L"));
  std::set<std::string> open;
  for (const Exam& exam : h.exams()) {
    if (exam.state == ExamState::requested) open.insert(exam.request.procedure);
  }
  EXPECT_EQ(open, (std::set<std::string>{"RXM^Main^L", "RXP^Poignet^L", "TDMC^Crâne^L"}));
}

TEST(Patients, NewsByFillerNumberAreNotOfWhoSharesAnAccessionNumber) {
  Hospital h;
  h.order(lea + orc("NW", "N1", "F1", "TDMC^Crâne^L", "A1"));
  h.order(lea + orc("NW", "N2", "F2", "RXP^Poignet^L", "A1"));
  for (const Exam& exam : h.exams()) h.night.accepted(exam.id);
  h.order(lea + "ORC|SC||F1||CM\rOBR|1||F1|||||||||||||||A1\r");
  EXPECT_GE(h.exams()[0].state, ExamState::ready);
  EXPECT_EQ(h.exams()[1].state, ExamState::protocolled);
}

TEST(Patients, OneUnknownStatusDoesNotUndoTheOthers) {
  Hospital h;
  h.unknown_status = settings::FeedUnknownStatus::refuse;
  h.order(lea + orc("NW", "N1"));
  h.night.accepted(h.exams()[0].id);
  EXPECT_FALSE(is_taken(h.order(lea + orc("SC^CM", "N1") + orc("SC^CM", "N9"))));
  EXPECT_GE(h.exams()[0].state, ExamState::ready);
  EXPECT_TRUE(is_taken(h.order(lea + orc("SC^CM", "N2") + orc("XO", "N2"))));
  EXPECT_EQ(h.exams().size(), 2u);
}

TEST(Patients, OfOneFillerNumberTheProcedureDecides) {
  Hospital h;
  const std::string both = "ORC|NW||F1\rOBR|1||F1|TDMC^Crâne^L\rOBR|2||F1|RXP^Poignet^L\r";
  h.order(lea + both);
  ASSERT_EQ(h.exams().size(), 2u);
  EXPECT_TRUE(is_taken(h.order(lea + "ORC|CA||F1\rOBR|1||F1|RXP^Poignet^L\r")));
  EXPECT_EQ(h.exams()[0].state, ExamState::requested);
  EXPECT_EQ(h.exams()[1].state, ExamState::cancelled);
}

TEST(Patients, NewsWithoutAProcedureAreOfAllThatTheNumberAskedFor) {
  Hospital h;
  h.order(lea + orc("NW", "N1", "", "TDMC^Crâne^L") + orc("NW", "N1", "", "RXP^Poignet^L"));
  for (const Exam& exam : h.exams()) h.night.accepted(exam.id);
  EXPECT_TRUE(is_taken(h.order(lea + orc("XO", "N1", "", "TDMC^Crâne^L") + "ORC|SC|N1|||SC\r")));
  EXPECT_TRUE(is_taken(h.order(lea + "ORC|SC|N1|||CM\r")));
  for (const Exam& exam : h.exams()) EXPECT_GE(exam.state, ExamState::ready);
}

TEST(Patients, AnAnnouncementEndsWithItsCancel) {
  Hospital h;
  h.order(lea + orc("NW", "N1"));
  h.order(noe + orc("SC^IP", "N1"));
  ASSERT_EQ(h.exams().size(), 2u);
  h.order(noe + orc("CA", "N1"));
  EXPECT_EQ(h.exams()[1].state, ExamState::cancelled);
}

TEST(Patients, WhoHasNoNumberChangesTheirOwnProcedure) {
  Hospital h;
  const std::string jim = pid("", "Jim", "LOU"), tom = pid("", "Tom", "PETIT");
  h.order(jim + orc("NW", "N1"));
  h.order(tom + orc("NW", "N1", "", "TDMC^Crâne^L"));
  h.order(tom + orc("XO", "N1", "", "TDMR^Rachis^L"));
  ASSERT_EQ(h.exams().size(), 2u);
  EXPECT_EQ(h.exams()[1].request.procedure, "TDMR^Rachis^L");
}

TEST(Patients, ACancelThatARegulatorHasToJudgeIsNotDoneByItsRepetition) {
  Hospital h;
  h.order(lea + orc("NW", "N1"));
  for (int i = 0; i < 2; ++i) h.order(noe + orc("CA", "N1"));
  ASSERT_EQ(h.exams().size(), 2u);
  EXPECT_NE(h.exams()[1].state, ExamState::cancelled);
}

TEST(Patients, NewsOfAnotherProcedureLeaveTheExamAsItWasAskedFor) {
  Hospital h;
  h.order(lea + orc("NW", "N1", "", "TDMC^Crâne^L"));
  h.order(lea + orc("XO", "N1", "", "TDMC^Crâne^L") + orc("SC^IP", "N1", "", "RXP^Poignet^L"));
  EXPECT_EQ(h.exams()[0].request.procedure, "TDMC^Crâne^L");
}

TEST(Patients, AMergeOfSeveralRecordsIsTaken) {
  Hospital h;
  h.order(lea + orc("NW", "N1"));
  std::string merges;
  for (const char* old : {"1", "2", "3"}) {
    merges += "PID|" + std::string(old) + "||1001^^^TIMONE^PI||AUBIN^Léa^^^^^L||19800229|F\r" +
              "MRG|900" + old + "^^^TIMONE^PI\r";
  }
  EXPECT_TRUE(is_taken(h.send("ADT^A40^ADT_A39", merges)));
}

TEST(Patients, TwoNewsOfOneExamInOneMessageAreTaken) {
  Hospital h;
  h.order(lea + orc("NW", "N1"));
  EXPECT_TRUE(is_taken(h.order(lea + orc("SC^IP", "N1") + orc("XO", "N1"))));
  EXPECT_EQ(h.exams().size(), 1u);
  const std::string tom = pid("", "Tom", "PETIT");
  h.order(tom + orc("NW", "N2"));
  EXPECT_TRUE(is_taken(h.order(tom + orc("XO", "N2") + "ORC|SC|N2|||CM\r")));
}

TEST(Patients, AnEntryNodeThatIsBehindTakesNoOtherProcedureForTheOneThatIsNamed) {
  Hospital h;
  h.order(lea + orc("NW", "N1", "", "TDMC^Crâne^L") + orc("NW", "N1", "", "RXP^Poignet^L"));
  h.behind = true;
  EXPECT_TRUE(is_taken(h.order(lea + orc("CA", "N1", "", "RXP^Poignet^L"))));
  EXPECT_EQ(h.exams()[0].state, ExamState::requested);
  EXPECT_EQ(h.exams()[1].state, ExamState::cancelled);
  h.behind = true;
  EXPECT_TRUE(
      is_taken(h.order(lea + "ORC|CA|N1\rOBR|1|N1||TDMC^Crâne^L\rOBR|2|N1||RXP^Poignet^L\r")));
  EXPECT_EQ(h.exams()[0].state, ExamState::cancelled);
}

TEST(Patients, AnEntryNodeThatIsBehindFindsWhoIsMeantOnceItHasCaughtUp) {
  for (const std::string& before : {pid("", "Tom", "PETIT"), pid("3003", "Tom", "PETIT")}) {
    for (const std::string& now : {pid("", "Tom", "PETIT"), pid("3003", "Tom", "PETIT")}) {
      Hospital h;
      h.unknown_status = settings::FeedUnknownStatus::refuse;
      h.order(before + orc("NW", "N1"));
      h.behind = true;
      EXPECT_TRUE(is_taken(h.order(now + orc("CA", "N1")))) << before << now;
      ASSERT_EQ(h.exams().size(), 1u);
      EXPECT_EQ(h.exams()[0].state, ExamState::cancelled) << before << now;
    }
  }
}

TEST(Patients, AMergeFindsItsPatientHoweverWhoGaveTheNumberIsWritten) {
  const auto person = [](const std::string& numbers, const std::string& who) {
    return "PID|1||" + numbers + "||" + who + "|F\r";
  };
  const std::string aubin = "AUBIN^Léa^^^^^L||19400101", roux = "ROUX^Ana^^^^^L||19800229";
  for (const char* number : {"1020", "1020^^^&1.2.250.1.999.1&ISO^PI", "1020^^^gam^PI"}) {
    Hospital h;
    h.order(person(number, aubin) + orc("NW", "N1"));
    h.order(person("778", roux) + orc("NW", "N2"));
    h.send("ADT^A40^ADT_A39", person("2003^^^GAM^PI~778^^^GHT^PI", aubin) + "MRG|1020^^^GAM^PI\r");
    const auto exams = h.exams();
    ASSERT_EQ(exams.size(), 2u);
    EXPECT_EQ(hl7::unsealed(exams[0].request.sealed).identity.ipp, "2003") << number;
    EXPECT_EQ(Hospital::patient_of(exams[1]), "Ana") << "whose own number is the region's of Léa";
  }
}

TEST(Patients, ARecordIsNotThatOfWhoHasTheNumberInAnotherHospitalOfTheHouse) {
  Hospital h;
  h.order(lea + orc("NW", "N1"));
  h.feed.establishments[0].id = room::test::polyclinique;  // of one legal entity
  h.send("ADT^A08^ADT_A01", "PID|1||1001^^^SUD^PI||ROUX^Noé^^^^^L||20010301|M\r");
  EXPECT_EQ(Hospital::patient_of(h.exams()[0]), "Léa");
  h.send("ADT^A08^ADT_A01", "PID|1||1001^^^TIMONE^PI||AUBAIN^Léa^^^^^L||19800229|F\r");
  EXPECT_EQ(hl7::unsealed(h.exams()[0].request.sealed).identity.birth_name, "AUBAIN");
}

TEST(Patients, AMessageWithoutAPatientDoesNotMatchAnotherHospitalsOrder) {
  Hospital h;
  h.order(lea + orc("NW", "4711^RIS1"));
  h.night.accepted(h.exams()[0].id);
  h.feed.authority = "RIS2";
  for (const bool is_another : {false, true}) {
    if (is_another) h.feed.establishments[0].id = room::test::polyclinique;  // of one legal entity
    for (const std::string news : {"ORC|CA|4711\r", "ORC|SC|4711|||CM\r"}) {
      EXPECT_FALSE(is_taken(h.order(news))) << news;
      EXPECT_FALSE(is_another && is_taken(h.order(lea + news))) << news;
    }
  }
  ASSERT_EQ(h.exams().size(), 1u);
  EXPECT_EQ(h.exams()[0].state, ExamState::protocolled);
}

/// LUNE Basile, unknown when his order was made.
const std::string unknown_patient = pid("URG-82", "X", "INCONNU");
std::string named(const std::string& numbers) {
  return "PID|1||" + numbers + "||LUNE^Basile^^^^^L||19610203|M\r";
}

TEST(Patients, WhoIsNamedSinceIsNamedInTheReportInWhateverOrderTheirNumbersStand) {
  const std::string own = "55182^^^TIMONE^PI", before = "URG-82^^^TIMONE^PI";
  for (const std::string& numbers : {own + "~" + before, before + "~" + own}) {
    Hospital h;
    h.order(unknown_patient + orc("NW", "N1"));
    EXPECT_TRUE(is_taken(h.order(named(numbers) + orc("XO", "N1"))));
    ASSERT_EQ(h.exams().size(), 1u) << numbers;
    EXPECT_EQ(Hospital::patient_of(h.exams()[0]), "Basile") << numbers;
    EXPECT_TRUE(is_taken(h.order(named(own) + orc("SC^CM", "N1", "", "TDM^TDM^L", "ACC1"))));
    EXPECT_EQ(h.exams()[0].request.accessions.size(), 1u) << "under the new number alone";
  }
}

TEST(Patients, ACancelOfWhoMayBeTheUnknownPatientIsAskedAboutBoth) {
  Hospital h;
  h.order(unknown_patient + orc("NW", "N1"));
  h.order(lea + orc("XO", "N1"));
  EXPECT_TRUE(is_taken(h.order(lea + orc("CA", "N1"))));
  const auto exams = h.exams();
  ASSERT_EQ(exams.size(), 3u);
  EXPECT_EQ(exams[0].state, ExamState::requested);
  EXPECT_EQ(exams[1].state, ExamState::cancelled) << "hers";
  EXPECT_EQ(exams[2].tasks.size(), 1u) << "is the other one hers, too?";
  EXPECT_TRUE(context_of(exams[2], "identity").starts_with("annulation"));
  EXPECT_EQ(stored(h.order(lea + orc("CA", "N1"))), hl7::Stored::duplicate);
  EXPECT_EQ(h.exams().size(), 3u);
}

TEST(Patients, AMergeAfterAChangeNotifiesTheRegulatorThatTheyAreOne) {
  Hospital h;
  h.order(unknown_patient + orc("NW", "N1"));
  h.order(named("716^^^TIMONE^PI") + orc("XO", "N1"));
  ASSERT_EQ(h.exams().size(), 2u);
  h.send("ADT^A40^ADT_A39", named("716^^^TIMONE^PI") + "MRG|URG-82^^^TIMONE^PI\r");
  EXPECT_EQ(Hospital::patient_of(h.exams()[0]), "Basile");
  const std::string context_text = context_of(h.exams()[1], "identity");
  EXPECT_NE(context_text.find("même patient"), std::string::npos) << context_text;
  EXPECT_TRUE(is_taken(h.order(named("716^^^TIMONE^PI") + orc("CA", "N1"))));
  for (const Exam& exam : h.exams()) EXPECT_EQ(exam.state, ExamState::cancelled);
}

TEST(Patients, UnderOneNumberSomebodyElseIsAnother) {
  const auto person = [](const char* name, const char* birth) {
    return std::string("PID|1||905^^^TIMONE^PI||") + name + "^^^^^L||" + birth + "\r";
  };
  const std::string paul = person("NOIR^Paul", "19500101"),
                    odile = person("BLANCHE^Odile", "19800202");
  Hospital h;
  h.order(paul + orc("NW", "N1"));
  EXPECT_TRUE(is_taken(h.order(odile + orc("XO", "N1"))));
  ASSERT_EQ(h.exams().size(), 2u);
  EXPECT_EQ(h.exams()[1].tasks.size(), 1u) << "the regulator's to judge";
  EXPECT_TRUE(is_taken(h.order(paul + orc("XO", "N1", "", "RX^Main^L"))));
  ASSERT_EQ(h.exams().size(), 2u);
  EXPECT_EQ(Hospital::patient_of(h.exams()[0]), "Paul");
  EXPECT_EQ(h.exams()[0].request.procedure, "RX^Main^L");
  EXPECT_EQ(Hospital::patient_of(h.exams()[1]), "Odile");
  h.order(person("NOIRE^Paul", "19500101") + orc("XO", "N1", "", "RX^Main^L"));
  EXPECT_EQ(h.exams().size(), 2u) << "a slip of the pen";
}

TEST(Patients, AnOrderDoesNotUndoWhatTheRecordSaid) {
  const std::string own = "URG-82^^^TIMONE^PI";
  for (const char* control : {"XO", "NW", "SC^CM", "SC^IP"}) {
    Hospital h;
    h.order(unknown_patient + orc("NW", "N1"));
    h.send("ADT^A08^ADT_A01", named(own));
    EXPECT_TRUE(is_taken(h.order(unknown_patient + orc(control, "N1") + "NTE|1||news\r")));
    ASSERT_EQ(h.exams().size(), 1u) << control;
    EXPECT_EQ(Hospital::patient_of(h.exams()[0]), "Basile") << control;
  }
}

TEST(Patients, AShortOrWrongIdentityInAStatusTakesNothingFromTheReport) {
  for (const char* pid : {"PID|1||||AUBIN^L\xc3\xa9"
                          "a||19800229\r",
                          "PID|1||1001^^^TIMONE^PI||AUBIN LEA\r"}) {
    Hospital h;
    h.order(lea + orc("NW", "N1"));
    EXPECT_TRUE(is_taken(h.order(pid + orc("SC^CM", "N1") + "NTE|1||news\r")));
    ASSERT_EQ(h.exams().size(), 1u) << pid;
    const auto sealed = hl7::unseal(h.exams()[0].request.sealed);
    EXPECT_NE(sealed->pid.find("1001^^^TIMONE^PI"), std::string::npos) << pid;
    EXPECT_EQ(sealed->identity.given, "Léa") << pid;
    EXPECT_EQ(sealed->identity.sex, "F") << pid;
  }
}

TEST(Patients, AProvisionalIdentityIsAName) {
  hl7::Identity jean;
  jean.birth_name = "AUBIN";
  jean.given = "Jean";
  jean.birth_date = "19700101";
  jean.status = "PROV";
  hl7::Identity marie = jean;
  marie.given = "Marie";
  EXPECT_TRUE(compare_names(jean, marie) == identity::Names::conflicting);
  marie.status = "FICT";
  EXPECT_FALSE(compare_names(jean, marie) == identity::Names::conflicting);
}

TEST(Patients, ATwinUnderTheSameNumberIsAnother) {
  Hospital h;
  h.order(pid("7", "Jean") + orc("NW", "N1"));
  h.order(pid("7", "Marie") + orc("SC^CM", "N1"));
  const auto exams = h.exams();
  ASSERT_EQ(exams.size(), 2u);
  EXPECT_EQ(Hospital::patient_of(exams[0]), "Jean");
  EXPECT_EQ(exams[0].state, ExamState::requested);
  EXPECT_EQ(exams[1].tasks.size(), 1u);
}

TEST(Patients, UnderAMothersNumberHerChildIsAnother) {
  const auto person = [](const char* numbers, const char* given, const char* birth) {
    return std::string("PID|1||") + numbers + "||MARTY^" + given + "^^^^^L||" + birth + "|F\r";
  };
  const std::string mother = person("7^^^TIMONE^PI", "Julie", "19950101");
  for (const char* given : {"Bebe de Julie", "Julie", "Louise", ""}) {
    const std::string child = person("8^^^TIMONE^PI~7^^^TIMONE^PI", given, "20260313");
    Hospital h;
    h.order(mother + orc("NW", "N1"));
    h.order(child + orc("NW", "N1"));
    ASSERT_EQ(h.exams().size(), 2u) << given;
    h.order(child + orc("CA", "N1"));
    EXPECT_EQ(h.exams()[0].state, ExamState::requested) << given;
    h.send("ADT^A08^ADT_A01", child);
    EXPECT_EQ(Hospital::patient_of(h.exams()[0]), "Julie") << given;
  }
}

TEST(Patients, ARecordWithSeveralNumbersRenamesAChild) {
  const auto child = [](const char* given) {
    return std::string("PID|1||8^^^TIMONE^PI~77^^^REGION^PI||MARTY^") + given +
           "^^^^^L||20260313|F\r";
  };
  Hospital h;
  h.order(child("Bebe") + orc("NW", "N1"));
  h.send("ADT^A08^ADT_A01", child("Louise"));
  EXPECT_EQ(Hospital::patient_of(h.exams()[0]), "Louise");
}

TEST(Patients, OnePersonIsWrittenInManyWays) {
  const auto person = [](const std::string& name) {
    return "PID|1||7^^^TIMONE^PI||" + name + "^^^^^L||19800229|M\r";
  };
  const std::vector<std::vector<std::string>> same = {
      {"BEN ALI^Mohamed", "BENALI^Mohammed"},
      {"LE GALL^Jean-Pierre", "LEGALL^JP", "LE GALL^Jean"},
      {"AUBIN^Marie-Noelle", "AUBIN^M. Noelle", "Marie-Noelle^AUBIN"}};
  for (const auto& names : same) {
    Hospital h;
    h.order(person(names[0]) + orc("NW", "N1"));
    for (const std::string& name : names) h.order(person(name) + orc("XO", "N1") + "NTE|1||x\r");
    EXPECT_EQ(h.exams().size(), 1u) << names[0];
  }
  Hospital h;
  h.order(person("AUBIN^Jean-Pierre") + orc("NW", "N1"));
  h.order(person("AUBIN^Jean-Paul") + orc("XO", "N1"));
  EXPECT_EQ(h.exams().size(), 2u) << "his brother";
}

TEST(Patients, AMergedNumberStaysThePatients) {
  Hospital h;
  const std::string merged = named("716^^^TIMONE^PI") + "MRG|URG-82^^^TIMONE^PI\r";
  h.order(unknown_patient + orc("NW", "N1"));
  h.send("ADT^A40^ADT_A39", merged);
  EXPECT_EQ(stored(h.order(unknown_patient + orc("NW", "N1"))), hl7::Stored::duplicate);
  h.order(unknown_patient + orc("XO", "N1") + "NTE|1||news\r");
  ASSERT_EQ(h.exams().size(), 1u);
  EXPECT_EQ(Hospital::patient_of(h.exams()[0]), "Basile");
  h.order(unknown_patient + orc("NW", "N1", "", "RXP^Poignet^L", "ACC7"));
  h.order(unknown_patient + orc("NW", "N1", "F2", "TDMT^Thorax^L", "ACC8"));
  for (const Exam& exam : h.exams()) EXPECT_EQ(Hospital::patient_of(exam), "Basile");
  EXPECT_TRUE(is_taken(h.order(unknown_patient + "ORC|CA|N1\r")));
  EXPECT_EQ(h.exams()[0].state, ExamState::cancelled);
}

TEST(Patients, OfTwoThatAreOneTheNameStaysInWhateverOrderThatIsSaid) {
  const auto unknown = hl7::unseal([] {
    Hospital h;
    h.order(unknown_patient + orc("NW", "N1"));
    return h.exams()[0].request.sealed;
  }());
  Hospital h;
  h.order(named("716^^^TIMONE^PI") + orc("NW", "N1"));
  const std::string known = h.exams()[0].request.sealed;
  const std::string unidentified = *hl7::seal(*unknown);
  for (const std::string& one :
       {hl7::joined(known, unidentified), hl7::joined(unidentified, known)}) {
    const hl7::Sealed sealed = *hl7::unseal(one);
    EXPECT_EQ(sealed.identity.given, "Basile");
    EXPECT_EQ(hl7::patient_numbers(sealed).size(), 2u) << "either may come";
  }
}

}  // namespace
}  // namespace vigie::orders
