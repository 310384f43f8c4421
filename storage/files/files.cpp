#include "storage/files/files.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <iterator>
#include <system_error>

namespace vigie::files {
namespace fs = std::filesystem;
namespace {

Error io_error(const fs::path& path, int number = errno) {
  return {Errc::io_error, path.string() + ": " + std::generic_category().message(number)};
}

Error creation_error(const fs::path& path, int number = errno) {
  Error error = io_error(path, number);
  if (number == EEXIST) error.code = Errc::locked;
  if (number == ENOSPC) error.code = Errc::disk_full;
  return error;
}

/// @return 0, or the system's error number.
int sync_path(const fs::path& path) {
  const int fd = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return errno;
  const int number = ::fsync(fd) == 0 ? 0 : errno;
  ::close(fd);
  return number;
}

void notify(const Options& options, Step step) {
  if (options.after) options.after(step);
}

/// @return 0, or the system's error number.
int write_content(int fd, std::string_view bytes, const Options& options) {
  notify(options, Step::opened);
  const fs::perms permissions = options.permissions.value_or(owner_only);
  if (permissions != owner_only && ::fchmod(fd, static_cast<mode_t>(permissions)) != 0)
    return errno;
  while (!bytes.empty()) {
    const ssize_t written = ::write(fd, bytes.data(), bytes.size());
    if (written < 0 && errno != EINTR) return errno;
    if (written > 0) bytes.remove_prefix(static_cast<std::size_t>(written));
  }
  notify(options, Step::written);
  if (options.is_synced && ::fsync(fd) != 0) return errno;
  notify(options, Step::synced);
  return 0;
}

/// On a file system without RENAME_NOREPLACE, the check and the rename are two steps.
/// @return 0, or the system's error number.
int rename_without_replacing(const fs::path& from, const fs::path& to) {
  if (::renameat2(AT_FDCWD, from.c_str(), AT_FDCWD, to.c_str(), RENAME_NOREPLACE) == 0) return 0;
  if (errno != EINVAL) return errno;
  if (::access(to.c_str(), F_OK) == 0) return EEXIST;
  return ::rename(from.c_str(), to.c_str()) == 0 ? 0 : errno;
}

}  // namespace

Result<void> replace(const fs::path& path, std::string_view bytes, const Options& options) {
  std::string temporary = path.string() + (options.has_other_writers ? ".XXXXXX" : ".new");
  const int fd = options.has_other_writers
                     ? ::mkostemp(temporary.data(), O_CLOEXEC)
                     : ::open(temporary.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC,
                              options.permissions ? 0600 : 0666);
  if (fd < 0) return io_error(path);
  int number = write_content(fd, bytes, options);
  if (::close(fd) != 0 && number == 0) number = errno;
  if (number == 0 && ::rename(temporary.c_str(), path.c_str()) != 0) number = errno;
  if (number != 0) {
    ::unlink(temporary.c_str());
    return io_error(path, number);
  }
  notify(options, Step::renamed);
  return options.is_synced ? sync_parent(path) : Result<void>{};
}

std::optional<std::string> read(const fs::path& path) try {
  std::ifstream in(path, std::ios::binary);
  if (!in) return std::nullopt;
  return std::string(std::istreambuf_iterator<char>(in), {});
} catch (const std::ios_base::failure&) {
  return std::nullopt;
}

std::vector<fs::path> list(const fs::path& folder) {
  std::vector<fs::path> paths;
  std::error_code error;
  for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    paths.push_back(at->path());
  }
  return paths;
}

Result<void> remove(const fs::path& path) {
  if (::unlink(path.c_str()) == 0) return sync_parent(path);
  if (errno == ENOENT || errno == ENOTDIR) return {};
  return io_error(path);
}

Result<void> sync_parent(const fs::path& path) {
  const fs::path folder = path.has_parent_path() ? path.parent_path() : ".";
  if (const int number = sync_path(folder)) return io_error(folder, number);
  return {};
}

Result<void> make_private_folder(const fs::path& folder) {
  std::error_code error;
  fs::create_directories(folder, error);
  if (!error) fs::permissions(folder, fs::perms::owner_all, error);
  if (error) return io_error(folder, error.value());
  return {};
}

NewFile::~NewFile() {
  if (!temporary_.empty()) ::unlink(temporary_.c_str());
}

Result<void> NewFile::begin(const fs::path& path) {
  if (::access(path.c_str(), F_OK) == 0) return creation_error(path, EEXIST);
  std::string temporary = path.string() + ".XXXXXX";
  const int fd = ::mkstemp(temporary.data());
  if (fd < 0) return creation_error(path);
  ::close(fd);
  path_ = path;
  temporary_ = temporary;
  out_.open(temporary_, std::ios::binary);
  if (!out_) return creation_error(path_);
  return {};
}

Result<void> NewFile::commit() {
  out_.close();
  if (!out_) return creation_error(path_);
  if (const int number = sync_path(temporary_)) return creation_error(path_, number);
  if (const int number = rename_without_replacing(temporary_, path_))
    return creation_error(path_, number);
  temporary_.clear();
  return sync_parent(path_);
}

}  // namespace vigie::files
