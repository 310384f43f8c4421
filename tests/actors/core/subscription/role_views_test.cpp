// What the reader, regulator and queue actors send, without the actors.
#include "messages/types/assignment_events.hpp"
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
  EXPECT_TRUE(output.gap(1).view.empty()) << "a client of the first release";
}

TEST(ReaderView, SendsOnlyTheEventsOfTheReadersSession) {
  Publisher publisher(std::make_unique<actors::ReaderView>());
  Output output;
  publisher.subscribe({{anna, 1}, annas, seeing(), {}}, output.messages);
  publisher.subscribe({{ben, 1}, bens, seeing(), {}}, output.messages);
  output.messages.clear();
  publisher.apply(batch(0, 2,
                        {event_at(1, EventKind::read_offered, annas, 5),
                         event_at(2, EventKind::exam_ready, {}, 6)}),
                  output.messages);
  ASSERT_EQ(output.messages.size(), 1u);
  EXPECT_EQ(output.messages[0].first, anna);
  ASSERT_EQ(output.cover(0).events.size(), 1u);
  EXPECT_EQ(output.cover(0).events[0].exam, ExamId{5});
}

TEST(ReaderView, DropsASignedExam) {
  Publisher publisher(std::make_unique<actors::ReaderView>());
  Output output;
  publisher.apply(batch(0, 2,
                        {event_at(1, EventKind::read_offered, annas, 5),
                         event_at(2, EventKind::report_validated, annas, 5)}),
                  output.messages);
  publisher.subscribe({{anna, 1}, annas, seeing(), {}}, output.messages);
  EXPECT_TRUE(output.gap(0).view.empty());
}

// A screen that goes on showing what another reads by now is a second holder.
TEST(ReaderView, SendsEveryEventThatTakesAnExamAway) {
  for (std::size_t i = 1; i < event_kind_count; ++i) {
    const auto kind = static_cast<EventKind>(i);
    if (!is_taken_away(kind)) continue;
    Publisher publisher(std::make_unique<actors::ReaderView>());
    Output output;
    publisher.subscribe({{anna, 1}, annas, seeing(), {}}, output.messages);
    publisher.apply(batch(0, 1, {event_at(1, EventKind::read_offered, annas, 5)}), output.messages);
    output.messages.clear();
    publisher.apply(batch(1, 2, {event_at(2, kind, annas, 5)}), output.messages);
    ASSERT_EQ(output.messages.size(), 1u) << name_of(kind);
    EXPECT_EQ(output.cover(0).events.size(), 1u) << name_of(kind);
    publisher.subscribe({{anna, 2}, annas, seeing(), {}}, output.messages);
    EXPECT_TRUE(output.gap(1).view.empty()) << name_of(kind);
  }
}

TEST(ReaderView, ShowsTheReadersMode) {
  Publisher publisher(std::make_unique<actors::ReaderView>());
  Output output;
  Event away = event_at(1, EventKind::reader_changed, annas, 0);
  away.mode = ReaderMode::away;
  publisher.apply(batch(0, 1, {away}), output.messages);
  publisher.subscribe({{anna, 1}, annas, seeing(), {}}, output.messages);
  EXPECT_EQ(output.gap(0).mode, ReaderMode::away);
  EXPECT_TRUE(output.gap(0).view.empty()) << "nothing is in hand";
}

TEST(ReaderView, AnOpenOfferGetsHeartbeatsEvenWhenIdle) {
  Publisher publisher(std::make_unique<actors::ReaderView>());
  Output output;
  publisher.subscribe({{anna, 1}, annas, seeing(), {}}, output.messages);
  publisher.subscribe({{ben, 1}, bens, seeing(), {}}, output.messages);
  publisher.apply(batch(0, 1, {event_at(1, EventKind::read_offered, annas, 5)}), output.messages);
  publisher.heartbeat(output.messages);
  output.messages.clear();
  publisher.heartbeat(output.messages);
  ASSERT_EQ(output.messages.size(), 1u);
  EXPECT_EQ(output.messages[0].first, anna);
  EXPECT_EQ(output.cover(0).from, output.cover(0).to);
}

TEST(ReaderView, ASubscriberWithoutASessionGetsNoReadersEvents) {
  Publisher publisher(std::make_unique<actors::ReaderView>());
  Output output;
  publisher.subscribe({{anna, 1}, {}, seeing(), {}}, output.messages);
  output.messages.clear();
  publisher.apply(batch(0, 1, {event_at(1, EventKind::read_offered, bens, 5)}), output.messages);
  EXPECT_TRUE(output.messages.empty());
}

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

}  // namespace
}  // namespace vigie::subscription
