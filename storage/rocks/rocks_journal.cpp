#include "storage/rocks/rocks_journal.hpp"

#include <fcntl.h>
#include <rocksdb/env.h>
#include <unistd.h>

#include <filesystem>

#include "storage/journal/store.hpp"
#include "storage/rocks/folder_store.hpp"
#include "storage/wal/frame_files.hpp"

namespace vigie::storage {
namespace {

namespace fs = std::filesystem;

bool is_store_file(const fs::path& file) {
  return file.extension() == ".sst" || file.extension() == ".log" ||
         FrameFiles::is_one(file.filename().string());
}

/// Whether the folder has a database. @errors when it has something else, or half of one.
Result<bool> has_database(const fs::path& path) {
  std::error_code error;
  if (!fs::exists(path, error)) {
    if (error) return Error{Errc::io_error, path.string() + ": " + error.message()};
    return false;
  }
  if (fs::exists(path / "CURRENT", error)) return true;
  bool damaged = false;
  bool foreign = false;
  for (const auto& file : fs::directory_iterator{path, error}) {
    const std::string name = file.path().filename();
    damaged = damaged || is_store_file(file.path());
    // What RocksDB makes before CURRENT, when a first start was cut short.
    const bool unfinished = name == "LOCK" || name == "IDENTITY" || name.starts_with("LOG") ||
                            name.starts_with("MANIFEST-") || file.path().extension() == ".dbtmp";
    foreign = foreign || !unfinished;
  }
  if (error) return Error{Errc::io_error, path.string() + ": " + error.message()};
  if (damaged) return Error{Errc::corrupt, path.string() + ": CURRENT is missing"};
  if (foreign) return Error{Errc::foreign_folder, path.string() + ": not empty, not a journal"};
  return false;
}

Result<std::unique_ptr<Journal>> open_folder(const std::string& path, OpenMode mode,
                                             const Identity& wanted, rocksdb::Env* disk) {
  auto store = open_store(path, mode, wanted, disk);
  if (!store) return store.error();
  return open_journal(std::move(*store), mode, wanted);
}

}  // namespace

Result<void> sync_folder(const fs::path& path) {
  const int fd = ::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  const bool synced = fd >= 0 && ::fsync(fd) == 0;
  if (fd >= 0) ::close(fd);
  if (!synced) return Error{Errc::io_error, path.string() + ": cannot be synced"};
  return {};
}

Result<void> make_folder(const fs::path& path) {
  const fs::path whole = fs::absolute(path).lexically_normal();
  std::error_code error;
  fs::create_directories(whole, error);
  if (!error) fs::permissions(whole, fs::perms::owner_all, error);
  if (error) return Error{Errc::io_error, whole.string() + ": " + error.message()};
  return sync_folder(whole.has_filename() ? whole.parent_path() : whole);
}

Result<std::unique_ptr<Journal>> open_rocks(const std::string& path, OpenMode mode,
                                            const Identity& wanted, rocksdb::Env* disk) {
  auto present = has_database(path);
  if (!present) return present.error();
  if (!*present && mode == OpenMode::read) {
    return Error{Errc::not_found, path + ": no journal here"};
  }
  if (!*present) {
    if (auto made = make_folder(path); !made) return made.error();
  }
  if (!disk) disk = rocksdb::Env::Default();
  auto journal = open_folder(path, mode, wanted, disk);
  // Frames that were written while their file was copied may seem to have a hole.
  for (int again = 0; again < 2 && mode == OpenMode::read; ++again) {
    if (journal || journal.error().code != Errc::corrupt) break;
    journal = open_folder(path, mode, wanted, disk);
  }
  if (!journal && !journal.error().what.starts_with(path)) {
    return Error{journal.error().code, path + ": " + journal.error().what};
  }
  return journal;
}

}  // namespace vigie::storage
