// What the reader actor sends, without the actor.
#include "messages/types/protocol/assignment_events.hpp"
#include "tests/actors/core/subscription/batches.hpp"

namespace vigie::subscription {
namespace {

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

TEST(ReaderView, SendsTheStateAtEachChangeAndWhenASubscriptionResumes) {
  Publisher publisher(std::make_unique<actors::ReaderView>());
  Output output;
  publisher.subscribe({{anna, 1}, annas, seeing(), {}}, output.messages);
  publisher.subscribe({{ben, 1}, bens, seeing(), {}}, output.messages);
  output.messages.clear();
  publisher.apply(batch(0, 1, {}, {anna_with(5)}), output.messages);
  publisher.apply(batch(1, 2, {}, {anna_with(5)}), output.messages);
  publisher.subscribe({{anna, 1}, annas, seeing(), {2}}, output.messages);
  publisher.apply(batch(2, 3, {}, {anna_with(0)}), output.messages);
  ASSERT_EQ(output.messages.size(), 3u);
  EXPECT_EQ(output.cover(0).reader, anna_with(5));
  EXPECT_EQ(output.cover(1).reader, anna_with(5));
  EXPECT_EQ(output.cover(2).reader, anna_with(0));
  EXPECT_EQ(publisher.take_showings().size(), 2u) << "each card is audited";
}

TEST(ReaderView, WithholdsTheRequestFromAPersonWhoMayNoLongerRead) {
  Publisher publisher(std::make_unique<actors::ReaderView>());
  Output output;
  publisher.apply(batch(0, 1, {}, {anna_with(5)}), output.messages);
  publisher.subscribe({{anna, 1}, annas, Viewer{}, {}}, output.messages);
  publisher.subscribe({{anna, 1}, annas, Viewer{}, {1}}, output.messages);
  EXPECT_EQ(output.gap(0).reader->card->side, Side::none);
  EXPECT_EQ(output.cover(1).reader->card->side, Side::none);
}

// A screen that goes on showing what another reads by now is a second holder.
TEST(ReaderView, SendsEveryEventThatTakesAnExamAway) {
  for (std::size_t i = 1; i < event_kind_count; ++i) {
    const auto kind = static_cast<EventKind>(i);
    if (!is_taken_away(kind)) continue;
    Publisher publisher(std::make_unique<actors::ReaderView>());
    Output output;
    publisher.subscribe({{anna, 1}, annas, seeing(), {}}, output.messages);
    publisher.apply(batch(0, 1, {}, {anna_with(5)}), output.messages);
    output.messages.clear();
    publisher.apply(batch(1, 2, {event_at(2, kind, annas, 5)}, {anna_with(0)}), output.messages);
    ASSERT_EQ(output.messages.size(), 1u) << name_of(kind);
    EXPECT_EQ(output.cover(0).events.size(), 1u) << name_of(kind);
    publisher.subscribe({{anna, 2}, annas, seeing(), {}}, output.messages);
    EXPECT_TRUE(output.gap(1).view.empty()) << name_of(kind);
  }
}

TEST(ReaderView, ShowsTheReadersMode) {
  Publisher publisher(std::make_unique<actors::ReaderView>());
  Output output;
  ReaderState away = anna_with(0);
  away.mode = ReaderMode::away;
  publisher.apply(batch(0, 1, {}, {away}), output.messages);
  publisher.subscribe({{anna, 1}, annas, seeing(), {}}, output.messages);
  EXPECT_EQ(output.gap(0).mode, ReaderMode::away);
  EXPECT_TRUE(output.gap(0).view.empty()) << "nothing is in hand";
}

TEST(ReaderView, AnOpenOfferGetsHeartbeatsEvenWhenIdle) {
  Publisher publisher(std::make_unique<actors::ReaderView>());
  Output output;
  publisher.subscribe({{anna, 1}, annas, seeing(), {}}, output.messages);
  publisher.subscribe({{ben, 1}, bens, seeing(), {}}, output.messages);
  publisher.apply(batch(0, 1, {}, {anna_with(5)}), output.messages);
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

}  // namespace
}  // namespace vigie::subscription
