#include "tests/sim/basis_rules.hpp"

#include <algorithm>
#include <format>

#include "tests/sim/received_result.hpp"
#include "tests/sim/safety_rules.hpp"

namespace vigie::sim {
namespace {

bool is_outstanding_report(const Delivery& row) {
  return row.has_report() && row.state != DeliveryState::acked;
}

/// A message that replaces or retracts the report in that person's chart is on its way. I28 gives
/// such a row a task if the hospital's listener does not take it.
bool has_follow_up(const Exam& exam, std::uint8_t recipient, std::uint64_t person) {
  return std::ranges::any_of(exam.deliveries, [&](const Delivery& row) {
    if (row.recipient != recipient || row.state == DeliveryState::acked) return false;
    if (!row.has_report() && !row.is_retraction()) return false;
    const std::string& payload =
        row.chart ? exam.former_charts.at(row.chart - 1u).sealed : exam.request.sealed;
    return person_in(payload) == person;
  });
}

/// A person has phoned the hospital about a message that did not arrive.
bool records_call(const LedgerRules::Entry& entry, const Exam& exam, TaskKind task) {
  const auto* close = std::get_if<CloseTask>(&entry.command);
  return close && entry.answer.code == Errc::ok && entry.answer.exam == exam.id &&
         close->task == task;
}

bool is_harmless_change(const LedgerRules::Entry& entry) {
  const auto* change = std::get_if<Amend>(&entry.command);
  return change && entry.answer.code == Errc::ok && change->identity &&
         change->assessment.impact == Impact::quiet;
}

}  // namespace

bool BasisRules::is_checked(RoomId room, LogIndex index) const {
  const auto first = checked_from_.find(room);
  return first != checked_from_.end() && index >= first->second;
}

void BasisRules::check(const Entry& entry, SessionId session, const std::set<ExamId>& parents) {
  const room::State& state = entry.state;
  if (state.scalars().level >= first_level_ &&
      checked_from_.try_emplace(state.local_room(), state.scalars().index).second) {
    for (const auto& [id, slot] : state.exams().slots()) {
      count(SafetyCase::level_rose_with_report_pending,
            std::ranges::any_of(slot.record.deliveries, is_outstanding_report));
    }
  }
  follow_command(entry, state.sessions().find(session));
  for (const ExamId id : parents) {
    const Exam* exam = state.exams().find(id);
    if (!exam || !person_in(exam->request.sealed)) continue;
    const auto follow = [&](const Exam& one) {
      follow_order(entry, one);
      if (state.scalars().level < first_level_) accept_level_12_texts(one, state.scalars().index);
    };
    follow(*exam);
    for (const ExamId child : exam->children) {
      if (const Exam* reading = state.exams().find(child)) follow(*reading);
    }
    check_follow_up(entry, *exam);
    check_nothing_is_held(entry, *exam);
  }
}

void BasisRules::count_change(const Entry& entry, const Exam& exam, const Ordered& before) {
  const Track& track = track_of(entry, exam.id);
  const Ordered& now = track.now;
  const bool has_text = !exam.reports.empty();
  count(SafetyCase::side_changed_after_text, has_text && now.side != before.side);
  count(SafetyCase::patient_changed_after_text, has_text && now.person != before.person);
  count(SafetyCase::procedure_changed_after_text,
        has_text && now.examination != before.examination);
  count(SafetyCase::harmless_change_after_text, has_text && is_harmless_change(entry));
  if (has_text && now != before) {
    count(SafetyCase::changed_back_after_text, track.all.contains(now));
    count(SafetyCase::changed_locally_after_text, exam.local.room != 0);
    count(SafetyCase::changed_with_report_pending, track.has_pending_report);
    count(SafetyCase::changed_with_listener_down, track.has_failed_report);
  }
}

void BasisRules::arrived(const DeliveryJob& job, Time cleared_at, Time now) {
  Hospital& hospital = hospital_of(job.record.request);
  if (!hospital.is_followed || !person_in(job.record.request.sealed)) return;
  const std::optional<ReceivedResult> result = received_result(job);
  if (!result) return;
  const RoomId room = job.record.local.room;
  if (is_checked(room, job.index)) check_lines(job, result->named, result->lines);
  const std::pair chart{job.recipient, result->named.person};
  // A node that stalls between its read barrier and its write cannot know of the newer message.
  const bool is_overtaken = std::exchange(hospital.last_arrival[job.recipient], now) > cleared_at;
  if (result->is_retraction || is_overtaken) {
    hospital.charts.erase(chart);
  } else {
    hospital.charts[chart] = {result->named, room, job.exam, job.index};
  }
}

void BasisRules::check_lines(const DeliveryJob& job, const Ordered& named,
                             const std::vector<std::string>& lines) {
  for (const std::string& line : lines) {
    const auto written = written_for_.find(line);
    if (written == written_for_.end()) continue;
    const auto& [words, orders] = *written;
    count(SafetyCase::confirmed_text_received, confirmed_.contains({words, named}));
    count(SafetyCase::typed_heading_received, words.starts_with("> "));
    if (orders.contains(named)) continue;
    std::string others;
    for (const Ordered& order : orders) {
      if (order.person / 10 == named.person / 10) others += " " + to_string(order);
    }
    findings_.add("I32",
                  std::format("a message for {} carries \"{}\", which was written for{}{}",
                              to_string(named), words, others, ledger_history(job.record)),
                  job.index, job.exam);
  }
}

void BasisRules::check_follow_up(const Entry& entry, const Exam& exam) {
  if (has(exam.flags, ExamFlag::moved)) return;  // the shared room takes over
  const RoomId room = entry.state.local_room();
  const LogIndex index = entry.state.scalars().index;
  const Ordered now = ordered_in(exam.request);
  const bool needs_message = is_checked(room, index) && !is_ended_unread(exam.state) &&
                             !records_call(entry, exam, TaskKind::undelivered);
  std::erase_if(hospital_of(exam.request).charts, [&](const auto& chart) {
    const auto& [recipient, person] = chart.first;
    const Filed& filed = chart.second;
    const bool is_known = filed.room == room && filed.exam == exam.id && filed.index <= index;
    // The hospital has removed the report by hand, also from a chart that the exam has returned to.
    const bool was_wrong =
        filed.named != now || std::ranges::any_of(exam.former_charts, [&](const FormerChart& one) {
          return person_in(one.sealed) == person;
        });
    if (is_known && was_wrong && records_call(entry, exam, TaskKind::wrong_chart)) return true;
    if (!is_known || filed.named == now) return false;
    if (!needs_message) return true;
    const bool is_with_regulator =
        person != now.person &&
        std::ranges::count(exam.tasks, TaskKind::wrong_chart, &Task::kind) > 0;
    const bool is_with_duty_head =
        person != now.person && filed.is_parked &&
        std::ranges::contains(exam.tasks, TaskKind::local_conflict, &Task::kind);
    // A chart that the exam has no space to list is the regulator's from then on.
    const bool is_unlisted = is_with_regulator && exam.former_charts.size() == former_charts_max;
    if (is_with_duty_head || is_unlisted) return true;
    if (has_follow_up(exam, recipient, person) || is_with_regulator) {
      count(SafetyCase::superseded_text_followed_up, true);
      return false;
    }
    findings_.add("I32",
                  std::format("the hospital has a report for {}, the order is for {}, and nothing "
                              "follows it after {}{}",
                              to_string(filed.named), to_string(now), name_of(entry.command),
                              ledger_history(exam)),
                  index, exam.id);
    return true;
  });
}

/// Neither a harmless change itself, nor anything on an order that has had no other change.
void BasisRules::check_nothing_is_held(const Entry& entry, const Exam& exam) {
  const LogIndex index = entry.state.scalars().index;
  Track& track = track_of(entry, exam.id);
  track.has_pending_report = std::ranges::any_of(exam.deliveries, is_outstanding_report);
  track.has_failed_report = std::ranges::any_of(exam.deliveries, [](const Delivery& row) {
    return is_outstanding_report(row) && row.fault != DeliveryFault::none;
  });
  const Hospital& hospital = hospital_of(exam.request);
  if (!hospital.is_followed || !is_checked(entry.state.local_room(), index)) return;
  if (hospital.has_changed && (!is_harmless_change(entry) || track.changed_at == index)) return;
  const bool is_held =
      entry.answer.reason.why == Why::request_changed &&
      (entry.answer.exam == exam.id || std::ranges::contains(exam.children, entry.answer.exam));
  std::string changes;
  for (const Event& event : entry.effects.events) {
    if (event.exam == exam.id && event.kind == EventKind::report_outdated)
      changes += " " + event.text;
  }
  const bool is_recalled =
      !hospital.has_changed &&
      std::ranges::contains(exam.deliveries, recall_message, &Delivery::version);
  if (!is_held && changes.empty() && !is_recalled) return;
  findings_.add("I32",
                std::format("a text is held back after {}, and the order has the same{}{}",
                            name_of(entry.command), changes.empty() ? " values" : changes,
                            ledger_history(exam)),
                index, exam.id);
}

void BasisRules::stop_following(const room::State& state) {
  for (const auto& [id, slot] : state.exams().slots()) {
    Hospital& hospital = hospital_of(slot.record.request);
    hospital.is_followed = false;
    hospital.charts.clear();
  }
}

void BasisRules::local_data_lost(SiteId site) {
  for (auto& [order, hospital] : hospitals_) {
    std::erase_if(hospital.charts, [&](const auto& chart) {
      return chart.second.room != 0 && door_of(chart.second.exam) == site;
    });
  }
}

}  // namespace vigie::sim
