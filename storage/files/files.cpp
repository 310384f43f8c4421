#include "storage/files/files.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <fstream>
#include <iterator>
#include <system_error>

namespace vigie::board {
namespace fs = std::filesystem;
namespace {

Error failed(const fs::path& path) {
  return {Errc::io_error, path.string() + ": " + std::strerror(errno)};
}

Result<void> sync(const fs::path& path, int flags) {
  const int fd = ::open(path.c_str(), flags | O_CLOEXEC);
  const bool is_good = fd >= 0 && ::fsync(fd) == 0;
  const Error error = is_good ? Error{} : failed(path);
  if (fd >= 0) ::close(fd);
  if (!is_good) return error;
  return {};
}

}  // namespace

Result<void> write_whole(const fs::path& path, const std::string& text) {
  const fs::path fresh = path.string() + ".new";
  const int fd = ::open(fresh.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  if (fd < 0) return failed(fresh);
  std::size_t done = 0;
  while (done < text.size()) {
    const ssize_t more = ::write(fd, text.data() + done, text.size() - done);
    if (more < 0) break;
    done += static_cast<std::size_t>(more);
  }
  const bool is_good = done == text.size() && ::fsync(fd) == 0;
  const Error error = is_good ? Error{} : failed(fresh);
  ::close(fd);
  if (!is_good) return error;
  if (::rename(fresh.c_str(), path.c_str()) != 0) return failed(path);
  return sync(path.parent_path(), O_RDONLY | O_DIRECTORY);
}

std::optional<std::string> read_whole(const fs::path& path) {
  std::ifstream in(path, std::ios::binary);
  if (!in) return std::nullopt;
  return std::string{std::istreambuf_iterator<char>(in), {}};
}

Result<void> make_folder(const fs::path& folder) {
  std::error_code error;
  fs::create_directories(folder, error);
  if (!error) fs::permissions(folder, fs::perms::owner_all, error);
  if (error) return Error{Errc::io_error, folder.string() + ": " + error.message()};
  return {};
}

Result<void> remove_file(const fs::path& path) {
  if (::unlink(path.c_str()) != 0) return failed(path);
  return sync(path.parent_path(), O_RDONLY | O_DIRECTORY);
}

}  // namespace vigie::board
