#include "tests/sim/ledger_rules.hpp"

#include <algorithm>
#include <format>
#include <utility>

#include "actors/core/room/rules/links.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "messages/types/node/ledger_rows.hpp"
#include "tests/sim/safety_rules.hpp"

namespace vigie::sim {
namespace {

using LedgerEntry = LedgerRules::Entry;

bool entry_has(const LedgerEntry& entry, const Exam& exam, EventKind kind) {
  return std::ranges::any_of(entry.effects.events, [&](const Event& event) {
    return event.exam == exam.id && event.kind == kind;
  });
}

TaskKind task_closed_by_person(const LedgerEntry& entry, const Exam& exam) {
  const auto* close = std::get_if<CloseTask>(&entry.command);
  const bool is_done = close && entry.answer.code == Errc::ok && entry.answer.exam == exam.id;
  return is_done ? close->task : TaskKind::none;
}

/// Deadlines that an entry leaves due fire with the next one.
bool has_deadlines_left(const room::State& state) {
  return !state.due().empty() && state.due().begin()->first <= state.scalars().at;
}

bool is_same_message(const Delivery& a, const Delivery& b) {
  return a.version == b.version && a.recipient == b.recipient && a.issued == b.issued;
}

bool is_acknowledged_row(const Delivery& row) { return row.state == DeliveryState::acked; }

bool withdraws_report(const Exam& exam, ReportVersion version) {
  return delivery_kind(version) == DeliveryKind::chart_withdrawal ||
         std::ranges::any_of(exam.reports, [&](const Report& report) {
           return report.version == version && report.kind == ReportKind::withdrawal;
         });
}

ReportVersion last_signed_version(const Exam& exam) {
  ReportVersion last;
  for (const Report& report : exam.reports) last = std::max(last, report.version);
  return last;
}

FedTime task_deadline(const Exam& exam, const Delivery& row, const Rules& rules) {
  if (row.kind() == DeliveryKind::protocol) return row.issued_at + rules.protocol_ack;
  if (row.is_notice()) return row.issued_at + rules.undelivered;
  // A later version or a resend restarts the timeout, which is noticed at the next change of
  // centre.
  const FedTime since = is_open(exam) ? row.issued_at : std::max(row.issued_at, exam.state_since);
  return since + rules.undelivered + rules.delivery_owner_timeout;
}

/// A chart's withdrawal may be retried behind later messages; the report then follows it again.
bool must_precede(const Delivery& row, const Delivery& other) {
  if (row.kind() == DeliveryKind::chart_withdrawal) return false;
  if (row.issued != other.issued) return row.issued < other.issued;
  return row.kind() == other.kind() && row.chart == other.chart && row.version < other.version;
}

}  // namespace

// In the room.

void LedgerRules::check(const Entry& entry, std::set<ExamId> exams) {
  const room::State& state = entry.state;
  const LogIndex index = state.scalars().index;
  RoomRows& known = rooms_[&state];
  if (std::exchange(known.index, index) >= index) known.exams.clear();  // a new replay
  if (index.value % 64 == 0) {  // a forgotten row causes no event
    for (const auto& [site, id] : state.owed()) exams.insert(id);
  }
  for (const room::ArchivedExam& closed : entry.effects.archive) {
    for (const Row& row : known.exams[closed.exam]) {
      if (!is_acknowledged_row(row.last) && row.closed_by_person.empty())
        findings_.add("I28", "an exam was archived with a message that no person has seen", index,
                      closed.exam);
    }
  }
  for (const ExamId id : exams) {
    const Exam* exam = state.exams().find(id);
    if (!exam) continue;
    Hospital& hospital = hospitals_[id];
    if (state.scalars().level < Level{11}) {
      hospital.is_followed &= exam->deliveries.empty();
      continue;
    }
    check_exam(entry, *exam, known.exams[id]);
    check_protocol_is_issued(entry, *exam);
    if (state.local_room() && hospital.is_imported) continue;
    follow_patient(entry, *exam, hospital);
    check_last_message(entry, *exam, hospital);
  }
}

void LedgerRules::check_exam(const Entry& entry, const Exam& exam, std::vector<Row>& rows) {
  const std::vector<Row> before = std::exchange(rows, {});
  const TaskKind closed = task_closed_by_person(entry, exam);
  for (const Row& old : before) {
    if (!is_acknowledged_row(old.last) && !find_row(exam, old.last.version, old.last.recipient))
      check_dropped(entry, exam, old.last);
  }
  for (const Delivery& now : exam.deliveries) {
    if (!now.issued) continue;
    const auto old = std::ranges::find_if(
        before, [&](const Row& one) { return is_same_message(one.last, now); });
    Row& row = rows.emplace_back(old == before.end() ? Row{now} : *old);
    if (closed == TaskKind::undelivered || closed == TaskKind::wrong_chart) {
      row.closed_by_person.insert(closed);
      if (now.state != row.last.state) count(SafetyCase::retries_ended_by_person);
    }
    // The local room has already raised that preliminary report.
    if (is_open(exam) && has(exam.flags, ExamFlag::undelivered) &&
        entry_has(entry, exam, EventKind::exam_imported))
      row.closed_by_person.insert(TaskKind::undelivered);
    if (now.owner != row.last.owner) count(SafetyCase::report_failed_over, now.kind());
    row.last = now;
    if (now.state == DeliveryState::pending) check_sender(entry, exam, now, before);
    check_tasks(entry, exam, row);
  }
  const bool is_complete =
      !rows.empty() && std::ranges::all_of(exam.deliveries, is_acknowledged_row);
  require(!is_complete || !room::has_task(exam, TaskKind::undelivered), "I28",
          "every message is acknowledged, and the task undelivered is open", exam,
          entry.state.scalars().index);
}

void LedgerRules::check_dropped(const Entry& entry, const Exam& exam, const Delivery& row) {
  const LogIndex index = entry.state.scalars().index;
  const auto* result = std::get_if<DeliveryResult>(&entry.command);
  const bool has_failed =
      row.fault != DeliveryFault::none || (result && result->version == row.version);
  const bool may_be_outdated = entry.state.scalars().level >= Level{13} && exam.stops.count > 0;
  const auto is_replacement = [&](const Delivery& other) {
    if (other.recipient != row.recipient) return false;
    if (row.has_report() && other.is_retraction())
      return other.issued == index || (other.issued >= row.issued && !is_acknowledged_row(other));
    if (row.kind() == DeliveryKind::recall && other.kind() == DeliveryKind::chart_withdrawal)
      return has_failed;
    if (row.kind() == DeliveryKind::report)
      return (has_failed || may_be_outdated) && other.kind() == row.kind() &&
             other.version > row.version;
    return has_failed && row.is_notice() &&
           (other.has_report() || other.kind() == DeliveryKind::recall ||
            row.kind() == DeliveryKind::not_cancelled);
  };
  bool may_go = std::ranges::any_of(exam.deliveries, is_replacement);
  if (row.kind() == DeliveryKind::preliminary) {
    may_go |= !is_open(exam) || (result && result->outcome == DeliveryOutcome::unwanted);
  } else if (row.is_retraction()) {
    may_go |= task_closed_by_person(entry, exam) == TaskKind::wrong_chart;
  } else if (row.is_notice()) {
    may_go |= is_ended_unread(exam.state);
    // The review of a move issues the protocol again.
    may_go |= row.version == protocol_message && exam.stops.unreviewed.contains(Concern::patient);
    // A move that a local room takes from the shared one is reviewed there.
    may_go |= row.version == protocol_message && exam.stops.all.contains(Concern::patient) &&
              std::holds_alternative<ReadHere>(entry.command);
  }
  count(SafetyCase::message_superseded);
  if (may_go) return;
  require(false, "I28",
          std::format("message {}/{} left the ledger, and nothing supersedes it", row.version.value,
                      row.recipient)
              .c_str(),
          exam, index);
}

void LedgerRules::check_sender(const Entry& entry, const Exam& exam, const Delivery& row,
                               const std::vector<Row>& before) {
  const room::Scalars& now = entry.state.scalars();
  const Millis turn = entry.state.directory().rules.delivery_owner_timeout;
  require(row.since + turn > now.at || has_deadlines_left(entry.state), "I28",
          "a pending message does not change centre", exam, now.index);
  const Delivery& first = *first_pending(exam, row.recipient);
  require(row.owner == first.owner || !first.issued, "I27", "two centres send to one feed", exam,
          now.index);
  if (&row != &first || is_ended_unread(exam.state)) return;
  const auto previous_first = std::ranges::find_if(before, [&](const Row& old) {
    return old.last.recipient == row.recipient && old.last.state == DeliveryState::pending;
  });
  const bool is_known =
      previous_first != before.end() && is_same_message(previous_first->last, row);
  require(is_known || entry_has(entry, exam, EventKind::delivery_owed), "I28",
          "the next message was not announced to its centre", exam, now.index);
}

void LedgerRules::check_tasks(const Entry& entry, const Exam& exam, const Row& row) {
  const room::State& state = entry.state;
  const Delivery& message = row.last;
  if (is_acknowledged_row(message) || message.detail == room::moved_detail ||
      has(exam.flags, ExamFlag::moved) || has_deadlines_left(state))
    return;
  const bool is_overdue =
      task_deadline(exam, message, state.directory().rules) <= state.scalars().at;
  if (!is_overdue && !message.is_refused()) return;
  count(message.is_refused() ? SafetyCase::report_refused : SafetyCase::report_overdue,
        message.kind());
  const auto is_with_person = [&](TaskKind task) {
    return room::has_task(exam, task) || row.closed_by_person.contains(task);
  };
  require(is_with_person(TaskKind::undelivered), "I28", "a refused or overdue message has no task",
          exam, state.scalars().index);
  require(!message.is_retraction() || is_with_person(TaskKind::wrong_chart), "I29",
          "a chart keeps the report, and no regulator knows", exam, state.scalars().index);
}

void LedgerRules::check_protocol_is_issued(const Entry& entry, const Exam& exam) {
  if (!entry_has(entry, exam, EventKind::protocol_assigned) &&
      !entry_has(entry, exam, EventKind::protocol_revised))
    return;
  const Establishment* hospital = entry.state.directory().establishment(exam.request.establishment);
  if (!hospital || hospital->recipients.empty() || !is_open(exam)) return;
  if (!room::takes_protocols(entry.state, *hospital, hospital->recipients.front())) return;
  const Delivery* row = find_row(exam, protocol_message, 0);
  const LogIndex index = entry.state.scalars().index;
  require(row && row->issued == index, "I27", "a protocol is not sent", exam, index);
}

// At the hospital.

void LedgerRules::arrived(const DeliveryJob& job, Time cleared_at, Time now) {
  const Exam& exam = job.record;
  const Delivery& row = *find_row(exam, job.version, job.recipient);
  Hospital& hospital = hospitals_[job.exam];
  if (!row.issued || (exam.local.room && hospital.is_imported)) return stop_following(job.exam);
  count(SafetyCase::report_received, row.kind());
  Feed& feed = hospital.feeds[job.recipient];
  for (const auto& [other, at] : feed.arrivals) {
    // A node that stalls between its read barrier and its write cannot know of the newer message.
    if (at > cleared_at && !is_same_message(row, other)) hospital.is_followed = false;
    require(at > cleared_at || !must_precede(row, other), "I27",
            "a message arrived after a later one", exam, job.index);
  }
  feed.arrivals.emplace_back(row, now);
  if (row.kind() == DeliveryKind::protocol) feed.protocol = exam.protocol_version;
  if (withdraws_report(exam, row.version) || row.kind() == DeliveryKind::recall) {
    feed.charts.erase(exam.request.patient_key);
    feed.by_order = {};
  } else if (row.has_report()) {
    feed.by_order = feed.charts[exam.request.patient_key] = row.version;
  }
}

void LedgerRules::follow_patient(const Entry& entry, const Exam& exam, Hospital& hospital) {
  if (entry_has(entry, exam, EventKind::exam_imported)) {
    // An exam that was joined has had messages from two rooms.
    const bool is_joined = std::exchange(hospital.is_imported, true) || !is_local_exam(exam.id);
    hospital.is_followed &= !is_joined;
    // The checker misses a local room's entries once its log is compacted.
    for (const FormerChart& chart : exam.former_charts) hospital.addressed.insert(chart.patient);
    for (auto& [recipient, feed] : hospital.feeds) {
      if (!is_joined) feed.arrivals.clear();  // their indexes are those of the local log
    }
  }
  if (task_closed_by_person(entry, exam) == TaskKind::wrong_chart) hospital.is_followed = false;
  const PatientKey& patient = exam.request.patient_key;
  const auto* closed = std::get_if<AmendClosed>(&entry.command);
  const Amend* change = closed ? &closed->change : std::get_if<Amend>(&entry.command);
  if (std::exchange(hospital.patient, patient) != patient) {
    if (change && change->assessment.concerns.contains(Concern::patient))
      hospital.other_persons = hospital.addressed;
    hospital.other_persons.erase(patient);
    if (closed) count(SafetyCase::patient_changed_after_closing);
  }
  hospital.patients.insert(patient);
  // The centre that stored this text may have sent it by itself, under the identity that it knew.
  if (std::holds_alternative<FileReport>(entry.command))
    hospital.addressed.insert_range(hospital.patients);
  for (const Delivery& row : exam.deliveries) {
    if (row.has_report() && !row.chart && !withdraws_report(exam, row.version))
      hospital.addressed.insert(patient);
    // A recall is a result in that chart too.
    if (row.kind() == DeliveryKind::recall && !row.chart) hospital.addressed.insert(patient);
  }
  for (const Delivery& row : exam.deliveries) {
    if (!hospital.is_followed || row.issued != entry.state.scalars().index ||
        !withdraws_report(exam, row.version))
      continue;
    const PatientKey& chart = row.chart ? exam.former_charts.at(row.chart - 1u).patient : patient;
    require(hospital.addressed.contains(chart) || hospital.addressed.contains({}), "I29",
            "a withdrawal goes to a chart that never had the report", exam, row.issued);
  }
}

/// Once nothing is pending or under review, each feed holds what the room has.
void LedgerRules::check_last_message(const Entry& entry, const Exam& exam, Hospital& hospital) {
  const bool recalls = entry.state.scalars().level >= Level{13};
  const bool is_under_review =
      !recalls && (exam.stops.unreviewed | exam.stops.unacked).contains(Concern::patient) &&
      !is_ended_unread(exam.state);
  if (!hospital.is_followed || is_under_review || has(exam.flags, ExamFlag::moved) ||
      !std::ranges::all_of(exam.deliveries, is_acknowledged_row))
    return;
  const LogIndex index = entry.state.scalars().index;
  const ReportVersion newest = last_signed_version(exam);
  const bool is_withdrawn = newest && withdraws_report(exam, newest);
  const Establishment* listed = entry.state.directory().establishment(exam.request.establishment);
  for (std::uint8_t recipient = 0; listed && recipient < listed->recipients.size(); ++recipient) {
    const Feed& feed = hospital.feeds[recipient];
    require(!find_row(exam, protocol_message, recipient) || feed.protocol == exam.protocol_version,
            "I27", "the hospital has an outdated protocol", exam, index);
    // An exam that has had more charts than it can list leaves the others to a regulator.
    const bool is_with_regulator = exam.former_charts.size() == former_charts_max &&
                                   room::has_task(exam, TaskKind::wrong_chart);
    for (const auto& [patient, version] : feed.charts) {
      require(!patient || is_with_regulator ||
                  (!is_withdrawn && !hospital.other_persons.contains(patient)),
              "I29", "a chart keeps a report that is withdrawn or another person's", exam, index);
    }
    const bool awaits_author = recalls && room::has_task(exam, TaskKind::ack_change) &&
                               std::ranges::any_of(exam.reports, &Report::is_recalled);  // T74
    if (!newest || is_withdrawn || awaits_author) continue;
    const auto own = feed.charts.find(exam.request.patient_key);
    require(own != feed.charts.end() && own->second == newest && feed.by_order == newest, "I27",
            "the patient's chart lacks the current report", exam, index);
  }
  if (!newest || exam.former_charts.empty()) return;
  count(is_withdrawn                     ? SafetyCase::withdrawn_from_former_chart
        : hospital.other_persons.empty() ? SafetyCase::filed_after_merge
                                         : SafetyCase::filed_after_move);
}

void LedgerRules::require(bool holds, const char* invariant, const char* what, const Exam& exam,
                          LogIndex index) {
  if (!holds) findings_.add(invariant, what + ledger_history(exam), index, exam.id);
}

std::string ledger_history(const Exam& exam) {
  std::string text = exam.local.room ? ", in a local room; rows" : "; rows";
  for (const Delivery& row : exam.deliveries) {
    text += " " + std::to_string(row.version.value);
    for (const int part : {int{row.recipient}, int{row.chart}, static_cast<int>(row.state),
                           static_cast<int>(row.fault)})
      text += "/" + std::to_string(part);
    text += "@" + std::to_string(row.issued.value);
  }
  text += "; tasks";
  for (const Task& task : exam.tasks) text += " " + std::string(name_of(task.kind));
  text += "; timeline";
  for (const TimelineItem& item : exam.timeline)
    text += " " + std::to_string(item.index.value) + ":" +
            std::string(name_of(static_cast<EventKind>(item.event)));
  return text;
}

}  // namespace vigie::sim
