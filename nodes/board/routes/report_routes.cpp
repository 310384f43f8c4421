// GET exams/NUMBER/report.pdf. The node decides on access and records it, as for any read of the
// exam. The PDF is rendered for each request and never stored, so an erasure has nothing to purge.
#include <algorithm>
#include <charconv>

#include "actors/core/delivery/report_printing.hpp"
#include "actors/core/delivery/report_versions.hpp"
#include "messages/replies/exam.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/node/applied.hpp"
#include "messages/types/node/basis.hpp"
#include "messages/types/node/identities.hpp"
#include "messages/workflow/report_review.hpp"
#include "nodes/board/exams/recent_exams.hpp"
#include "nodes/board/routes/route.hpp"
#include "nodes/hospital/hospital_clocks.hpp"
#include "nodes/pdf/renderer.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::board {
namespace {

constexpr std::size_t pdfs_waiting_max = 16;

struct PdfService {
  explicit PdfService(Loop& loop) : renderer(loop) {}
  hospital::Clocks clocks;
  Worker renderer;
};

/// A row says that its text is outdated, and not in what. The printer needs no more than that.
Basis basis_of(const replies::ReportRow& row, const Exam& record) {
  Basis basis{.is_set = true, .order = current_order(record), .images = {row.images_read}};
  if (row.misses_change) basis.order.unknown = Concerns::of(Concern::procedure);
  return basis;
}

Report signed_text_of(const replies::ReportRow& row, const Exam& record,
                      const Directory& directory) {
  Report report;
  report.id = row.report;
  report.kind = row.kind;
  report.version = row.version;
  report.author = row.author_id;
  if (const Site* site = directory.site_named(row.site)) report.site = site->id;
  report.index = row.index;
  report.at = {row.at.value};
  report.text = row.text;
  report.revision = row.revision;
  report.critical = row.critical;
  report.basis = basis_of(row, record);
  if (row.kind == ReportKind::late && row.sent_as) {
    const bool was_preliminary = row.sent_as == replies::SentAs::preliminary;
    report.sent_locally = was_preliminary ? LocalSending::preliminary : LocalSending::final_;
  }
  report.is_partial = row.images_read > 0;
  return report;
}

/// The parts of the room's record that a printed report shows. Times are UTC.
Exam printed_record(const replies::ExamDetail& exam, const Directory& directory) {
  Exam record;
  record.request.establishment = exam.establishment_id;
  record.request.key.number = exam.placer_order;
  record.request.key.authority = exam.order_authority;
  record.request.region = exam.region;
  record.request.modality = exam.modality;
  record.request.side = exam.side;
  record.request.procedure = exam.procedure;
  record.request.accessions = exam.accessions;
  record.request.studies = exam.studies;
  record.request.sealed = exam.sealed;
  record.received_at = exam.received_stamp.value_or(FedTime{});
  record.first_image_at = {exam.first_image_at.value};
  record.critical = exam.critical;
  record.dose = exam.dose;
  record.images = exam.images;
  if (exam.has(ExamFlag::goes_preliminary)) record.flags = ExamFlag::goes_preliminary;
  if (const auto parent = parse_exam_number(directory, exam.parent)) {
    record.parent = *parent;
    record.purpose = exam.purpose.value_or(Purpose::none);
  }
  for (const replies::TimelineRow& item : exam.timeline) {
    record.timeline.push_back(
        {item.index, {item.at.value}, {}, {}, static_cast<std::uint8_t>(item.event)});
  }
  if (exam.critical_result) {
    for (const replies::CriticalMarkRow& mark : exam.critical_result->marks)
      record.critical_marks.push_back(
          {mark.finding, {}, {}, mark.purpose.value_or(Purpose::none), {}, {mark.at.value}});
  }
  for (const replies::ReportRow& row : exam.reports) {
    record.reports.push_back(signed_text_of(row, record, directory));
    if (row.draft.empty()) continue;
    record.countersignatures.push_back({row.report, record.reports.back()});
    record.countersignatures.back().draft.text = row.draft;
  }
  return record;
}

/// The input from which a node prints a report. The feed is the hospital's
/// first recipient, whose document id completes the viewer link.
Result<DeliveryJob> report_source(const replies::ExamDetail& exam, const Directory& directory,
                                  std::optional<ReportVersion> version) {
  if (exam.withheld == replies::Withheld::reason_required) return Error{Errc::reason_required, {}};
  if (exam.withheld || exam.extras.lacks("sealed")) return Error{Errc::unauthorised, {}};
  if (directory.version == 0) return Error{Errc::busy, {}};  // it has not been fetched yet
  DeliveryJob job;
  job.exam_number = exam.exam;
  job.record = printed_record(exam, directory);
  job.version = version.value_or(delivery::newest_version(job.record));
  if (const Report* report = delivery::report_to_print(job.record, job.version)) {
    if (report->revision > directory.revision()) return Error{Errc::busy, {}};
    set_identities(job, directory, report->author, report->revision);
  }
  if (job.record.received_at) job.feed = job.hospital.feed;
  return job;
}

delivery::DerivedByNode derived_by_node(const replies::ReportRow& row) {
  std::vector<hl7::ChangedPassage> passages;
  for (const replies::ReportChange& change : row.dropped_passages) {
    passages.push_back({change.heading, {}, {}});
    for (const replies::TextRun& run : change.before)
      passages.back().before.push_back({run.text, run.changed});
  }
  return {row.document_id, std::move(passages)};
}

/// nullopt: the newest.
Result<std::optional<ReportVersion>> version_asked(const WebRequest& request) {
  const std::string text = request.value("version");
  if (text.empty()) return std::optional<ReportVersion>();
  ReportVersion version;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), version.value);
  if (error == std::errc{} && end == text.data() + text.size()) return std::optional(version);
  return error_of(Errc::bad_value, Why::field_bad, {"version"});
}

/// "compte-rendu-LYS-7K2Q-v2.pdf". It names no patient, since browsers list their downloads.
std::string pdf_file_name(std::string number, ReportVersion version) {
  std::erase_if(number,
                [](char c) { return (c < 'A' || c > 'Z') && (c < '0' || c > '9') && c != '-'; });
  return "compte-rendu-" + number +
         (version ? "-v" + std::to_string(version.value) : "-preliminaire") + ".pdf";
}

WebAnswer pdf_answer(const WebRequest& request, const DeliveryJob& job, Result<std::string> pdf) {
  if (!pdf) {
    telemetry::log_error("report_pdf_failed",
                         {{"exam", job.exam_number}, {"why", pdf.error().what}});
    return refusal(
        request, 500, "pdf_failed",
        "The PDF could not be made. The report's text is on the exam's page; tell support.",
        "Le PDF n'a pas pu être produit. Le texte du compte rendu reste lisible dans le "
        "dossier ; prévenez le support.");
  }
  const std::string name = pdf_file_name(job.exam_number, job.version);
  return {200,
          "application/pdf",
          std::move(pdf).value(),
          {{"Content-Disposition", "inline; filename=\"" + name + "\""}}};
}

void render_with_directory(PdfService& service, const Call& call, const replies::ExamDetail& exam,
                           std::optional<ReportVersion> version) {
  auto job = report_source(exam, call.directory(), version);
  if (!job) return call.refuse(job.error());
  const auto row = std::ranges::find(exam.reports, job->version, &replies::ReportRow::version);
  auto report = delivery::printed_report(
      *job, call.directory(), service.clocks.of(*job), delivery::PrintedAs::current_copy,
      row == exam.reports.end() ? delivery::DerivedByNode{} : derived_by_node(*row));
  if (!report && report.error().code == Errc::not_found) {
    return call.refuse(404, "not_found", "The exam has no such report.",
                       "Cet examen n'a pas ce compte rendu.");
  }
  if (!report) return call.reply(pdf_answer(call.request, *job, report.error()));
  if (service.renderer.waiting() >= pdfs_waiting_max) return call.refuse_queue_full();
  service.renderer.ask<Result<std::string>>(
      [report = std::move(report).value()] { return pdf::render(report); },
      [request = call.kept, reply = call.reply, job = std::move(job).value()](
          Result<std::string> pdf) { reply(pdf_answer(*request, job, std::move(pdf))); });
}

/// The board's copy of the directory may be older than the signature, so it is refreshed first.
void render_report(PdfService& service, const Call& call, const replies::ExamDetail& exam,
                   std::optional<ReportVersion> version) {
  const auto render = [&service, exam, version](const Call& current) {
    render_with_directory(service, current, exam, version);
  };
  if (!call.user.connection->is_up()) return render(call);
  call.board.names.fetch(*call.user.connection, call.if_logged_in(render));
}

// POST exams/NUMBER/read-back: a report as the hospital will decode it, before it is signed.
// It needs only a query, which a centre answers from its own state even when it is cut off.

struct TypedReport {
  std::string text;
  bool is_correction = false;
  std::vector<std::string> templates;
};

Result<TypedReport> typed_report(const Json& body) {
  const auto is_text = [](const Json& value) {
    return value.is_string() && value.get_ref<const std::string&>().size() <= limits::report_bytes;
  };
  if (!body.contains("text") || !body["text"].is_string()) {
    return bad_value("text: the report, as a string");
  }
  const Json templates = body.value("templates", Json::array());
  if (!templates.is_array() || templates.size() > 8 ||
      !std::all_of(templates.begin(), templates.end(), is_text)) {
    return bad_value("templates: at most 8 strings of 32 KiB");
  }
  const Json kind = body.value("kind", Json());
  return TypedReport{body["text"].get<std::string>(), kind == "correction" || kind == "countersign",
                     templates.get<std::vector<std::string>>()};
}

WebAnswer read_back_answer(const WebRequest& request, const RecentExams::Entry& exam,
                           const TypedReport& typed) {
  const auto review =
      presentation::review_report(exam.file, typed.text, typed.is_correction, typed.templates);
  if (!review) return refusal(request, review.error());
  Json reply = {{"text", review->text},
                {"altered", review->text != typed.text},
                {"warnings", Json::array()},
                {"confirmed", std::to_string(review->token)},
                {"unfilled_fields", review->unfilled_fields}};
  if (exam.file.seen) reply["seen"] = exam.file.seen.value;
  if (exam.has_image_change)
    reply["images_changed"] = presentation::image_change_question(language_of(request));
  for (const auto& [code, text] : review->questions) {
    reply["warnings"].push_back(code);
    reply["questions"][std::string(code)] = text.in(language_of(request));
    if (code == presentation::critical_lost) reply["critical"] = exam.file.critical;
  }
  return good(reply);
}

void read_report_back(const Call& call) {
  const auto typed = typed_report(call.body);
  if (!typed) return call.refuse(typed.error());
  const RecentExams::Entry* recent = call.user.recent.find(call.rest);
  if (recent && !call.user.connection->is_up() && call.user.connection->client()) {
    return call.reply(read_back_answer(call.request, *recent, *typed));
  }
  const auto respond = [text = *typed](const Call& resumed, const QueryReply& found) {
    const bool is_found = found.code == Errc::ok;
    const RecentExams::Entry* known = nullptr;
    const auto details = replies::parse<replies::ExamDetail>(found.json);
    if (is_found && details) known = resumed.user.recent.remember(*details);
    if (client::is_temporary(found.code)) known = resumed.user.recent.find(resumed.rest);
    if (known) return resumed.reply(read_back_answer(resumed.request, *known, text));
    resumed.refuse({is_found ? Errc::unauthorised : found.code, {}});
  };
  call.user.connection->ask(call.query_for(QueryKind::exam, call.rest), call.if_logged_in(respond));
}

}  // namespace

void add_report_routes(Routes& routes, Services& board) {
  const auto service = std::make_shared<PdfService>(board.loop);
  routes.add("GET", "exams/{name}/report.pdf", [service](const Call& call) {
    const auto version = version_asked(call.request);
    if (!version) return call.reply(field_refusal(call.request, version.error()));
    Query download = call.query_for(QueryKind::exam, call.rest);
    download.is_download = true;
    call.ask(download, [&service = *service, version = *version](const Call& current, Json& exam) {
      render_report(service, current, replies::read<replies::ExamDetail>(exam), version);
    });
  });
  routes.add("POST", "exams/{name}/read-back", read_report_back);
}

}  // namespace vigie::board
