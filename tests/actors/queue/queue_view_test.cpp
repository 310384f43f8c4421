// What the queue actor sends, without the actor.
#include "tests/actors/core/subscription/batches.hpp"

namespace vigie::subscription {
namespace {

TEST(QueueView, SendsAHospitalOnlyItsOwnExams) {
  constexpr EstablishmentId gap{301}, pau{302};
  const auto of = [](EstablishmentId hospital, std::uint64_t index) {
    Event event = event_at(index, EventKind::exam_ready, {}, index);
    event.hospital = hospital;
    return event;
  };
  Publisher publisher(std::make_unique<actors::QueueView>());
  Output output;
  publisher.subscribe({{anna, 1}, {}, seeing(gap), {}}, output.messages);
  publisher.subscribe({{ben, 1}, {}, seeing(), {}}, output.messages);
  output.messages.clear();
  publisher.apply(batch(0, 3, {of(gap, 1), of(pau, 2), event_at(3, EventKind::duty_taken, {}, 0)}),
                  output.messages);
  publisher.apply(batch(3, 4, {of(pau, 4)}), output.messages);
  ASSERT_EQ(output.messages.size(), 3u) << "nothing to say to anna of the second";
  ASSERT_EQ(output.cover(0).events.size(), 1u);
  EXPECT_EQ(output.cover(0).events[0].exam, ExamId{1});
  EXPECT_EQ(output.cover(1).events.size(), 3u);
  output.messages.clear();
  publisher.subscribe({{anna, 1}, {}, seeing(pau), {1}}, output.messages);
  ASSERT_EQ(output.cover(0).events.size(), 2u) << "resumed, the same";
  EXPECT_EQ(output.cover(0).events[0].exam, ExamId{2});
  output.messages.clear();
  publisher.apply(batch(4, 5, {of(gap, 5)}), output.messages);
  publisher.heartbeat(output.messages);
  ASSERT_EQ(output.messages.size(), 2u);
  EXPECT_TRUE(output.cover(1).events.empty()) << "its cursor moves on";
  EXPECT_EQ(output.cover(1).to, LogIndex{5});
}

TEST(QueueView, ShowsTheOpenExams) {
  Publisher publisher(std::make_unique<actors::QueueView>());
  Output output;
  Event reads = event_at(2, EventKind::read_accepted, annas, 5);
  reads.state = ExamState::reading;
  Event over = event_at(3, EventKind::exam_delivered, {}, 6);
  over.state = ExamState::delivered;
  publisher.apply(fresh(1, {event_at(1, EventKind::request_submitted, {}, 5),
                            event_at(1, EventKind::request_submitted, {}, 6)}),
                  output.messages);
  publisher.apply(batch(1, 3, {reads, over}), output.messages);
  publisher.subscribe({{anna, 1}, annas, seeing(), {}}, output.messages);
  ASSERT_EQ(output.gap(0).view.size(), 1u);
  EXPECT_EQ(output.gap(0).view[0].kind, EventKind::request_submitted);
  EXPECT_EQ(output.gap(0).view[0].exam, ExamId{5});
  EXPECT_EQ(output.gap(0).view[0].state, ExamState::reading);
  publisher.subscribe({{anna, 2}, {}, seeing(), {}}, output.messages);
  EXPECT_TRUE(output.gap(1).view.empty()) << "it names no session";
}

}  // namespace
}  // namespace vigie::subscription
