#include "actors/core/views/incidents.hpp"

#include <algorithm>
#include <set>

#include "actors/core/room/idle.hpp"
#include "actors/core/room/listing.hpp"
#include "actors/core/room/rules/refused_orders.hpp"
#include "actors/core/room/visibility.hpp"
#include "actors/core/views/bounds.hpp"
#include "actors/core/views/exam_view.hpp"
#include "actors/core/views/feeds_view.hpp"
#include "actors/core/views/undelivered.hpp"
#include "actors/core/views/waits_view.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/exam_number.hpp"

namespace vigie::views {
namespace {

bool is_in_service(const View& v, SiteId site) { return !std::ranges::contains(v.silent, site); }

/// The hospital's number in the directory. Support may not see a request's own callback number.
std::string phone_of(const View& v, const Exam& exam) {
  const Establishment* hospital = v.directory.establishment(exam.request.establishment);
  return hospital ? hospital->phone : std::string{};
}

replies::DeliveryProblem delivery_problem(const View& v, const Delivery& delivery) {
  using replies::DeliveryProblem;
  if (delivery.is_refused()) return DeliveryProblem::failed;
  return is_in_service(v, delivery.owner) ? DeliveryProblem::no_acknowledgement
                                          : DeliveryProblem::centre_out_of_service;
}

/// Without a leader no task is opened, so the age counts as well as the task.
bool is_incident(const View& v, const Undelivered& one) {
  const Millis allowed =
      std::min(one.is_urgent() ? urgent_report_wait_max : 10_min, v.directory.rules.undelivered);
  return one.delivery->is_refused() || one.since + allowed < v.now ||
         room::has_task(*one.exam, TaskKind::undelivered);
}

/// Reports whose exam had left the room: somebody must look where they belong.
std::vector<replies::ParkedIncident> parked_rows(const View& v) {
  std::vector<replies::ParkedIncident> rows;
  for (const auto& [id, slot] : v.state.parked().slots()) {
    const room::ParkedReport& parked = slot.record;
    if (parked.report.settled) continue;
    rows.push_back({.exam = exam_number(v.directory, parked.exam),
                    .report = id,
                    .author = v.signer(parked.report),
                    .at = v.utc(parked.report.at)});
  }
  return rows;
}

/// Signed where nobody led, and on this node's disk until somebody does: their hospitals wait.
std::vector<replies::StoredIncident> unforwarded_rows(const View& v) {
  std::vector<replies::StoredIncident> rows;
  for (const FileReport& stored_report : v.kept) {
    const ExamId id = exam_of(stored_report);
    const Exam* exam = v.state.exams().find(id);
    rows.push_back({.exam = exam_number(v.directory, id),
                    .author = v.person(stored_report.author),
                    .urgency = exam ? std::optional(exam->urgency) : std::nullopt,
                    .establishment = exam ? v.establishment(exam->request.establishment) : "",
                    .since = v.utc(stored_report.written),
                    .phone = exam ? phone_of(v, *exam) : ""});
  }
  return rows;
}

std::vector<replies::CentreIncident> centre_rows(const View& v) {
  std::vector<replies::CentreIncident> rows;
  for (const Site& site : v.directory.sites) {
    if (site.membership == Membership::removed) continue;
    const room::SiteWork work = v.state.work_of(site.id);
    const bool in_service = is_in_service(v, site.id);
    if (in_service && !site.draining && work.closed_posts == 0 && !work.degraded) continue;
    rows.push_back({.site = site.name,
                    .in_service = in_service,
                    .reachable = in_service,
                    .draining = site.draining,
                    .closed_posts = work.closed_posts,
                    .degraded = work.degraded});
  }
  return rows;
}

/// Unsigned exams that a local room has marked as moved. While the centre is cut off again, nobody
/// there is offered them, and the shared room may not have them.
std::vector<replies::MovedIncident> moved_rows(const View& v) {
  std::vector<replies::MovedIncident> rows;
  v.state.briefs().each([&](const room::ExamBrief& brief) {
    if (brief.state != ExamState::held || rows.size() == limits::hand_over_count) return;
    const Exam& e = *v.state.exams().find(brief.id);
    if (!has(e.flags, ExamFlag::moved)) return;
    rows.push_back({.exam = exam_number(v.directory, e.id),
                    .establishment = v.establishment(e.request.establishment),
                    .urgency = e.urgency,
                    .since = v.utc(e.state_since),
                    .phone = phone_of(v, e)});
  });
  return rows;
}

/// False, and the reply is marked as incomplete, if one of its lists has reached the limit.
bool has_room(replies::Incidents& reply, std::size_t rows) {
  if (rows < limits::hand_over_count) return true;
  reply.complete = false;
  return false;
}

replies::ExamIncident exam_incident(const View& v, const Exam& e) {
  return {exam_number(v.directory, e.id), v.establishment(e.request.establishment), e.urgency};
}

/// A hospital's first report is listed beyond the limit, because its page depends on that row.
void add_undelivered(replies::Incidents& reply, const View& v, const Undelivered& one,
                     std::set<EstablishmentId>& listed) {
  if (!is_incident(v, one)) return;
  const Exam& e = *one.exam;
  const bool is_first = one.is_report() && listed.insert(e.request.establishment).second;
  if (!is_first && !has_room(reply, reply.deliveries.size())) return;
  reply.deliveries.push_back({exam_incident(v, e), delivery_row(v, e, *one.delivery),
                              delivery_problem(v, *one.delivery), phone_of(v, e)});
  reply.deliveries.back().since = v.utc(one.since);
}

bool is_acquisition_overdue(const room::ExamBrief& e) {
  return e.has_reminder && (e.state == ExamState::protocolled || e.state == ExamState::acquiring);
}

void add_missing_images(replies::Incidents& reply, const View& v, const Exam& e) {
  if (!has_room(reply, reply.images.size())) return;
  reply.images.push_back({exam_incident(v, e), e.state, v.utc(e.state_since)});
  reply.images.back().urgency.reset();
}

void add_late_exam(replies::Incidents& reply, const View& v, const Exam& e) {
  reply.late.push_back(
      {exam_incident(v, e), e.state, v.utc(e.deadline ? e.deadline : e.received_at)});
}

void add_support_tasks(replies::Incidents& reply, const View& v, const Exam& e) {
  using enum TaskKind;
  constexpr auto of_clinicians = Set<TaskKind, std::uint64_t>::of(
      phone_hospital, settle_late, phone_preliminary, local_conflict, refused_message,
      order_awaited, phoned_before, review_change, ack_change, wrong_chart, ai_result);
  for (const Task& t : e.tasks) {
    const bool is_listed = owner_of(t.kind) == Role::support || of_clinicians.contains(t.kind);
    if (!is_listed || !has_room(reply, reply.tasks.size())) continue;
    reply.tasks.push_back({.exam = exam_number(v.directory, e.id),
                           .establishment = v.establishment(e.request.establishment),
                           .urgency = e.urgency,
                           .phone = phone_of(v, e),
                           .task = t.kind,
                           .due_at = v.utc(t.due),
                           .overdue = t.is_overdue});
  }
}

void add_refused(replies::Incidents& reply, const View& v, const Memo& memo) {
  const auto entry = room::listed_refusal(memo);
  if (!entry || !has_room(reply, reply.refused.size())) return;
  const Establishment* hospital = v.directory.establishment(entry->hospital);
  reply.refused.push_back({.establishment = hospital ? hospital->name : "",
                           .feed = entry->feed,
                           .phone = hospital ? hospital->phone : "",
                           .control = entry->control,
                           .order = entry->order,
                           .reason = entry->reason,
                           .since = v.utc(memo.at)});
}

/// A list that is not named here stays empty.
replies::Incidents incidents_of(const std::string& hospital, const replies::Incidents& all) {
  const auto own = [&](auto rows) {
    std::erase_if(rows, [&](const auto& row) { return row.establishment != hospital; });
    return rows;
  };
  replies::Incidents reply;
  reply.as_of = all.as_of;
  reply.complete = all.complete;
  reply.late = own(all.late);
  reply.deliveries = own(all.deliveries);
  reply.kept = own(all.kept);
  reply.images = own(all.images);
  reply.tasks = own(all.tasks);
  reply.refused = own(all.refused);
  reply.links = own(all.links);
  if (all.moved) reply.moved = own(*all.moved);
  return reply;
}

/// @param own If set, other hospitals' late exams do not count towards the limit.
void add_waiting_exams(replies::Incidents& reply, const View& v, EstablishmentId own) {
  const auto is_late = room::late_filter(v.state, v.directory, v.now);
  const room::Listing late = room::list_exams(v.state, [&](const room::ExamBrief& exam) {
    return (!own || exam.hospital == own) && is_late(exam) &&
           !room::idle_since(v.state, exam, v.now);
  });
  reply.complete &= late.exams.size() == late.matching;
  for (const ExamId id : late.exams) add_late_exam(reply, v, *v.state.exams().find(id));
  v.state.briefs().each([&](const room::ExamBrief& exam) {
    if (room::idle_since(v.state, exam, v.now)) return;
    if (is_acquisition_overdue(exam)) add_missing_images(reply, v, *v.state.exams().find(exam.id));
    if (exam.has_task) add_support_tasks(reply, v, *v.state.exams().find(exam.id));
  });
}

}  // namespace

replies::Incidents incidents(const View& v) {
  replies::Incidents reply;
  reply.as_of = v.as_of();
  std::set<ExamId> unacknowledged;
  v.state.briefs().each([&](const room::ExamBrief& exam) {
    if (exam.is_undelivered) unacknowledged.insert(exam.id);
  });
  std::set<EstablishmentId> listed;
  std::vector<Undelivered> pending = undelivered(v.state, unacknowledged);
  std::stable_partition(pending.begin(), pending.end(), [&](const Undelivered& one) {
    return !room::idle_since(v.state, v.directory, *one.exam, v.now);
  });
  for (const Undelivered& one : pending) add_undelivered(reply, v, one, listed);
  for (const Memo* memo : v.state.memos_of(MemoKind::refused_order)) add_refused(reply, v, *memo);
  reply.waits = due_waits(v);
  reply.idle = idle_exams(v);
  reply.filling = filling_tables(v);
  reply.links = link_incidents(v);
  reply.parked = parked_rows(v);
  reply.kept = unforwarded_rows(v);
  reply.centres = centre_rows(v);
  if (v.state.local_room()) reply.moved = moved_rows(v);
  return reply;
}

Result<replies::Incidents> incidents(const View& v, const Viewer& viewer,
                                     const std::string& argument, std::vector<AuditedExam>& shown) {
  const EstablishmentId own = viewer.only_hospital();
  if (own && !viewer.roles.contains(Role::assistant)) return Error{Errc::unauthorised, {}};
  replies::Incidents reply = incidents(v);
  add_waiting_exams(reply, v, own);
  if (own) {
    reply = incidents_of(v.establishment(own), reply);
    reply.waits = due_waits(v, own);
    reply.idle = idle_exams(v, own);
  }
  for (replies::DeliveryIncident& row : reply.deliveries) {
    const std::string code(delivery_code(row.detail));
    if (code == row.detail) continue;
    const auto id = parse_exam_number(v.directory, row.exam);
    const Exam* exam = id ? v.state.exams().find(*id) : nullptr;
    if (exam && room::disclosure_of(viewer, *exam, v.state) == Disclosure::clinical) {
      shown.push_back(audited(*exam));
    } else {
      row.detail = code;
    }
  }
  if (argument == feeds_argument && !own) reply.feeds = feed_rows(v);
  return reply;
}

}  // namespace vigie::views
