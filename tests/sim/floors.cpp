#include "tests/sim/floors.hpp"

namespace vigie::sim {
namespace {

/// A transition of the lifecycle, by the event that says that it happened.
struct Transition {
  std::string_view name;
  EventKind event;
};
constexpr Transition transitions[] = {
    {"T1", EventKind::request_submitted},
    {"T2", EventKind::request_refused_by_rule},
    {"T4", EventKind::regulation_released},
    {"T5", EventKind::info_requested},
    {"T5", EventKind::info_provided},
    {"T5", EventKind::info_overdue},
    {"T6", EventKind::protocol_assigned},
    {"T7", EventKind::exam_refused},
    {"T9", EventKind::acquisition_started},
    {"T9", EventKind::images_missing},
    {"T10", EventKind::images_progress},
    {"T10", EventKind::images_stalled},
    {"T10", EventKind::exam_ready},
    {"T11", EventKind::read_offered},
    {"T11", EventKind::exam_relaxed},
    {"T11", EventKind::exam_without_reader},
    {"T12", EventKind::read_accepted},
    {"T13", EventKind::read_declined},
    {"T13", EventKind::offer_expired},
    {"T13", EventKind::offer_withdrawn},
    {"T14", EventKind::read_released},
    {"T14", EventKind::lease_expired},
    {"T15", EventKind::report_preliminary},
    {"T16", EventKind::report_validated},
    {"T16b", EventKind::report_late},
    {"T16b", EventKind::late_settled},
    {"T17", EventKind::delivery_owed},
    {"T17", EventKind::delivery_acked},
    {"T17", EventKind::delivery_failed},
    {"T17", EventKind::exam_delivered},
    {"T18", EventKind::exam_closed},
    {"T20", EventKind::exam_cancelled},
    {"T6", EventKind::protocol_acked},
    {"T8", EventKind::protocol_revised},
    {"T14", EventKind::read_taken_over},
    {"T19", EventKind::report_revised},
    {"T21", EventKind::cancel_asked},
    {"T21", EventKind::cancel_refused},
    {"T22", EventKind::exam_held},
    {"T22", EventKind::exam_resumed},
    {"T23", EventKind::images_wanted},
    {"T24", EventKind::read_suspended},
    {"T25", EventKind::result_told},
    {"T28", EventKind::urgency_set},
    {"T31", EventKind::order_linked},
    {"routing", EventKind::exam_directed},
    {"routing", EventKind::exam_pinned},
    {"critical", EventKind::critical_acked},
    {"task", EventKind::task_opened},
    {"task", EventKind::task_closed},
    {"task", EventKind::task_overdue},
    {"child", EventKind::read_asked},
    {"child", EventKind::child_read},
    {"T15", EventKind::report_overdue},
    {"R3", EventKind::duty_taken},
    {"R3", EventKind::duty_offered},
    {"R3", EventKind::duty_lost},
    {"R4", EventKind::site_set},
    {"O21", EventKind::shift_set},
    {"O21", EventKind::shift_missed},
    {"F3", EventKind::exam_bypassed},
    {"T29", EventKind::exam_reopened},
    {"O12", EventKind::overflow_opened},
    {"O12", EventKind::overflow_closed},
    {"O17", EventKind::exam_handed_over},
    {"A1", EventKind::ai_received},
    {"T28", EventKind::request_amended},
    {"T30", EventKind::images_added},
    {"T33", EventKind::study_linked},
    {"T33", EventKind::study_unlinked},
    {"T33", EventKind::study_gone},
    {"T33", EventKind::prior_found},
    {"T34", EventKind::message_posted},
    {"T34", EventKind::messages_read},
    {"T44", EventKind::order_updated},
    {"T44", EventKind::procedure_changed},
    {"T44", EventKind::change_acked},
    {"local", EventKind::exam_imported},
    {"local", EventKind::read_twice},
    {"session", EventKind::session_attached},
    {"session", EventKind::session_ended},
    {"session", EventKind::reader_changed},
    {"site", EventKind::site_unreachable},
    {"site", EventKind::site_reachable},
    {"T56", EventKind::text_received},
    {"site", EventKind::directory_applied},
    {"T57", EventKind::instructions_received},
    {"T58", EventKind::wait_deferred},
    {"T60", EventKind::report_returned},
    {"T61", EventKind::critical_raised},
    {"T74", EventKind::report_outdated},
    {"T74", EventKind::report_confirmed},
};

/// The ranges of cases that must also occur with whole nodes, and not only in the command storm.
constexpr std::pair<SafetyCase, SafetyCase> cases_of_federations[] = {
    {SafetyCase::report_received, SafetyCase::recall_received},
    {SafetyCase::region_sent, SafetyCase::child_marked},
    {SafetyCase::side_changed_after_text, SafetyCase::level_rose_with_report_pending}};

template <class... Commands>
bool is_one_of(std::size_t command) {
  return ((command == Command(Commands{}).index()) || ...);
}

/// Nobody in this world gives these: there is one version, the clocks are what the leaders say, and
/// no federation is recovered; no roster is imported, no patient objects and no HL7 message is
/// parsed. Those of a local room never enter the shared log, and are counted as a LocalCase.
/// AmendClosed is part of the command storm.
bool is_given(std::size_t command) {
  return command != 0 && !is_one_of<ClockCorrection, SkipExamNumbers, PublishRoster, SetObjection,
                                    NoteRefusedMessage, FoundLocalRoom, ReadHere, MoveExams,
                                    RemoveExams, AmendClosed>(command);
}

/// From here on in the variant they steer an exam under way or the guard (exam_command.hpp,
/// guard_command.hpp), most of them in
/// vain where the exam has moved on: so these count when they were answered OK, and not once only.
const std::size_t steering_from = Command(ReviseProtocol{}).index();
constexpr std::uint64_t steered_min = 10;

/// A node's own, which nobody is answered. AckReport seldom comes before the feed's answer.
bool is_answered(std::size_t command) {
  return is_given(command) &&
         !is_one_of<FileReport, ReaderContact, WitnessAudit, ImportExams, Batch, Remember,
                    NoteRefusedOrder, NotifySender, NoteLinks, AckReport>(command);
}

std::uint64_t at(const std::array<std::uint64_t, event_kinds>& events, EventKind kind) {
  return events.at(static_cast<std::size_t>(kind));
}

std::string command_named(std::size_t number) { return std::string(command_info(number).name); }

}  // namespace

void Floors::add(const Outcome& r) {
  for (std::size_t i = 0; i < faults_.size(); ++i) faults_[i] += r.faults[i];
  for (std::size_t i = 0; i < events_.size(); ++i) events_[i] += r.exams.events[i];
  for (std::size_t i = 0; i < commands_.size(); ++i) commands_[i] += r.commands[i];
  for (std::size_t i = 0; i < done_.size(); ++i) done_[i] += r.done[i];
  for (std::size_t i = 0; i < local_.size(); ++i) local_[i] += r.local[i];
  for (std::size_t i = 0; i < safety_.size(); ++i) safety_[i] += r.safety[i];
  for (std::size_t i = 0; i < storm_.size(); ++i) storm_[i] += r.storm[i];
  runs_with_return_ += r.local_count(LocalCase::returned) > 0;
  guard_.add(r.guard);
  service_.add(r.service);
  installs_ += r.installs;
  blanks_ += r.blanks;
  in_order_ += r.in_order;
  by_deadline_ += r.by_deadline;
}

std::string Floors::table() const {
  std::string text = "faults:";
  for (std::size_t i = 0; i < faults_.size(); ++i) {
    text += " " + std::string(fault_names[i]) + "=" + std::to_string(faults_[i]);
  }
  text += "\ntransitions:";
  for (const Transition& t : transitions) {
    text += " " + std::string(t.name) + ":" + std::string(name_of(t.event)) + "=" +
            std::to_string(at(events_, t.event));
  }
  text += "\ncommands:";
  for (std::size_t i = 1; i < commands_.size(); ++i) {
    if (is_given(i)) text += " " + command_named(i) + "=" + std::to_string(commands_[i]);
  }
  text += "\nanswered ok:";
  for (std::size_t i = steering_from; i < done_.size(); ++i) {
    text += " " + command_named(i) + "=" + std::to_string(done_[i]);
  }
  text += "\nguard: duty handed over=" + std::to_string(guard_.handed_over) +
          " taken by a deputy=" + std::to_string(guard_.followed) +
          " raised by engines=" + std::to_string(guard_.raised) +
          " refused by an engine's limit=" + std::to_string(guard_.capped) +
          " quotas used up=" + std::to_string(guard_.full) +
          " stalled tasks=" + std::to_string(guard_.stalled_tasks) +
          " phone tasks=" + std::to_string(guard_.phone_tasks) +
          " late report tasks=" + std::to_string(guard_.late_report_tasks);
  text += "\nlocal room: runs_with_return=" + std::to_string(runs_with_return_);
  for (std::size_t i = 0; i < local_.size(); ++i) {
    text += " " + std::string(local_case_names[i]) + "=" + std::to_string(local_[i]);
  }
  text += "\nsafety (federation+storm):";
  for (std::size_t i = 0; i < safety_.size(); ++i) {
    text += " " + std::string(safety_case_names[i]) + "=" + std::to_string(safety_[i]) + "+" +
            std::to_string(storm_[i]);
  }
  text += "\nliveness: commits=" + std::to_string(service_.commits) +
          " relayed=" + std::to_string(service_.relayed) +
          " thin_line=" + std::to_string(service_.thin_line) +
          " slow_disks=" + std::to_string(service_.slow_disks) +
          " outages=" + std::to_string(service_.outages);
  return text + "\nsnapshots installed: " + std::to_string(installs_) +
         ", records erased: " + std::to_string(blanks_) +
         ", assignments that overtook others: " + std::to_string(in_order_) +
         ", by deadline: " + std::to_string(by_deadline_) + "\n";
}

std::vector<std::string> Floors::missing() const {
  std::vector<std::string> all;
  for (std::size_t i = 0; i < faults_.size(); ++i) {
    if (faults_[i] == 0) all.push_back("fault " + std::string(fault_names[i]));
  }
  for (const Transition& t : transitions) {
    if (at(events_, t.event) > 0) continue;
    all.push_back(std::string(t.name) + " " + std::string(name_of(t.event)));
  }
  for (std::size_t i = 1; i < commands_.size(); ++i) {
    if (is_given(i) && commands_[i] == 0) all.push_back("command " + command_named(i));
  }
  for (std::size_t i = steering_from; i < done_.size(); ++i) {
    if (is_answered(i) && done_[i] < steered_min)
      all.push_back("command " + command_named(i) + " done");
  }
  for (std::size_t i = 0; i < local_.size(); ++i) {
    if (local_[i] == 0) all.push_back("local room: " + std::string(local_case_names[i]));
  }
  for (std::size_t i = 0; i < safety_.size(); ++i) {
    if (safety_[i] + storm_[i] == 0) all.push_back("safety: " + std::string(safety_case_names[i]));
  }
  for (const auto& [first, last] : cases_of_federations) {
    for (auto i = static_cast<std::size_t>(first); i <= static_cast<std::size_t>(last); ++i) {
      if (safety_[i] == 0) all.push_back(std::string(safety_case_names[i]) + " in a federation");
    }
  }
  if (guard_.handed_over == 0) all.push_back("duty handed over");
  if (guard_.followed == 0) all.push_back("duty taken by a deputy");
  if (guard_.raised == 0) all.push_back("exam raised by an engine");
  if (guard_.capped == 0) all.push_back("engine at its hourly limit");
  if (guard_.full == 0) all.push_back("quota used up");
  if (guard_.stalled_tasks == 0) all.push_back("task for stalled images");
  if (guard_.phone_tasks == 0) all.push_back("task to phone a hospital");
  if (guard_.late_report_tasks == 0) all.push_back("task to settle a late report");
  if (service_.relayed == 0) all.push_back("commit through a relay");
  if (service_.thin_line == 0) all.push_back("commit over a thin line");
  if (service_.slow_disks == 0) all.push_back("commit on very slow disks");
  if (service_.outages == 0) all.push_back("centre reported as out of service");
  if (installs_ == 0) all.push_back("snapshot installed");
  if (blanks_ == 0) all.push_back("archive record erased");
  if (in_order_ == 0) all.push_back("assignment that overtook others");
  if (by_deadline_ == 0) all.push_back("assignment by deadline");
  return all;
}

}  // namespace vigie::sim
