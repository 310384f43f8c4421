// Retention and erasure on three hosts: what is covered leaves every journal, and nothing else
// does.
#include <gtest/gtest.h>

#include "actors/core/room/state/blank.hpp"
#include "storage/journal/node_record.hpp"
#include "tests/actors/host/stories.hpp"

namespace vigie::actors::test {
namespace {

constexpr PersonId p_eraser{40};

void add_eraser(Directory& d) {
  close_exams_quickly(d);
  d.people.push_back(room::test::person(p_eraser, "auditor", Role::auditor));
  d.keys.push_back({room::test::key_of(p_eraser), key_of(p_eraser), p_eraser, {}});
}

class Erasing : public ::testing::Test {
 protected:
  void SetUp() override { c_.elect(); }

  /// An exam of that patient, cancelled and archived.
  ExamId closed(const std::string& patient) {
    Request request = order("N" + std::to_string(++orders_));
    request.images_complete = false;  // so that it may still be cancelled
    request.sealed = patient;
    const SiteId leader = c_.leader();
    const auto answers = c_.local(leader, Submit{{request}, "M" + request.key.number});
    (void)c_.local(leader, Cancel{{{}, request.key}, "test"});
    c_.run(3_s);
    const ExamId exam = answers->at(0).exam;
    EXPECT_EQ(state_of(c_.host(leader), exam), ExamState::none);
    return exam;
  }
  LogIndex forget(Forget command) {
    Client auditor(c_, p_eraser, Role::auditor);
    auditor.incarnation = {attachments_++};
    EXPECT_TRUE(auditor.attach(c_.leader()));
    command.reason = "DPO-1";
    const Answer answer = auditor.ask(command);
    EXPECT_EQ(answer.code, Errc::ok) << answer.text;
    return answer.index;
  }
  bool has_completed(SiteId site, LogIndex index) {
    return c_.at(site).is_up() && c_.host(site).node().own_status().erased >= index;
  }
  bool completes(LogIndex index, std::vector<SiteId> sites = {lyon, bordeaux, marseille}) {
    return c_.run_until(
        [&] {
          return std::ranges::all_of(sites, [&](SiteId s) { return has_completed(s, index); });
        },
        60_s);
  }
  std::unique_ptr<storage::Journal> journal_of(SiteId site) {
    return std::move(*storage::open_memory(c_.at(site).disk, storage::OpenMode::read, {}));
  }
  bool holds(SiteId site, const std::string& patient) {
    const auto journal = journal_of(site);
    std::string all = journal->read_snapshot_chunk(0).value();
    (void)journal->scan_archive({}, [&](const auto& r) { return all += r.bytes, true; });
    for (LogIndex i = journal->first_index(); i <= journal->last_index(); i = next(i)) {
      all += journal->read(i, i, 0)->front().payload.bytes();
    }
    return all.find(patient) != std::string::npos;
  }
  void expect_everywhere(const std::string& gone, const std::string& kept) {
    ASSERT_TRUE(c_.agrees());
    for (const SiteId site : three_sites) {
      EXPECT_FALSE(holds(site, gone)) << site.value;
      EXPECT_TRUE(holds(site, kept)) << site.value;
      room::ArchiveEnd end;
      EXPECT_TRUE(journal_of(site)->scan_archive(
          {}, [&](const auto& r) { return end.add(r.index, r.exam, r.bytes), true; }));
      EXPECT_EQ(end, c_.host(site).room().archive_end()) << site.value;
    }
  }
  /// All machines are off for that long.
  void pass(Millis span) {
    for (const SiteId site : three_sites) c_.kill(site);
    c_.utc_error = c_.utc_error + span;
    c_.machine_boot += '+';
    for (const SiteId site : three_sites) c_.start(site);
    c_.elect();
    c_.run(3_s);
  }
  void keep_for(std::uint32_t days) {
    Directory d = c_.host(c_.leader()).directory();
    ++d.version;
    d.rules.keep_closed = days;
    const auto answers = c_.local(c_.leader(), ApplyDirectory{d});
    c_.run(4_s);
    ASSERT_EQ(answers->at(0).code, Errc::ok);
  }
  const room::Forgotten& forgotten() { return c_.host(c_.leader()).room().state().forgotten(); }
  /// Changes the journal of a node that is stopped.
  void overwrite(SiteId site, const storage::ArchiveRecord& record) {
    c_.kill(site);
    const storage::Identity own{"test", std::to_string(site.value), {}, {}};
    auto journal = storage::open_memory(c_.at(site).disk, storage::OpenMode::write, own);
    ASSERT_TRUE((*journal)->repair_archived(record, true).value());
    journal->reset();
    c_.start(site);
  }

  Cluster c_{{.trailing_bytes = 0, .scrub_pause = 2_s, .change_founding = add_eraser}};
  int orders_ = 0;
  decltype(Incarnation::value) attachments_ = 0;
};

TEST(ErasingForOneHospital, TheEntryNodeDoesNotBelieveTheClientAboutAnExamsHospital) {
  Cluster cluster{{.change_founding = [](Directory& d) {
    add_eraser(d);
    d.people.back().establishment = room::test::edouard;
  }}};
  cluster.run(10_s);
  Client auditor(cluster, p_eraser, Role::auditor);
  ASSERT_TRUE(auditor.attach(cluster.leader()));
  const Forget forged{{}, 0, {make_exam_id(lyon, 1)}, {}, {}, "DPO-1", {}, {}, room::test::edouard};
  EXPECT_EQ(auditor.ask(forged).reason.why, Why::another_hospital);
}

TEST_F(Erasing, AListedExamLeavesEveryJournalAndItsNeighbourStays) {
  const ExamId exam = closed("ERASED");
  closed("KEPT");
  ASSERT_TRUE(holds(lyon, "ERASED"));
  const LogIndex index = forget({.through = {}, .exams = {exam}});
  ASSERT_TRUE(completes(index));
  expect_everywhere("ERASED", "KEPT");
  const auto trace = room::trace_of(journal_of(lyon)->archived(exam).value()->bytes);
  EXPECT_EQ(trace->order_number, "N1");
  EXPECT_EQ(trace->hospital, room::test::timone);
  c_.run(2_s);
  EXPECT_EQ(c_.host(lyon).peers().at(bordeaux).status->erased, index);
}

TEST_F(Erasing, AHospitalsErasureSparesItsLaterExams) {
  closed("ERASED");
  const LogIndex index = forget({.through = {}, .hospital = room::test::timone});
  const ExamId later = closed("KEPT");
  ASSERT_TRUE(completes(index));
  ASSERT_TRUE(completes(
      forget({.through = {}, .exams = {closed("ERASED")}})));  // reads the whole archive again
  expect_everywhere("ERASED", "KEPT");
  EXPECT_FALSE(room::is_blank(journal_of(lyon)->archived(later).value()->bytes));
}

TEST_F(Erasing, ACentreThatWasAwayErasesWhatItHadAndFetchesBlanksForTheRest) {
  const ExamId before = closed("ERASED");
  const SiteId away = c_.follower(), leader = c_.leader();
  c_.kill(away);
  const ExamId meanwhile = closed("ERASED");
  closed("KEPT");
  const LogIndex index = forget({.through = {}, .exams = {before, meanwhile}});
  ASSERT_TRUE(completes(index, {leader, third_site(leader, away)}));
  EXPECT_TRUE(holds(away, "ERASED"));
  bool has_fetched_blank = false;
  c_.on_delivery = [&](SiteId, SiteId, codec::PeerFrame& frame) {
    if (!frame.archive_chunk) return;
    for (const auto& piece : frame.archive_chunk->pieces)
      has_fetched_blank |= room::is_blank(piece.bytes);
  };
  c_.start(away);
  ASSERT_TRUE(completes(index));
  EXPECT_TRUE(has_fetched_blank);
  expect_everywhere("ERASED", "KEPT");
}

TEST_F(Erasing, ACrashAfterAnyWriteNeitherLosesTheErasureNorClaimsItEarly) {
  closed("KEPT");
  bool was_interrupted = true;
  for (std::uint32_t writes = 0; was_interrupted; ++writes) {
    SCOPED_TRACE(writes);
    ASSERT_LT(writes, 40u);
    const ExamId exam = closed("ERASED");
    const SiteId victim = c_.follower();
    const LogIndex index = forget({.through = {}, .exams = {exam}});
    c_.at(victim).disk.fail_once(writes);  // which ends the process
    c_.require([&] { return !c_.at(victim).is_up() || has_completed(victim, index); });
    was_interrupted = !c_.at(victim).is_up();
    c_.at(victim).disk.fail_once(UINT32_MAX);
    if (!was_interrupted) c_.kill(victim);
    EXPECT_TRUE(was_interrupted || !holds(victim, "ERASED"));
    EXPECT_TRUE(was_interrupted || writes >= 5) << "the erasure has at least that many writes";
    c_.start(victim);
    ASSERT_TRUE(completes(index));
    expect_everywhere("ERASED", "KEPT");
  }
}

TEST_F(Erasing, ABlankThatNothingCoversIsRepairedFromAPeer) {
  const ExamId exam = closed("KEPT");
  ASSERT_TRUE(completes(forget({.through = {}, .exams = {closed("ERASED")}})));
  storage::ArchiveRecord record = *journal_of(lyon)->archived(exam).value();
  record.bytes = room::blank_of(record.bytes);
  const SiteId victim = c_.follower();
  overwrite(victim, record);
  ASSERT_FALSE(holds(victim, "KEPT"));
  EXPECT_TRUE(c_.run_until([&] { return holds(victim, "KEPT"); }, 20_s));
  expect_everywhere("ERASED", "KEPT");
}

TEST_F(Erasing, ADamagedRecordDelaysCompletionUntilItsBlankIsFetched) {
  const ExamId exam = closed("ERASED");
  closed("KEPT");
  const SiteId victim = c_.follower();
  const LogIndex at = journal_of(victim)->archived(exam).value()->index;
  c_.on_delivery = [](SiteId, SiteId, codec::PeerFrame& frame) { frame.archive_chunk.reset(); };
  ASSERT_TRUE(
      c_.at(victim).disk.rot(storage::Column::archive, storage::key::archived(at, exam), 9));
  const LogIndex index = forget({.through = {}, .exams = {exam}});
  c_.run(10_s);
  EXPECT_FALSE(has_completed(victim, index));
  c_.on_delivery = {};
  ASSERT_TRUE(completes(index));
  expect_everywhere("ERASED", "KEPT");
}

TEST_F(Erasing, NewLeadersAddNoErasureAndNoExamOutlastsItsPeriodByMoreThanADay) {
  keep_for(2);
  std::vector<LogIndex> closings;
  int erasures = 0;
  for (std::size_t step = 0; step < 30; ++step) {
    closed("ANY");
    closings.push_back(c_.host(c_.leader()).room().applied());
    const LogIndex before = forgotten().through;
    pass(5_h);
    c_.run(30_s);
    erasures += forgotten().through != before;
    if (step >= 15) {
      EXPECT_GT(forgotten().through, closings[step - 15]) << step;
    }
  }
  EXPECT_LE(erasures, 5);
}

TEST_F(Erasing, NothingExpiresUntilAPeriodIsSetAndThenOnlyWhatIsOlder) {
  closed("ERASED");
  pass(24_h * 20);
  closed("KEPT");
  pass(24_h * 9);
  EXPECT_EQ(forgotten(), room::Forgotten{});
  keep_for(30);
  EXPECT_EQ(forgotten(), room::Forgotten{});
  pass(24_h * 2);
  ASSERT_TRUE(forgotten().through);
  ASSERT_TRUE(completes(forgotten().changed));
  expect_everywhere("ERASED", "KEPT");
  keep_for(10);
  ASSERT_TRUE(completes(forgotten().changed));
  EXPECT_FALSE(holds(lyon, "KEPT"));
}

TEST_F(Erasing, NoCorrectionOfTheClockErasesAnExamEarly) {
  const auto correct = [&](Millis clocks) {
    c_.utc_error = clocks;
    c_.run(2_s);
    const Timekeeping& time = c_.host(lyon).node().timekeeping;
    const ClockCorrection correction = time.correction(c_.now(), {});
    EXPECT_FALSE(time.correct(c_.now(), correction, c_.now().utc + 1_h));
    ASSERT_TRUE(time.correct(c_.now(), correction, c_.now().utc));
    c_.run(2_s);
    ASSERT_TRUE(time.allows_expiry(c_.now()));
  };
  closed("KEPT");
  correct(24_h * 100);
  keep_for(30);
  correct({});
  keep_for(0);
  pass(24_h * 400);
  correct({});
  keep_for(30);
  EXPECT_EQ(forgotten(), room::Forgotten{});
  pass(24_h * 31);
  EXPECT_NE(forgotten(), room::Forgotten{});
}

TEST_F(Erasing, NothingExpiresWhileMostClocksContradictTheFederationsTime) {
  closed("KEPT");
  pass(24_h * 400);
  c_.utc_error = {};  // the clocks were wrong, and are set right
  c_.run(2_s);
  keep_for(30);
  EXPECT_EQ(forgotten(), room::Forgotten{});
  EXPECT_TRUE(holds(lyon, "KEPT"));
}

}  // namespace
}  // namespace vigie::actors::test
