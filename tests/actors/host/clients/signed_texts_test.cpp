// The entry node's check of a text against its order's side (T77).
#include "actors/host/clients/signed_texts.hpp"

#include <gtest/gtest.h>

#include "messages/workflow/side_check.hpp"
#include "tests/actors/host/stories.hpp"

namespace vigie::actors::test {
namespace {

/// Anne reads a left knee at a follower.
class LeftKnee : public ::testing::Test {
 protected:
  void SetUp() override {
    c_.elect();
    node_ = c_.follower();
    c_.require([&] { return c_.host(node_).room().level() == level_max; });
    ASSERT_TRUE(anne_.attach(node_));
    ASSERT_EQ(anne_.ask(SetReader{ReaderMode::free, AcceptMode::manual}).code, Errc::ok);
    Submit submit = one("A");
    submit.requests.front().side = Side::left;
    const auto submitted = c_.local(node_, submit);
    c_.require([&] { return !submitted->empty(); });
    id_ = submitted->front().exam;
    c_.require([&] { return exam().state == ExamState::offered; });
    ASSERT_EQ(anne_.ask(AcceptOffer{id_, exam().epoch}).code, Errc::ok);
  }
  const Exam& exam() { return *c_.host(node_).room().state().exams().find(id_); }
  Sign signature(const std::string& text, SideCheck check = {}) {
    return {.exam = id_,
            .epoch = exam().epoch,
            .report = {++reports_},
            .text = text,
            .side_check = check};
  }
  bool has_side_task() {
    return std::ranges::count(exam().tasks, TaskKind::unconfirmed_side, &Task::kind) > 0;
  }

  const std::string left_ = "Fracture du genou gauche.", right_ = "Fracture du genou droit.";
  const std::uint64_t token_ = presentation::confirmation_token(Side::left, right_);
  Cluster c_;
  SiteId node_;
  ExamId id_;
  std::uint64_t reports_ = 0;
  Client anne_{c_, p_anne, Role::reader, bordeaux};
};

TEST_F(LeftKnee, OnlyTheTokenOfThatTextAndSideSignsTheOtherSide) {
  for (const std::uint64_t wrong :
       {std::uint64_t{0}, presentation::confirmation_token(Side::left, left_),
        presentation::confirmation_token(Side::right, right_)}) {
    EXPECT_EQ(anne_.ask(signature(right_, {wrong})).reason.why, Why::side_unconfirmed);
    EXPECT_EQ(exam().state, ExamState::reading);
  }
  EXPECT_EQ(anne_.ask(signature(right_, {token_})).code, Errc::ok);
  EXPECT_FALSE(has_side_task());
  EXPECT_TRUE(c_.agrees());
}

TEST_F(LeftKnee, AClientCannotSetTheNodesVerdict) {
  EXPECT_EQ(anne_.ask(signature(left_, {.is_open = true})).code, Errc::ok);
  EXPECT_FALSE(has_side_task());
}

TEST_F(LeftKnee, EveryTextButAWithdrawalIsChecked) {
  const auto why = [&](Command command) { return anne_.ask(std::move(command)).reason.why; };
  EXPECT_EQ(why(Preliminary{id_, exam().epoch, {20}, right_}), Why::side_unconfirmed);
  ASSERT_EQ(anne_.ask(signature(left_)).code, Errc::ok);
  EXPECT_EQ(why(ReviseReport{id_, {21}, ReportKind::addendum, right_}), Why::side_unconfirmed);
  EXPECT_EQ(why(ReviseReport{id_, {22}, ReportKind::correction, right_}), Why::side_unconfirmed);
  EXPECT_EQ(anne_.ask(ReviseReport{id_, {23}, ReportKind::withdrawal, right_}).code, Errc::ok);
}

TEST_F(LeftKnee, AQueuedTextIsSentAndOpensATask) {
  EXPECT_EQ(anne_.ask(signature(right_, {.is_queued = true})).code, Errc::ok);
  EXPECT_TRUE(has_side_task());
}

TEST_F(LeftKnee, ARetryIsTheSameRequest) {
  const Sign sign = signature(right_);
  const RequestNo request = anne_.ask(sign).request;
  const std::size_t before = anne_.answers(request).size();
  anne_.repeat(request, sign);
  c_.require([&] { return anne_.answers(request).size() > before; });
  EXPECT_EQ(anne_.answers(request).back().code, Errc::wrong_state);
  EXPECT_EQ(exam().held_texts.size(), 1u);
}

TEST_F(LeftKnee, AStoredTextIsStoredOnceThenSentWithATask) {
  Sign sign = signature(right_);
  c_.cut(node_);
  ASSERT_EQ(anne_.ask(sign).code, Errc::kept);
  sign.side_check.is_queued = true;
  anne_.ask(sign);
  const std::vector<FileReport> stored = c_.host(node_).kept_reports();
  ASSERT_EQ(stored.size(), 1u);
  EXPECT_TRUE(std::get<Sign>(stored.front().report).side_check.is_open);
  EXPECT_EQ(stored.front().images, exam().images);
  c_.heal(node_);
  c_.require([&] { return c_.host(node_).kept_reports().empty(); });
  EXPECT_TRUE(is_final(exam().state));
  EXPECT_TRUE(has_side_task());
}

TEST_F(LeftKnee, NothingIsMarkedBelowLevel13) {
  room::State state;
  state.insert_exam(exam());
  state.edit_scalars().level = Level{13};
  Command sign = signature(right_);
  check_side(state, sign);
  ASSERT_TRUE(std::get<Sign>(sign).side_check.is_open);
  state.edit_scalars().level = Level{12};
  check_side(state, sign);
  EXPECT_EQ(std::get<Sign>(sign).side_check, SideCheck{});
}

TEST_F(LeftKnee, ANodeKnowsThatItsCopyIsOlderThanTheText) {
  const room::State& state = c_.host(node_).room().state();
  Sign sign = signature(right_);
  sign.revision = exam().stops.revision();
  EXPECT_FALSE(lacks_order_of(state, sign));
  ++sign.revision;
  EXPECT_TRUE(lacks_order_of(state, sign));
  EXPECT_TRUE(lacks_order_of(state, Sign{{77}, {}, {9}, right_}));
}

}  // namespace
}  // namespace vigie::actors::test
