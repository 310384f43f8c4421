// T76: a command that omits `revision`, `seen` or `through` covers nothing that is new.
#include <functional>
#include <random>

#include "actors/core/room/rules/instructions.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

void send_hazard(Night& night, ExamId exam) {
  Request order = night.exam(exam).request;
  order.sealed += "+";
  const Amend amend{order, "XO", false, 0, {Impact::stop, Concerns::of(Concern::hazard)}};
  ASSERT_EQ(night.node(marseille, amend).code, Errc::ok);
}

AckChange blind_ack(ExamId exam) { return {{exam, {}}, Modality::ct, Side::none, {}}; }
CloseTask blind_review(ExamId exam) { return {exam, TaskKind::review_change, "seen"}; }

/// One exam on which items arrive, and the command that settles them.
struct ItemList {
  Night night;
  ExamId exam;
  std::uint64_t count = 0;
  std::function<void()> add;
  std::function<std::uint64_t()> newest;        ///< the value that covers every item so far
  std::function<Answer(std::uint64_t)> settle;  ///< 0: the argument is omitted
  std::function<bool()> is_open;
};
using ListSetup = void (*)(ItemList&);

void with_changes(ItemList& l) {
  l.exam = l.night.protocolled("A");
  l.add = [&l] { send_hazard(l.night, l.exam); };
  l.newest = [&l] { return l.night.exam(l.exam).stops.revision(); };
}
void with_reviews(ItemList& l) {
  with_changes(l);
  l.settle = [&l](std::uint64_t value) {
    CloseTask command = blind_review(l.exam);
    command.revision = static_cast<std::uint32_t>(value);
    return l.night.regulator().say(command);
  };
  l.is_open = [&l] { return has_task(l.night.exam(l.exam), TaskKind::review_change); };
}
void with_acknowledgements(ItemList& l) {
  with_changes(l);
  l.settle = [&l](std::uint64_t value) {
    AckChange command = blind_ack(l.exam);
    command.revision = static_cast<std::uint32_t>(value);
    return l.night.technologist().say(command);
  };
  l.is_open = [&l] { return has(l.night.exam(l.exam).flags, ExamFlag::unacked_change); };
}

/// A revised protocol replaces the pending one, and a message is added to it.
void with_instructions(ItemList& l) {
  l.exam = l.night.protocolled("A");
  l.add = [&l] {
    const std::string text = std::to_string(++l.count);
    l.night.regulator().say(l.count % 3 ? Command{ReviseProtocol{l.exam, "TDM v1", "why", text}}
                                        : PostMessage{l.exam, {l.count}, Role::technologist, text});
  };
  l.newest = [&l] { return l.night.exam(l.exam).to_hospital.back().number; };
  l.settle = [&l](std::uint64_t value) {
    return l.night.technologist().say(
        AckInstructions{{l.exam, {}}, static_cast<std::uint32_t>(value)});
  };
  l.is_open = [&l] { return has_pending_instruction(l.night.exam(l.exam)); };
}
void with_phoned_instructions(ItemList& l) {
  with_instructions(l);
  l.settle = [&l](std::uint64_t value) {
    return l.night.regulator().say(RecordCall{l.exam, "Ada", static_cast<std::uint32_t>(value)});
  };
}

void with_messages(ItemList& l) {
  l.exam = l.night.protocolled("A");
  l.add = [&l] {
    l.night.technologist().say(PostMessage{l.exam, {++l.count}, Role::regulator, "?"});
  };
  l.newest = [&l] { return l.count; };
  l.settle = [&l](std::uint64_t value) {
    return l.night.regulator().say(ReadMessages{l.exam, {value}});
  };
  l.is_open = [&l] { return has_unread_message(l.night.exam(l.exam), Role::regulator); };
}

void with_marks(ItemList& l) {
  Actor& anne = l.night.read(p_anne);
  l.exam = l.night.being_read("A", anne);
  anne.sign(l.exam, ++l.count);
  l.add = [&l, &anne] {
    const std::string text = std::to_string(++l.count);
    EXPECT_EQ(
        anne.say(ReviseReport{l.exam, {l.count}, ReportKind::addendum, text, "F" + text}).code,
        Errc::ok);
  };
  l.newest = [&l] { return result_index(l.night.room.state(), l.night.exam(l.exam)).value; };
  l.settle = [&l](std::uint64_t value) {
    return l.night.requester().say(AckCritical{{l.exam, {}}, {value}});
  };
  l.is_open = [&l] { return has_task(l.night.exam(l.exam), TaskKind::critical_result); };
}
void with_phoned_marks(ItemList& l) {
  with_marks(l);
  l.settle = [&l](std::uint64_t value) {
    return l.night.regulator().say(TellResult{l.exam, "doctor", "", {value}});
  };
}
void with_closed_marks(ItemList& l) {
  with_marks(l);
  l.settle = [&l](std::uint64_t value) {
    return l.night.regulator().say(
        CloseTask{l.exam, TaskKind::critical_result, "told", 0, false, {value}});
  };
}

void play_omissions(ListSetup setup, std::uint32_t seed) {
  constexpr int items_max = 6;
  std::mt19937 random(seed);
  ItemList list;
  setup(list);
  std::vector<std::uint64_t> values;  // of each item since none was open
  for (int step = 0, items = 0; step < 20 && items <= items_max; ++step) {
    list.night.pass(random() % 2 ? 1_s : 2_min);
    const auto choice = random() % 4;
    if (values.empty() || choice == 0) {
      list.add();
      values.push_back(list.newest());
      ++items;
    } else if (choice == 1) {
      const std::uint64_t value = values[random() % values.size()];
      list.settle(value);
      if (value == values.back()) values.clear();
    } else {
      const Why why = list.settle(0).reason.why;
      const bool is_explained =
          why == Why::revision_needed || why == Why::newer_item || why == Why::newer_result;
      ASSERT_EQ(is_explained, values.size() > 1) << "step " << step;
      if (values.size() == 1) values.clear();
    }
    ASSERT_EQ(list.is_open(), !values.empty()) << "step " << step;
  }
}

TEST(OmittedArguments, SettleALoneItemAndNeverOneThatCameWhileAnotherWasOpen) {
  constexpr ListSetup setups[] = {with_reviews,      with_acknowledgements,    with_instructions,
                                  with_messages,     with_phoned_instructions, with_marks,
                                  with_phoned_marks, with_closed_marks};
  for (const ListSetup& setup : setups) {
    for (std::uint32_t seed = 1; seed <= 8 && !HasFailure(); ++seed) {
      SCOPED_TRACE("list " + std::to_string(&setup - setups) + ", seed " + std::to_string(seed));
      play_omissions(setup, seed);
    }
  }
}

TEST(OmittedArguments, TwoFindingsOfOneMillisecondAreTwoItems) {
  ItemList list;
  with_marks(list);
  list.add();
  list.add();
  for (int i = 0; i < 2; ++i) EXPECT_EQ(list.settle(0).reason.why, Why::newer_result);
  EXPECT_EQ(list.night.exam(list.exam).critical, "F3");
}

TEST(OmittedArguments, AProtocolStandsForTheOrderAtTheClaimOrTheLastReview) {
  Night night;
  Actor& regulator = night.regulator();
  const ExamId exam = night.submit("A");
  regulator.claim(exam);
  send_hazard(night, exam);
  regulator.claim(exam);  // a renewal shows nothing
  EXPECT_EQ(regulator.accept(exam).reason.why, Why::revision_needed);
  regulator.say(ReleaseClaim{exam});
  night.accepted(exam);
  const ReviseProtocol revision{exam, "NEURO v1", "why"};
  EXPECT_EQ(regulator.say(revision).code, Errc::ok);
  send_hazard(night, exam);
  EXPECT_EQ(regulator.say(revision).reason.why, Why::revision_needed);
  EXPECT_EQ(regulator.say(blind_review(exam)).code, Errc::ok);
  EXPECT_EQ(regulator.say(revision).code, Errc::ok);
}

TEST(OmittedArguments, AReaderHasSeenTheChangesFromBeforeTheirOffer) {
  Night night;
  Actor& anne = night.read(p_anne);
  const ExamId exam = night.ready("A");
  send_hazard(night, exam);
  send_hazard(night, exam);
  anne.next();
  EXPECT_EQ(anne.say(blind_ack(exam)).code, Errc::ok);
  send_hazard(night, exam);
  send_hazard(night, exam);
  EXPECT_EQ(anne.say(blind_ack(exam)).reason.why, Why::revision_needed);
}

TEST(OmittedArguments, ClosingACallLeavesTheInstructionThatCameDuringIt) {
  ItemList list;
  with_instructions(list);
  Night& night = list.night;
  const CloseTask call{list.exam, TaskKind::call_technologist, "Ada"};
  list.add();
  night.wait(5_min);
  EXPECT_EQ(night.regulator().say(call).reason.why, Why::none);
  EXPECT_FALSE(list.is_open());
  list.add();
  night.wait(5_min);
  list.add();
  for (int i = 0; i < 2; ++i) EXPECT_EQ(night.regulator().say(call).reason.why, Why::newer_item);
  EXPECT_TRUE(list.is_open() && has_task(night.exam(list.exam), call.task));
}

TEST(OmittedArguments, ACallAboutAnUndeliveredReportDoesNotCoverItsCorrection) {
  for (const bool is_corrected : {false, true}) {
    for (const bool closes_task : {false, true}) {
      Night night;
      Actor& anne = night.read(p_anne);
      const ExamId exam = night.being_read("A", anne, Urgency::p1);
      anne.sign(exam, 1);
      night.wait(night.room.directory().rules.undelivered_call);
      ASSERT_TRUE(has_task(night.exam(exam), TaskKind::call_hospital));
      night.pass(1_s);
      if (is_corrected) anne.say(ReviseReport{exam, {2}, ReportKind::correction, "fracture"});
      const Answer answer = night.regulator().say(
          closes_task ? Command{CloseTask{exam, TaskKind::call_hospital, "told"}}
                      : TellResult{exam, "doctor", "normal"});
      EXPECT_EQ(answer.reason.why, is_corrected ? Why::newer_result : Why::none);
      EXPECT_EQ(has_task(night.exam(exam), TaskKind::call_hospital), is_corrected);
    }
  }
}

TEST(OmittedArguments, AnAnswerThatCameAfterTheTaskOpenedStaysUnread) {
  Night night;
  Actor &anne = night.read(p_anne), &lea = night.read(p_lea);
  const ExamId exam = night.being_read("A", anne);
  anne.away();
  std::vector<ExamId> opinions;
  for (const Purpose purpose : {Purpose::opinion, Purpose::recourse})
    opinions.push_back(anne.say(AskRead{exam, purpose, {}, {}, {}, false, "?"}).exam);
  anne.sign(exam, 1);
  for (const std::uint64_t report : {2u, 3u}) {
    night.pass(1_s);
    lea.next();
    lea.away();
    lea.say(Sign{lea.in_hand(), {}, {report}, "fracture " + std::to_string(report)});
  }
  CloseTask read{exam, TaskKind::unread_answer, "read"};
  for (int i = 0; i < 2; ++i) {
    night.pass(1_s);
    EXPECT_EQ(anne.say(read).reason.why, Why::newer_item);
  }
  EXPECT_NE(night.exam(opinions[0]).is_answer_unread, night.exam(opinions[1]).is_answer_unread);
  read.seen = result_index(night.room.state(), night.exam(exam));
  anne.say(read);
  EXPECT_FALSE(has_task(night.exam(exam), read.task));
}

TEST(OmittedArguments, AListOfRefusedOrdersIsNotClearedWithoutThrough) {
  Night night;
  EXPECT_EQ(night.regulator().say(ClearRefusedOrders{timone}).reason.why, Why::field_bad);
}

/// After one change, or two, the commands work as on an exam that has always been here.
void expect_known_changes(Night& night, ExamId exam, int changes) {
  const Errc expected = changes == 1 ? Errc::ok : Errc::stale;
  EXPECT_EQ(night.regulator().say(blind_review(exam)).code, expected) << changes;
  EXPECT_EQ(night.technologist().say(blind_ack(exam)).code, expected) << changes;
}

TEST(OmittedArguments, ChangesAreKnownAfterTheRiseACopyAndAnImport) {
  for (const int changes : {1, 2}) {
    const auto changed = [changes](Night& night, ExamId exam) {
      for (int i = 0; i < changes; ++i) send_hazard(night, exam);
      return exam;
    };
    Night risen(three_centres(), Level{12});
    const ExamId old = changed(risen, risen.protocolled("A"));
    risen.node(lyon, SetLevel{level_max});
    expect_known_changes(risen, old, changes);

    TwoRooms rooms;
    const ExamId shared = changed(rooms.shared, rooms.shared.protocolled("B"));
    Night& local = rooms.open();
    expect_known_changes(local, rooms.copy(shared), changes);
    const ExamId own = changed(local, local.accepted(rooms.submit(local.request("C"))));
    expect_known_changes(rooms.shared, rooms.hand_over(own), changes);

    TwoRooms mixed{Night(with_one_entry_node(), Level{12}), {}};
    mixed.open();
    mixed.shared.node(lyon, SetLevel{level_max});
    const ExamId early = mixed.local().accepted(mixed.submit(local.request("D")));
    expect_known_changes(mixed.shared, mixed.hand_over(changed(mixed.local(), early)), changes);
  }
}

}  // namespace
}  // namespace vigie::room::test
