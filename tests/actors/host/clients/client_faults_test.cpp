// Faults that a client reports, and exceptions while the node completes a client's order.
#include <stdexcept>

#include "actors/core/room/rules/refused_orders.hpp"
#include "messages/replies/incidents.hpp"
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

class FaultReports : public testing::Test {
 protected:
  FaultReports() {
    c.elect();
    c.require([&] { return c.host(lyon).room().level() == level_max; });
  }
  QueryReply ask(SiteId site, PersonId person, QueryKind kind, const std::string& argument = {}) {
    c.say(site, ++connection, person, Query{1, kind, argument, {}, true});
    c.require([&] { return !c.heard<QueryReply>(connection).empty(); });
    return c.heard<QueryReply>(connection).back().second;
  }
  Errc report(PersonId person, const replies::FaultReport& fault) {
    return ask(lyon, person, QueryKind::fault, replies::json_text(fault)).code;
  }
  /// What a regulator of another centre sees after `time`.
  replies::Incidents incidents(Millis time = 3_s) {
    c.run(time);
    return replies::parse<replies::Incidents>(ask(bordeaux, p_regulator, QueryKind::incidents).json)
        .value();
  }

  Cluster c;
  Connection connection = 1000;
};

TEST_F(FaultReports, OnlyABoardOrAGatewayReportsItsHealth) {
  const std::vector<replies::HealthFinding> findings{{"pacs_silent", "south"}};
  EXPECT_EQ(report(p_regulator, {.health = findings}), Errc::unauthorised);
  EXPECT_TRUE(incidents().findings.empty());
}

TEST_F(FaultReports, ANodesFindingReachesTheOtherCentresAndEnds) {
  c.host(lyon).on_peer_refused(c.now(), PublicKey{0xFE, 0xFE, 0xFE});
  const auto findings = incidents(15_s).findings;
  ASSERT_EQ(findings.size(), 1u);
  EXPECT_EQ(findings[0].kind + ' ' + findings[0].centre, "peer_refused lyon");
  EXPECT_TRUE(incidents(2_min).findings.empty());
}

TEST_F(FaultReports, AFailedFormReachesTheRegulatorsWhateverItsNumber) {
  for (const std::string& number :
       {std::string("A1"), std::string("A\n2"), std::string(999, '3')}) {
    EXPECT_EQ(report(p_requester, {.hospital = room::test::timone, .order = number}), Errc::ok);
  }
  const auto refused = incidents().refused;
  EXPECT_EQ(refused.size(), 3u);
  EXPECT_EQ(std::ranges::count(refused, "A1", &replies::RefusedMessage::order), 1);
  for (const auto& row : refused) EXPECT_EQ(row.reason, failed_order_reason);
}

TEST_F(FaultReports, ALoopCannotFillItsHospitalsList) {
  for (int number = 0; number < 40; ++number)
    report(p_requester, {.hospital = room::test::timone, .order = std::to_string(number)});
  const auto refused = incidents().refused;
  EXPECT_EQ(refused.size(), ClientFaults::listed_per_hour_max + 1);
  EXPECT_EQ(std::ranges::count(refused, "39", &replies::RefusedMessage::order), 1);
}

TEST_F(FaultReports, AFormThatFailsAgainAfterADismissalIsListedAgain) {
  Client regulator(c, p_regulator, Role::regulator);
  ASSERT_TRUE(regulator.attach(lyon));
  for (int attempt = 0; attempt < 2; ++attempt) {
    report(p_requester, {.hospital = room::test::timone});
    EXPECT_EQ(incidents().refused.size(), 1u);
    regulator.ask(ClearRefusedOrders{room::test::timone, 0, c.host(lyon).room().applied()});
    EXPECT_TRUE(incidents().refused.empty());
  }
}

TEST_F(FaultReports, OnlyAPersonWhoMayOrderForTheHospitalCanReportItsForm) {
  EXPECT_EQ(report(p_requester, {.hospital = room::test::edouard}), Errc::unauthorised);
  EXPECT_EQ(report(p_support, {.hospital = room::test::timone}), Errc::unauthorised);
  EXPECT_EQ(report(p_regulator, {.hospital = {9999}}), Errc::unknown_establishment);
  for (const char* argument : {"", "{", "[]", "{}", R"({"hospital": "timone"})"})
    EXPECT_EQ(ask(lyon, p_regulator, QueryKind::fault, argument).code, Errc::bad_value) << argument;
  EXPECT_TRUE(incidents().refused.empty());
}

TEST_F(FaultReports, AKeyThatABoardSlowsIsListedForAMinute) {
  EXPECT_EQ(report(p_requester, {.slowed = true}), Errc::ok);
  const auto slowed = incidents().slowed;
  ASSERT_EQ(slowed.size(), 1u);
  EXPECT_EQ(slowed[0].key, directory().key_with(key_of(p_requester))->id);
  EXPECT_TRUE(incidents(SlowedSenders::listed_for).slowed.empty());
}

}  // namespace
}  // namespace vigie::actors::test
