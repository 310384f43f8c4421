// Reports that are signed where nobody leads: kept on the node's disk, filed when somebody does.
#include "actors/host/clients/store_and_forward.hpp"

#include <gtest/gtest.h>

#include "tests/actors/host/stories.hpp"

namespace vigie::actors::test {
namespace {

TEST(StoreAndForward, AReportSignedWithoutALeaderIsForwardedAfterARestart) {
  Cluster c;
  c.elect();
  const SiteId alone = c.follower();
  Client anne(c, p_anne, Role::reader, bordeaux);
  ASSERT_TRUE(anne.attach(alone));
  c.cut(alone);
  const RequestNo request = anne.send(Sign{{77}, {}, {9}, "normal"});
  c.require([&] { return !anne.answers(request).empty(); });
  EXPECT_EQ(anne.answers(request).front().code, Errc::kept);
  c.say(alone, 5, p_anne, Query{1, QueryKind::kept, {}, {}, false});
  c.run(100_ms);
  ASSERT_EQ(c.heard<QueryReply>(5).size(), 1u);
  EXPECT_NE(c.heard<QueryReply>(5).front().second.json.find("\"report\":\"9\""), std::string::npos);

  c.kill(alone);
  c.start(alone);
  EXPECT_EQ(c.host(alone).kept_reports().size(), 1u);
  c.heal(alone);
  c.require([&] { return c.host(alone).kept_reports().empty(); });
  EXPECT_TRUE(c.agrees());
  for (const SiteId site : three_sites) {
    EXPECT_TRUE(c.host(site).room().state().parked().find(ReportId{9}));
  }
}

TEST(StoreAndForward, ACommittedReportIsNotStoredLocally) {
  Cluster c;
  c.elect();
  Client anne(c, p_anne, Role::reader, bordeaux);
  ASSERT_TRUE(anne.attach(c.follower()));
  EXPECT_EQ(anne.ask(Sign{{77}, {}, {9}, "normal"}).code, Errc::unknown_exam);
  c.run(3_s);
  EXPECT_TRUE(c.host(anne.door).kept_reports().empty());
}

TEST(StoreAndForward, OnlyAReadersReportIsStored) {
  Cluster c;
  c.elect();
  const SiteId alone = c.follower();
  Client head(c, p_head, Role::duty_head, bordeaux);
  ASSERT_TRUE(head.attach(alone));
  c.cut(alone);
  head.send(ReviseReport{{77}, {9}, ReportKind::withdrawal, "another patient's"});
  c.run(3_s);
  EXPECT_TRUE(c.host(alone).kept_reports().empty()) << "a reader's text would be made of it";
}

TEST(StoreAndForward, AReportResubmittedElsewhereIsNotForwarded) {
  Cluster c;
  c.elect();
  const SiteId alone = c.follower();
  Client anne(c, p_anne, Role::reader, bordeaux);
  ASSERT_TRUE(anne.attach(alone));
  const auto local_answers = c.local(c.leader(), one("A"));
  c.require([&] { return !local_answers->empty(); });
  const Sign text{local_answers->front().exam, {}, {9}, "normal"};
  c.cut(alone);
  const RequestNo request = anne.send(text);
  c.require([&] { return !anne.answers(request).empty(); });
  ASSERT_EQ(c.host(alone).kept_reports().size(), 1u);
  c.kill(alone);  // and it stays down for long
  Client elsewhere(c, p_anne, Role::reader, bordeaux);
  elsewhere.session = anne.session;
  elsewhere.incarnation = anne.incarnation;
  ASSERT_TRUE(elsewhere.attach(c.leader()));
  EXPECT_EQ(elsewhere.ask(text).code, Errc::stale);
  c.heal(alone);
  c.start(alone);
  c.require([&] { return c.host(alone).kept_reports().empty(); });
  EXPECT_TRUE(c.agrees());
}

TEST(StoreAndForward, FilesWhatIsSignedBeforeWhatWasPreliminary) {
  StoredReports stored("");
  const auto keep = [&](std::uint64_t id, auto report) {
    report.report = {id};
    ASSERT_TRUE(stored.keep({p_anne, FedTime{static_cast<std::int64_t>(id)}, std::move(report)}));
  };
  keep(1, Preliminary{{7}, {}, {}, "first look"});
  keep(2, Preliminary{{7}, {}, {}, "second look"});
  keep(3, Sign{{7}, {}, {}, "normal"});
  keep(4, ReviseReport{{7}, {}, ReportKind::addendum, "and the chest"});
  std::vector<std::uint64_t> order;
  for (const FileReport& report : stored.in_forwarding_order())
    order.push_back(report_of(report).value);
  EXPECT_EQ(order, (std::vector<std::uint64_t>{3, 4, 2, 1}));
}

/// Anne sits at a centre that is cut off.
class KeepingAlone : public ::testing::Test {
 protected:
  void SetUp() override {
    c_.elect();
    alone_ = c_.follower();
    ASSERT_TRUE(anne_.attach(alone_));
    c_.cut(alone_);
  }
  Errc answer_to(RequestNo request) {
    c_.require([&] { return !anne_.answers(request).empty(); });
    const auto all = anne_.answers(request);
    return all.empty() ? Errc::ok : all.front().code;
  }
  std::string storage_notices() {
    c_.say(alone_, 5, p_anne, Query{++asked_, QueryKind::kept, {}, {}, false});
    c_.run(10_ms);
    const auto replies = c_.heard<QueryReply>(5);
    return replies.empty() ? "" : replies.back().second.json;
  }

  Cluster c_;
  SiteId alone_;
  Client anne_{c_, p_anne, Role::reader, bordeaux};
  const Sign text_{{77}, {}, {9}, "normal"};
  std::uint64_t asked_ = 0;
};

TEST_F(KeepingAlone, TheNoticeIsSentOnceAndARetryIsRedirected) {
  EXPECT_EQ(answer_to(anne_.send(text_)), Errc::kept);
  EXPECT_EQ(answer_to(anne_.send(text_)), Errc::no_leader);
  EXPECT_EQ(c_.host(alone_).kept_reports().size(), 1u);
}

TEST_F(KeepingAlone, TheNoticeIsRepeatedOnANewConnection) {
  const RequestNo request = anne_.send(text_);
  EXPECT_EQ(answer_to(request), Errc::kept);
  for (const Connection later : {7001u, 7002u}) {
    anne_.connection = later;
    const BootTime asked = c_.now().boot;
    anne_.repeat(request, text_);
    EXPECT_EQ(answer_to(request), Errc::kept);
    EXPECT_LE(c_.now().boot - asked, 2_s);
  }
  EXPECT_EQ(c_.host(alone_).kept_reports().size(), 1u);
}

TEST_F(KeepingAlone, ARestartedClientGetsItsStateOnlyAfterTheSignatureIsForwarded) {
  ASSERT_EQ(answer_to(anne_.send(text_)), Errc::kept);
  c_.heal(alone_);
  c_.require([&] { return c_.host(alone_).replica().leader() == c_.leader(); });
  ASSERT_TRUE(anne_.attach(alone_));
  const auto subscribes = [&] {
    c_.say(alone_, anne_.connection, p_anne, Subscribe{1, Desk::reader, anne_.session, {}});
    c_.run(10_ms);
    return !c_.at(alone_).subscribed.empty();
  };
  ASSERT_EQ(c_.host(alone_).kept_reports().size(), 1u) << "the login has overtaken the report";
  ASSERT_FALSE(subscribes());
  EXPECT_EQ(c_.heard<Complaint>(anne_.connection).at(0).second.code, Errc::busy);
  c_.require([&] { return c_.host(alone_).kept_reports().empty(); });
  EXPECT_TRUE(subscribes());
}

TEST_F(KeepingAlone, WhatElseWaitsIsAnsweredAtOnce) {
  c_.run(6_s);  // an election would be over
  const BootTime asked = c_.now().boot;
  EXPECT_EQ(answer_to(anne_.send(SetReader{})), Errc::no_leader);
  EXPECT_LE(c_.now().boot - asked, 1500_ms);
}

TEST_F(KeepingAlone, StorageIsNotConfirmedBeforeTheSync) {
  c_.at(alone_).disk_held = true;
  const RequestNo request = anne_.send(text_);
  c_.run(3_s);
  EXPECT_TRUE(anne_.answers(request).empty());
  EXPECT_EQ(storage_notices().find("\"report\""), std::string::npos);
  c_.at(alone_).disk_held = false;
  EXPECT_EQ(answer_to(request), Errc::kept);
  EXPECT_NE(storage_notices().find("\"report\":\"9\""), std::string::npos);
}

/// Applying its next entry has ended that node three times.
void halt(Cluster& c, SiteId site) {
  const LogIndex next_one = next(c.host(site).replica().last_index());
  c.kill(site);
  Node& node = c.at(site);
  for (std::uint64_t end = 0; end < ends_max; ++end) {
    static_cast<void>(count_end(node.black_box, node.build, {}));
    begin_entry(node.black_box, next_one);
  }
  c.start(site);
  c.require([&] { return c.host(site).room().applied() == previous(next_one); });
}

TEST(StoreAndForward, AReportSignedWhileApplyIsHaltedIsForwardedLater) {
  Cluster c;
  c.elect();
  const SiteId sick = c.follower();
  Client anne(c, p_anne, Role::reader, bordeaux);
  ASSERT_TRUE(anne.attach(sick));
  c.run(3_s);
  halt(c, sick);
  ASSERT_TRUE(c.host(sick).node().halting.is_halted());
  EXPECT_EQ(anne.ask(SetReader{}).code, Errc::apply_halted);
  const Sign text{{77}, {}, {9}, "normal"};
  EXPECT_EQ(anne.ask(text).code, Errc::kept);
  EXPECT_EQ(anne.ask(text).code, Errc::apply_halted) << "they look for another centre";
  c.run(5_s);
  EXPECT_EQ(c.host(sick).kept_reports().size(), 1u);
  EXPECT_FALSE(c.host(c.leader()).room().state().parked().find(ReportId{9}));

  c.kill(sick);
  c.at(sick).build = 2;
  c.start(sick);
  c.require([&] { return c.host(sick).kept_reports().empty(); });
  EXPECT_TRUE(c.agrees());
  EXPECT_TRUE(c.host(c.leader()).room().state().parked().find(ReportId{9}));
}

/// A console that begins anew while its person's session lives, and asks until somebody leads.
TEST(StoreAndForward, WhoAsksForTheirSessionAgainAndAgainTakesItOnce) {
  Cluster c;
  c.elect();
  const SiteId alone = c.follower();
  Client anne(c, p_anne, Role::reader, bordeaux);
  ASSERT_TRUE(anne.attach(alone));
  c.cut(alone);
  c.run(10_s);
  Client reconnected(c, p_anne, Role::reader, bordeaux);
  reconnected.session = {999};
  for (int i = 0; i < 3; ++i) {
    EXPECT_FALSE(reconnected.attach(alone, 500_ms));
    reconnected.incarnation = {};
  }
  c.heal(alone);
  c.run(3_s);
  ASSERT_TRUE(reconnected.attach(alone));
  c.run(3_s);
  const room::Session* session = c.host(alone).room().state().sessions().find(anne.session);
  ASSERT_TRUE(session);
  EXPECT_EQ(session->incarnation, Incarnation{3}) << "once, by another name";
}

}  // namespace
}  // namespace vigie::actors::test
