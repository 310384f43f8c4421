#include "actors/core/views/incidents.hpp"

#include <algorithm>
#include <set>

#include "actors/core/room/listing.hpp"
#include "actors/core/views/exam_view.hpp"
#include "actors/core/views/undelivered.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/limits.hpp"

namespace vigie::views {
namespace {

bool is_in_service(const View& v, SiteId site) {
  return std::ranges::find(v.silent, site) == v.silent.end();
}

/// The hospital's number in the directory. Support may not see a request's own callback number.
std::string phone_of(const View& v, const Exam& exam) {
  const Establishment* hospital = v.directory.establishment(exam.request.establishment);
  return hospital ? hospital->phone : std::string{};
}

const char* delivery_problem(const View& v, const Delivery& delivery) {
  if (delivery.state == DeliveryState::failed) return "failed";
  return is_in_service(v, delivery.owner) ? "no_acknowledgement" : "centre_out_of_service";
}

/// Without a leader no task is opened, so the age counts as well as the task.
bool is_incident(const View& v, const Undelivered& one) {
  const Millis allowed = one.is_urgent()
                             ? std::min(urgent_report_wait_max, v.directory.rules.undelivered)
                             : v.directory.rules.undelivered;
  return one.delivery->state == DeliveryState::failed || one.since + allowed < v.now ||
         room::has_task(*one.exam, TaskKind::undelivered);
}

/// Reports whose exam had left the room: somebody must look where they belong.
Json parked_rows(const View& v) {
  Json rows = Json::array();
  for (const auto& [id, slot] : v.state.parked().slots()) {
    const room::ParkedReport& parked = slot.record;
    if (parked.report.settled) continue;
    rows.push_back({{"exam", exam_number(v.directory, parked.exam)},
                    {"report", std::to_string(id.value)},
                    {"author", v.person(parked.report.author)},
                    {"at", v.when(parked.report.at)}});
  }
  return rows;
}

/// Signed where nobody led, and on this node's disk until somebody does: their hospitals wait.
Json kept_rows(const View& v) {
  Json rows = Json::array();
  for (const FileReport& kept : v.kept) {
    const ExamId id = exam_of(kept);
    const Exam* exam = v.state.exams().find(id);
    rows.push_back({{"exam", exam_number(v.directory, id)},
                    {"author", v.person(kept.author)},
                    {"urgency", exam ? name_of(exam->urgency) : ""},
                    {"establishment", exam ? v.establishment(exam->request.establishment) : ""},
                    {"since", v.when(kept.written)},
                    {"phone", exam ? phone_of(v, *exam) : ""}});
  }
  return rows;
}

Json centre_rows(const View& v) {
  Json rows = Json::array();
  for (const Site& site : v.directory.sites) {
    if (site.membership == Membership::removed) continue;
    const room::SiteWork work = v.state.work_of(site.id);
    const bool in_service = is_in_service(v, site.id);
    if (in_service && !site.draining && work.closed_posts == 0 && !work.degraded) continue;
    rows.push_back({{"site", site.name},
                    {"in_service", in_service},
                    {"reachable", in_service},
                    {"draining", site.draining},
                    {"closed_posts", work.closed_posts},
                    {"degraded", work.degraded}});
  }
  return rows;
}

/// Unsigned exams that a local room has marked as moved. While the centre is cut off again, nobody
/// there is offered them, and the shared room may not have them.
Json moved_rows(const View& v) {
  Json rows = Json::array();
  v.state.briefs().each([&](const room::ExamBrief& brief) {
    if (brief.state != ExamState::held || rows.size() == limits::hand_over_count) return;
    const Exam& e = *v.state.exams().find(brief.id);
    if (!has(e.flags, ExamFlag::moved)) return;
    rows.push_back({{"exam", exam_number(v.directory, e.id)},
                    {"establishment", v.establishment(e.request.establishment)},
                    {"urgency", name_of(e.urgency)},
                    {"since", v.when(e.state_since)},
                    {"phone", phone_of(v, e)}});
  });
  return rows;
}

/// Of the exams in the room. A bad night fills each list, and no more: nobody reads a thousand.
struct Found {
  Json late = Json::array(), deliveries = Json::array(), images = Json::array(),
       tasks = Json::array();
  bool is_complete = true;

  bool has_room(const Json& rows) {
    const bool has = rows.size() < limits::hand_over_count;
    is_complete = is_complete && has;
    return has;
  }
  void add_delivery(const View& v, const Undelivered& one);
  void look_at_images(const View& v, const Exam& e);
  void look_at_wait(const View& v, const Exam& e);
  void look_at_tasks(const View& v, const Exam& e);
};

void Found::add_delivery(const View& v, const Undelivered& one) {
  if (!is_incident(v, one) || !has_room(deliveries)) return;
  const Exam& e = *one.exam;
  Json row = {{"exam", exam_number(v.directory, e.id)},
              {"establishment", v.establishment(e.request.establishment)},
              {"urgency", name_of(e.urgency)}};
  row.update(to_json(delivery_row(v, e, *one.delivery)));
  row["since"] = v.when(one.since);
  row["reason"] = delivery_problem(v, *one.delivery);
  row["phone"] = phone_of(v, e);
  deliveries.push_back(std::move(row));
}

bool is_acquisition_overdue(const room::ExamBrief& e) {
  return e.has_reminder && (e.state == ExamState::protocolled || e.state == ExamState::acquiring);
}

void Found::look_at_images(const View& v, const Exam& e) {
  if (!has_room(images)) return;
  images.push_back({{"exam", exam_number(v.directory, e.id)},
                    {"establishment", v.establishment(e.request.establishment)},
                    {"state", name_of(e.state)},
                    {"since", v.when(e.state_since)}});
}

/// It should have a report by now, or a regulator.
void Found::look_at_wait(const View& v, const Exam& e) {
  late.push_back({{"exam", exam_number(v.directory, e.id)},
                  {"establishment", v.establishment(e.request.establishment)},
                  {"urgency", name_of(e.urgency)},
                  {"state", name_of(e.state)},
                  {"since", v.when(e.deadline ? e.deadline : e.received_at)}});
}

void Found::look_at_tasks(const View& v, const Exam& e) {
  for (const Task& t : e.tasks) {
    // The others belong to clinicians, but they result from an outage.
    const bool is_listed =
        owner_of(t.kind) == Role::support || t.kind == TaskKind::phone_hospital ||
        t.kind == TaskKind::settle_late || t.kind == TaskKind::phone_preliminary ||
        t.kind == TaskKind::local_conflict || t.kind == TaskKind::refused_message;
    if (!is_listed || !has_room(tasks)) continue;
    tasks.push_back({{"exam", exam_number(v.directory, e.id)},
                     {"establishment", v.establishment(e.request.establishment)},
                     {"urgency", name_of(e.urgency)},
                     {"phone", phone_of(v, e)},
                     {"task", name_of(t.kind)},
                     {"due_at", v.when(t.due)},
                     {"overdue", t.is_overdue}});
  }
}

}  // namespace

Json incidents(const View& v) {
  Found found;
  const room::Listing late = room::list_exams(v.state, [&](const room::ExamBrief& exam) {
    return room::is_late(v.state, exam, v.directory, v.now);
  });
  found.is_complete = late.exams.size() == late.matching;
  for (const ExamId id : late.exams) found.look_at_wait(v, *v.state.exams().find(id));
  std::set<ExamId> unacknowledged;
  v.state.briefs().each([&](const room::ExamBrief& exam) {
    if (exam.is_undelivered) unacknowledged.insert(exam.id);
    if (is_acquisition_overdue(exam)) found.look_at_images(v, *v.state.exams().find(exam.id));
    if (exam.has_task) found.look_at_tasks(v, *v.state.exams().find(exam.id));
  });
  for (const Undelivered& one : undelivered(v.state, unacknowledged)) found.add_delivery(v, one);
  Json reply = {{"as_of", v.as_of().value},
                {"complete", found.is_complete},
                {"late", std::move(found.late)},
                {"parked", parked_rows(v)},
                {"deliveries", std::move(found.deliveries)},
                {"kept", kept_rows(v)},
                {"images", std::move(found.images)},
                {"tasks", std::move(found.tasks)},
                {"centres", centre_rows(v)}};
  if (v.state.local_room()) reply["moved"] = moved_rows(v);
  return reply;
}

}  // namespace vigie::views
