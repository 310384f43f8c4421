#include "actors/host/alone/local_opening.hpp"

#include <algorithm>
#include <utility>

#include "actors/core/room/local_room.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/node/failpoint.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

FileReport as_forwarded(const room::ParkedReport& parked) {
  const Report& r = parked.report;
  if (r.kind == ReportKind::preliminary) {
    return {r.author, r.at, Preliminary{parked.exam, r.epoch, r.id, r.text, r.critical}};
  }
  if (r.kind >= ReportKind::addendum) {
    return {r.author, r.at, ReviseReport{parked.exam, r.id, r.kind, r.text, r.critical}};
  }
  return {r.author, r.at, Sign{parked.exam, r.epoch, r.id, r.text, r.critical}};
}

bool is_outcome_unknown(Errc code) { return code >= Errc::no_leader && code <= Errc::unreachable; }

HostSettings local_settings(const Host& shared, const LocalJournal& journal, std::uint64_t room,
                            Now now) {
  const HostSettings& node = shared.settings();
  HostSettings s;
  s.self = node.self;
  s.site_name = node.site_name;
  s.federation = node.federation;
  s.version = node.version;
  s.machine_boot = node.machine_boot;
  s.run = node.run;
  s.build = node.build;
  if (node.complete_order) {
    s.complete_order = [&shared](const room::State& local, const room::State*, UtcTime at,
                                 Proposal& proposal) {
      shared.settings().complete_order(local, &shared.room().state(), at, proposal);
    };
  }
  if (node.compare_with_twins) {
    s.compare_with_twins = [&shared](const room::State& local, const room::State*,
                                     Command& command) {
      shared.settings().compare_with_twins(local, &shared.room().state(), command);
    };
  }
  s.pending_max = node.pending_max;
  s.scrub_pause = node.scrub_pause;
  s.snapshot_log_bytes = node.snapshot_log_bytes;
  s.snapshot_log_entries = node.snapshot_log_entries;
  s.instance = journal.instance;
  s.boot = journal.boot;
  s.clock_mark = journal.clock_mark;
  s.kept_mark = journal.kept_mark;
  s.black_box = journal.black_box;
  s.local_room = room;
  s.first_stamp = shared.fed_now(now);
  s.raft.self = node.self;
  s.raft.members.push_back({node.self, true, 0, 0});
  return s;
}

/// Merges and cancellations reach the shared room with their stored messages.
std::vector<const Memo*> memos_to_forward(const room::State& local,
                                          const std::map<MemoKey, LogIndex>& forwarded) {
  std::vector<const Memo*> memos;
  for (const MemoKind kind : {MemoKind::patient, MemoKind::alias}) {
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
  for (const std::string& payload : local.payloads) {
    if (std::ranges::count(payloads, payload) == 0) payloads.push_back(payload);
    if (payloads.size() > limits::memo_payloads_count) payloads.erase(payloads.begin());
  }
  return {.steps = {{Remember{local.key, std::move(payloads)}}},
          .memos = {{local.key, known ? known->revision : LogIndex{}}}};
}

}  // namespace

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
  const bool has_changed = std::exchange(scanned_, local_.room().applied()) != scanned_;
  return std::exchange(has_answer_, false) || has_changed || is_new_second;
}

bool LocalReturn::work(Now now) {
  if (!is_due(now)) return false;
  remove_imported(now);
  const room::State& state = local_.room().state();
  std::vector<ExamId> to_move, to_import;
  state.briefs().each([&](const room::ExamBrief& brief) {
    if (under_way_.contains(brief.id)) return;
    const room::ReturnStep step = room::return_step(state, *state.exams().find(brief.id));
    if (step == room::ReturnStep::stay || tried_.contains({brief.id, step})) return;
    std::vector<ExamId>& list = step == room::ReturnStep::move ? to_move : to_import;
    if (list.size() < limits::returned_exams_count) list.push_back(brief.id);
  });
  move_exams(now, std::move(to_move));
  import_exams(now, to_import);
  forward_parked_reports(now);
  forward_memos(now);
  return std::exchange(has_proposed_, false);
}

void LocalReturn::propose_local(Now now, Command command, std::vector<ExamId> exams) {
  const auto* removal = std::get_if<RemoveExams>(&command);
  std::vector<ReportId> reports = removal ? removal->reports : std::vector<ReportId>{};
  has_proposed_ = true;
  local_.on_local(now, std::move(command),
                  [this, exams = std::move(exams), reports = std::move(reports)](const Answer&) {
                    for (const ExamId exam : exams) under_way_.erase(exam);
                    for (const ReportId report : reports) forwarding_.erase(report);
                    has_answer_ = true;
                  });
}

void LocalReturn::move_exams(Now now, std::vector<ExamId> exams) {
  if (exams.empty()) return;
  for (const ExamId exam : exams) {
    under_way_.insert(exam);
    tried_.insert({exam, room::ReturnStep::move});
  }
  MoveExams command{exams};
  propose_local(now, std::move(command), std::move(exams));
}

void LocalReturn::import_exams(Now now, const std::vector<ExamId>& exams) {
  ImportExams command;
  std::vector<RemovedExam> members;
  std::size_t bytes = 0;
  const auto flush = [&] {
    if (members.empty()) return;
    propose_import(now, std::exchange(command, {}), std::exchange(members, {}));
    bytes = 0;
  };
  for (const ExamId exam : exams) {
    if (imports_in_flight_ >= imports_in_flight_max) break;
    const bool goes_alone = refused_.contains(exam);
    if (goes_alone) flush();
    room::ExportedExam exported = room::export_exam(local_.room().state(), exam);
    bytes += exported.record.size();
    command.records.push_back(std::move(exported.record));
    members.push_back({exam, exported.hash});
    if (goes_alone || bytes >= import_bytes) flush();
  }
  flush();
}

void LocalReturn::propose_import(Now now, ImportExams command, std::vector<RemovedExam> exams) {
  failpoint(Failpoint::local_moved);
  for (const RemovedExam& one : exams) {
    under_way_.insert(one.exam);
    tried_.insert({one.exam, room::ReturnStep::import});
  }
  ++imports_in_flight_;
  has_proposed_ = true;
  shared_.on_local(now, std::move(command), [this, exams = std::move(exams)](const Answer& answer) {
    imported(exams, answer);
  });
}

void LocalReturn::imported(const std::vector<RemovedExam>& exams, const Answer& answer) {
  --imports_in_flight_;
  has_answer_ = true;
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
    shared_.on_local(now, as_forwarded(slot.record), [this, id](const Answer& answer) {
      has_answer_ = true;
      if (answer.code == Errc::ok) return to_remove_.reports.push_back(id);
      forwarding_.erase(id);
    });
  }
}

void LocalReturn::forward_memos(Now now) {
  constexpr std::size_t under_way_max = 64;
  for (const Memo* memo : memos_to_forward(local_.room().state(), forwarded_memos_)) {
    if (memos_under_way_.size() == under_way_max) break;
    if (!memos_under_way_.insert(memo->key).second) continue;
    has_proposed_ = true;
    shared_.on_local(now, joined_memo(shared_.room().state(), *memo),
                     [this, key = memo->key, revision = memo->revision](const Answer& answer) {
                       memos_under_way_.erase(key);
                       if (answer.code != Errc::ok) return;  // tried again within a second
                       forwarded_memos_[key] = revision;
                       has_answer_ = true;
                     });
  }
}

void LocalReturn::remove_imported(Now now) {
  while (!to_remove_.exams.empty() || !to_remove_.reports.empty()) {
    failpoint(Failpoint::local_imported);
    RemoveExams command{{}, std::exchange(to_remove_.reports, {})};
    std::vector<ExamId> exams;
    while (!to_remove_.exams.empty() && exams.size() < limits::returned_exams_count) {
      command.exams.push_back(to_remove_.exams.back());
      exams.push_back(to_remove_.exams.back().exam);
      to_remove_.exams.pop_back();
    }
    propose_local(now, std::move(command), std::move(exams));
  }
}

LocalOpening::LocalOpening(Host& shared, LocalJournal journal, const LocalRecord& record, Now now)
    : shared_(shared),
      ports_(*journal.ports),
      metrics_(telemetry::no_metrics(), {}),
      host_(local_settings(shared, journal, record.room, now), std::move(journal.start),
            std::move(journal.room), shared.settings().run ^ record.room, now, ports_, metrics_,
            *journal.audit),
      return_(shared, host_),
      hazards_(shared, host_),
      record_(record),
      is_resumed_(!journal.record.empty()) {}

void LocalOpening::store(LocalRecord record) {
  record_ = std::move(record);
  ++record_no_;
  DiskJob job;
  job.batch.values.emplace_back(local_record_value, record_.bytes());
  ports_.write(std::move(job));
}

bool LocalOpening::pump(Now now) {
  const bool more = host_.pump(now);
  if (std::exchange(is_resumed_, false)) is_ready_ = is_founded();
  if (is_proposing_) return more;
  return await_record(now) || follow_directory(now) || more;
}

bool LocalOpening::follow_directory(Now now) {
  const room::State& shared = shared_.room().state();
  const bool is_newer = shared.directory().version > host_.room().directory().version;
  if (!is_newer || now.boot < found_at_) return false;
  is_proposing_ = true;
  found_at_ = now.boot + 10_s;
  host_.on_local(now, room::local_founding(shared, host_.settings().self, record_.room),
                 [this](const Answer& answer) {
                   is_proposing_ = false;
                   if (answer.code == Errc::ok) found_at_ = {};
                   if (answer.code == Errc::ok || answer.code == Errc::stopping) return;
                   telemetry::log_error("local_founding_failed", {{"code", answer.code}});
                 });
  return true;
}

/// The disk writes in order, so a commit shows that the record is stored. Its write also notes the
/// founding entry as committed, which a restart then applies at once.
bool LocalOpening::await_record(Now now) {
  if (!is_founded() || (is_ready_ && is_stored()) || now.boot < tick_at_) return false;
  failpoint(Failpoint::local_created);
  is_proposing_ = true;
  host_.on_local(now, Tick{}, [this, number = record_no_, retry = now.boot + 1_s](const Answer& a) {
    is_proposing_ = false;
    if (!a.index) {
      tick_at_ = retry;
      return;
    }
    synced_no_ = number;
    is_ready_ = true;
  });
  return true;
}

}  // namespace vigie::actors
