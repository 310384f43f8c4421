#include "nodes/audit/files.hpp"

#include <fcntl.h>
#include <sodium.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <set>
#include <utility>

namespace vigie::audit {
namespace {

namespace fs = std::filesystem;

/// Longer than any line.
constexpr std::uint64_t block_bytes = 16 * 1024;

Error io_failure(const fs::path& path, int error) {
  return {Errc::io_error, path.string() + ": " + std::generic_category().message(error)};
}

/// The offset after the file's last newline.
Result<std::uint64_t> end_of_lines(const fs::path& path, std::uint64_t size) {
  for (std::uint64_t end = size; end > 0;) {
    const std::uint64_t start = end - std::min(end, block_bytes);
    const auto block = read_part(path, start, end - start);
    if (!block) return block.error();
    if (const auto at = block->rfind('\n'); at != std::string::npos) return start + at + 1;
    end = start;
  }
  return std::uint64_t{0};
}

/// @return 0 or an errno.
int write_whole(int descriptor, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t written = ::write(descriptor, bytes.data(), bytes.size());
    if (written < 0 && errno != EINTR) return errno;
    if (written > 0) bytes.remove_prefix(static_cast<std::size_t>(written));
  }
  return 0;
}

}  // namespace

OpenFile::~OpenFile() { ::close(descriptor_); }

Result<void> OpenFile::sync() const {
  if (::fsync(descriptor_) != 0) return io_failure("sync", errno);
  return {};
}

Result<void> Files::open() {
  if (!lock_) {
    std::error_code ignored;  // opening the folder reports it
    fs::create_directories(folder_.parent_path(), ignored);
    if (::mkdir(folder_.c_str(), 0700) != 0 && errno != EEXIST) return io_failure(folder_, errno);
    const int descriptor = ::open(folder_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (descriptor < 0) return io_failure(folder_, errno);
    auto folder = std::make_shared<const OpenFile>(descriptor);
    if (::flock(descriptor, LOCK_EX | LOCK_NB) != 0) {
      return Error{Errc::io_error, folder_.string() + " is in use by another node"};
    }
    lock_ = std::move(folder);
  }
  return head_.trail != 0 ? Result<void>{} : recover();
}

Result<void> Files::recover() {
  auto files = list_files(folder_);
  if (!files) return files.error();
  for (; !files->empty(); files->pop_back()) {
    const auto has_lines = recover_from(files->back());
    if (!has_lines) return has_lines.error();
    if (*has_lines) break;
  }
  while (head_.trail == 0) randombytes_buf(&head_.trail, sizeof head_.trail);
  return {};
}

Result<bool> Files::recover_from(const TrailFile& file) {
  const fs::path path = folder_ / file.name();
  struct stat status{};
  if (::stat(path.c_str(), &status) != 0) return io_failure(path, errno);
  const auto size = static_cast<std::uint64_t>(status.st_size);
  const auto end = end_of_lines(path, size);
  if (!end) return end.error();
  const int cut =
      *end == 0 ? ::unlink(path.c_str()) : ::truncate(path.c_str(), static_cast<off_t>(*end));
  if (cut != 0) return io_failure(path, errno);
  torn_bytes_ += size - *end;
  if (*end == 0) return false;

  const std::uint64_t tail_bytes = std::min(*end, block_bytes);
  const auto start = read_part(path, 0, block_bytes);
  const auto tail = read_part(path, *end - tail_bytes, tail_bytes - 1);
  if (!start || !tail) return (start ? tail : start).error();
  if (const auto last = parse_line(std::string_view(*tail).substr(tail->rfind('\n') + 1))) {
    head_ = {0, last->sequence, last->hash};
    found_entry_ = last->entry;
    current_ = file;
  } else {  // the damage stays for the auditor to see; no number may be used twice
    head_.sequence = file.first + *end;
  }
  const auto first = parse_line(std::string_view(*start).substr(0, start->find('\n')));
  if (first) head_.trail = number_in(first->detail_of("trail")).value_or(0);
  return true;
}

Result<void> Files::open_file(std::string_view day) {
  file_.reset();
  if (auto opened = open(); !opened) return opened;
  const bool continues =
      current_.day == day && ::access((folder_ / current_.name()).c_str(), F_OK) == 0;
  if (!continues) current_ = {head_.sequence + 1, std::string(day)};
  const fs::path path = folder_ / current_.name();
  const int descriptor = ::open(path.c_str(), O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600);
  if (descriptor < 0) {
    const int error = errno;
    if (error == ENOENT) lock_.reset();  // the folder is gone: the next attempt creates it
    return io_failure(path, error);
  }
  file_ = std::make_shared<const OpenFile>(descriptor);
  size_ = static_cast<std::uint64_t>(std::max<off_t>(0, ::lseek(descriptor, 0, SEEK_END)));
  mark_unsynced(lock_);
  return {};
}

Result<std::string_view> Files::append(std::string_view bodies) {
  const std::string_view day = bodies.substr(0, day_bytes);
  if (!file_ || current_.day != day) {
    if (const auto opened = open_file(day); !opened) return opened.error();
  }
  AuditHead head = head_;
  lines_.clear();
  if (size_ == 0) {
    std::string body;
    const std::string detail = "trail=" + std::to_string(head.trail);
    append_body(body, bodies.substr(0, bodies.find('|')), {},
                {.kind = AuditKind::trail, .what = "file", .detail = detail}, {});
    body.pop_back();
    append_line(lines_, head, body);
  }
  while (!bodies.empty()) {
    const std::size_t end = bodies.find('\n');
    append_line(lines_, head, bodies.substr(0, end));
    bodies.remove_prefix(end + 1);
  }
  if (const int error = write_whole(file_->descriptor(), lines_); error != 0) {
    // If this fails too, verification names the partial line.
    [[maybe_unused]] const int cut = ::ftruncate(file_->descriptor(), static_cast<off_t>(size_));
    return io_failure(folder_ / current_.name(), error);
  }
  head_ = head;
  size_ += lines_.size();
  mark_unsynced(file_);
  return std::string_view(lines_);
}

void Files::check_file() {
  struct stat named{};
  struct stat opened{};
  const bool is_same = file_ && ::stat((folder_ / current_.name()).c_str(), &named) == 0 &&
                       ::fstat(file_->descriptor(), &opened) == 0 &&
                       named.st_ino == opened.st_ino && named.st_dev == opened.st_dev;
  if (!is_same) file_.reset();
}

void Files::mark_unsynced(const std::shared_ptr<const OpenFile>& file) {
  if (!std::ranges::contains(unsynced_, file)) unsynced_.push_back(file);
}

OpenFiles Files::take_unsynced() { return std::exchange(unsynced_, {}); }

std::size_t expired_count(const std::vector<TrailFile>& files, UtcTime now, int keep_days) {
  const std::string retention_start = timestamp(now - 24_h * keep_days).substr(0, day_bytes);
  std::set<std::string> days;
  std::size_t protected_from = files.size();
  while (protected_from > 0 && std::cmp_less(days.size(), keep_days)) {
    days.insert(files[--protected_from].day);
  }
  std::size_t count = protected_from;  // a file before an expired one is older, whatever its date
  while (count > 0 && files[count - 1].day >= retention_start) --count;
  return count;
}

}  // namespace vigie::audit
