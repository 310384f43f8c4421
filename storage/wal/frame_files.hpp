// Numbered files of frames, for whoever must sync each write: an append is one write into zeros
// that are on the disk already and one sync, which then has no file's length or extents to write
// down (ops/docs/format-journal.md has the bytes). What the frames say is their owner's.
//
// A frame's sum covers its file's number and its own, so that a file can be used again without
// being emptied: what it held never checks. Each frame is synced before the next begins, so a crash
// can tear only the last; one that does not check while a later one does is damage.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/base/result.hpp"
#include "storage/journal/journal.hpp"

namespace rocksdb {
class Env;
class RandomAccessFile;
class RandomRWFile;
}  // namespace rocksdb

namespace vigie::storage {

/// Some bytes in a file.
struct FramePlace {
  std::uint32_t file = 0;
  std::uint32_t offset = 0;
  std::uint32_t length = 0;
};

struct FrameFileSizes {
  std::uint32_t file = 8 * 1024 * 1024;  ///< a larger frame has a file of its own
  std::uint32_t step = 1024 * 1024;      ///< a file grows by as many zeros
  std::size_t spares = 2;                ///< files that are kept to be used again
};

/// One thread.
class FrameFiles {
 public:
  /// Bytes that a frame's owner leaves free before its content.
  static constexpr std::size_t head_bytes = 16;
  static bool is_one(std::string_view file_name);
  /// Removes all of them from `folder`, if any are there.
  static Result<void> remove_all(rocksdb::Env* disk, const std::string& folder);

  /// What is in a frame, and where its first byte is.
  using Visit = std::function<Result<void>(std::string_view content, FramePlace at)>;

  FrameFiles(rocksdb::Env* disk, std::string folder, OpenMode mode, FrameFileSizes sizes);
  ~FrameFiles();
  FrameFiles(const FrameFiles&) = delete;
  FrameFiles& operator=(const FrameFiles&) = delete;

  /// To be called once, before anything else: visits all frames in their order. None: there is
  /// no journal, or none yet.
  /// @errors Errc::corrupt: names file and byte. What `visit` answers.
  Result<void> recover(const Visit& visit);

  /// Whether a frame of so many bytes, head included, is the first of a new file.
  bool begins_file(std::size_t frame_bytes) const;
  /// Writes `frame`, whose first head_bytes are filled in here, and syncs it. @return Its content.
  /// @errors Errc::disk_full, Errc::io_error: nothing may be written any more.
  Result<FramePlace> append(std::string& frame);
  Result<std::string> read(const FramePlace& place) const;

  /// Gives back all files with a lower number, but never the one that is written.
  void drop_before(std::uint32_t file);
  /// The next frame begins a file that never held anything. @pre The last file has a frame.
  Result<void> end_file();
  /// Deletes every file but the one that is written, durably.
  Result<void> delete_earlier();
  /// Reads the frames of the first file with a number beyond `number`, which becomes its.
  /// @return false: there is none. @errors Errc::corrupt.
  Result<bool> verify_part(std::uint32_t& number) const;
  /// Reads all frames again. @errors Errc::corrupt.
  Result<void> verify() const;

 private:
  struct File {
    std::uint32_t number = 0;
    std::uint64_t end = 0;   ///< of its last frame; 0: not begun
    std::uint64_t size = 0;  ///< with the zeros
    std::unique_ptr<rocksdb::RandomAccessFile> reader;
  };
  /// Where a file's sound frames end.
  struct End {
    std::uint64_t last = 0;  ///< where the last of them begins
    std::uint64_t at = 0;    ///< 0: there is none
    std::uint64_t next = 0;  ///< frame's number; 0: unknown
  };

  std::string path(std::uint32_t number) const;
  std::string spare(std::uint32_t number) const;
  Error damaged(std::uint32_t file, std::uint64_t at) const;
  Result<std::vector<std::uint32_t>> scan_folder();
  Result<File> open_file(std::uint32_t number) const;
  Result<std::string> read(const File& file, std::uint64_t at, std::uint64_t length) const;
  Result<End> walk(std::uint32_t file, std::string_view bytes, std::uint64_t next,
                   const Visit& visit) const;
  Result<End> check(const File& file, std::uint64_t next) const;
  Result<void> write_again(std::string_view bytes, const End& end);
  Result<void> begin_file();
  Result<void> sync_folder();
  Result<void> grow(File& file, std::uint64_t end);
  bool keep_as_spare(const File& file);

  rocksdb::Env* disk_;
  std::string folder_;
  OpenMode mode_;
  FrameFileSizes sizes_;
  std::deque<File> files_;  ///< the last is written
  std::unique_ptr<rocksdb::RandomRWFile> writer_;
  std::vector<std::uint32_t> spares_;
  std::uint64_t next_ = 1;  ///< frame
  bool is_file_ended_ = false;
};

}  // namespace vigie::storage
