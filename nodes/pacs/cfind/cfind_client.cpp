// DCMTK blocks, so each search runs on a thread of its own. The queue and the timeouts stay on the
// caller's thread. There are two associations: a long search must not delay the others, and a PACS
// shares a small number of associations with its scanners.
#include "nodes/pacs/cfind/cfind_client.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <deque>
#include <future>
#include <optional>
#include <utility>
#include <vector>

#include "nodes/pacs/cfind/association.hpp"

namespace vigie::pacs {
namespace {

using namespace std::chrono_literals;
using Clock = std::chrono::steady_clock;

struct Job {
  std::uint64_t request = 0;
  imaging::PageQuery query;
  Clock::time_point queued_at;
  int attempts = 0;
};

imaging::PageReply timeout_of(const Job& job) {
  return {job.request, Error{Errc::unreachable, "the PACS has not replied within `timeout`"}};
}

struct Worker {
  explicit Worker(const settings::PacsAccess& access) : association(access) {}
  ~Worker() {
    if (!call.valid()) start(std::nullopt);
    while (call.wait_for(200ms) != std::future_status::ready) abandon();
  }

  /// @param next Nothing: release the association.
  void start(const std::optional<Job>& next) {
    job = next;
    started_at = Clock::now();
    progress.emplace();
    call = std::async(std::launch::async, [this, next]() -> Result<imaging::Page> {
      if (next) return association.find(next->query, *progress);
      association.release();
      return imaging::Page{};
    });
  }

  void abandon() {
    job.reset();
    progress->is_abandoned = true;
    association.interrupt();
  }

  Association association;
  std::optional<Job> job;  ///< until it has its reply
  std::optional<FindProgress> progress;
  std::future<Result<imaging::Page>> call;
  Clock::time_point started_at, ended_at, paused_until;
};

class CfindClient : public imaging::Source {
 public:
  explicit CfindClient(const settings::PacsAccess& access)
      : timeout_(access.timeout.value), workers_{Worker(access), Worker(access)} {}

  void send(std::uint64_t request, const imaging::PageQuery& query) override {
    queue_.push_back({request, query, Clock::now()});
    dispatch();
  }

  std::vector<imaging::PageReply> take_replies() override {
    collect(workers_[0], workers_[1]);
    collect(workers_[1], workers_[0]);
    for (; !queue_.empty() && Clock::now() > queue_[0].queued_at + timeout_; queue_.pop_front()) {
      replies_.push_back(timeout_of(queue_[0]));
    }
    dispatch();
    return std::exchange(replies_, {});
  }

 private:
  void dispatch() {
    constexpr auto idle_max = 100ms;  // in Orthanc, an idle association blocks one of four threads
    for (Worker& worker : workers_) {
      if (worker.call.valid() || Clock::now() < worker.paused_until) continue;
      if (!queue_.empty()) {
        worker.start(queue_.front());
        queue_.pop_front();
      } else if (worker.association.is_open() && Clock::now() > worker.ended_at + idle_max) {
        worker.start(std::nullopt);
      }
    }
  }

  void collect(Worker& worker, const Worker& other) {
    if (!worker.call.valid()) return;
    if (worker.call.wait_for(0s) != std::future_status::ready) return check_timeout(worker);
    auto page = worker.call.get();
    auto job = std::exchange(worker.job, {});
    worker.ended_at = Clock::now();
    const bool is_unsent = !page && !worker.progress->is_sent;
    // Some servers grant a client only one association, and take a moment to free the previous one.
    const bool is_surplus = is_unsent && other.association.is_open();
    if (is_unsent) worker.paused_until = worker.ended_at + (is_surplus ? 1min : 100ms);
    if (!job) return;
    const bool has_time = worker.ended_at + 100ms < job->queued_at + timeout_ / 2;
    if (is_surplus || (is_unsent && has_time && ++job->attempts < 3))
      return queue_.push_front(std::move(*job));
    replies_.push_back({job->request, std::move(page), {}, worker.progress->repeats});
  }

  /// C-FIND has no pages, so a long reply gets the time that its pages would get.
  void check_timeout(Worker& worker) {
    const auto pages = static_cast<int>(1 + worker.progress->rows / imaging::PageQuery{}.limit);
    if (Clock::now() < worker.started_at + timeout_ * pages) return;
    if (worker.job) replies_.push_back(timeout_of(*worker.job));
    worker.abandon();
  }

  std::chrono::milliseconds timeout_;
  std::array<Worker, 2> workers_;
  std::deque<Job> queue_;
  std::vector<imaging::PageReply> replies_;
};

}  // namespace

std::unique_ptr<imaging::Source> make_cfind_client(const settings::PacsAccess& access) {
  return std::make_unique<CfindClient>(access);
}

}  // namespace vigie::pacs
