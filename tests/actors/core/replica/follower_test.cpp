// A follower that commits by itself, across membership changes, terms, restarts and snapshots.
#include "tests/actors/core/replica/cluster.hpp"

namespace vigie::replica {
namespace {

/// Site 1 leads and hears no acknowledgement, so any further commit is a follower's own.
struct Unacknowledged : Cluster {
  explicit Unacknowledged(int voters, int learners = 0) : Cluster(voters, learners) {
    elect(1);
    before = append();
    lose = [](const Envelope& e) { return body<AppendAnswer>(e) && e.message.to == SiteId{1}; };
  }
  LogIndex append() {
    const LogIndex index = *propose(1, "order");
    deliver();
    return index;
  }
  LogIndex reconfigure(MemberChange::What what, int site) {
    const LogIndex index = *change(1, what, site);
    deliver();
    return index;
  }
  /// The leader dies. Site 3, which lacks `index`, campaigns first; the entry must survive.
  void expect_survival(LogIndex index) {
    ASSERT_EQ((*this)[2].commit(), index);
    ASSERT_LT((*this)[3].last_index(), index);
    crash(1);
    crash(2);
    restart(2);
    release_disk(2);
    heal();
    pass(1_s);
    tick(3);
    deliver();
    EXPECT_EQ(leader(), 0);
    run(3_s);
    EXPECT_GT((*this)[3].commit(), index);
    EXPECT_EQ((*this)[3].log().term(index), Term{1});
  }

  LogIndex before;
};

TEST(FollowerCommit, StopsWithThePromotionOfAFourthVoter) {
  Unacknowledged c(3, 1);
  c.isolate(3);
  c.isolate(4);
  c.reconfigure(MemberChange::What::promote, 4);
  EXPECT_EQ(c[2].commit(), c.before);
}

TEST(FollowerCommit, StopsWithTheRemovalOfTheFollower) {
  Unacknowledged c(3);
  c.isolate(3);
  const LogIndex removal = c.reconfigure(MemberChange::What::remove, 2);
  ASSERT_EQ(c[2].stable(), removal);
  EXPECT_EQ(c[2].commit(), c.before);
}

TEST(FollowerCommit, StopsWithTheRemovalOfTheLeader) {
  Unacknowledged c(3);
  c.isolate(3);
  c.reconfigure(MemberChange::What::remove, 1);
  EXPECT_EQ(c[2].commit(), c.before);
}

TEST(FollowerCommit, StartsWithThePromotionOfTheFollower) {
  Unacknowledged c(2, 1);
  c.isolate(2);
  c.append();
  EXPECT_EQ(c[3].commit(), c.before);
  const LogIndex promotion = c.reconfigure(MemberChange::What::promote, 3);
  EXPECT_EQ(c[3].commit(), promotion);
}

TEST(FollowerCommit, SurvivesAnElectionUnderTheListBefore) {
  Unacknowledged c(4);
  c.isolate(3);
  c.isolate(4);
  c.expect_survival(c.reconfigure(MemberChange::What::remove, 4));
}

TEST(FollowerCommit, SurvivesTheLossOfTheListThatAllowedIt) {
  Unacknowledged c(4);
  c.isolate(3);
  c.isolate(4);
  const LogIndex order = c.append();
  ASSERT_EQ(c[2].commit(), c.before);
  c.hold_disk(1);
  c.hold_disk(2);
  c.reconfigure(MemberChange::What::remove, 4);
  c.expect_survival(order);
  EXPECT_EQ(voters(c[2].members()), 4u);
}

TEST(FollowerCommit, SurvivesAPromotionThatTheFollowerMissed) {
  Unacknowledged c(3, 1);
  c.isolate(3);
  c.isolate(4);
  c.hold_disk(2);
  const LogIndex order = c.append();
  c.isolate(2);
  c.reconfigure(MemberChange::What::promote, 4);
  c.release_disk(2);
  c.expect_survival(order);
}

/// Site 2 of three. It syncs after each message.
struct LoneFollower {
  static Config config() {
    Config config;
    config.self = SiteId{2};
    config.members = {{SiteId{1}}, {SiteId{2}}, {SiteId{3}}};
    return config;
  }
  static LogEntry noop(LogIndex index, Term term) { return {index, term, EntryKind::noop, {}}; }
  LogIndex commit_after(Term term, MessageBody message) {
    replica.step(BootTime{1}, SiteId{1}, {SiteId{2}, term, std::move(message)});
    replica.persisted(BootTime{1}, replica.take_output().write_no);
    return replica.commit();
  }

  Replica replica{config(), Start{}, 1, BootTime{0}};
};

TEST(FollowerCommit, ForgetsTheReportOfAnEarlierTerm) {
  LoneFollower f;
  ASSERT_EQ(f.commit_after({1}, Append{{}, {}, {}, {f.noop({1}, {1})}, {9}}), LogIndex{1});
  EXPECT_EQ(f.commit_after({2}, Append{{1}, {1}, {}, {f.noop({2}, {2})}, {}}), LogIndex{1});
}

TEST(FollowerCommit, ForgetsTheReportOfALeaderThatRestarted) {
  LoneFollower f;
  ASSERT_EQ(f.commit_after({1}, Append{{}, {}, {}, {f.noop({1}, {1})}, {2}}), LogIndex{1});
  f.replica.came_back(SiteId{1}, LogIndex{1});
  EXPECT_EQ(f.commit_after({1}, Append{{1}, {1}, {}, {f.noop({2}, {1})}, {}}), LogIndex{1});
}

TEST(FollowerCommit, WaitsForTheMemberListOfASnapshot) {
  LoneFollower f;
  ASSERT_EQ(f.commit_after({1}, SnapshotChunk{{{5}, {1}, {}, 1}, 0, Payload("s")}), LogIndex{5});
  EXPECT_EQ(f.commit_after({1}, Append{{5}, {1}, {}, {f.noop({6}, {1})}, {6}}), LogIndex{5});
  f.replica.snapshot_installed(BootTime{1}, LogIndex{5}, {});
  EXPECT_EQ(f.commit_after({1}, Heartbeat{}), LogIndex{6});
}

TEST(Heartbeats, DoNotCommitATailThatMatchedInAnEarlierTerm) {
  LoneFollower f;
  ASSERT_EQ(f.commit_after({1}, Append{{}, {}, {}, {f.noop({1}, {1})}, {}}), LogIndex{});
  EXPECT_EQ(f.commit_after({2}, Heartbeat{{1}}), LogIndex{});
}

}  // namespace
}  // namespace vigie::replica
