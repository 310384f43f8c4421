// A node's audit trail (ops/docs/audit.md):
//
//   record(): fold, mask, buffer -> flush(): chain, write -> once a second: sync, expire, retry
//
// Lines that cannot be written wait in memory, up to a limit, and the node goes on serving.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <deque>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "messages/types/protocol/audit.hpp"
#include "nodes/audit/files.hpp"
#include "nodes/audit/pages.hpp"
#include "nodes/audit/repeats.hpp"
#include "nodes/audit/syslog_copy.hpp"

namespace vigie::audit {

UtcTime system_time();

struct TrailSettings {
  std::filesystem::path folder;
  int keep_days = 365;
  std::filesystem::path syslog = {};  ///< empty: no copy
  std::string centre = {};
  bool is_rfc5424 = false;
  std::size_t waiting_bytes_max = 16 * 1024 * 1024;
  std::function<UtcTime()> clock = system_time;
};

class Trail final : public AuditRecorder {
 public:
  static constexpr Millis checkpoint_interval = 5_min;

  /// Touches no file.
  Trail(TrailSettings settings, telemetry::AuditMetrics& metrics);
  ~Trail() override;
  Trail(const Trail&) = delete;
  Trail& operator=(const Trail&) = delete;

  /// Continues the trail that is in the folder, or begins one. Call it before any other method.
  void open();
  /// open(), and a thread that calls maintain() every second.
  void start();
  /// Retries what could not be written, writes a checkpoint when one is due, syncs, and deletes
  /// expired files. One thread at a time. It does not hold up record() while it syncs.
  void maintain();
  /// Call it before answer(), whose thread then calls `lookup`.
  void use_archive(HospitalOfExam lookup) { archive_ = std::move(lookup); }

  void record(const Accessor& who, const Access& access) override;
  void set_directory(const Directory& directory) override;
  void flush() override;
  bool is_failing() const override;
  LogIndex last_entry() const override;
  std::optional<AuditHead> synced_head() const override;
  Result<std::string> answer(const Accessor& auditor, std::string_view request) override;

 private:
  void run();
  void retry();
  bool sync();
  void expire(UtcTime now);
  // These need mutex_.
  void add(UtcTime now, const Accessor& who, Access access, AuditedExam exam = {});
  void add_own(std::string_view what, std::string_view detail = {});
  bool write_batch();
  /// False if lines are still waiting.
  bool write_all();
  void set_failing(const Error& error);

  const TrailSettings settings_;
  telemetry::AuditMetrics& metrics_;
  std::unique_ptr<SyslogCopy> syslog_;
  HospitalOfExam archive_;

  mutable std::mutex mutex_;
  Files files_;
  Repeats repeats_;
  std::map<PersonId, std::pair<std::string, EstablishmentId>> people_;
  std::map<EstablishmentId, std::string> hospitals_;
  std::map<SiteId, std::string> codes_;
  std::deque<std::string> batches_;  ///< bodies that are not written yet; each is of one day
  std::size_t waiting_bytes_ = 0;
  std::uint64_t dropped_ = 0;  ///< since the last line that reported a loss
  bool is_failing_ = false;    ///< then only maintain() tries to write
  LogIndex last_entry_;
  UtcTime formatted_at_;
  std::string formatted_;  ///< timestamp(formatted_at_)
  std::optional<AuditHead> synced_checkpoint_;
  bool is_stopping_ = false;

  // Of maintain() alone.
  UtcTime checkpoint_at_;
  std::uint64_t synced_sequence_ = 0;

  std::condition_variable stopped_;
  std::thread thread_;
};

}  // namespace vigie::audit
