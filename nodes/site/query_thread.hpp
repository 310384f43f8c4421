// The query thread. It runs the room's query jobs in order, and between them keeps the search index
// up to date with the archive. It has a lower priority than the threads that dispatch.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <filesystem>
#include <functional>
#include <mutex>
#include <optional>
#include <thread>

#include "actors/host/base/query_job.hpp"
#include "nodes/search/search_index.hpp"

namespace vigie::site {

class QueryThread {
 public:
  using Complete = std::function<void(actors::QueryCompletion)>;

  /// @param archive Must outlive stop(). @param complete Called on the query thread after each job.
  QueryThread(const std::filesystem::path& data_dir, const storage::Journal& archive,
              Complete complete);
  /// stop().
  ~QueryThread();
  QueryThread(const QueryThread&) = delete;
  QueryThread& operator=(const QueryThread&) = delete;

  // Any thread. QueryRunner limits the number of jobs.
  void aim_at(search::IndexTarget target);
  void post(actors::QueryJob job);
  /// As SearchIndex::erased().
  LogIndex erased() const { return LogIndex{erased_.load()}; }
  /// Ends after the running job, and drops the others. Idempotent.
  void stop();

 private:
  using Clock = std::chrono::steady_clock;

  void run();
  /// @return When to call it again, if nothing is posted before.
  std::optional<Clock::time_point> step_index();

  const storage::Journal& archive_;
  search::SearchIndex index_;
  Complete complete_;
  Clock::time_point retry_at_;  ///< after a failure the index rests until then
  std::atomic<std::uint64_t> erased_{0};

  std::mutex mutex_;
  std::condition_variable wake_;
  std::optional<search::IndexTarget> target_;
  std::deque<actors::QueryJob> jobs_;
  bool is_stopping_ = false;
  std::thread thread_;
};

}  // namespace vigie::site
