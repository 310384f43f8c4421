// What the regulator actor sends, without the actor.
#include "tests/actors/core/subscription/batches.hpp"

namespace vigie::subscription {
namespace {

TEST(RegulatorView, DropsAnExamWhileItIsOnHold) {
  Publisher publisher(std::make_unique<actors::RegulatorView>());
  Output output;
  Event held = event_at(2, EventKind::exam_held, {}, 5);
  held.state = ExamState::held;
  Event resumed = event_at(3, EventKind::exam_resumed, {}, 5);
  resumed.state = ExamState::requested;
  publisher.apply(batch(0, 1, {event_at(1, EventKind::request_submitted, {}, 5)}), output.messages);
  publisher.apply(batch(1, 2, {held}), output.messages);
  publisher.subscribe({{anna, 1}, annas, seeing(), {}}, output.messages);
  EXPECT_TRUE(output.gap(0).view.empty());
  publisher.apply(batch(2, 3, {resumed}), output.messages);
  publisher.subscribe({{anna, 2}, annas, seeing(), {}}, output.messages);
  EXPECT_EQ(output.gap(2).view.size(), 1u);
}

TEST(RegulatorView, ShowsTheExamsThatWaitForRegulation) {
  Publisher publisher(std::make_unique<actors::RegulatorView>());
  Output output;
  Event accepted = event_at(3, EventKind::protocol_assigned, {}, 5);
  accepted.state = ExamState::protocolled;
  publisher.apply(batch(0, 3,
                        {event_at(1, EventKind::request_submitted, {}, 5),
                         event_at(2, EventKind::request_submitted, {}, 6), accepted}),
                  output.messages);
  publisher.subscribe({{anna, 1}, annas, seeing(), {}}, output.messages);
  ASSERT_EQ(output.gap(0).view.size(), 1u);
  EXPECT_EQ(output.gap(0).view[0].exam, ExamId{6});
}

/// Twice as many requests of one hospital as a regulator is shown.
class RegulatorBacklog : public testing::Test {
 protected:
  static constexpr std::uint64_t shown = actors::RegulatorView::shown_per_state_max;
  static constexpr std::uint64_t waiting = 2 * shown;
  static constexpr EstablishmentId gap{301}, pau{302};

  RegulatorBacklog() {
    for (std::uint64_t exam = 1; exam <= waiting; ++exam) apply(submission(exam));
  }

  static Event change(EventKind kind, std::uint64_t exam, ExamState state) {
    Event event = event_at(0, kind, {}, exam);
    event.state = state;
    event.hospital = exam <= waiting ? gap : pau;
    return event;
  }
  static Event submission(std::uint64_t exam) {
    return change(EventKind::request_submitted, exam, ExamState::requested);
  }
  static Event acceptance(std::uint64_t exam) {
    return change(EventKind::protocol_assigned, exam, ExamState::protocolled);
  }

  /// @return The events that the subscriber is sent.
  std::vector<Event> apply(Event event) {
    const std::uint64_t before = publisher_.index().value;
    event.index = {before + 1};
    Output output;
    publisher_.apply(batch(before, before + 1, {event}), output.messages);
    return output.messages.empty() ? std::vector<Event>() : output.cover(0).events;
  }
  /// @return The view, or the events after `from`.
  std::vector<Event> subscribe(EstablishmentId hospital = {}, LogIndex from = {}) {
    Output output;
    publisher_.subscribe({{anna, 1}, annas, seeing(hospital), from}, output.messages);
    return from ? output.cover(0).events : output.gap(0).view;
  }

  Publisher publisher_{std::make_unique<actors::RegulatorView>()};
};

TEST_F(RegulatorBacklog, ASubscriberWhoAcceptsWhatItIsSentGetsEveryRequestOnce) {
  std::vector<Event> sent = subscribe();
  EXPECT_EQ(sent.size(), shown);
  for (std::uint64_t exam = 1; exam <= waiting; ++exam) {
    ASSERT_GE(sent.size(), exam);
    ASSERT_EQ(sent[exam - 1].exam, ExamId{exam});
    ASSERT_TRUE(sent[exam - 1].card);
    for (const Event& event : apply(acceptance(exam))) {
      if (event.kind == EventKind::request_submitted) sent.push_back(event);
    }
  }
  EXPECT_EQ(sent.size(), waiting);
}

TEST_F(RegulatorBacklog, OnlyAMoreUrgentRequestIsSentAtOnce) {
  subscribe();
  EXPECT_TRUE(apply(submission(waiting + 1)).empty());
  EXPECT_TRUE(apply(change(EventKind::regulation_overdue, waiting, ExamState::requested)).empty());
  EXPECT_EQ(apply(change(EventKind::regulation_overdue, 1, ExamState::requested)).size(), 1u);
  Event vital = submission(waiting + 2);
  ExamCard card;
  card.flags = ExamFlag::asked_stat;
  vital.card = std::make_shared<const ExamCard>(card);
  EXPECT_EQ(apply(vital).size(), 1u);
  const std::vector<Event> view = subscribe();
  ASSERT_EQ(view.size(), shown);
  EXPECT_EQ(view.back().exam, vital.exam);
}

TEST_F(RegulatorBacklog, ARequestThatIsClaimedByItsNumberComesWithItsCard) {
  subscribe();
  const auto sent = apply(change(EventKind::regulation_claimed, waiting, ExamState::in_regulation));
  ASSERT_EQ(sent.size(), 2u);
  EXPECT_TRUE(sent[0].card);
  EXPECT_EQ(sent[0].state, ExamState::in_regulation);
  EXPECT_EQ(sent[1].kind, EventKind::regulation_claimed);
}

TEST_F(RegulatorBacklog, ASubscriberWhoResumesGetsTheRequestsThatMovedUp) {
  apply(acceptance(1));
  const std::vector<Event> missed = subscribe({}, LogIndex{waiting});
  ASSERT_EQ(missed.size(), 2u);
  EXPECT_EQ(missed[0].exam, ExamId{shown + 1});
  EXPECT_EQ(missed[0].text, "deferred");
}

TEST_F(RegulatorBacklog, AnotherHospitalsAssistantIsNotAffected) {
  EXPECT_TRUE(subscribe(pau).empty());
  EXPECT_EQ(apply(submission(waiting + 1)).size(), 1u);
  EXPECT_TRUE(apply(acceptance(1)).empty());
  EXPECT_EQ(subscribe(pau, LogIndex{waiting}).size(), 1u);
  EXPECT_EQ(subscribe(pau).size(), 1u);
}

TEST_F(RegulatorBacklog, TheNewestAnnouncedExamsAreShown) {
  ExamCard card;
  card.flags = ExamFlag::announced;
  for (std::uint64_t exam = 1; exam <= waiting; ++exam) {
    Event announced = change(EventKind::exam_held, exam, ExamState::held);
    card.received_at = card.received_at + 1_s;
    announced.card = std::make_shared<const ExamCard>(card);
    apply(announced);
  }
  const std::vector<Event> view = subscribe();
  ASSERT_EQ(view.size(), shown);
  EXPECT_EQ(view.back().exam, ExamId{waiting});
}

TEST_F(RegulatorBacklog, WeekOldRequestsDoNotHideANewOne) {
  const FedTime then{1000}, now = then + 24_h * 8;
  const auto dated = [&](Event event, FedTime received_at) {
    auto card = std::make_shared<ExamCard>();
    card->received_at = received_at;
    event.card = card;
    event.at = now;
    event.urgency = Urgency::p2;
    return event;
  };
  for (std::uint64_t exam = 1; exam <= waiting; ++exam)
    apply(dated(change(EventKind::task_opened, exam, ExamState::requested), then));
  apply(dated(submission(waiting + 1), now));
  EXPECT_EQ(subscribe().back().exam, ExamId{waiting + 1});
}

}  // namespace
}  // namespace vigie::subscription
