#include "storage/files/atomic_file.hpp"

#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

namespace vigie::cli {
namespace {

namespace fs = std::filesystem;

Error failed(const fs::path& path) {
  const Errc code = errno == EEXIST   ? Errc::locked
                    : errno == ENOSPC ? Errc::disk_full
                                      : Errc::io_error;
  return {code, path.string() + ": " + std::strerror(errno)};
}

Result<void> sync(const fs::path& path) {
  const int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  const bool synced = fd >= 0 && ::fsync(fd) == 0;
  const Result<void> done = synced ? Result<void>{} : Result<void>{failed(path)};
  if (fd >= 0) ::close(fd);
  return done;
}

/// Not every file system can refuse to replace: then there is a moment between the two.
int move_to_free(const fs::path& from, const fs::path& to) {
  if (::renameat2(AT_FDCWD, from.c_str(), AT_FDCWD, to.c_str(), RENAME_NOREPLACE) == 0) return 0;
  if (errno != EINVAL) return -1;
  std::error_code ignored;
  if (fs::exists(to, ignored)) return errno = EEXIST, -1;
  return ::rename(from.c_str(), to.c_str());
}

}  // namespace

Result<void> AtomicFile::begin(const fs::path& place) {
  std::error_code ignored;
  if (fs::exists(place, ignored)) return errno = EEXIST, failed(place);
  std::string draft = place.string() + ".XXXXXX";
  const int fd = ::mkstemp(draft.data());
  if (fd < 0) return failed(place);
  ::close(fd);
  place_ = place;
  draft_ = draft;
  out_.open(draft_, std::ios::binary);
  return out_ ? Result<void>{} : Result<void>{failed(draft_)};
}

AtomicFile::~AtomicFile() {
  if (!draft_.empty()) ::unlink(draft_.c_str());
}

Result<void> AtomicFile::keep() {
  out_.close();
  if (!out_) return failed(place_);
  if (auto synced = sync(draft_); !synced) return synced;
  if (move_to_free(draft_, place_) != 0) return failed(place_);
  draft_.clear();
  return sync(place_.has_parent_path() ? place_.parent_path() : ".");
}

}  // namespace vigie::cli
