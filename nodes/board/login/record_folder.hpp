// A folder of small files, held in memory and written behind on the disk thread.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <utility>

#include "nodes/board/http/worker.hpp"
#include "ops/telemetry/log.hpp"
#include "storage/files/files.hpp"

namespace vigie::board {

class RecordFolder {
 public:
  using Records = std::map<std::string, std::string>;  ///< by file name

  RecordFolder(std::filesystem::path folder, Worker& disk)
      : folder_(std::move(folder)), disk_(disk) {
    for (const auto& file : files::list(folder_))
      records_[file.filename()] = files::read(file).value_or("");
  }

  const Records& records() const { return records_; }
  /// @param bytes Empty: removes the record.
  void put(const std::string& name, const std::string& bytes) {
    if (!bytes.empty()) records_[name] = bytes;
    if (!bytes.empty() || records_.erase(name) > 0) unwritten_[name] = bytes;
  }
  /// Starts writing the changes, including those that failed before.
  void flush() {
    if (unwritten_.empty() || std::exchange(is_writing_, true)) return;
    const Records batch = std::exchange(unwritten_, {});
    const auto done = [this, batch](const Result<void>& written) {
      is_writing_ = false;
      const bool had_failed = std::exchange(has_failed_, !written);
      if (written) return flush();
      unwritten_.insert(batch.begin(), batch.end());
      if (!had_failed)
        telemetry::log_error("records_not_written", {{"what", written.error().what}});
    };
    disk_.ask<Result<void>>([folder = folder_, batch] { return write(folder, batch); }, done);
  }
  bool is_writing() const { return is_writing_; }

 private:
  static Result<void> write(const std::filesystem::path& folder, const Records& batch) {
    Result<void> outcome = files::make_private_folder(folder);
    for (const auto& [name, bytes] : batch) {
      const auto done =
          bytes.empty() ? files::remove(folder / name) : files::replace(folder / name, bytes);
      if (outcome) outcome = done;
    }
    return outcome;
  }

  std::filesystem::path folder_;
  Worker& disk_;
  Records records_, unwritten_;
  bool is_writing_ = false, has_failed_ = false;
};

}  // namespace vigie::board
