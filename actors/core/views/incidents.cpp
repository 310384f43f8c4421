#include "actors/core/views/incidents.hpp"

#include <algorithm>

#include "actors/core/room/listing.hpp"
#include "actors/core/views/exam_view.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/limits.hpp"

namespace vigie::views {
namespace {

/// Reports whose exam had left the room: somebody must look where they belong.
Json parked_rows(const View& v) {
  Json rows = Json::array();
  for (const auto& [id, slot] : v.state.parked().slots()) {
    const room::ParkedReport& parked = slot.record;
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
                    {"since", v.when(kept.written)}});
  }
  return rows;
}

Json centre_rows(const View& v) {
  Json rows = Json::array();
  const auto is_among = [](const std::vector<SiteId>& sites, SiteId site) {
    return std::find(sites.begin(), sites.end(), site) != sites.end();
  };
  for (const Site& site : v.directory.sites) {
    if (site.membership == Membership::removed) continue;
    const room::SiteWork work = v.state.work_of(site.id);
    // Where nobody leads the room does not know who is lost.
    const bool is_reachable =
        !is_among(v.state.scalars().unreachable, site.id) && !is_among(v.silent, site.id);
    if (is_reachable && !site.draining && work.closed_posts == 0 && !work.degraded) continue;
    rows.push_back({{"site", site.name},
                    {"reachable", is_reachable},
                    {"draining", site.draining},
                    {"closed_posts", work.closed_posts},
                    {"degraded", work.degraded}});
  }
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
  void look_at_deliveries(const View& v, const Exam& e);
  void look_at_images(const View& v, const Exam& e);
  void look_at_wait(const View& v, const Exam& e);
  void look_at_tasks(const View& v, const Exam& e);
};

void Found::look_at_deliveries(const View& v, const Exam& e) {
  for (const Delivery& d : e.deliveries) {
    if (d.state == DeliveryState::acked) continue;
    const FedTime since = room::owed_since(e, d);
    const bool is_known =
        room::has_task(e, TaskKind::undelivered) || since + v.directory.rules.undelivered < v.now;
    // Where nobody leads no task is opened, and the report is as late.
    const bool is_late = d.state == DeliveryState::failed || is_known;
    if (!is_late || !has_room(deliveries)) continue;
    Json row = {{"exam", exam_number(v.directory, e.id)},
                {"establishment", v.establishment(e.request.establishment)},
                {"urgency", name_of(e.urgency)}};
    row.update(delivery_row(v, e, d));
    row["since"] = v.when(since);
    deliveries.push_back(std::move(row));
  }
}

/// An acquisition of which time has already said that something is wrong.
void Found::look_at_images(const View& v, const Exam& e) {
  const bool awaits = e.state == ExamState::protocolled || e.state == ExamState::acquiring;
  if (!awaits || e.reminders == 0 || !has_room(images)) return;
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
    if (owner_of(t.kind) != Role::support || !has_room(tasks)) continue;
    tasks.push_back({{"exam", exam_number(v.directory, e.id)},
                     {"task", name_of(t.kind)},
                     {"due_at", v.when(t.due)},
                     {"overdue", t.is_overdue}});
  }
}

}  // namespace

Json incidents(const View& v) {
  Found found;
  const room::Listing late = room::list_exams(
      v.state, [&](const Exam& exam) { return room::is_late(exam, v.directory, v.now); });
  found.is_complete = late.exams.size() == late.matching;
  for (const ExamId id : late.exams) found.look_at_wait(v, *v.state.exams().find(id));
  for (const auto& [id, slot] : v.state.exams().slots()) {
    found.look_at_deliveries(v, slot.record);
    found.look_at_images(v, slot.record);
    found.look_at_tasks(v, slot.record);
  }
  return {{"as_of", v.as_of().value},
          {"complete", found.is_complete},
          {"late", std::move(found.late)},
          {"parked", parked_rows(v)},
          {"deliveries", std::move(found.deliveries)},
          {"kept", kept_rows(v)},
          {"images", std::move(found.images)},
          {"tasks", std::move(found.tasks)},
          {"centres", centre_rows(v)}};
}

}  // namespace vigie::views
