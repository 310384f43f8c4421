// What a node tells of who is in contact: to its clients that it has lost the majority, to the room
// that a reader's connection is lost; and what can be read that is surely fresh.
#include <gtest/gtest.h>

#include "tests/actors/host/stories.hpp"

namespace vigie::actors::test {
namespace {

constexpr Connection screen = 40;

/// A client that has said Hello, and nothing else.
void greet(Cluster& c, SiteId entry_node, Connection connection = screen) {
  c.say(entry_node, connection, p_anne, Hello{"test", 1, 1, "screen"});
  c.require([&] { return !c.heard<Welcome>(connection).empty(); });
}

/// And every node applies what this release knows.
void settle(Cluster& c) {
  c.elect();
  c.require([&] {
    return std::all_of(three_sites.begin(), three_sites.end(),
                       [&](SiteId site) { return c.host(site).room().level() == level_max; });
  });
}

TEST(ClientPresence, ClientsAreNotifiedWhenTheirCentreIsCutOffAndBack) {
  Cluster c;
  settle(c);
  const SiteId alone = c.follower();
  greet(c, alone);
  c.run(5_s);
  EXPECT_TRUE(c.heard<CentreNews>(screen).empty()) << "all is well";
  const BootTime cut = c.now().boot;
  c.cut(alone);
  c.require([&] { return !c.heard<CentreNews>(screen).empty(); });
  const auto [news_receipt, news] = c.heard<CentreNews>(screen).front();
  EXPECT_LE(news_receipt.at - cut, 5_s);
  EXPECT_FALSE(news.has_leader);
  EXPECT_TRUE(news.since);
  greet(c, alone, screen + 1);
  EXPECT_EQ(c.heard<CentreNews>(screen + 1).size(), 1u) << "who comes now too";
  c.heal(alone);
  c.require([&] { return c.heard<CentreNews>(screen).size() == 2; });
  EXPECT_TRUE(c.heard<CentreNews>(screen).back().second.has_leader);
}

TEST(ClientPresence, AStoppingNodeNotifiesAllClients) {
  Cluster c;
  settle(c);
  greet(c, lyon);
  c.host(lyon).stop();
  EXPECT_EQ(c.heard<Welcome>(screen).back().second.mode, NodeMode::stopping);
}

TEST(ClientPresence, ARevokedClientIsNotifiedAndRefusedAtEveryCentre) {
  Cluster c;
  settle(c);
  for (const SiteId site : three_sites) greet(c, site, screen + site.value);
  Directory d = c.host(lyon).directory();
  ++d.version;
  for (Key& key : d.keys) key.revoked |= key.person == p_anne;
  c.local(c.leader(), ApplyDirectory{d});
  for (const SiteId site : three_sites) {
    const Connection connection = screen + site.value;
    c.require([&] { return !c.heard<Complaint>(connection).empty(); }, 5_s);
    EXPECT_EQ(c.heard<Complaint>(connection)[0].second.code, Errc::unknown_key);
    c.say(site, connection, p_anne, Query{1, QueryKind::status, {}, {}, false});
    c.require([&] { return c.heard<Complaint>(connection).size() == 2; });
  }
}

TEST(ClientPresence, ClientsAreSentTheKeysOfACentre) {
  Cluster c;
  settle(c);
  greet(c, lyon);
  const std::string name = c.host(lyon).directory().site(marseille)->name;
  const auto keys = [&] {
    const Welcome last = c.heard<Welcome>(screen).back().second;
    return std::ranges::find(last.centres, name, &CentreKeys::site)->keys;
  };
  const auto before = c.host(lyon).directory().node_keys(marseille);
  EXPECT_EQ(keys(), before);
  Client admin(c, p_admin, Role::administrator, lyon);
  ASSERT_TRUE(admin.attach(lyon));
  const RotateKey change{c.host(lyon).directory().key_with(before[0])->id, PublicKey{77}, {}};
  ASSERT_EQ(admin.ask(change).code, Errc::ok);
  c.require([&] { return c.heard<Welcome>(screen).size() == 2; });
  EXPECT_EQ(keys(), (std::vector{before[0], PublicKey{77}}));
}

TEST(ClientPresence, AnOfferEndsWithinTwoSecondsOfItsReadersConnection) {
  Cluster c;
  settle(c);
  Client anne(c, p_anne, Role::reader, bordeaux);
  ASSERT_TRUE(anne.attach(bordeaux));
  anne.renew(1);
  anne.ask(SetReader{ReaderMode::free, AcceptMode::manual});
  const auto local_answers = c.local(lyon, one("A"));
  c.require([&] { return !local_answers->empty(); });
  const ExamId exam = local_answers->front().exam;
  c.require([&] { return state_of(c.host(lyon), exam) == ExamState::offered; });
  const BootTime lost = c.now().boot;
  c.gone(bordeaux, anne.connection);
  c.require([&] { return state_of(c.host(lyon), exam) == ExamState::ready; });
  EXPECT_LE(c.now().boot - lost, 2_s);
  ASSERT_TRUE(anne.attach(lyon));
  c.require([&] { return state_of(c.host(lyon), exam) == ExamState::offered; });
}

TEST(ClientPresence, WhoHasSatDownElsewhereIsNotLostWithTheirOldConnection) {
  Cluster c;
  settle(c);
  Client old(c, p_anne, Role::reader, bordeaux);
  ASSERT_TRUE(old.attach(bordeaux));
  old.renew(1);
  Client reconnected(c, p_anne, Role::reader, bordeaux);
  reconnected.session = old.session;
  reconnected.incarnation = old.incarnation;
  ASSERT_TRUE(reconnected.attach(bordeaux));
  reconnected.renew(1);
  reconnected.ask(SetReader{ReaderMode::free, AcceptMode::manual});
  const auto local_answers = c.local(lyon, one("A"));
  c.require([&] { return !local_answers->empty(); });
  const ExamId exam = local_answers->front().exam;
  c.require([&] { return state_of(c.host(lyon), exam) == ExamState::offered; });
  old.renew(2);  // the last word of the old workstation
  c.run(100_ms);
  EXPECT_EQ(c.heard<RenewAck>(old.connection).back().second.code, Errc::superseded);
  c.gone(bordeaux, old.connection);
  c.run(3_s);
  EXPECT_EQ(state_of(c.host(lyon), exam), ExamState::offered);
}

TEST(ClientPresence, EveryLoginWithoutALeaderGetsThatReason) {
  Cluster c;
  settle(c);
  const SiteId alone = c.follower();
  c.cut(alone);
  c.run(3_s);
  Client anne(c, p_anne, Role::reader, bordeaux);
  EXPECT_FALSE(anne.attach(alone, 500_ms));
  const auto answers = c.heard<ClientAnswer>(anne.connection);
  ASSERT_FALSE(answers.empty());
  EXPECT_EQ(answers[0].second.answer.code, Errc::no_leader);
}

TEST(ClientPresence, AUserAtAnUnknownCentreGetsThatReason) {
  Cluster c;
  settle(c);
  Client anne(c, p_anne, Role::reader, SiteId{9});
  EXPECT_FALSE(anne.attach(c.leader(), 500_ms));
  const auto answers = c.heard<ClientAnswer>(anne.connection);
  ASSERT_FALSE(answers.empty());
  EXPECT_EQ(answers[0].second.answer.code, Errc::bad_value);
}

TEST(ClientPresence, AWorkstationThatWasTakenOverIsShownNothingMore) {
  Cluster c;
  settle(c);
  Client first(c, p_anne, Role::reader, bordeaux);
  ASSERT_TRUE(first.attach(bordeaux));
  c.say(bordeaux, first.connection, p_anne, Subscribe{7, Desk::reader, first.session, {}});
  c.run(100_ms);
  c.at(bordeaux).subscribed.clear();
  Client second(c, p_anne, Role::reader, lyon);
  second.session = {999};
  ASSERT_TRUE(second.attach(lyon));
  c.require([&] { return !c.at(bordeaux).subscribed.empty(); });
  EXPECT_EQ(c.at(bordeaux).subscribed[0].connection, first.connection);
  EXPECT_EQ(c.at(bordeaux).subscribed[0].wish.desk, Desk::none);
}

TEST(Fresh, AReadWritesNothingAndSeesWhatWasAcknowledgedAnywhere) {
  Cluster c;
  settle(c);
  for (const SiteId entry_node : {c.leader(), c.follower()}) {
    const auto local_answers = c.local(c.leader(), one("A" + std::to_string(entry_node.value)));
    c.require([&] { return !local_answers->empty(); });
    const LogIndex last = c.host(c.leader()).replica().last_index();
    c.say(entry_node, screen, p_anne, Query{entry_node.value, QueryKind::exams, {}, {}, true});
    const auto reply = [&] { return c.heard<QueryReply>(screen); };
    c.require([&] { return !reply().empty() && reply().back().second.query == entry_node.value; });
    EXPECT_GE(reply().back().second.as_of, local_answers->front().index);
    EXPECT_EQ(c.host(c.leader()).replica().last_index(), last) << "nothing was written for it";
  }
}

TEST(Fresh, FreshReadsNeedALeader) {
  Cluster c;
  settle(c);
  const SiteId alone = c.follower();
  c.cut(alone);
  c.run(3_s);
  c.say(alone, screen, p_anne, Query{1, QueryKind::exams, {}, {}, true});
  c.require([&] { return !c.heard<QueryReply>(screen).empty(); }, 20_s);
  EXPECT_EQ(c.heard<QueryReply>(screen)[0].second.code, Errc::no_leader);
}

TEST(ClientPresence, ASilentReaderLosesTheOfferAndIsAvailableOnReturn) {
  Cluster c;
  settle(c);
  Client anne(c, p_anne, Role::reader, SiteId{});
  ASSERT_TRUE(anne.attach(lyon));
  anne.ask(SetReader{});
  c.local(lyon, one("A"));
  const auto state_after = [&](Millis silence) {
    c.say(lyon, anne.connection, p_anne, Renew{anne.session, anne.incarnation, 1, 8_s});
    c.run(silence);
    c.say(lyon, screen, p_anne, Query{1, QueryKind::reader, {}, {}});
    c.run(100_ms);
    return c.heard<QueryReply>(screen).back().second.reader.value();
  };
  const ReaderState first = state_after(5_s);
  EXPECT_TRUE(first.is_offered());
  EXPECT_EQ(first.site, bordeaux) << "from the directory, not from the entry node";
  EXPECT_EQ(state_after(7_s), first);
  const ReaderState silent = state_after(10_s);
  EXPECT_FALSE(silent.is_in_contact || silent.card);
  EXPECT_EQ(silent.mode, ReaderMode::free);
  EXPECT_TRUE(state_after(1_s).is_offered());
}

}  // namespace
}  // namespace vigie::actors::test
