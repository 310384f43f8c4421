// An exception on the room's thread, while a client's order is completed, costs only that order.
#include <stdexcept>

#include "actors/core/room/refused_orders.hpp"
#include "tests/actors/host/stories.hpp"

namespace vigie::actors::test {
namespace {

TEST(Serving, AnOrderWhoseCompletionThrowsIsRefusedAndShownToTheRegulators) {
  Cluster c;
  Client client(c, p_requester, Role::requester);
  ASSERT_TRUE(client.attach(lyon));
  c.require([&] { return c.host(lyon).room().level() == level_max; });
  auto& settings = const_cast<HostSettings&>(c.host(lyon).settings());
  settings.complete_order = [](const auto&, const auto*, UtcTime, Proposal& proposal) {
    const Submit taken = std::move(std::get<Submit>(proposal.command));
    if (taken.requests.at(0).key.number == "BAD") throw std::out_of_range("substr");
    proposal.command = taken;
  };
  settings.compare_with_twins = [](auto&&...) { throw std::out_of_range("substr"); };

  EXPECT_EQ(client.ask(one("BAD")).code, Errc::bad_value);
  client.repeat(client.last, Claim{});  // as the SDK uses up the number of such a refusal
  EXPECT_EQ(client.ask(one("GOOD")).code, Errc::ok) << "without the comparison of names";
  ASSERT_TRUE(c.agrees());
  EXPECT_EQ(exams_numbered(c.host(bordeaux), "BAD"), 0u);
  const auto listed =
      c.host(bordeaux).room().state().memos_of(room::test::timone, MemoKind::refused_order);
  ASSERT_EQ(listed.size(), 1u);
  EXPECT_EQ(room::listed_refusal(*listed[0])->order, "BAD");
}

}  // namespace
}  // namespace vigie::actors::test
