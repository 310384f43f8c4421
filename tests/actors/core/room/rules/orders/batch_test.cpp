// Batch: several commands in one entry, applied all or none.
#include "messages/types/protocol/batch.hpp"

#include "actors/core/room/exam_lookup.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

Batch batch_of(const Night& night, const std::vector<Command>& commands,
               std::vector<ExamQuery> lookups = {}) {
  Batch batch;
  for (const Command& command : commands) batch.steps.push_back(batch_step(command).value());
  batch.found = fingerprint(look_up(night.room.state(), lookups));
  batch.lookups = std::move(lookups);
  return batch;
}

const Command cancel_of_nothing = Cancel{{ExamId{999}, {}}, "unknown"};

TEST(Batch, ItsCommandsSeeEachOtherAndAreAnsweredOneByOne) {
  Night night;
  const Request order = night.request("A1");
  const LogIndex before = night.room.applied();
  const Answer answer = night.node(
      marseille, batch_of(night, {Submit{{order}, "M1"}, Cancel{{{}, order.key}, "mistake"}}));
  ASSERT_EQ(answer.code, Errc::ok);
  ASSERT_EQ(answer.steps.size(), 2u);
  EXPECT_EQ(night.state(answer.steps[0].exam), ExamState::cancelled);
  EXPECT_EQ(night.room.applied(), next(before));
}

TEST(Batch, IsRefusedWhenALookupNowFindsSomethingElse) {
  Night night;
  const Request order = night.request("A1");
  const Batch batch =
      batch_of(night, {Submit{{night.request("A2")}, "M2"}}, {{{{}, order.key}, {}}});
  night.submit("A1");
  const Answer answer = night.node(marseille, batch);
  EXPECT_EQ(answer.code, Errc::stale);
  EXPECT_TRUE(answer.steps.empty());
  EXPECT_EQ(night.room.state().exams().size(), 1u);
}

TEST(Batch, ASecondCopyOfItChangesNothing) {
  Night night;
  const Request order = night.request("A1");
  const Batch batch = batch_of(night, {Submit{{order}, "M1"}, Cancel{{{}, order.key}, "mistake"}},
                               {{{{}, order.key}, {}}});
  ASSERT_EQ(night.node(marseille, batch).code, Errc::ok);
  EXPECT_EQ(night.node(marseille, batch).code, Errc::stale);
  EXPECT_TRUE(night.out.events.empty());
}

TEST(Batch, GoesOnAfterTheRefusalsThatItAllows) {
  Night night;
  const ExamId begun = night.ready("A1");
  Batch batch = batch_of(night, {cancel_of_nothing, Cancel{{begun, {}}, "too late"},
                                 Submit{{night.request("A2")}, "M2"}});
  batch.steps[0].is_optional = batch.steps[1].allows_progress = true;
  const Answer answer = night.node(marseille, batch);
  ASSERT_EQ(answer.code, Errc::ok);
  EXPECT_EQ(answer.steps[0].code, Errc::unknown_key_order);
  EXPECT_EQ(answer.steps[1].code, Errc::acquisition_begun);
  EXPECT_TRUE(has(night.exam(begun).flags, ExamFlag::cancel_asked));
  EXPECT_TRUE(night.has_exam(answer.steps[2].exam));
}

/// Exams in five states, one reader who reads and one who is free.
std::vector<ExamId> prepare_for_batches(Night& night) {
  std::vector<ExamId> exams = {night.submit("B0"), night.protocolled("B1"), night.submit("B2"),
                               night.being_read("B3", night.read(p_bruno)), night.ready("B4")};
  night.requester().cancel(exams[2]);
  night.read(p_anne).free();
  night.read(p_lea).free();
  return exams;
}

std::vector<Command> commands_for_batches(const Night& night, const std::vector<ExamId>& exams) {
  std::vector<Command> all;
  for (std::size_t i = 0; i <= exams.size(); ++i) {
    Request order = night.request("B" + std::to_string(i));
    order.sealed += " changed";
    order.asked = Urgency::p1;
    order.patient_key = {7, i + 1};
    const ExamRef ref{{}, order.key};
    all.insert(all.end(),
               {Submit{{order}, "M"}, Amend{order, "M", true}, Cancel{ref, "no"},
                AcquisitionStarted{ref}, AcquisitionComplete{ref, {"N1"}, {}, 9, false}});
    if (i < exams.size()) all.insert(all.end(), {Hold{exams[i], "wait"}, Resume{exams[i]}});
  }
  return all;
}

TEST(Batch, ARefusedCommandUndoesWhateverCameBeforeIt) {
  Night night, untouched;
  const std::vector<Command> commands = commands_for_batches(night, prepare_for_batches(night));
  prepare_for_batches(untouched);
  for (const Command& first : commands) {
    for (const Command& second : commands) {
      Batch batch = batch_of(night, {first, second, cancel_of_nothing});
      batch.steps[0].is_optional = batch.steps[1].is_optional = true;
      const Answer answer = night.node(marseille, batch);
      untouched.tick();
      ASSERT_EQ(answer.code, Errc::unknown_key_order);
      ASSERT_EQ(answer.steps.size(), 3u);
      ASSERT_TRUE(night.out.events.empty()) << name_of(first) << ' ' << name_of(second);
      ASSERT_EQ(night.room.digest(), untouched.room.digest())
          << name_of(first) << ' ' << name_of(second);
    }
  }
  for (const Command& command : commands) {  // the indexes are restored too
    EXPECT_EQ(night.node(marseille, command), untouched.node(marseille, command));
    ASSERT_EQ(night.room.digest(), untouched.room.digest()) << name_of(command);
  }
}

TEST(Batch, IsForNodesAtLevelNine) {
  Night old(three_centres(), Level{8});
  const Command order = Submit{{old.request("A1")}, "M1"};
  EXPECT_EQ(old.node(marseille, batch_of(old, {order})).code, Errc::unknown_command);
  Night night;
  EXPECT_EQ(night.requester().say(batch_of(night, {order})).code, Errc::unauthorised);
}

}  // namespace
}  // namespace vigie::room::test
