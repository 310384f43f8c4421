#include "nodes/site/query_thread.hpp"

#include <pthread.h>
#include <unistd.h>

#include <utility>

#include "ops/telemetry/log.hpp"

namespace vigie::site {
namespace {

void log_index_event(std::string_view event, const Error& cause) {
  // RocksDB's text about damage may quote a key, and so a patient's name.
  const std::string what = cause.code == Errc::corrupt ? "damaged data" : cause.what;
  telemetry::log_warning(event, {{"code", cause.code}, {"what", what}});
}

}  // namespace

QueryThread::QueryThread(const std::filesystem::path& data_dir, const storage::Journal& archive,
                         Complete complete)
    : archive_(archive),
      index_(data_dir / search::search_folder, archive, log_index_event),
      complete_(std::move(complete)),
      thread_([this] { run(); }) {}

QueryThread::~QueryThread() { stop(); }

void QueryThread::aim_at(search::IndexTarget target) {
  const std::lock_guard lock(mutex_);
  target_ = std::move(target);
  wake_.notify_one();
}

void QueryThread::post(actors::QueryJob job) {
  const std::lock_guard lock(mutex_);
  jobs_.push_back(std::move(job));
  wake_.notify_one();
}

void QueryThread::stop() {
  {
    const std::lock_guard lock(mutex_);
    is_stopping_ = true;
  }
  wake_.notify_one();
  if (thread_.joinable()) thread_.join();
}

void QueryThread::run() {
  ::pthread_setname_np(::pthread_self(), "query");
  [[maybe_unused]] const int niceness = ::nice(10);  // on Linux, of this thread alone
  actors::QuerySources sources{archive_, index_};
  std::optional<Clock::time_point> step_at;
  while (true) {
    actors::QueryJob job;
    {
      std::unique_lock lock(mutex_);
      const auto has_news = [this] { return is_stopping_ || target_ || !jobs_.empty(); };
      if (step_at) {
        wake_.wait_until(lock, *step_at, has_news);
      } else {
        wake_.wait(lock, has_news);
      }
      if (is_stopping_) return;
      if (target_) index_.aim_at(*std::exchange(target_, std::nullopt));
      if (!jobs_.empty()) {
        job = std::move(jobs_.front());
        jobs_.pop_front();
      }
    }
    step_at = step_index();
    if (!job) continue;
    complete_(job(sources));
    step_at = Clock::now();  // the job may have found the index damaged
  }
}

std::optional<QueryThread::Clock::time_point> QueryThread::step_index() {
  using Pace = search::SearchIndex::Pace;
  if (Clock::now() < retry_at_) return retry_at_;
  const Pace pace = index_.step();
  erased_ = index_.erased().value;
  if (pace == Pace::idle) return std::nullopt;
  if (pace == Pace::failing) return retry_at_ = Clock::now() + std::chrono::seconds(10);
  return Clock::now() + std::chrono::milliseconds(pace == Pace::polling ? 50 : 0);
}

}  // namespace vigie::site
