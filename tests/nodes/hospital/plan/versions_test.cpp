// The newest version of an order wins in every state, and nothing that it replaces goes unseen.
#include <algorithm>
#include <array>

#include "messages/types/base/limits.hpp"
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace {

TEST(Versions, ACorrectedSideWinsInEveryStateHoweverItIsSent) {
  for (const ExamState state : life) {
    for (const char* control : {"XO", "XX", "XR", "XO^CM", "NW"}) {
      for (const bool is_worded : {false, true}) {
        const bool is_new_order = std::string_view(control) == "NW" && is_final(state);
        if (is_new_order) continue;
        SCOPED_TRACE(std::string(name_of(state)) + " " + control + (is_worded ? " worded" : ""));
        Hospital h;
        h.order(lea + (is_worded ? limb("NW", "", "Pied gauche", "entorse")
                                 : limb("NW", "LT", "Pied", "entorse")));
        bring_to(h, state);
        const std::string change =
            lea + (is_worded ? limb(control, "", "Pied droit", "entorse à droite")
                             : limb(control, "RT", "Pied", "entorse à droite"));
        EXPECT_EQ(stored(h.at("2110").order(change)), hl7::Stored::replicated);
        ASSERT_EQ(h.exams().size(), 1u);
        const Exam exam = h.exams()[0];
        EXPECT_EQ(exam.request.side, Side::right);
        EXPECT_EQ(exam.request.procedure, is_worded ? "RX^Pied droit^L" : "RX^Pied^L");
        EXPECT_TRUE(shows(exam, "changed", "Côté : gauche → droit")) << shown(exam);
        EXPECT_TRUE(shows(exam, "changed", "Question : entorse → entorse à droite")) << shown(exam);
        EXPECT_FALSE(shows(exam, "side", "gauche"));
        EXPECT_EQ(has(exam.flags, ExamFlag::unacked_change), state != ExamState::requested);
        h.at("2120").order(change);
        EXPECT_EQ(shown(h.exams()[0]), shown(exam)) << "said again";
      }
    }
  }
}

TEST(Versions, AMessageThatChangesNothingAsksForNoAcknowledgement) {
  const std::vector<std::string> repeats = {limb("XO", "LT"),
                                            limb("NW", "LT"),
                                            limb("XO", ""),
                                            limb("XO", "G", "CHEVILLE"),
                                            limb("SC^SC", "L"),
                                            "ORC|XO|A1\r",
                                            "ORC|XO|A1\rOBR|1|A1||RX\r",
                                            limb("SC^CM", "")};
  for (const std::string& repeat : repeats) {
    Hospital h;
    h.order(lea + limb("NW", "LT"));
    bring_to(h, ExamState::protocolled);
    EXPECT_TRUE(is_taken(h.at("2110").order(lea + repeat))) << repeat;
    const Exam exam = h.exams().at(0);
    EXPECT_EQ(exam.request.side, Side::left) << repeat;
    EXPECT_FALSE(has(exam.flags, ExamFlag::unacked_change)) << repeat;
    EXPECT_EQ(shown(exam, "changed"), "") << repeat;
  }
}

TEST(Versions, InWhateverOrderTheyArriveTheNewestStandsAndAllAreSeen) {
  struct Version {
    const char *time, *control, *side, *question, *allergy;
  };
  constexpr Version versions[] = {{"2100", "NW", "LT", "motif un", "latex"},
                                  {"2110", "XO", "RT", "motif deux", "iode"},
                                  {"2120", "XO", "50", "motif trois", "gadolinium"},
                                  {"2130", "XO", "LT", "motif quatre", "iode"}};
  std::array<std::size_t, 4> arrival = {0, 1, 2, 3};
  do {
    Hospital h;
    for (const std::size_t i : arrival) {
      const Version& v = versions[i];
      EXPECT_TRUE(is_taken(h.at(v.time).order(lea + "AL1|1||^" + v.allergy + "\r" +
                                              limb(v.control, v.side, "Pied", v.question))));
    }
    ASSERT_EQ(h.exams().size(), 1u);
    const Exam exam = h.exams()[0];
    EXPECT_EQ(exam.request.side, Side::left) << shown(exam);
    EXPECT_EQ(shown(exam, "question"), "motif quatre\n");
    for (const Version& v : versions) {
      EXPECT_TRUE(shows(exam, "", v.question)) << shown(exam);
      EXPECT_TRUE(shows(exam, "allergy", v.allergy)) << shown(exam);
    }
  } while (std::next_permutation(arrival.begin(), arrival.end()));
}

TEST(Versions, ALateChangeOverwritesNothingInAnyState) {
  for (const ExamState state : life) {
    Hospital h;
    h.order(lea + limb("NW", "LT", "Pied", "chute"));
    bring_to(h, state);
    EXPECT_EQ(stored(h.at("2130").order(lea + limb("XO", "LT", "Pied", "chute"))),
              hl7::Stored::duplicate);
    EXPECT_FALSE(has(h.exams()[0].flags, ExamFlag::amended)) << "only its time is new";
    h.at("2115").order(lea + limb("XO", "RT", "Main", "brûlure"));
    ASSERT_EQ(h.exams().size(), 1u) << name_of(state);
    const Exam exam = h.exams()[0];
    EXPECT_EQ(exam.request.side, Side::left);
    EXPECT_EQ(hl7::unsealed(exam.request.sealed).obr4, "RX^Pied^L");
    EXPECT_TRUE(has_task(exam, TaskKind::review_change));
    for (const char* expected_text : {"droit", "Main", "brûlure"})
      EXPECT_TRUE(shows(exam, "outdated", expected_text));
  }
}

TEST(Versions, ACancelAndAChangeCountInTheOrderOfTheirTimes) {
  Hospital h;
  h.at("2130").order(lea + limb("NW", "LT"));
  EXPECT_TRUE(is_taken(h.at("2120").order(lea + limb("CA", "LT"))));
  EXPECT_EQ(h.exams()[0].state, ExamState::requested);
  EXPECT_TRUE(shows(h.exams()[0], "outdated", "Annulation"));
  h.at("2150").order(lea + limb("CA", "LT"));
  h.at("2140").order(lea + limb("XO", "LT"));
  ASSERT_EQ(h.exams().size(), 1u) << "the late change does not revive it";
  EXPECT_EQ(h.exams()[0].state, ExamState::cancelled);
}

TEST(Versions, AnOrderSentAgainAtAnotherTimeIsTheSameEvenAfterItHasLeft) {
  Hospital h;
  h.order(lea + limb("NW", "LT"));
  bring_to(h, ExamState::delivered);
  h.night.wait(13_h);
  ASSERT_TRUE(h.exams().empty());
  EXPECT_EQ(stored(h.at("2359").order(lea + limb("NW", "LT"))), hl7::Stored::duplicate);
  EXPECT_TRUE(h.exams().empty());
}

TEST(Versions, NoLaterMessageErasesWhatAnEarlierOneSaid) {
  const auto facts = [](const std::string& n) {
    return "NTE|1||note" + n + "\rAL1|1||^allergie" + n + "\rDG1|1||^diagnostic" + n +
           "\rOBX|1|NM|2160-0^Creatinine^LN||" + n + "00|umol/L\rOBX|2|ST|GCS^Glasgow^L||score" +
           n + "\r";
  };
  for (const char* control :
       {"XO", "NW", "SC^SC", "SC^IP", "SC^CM", "HD", "RL", "A08", "A01", "A60"}) {
    Hospital h;
    h.order(lea + limb("NW", "") + facts("1"));
    h.at("2110");
    control[0] == 'A' ? h.send(std::string("ADT^") + control, lea + facts("2"))
                      : h.order(lea + limb(control, "") + facts("2"));
    const Exam exam = h.exams().at(0);
    for (const std::string n : {"1", "2"}) {
      EXPECT_TRUE(shows(exam, "allergy", "allergie" + n)) << control << shown(exam);
      EXPECT_TRUE(shows(exam, "note", "note" + n)) << control << shown(exam);
      for (const std::string& text : {"diagnostic" + n, n + "00 umol/L", "score" + n}) {
        EXPECT_TRUE(shows(exam, "", text)) << control << shown(exam);
      }
    }
    EXPECT_FALSE(shows(exam, "creatinine", "100")) << control;
  }
}

TEST(Versions, TheListOfChangesIsBoundedAndKeepsTheSide) {
  Hospital h;
  h.order(lea + limb("NW", "LT"));
  for (int i = 0; i < 60; ++i) {
    h.order(lea + limb("XO", "RT", "Cheville", std::to_string(i) + std::string(300, 'q')));
  }
  const Exam exam = h.exams().at(0);
  EXPECT_LT(exam.request.sealed.size(), limits::sealed_bytes / 2);
  EXPECT_TRUE(shows(exam, "changed", "Côté : gauche → droit"));
  EXPECT_TRUE(shows(exam, "changed", "→ 59q"));
  EXPECT_NE(context_of(exam, "cut"), "");
}

TEST(Versions, APayloadOfTheReleaseBeforeIsChangedLikeAnyOther) {
  Hospital h;
  h.order(lea + limb("NW", "LT"));
  Request old = h.exams()[0].request;
  old.sealed.resize(old.sealed.find("sent."));
  ASSERT_EQ(h.night.node(room::test::marseille, Amend{old, "M0"}).code, Errc::ok);
  h.order(lea + limb("XO", "") + "NTE|1||brancard\r");
  EXPECT_EQ(h.exams()[0].request.side, Side::left);
  h.order(lea + limb("XO", "RT"));
  EXPECT_EQ(shown(h.exams()[0], "changed"), "Côté : gauche → droit\n");
}

}  // namespace
}  // namespace vigie::orders
