#include "storage/files/files.hpp"

#include <gtest/gtest.h>

#include <cstdlib>

namespace vigie::files {
namespace {

namespace fs = std::filesystem;

struct Files : testing::Test {
  void SetUp() override {
    ASSERT_TRUE(::mkdtemp(folder.data()));
    file = folder + "/file";
  }
  void TearDown() override { fs::remove_all(folder); }
  auto count() const { return std::distance(fs::directory_iterator(folder), {}); }

  std::string folder = testing::TempDir() + "vigie-files-XXXXXX";
  fs::path file;
};

TEST_F(Files, AReplacedFileIsPrivateUnlessPermissionsAreGiven) {
  ASSERT_TRUE(replace(file, "a longer text"));
  EXPECT_EQ(fs::status(file).permissions(), owner_only);
  ASSERT_TRUE(replace(file, "new", {.permissions = fs::perms(0664), .has_other_writers = true}));
  EXPECT_EQ(fs::status(file).permissions(), fs::perms(0664));
  EXPECT_EQ(read(file), "new");
  EXPECT_EQ(count(), 1);
}

TEST_F(Files, AFailedReplacementNamesTheCauseAndLeavesNoTemporaryFile) {
  fs::create_directory(file);
  const auto written = replace(file, "text");
  ASSERT_FALSE(written);
  EXPECT_EQ(written.error().what, file.string() + ": Is a directory");
  EXPECT_EQ(count(), 1);
}

TEST_F(Files, AReadErrorIsNotTakenForTheEndOfTheFile) {
  ASSERT_TRUE(replace(file, ""));
  EXPECT_EQ(read(file), "");
  EXPECT_FALSE(read(folder));
}

TEST_F(Files, ANewFileDoesNotReplaceOneThatAppearedMeanwhile) {
  {
    NewFile second;
    ASSERT_TRUE(second.begin(file));
    second.out() << "second";
    ASSERT_TRUE(replace(file, "first"));
    EXPECT_EQ(second.commit().error().code, Errc::locked);
  }
  EXPECT_EQ(read(file), "first");
  EXPECT_EQ(count(), 1);
}

}  // namespace
}  // namespace vigie::files
