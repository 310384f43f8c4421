#include "storage/wal/frame_files.hpp"

#include <fcntl.h>
#include <rocksdb/env.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <optional>

#include "messages/support/text.hpp"
#include "storage/journal/bytes.hpp"
#include "storage/journal/crc32c.hpp"
#include "storage/journal/range_checksums.hpp"
#include "storage/wal/rocks_status.hpp"

namespace vigie::storage {
namespace {

constexpr std::string_view file_head = "vigie journal 2\n";
constexpr std::string_view log_name = "log-";
constexpr std::string_view spare_name = "spare-";
constexpr std::size_t frame_step = 8;  ///< frames begin at multiples of it

struct Frame {
  std::uint64_t number = 0;
  std::string_view content;
  std::string_view summed;  ///< number and content, as they lie in the file
  std::uint32_t crc = 0;
};

std::uint64_t aligned(std::uint64_t bytes) {
  return (bytes + frame_step - 1) / frame_step * frame_step;
}

std::uint32_t sum(std::uint32_t file, std::string_view summed) {
  std::string number;
  put_little(number, file);
  return crc32c(summed, crc32c(number));
}

/// What the bytes at `at` say, if they can be a frame at all. Its sum is not looked at.
std::optional<Frame> claimed_at(std::string_view bytes, std::uint64_t at) {
  if (at >= bytes.size()) return std::nullopt;
  ByteReader reader{bytes.substr(at)};
  const auto length = reader.little<std::uint32_t>();
  Frame frame;
  frame.crc = reader.little<std::uint32_t>();
  frame.summed = reader.rest().substr(0, sizeof frame.number + length);
  frame.number = reader.little<std::uint64_t>();
  frame.content = reader.take(length);
  if (!reader.ok() || frame.number == 0) return std::nullopt;
  return frame;
}

std::optional<Frame> frame_at(std::uint32_t file, std::string_view bytes, std::uint64_t at) {
  const auto frame = claimed_at(bytes, at);
  return frame && sum(file, frame->summed) == frame->crc ? frame : std::nullopt;
}

/// Whether a sound frame after number `next` lies anywhere in `tail`. What a file held before may
/// look like the heads of many long ones, so they are not read each by itself.
bool is_followed(std::uint32_t file, std::string_view tail, std::uint64_t next,
                 std::uint64_t frames_max) {
  std::optional<RangeChecksums> checksums;
  const std::uint32_t of_file = sum(file, {});
  for (std::size_t at = 0; at < tail.size(); at += frame_step) {
    const auto frame = claimed_at(tail, at);
    if (!frame || frame->number <= next) continue;
    if (next != 0 && frame->number - next > frames_max) continue;
    if (!checksums) checksums.emplace(tail);
    const auto from = static_cast<std::size_t>(frame->summed.data() - tail.data());
    if (checksums->of(from, frame->summed.size(), of_file) == frame->crc) return true;
  }
  return false;
}

std::optional<std::uint32_t> number_in(std::string_view name, std::string_view kind) {
  if (!name.starts_with(kind)) return std::nullopt;
  return support::parse_number<std::uint32_t>(name.substr(kind.size()));
}

/// So that a folder's listing shows them in order.
std::string numbered(std::string_view kind, std::uint32_t number) {
  std::string digits = std::to_string(number);
  digits.insert(0, digits.size() < 8 ? 8 - digits.size() : 0, '0');
  return std::string{kind} + digits;
}

}  // namespace

bool FrameFiles::is_one(std::string_view file_name) {
  return number_in(file_name, log_name).has_value();
}

Result<void> FrameFiles::remove_all(rocksdb::Env* disk, const std::string& folder) {
  std::vector<std::string> names;
  auto status = disk->GetChildren(folder, &names);
  std::ranges::sort(names);
  for (const std::string& name : names) {
    if (status.ok() && is_one(name)) status = disk->DeleteFile(folder + "/" + name);
  }
  return to_result(status);
}

FrameFiles::FrameFiles(rocksdb::Env* disk, std::string folder, OpenMode mode, FrameFileSizes sizes)
    : disk_(disk), folder_(std::move(folder)), mode_(mode), sizes_(sizes) {}

FrameFiles::~FrameFiles() = default;

std::string FrameFiles::path(std::uint32_t number) const {
  return folder_ + "/" + numbered(log_name, number);
}

std::string FrameFiles::spare(std::uint32_t number) const {
  return folder_ + "/" + numbered(spare_name, number);
}

Error FrameFiles::damaged(std::uint32_t file, std::uint64_t at) const {
  return {Errc::corrupt, path(file) + ": damaged at byte " + std::to_string(at)};
}

// Opening

/// The numbers of the files, in order.
Result<std::vector<std::uint32_t>> FrameFiles::scan_folder() {
  std::vector<std::string> names;
  if (const auto status = disk_->GetChildren(folder_, &names); !status.ok()) {
    return to_error(status);
  }
  std::vector<std::uint32_t> numbers;
  for (const std::string& name : names) {
    if (const auto number = number_in(name, log_name)) numbers.push_back(*number);
    if (const auto number = number_in(name, spare_name)) spares_.push_back(*number);
  }
  std::ranges::sort(numbers);
  for (std::size_t i = 1; i < numbers.size(); ++i) {
    const std::uint32_t expected = numbers[i - 1] + 1;
    if (numbers[i] != expected) return Error{Errc::corrupt, path(expected) + ": missing"};
  }
  return numbers;
}

Result<FrameFiles::File> FrameFiles::open_file(std::uint32_t number) const {
  File file;
  file.number = number;
  auto status = disk_->NewRandomAccessFile(path(number), &file.reader, rocksdb::EnvOptions{});
  if (status.ok()) status = disk_->GetFileSize(path(number), &file.size);
  if (!status.ok()) return to_error(status);
  return file;
}

Result<FrameFiles::End> FrameFiles::walk(std::uint32_t file, std::string_view bytes,
                                         std::uint64_t next, const Visit& visit) const {
  End end{0, 0, next};
  std::uint64_t at = file_head.size();
  while (const auto frame = frame_at(file, bytes, at)) {
    if (end.next != 0 && frame->number != end.next) break;
    const auto content = static_cast<std::uint32_t>(at + head_bytes);
    const auto length = static_cast<std::uint32_t>(frame->content.size());
    if (auto visited = visit(frame->content, {file, content, length}); !visited) {
      return visited.error();
    }
    end = {at, aligned(content + length), frame->number + 1};
    at = end.at;
  }
  const std::string_view tail = bytes.substr(std::min<std::uint64_t>(at, bytes.size()));
  if (is_followed(file, tail, end.next, bytes.size() / head_bytes)) return damaged(file, at);
  if (end.at != 0 && !bytes.starts_with(file_head)) return damaged(file, 0);
  return end;
}

Result<void> FrameFiles::recover(const Visit& visit) {
  const auto numbers = scan_folder();
  if (!numbers) return numbers.error();
  std::uint64_t next = 0;
  for (const std::uint32_t number : *numbers) {
    auto file = open_file(number);
    if (!file) return file.error();
    const auto bytes = read(*file, 0, file->size);
    if (!bytes) return bytes.error();
    const auto first = frame_at(number, *bytes, file_head.size());
    if (next != 0 && first && first->number != next) {
      return damaged(files_.back().number, files_.back().end);
    }
    const auto end = walk(number, *bytes, next, visit);
    if (!end) return end.error();
    const bool is_last = number == numbers->back();
    if (end->at == 0 && !is_last) return damaged(number, file_head.size());
    file->end = end->at;
    next = end->next;
    files_.push_back(std::move(*file));
    if (!is_last || mode_ == OpenMode::read) continue;
    const auto opened = disk_->NewRandomRWFile(path(number), &writer_, rocksdb::EnvOptions{});
    if (!opened.ok()) return to_error(opened);
    if (auto written = write_again(*bytes, *end); !written) return written;
  }
  next_ = std::max<std::uint64_t>(next, 1);
  return {};
}

/// The last frame may be in the machine's memory only: of a write whose sync failed.
Result<void> FrameFiles::write_again(std::string_view bytes, const End& end) {
  if (end.at == 0) return {};
  const std::uint64_t from = end.last == file_head.size() ? 0 : end.last;
  const std::string_view again = bytes.substr(from, end.at - from);
  auto status = writer_->Write(from, {again.data(), again.size()});
  if (status.ok()) status = writer_->Sync();
  return to_result(status);
}

// Writing

bool FrameFiles::begins_file(std::size_t frame_bytes) const {
  return files_.empty() || files_.back().end == 0 || is_file_ended_ ||
         files_.back().end + aligned(frame_bytes) > sizes_.file;
}

/// The new name is on the disk before anything is written under it: what a file was before is then
/// never taken for what it is.
Result<void> FrameFiles::begin_file() {
  if (!files_.empty() && files_.back().end == 0) return {};  // begun by whoever died then
  const std::uint32_t number = files_.empty() ? 1 : files_.back().number + 1;
  rocksdb::Status status;
  if (spares_.empty()) {
    std::unique_ptr<rocksdb::WritableFile> made;
    status = disk_->NewWritableFile(path(number), &made, rocksdb::EnvOptions{});
    if (status.ok()) status = made->Close();
  } else {
    status = disk_->RenameFile(spare(spares_.back()), path(number));
    spares_.pop_back();
  }
  if (!status.ok()) return to_error(status);
  if (auto synced = sync_folder(); !synced) return synced;
  status = disk_->NewRandomRWFile(path(number), &writer_, rocksdb::EnvOptions{});
  if (!status.ok()) return to_error(status);
  auto file = open_file(number);
  if (!file) return file.error();
  files_.push_back(std::move(*file));
  is_file_ended_ = false;
  return {};
}

Result<void> FrameFiles::sync_folder() {
  std::unique_ptr<rocksdb::Directory> names;
  const auto status = disk_->NewDirectory(folder_, &names);
  return to_result(status.ok() ? names->Fsync() : status);
}

/// Zeros from `end` on, a step at a time.
Result<void> FrameFiles::grow(File& file, std::uint64_t end) {
  static constexpr std::array<char, 64 * 1024> zeros{};
  if (end <= file.size) return {};
  const std::uint64_t step = sizes_.step;
  file.size = std::max(end, std::min<std::uint64_t>((end + step - 1) / step * step, sizes_.file));
  for (std::uint64_t at = end; at < file.size;) {
    const std::uint64_t length = std::min<std::uint64_t>(zeros.size(), file.size - at);
    if (auto s = writer_->Write(at, {zeros.data(), length}); !s.ok()) return to_error(s);
    at += length;
  }
  return {};
}

Result<FramePlace> FrameFiles::append(std::string& frame) {
  if (begins_file(frame.size())) {
    if (auto begun = begin_file(); !begun) return begun.error();
  }
  File& file = files_.back();
  const auto length = static_cast<std::uint32_t>(frame.size() - head_bytes);
  std::string head, number;
  put_little(number, next_);
  frame.replace(head_bytes - number.size(), number.size(), number);
  put_little(head, length);
  put_little(head, sum(file.number, std::string_view{frame}.substr(head_bytes - number.size())));
  frame.replace(0, head.size(), head);
  frame.resize(aligned(frame.size()));
  const std::uint64_t at = file.end == 0 ? file_head.size() : file.end;
  const std::uint64_t end = at + frame.size();
  if (auto grown = grow(file, end); !grown) return grown.error();
  rocksdb::Status status;
  if (file.end == 0) status = writer_->Write(0, {file_head.data(), file_head.size()});
  if (status.ok()) status = writer_->Write(at, frame);
  if (status.ok()) status = writer_->Sync();
  if (!status.ok()) return to_error(status);
  file.end = end;
  ++next_;
  return FramePlace{file.number, static_cast<std::uint32_t>(at + head_bytes), length};
}

// Reading

Result<std::string> FrameFiles::read(const File& file, std::uint64_t at,
                                     std::uint64_t length) const {
  std::string bytes(length, '\0');
  if (length == 0) return bytes;  // which the file would call an error
  rocksdb::Slice found;
  const auto status = file.reader->Read(at, length, &found, bytes.data());
  if (!status.ok()) return to_error(status);
  if (found.size() != bytes.size()) return damaged(file.number, at + found.size());
  if (found.data() != bytes.data()) bytes.assign(found.data(), found.size());
  return bytes;
}

Result<std::string> FrameFiles::read(const FramePlace& place) const {
  return read(files_[place.file - files_.front().number], place.offset, place.length);
}

Result<FrameFiles::End> FrameFiles::check(const File& file, std::uint64_t next) const {
  const auto bytes = read(file, 0, file.size);
  if (!bytes) return bytes.error();
  auto end = walk(file.number, *bytes, next, [](auto, auto) { return Result<void>{}; });
  if (end && end->at != file.end) return damaged(file.number, end->at);
  return end;
}

Result<bool> FrameFiles::verify_part(std::uint32_t& number) const {
  const auto file =
      std::ranges::find_if(files_, [&](const File& one) { return one.number > number; });
  if (file == files_.end()) return false;
  number = file->number;
  const auto end = check(*file, 0);
  return end ? Result<bool>{true} : Result<bool>{end.error()};
}

Result<void> FrameFiles::verify() const {
  std::uint64_t next = 0;
  for (const File& file : files_) {
    const auto end = check(file, next);
    if (!end) return end.error();
    next = end->next;
  }
  return {};
}

// Giving back

/// A failure leaves bytes behind until it is tried again. In order, so that none is ever missing
/// between two others.
void FrameFiles::drop_before(std::uint32_t number) {
  while (files_.size() > 1 && files_[1].end != 0 && files_.front().number < number) {
    const File& oldest = files_.front();
    if (!keep_as_spare(oldest) && !disk_->DeleteFile(path(oldest.number)).ok()) return;
    files_.pop_front();
  }
}

/// A spare would bring its old frames into the next file.
Result<void> FrameFiles::end_file() {
  for (; !spares_.empty(); spares_.pop_back()) {
    if (auto s = disk_->DeleteFile(spare(spares_.back())); !s.ok()) return to_error(s);
  }
  is_file_ended_ = true;
  return {};
}

Result<void> FrameFiles::delete_earlier() {
  for (; files_.size() > 1; files_.pop_front()) {
    if (auto s = disk_->DeleteFile(path(files_.front().number)); !s.ok()) return to_error(s);
  }
  return sync_folder();
}

/// Whoever reads the folder holds a shared lock on each file that he reads (rocks_view.cpp).
bool FrameFiles::keep_as_spare(const File& file) {
  if (spares_.size() >= sizes_.spares || file.size > sizes_.file) return false;
  const int fd = ::open(path(file.number).c_str(), O_RDONLY | O_CLOEXEC);
  const bool is_free = fd >= 0 && ::flock(fd, LOCK_EX | LOCK_NB) == 0;
  const bool is_kept = is_free && disk_->RenameFile(path(file.number), spare(file.number)).ok();
  if (fd >= 0) ::close(fd);
  if (is_kept) spares_.push_back(file.number);
  return is_kept;
}

}  // namespace vigie::storage
