// The files of frames by themselves, small enough that several are full and used again.
#include <fcntl.h>
#include <gtest/gtest.h>
#include <rocksdb/env.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <ctime>
#include <fstream>
#include <iterator>
#include <map>
#include <random>

#include "storage/journal/bytes.hpp"
#include "storage/journal/node_record.hpp"
#include "storage/wal/framed_columns.hpp"
#include "tests/storage/journal/journal_fixture.hpp"

namespace vigie::storage {
namespace {

namespace fs = std::filesystem;

constexpr FrameFileSizes small{4096, 1024, 2};
using Contents = std::vector<std::string>;

std::string contents(const fs::path& file) {
  std::ifstream in{file, std::ios::binary};
  return {std::istreambuf_iterator<char>{in}, {}};
}

void replace(const fs::path& file, const std::string& bytes) {
  std::ofstream{file, std::ios::binary | std::ios::trunc} << bytes;
}

class Frames : public ::testing::Test {
 protected:
  void SetUp() override { fs::create_directories(place_.folder); }

  /// Opens the files and tells what is in their frames.
  Result<Contents> open(OpenMode mode = OpenMode::write) {
    files_ = std::make_unique<FrameFiles>(rocksdb::Env::Default(), place_.folder, mode, sizes_);
    Contents found;
    const auto recovered = files_->recover([&](std::string_view content, FramePlace) {
      found.emplace_back(content);
      return Result<void>{};
    });
    return recovered ? Result<Contents>{std::move(found)} : recovered.error();
  }
  FramePlace append(const std::string& content) {
    std::string frame = std::string(FrameFiles::head_bytes, '\0') + content;
    const auto written = files_->append(frame);
    EXPECT_OK(written);
    return written ? *written : FramePlace{};
  }
  Contents append_some(int from, int to, std::size_t bytes = 100) {
    Contents written;
    for (int i = from; i <= to; ++i) {
      written.push_back(std::to_string(i) + std::string(bytes, 'x'));
      append(written.back());
    }
    return written;
  }
  std::size_t count(const std::string& kind) const {
    std::size_t files = 0;
    for (const auto& file : fs::directory_iterator{place_.folder}) {
      files += file.path().filename().string().starts_with(kind) ? 1 : 0;
    }
    return files;
  }
  fs::path file(int number) const {
    return place_.folder / ("log-0000000" + std::to_string(number));
  }

  RocksPlace place_;
  FrameFileSizes sizes_ = small;
  std::unique_ptr<FrameFiles> files_;
};

TEST_F(Frames, ComeBackInOrderFromAsManyFilesAsTheyNeeded) {
  ASSERT_OK(open());
  const Contents written = append_some(1, 100);
  EXPECT_GT(count("log-"), 2u);
  EXPECT_OK(files_->verify());
  EXPECT_EQ(open(OpenMode::read).value(), written);
  EXPECT_EQ(open().value(), written);
}

TEST_F(Frames, LargerThanAFileHasOneOfItsOwn) {
  ASSERT_OK(open());
  append("first");
  const std::string large(3 * small.file, 'y');
  const FramePlace place = append(large);
  append("last");
  EXPECT_EQ(files_->read(place).value(), large);
  EXPECT_EQ(open().value(), (Contents{"first", large, "last"}));
  EXPECT_EQ(count("log-"), 3u);
}

TEST_F(Frames, TornOneIsDroppedAtWhateverByteAndNeverComesBack) {
  ASSERT_OK(open());
  append("kept");
  const std::string before = contents(file(1));
  const FramePlace place = append("0123456789 torn 0123456789");
  const std::string whole = contents(file(1));
  const std::size_t begin = place.offset - FrameFiles::head_bytes;
  const std::size_t end = place.offset + place.length;
  for (std::size_t at = begin; at <= end; ++at) {
    for (const bool is_end_lost : {true, false}) {
      const std::string head = is_end_lost ? whole.substr(0, at) : before.substr(0, at);
      replace(file(1), head + (is_end_lost ? before : whole).substr(at));
      const auto found = open();
      ASSERT_OK(found);
      const bool is_there = found->size() == 2;
      EXPECT_EQ(is_there, is_end_lost ? at == end : at == begin) << at;
      append("a");
      append("b");
      Contents wanted = *found;
      wanted.insert(wanted.end(), {"a", "b"});
      EXPECT_EQ(open().value(), wanted) << at;
    }
  }
}

/// Damage of the last frame looks like a torn one; between two frames is nothing to damage.
TEST_F(Frames, DamageAtWhateverByteIsFoundAndNamed) {
  ASSERT_OK(open());
  const Contents written = append_some(1, 40, 101);
  ASSERT_EQ(count("log-"), 2u);
  std::size_t found_damage = 0, torn = 0, harmless = 0;
  for (const int number : {1, 2}) {
    const std::string whole = contents(file(number));
    const std::size_t end = whole.find_last_not_of('\0') + 1;
    for (std::size_t at = 0; at < end; ++at) {
      std::string bytes = whole;
      bytes[at] = static_cast<char>(bytes[at] ^ 0x10);
      replace(file(number), bytes);
      const auto found = open(OpenMode::read);
      if (!found) {
        ++found_damage;
        EXPECT_EQ(found.error().code, Errc::corrupt);
        EXPECT_TRUE(found.error().what.starts_with(file(number).string())) << failure(found);
      } else if (*found == written) {
        ++harmless;
        EXPECT_EQ(whole[at], '\0') << number << " " << at;
      } else {
        ++torn;
        EXPECT_EQ(*found, Contents(written.begin(), written.end() - 1)) << number << " " << at;
        EXPECT_EQ(number, 2);
      }
    }
    replace(file(number), whole);
  }
  EXPECT_LE(torn, 16u + 104);
  EXPECT_LT(harmless, 40u * 8);
  EXPECT_GT(found_damage, 4000u);
}

TEST_F(Frames, MissingFileIsDamage) {
  ASSERT_OK(open());
  append_some(1, 100);
  fs::remove(file(2));
  EXPECT_ERRC(open(OpenMode::read), Errc::corrupt);
}

TEST_F(Frames, FilesAreUsedAgainAndWhatWasInThemIsGone) {
  ASSERT_OK(open());
  for (int round = 0; round < 10; ++round) {
    // All are of one size, so that an old one lies right behind the last new one.
    const FramePlace first = append("round " + std::to_string(round) + std::string(95, 'z'));
    append_some(1, 60);
    files_->drop_before(first.file);
    EXPECT_LE(count("log-") + count("spare-"), 6u);
    EXPECT_EQ(count("spare-") > 0, round > 0);
    const auto found = open();
    ASSERT_OK(found);
    // What lay in the same file before the first is there, and nothing older.
    const auto begin = std::ranges::find_if(*found, [&](const std::string& content) {
      return content.starts_with("round " + std::to_string(round));
    });
    EXPECT_EQ(found->end() - begin, 61);
    EXPECT_LT(begin - found->begin(), 40);
  }
}

TEST_F(Frames, AFileThatSomebodyReadsIsNotUsedAgain) {
  ASSERT_OK(open());
  append_some(1, 100);
  const int reader = ::open(file(1).c_str(), O_RDONLY);
  ASSERT_EQ(::flock(reader, LOCK_SH | LOCK_NB), 0);
  files_->drop_before(3);
  EXPECT_FALSE(fs::exists(file(1)));
  EXPECT_FALSE(fs::exists(place_.folder / "spare-00000001"));
  EXPECT_TRUE(fs::exists(place_.folder / "spare-00000002"));
  ::close(reader);
}

/// Each sixteen bytes of it begin what would be a later frame of megabytes, but for its sum.
TEST_F(Frames, WhatLooksLikeFramesBehindTheEndHoldsUpNoStartAndHidesNoDamage) {
  constexpr std::uint32_t megabyte = 1024 * 1024;
  std::string likenesses;
  while (likenesses.size() < 4 * megabyte) {
    put_little(likenesses, std::uint64_t{3 * megabyte + likenesses.size() % 1001});
    put_little(likenesses, std::uint64_t{7});
  }
  sizes_.file = 8 * megabyte;
  ASSERT_OK(open());
  append("kept");
  const FramePlace damaged = append(likenesses);
  const FramePlace later = append(std::string(3 * megabyte + 5, 'y'));
  std::string bytes = contents(file(1));
  bytes[damaged.offset - 1] ^= 1;
  replace(file(1), bytes);
  const std::clock_t begun = std::clock();
  EXPECT_ERRC(open(OpenMode::read), Errc::corrupt);
  bytes[later.offset + later.length - 1] ^= 1;
  replace(file(1), bytes);
  EXPECT_EQ(open(OpenMode::read).value(), Contents{"kept"});
  // To sum each by itself is to read 1,600 GB, which takes minutes.
  EXPECT_LT((std::clock() - begun) / CLOCKS_PER_SEC, 30);
}

// The columns on them.

/// Against plain maps: any changes in any order, files given back, opened again now and then.
TEST(FramedColumns, AreWhatWasWrittenWhateverFilesAreGone) {
  RocksPlace place;
  fs::create_directories(place.folder);
  std::unique_ptr<FramedColumns> columns;
  const auto open = [&] {
    columns = std::make_unique<FramedColumns>(rocksdb::Env::Default(), place.folder,
                                              OpenMode::write, small);
    ASSERT_OK(columns->recover());
  };
  open();
  EXPECT_TRUE(columns->is_new());
  std::map<std::string, std::string> node, log;
  std::mt19937_64 random{7};
  std::uint64_t last = 0, first = 1;
  for (int step = 1; step <= 2000; ++step) {
    std::vector<Change> changes;
    const std::string bytes(random() % 300, static_cast<char>('a' + step % 26));
    if (random() % 3 == 0) {
      const std::string name = "value/" + std::to_string(random() % 5);
      changes.push_back(Change::put(Column::node, name, bytes));
      node[name] = bytes;
    }
    if (random() % 10 == 0 && last > first + 3) {  // the end is replaced
      const std::uint64_t from = last - random() % 3;
      changes.push_back(Change::erase(Column::log, key::batch({from}), key::batch({last + 1})));
      log.erase(log.lower_bound(key::batch({from})), log.end());
      last = from - 1;
    }
    changes.push_back(Change::put(Column::log, key::batch({++last}), bytes));
    log[key::batch({last})] = bytes;
    ASSERT_OK(columns->write(changes));
    if (random() % 50 == 0) {
      first = std::max(first, last - std::min<std::uint64_t>(last, random() % 20));
      columns->reclaim(Column::log, key::batch({first}));
      log.erase(log.begin(), log.lower_bound(key::batch({first})));
    }
    if (random() % 100 == 0) open();
    const auto all_of = [&](Column column, const std::string& from) {
      std::map<std::string, std::string> all;
      EXPECT_OK(columns->scan(column, from, From::at_or_after, [&](auto name, auto value) {
        all.emplace(name, value);
        return true;
      }));
      return all;
    };
    ASSERT_EQ(all_of(Column::node, ""), node) << step;
    ASSERT_EQ(all_of(Column::log, key::batch({first})), log) << step;
  }
  columns->reclaim(Column::log, key::batch({last}));
  EXPECT_LE(std::distance(fs::directory_iterator{place.folder}, {}), 4) << "two and two spares";
}

}  // namespace
}  // namespace vigie::storage
