// What subscribers get and pay while thousands of requests wait.
#include "actors/core/subscription/publisher.hpp"
#include "actors/host/clients/event_batches.hpp"
#include "actors/host/clients/subscriptions.hpp"
#include "actors/regulator/regulator_view.hpp"
#include "tests/actors/host/part_rig.hpp"

namespace vigie::actors::test {
namespace {

class LongQueue : public testing::Test, public PartRig {
 protected:
  LongQueue() {
    night.is_checked = false;
    night.regulator();
    in_shell([&] { publish(batches.fresh()); });
  }
  static Directory with_regulation() {
    Directory regulated = directory();
    regulated.agreements = room::test::three_centres().agreements;
    return regulated;
  }
  void publish(AppliedBatchPtr batch) override { regulators.apply(batch, sent); }
  void in_shell(const std::function<void()>& work) {
    std::swap(shell.room, night.room);
    work();
    std::swap(shell.room, night.room);
  }
  void publish_events() {
    room::Effects effects;
    effects.events = std::exchange(night.events, {});
    in_shell([&] { batches.publish(regulators.index(), effects); });
  }
  void submit(std::size_t count) {
    for (std::size_t n = 0; n < count; ++n) night.submit(std::to_string(n));
  }

  room::test::Night night{with_regulation()};
  Halting halting{shell};
  EventBatches batches{shell, halting};
  subscription::Publisher regulators{std::make_unique<RegulatorView>()};
  subscription::ClientMessages sent;
};

TEST_F(LongQueue, TheViewKeepsNoCardButSendsEachRequestWithItsOwn) {
  constexpr std::size_t count = room::State::short_queue + 50;
  submit(count);
  const std::weak_ptr<const ExamCard> last = night.events.back().card;
  ASSERT_FALSE(last.expired());
  night.out = {};
  publish_events();
  EXPECT_TRUE(last.expired());

  Viewer viewer;
  viewer.of_hospital = viewer.of_others = Disclosure::clinical;
  regulators.subscribe({{1, 1}, {}, viewer, {}}, sent);
  std::vector<Event> requests = std::get<Gap>(sent.back().second).view;
  for (std::size_t n = 0; n < count; ++n) {
    const ExamCard card = *requests.at(n).card;
    ASSERT_EQ(card.exam, requests[n].exam);
    ASSERT_EQ(card.sealed, "sealed " + std::to_string(n));
    ASSERT_EQ(card.received_at, night.room.state().exams().find(card.exam)->received_at);
    night.accepted(card.exam);
    publish_events();
    for (const Event& event : std::get<Cover>(sent.back().second).events) {
      if (event.kind == EventKind::request_submitted) requests.push_back(event);
    }
  }
  EXPECT_EQ(requests.size(), count);
}

TEST_F(LongQueue, AViewOfAllExamsIsChargedByItsSize) {
  submit(20'000);
  in_shell([&] {
    Subscriptions subscriptions(shell);
    for (std::uint32_t number = 1; number <= 16; ++number) {
      subscriptions.subscribe(now, 4, key_of(p_regulator), {number, Desk::all, {}, {}});
    }
    EXPECT_EQ(subscribed.size(), 3u);
    pass(1_s);
    subscriptions.work(now);
    EXPECT_EQ(subscribed.size(), 4u);
  });
}

}  // namespace
}  // namespace vigie::actors::test
