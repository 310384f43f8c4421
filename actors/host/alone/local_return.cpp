#include "actors/host/alone/local_return.hpp"

#include <algorithm>
#include <optional>
#include <string>

#include "actors/core/room/rules/twins.hpp"
#include "actors/core/room/state/patient_keys.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/node/failpoint.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

FileReport as_forwarded(const room::ParkedReport& parked) {
  const Report& r = parked.report;
  if (r.kind == ReportKind::preliminary) {
    return {r.author, r.at, Preliminary{parked.exam, r.epoch, r.id, r.text, r.critical},
            r.revision};
  }
  if (r.kind >= ReportKind::addendum) {
    return {r.author, r.at, ReviseReport{parked.exam, r.id, r.kind, r.text, r.critical},
            r.revision};
  }
  return {r.author, r.at, Sign{parked.exam, r.epoch, r.id, r.text, r.critical}, r.revision};
}

bool is_outcome_unknown(Errc code) { return code >= Errc::no_leader && code <= Errc::unreachable; }

/// Merges and cancellations reach the shared room with their stored messages.
std::vector<const Memo*> memos_to_forward(const room::State& local,
                                          const std::map<MemoKey, LogIndex>& forwarded) {
  std::vector<const Memo*> memos;
  for (const MemoKind kind : {MemoKind::patient, MemoKind::alias, MemoKind::lost_history}) {
    for (const Memo* memo : local.memos_of(kind)) {
      const auto at = forwarded.find(memo->key);
      if (at == forwarded.end() || at->second != memo->revision) memos.push_back(memo);
    }
  }
  return memos;
}

/// The payloads of both rooms stand side by side until the patient's next message joins them.
Batch joined_memo(const room::State& shared, const Memo& local) {
  const Memo* known = shared.memos().find(local.key);
  std::vector<std::string> payloads = known ? known->payloads : std::vector<std::string>();
  bool has_dropped = false;
  for (const std::string& payload : local.payloads) {
    if (!std::ranges::contains(payloads, payload)) payloads.push_back(payload);
    if (payloads.size() <= limits::memo_payloads_count) continue;
    payloads.erase(payloads.begin());
    has_dropped = true;
  }
  // It is spare only if it is so in both rooms.
  const std::string text = !known || known->text == local.text ? local.text : "";
  Batch batch{.steps = {{Remember{local.key, std::move(payloads), text}}},
              .memos = {{local.key, known ? known->revision : LogIndex{}}}};
  const bool may_have_hazard = known && known->key.kind == MemoKind::patient && known->text.empty();
  if (has_dropped && may_have_hazard) batch.steps.push_back({lost_history(local.key.hospital)});
  return batch;
}

}  // namespace

bool expedite_messages(LocalRoomPorts& ports, const room::State& state, const Exam& exam) {
  const Request& request = exam.request;
  return ports.expedite_messages(request.key, room::public_patient_key(state, request.patient_key));
}

bool LocalReturn::is_done() const {
  const room::State& state = local_.room().state();
  return state.exams().size() == 0 && state.parked().size() == 0 && under_way_.empty() &&
         forwarding_.empty() && local_.unreplicated() == 0 && local_.kept_reports().empty() &&
         local_.is_in_service() && memos_under_way_.empty() &&
         memos_to_forward(state, forwarded_memos_).empty();
}

bool LocalReturn::is_due(Now now) {
  const bool is_new_second = now.boot >= second_ends_;
  if (is_new_second) {
    second_ends_ = now.boot + 1_s;
    tried_.clear();
    tried_reports_.clear();
  }
  const LogIndex applied = local_.room().applied();
  const bool has_changed = std::exchange(scanned_, applied) != applied;
  return std::exchange(has_answer_, false) || has_changed || is_new_second;
}

bool LocalReturn::work(Now now) {
  if (!is_due(now)) return false;
  const ClockStep step = local_.node().shell.clock.step_to(shared_.fed_now(now), now);
  if (!is_within(step.change - to_shared_time_.change)) to_shared_time_ = step;
  adapt_window(now);
  remove_imported(now);
  forward_parked_reports(now);
  if (!is_moving_ && bytes_in_flight_ < window_bytes_) hand_over(now);
  return std::exchange(has_proposed_, false);
}

bool LocalReturn::take_back(Now now) {
  window_bytes_ = window_bytes_min;  // the next line may be thinner
  has_twin_.clear();
  if (!is_due(now)) return false;
  remove_imported(now);
  const room::State& state = local_.room().state();
  state.briefs().each([&](const room::ExamBrief& brief) {
    if (brief.state != ExamState::held) return;
    const Exam& exam = *state.exams().find(brief.id);
    const room::ImportRecord* known = shared_.room().state().imports().find(exam.id);
    const bool has_arrived = known && known->revision >= exam.timeline.back().index;
    if (!has(exam.flags, ExamFlag::moved) || has_arrived) return;
    if (!tried_.insert({exam.id, room::ReturnStep::stay}).second) return;
    has_proposed_ = true;
    local_.on_local(now, ReadHere{exam.id, {}}, [](const Answer&) {});
  });
  return std::exchange(has_proposed_, false);
}

LocalReturn::Rank LocalReturn::rank_of(const Exam& exam, bool may_search) {
  const room::State &local = local_.room().state(), &shared = shared_.room().state();
  const auto waits = [&](ExamId id) {
    const Exam* one = local.exams().find(id);
    return one && is_open(*one);
  };
  // The order that replaces an ended one cannot leave before it.
  const Bits128 key = room::order_hash(exam.request.key);
  const room::OrderRecord* latest = local.order_of(key);
  if (is_open(exam) || (latest && waits(latest->exam)) ||
      std::ranges::any_of(exam.children, waits)) {
    return Rank::open;
  }
  if (may_search && !has_twin_.contains(exam.id)) has_twin_[exam.id] = room::has_twin(shared, exam);
  if (shared.order_of(key) || (has_twin_.contains(exam.id) && has_twin_[exam.id]))
    return Rank::duplicate;
  const bool is_awaited = !exam.tasks.empty() || exam.state == ExamState::validated ||
                          has(exam.flags, ExamFlag::goes_preliminary);
  return is_awaited ? Rank::awaited : Rank::finished;
}

/// A search for twins passes over the shared room, so each scan makes only some of them.
std::vector<LocalReturn::RankedExam> LocalReturn::ranked_exams() {
  constexpr std::size_t searches_per_scan = 128;
  const std::size_t searched_max = has_twin_.size() + searches_per_scan;
  const room::State& state = local_.room().state();
  std::vector<RankedExam> exams;
  state.briefs().each([&](const room::ExamBrief& brief) {
    if (under_way_.contains(brief.id)) return;
    const Rank rank = rank_of(*state.exams().find(brief.id), has_twin_.size() < searched_max);
    exams.emplace_back(Priority{rank, brief.urgency}, brief.received_at, brief.id);
  });
  std::ranges::sort(exams);
  return exams;
}

FedTime LocalReturn::in_shared_time(FedTime local) const {
  return local >= to_shared_time_.since ? local + to_shared_time_.change : local;
}

/// An error of at most clock_tolerance is not corrected, because a correction changes message ids
/// and opens tasks. The wait is therefore no longer than that.
bool LocalReturn::is_ahead_of_shared_room(const Exam& exam, Now now) const {
  const FedTime earliest = in_shared_time(room::returns_not_before(local_.room().state(), exam));
  const Millis ahead = earliest - shared_.fed_now(now);
  return ahead > 0_ms && is_within(ahead);
}

/// The memos precede the finished exams, because new shared orders need the hazards in them.
/// While an exam waits for its stored messages, those of less urgent exams are not expedited.
void LocalReturn::hand_over(Now now) {
  const room::State& state = local_.room().state();
  const bool is_replaying = ports_.stored_messages() > 0;
  const bool has_memos = !memos_to_forward(state, forwarded_memos_).empty();
  std::vector<ExamId> to_move;
  std::size_t bytes = bytes_in_flight_;
  std::optional<Priority> waiting;
  for (const auto& [priority, received_at, id] : ranked_exams()) {
    if (waiting && priority != *waiting) break;
    if (bytes >= window_bytes_ || to_move.size() == limits::returned_exams_count) break;
    if (priority.first == Rank::finished && (is_replaying || has_memos)) break;
    const Exam& exam = *state.exams().find(id);
    const room::ReturnStep step = room::return_step(state, exam);
    if (step == room::ReturnStep::stay) continue;
    if (expedite_messages(ports_, state, exam)) {
      waiting = priority;
      continue;
    }
    if (is_ahead_of_shared_room(exam, now) || !tried_.insert({id, step}).second) continue;
    auto exported =
        room::export_exam(state, id, static_cast<std::uint64_t>(record_.frozen_at.value));
    exported.record =
        room::redated(std::move(exported.record), to_shared_time_, state.directory().rules);
    bytes += exported.record.size();
    step == room::ReturnStep::move ? to_move.push_back(id)
                                   : add_to_import(now, id, std::move(exported));
  }
  propose_import(now);
  if (!to_move.empty()) return move_exams(now, std::move(to_move));
  if (!is_replaying) forward_memos(now);
}

void LocalReturn::move_exams(Now now, std::vector<ExamId> exams) {
  is_moving_ = has_proposed_ = true;
  local_.on_local(now, MoveExams{std::move(exams)}, [this](const Answer&) {
    is_moving_ = false;
    has_answer_ = true;
  });
}

/// Several entries share the window, so that both directions of the line are busy.
void LocalReturn::add_to_import(Now now, ExamId exam, room::ExportedExam exported) {
  const bool goes_alone = refused_.contains(exam);
  if (goes_alone) propose_import(now);
  under_way_.insert(exam);
  next_import_.bytes += exported.record.size();
  next_import_.command.records.push_back(std::move(exported.record));
  next_import_.exams.push_back({exam, exported.hash});
  if (goes_alone || next_import_.bytes >= window_bytes_ / 4) propose_import(now);
}

void LocalReturn::propose_import(Now now) {
  if (next_import_.exams.empty()) return;
  failpoint(Failpoint::local_moved);
  auto entry = std::exchange(next_import_, {});
  propose_paced(
      now, std::move(entry.command), entry.bytes,
      [this, exams = std::move(entry.exams)](const Answer& answer) { imported(exams, answer); });
}

void LocalReturn::propose_paced(Now now, Command command, std::size_t bytes,
                                std::function<void(const Answer&)> done) {
  bytes_in_flight_ += bytes;
  has_proposed_ = true;
  shared_.on_local(now, std::move(command),
                   [this, now, bytes, done = std::move(done)](const Answer& answer) {
                     bytes_in_flight_ -= bytes;
                     answered_.emplace_back(now.boot, bytes);
                     if (answer.code == Errc::ok)
                       has_answer_ = true;  // a failure is repeated within a second
                     done(answer);
                   });
}

void LocalReturn::adapt_window(Now now) {
  for (const auto& [proposed_at, bytes] : std::exchange(answered_, {})) {
    const bool is_prompt = now.boot - proposed_at <= delay_target;
    window_bytes_ =
        is_prompt ? window_bytes_ + bytes : window_bytes_ - std::min(window_bytes_, bytes) / 2;
    window_bytes_ = std::clamp(window_bytes_, window_bytes_min, window_bytes_max);
  }
}

void LocalReturn::imported(const std::vector<RemovedExam>& exams, const Answer& answer) {
  if (answer.code == Errc::ok) {
    shared_.metrics().local_room.imported.add(exams.size());
    to_remove_.exams.insert(to_remove_.exams.end(), exams.begin(), exams.end());
    return;
  }
  for (const RemovedExam& one : exams) {
    under_way_.erase(one.exam);
    if (is_outcome_unknown(answer.code) || !refused_.insert(one.exam).second) continue;
    telemetry::log_error("local_import_refused",
                         {{"exam", exam_number(local_.directory(), one.exam)},
                          {"code", answer.code},
                          {"advice", "see ops/docs/runbook-alerts.md#vigiereturnstuck"}});
  }
}

/// A reader may sign after the exam has left, as when their lease had expired.
void LocalReturn::forward_parked_reports(Now now) {
  const room::State& state = local_.room().state();
  for (const auto& [key, slot] : state.parked().slots()) {
    const ReportId id = key;
    if (forwarding_.size() >= limits::returned_exams_count) break;
    const bool waits = forwarding_.contains(id) || state.exams().find(slot.record.exam);
    if (waits || !tried_reports_.insert(id).second) continue;
    forwarding_.insert(id);
    has_proposed_ = true;
    FileReport report = as_forwarded(slot.record);
    report.written = in_shared_time(report.written);
    shared_.on_local(now, std::move(report), [this, id](const Answer& answer) {
      has_answer_ = true;
      if (answer.code == Errc::ok) return to_remove_.reports.push_back(id);
      forwarding_.erase(id);
    });
  }
}

void LocalReturn::forward_memos(Now now) {
  constexpr std::size_t entry_overhead_bytes = 512;
  for (const Memo* memo : memos_to_forward(local_.room().state(), forwarded_memos_)) {
    if (bytes_in_flight_ >= window_bytes_) break;
    if (!memos_under_way_.insert(memo->key).second) continue;
    std::size_t bytes = entry_overhead_bytes;
    for (const std::string& payload : memo->payloads) bytes += payload.size();
    propose_paced(now, joined_memo(shared_.room().state(), *memo), bytes,
                  [this, key = memo->key, revision = memo->revision](const Answer& answer) {
                    memos_under_way_.erase(key);
                    if (answer.code == Errc::ok) forwarded_memos_[key] = revision;
                  });
  }
}

void LocalReturn::remove_imported(Now now) {
  while (!to_remove_.exams.empty() || !to_remove_.reports.empty()) {
    failpoint(Failpoint::local_imported);
    RemoveExams command{{}, std::exchange(to_remove_.reports, {})};
    while (!to_remove_.exams.empty() && command.exams.size() < limits::returned_exams_count) {
      command.exams.push_back(to_remove_.exams.back());
      to_remove_.exams.pop_back();
    }
    has_proposed_ = true;
    local_.on_local(now, command, [this, command](const Answer&) {
      for (const RemovedExam& one : command.exams) under_way_.erase(one.exam);
      for (const ReportId report : command.reports) forwarding_.erase(report);
      has_answer_ = true;
    });
  }
}

}  // namespace vigie::actors
