#include "nodes/audit/trail.hpp"

#include <pthread.h>
#include <sodium.h>

#include <algorithm>
#include <chrono>
#include <utility>

#include "messages/types/directory.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/audit/masking.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::audit {
namespace {

/// Bounds the time for which one write holds the mutex.
constexpr std::size_t batch_bytes = 64 * 1024;

template <class Map>
const typename Map::mapped_type& found_or_empty(const Map& map, typename Map::key_type key) {
  static const typename Map::mapped_type empty{};
  const auto at = map.find(key);
  return at == map.end() ? empty : at->second;
}

bool may_fold(const Accessor& who, const Access& access) {
  const bool is_download = access.kind == AuditKind::read && access.outcome == Errc::ok &&
                           access.what.ends_with("_download");
  // An auditor's commands begin with the same query, so a refusal may be the only line of one.
  const bool is_auditor_refused = who.role == Role::auditor && access.outcome != Errc::ok;
  const bool is_query = access.kind == AuditKind::read || access.kind == AuditKind::audit;
  return is_query && !is_download && !is_auditor_refused;
}

/// Somebody has come to a console or a screen.
bool is_arrival(const Access& access) {
  if (access.kind == AuditKind::attach) return access.outcome == Errc::ok;
  return access.kind == AuditKind::login && access.outcome_text == "ok" &&
         (access.what == "login" || access.what == "unlock");
}

}  // namespace

UtcTime system_time() {
  const auto since_epoch = std::chrono::system_clock::now().time_since_epoch();
  return {std::chrono::duration_cast<std::chrono::milliseconds>(since_epoch).count()};
}

Trail::Trail(TrailSettings settings, telemetry::AuditMetrics& metrics)
    : settings_(std::move(settings)), metrics_(metrics), files_(settings_.folder) {}

Trail::~Trail() {
  if (!thread_.joinable()) return;
  {
    const std::lock_guard lock(mutex_);
    is_stopping_ = true;
    add_own("stop");
  }
  stopped_.notify_one();
  thread_.join();
  maintain();
}

void Trail::open() {
  const int initialised = sodium_init();  // selects the fastest BLAKE2b for this processor
  VIGIE_ASSERT(initialised >= 0);
  const std::lock_guard lock(mutex_);
  if (!settings_.syslog.empty()) {
    syslog_ = std::make_unique<SyslogCopy>(settings_.syslog, settings_.centre, metrics_,
                                           settings_.is_rfc5424);
  }
  if (const auto opened = files_.open(); !opened) set_failing(opened.error());
  last_entry_ = files_.found_entry();
  synced_sequence_ = files_.head().sequence;
  const std::uint64_t torn = files_.torn_bytes();
  add_own("start", torn == 0 ? "" : "torn_bytes=" + std::to_string(torn));
  write_all();
}

void Trail::start() {
  open();
  thread_ = std::thread([this] { run(); });
}

void Trail::run() {
  ::pthread_setname_np(::pthread_self(), "vigie-audit");
  while (true) {
    maintain();
    std::unique_lock lock(mutex_);
    if (stopped_.wait_for(lock, std::chrono::seconds(1), [this] { return is_stopping_; })) return;
  }
}

void Trail::set_directory(const Directory& directory) {
  const std::lock_guard lock(mutex_);
  for (const Person& one : directory.people) people_[one.id] = {one.name, one.establishment};
  for (const Establishment& one : directory.establishments) hospitals_[one.id] = one.name;
  for (const Site& one : directory.sites) codes_[one.id] = one.code;
}

void Trail::record(const Accessor& who, const Access& access) {
  const std::string reason = access.reason.empty() ? std::string() : masked_reason(access);
  Access written = access;
  written.reason = reason;
  const AuditedExam none;
  const auto exams = access.exams.empty() ? std::span(&none, 1) : access.exams;

  const std::lock_guard lock(mutex_);
  const UtcTime now = settings_.clock();
  if (access.entry) last_entry_ = access.entry;
  if (is_arrival(access)) repeats_.note_login(who.person);
  const bool folds = may_fold(who, access);
  const Repeats::Read read = folds ? repeats_.read_of(who, access) : Repeats::Read{};
  for (const AuditedExam& exam : exams) {
    if (!folds || !repeats_.is_repeat(now, read, exam)) add(now, who, written, exam);
  }
}

void Trail::add(UtcTime now, const Accessor& who, Access access, AuditedExam exam) {
  if (waiting_bytes_ >= settings_.waiting_bytes_max && !write_all()) {
    ++dropped_;
    return metrics_.lost.add();
  }
  if (formatted_.empty() || now != formatted_at_) formatted_ = timestamp(now);
  formatted_at_ = now;
  const std::string_view day = std::string_view(formatted_).substr(0, day_bytes);
  if (batches_.empty() || batches_.back().size() >= batch_bytes ||
      !batches_.back().starts_with(day)) {
    batches_.emplace_back().reserve(1024);
  }
  std::string& batch = batches_.back();
  const std::size_t before = batch.size();
  access.entry = last_entry_;  // in every line, so that a restart reads only the last one
  const auto& [name, employer] = found_or_empty(people_, who.person);
  // A hospital's auditor also sees the logins and sessions of its staff.
  if (!exam.exam && !exam.hospital && access.kind != AuditKind::command) exam.hospital = employer;
  append_body(batch, formatted_, who, access, exam,
              {name, found_or_empty(hospitals_, exam.hospital),
               found_or_empty(codes_, door_of(exam.exam))});
  waiting_bytes_ += batch.size() - before;
}

void Trail::add_own(std::string_view what, std::string_view detail) {
  add(settings_.clock(), {}, {.kind = AuditKind::trail, .what = what, .detail = detail});
}

void Trail::flush() {
  const std::lock_guard lock(mutex_);
  write_all();
}

bool Trail::is_failing() const {
  const std::lock_guard lock(mutex_);
  return is_failing_;
}

bool Trail::write_all() {
  while (!is_failing_ && !batches_.empty()) write_batch();
  return !is_failing_;
}

bool Trail::write_batch() {
  const auto lines = files_.append(batches_.front());
  if (!lines) {
    set_failing(lines.error());
    return false;
  }
  if (syslog_) syslog_->add(*lines);
  waiting_bytes_ -= batches_.front().size();
  batches_.pop_front();
  return true;
}

void Trail::set_failing(const Error& error) {
  if (std::exchange(is_failing_, true)) return;
  metrics_.failing.set(1);
  telemetry::log_error("audit_failing", {{"why", error.what},
                                         {"advice", "see ops/docs/audit.md#when-writing-fails"}});
}

void Trail::maintain() {
  retry();
  const UtcTime now = settings_.clock();
  const bool is_due = now < checkpoint_at_ || now - checkpoint_at_ >= checkpoint_interval;
  std::optional<AuditHead> checkpoint;
  if (is_due) {
    const std::lock_guard lock(mutex_);
    if (write_all()) add_own("checkpoint");
    if (write_all()) checkpoint = files_.head();
  }
  if (!sync() || !checkpoint) return;
  checkpoint_at_ = now;
  {
    const std::lock_guard lock(mutex_);
    synced_checkpoint_ = checkpoint;
  }
  expire(now);
}

/// Takes the mutex for one batch at a time, since many may be waiting.
void Trail::retry() {
  while (true) {
    const std::lock_guard lock(mutex_);
    files_.check_file();
    if (!is_failing_) return;
    if (!batches_.empty() && !write_batch()) return;
    if (!batches_.empty()) continue;
    is_failing_ = false;
    metrics_.failing.set(0);
    telemetry::log_info("audit_resumed", {{"lost_lines", dropped_}});
    if (dropped_ == 0) return;
    add_own("lost", "lines=" + std::to_string(std::exchange(dropped_, 0)));
    repeats_ = {};  // a read that continues may have lost its line
    return;
  }
}

bool Trail::sync() {
  std::unique_lock lock(mutex_);
  write_all();
  const OpenFiles unsynced = files_.take_unsynced();
  const std::uint64_t sequence = files_.head().sequence;
  lock.unlock();
  const std::uint64_t lines = sequence - std::exchange(synced_sequence_, sequence);
  metrics_.lines.add(lines);
  for (const auto& file : unsynced) {
    const auto synced = file->sync();
    if (synced) continue;
    metrics_.lost.add(lines);  // the kernel may have discarded them, and reports that only once
    telemetry::log_error("audit_sync_failed", {{"why", synced.error().what}, {"lines", lines}});
    return false;
  }
  return true;
}

/// The line that announces a deletion is durable first: verification accepts no other.
void Trail::expire(UtcTime now) {
  const auto files = list_files(settings_.folder);
  const std::size_t count = files ? expired_count(*files, now, settings_.keep_days) : 0;
  if (count == 0) return;
  {
    const std::lock_guard lock(mutex_);
    add_own("expired", "through=" + std::to_string((*files)[count].first - 1) +
                           " keep_days=" + std::to_string(settings_.keep_days));
    if (!write_all()) return;
  }
  if (!sync()) return;
  for (const TrailFile& file : std::span(*files).first(count)) {
    std::error_code error;
    std::filesystem::remove(settings_.folder / file.name(), error);
    if (!error) continue;
    return telemetry::log_warning("audit_file_not_deleted",
                                  {{"file", file.name()}, {"why", error.message()}});
  }
}

LogIndex Trail::last_entry() const {
  const std::lock_guard lock(mutex_);
  return last_entry_;
}

std::optional<AuditHead> Trail::synced_head() const {
  const std::lock_guard lock(mutex_);
  return synced_checkpoint_;
}

Result<std::string> Trail::answer(const Accessor& auditor, std::string_view text) {
  auto request = parse_request(text);
  if (const EstablishmentId own = auditor.only_hospital; own && request) {
    const EstablishmentId asked = std::exchange(request->hospital, own);
    if (asked && asked != own) request = Error{Errc::unauthorised, "you audit another hospital"};
  }
  if (!request) {
    record(auditor, {.kind = AuditKind::audit, .what = "list", .outcome = request.error().code});
    return request.error();
  }
  std::vector<AuditedExam> exams;
  for (const ExamId exam : request->exams) exams.push_back({exam});
  const std::string detail = summary_of(*request);
  record(auditor, {.kind = AuditKind::audit,
                   .what = request->verifies ? "verify" : "list",
                   .exams = exams,
                   .detail = detail});
  std::unique_lock lock(mutex_);
  write_all();
  const std::uint64_t written = files_.head().sequence;
  lock.unlock();
  const auto page = read_page(settings_.folder, *request, written, page_bytes_default, archive_);
  if (!page) return page.error();
  return replies::json_text(*page);
}

}  // namespace vigie::audit
