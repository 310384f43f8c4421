#include "actors/host/queries/patient_queries.hpp"

#include <deque>
#include <utility>

#include "actors/core/room/blank.hpp"
#include "actors/core/room/visibility.hpp"
#include "actors/core/search/entry.hpp"
#include "actors/core/views/exam_view.hpp"
#include "actors/core/views/queries.hpp"
#include "actors/core/views/studies_view.hpp"
#include "messages/types/exam_number.hpp"

namespace vigie::actors {
namespace {

constexpr std::size_t patient_scan_bytes = 4 * 1024 * 1024;
constexpr std::size_t open_exams_per_page = 256;  ///< examined, on the dispatch thread

std::string patient_json_text(const views::Json& json) {
  return json.dump(-1, ' ', false, views::Json::error_handler_t::replace);
}

Result<Viewer> patient_viewer(const views::View& view, const AskedQuery& asked) {
  auto viewer = views::viewer_of(view, asked.query, asked.key);
  if (viewer && !viewer->may_ask(QueryKind::patient)) return Error{Errc::unauthorised, {}};
  return viewer;
}

}  // namespace

/// The rows of one page, and the exams that they disclose.
class PatientQueries::Reply {
 public:
  Reply(views::View view, bool is_export) : view_(std::move(view)), is_export_(is_export) {}

  void add(Exam found, bool is_open) {
    const Exam& exam = exams_.emplace_back(std::move(found));
    shown.push_back(audited(exam));
    const search::Patient who = search::entry_of(search::summary_of(exam), {}).patient;
    views::Json row = is_export_ ? to_json(views::exam_detail(view_, exam))
                                 : to_json(views::exam_row(view_, exam));
    row.erase("candidate_studies");  // they may be other patients'
    row["patient"] = {{"birth_name", who.birth_name},
                      {"usual_name", who.usual_name},
                      {"given", who.given},
                      {"birth_date", who.birth_date},
                      {"sex", who.sex},
                      {"numbers", who.numbers}};
    finish(std::move(row), exam.id, is_open ? "open" : "closed");
  }

  void add_erased(ExamId exam, const room::ExamTrace& trace) {
    shown.push_back({exam, trace.hospital});
    finish({{"exam", exam_number(view_.directory, exam)},
            {"id", std::to_string(exam.value)},
            {"establishment", view_.establishment(trace.hospital)},
            {"placer_order", trace.order_number},
            {"reader", view_.person(trace.signer)},
            {"received_at", view_.when(trace.received_at)},
            {"signed_at", view_.when(trace.signed_at)}},
           exam, "erased");
  }

  const views::View& view() const { return view_; }

  views::Json rows = views::Json::array();
  views::Json unmatched = views::Json::array();
  std::vector<AuditedExam> shown;
  std::optional<PatientCursor> next;

 private:
  /// Reports that came after the exam had closed are in the room, not in its record.
  void finish(views::Json row, ExamId exam, const char* status) {
    views::Json late = views::Json::array();
    for (const auto& [id, slot] : view_.state.parked().slots()) {
      if (slot.record.exam != exam) continue;
      const Report& report = slot.record.report;
      late.push_back({{"author", view_.person(report.author)},
                      {"at", view_.when(report.at)},
                      {"settled", report.settled}});
      if (is_export_) late.back()["text"] = report.text;
    }
    row["status"] = status;
    row["late_reports"] = std::move(late);
    rows.push_back(std::move(row));
  }

  views::View view_;
  bool is_export_;
  std::deque<Exam> exams_;  ///< `shown` points into them
};

void PatientQueries::ask(Now now, AskedQuery asked) {
  if (!room::states_reason(asked.query.reason)) {
    return refuse(now, asked, {Errc::reason_required, {}});
  }
  const auto request = parse_patient_request(asked.query.argument);
  if (!request) return refuse(now, asked, request.error());
  if (!archives_.is_complete()) {
    return refuse(now, asked, {Errc::busy, "this centre is still fetching closed exams"});
  }
  if (!request->from.index) return list_open(now, asked, *request);
  background_.run(std::move(asked), [this, request = *request](QuerySources& sources) {
    auto page = scan_for_patient(sources.archive, request, patient_scan_bytes);
    return [this, request, page = std::move(page)](Now at, const AskedQuery& query) {
      page ? list_closed(at, query, request, *page) : refuse(at, query, page.error());
    };
  });
}

void PatientQueries::list_open(Now now, const AskedQuery& asked, const PatientRequest& request) {
  Reply reply({room_.state(), directory(), shell_.now(now)}, request.is_export);
  reply.next = PatientCursor{LogIndex{1}, {}};
  if (!request.from.exam && request.exams.empty()) {
    reply.unmatched = to_json(
        views::unmatched_of_patient(reply.view(), request.hospital, request.number, reply.shown));
  }
  std::size_t examined = 0;
  for (const auto& [id, slot] : room_.state().exams().slots()) {
    if (id < request.from.exam || slot.record.request.establishment != request.hospital) continue;
    if (examined++ == open_exams_per_page || reply.rows.size() == request.page_size()) {
      reply.next = PatientCursor{{}, id};
      break;
    }
    if (request.matches(slot.record)) reply.add(slot.record, true);
  }
  send(now, asked, request, reply);
}

void PatientQueries::list_closed(Now now, const AskedQuery& asked, const PatientRequest& request,
                                 const PatientPage& page) {
  const room::State& state = room_.state();
  Reply reply({state, directory(), shell_.now(now)}, request.is_export);
  reply.next = page.next;
  for (const auto& [index, id, bytes] : page.records) {
    if (const Exam* reopened = state.exams().find(id)) {
      if (request.matches(*reopened)) reply.add(*reopened, true);
    } else if (room::is_blank(bytes) || room::is_covered(state.forgotten(), index, id, bytes)) {
      const auto trace = room::trace_of(bytes);
      if (trace && request.matches_erased(id, trace->hospital)) reply.add_erased(id, *trace);
    } else if (Exam exam; room::from_canonical(bytes, exam)) {
      reply.add(std::move(exam), false);
    }
  }
  send(now, asked, request, reply);
}

void PatientQueries::send(Now now, const AskedQuery& asked, const PatientRequest& request,
                          Reply& reply) {
  const auto viewer = patient_viewer(reply.view(), asked);
  if (!viewer) return refuse(now, asked, viewer.error());
  // Without exams or terms the trail keeps only a reason's references, and so no name.
  const std::string_view terms = reply.shown.empty() ? std::string_view() : request.number;
  shell_.audit.record(accessor_of(*viewer),
                      {.what = request.is_export ? "patient_export" : "patient_find",
                       .exams = reply.shown,
                       .reason = asked.query.reason,
                       .terms = terms});
  views::Json json = {{"as_of", room_.applied().value}, {"next", nullptr}};
  if (reply.next) json["next"] = {reply.next->index.value, reply.next->exam.value};
  json["exams"] = std::move(reply.rows);
  json["unmatched"] = std::move(reply.unmatched);
  background_.reply(asked, patient_json_text(json));
}

void PatientQueries::refuse(Now now, const AskedQuery& asked, const Error& error) {
  const views::View view{room_.state(), directory(), shell_.now(now)};
  if (const auto viewer = views::viewer_of(view, asked.query, asked.key)) {
    shell_.audit.record(
        accessor_of(*viewer),
        {.what = "patient_find", .outcome = error.code, .reason = asked.query.reason});
  }
  background_.refuse(asked, error.code, patient_json_text({{"error", error.what}}));
}

}  // namespace vigie::actors
