#include "storage/rocks/rocks_view.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <cstring>
#include <filesystem>
#include <thread>

#include "storage/wal/frame_files.hpp"

namespace vigie::storage {
namespace {

namespace fs = std::filesystem;

constexpr int listing_attempts_max = 100;
constexpr std::chrono::milliseconds pause{20};

/// What changes whenever the set of files does that make up the database.
struct Edition {
  std::string manifest;           ///< its name
  off_t bytes = 0;                ///< of it: each change of the set is written there first
  std::vector<std::string> logs;  ///< RocksDB's write-ahead log, and the frames
  bool operator==(const Edition&) const = default;
};

struct File {
  std::string name;
  int fd = -1;
};

Error failed(const fs::path& file) {
  return {Errc::io_error, file.string() + ": " + std::strerror(errno)};
}

bool is_log(const std::string& name) { return name.ends_with(".log") || FrameFiles::is_one(name); }

/// The names in `path`, in order.
Result<std::vector<std::string>> names_in(const std::string& path) {
  std::vector<std::string> names;
  std::error_code error;
  for (fs::directory_iterator file{path, error}, end; !error && file != end;
       file.increment(error)) {
    names.push_back(file->path().filename());
  }
  if (error) return Error{Errc::io_error, path + ": " + error.message()};
  std::ranges::sort(names);
  return names;
}

std::string current_in(const fs::path& path) {
  char name[64] = {};
  const int fd = ::open((path / "CURRENT").c_str(), O_RDONLY | O_CLOEXEC);
  const ssize_t length = fd < 0 ? -1 : ::read(fd, name, sizeof name);
  if (fd >= 0) ::close(fd);
  const std::string text(name, static_cast<std::size_t>(std::max<ssize_t>(length, 0)));
  return text.substr(0, text.find('\n'));
}

Edition edition_of(const fs::path& path, const std::vector<std::string>& names) {
  Edition now;
  now.manifest = current_in(path);
  struct stat info{};
  if (::stat((path / now.manifest).c_str(), &info) == 0) now.bytes = info.st_size;
  std::ranges::copy_if(names, std::back_inserter(now.logs), is_log);
  return now;
}

/// `fd` as it is now, in memory.
int copy_of(int fd) {
  const int copy = ::memfd_create("vigie-view", MFD_CLOEXEC);
  char bytes[64 * 1024];
  ssize_t length = 0;
  while (copy >= 0 && (length = ::read(fd, bytes, sizeof bytes)) > 0) {
    if (::write(copy, bytes, static_cast<std::size_t>(length)) == length) continue;
    length = -1;
    break;
  }
  if (copy < 0 || length == 0) return copy;
  const int why = errno;
  ::close(copy);
  errno = why;
  return -1;
}

void close_all(std::vector<File>& files) {
  for (const File& file : files) ::close(file.fd);
  files.clear();
}

/// Opens what a journal is made of. False: something went away meanwhile. In the order of their
/// names frames come last: what they say is in the database was there before.
Result<bool> open_all(const fs::path& path, const std::vector<std::string>& names,
                      std::vector<File>& files) {
  const auto last_frames = std::ranges::find_if(names.rbegin(), names.rend(), FrameFiles::is_one);
  const auto grows = [&](const std::string& name) {
    return name.ends_with(".log") || name.starts_with("MANIFEST-") ||
           (last_frames != names.rend() && name == *last_frames);
  };
  for (const std::string& name : names) {
    const bool is_wanted = name.ends_with(".sst") || is_log(name) || name == "CURRENT" ||
                           name == "IDENTITY" || name.starts_with("MANIFEST-");
    if (!is_wanted) continue;
    int fd = ::open((path / name).c_str(), O_RDONLY | O_CLOEXEC);
    if (fd < 0 && errno == ENOENT) return false;
    // Its node gives a file of frames another name and uses it again, but not while it is locked.
    if (fd >= 0 && FrameFiles::is_one(name) && ::flock(fd, LOCK_SH | LOCK_NB) != 0) {
      ::close(fd);
      return false;
    }
    if (fd >= 0 && grows(name)) {
      const int copy = copy_of(fd);
      const int why = errno;
      ::close(fd);
      fd = copy;
      errno = why;
    }
    if (fd < 0) return failed(path / name);
    files.push_back({name, fd});
  }
  return true;
}

/// Each table is a file that stays open.
void allow_many_files() {
  rlimit files{};
  if (::getrlimit(RLIMIT_NOFILE, &files) != 0) return;
  files.rlim_cur = files.rlim_max;
  ::setrlimit(RLIMIT_NOFILE, &files);
}

}  // namespace

/// The files belong together if the set was the same before and after: what a node appends to its
/// log meanwhile is there up to some write, or torn in the last one, which RocksDB drops.
Result<std::unique_ptr<RocksView>> RocksView::take(const std::string& path) {
  allow_many_files();
  std::vector<File> files;
  for (int attempts = 0; files.empty(); ++attempts) {
    if (attempts == listing_attempts_max) {
      return Error{Errc::busy, path +
                                   ": the running node changed the files during every attempt to "
                                   "read them. This does not indicate damage; try again"};
    }
    if (attempts > 0) std::this_thread::sleep_for(pause);
    const auto before = names_in(path);
    if (!before) return before.error();
    const Edition edition = edition_of(path, *before);
    const auto opened = open_all(path, *before, files);
    const auto after = opened && *opened ? names_in(path) : before;
    const bool is_whole = opened && *opened && after && edition == edition_of(path, *after);
    if (!is_whole) close_all(files);
    if (!opened) return opened.error();
    if (!after) return after.error();
  }
  std::unique_ptr<RocksView> view{new RocksView(path)};
  std::error_code error;
  view->folder_ = (fs::temp_directory_path(error) / "vigie-view-XXXXXX").string();
  const bool is_made = !error && ::mkdtemp(view->folder_.data()) != nullptr;
  Result<void> linked = is_made ? Result<void>{} : Result<void>{failed(view->folder_)};
  for (const File& file : files) {
    view->files_.push_back(file.fd);
    const std::string link = view->folder_ + "/" + file.name;
    const std::string open = "/proc/self/fd/" + std::to_string(file.fd);
    if (linked && ::symlink(open.c_str(), link.c_str()) != 0) linked = failed(link);
  }
  if (!linked) return linked.error();
  return view;
}

Error RocksView::in_folder(Error error) const {
  for (auto at = error.what.find(folder_); at != std::string::npos; at = error.what.find(folder_)) {
    error.what.replace(at, folder_.size(), path_);
  }
  return error;
}

RocksView::~RocksView() {
  std::error_code ignored;
  fs::remove_all(folder_, ignored);
  for (const int fd : files_) ::close(fd);
}

}  // namespace vigie::storage
