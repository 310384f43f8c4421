// The parts of retention and erasure that need only a journal: expiry, blanks, a patient's exams.
#include "actors/host/base/retention_jobs.hpp"

#include <gtest/gtest.h>

#include "actors/core/room/state/blank.hpp"
#include "actors/host/base/archive_check.hpp"
#include "actors/host/queries/patient_scan.hpp"
#include "actors/host/storage/archive_fetch.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "storage/memory/memory_disk.hpp"

namespace vigie::actors {
namespace {

class StoredExams : public ::testing::Test {
 protected:
  static storage::ArchiveRecord closing(std::uint64_t index, std::uint64_t id, std::int64_t at,
                                        const std::string& number = "1",
                                        EstablishmentId hospital = {1}) {
    Exam exam;
    exam.id = {id};
    exam.state_since = {at};
    exam.request.establishment = hospital;
    hl7::Sealed sealed;
    sealed.identity.ipp = number;
    sealed.identity.birth_name = "MARQUEUR";
    exam.request.sealed = hl7::seal(sealed).value();
    return {{index}, exam.id, room::canonical_bytes(exam)};
  }
  static storage::ArchiveRecord blanked(storage::ArchiveRecord record) {
    record.bytes = room::blank_of(record.bytes);
    return record;
  }
  void store(std::vector<storage::ArchiveRecord> records) {
    for (const auto& r : records) end_.add(r.index, r.exam, r.bytes);
    storage::WriteBatch batch;
    batch.archive = std::move(records);
    ASSERT_TRUE(journal_->write(batch));
  }
  std::uint64_t expired(std::int64_t cutoff, std::size_t slice, std::uint64_t limit = 100) {
    ExpiryScan scan;
    scan.cutoff = {cutoff};
    scan.limit = {limit};
    while (!scan.is_over) go_on(*journal_, scan, slice);
    return scan.through.value;
  }
  std::vector<std::uint64_t> found(const std::string& json) {
    std::vector<std::uint64_t> exams;
    PatientRequest request = parse_patient_request(json).value();
    while (true) {
      const PatientPage page = scan_for_patient(*journal_, request, 1).value();
      for (const auto& record : page.records) exams.push_back(record.exam.value);
      if (!page.next) return exams;
      request.from = *page.next;
    }
  }
  using Exams = std::vector<std::uint64_t>;

  storage::MemoryDisk disk_;
  std::unique_ptr<storage::Journal> journal_ =
      std::move(*storage::open_memory(disk_, storage::OpenMode::write, {"f", "s", {0, 1}, {}}));
  room::ArchiveEnd end_;
};

TEST_F(StoredExams, ABlankKeepsTheHashAndNoName) {
  const std::string record = closing(1, 1, 10).bytes, blank = room::blank_of(record);
  ASSERT_NE(record.find("MARQUEUR"), std::string::npos);
  EXPECT_EQ(blank.find("MARQUEUR"), std::string::npos);
  EXPECT_TRUE(room::is_blank(blank) && !room::is_blank(record));
  EXPECT_EQ(room::record_hash(blank), room::hash_of(record));
  EXPECT_EQ(room::trace_of(blank), room::trace_of(record));
  EXPECT_EQ(room::blank_of(blank), blank);
}

TEST_F(StoredExams, AnIndexExpiresOnlyWithAllItsRecordsAndAllBefore) {
  store({closing(2, 1, 10), closing(4, 2, 20), closing(4, 3, 40), closing(6, 4, 30),
         closing(8, 5, 50)});
  for (const std::size_t slice : {1u, 1'000'000u}) {
    EXPECT_EQ(expired(10, slice), 0u);
    EXPECT_EQ(expired(35, slice), 2u);
    EXPECT_EQ(expired(45, slice), 6u);
    EXPECT_EQ(expired(99, slice), 8u);
    EXPECT_EQ(expired(99, slice, 7), 6u);
  }
  store({{{5}, {9}, "not a record"}});
  EXPECT_EQ(expired(99, 1), 4u);
}

TEST_F(StoredExams, ErasureBlanksEveryCoveredRecordOfAReopenedExamAndNoLaterOne) {
  const std::vector records{closing(2, 1, 0), closing(3, 2, 0),           closing(5, 1, 0),
                            closing(6, 2, 0), closing(7, 3, 0, "1", {2}), closing(8, 4, 0)};
  store(records);
  ErasureJob job;
  job.forgotten = std::make_shared<const room::Forgotten>(
      room::Forgotten{{3}, {{{2}, {9}}}, {{{2}, {9}}}, {9}});
  while (job.stage != ErasureJob::Stage::files_done) ASSERT_TRUE(go_on(*journal_, job, 1));
  EXPECT_FALSE(job.problem);
  std::vector<storage::ArchiveRecord> after;
  ASSERT_TRUE(journal_->scan_archive({}, [&](const auto& r) { return after.push_back(r), true; }));
  EXPECT_EQ(after, (std::vector{blanked(records[0]), blanked(records[1]), records[2],
                                blanked(records[3]), blanked(records[4]), records[5]}));
}

TEST_F(StoredExams, FetchAndCheckAcceptABlankOnlyWhereItIsCovered) {
  store({closing(2, 1, 0), blanked(closing(4, 2, 0)), closing(6, 3, 0)});
  const room::Forgotten covering{{}, {{{2}, {7}}}, {}, {7}};
  for (const room::Forgotten& forgotten : {room::Forgotten{}, covering}) {
    const bool is_covered = forgotten == covering;
    ArchiveFetch fetch({}, {}, {{9}, end_, forgotten});
    const auto records = fetch.take(read_archive(*journal_, fetch.wish()).value());
    EXPECT_EQ(records->size(), is_covered ? 3u : 1u);
    EXPECT_EQ(fetch.is_complete(), is_covered);
    EXPECT_EQ(fetch.was_blank_refused(), !is_covered);
    ArchiveCheck check;
    check.through = {9};
    check.wanted = end_;
    check.forgotten = std::make_shared<const room::Forgotten>(forgotten);
    EXPECT_EQ(go_on(*journal_, check, 1'000'000) && check.is_right(), is_covered);
  }
}

TEST_F(StoredExams, AFetchContinuesWhenTheRecordThatItHasBegunIsErased) {
  storage::ArchiveRecord large{{2}, {1}, std::string(300'000, 'x')};
  store({large, closing(4, 2, 0)});
  ArchiveFetch fetch({}, {}, {{9}, end_, {{2}, {}, {}, {7}}});
  ASSERT_TRUE(fetch.take(read_archive(*journal_, fetch.wish()).value())->empty());
  ASSERT_TRUE(journal_->replace_archived({blanked(large)}));
  for (int i = 0; i < 2; ++i)
    ASSERT_TRUE(fetch.take(read_archive(*journal_, fetch.wish()).value()));
  EXPECT_TRUE(fetch.is_complete());
}

TEST_F(StoredExams, APatientsExamsAreThoseWhoseLatestRecordHasTheirNumber) {
  store({closing(2, 1, 0, "123"), closing(3, 2, 0, "123"), closing(4, 3, 0, "1234"),
         closing(5, 4, 0, "123", {2}), closing(6, 2, 0, "777"), blanked(closing(7, 5, 0, "123")),
         closing(8, 1, 0, "123")});
  EXPECT_EQ(found(R"({"hospital":1,"patient":"123"})"), Exams{1});
  EXPECT_EQ(found(R"({"hospital":1,"patient":"777"})"), Exams{2});
  EXPECT_EQ(found(R"({"hospital":1,"exams":[3,4,5]})"), (Exams{3, 5}));
  EXPECT_EQ(found(R"({"hospital":1})"), (Exams{3, 2, 5, 1}));
}

TEST(PatientRequest, AMistakeNeverWidensTheSelectionToTheWholeHospital) {
  for (const char* json : {"", "[]", "{}", R"({"hospital":"1"})", R"({"hospital":99999999999})",
                           R"({"hospital":1,"patient":""})", R"({"hospital":1,"patient":123})",
                           R"({"hospital":1,"pateint":"1"})", R"({"hospital":1,"exams":[]})",
                           R"({"hospital":1,"exams":[-1]})", R"({"hospital":1,"from":[1]})"}) {
    EXPECT_FALSE(parse_patient_request(json)) << json;
  }
}

}  // namespace
}  // namespace vigie::actors
