// Cursors and history, which are the same for every role.
#include "messages/types/base/limits.hpp"
#include "tests/actors/core/subscription/batches.hpp"

namespace vigie::subscription {
namespace {

TEST(Publisher, ANewSubscriberGetsTheView) {
  Publisher publisher(std::make_unique<actors::ReaderView>());
  Output output;
  publisher.apply(batch(0, 1, {}, {anna_with(5)}), output.messages);
  publisher.subscribe({{anna, 1}, annas, seeing(), {}}, output.messages);
  ASSERT_EQ(output.messages.size(), 1u);
  EXPECT_EQ(output.gap(0).to, LogIndex{1});
  ASSERT_EQ(output.gap(0).view.size(), 1u);
  EXPECT_EQ(output.gap(0).view[0].exam, ExamId{5});
}

TEST(Publisher, EventBatchesFollowEachOtherWithoutAGap) {
  Publisher publisher(std::make_unique<actors::ReaderView>());
  Output output;
  publisher.subscribe({{anna, 1}, annas, seeing(), {}}, output.messages);
  output.messages.clear();
  publisher.apply(batch(0, 3, {event_at(2, EventKind::read_offered, annas, 5)}), output.messages);
  publisher.apply(batch(3, 9, {}), output.messages);
  publisher.apply(batch(9, 10, {event_at(10, EventKind::offer_expired, annas, 5)}),
                  output.messages);
  ASSERT_EQ(output.messages.size(), 2u);
  EXPECT_EQ(output.cover(0).from, LogIndex{0});
  EXPECT_EQ(output.cover(0).to, LogIndex{3});
  EXPECT_EQ(output.cover(1).from, LogIndex{3});
  EXPECT_EQ(output.cover(1).to, LogIndex{10});
}

TEST(Publisher, AHeartbeatAdvancesAnIdleCursor) {
  Publisher publisher(std::make_unique<actors::ReaderView>());
  Output output;
  publisher.subscribe({{anna, 1}, annas, seeing(), {}}, output.messages);
  publisher.apply(batch(0, 4, {}), output.messages);
  output.messages.clear();
  publisher.heartbeat(output.messages);
  ASSERT_EQ(output.messages.size(), 1u);
  EXPECT_TRUE(output.cover(0).events.empty());
  EXPECT_EQ(output.cover(0).to, LogIndex{4});
  output.messages.clear();
  publisher.heartbeat(output.messages);
  EXPECT_TRUE(output.messages.empty());
}

TEST(Publisher, ACursorOlderThanTheHistoryGetsAGap) {
  Publisher publisher(std::make_unique<actors::QueueView>());
  Output output;
  std::uint64_t index = 0;
  while (publisher.history().event_count() + 64 <= limits::events_retained_count || index < 2000) {
    std::vector<Event> many(64, event_at(index + 1, EventKind::exam_ready, {}, 1));
    publisher.apply(batch(index, index + 1, std::move(many)), output.messages);
    if (++index > 4000) break;
  }
  publisher.subscribe({{anna, 1}, {}, seeing(), {1}}, output.messages);
  ASSERT_EQ(output.messages.size(), 1u);
  EXPECT_EQ(output.gap(0).to, LogIndex{index});
  output.messages.clear();
  publisher.subscribe({{anna, 1}, {}, seeing(), {index - 1}}, output.messages);
  EXPECT_EQ(output.cover(0).events.size(), 64u);
}

TEST(Publisher, CardsCountAgainstTheHistorysSize) {
  constexpr std::size_t card_bytes = 64 * 1024;
  auto card = std::make_shared<ExamCard>();
  card->priors.assign(card_bytes / 64, std::string(64, '1'));
  Publisher publisher(std::make_unique<actors::QueueView>());
  Output output;
  for (std::uint64_t index = 0; index < 1000; ++index) {
    Event event = event_at(index + 1, EventKind::exam_ready, {}, 1);
    event.card = card;
    publisher.apply(batch(index, index + 1, {event}), output.messages);
  }
  EXPECT_GT(publisher.history().event_count(), 0u);
  EXPECT_LE(publisher.history().event_count(), limits::events_retained_bytes / card_bytes);
}

TEST(Publisher, SendsNothingAfterUnsubscribing) {
  Publisher publisher(std::make_unique<actors::QueueView>());
  Output output;
  publisher.subscribe({{anna, 1}, {}, seeing(), {}}, output.messages);
  publisher.unsubscribe({anna, 1});
  output.messages.clear();
  publisher.apply(batch(0, 1, {event_at(1, EventKind::exam_ready, {}, 1)}), output.messages);
  EXPECT_TRUE(output.messages.empty());
  EXPECT_EQ(publisher.subscriber_count(), 0u);
}

/// A client that goes away at random and comes back with the cursor it kept sees each event exactly
/// once, in order.
TEST(Publisher, ResumingFromACursorSkipsAndRepeatsNothing) {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    std::uint64_t chance = seed;
    const auto random_below = [&chance](std::uint64_t below) {
      chance = chance * 6364136223846793005ull + 1442695040888963407ull;
      return (chance >> 33) % below;
    };
    Publisher publisher(std::make_unique<actors::ReaderView>());
    std::vector<std::uint64_t> sent, seen;
    std::uint64_t index = 1, cursor = 0;  // a cursor of 0 asks for "from now"
    bool here = false;
    ClientMessages ignored_messages;
    publisher.apply(batch(0, 1, {}), ignored_messages);
    for (int step = 0; step < 200; ++step) {
      ClientMessages out;
      const std::uint64_t what = random_below(10);
      if (what < 6) {
        const std::uint64_t to = index + 1 + random_below(4);
        std::vector<Event> events;
        for (std::uint64_t i = index + 1; i <= to; ++i) {
          const bool mine = random_below(2) == 0;
          events.push_back(event_at(i, EventKind::images_added, mine ? annas : bens, i));
          if (mine && cursor > 0) sent.push_back(i);
        }
        publisher.apply(batch(index, to, std::move(events)), out);
        index = to;
      } else if (what < 7 && here) {
        publisher.unsubscribe({anna, 1});
        here = false;
      } else if (what < 9 && !here) {
        publisher.subscribe({{anna, 1}, annas, seeing(), {cursor}}, out);
        here = true;
      } else {
        publisher.heartbeat(out);
      }
      for (const auto& [connection, message] : out) {
        if (const auto* gap = std::get_if<Gap>(&message)) {
          ASSERT_EQ(cursor, 0u) << "seed " << seed;  // only at the very beginning
          cursor = gap->to.value;
          continue;
        }
        const auto& cover = std::get<Cover>(message);
        ASSERT_EQ(cover.from, LogIndex{cursor}) << "seed " << seed;
        for (const Event& event : cover.events) seen.push_back(event.index.value);
        cursor = cover.to.value;
      }
    }
    ClientMessages last;
    if (!here) publisher.subscribe({{anna, 1}, annas, seeing(), {cursor}}, last);
    for (const auto& [connection, message] : last) {
      if (const auto* cover = std::get_if<Cover>(&message)) {
        for (const Event& event : cover->events) seen.push_back(event.index.value);
      }
    }
    EXPECT_EQ(seen, sent) << "seed " << seed;
  }
}

TEST(Publisher, AFreshViewAtASubscribersOwnIndexIsCompleteToo) {
  Publisher publisher(std::make_unique<actors::ReaderView>());
  Output output;
  publisher.restore({{{anna, 1}, annas, seeing(), {5}}}, *fresh(5, {}), output.messages);
  publisher.apply(fresh(5, {}, {anna_with(6)}), output.messages);  // as after a clock correction
  ASSERT_EQ(output.messages.size(), 2u);
  EXPECT_LT(output.gap(1).from, output.gap(1).to);
}

TEST(Publisher, RestoredSubscribersGetAGapThatAClientTakesAsComplete) {
  for (const std::uint64_t cursor : {0u, 3u, 5u}) {
    Publisher publisher(std::make_unique<actors::ReaderView>());
    Output output;
    publisher.restore({{{anna, 1}, annas, seeing(), {cursor}}}, *fresh(5, {}, {anna_with(6)}),
                      output.messages);
    ASSERT_EQ(output.messages.size(), 1u);
    EXPECT_GT(output.gap(0).from, LogIndex{0}) << "it counts as a gap, not as a first view";
    EXPECT_LT(output.gap(0).from, output.gap(0).to) << "not the first part of a longer view";
    EXPECT_EQ(output.gap(0).to, LogIndex{5});
    ASSERT_EQ(output.gap(0).view.size(), 1u);
    publisher.apply(batch(5, 6, {event_at(6, EventKind::offer_expired, annas, 6)}),
                    output.messages);
    EXPECT_EQ(output.cover(1).from, LogIndex{5});
    EXPECT_EQ(output.cover(1).events.size(), 1u);
  }
}

}  // namespace
}  // namespace vigie::subscription
