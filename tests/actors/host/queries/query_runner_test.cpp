#include "actors/host/queries/query_runner.hpp"

#include <gtest/gtest.h>

#include <deque>
#include <stdexcept>

#include "actors/core/search/index.hpp"
#include "actors/host/cluster/peers.hpp"
#include "tests/actors/host/part_rig.hpp"

namespace vigie::actors::test {
namespace {

/// A query thread whose jobs run when the test says so.
class QueryRunnerTest : public PartRig, public ::testing::Test, search::Index {
 protected:
  bool has_query_thread() const override { return has_thread; }
  void run_query(QueryJob job) override { queued.push_back(std::move(job)); }

  std::int64_t thread_time_us() const override { return time_us += step_us; }

  void search(Connection connection, PersonId person = p_head) {
    runner.answer(now, {connection, key_of(person), {1, QueryKind::search, "{}", {}}});
  }
  void list_readers(Connection connection, PersonId person = p_head) {
    runner.answer(now, {connection, key_of(person), {1, QueryKind::readers, {}, {}}});
  }
  void ask(Connection connection, std::string json = "{}", PublicKey key = key_of(p_head)) {
    runner.carry_out(now, {connection, key, {}}, QueryWork{[json](QuerySources&) {
                       if (json.empty()) throw std::runtime_error("a failed job");
                       return QueryAnswer{Errc::ok, json};
                     }});
  }
  void run_all() {
    QuerySources sources{*journal, *this};
    for (; !queued.empty(); queued.pop_front()) queued.front()(sources)(now);
  }
  std::vector<Errc> codes() {
    std::vector<Errc> all;
    for (const auto& [to, message] : sent_to_clients())
      all.push_back(std::get<QueryReply>(message).code);
    return all;
  }

  bool has_thread = true;
  std::int64_t step_us = 0;  ///< what each query takes
  mutable std::int64_t time_us = 0;
  std::deque<QueryJob> queued;
  storage::MemoryDisk disk;
  std::unique_ptr<storage::Journal> journal =
      *storage::open_memory(disk, storage::OpenMode::write, {"test", "here", {1, 2}, {}});
  Peers peers{shell};
  Archives archives{shell, peers};
  const Host host{settings_of(lyon), {}, room::Room{}, 1, now, *this, metrics};
  const NodeView& idle = host.node();
  const NodeView node{shell,
                      idle.measures,
                      idle.halting,
                      peers,
                      idle.proposals,
                      idle.service,
                      idle.presence,
                      idle.leadership_transfer,
                      idle.membership,
                      archives,
                      idle.store_and_forward,
                      idle.erasure,
                      idle.timekeeping,
                      idle.health};
  HealthReports health{shell, {}};
  ClientFaults faults{shell, health, {}};
  QueryRunner runner{shell, node, archives, faults};

 private:
  Result<void> scan(const search::Selection&,
                    const std::function<bool(const search::Row&)>&) override {
    return {};
  }
  Result<search::Entry> entry(ExamId) override { return Error{Errc::unknown_exam, {}}; }
  Result<void> scan_outcomes(FedTime, search::Position,
                             const std::function<bool(const kpi::Outcome&)>&) override {
    return {};
  }
  Result<void> find_order(std::string_view,
                          const std::function<bool(ExamId, EstablishmentId)>&) override {
    return {};
  }
  search::Progress progress() const override { return {}; }
};

TEST_F(QueryRunnerTest, OneKeyTakesFewPlacesOnTheQueryThreadAndItsQuickQueriesPass) {
  for (int i = 0; i < 100; ++i) search(1);
  EXPECT_EQ(queued.size(), QueryRunner::jobs_per_key_max);
  list_readers(1);
  EXPECT_EQ(codes(), std::vector{Errc::ok});
  search(2, p_regulator);
  EXPECT_EQ(queued.size(), QueryRunner::jobs_per_key_max + 1);
  for (; !queued.empty(); runner.end_round(now)) run_all();
  EXPECT_EQ(codes(), std::vector(101, Errc::ok));
  EXPECT_TRUE(shell.slowed.keys().empty());
}

TEST_F(QueryRunnerTest, AKeyHasOneListOnTheQueryThreadAndItsSearchesPass) {
  const AskedQuery list{1, key_of(p_head), {1, QueryKind::exams, {}, {}}};
  runner.carry_out(now, list, QueryWork{[](QuerySources&) { return QueryAnswer{Errc::ok, "{}"}; }});
  runner.answer(now, list);
  search(1);
  EXPECT_TRUE(codes().empty());
  runner.answer(now, {1, key_of(p_head), {2, QueryKind::exams, "A1", {}}});
  EXPECT_EQ(codes(), std::vector{Errc::ok}) << "and so does the lookup of an order";
  EXPECT_EQ(queued.size(), 2u);
  for (; !queued.empty(); runner.end_round(now)) run_all();
  EXPECT_EQ(codes(), std::vector(3, Errc::ok));
}

TEST_F(QueryRunnerTest, ABurstCompletesWhileAnotherKeyIsServedAtOnce) {
  step_us = 10'000;
  constexpr std::size_t burst = 2000;
  for (std::size_t i = 0; i < burst; ++i) list_readers(1);
  EXPECT_EQ(codes().size(), 1u) << "a round is short";
  for (int round = 0; round < 100; ++round) runner.end_round(now);
  std::size_t answered = 1 + codes().size();
  EXPECT_LE(answered, 26u) << "a quarter of a second";
  list_readers(2, p_regulator);
  EXPECT_EQ(codes(), std::vector{Errc::ok});
  EXPECT_EQ(shell.slowed.keys(), std::vector{shell.directory().key_with(key_of(p_head))->id});
  while (const auto due = runner.next_due()) {
    pass(std::max(*due - now.boot, 0_ms));
    runner.end_round(now);
    answered += static_cast<std::size_t>(std::ranges::count(codes(), Errc::ok));
  }
  EXPECT_EQ(answered, burst);
  shell.slowed.expire(now.boot + SlowedSenders::listed_for + 1_s);
  EXPECT_TRUE(shell.slowed.keys().empty());
}

TEST_F(QueryRunnerTest, ALoopGetsBusyButNotAnotherConnectionOfItsKey) {
  for (int i = 0; i < 100; ++i) search(1);
  pass(QueryRunner::backlog_age_max + 1_ms);
  search(2);
  EXPECT_TRUE(codes().empty());
  search(1);
  EXPECT_EQ(codes(), std::vector{Errc::busy});
}

TEST_F(QueryRunnerTest, ALoopThatWaitsForTheQueryThreadIsNamed) {
  for (int i = 0; i < 31; ++i) search(1);
  EXPECT_TRUE(shell.slowed.keys().empty());
  pass(2_s);
  search(1);
  EXPECT_TRUE(codes().empty());
  EXPECT_EQ(shell.slowed.keys().size(), 1u);
}

TEST_F(QueryRunnerTest, TheNumberOfWaitingQueriesIsBounded) {
  const std::size_t places =
      QueryRunner::waiting_limits.weight_total + QueryRunner::jobs_per_key_max;
  for (std::size_t i = 0; i < places + 2; ++i) search(1);
  EXPECT_EQ(codes(), std::vector{Errc::busy});
}

TEST_F(QueryRunnerTest, TheWorkOfAClosedConnectionIsDropped) {
  for (int i = 0; i < 100; ++i) search(1);
  runner.lose(1);
  run_all();
  runner.end_round(now);
  EXPECT_TRUE(queued.empty());
  EXPECT_TRUE(codes().empty());
}

TEST_F(QueryRunnerTest, AnExamThatHasJustClosedGoesToTheDiskFirst) {
  archives.take({{ExamId{7}, LogIndex{3}, "record"}});
  ask(1);
  ASSERT_EQ(jobs.size(), 1u);
  EXPECT_EQ(jobs.front().batch.archive.at(0).exam, ExamId{7});
}

TEST_F(QueryRunnerTest, ALongReplyComesInPieces) {
  const std::string json(100'000, 'x');
  ask(1, json);
  run_all();
  std::string whole;
  for (const auto& [to, message] : sent_to_clients()) {
    const auto& piece = std::get<QueryReply>(message);
    whole += piece.json;
    EXPECT_LT(piece.json.size(), json.size());
    EXPECT_EQ(piece.last, whole.size() == json.size());
  }
  EXPECT_EQ(whole, json);
}

TEST_F(QueryRunnerTest, EveryFailureIsAnswered) {
  ask(1, "{}", PublicKey{9, 9, 9});
  ask(1, "");
  run_all();
  has_thread = false;
  ask(1);
  EXPECT_EQ(codes(), (std::vector{Errc::unknown_key, Errc::io_error, Errc::unknown_command}));
}

TEST_F(QueryRunnerTest, ARoleThatIsWithdrawnDuringAQueryRefusesIt) {
  Person& asker = *std::ranges::find(shell.settings.founding.people, p_head, &Person::id);
  const std::tuple<Role, QueryKind, const char*> cases[] = {
      {Role::duty_head, QueryKind::search, "{}"},
      {Role::duty_head, QueryKind::workload, R"({"days":7})"},
      {Role::auditor, QueryKind::patient, R"({"hospital":1,"from":[1,0]})"}};
  for (const auto& [role, kind, argument] : cases) {
    SCOPED_TRACE(name_of(kind));
    for (const bool is_withdrawn : {false, true}) {
      asker.roles = Set<Role>::of(role);
      Query query{1, kind, argument, {}};
      query.reason = "request 2026-114 of the patient";
      runner.answer(now, {1, key_of(p_head), query});
      ASSERT_EQ(codes(), std::vector<Errc>{});
      if (is_withdrawn) asker.roles = {};
      run_all();
      EXPECT_EQ(codes(), std::vector{is_withdrawn ? Errc::unauthorised : Errc::ok});
    }
  }
}

}  // namespace
}  // namespace vigie::actors::test
