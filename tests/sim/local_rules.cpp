#include "tests/sim/local_rules.hpp"

#include <algorithm>

#include "actors/core/room/invariants.hpp"
#include "actors/core/room/rules/local_room.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/protocol/assignment_events.hpp"

namespace vigie::sim {
namespace {

/// Two attempts of the leader.
constexpr Millis reopening_within = 40_s;

bool has_conflict_task(const Exam& exam) {
  return std::ranges::count(exam.tasks, TaskKind::local_conflict, &Task::kind) > 0;
}

/// Such as the written order of a phoned exam that was linked, and has closed.
bool is_ordered_again(const room::State& shared, ExamId id) {
  const Exam* exam = shared.exams().find(id);
  return exam && has(exam->flags, ExamFlag::reused_number);
}

/// As its hospital knows it: an import gives an exam another authority if its key is taken.
OrderKey hospitals_key(const Exam& exam) {
  OrderKey key = exam.request.key;
  if (key.authority.starts_with("local ")) key.authority = "H";
  return key;
}

}  // namespace

// The centres.

void LocalRules::status(SiteId site, const LocalStatus& status) {
  CentreState& centre = centres_[site];
  const LocalState before = std::exchange(centre.state, status.state);
  if (before == status.state) return;
  if (before == LocalState::returning) {
    return count(status.state == LocalState::open ? LocalCase::cut_during_return
                                                  : LocalCase::returned);
  }
  if (!status.room || before == LocalState::open) return;
  if (status.room == centre.room) return count(LocalCase::resumed_after_restart);
  centre.room = status.room;
  count(before == LocalState::awaiting ? LocalCase::opened_on_confirmation
                                       : LocalCase::opened_automatically);
}

void LocalRules::data_lost(SiteId site) {
  const std::size_t lost =
      std::erase_if(messages_, [&](const Message& message) { return message.site == site; }) +
      std::erase_if(reports_under_way_, [&](ReportId id) { return reports_.at(id).site == site; });
  if (lost > 0) count(LocalCase::disk_lost);
  for (auto& [key, order] : orders_) {  // its hospital may have to order again
    const bool was_there =
        door_of(order.may_be_final) == site || door_of(order.sent_locally) == site;
    if (was_there && !order.first_shared) order.is_lost = true;
  }
}

LocalRules::Order& LocalRules::order_of(const Exam& exam) {
  return orders_[{hospitals_key(exam), exam.request.patient_key}];
}

void LocalRules::observe_node(SiteId site, bool is_quarantined) {
  if (is_quarantined && centres_[site].state == LocalState::open)
    findings_.add("I15", "a quarantined node works alone", {}, {}, site);
}

void LocalRules::observe_local(SiteId site, const room::Room& room) {
  if (std::exchange(centres_[site].seen, room.applied()) == room.applied()) return;
  for (const std::string& what : room::violations(room)) {
    findings_.add(what.substr(0, what.find(' ')), what + ", in a local room", room.applied(), {},
                  site);
  }
  for (const auto& [id, slot] : room.state().exams().slots()) {
    const auto [known, is_new] = room_of_.try_emplace(id, room.state().local_room());
    if (!is_local_exam(id) || known->second != room.state().local_room()) {
      findings_.add("I15", "a local exam has an id that another room uses", {}, id, site);
    }
    const Exam& exam = slot.record;
    follow_joined_texts(exam);
    if (!is_new || exam.parent || has(exam.flags, ExamFlag::goes_preliminary)) continue;
    order_of(exam).may_be_final = id;
    check_final(order_of(exam));
  }
}

/// A stored signature that waited for a region becomes part of a report with the region's id.
/// That report must then reach the shared room in its place.
void LocalRules::follow_joined_texts(const Exam& exam) {
  const auto whole = std::ranges::find(exam.reports, ReportKind::final_, &Report::kind);
  if (whole == exam.reports.end() || !reports_under_way_.contains(whole->id)) return;
  for (const Report& part : exam.reports) {
    const bool is_joined = part.settled && part.id != whole->id && whole->text.contains(part.text);
    if (is_joined && reports_under_way_.erase(part.id) > 0) report_acknowledged(whole->id);
  }
}

void LocalRules::check_final(const Order& order) {
  if (order.is_lost || !order.may_be_final || !order.first_shared ||
      order.first_shared == order.may_be_final)
    return;
  findings_.add("I15", "a local report may go out as final, but the shared room has the order too",
                {}, order.may_be_final, door_of(order.may_be_final));
}

// The shared room.

void LocalRules::observe_shared(const room::State& shared,
                                const std::vector<const Event*>& events) {
  std::set<ExamId> changed;
  for (const Event* event : events) {
    take(shared, *event);
    check_claim(shared, *event);
    if (imported_.contains(event->exam)) changed.insert(event->exam);
  }
  for (const ExamId id : changed) {
    if (const Exam* exam = shared.exams().find(id)) check_second_reading(shared, *exam);
  }
  observe_parked(shared);
  std::erase_if(messages_, [&](const Message& message) { return has_arrived(shared, message); });
  std::erase_if(reports_under_way_,
                [&](ReportId id) { return has_arrived(shared, id, reports_.at(id)); });
}

void LocalRules::take(const room::State& shared, const Event& event) {
  if (event.kind == EventKind::read_twice) notified_.emplace(event.exam, event.by);
  if (event.kind == EventKind::exam_reopened && !event.by) {
    count(LocalCase::reopened_for_late_report);
    imported_.insert(event.exam);
  }
  const bool is_import = event.kind == EventKind::exam_imported;
  const bool is_task =
      event.kind == EventKind::task_opened &&
      (event.text == name_of(TaskKind::settle_late) ||
       (event.text == name_of(TaskKind::phoned_before) && is_ordered_again(shared, event.exam)) ||
       event.text == name_of(TaskKind::local_conflict));
  if (!is_import && !is_task && event.kind != EventKind::request_submitted) return;
  const Exam* exam = shared.exams().find(event.exam);
  if (!exam || exam->parent) return;
  Order& order = order_of(*exam);
  order.has_task = order.has_task || is_task;
  follow_examination(shared, *exam);
  if (!order.first_shared) {
    order.first_shared = exam->id;
    shared_orders_.insert(room::order_hash(exam->request.key));
    check_final(order);
  }
  if (is_import) check_import(shared, *exam);
}

void LocalRules::follow_examination(const room::State& shared, const Exam& exam) {
  Examination& both = examinations_[exam.request.sealed];
  const bool is_new = !std::exchange(both.part(exam).shared, exam.id);
  both.is_of_cut |= is_new && (is_local_exam(exam.id) || !shared.scalars().unreachable.empty());
  for (const ExamId id : {both.call.shared, both.order.shared}) {
    const Exam* one = shared.exams().find(id);
    both.has_task |=
        one && (has_conflict_task(*one) || room::has_task(*one, TaskKind::phoned_before));
    const bool may_be_erased = id && !one && shared.forgotten().changed;
    const bool is_other_examination = one && one->stops.count > 0;
    both.is_judged |=
        is_new && (may_be_erased || is_other_examination || shared.scalars().level < Level{10});
  }
  check_examination(both);
}

/// No room can know of both before the import, so the task may follow the second report until then.
void LocalRules::check_examination(Examination& both) {
  const auto is_done = [](const Examination::Part& one) { return one.shared && one.is_delivered; };
  if (!both.is_of_cut || !is_done(both.call) || !is_done(both.order)) return;
  if (std::exchange(both.is_judged, true)) return;
  count(LocalCase::phoned_and_read_twice);
  if (both.has_task) return;
  findings_.add("I15", "a call and its order got two final reports without a task", {},
                both.order.shared);
}

void LocalRules::check_import(const room::State& shared, const Exam& exam) {
  count(!imported_.insert(exam.id).second ? LocalCase::imported_again
        : !is_local_exam(exam.id)         ? LocalCase::imported_onto_known_order
        : is_open(exam)                   ? LocalCase::imported_waiting
                                          : LocalCase::imported_finished);
  if (std::ranges::count(exam.reports, ReportKind::final_, &Report::kind) > 1) {
    findings_.add("I11", "an imported exam has two final reports", shared.scalars().index, exam.id);
  }
  const auto current = std::ranges::find(exam.reports, ReportKind::final_, &Report::kind);
  const bool counts_as_delivered =
      current != exam.reports.end() &&
      std::ranges::any_of(exam.deliveries, [&](const Delivery& line) {
        return line.version == current->version && line.state == DeliveryState::acked &&
               !line.chart;  // a suspended report keeps its row for the former patient
      });
  if (counts_as_delivered && !delivered_finals_.contains(current->id)) {
    findings_.add("I11", "an imported report counts as delivered, but never arrived as final",
                  shared.scalars().index, exam.id);
  }
  if (is_ended_unread(exam.state)) return;
  for (const ExamId id : shared.exams_of(exam.request.patient_key)) {
    const Exam& other = *shared.exams().find(id);
    const bool is_twin = id != exam.id && !other.parent && !is_ended_unread(other.state) &&
                         hospitals_key(other) == hospitals_key(exam);
    if (is_twin)
      findings_.add("I11", "an import made a second exam of one order", shared.scalars().index, id);
  }
}

/// ExamTracks checks that the events reach the readers' sessions (I17).
void LocalRules::check_second_reading(const room::State& shared, const Exam& exam) {
  const auto current = std::ranges::find(exam.reports, ReportKind::final_, &Report::kind);
  if (current == exam.reports.end()) return;
  for (const Report& late : exam.reports) {
    const bool is_second = late.kind == ReportKind::late && !late.settled &&
                           late.author != current->author &&
                           reports_.contains(late.id) != reports_.contains(current->id);
    if (!is_second || !second_readings_.insert(late.id).second) continue;
    count(LocalCase::read_twice);
    const auto fail = [&](const std::string& what) {
      findings_.add("I15", "an exam was read twice, " + what, shared.scalars().index, exam.id);
    };
    // It may have opened before a change of patient.
    order_of(exam).has_task |= room::has_task(exam, TaskKind::settle_late);
    if (!order_of(exam).has_task) fail("and the duty head got no task");
    for (const PersonId reader : {current->author, late.author}) {
      if (!notified_.contains({exam.id, reader}))
        fail("and person " + std::to_string(reader.value) + " was not notified");
    }
  }
}

void LocalRules::check_claim(const room::State& shared, const Event& event) {
  const auto claimed = claimed_.find(event.exam);
  if (event.kind == EventKind::exam_copied) {
    count(LocalCase::claimed);
    claimed_[event.exam] = event.at + room::claim_duration;
  } else if (event.kind == EventKind::exam_imported || event.kind == EventKind::exam_directed ||
             event.kind == EventKind::images_wanted) {
    claimed_.erase(event.exam);
  } else if (is_given(event.kind) && claimed != claimed_.end() && event.at < claimed->second) {
    const bool is_new = event.epoch.index == event.index.value && event.text != "resumed";
    if (is_new) {
      findings_.add("I15", "a claimed exam was given to a reader", shared.scalars().index,
                    event.exam);
    }
  }
}

/// A local report on an exam that another reader signed, and that has closed since.
void LocalRules::observe_parked(const room::State& shared) {
  shared_at_ = shared.scalars().at;
  std::map<ExamId, FedTime> waiting;
  for (const auto& [id, slot] : shared.parked().slots()) {
    const room::ParkedReport& parked = slot.record;
    const room::OrderRecord* order = shared.orders().find(parked.exam);
    const bool was_read = order && order->closed_at && !order->unread &&
                          order->archived_at > shared.forgotten().through;
    if (!reports_.contains(id) || parked.report.settled || !was_read) continue;
    const auto known = parked_since_.find(parked.exam);
    waiting[parked.exam] = known == parked_since_.end() ? shared_at_ : known->second;
  }
  parked_since_ = std::move(waiting);
}

// What was acknowledged.

void LocalRules::acknowledged(SiteId site, const OrderKey& key, const Command& command) {
  if (const auto* change = std::get_if<Amend>(&command)) {  // the newest side must arrive
    if (!change->assessment.concerns.contains(Concern::side)) return;
    std::erase_if(messages_, [&](const Message& older) {
      return older.order == room::order_hash(key) && std::holds_alternative<Amend>(older.command);
    });
  }
  messages_.push_back({site, room::order_hash(key), key.number, command});
}

void LocalRules::report_sent(SiteId site, ReportId report, ExamId exam, ReportKind kind) {
  reports_[report] = {site, exam, kind};
  reports_under_way_.insert(report);
}

/// A message that came too late for the shared exam, or contradicts it, is left to a person.
bool LocalRules::has_arrived(const room::State& shared, const Message& message) {
  const room::OrderRecord* order = shared.order_of(message.order);
  if (!order) return shared_orders_.contains(message.order);  // erased since
  const auto when = [&](bool is_there, LocalCase what) {
    if (is_there) count(what);
    return is_there;
  };
  if (std::holds_alternative<Submit>(message.command)) return when(true, LocalCase::order_arrived);
  const Exam* exam = shared.exams().find(order->exam);
  if (const auto* amend = std::get_if<Amend>(&message.command)) {
    if (when(exam && exam->request.side == amend->request.side, LocalCase::change_arrived))
      return true;
  } else if (std::holds_alternative<Cancel>(message.command)) {
    if (when(order->unread || (exam && exam->cancel_asked_at), LocalCase::cancellation_arrived))
      return true;
  } else if (when(exam && (exam->images > 0 || stage_of(*exam) >= ExamState::ready),
                  LocalCase::images_arrived)) {
    return true;
  }
  return !exam || !is_open(*exam) || has_conflict_task(*exam);
}

bool LocalRules::has_arrived(const room::State& shared, ReportId id, const LocalReport& report) {
  const room::ImportRecord* import = shared.imports().find(report.exam);
  // A restored copy brings its child exams a second time, and they get new ids.
  const bool is_own_exam = shared.resolve(report.exam) == report.exam;
  // A forwarded report goes to the first of the two.
  const Exam* first = shared.exams().find(report.exam);
  const bool is_in_first = first && std::ranges::any_of(first->reports, [&](const Report& one) {
                             return one.id == id && one.kind == ReportKind::late;
                           });
  const ExamId there = import && !is_in_first ? import->exam : report.exam;
  const Exam* exam = shared.exams().find(there);
  // A text for a changed order is held. It is no report, so I11 does not look for it later.
  if (exam && std::ranges::count(exam->held_texts, id, &Report::id) > 0) return true;
  const bool is_in_exam = exam && std::ranges::any_of(exam->reports, [&](const Report& one) {
                            return one.id == id && one.kind != ReportKind::preliminary;
                          });
  // An exam that ended long before its import closes at once. I11 then searches its archive record.
  const bool is_archived = !exam && is_own_exam && import && records_.was_transferred(id);
  if (!is_in_exam && !is_archived && !shared.parked().find(id))
    return !exam && shared.forgotten().changed && import;
  records_.imported(id, there, shared.scalars().index);
  count(report.kind == ReportKind::final_ ? LocalCase::report_arrived
                                          : LocalCase::addendum_arrived);
  return true;
}

void LocalRules::check_end(const std::set<SiteId>& still_alone) {
  for (const Message& message : messages_) {
    if (still_alone.contains(message.site)) continue;
    findings_.add("I7",
                  "a local room acknowledged " + std::string(name_of(message.command)) +
                      " for order " + message.number + ", which did not reach the shared room",
                  {}, {}, message.site);
  }
  for (const ReportId id : reports_under_way_) {
    const LocalReport& report = reports_.at(id);
    if (!report.is_acknowledged || still_alone.contains(report.site)) continue;
    findings_.add("I7",
                  "report " + std::to_string(id.value) +
                      ", signed in a local room, did not reach the shared room",
                  {}, report.exam, report.site);
  }
  for (const auto& [exam, since] : parked_since_) {
    if (shared_at_ - since < reopening_within) continue;
    findings_.add("I15", "a closed exam was read twice, and its reader was not notified", {}, exam);
  }
  for (const auto& [key, order] : orders_) {
    if (order.preliminaries.empty() || order.finals.empty()) continue;
    count(LocalCase::final_after_preliminary);
  }
}

// The hospitals.

void LocalRules::delivered(const DeliveryJob& job) {
  const Exam& exam = job.record;
  const auto report = std::ranges::find_if(exam.reports, [&](const Report& one) {
    return one.kind == ReportKind::final_ && one.version == job.version;
  });
  if (report == exam.reports.end()) return;
  Order& order = order_of(exam);
  if (has(exam.flags, ExamFlag::goes_preliminary)) {
    order.preliminaries.insert(report->id);
    return count(LocalCase::sent_as_preliminary);
  }
  if (exam.local.room) {
    count(LocalCase::sent_as_final);
    order.sent_locally = exam.id;
  }
  Examination& both = examinations_[exam.request.sealed];
  both.part(exam).is_delivered = true;
  check_examination(both);
  order.finals.insert(report->id);
  delivered_finals_.insert(report->id);
  if (order.finals.size() > 1 && !order.has_task && !order.is_lost) {
    findings_.add("I15", "a hospital got two differing final reports without a task", job.index,
                  job.exam);
  }
}

}  // namespace vigie::sim
