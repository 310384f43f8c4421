// Intact data passes the checks of a backup, whatever the rules make of it.
#include <gtest/gtest.h>

#include <CLI/CLI.hpp>
#include <cstdlib>
#include <filesystem>

#include "nodes/vigie/journal/journal_folder.hpp"
#include "storage/rocks/rocks_journal.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::cli {
namespace {

class StoredRoom : public ::testing::Test {
 protected:
  void SetUp() override {
    ASSERT_NE(::mkdtemp(folder_.data()), nullptr);
    night_.is_checked = false;
  }
  void TearDown() override { std::filesystem::remove_all(folder_); }

  /// Stores the room as a snapshot, and one entry after it. @return The check of a backup.
  Result<void> store(EntryKind kind = EntryKind::noop, const std::string& payload = {}) {
    const auto journal =
        *storage::open_rocks(folder_, storage::OpenMode::write, {"france", "lyon", {1, 2}, {}});
    night_.room.begin_snapshot();
    const std::string bytes = night_.room.next_snapshot_piece(SIZE_MAX);
    EXPECT_TRUE(journal->write_snapshot_chunk(0, bytes));
    EXPECT_TRUE(journal->finish_snapshot({night_.room.applied(), {1}, {}, bytes.size()}));
    storage::WriteBatch batch;
    batch.entries.push_back({next(night_.room.applied()), {1}, kind, Payload(payload)});
    EXPECT_TRUE(journal->write(batch));
    return verify_journal(*journal);
  }
  int exit_code_of(const std::string& subcommand) {
    CLI::App app;
    Globals globals;
    int code = -1;
    add_verify(app, globals, code);
    add_replay(app, globals, code);
    app.parse(subcommand + ' ' + folder_);
    return code;
  }

  std::string folder_ = ::testing::TempDir() + "vigie-test-XXXXXX";
  room::test::Night night_{room::test::three_centres(), Level{11}};
};

TEST_F(StoredRoom, WithABrokenInvariantIsIntactAndAFaultOfTheProgram) {
  Request unnamed = night_.request("A"), ultrasound = night_.request("B");
  unnamed.modality = Modality::unknown;
  ultrasound.modality = Modality::us;
  ultrasound.flags = ExamFlag::announced;
  const auto exams = night_.node(room::test::marseille, Submit{{unnamed, ultrasound}, "M"}).exams;
  night_.regulator().say(LinkOrder{exams.at(0), {}, exams.at(1)});  // level 11 allows it
  EXPECT_TRUE(store());
  EXPECT_EQ(exit_code_of("verify"), Exit::ok);
  EXPECT_EQ(exit_code_of("replay"), Exit::software);
}

TEST_F(StoredRoom, IsBackedUpWithAnEntryThatThisProgramCannotApply) {
  EXPECT_TRUE(store(EntryKind::command, "an entry of a newer release"));
  EXPECT_EQ(exit_code_of("verify"), Exit::ok);
  EXPECT_NE(exit_code_of("replay"), Exit::ok);
}

TEST_F(StoredRoom, IsNotBackedUpIfItsSnapshotDoesNotLoad) {
  Directory directory = night_.room.directory();
  ++directory.version;
  directory.protocols.front().quiet = {INT64_MAX};
  night_.node(room::test::lyon, ApplyDirectory{directory});
  EXPECT_FALSE(store());
}

}  // namespace
}  // namespace vigie::cli
