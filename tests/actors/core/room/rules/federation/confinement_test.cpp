// Assistants and auditors of one hospital, and what counts as a reason for access.
#include "actors/core/room/visibility.hpp"
#include "tests/actors/core/room/privacy_night.hpp"

namespace vigie::room::test {
namespace {

Directory with_staff_of(EstablishmentId hospital) {
  Directory directory = with_privacy();
  for (Person& one : directory.people) {
    if (one.id == p_assistant || one.id == p_auditor) one.establishment = hospital;
  }
  return directory;
}

TEST(Confinement, OnlyCommandsOnAnotherHospitalAreRefusedAndOnlyFromLevel10) {
  for (const auto& [own, level] :
       {std::pair{timone, level_max}, {edouard, Level{9}}, {edouard, level_max}}) {
    Night night{with_staff_of(own), level};
    const ExamId exam = night.submit("A1");
    const OrderKey key = night.request("A1").key;
    const bool is_refused = own != timone && level == level_max;
    const auto expect = [&](PersonId who, Role role, const std::vector<Command>& commands) {
      for (const Command& command : commands) {
        const Why why = night.actor(who, role, lyon).say(command).reason.why;
        EXPECT_EQ(why == Why::another_hospital, is_refused) << name_of(command);
      }
    };
    expect(p_assistant, Role::assistant,
           {Claim{exam}, AskInfo{exam, "?"}, ReleaseClaim{exam}, ProvideInfo{{{}, key}, "oui"},
            CloseTask{exam, TaskKind::phone_hospital, "fait"}, LinkOrder{exam, {}},
            LinkOrder{{}, key}, LinkOrder{{}, {}, exam}, Amend{night.request("A1"), "M2"},
            ClearRefusedOrders{timone}, ConfirmResend{timone}});
    expect(p_auditor, Role::auditor,
           {Forget{{}, 0, {exam}, {}, {}, "DPO-1", {}, {}, timone},
            Forget{{}, 0, {}, timone, {}, "DPO-1"},
            Forget{{}, 0, {}, {}, {}, "DPO-1", {}, {{timone, {}, {}}}},
            SetObjection{{1, 2}, true, "DPO-1", timone}});
  }
}

TEST(Confinement, AnAssistantWhoAlsoRegulatesStillSeesEveryHospital) {
  Directory directory = with_staff_of(edouard);
  Person both = person(p_assistant, "both", Role::assistant, lyon, edouard);
  for (const bool need_to_know : {false, true}) {
    directory.rules.need_to_know = need_to_know;
    EXPECT_EQ(viewer_of(directory, both, both.roles, {}).of(timone), Disclosure::hidden);
    const auto roles = Set<Role>::of(Role::assistant, Role::regulator);
    EXPECT_FALSE(viewer_of(directory, both, roles, {}).only_hospital());
  }
}

TEST(StatedReason, AShortWordIsOneAndFillerIsNot) {
  for (const char* text :
       {"AVC", "EP", "P0", "AAA", "HSA ?", "réa", "op", "2e avis", "SAMU 05", "œil"}) {
    EXPECT_TRUE(states_reason(text)) << text;
  }
  for (const char* text : {"", " ", ".", "?!...", "\u00a0", "\u200b\u3164\u2800", "x", "xX x",
                           "ééé", "aaaa", "1234", "azerty", "Qsdf.", "abc", "👍👌", "«»"}) {
    EXPECT_FALSE(states_reason(text)) << text;
  }
  EXPECT_TRUE(states_reference("2026-014"));
}

}  // namespace
}  // namespace vigie::room::test
