// GET exams/NUMBER/report.pdf. The node decides on access and records it, as for any read of the
// exam. The PDF is rendered for each request and never stored, so an erasure has nothing to purge.
#include <algorithm>
#include <charconv>

#include "actors/core/delivery/report_printing.hpp"
#include "nodes/board/exams/report_source.hpp"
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

void render_report(PdfService& service, const Call& call, const Json& exam,
                   std::optional<ReportVersion> version) {
  auto job = report_source(exam, call.directory());
  if (!job) return call.refuse(job.error());
  job->version = version.value_or(delivery::newest_version(job->record));
  service.clocks.set_directory(call.board.names.directory());
  auto report = delivery::printed_report(*job, call.directory(),
                                         service.clocks.of(job->record.request.establishment),
                                         delivery::PrintedAs::current_copy);
  if (!report && report.error().code == Errc::not_found) {
    return call.reply(refusal(call.request, 404, "not_found", "The exam has no such report.",
                              "Cet examen n'a pas ce compte rendu."));
  }
  if (!report) return call.reply(pdf_answer(call.request, *job, report.error()));
  if (service.renderer.waiting() >= pdfs_waiting_max) return call.refuse_queue_full();
  service.renderer.ask<Result<std::string>>(
      [report = std::move(report).value()] { return pdf::render(report); },
      [request = call.kept, reply = call.reply, job = std::move(job).value()](
          Result<std::string> pdf) { reply(pdf_answer(*request, job, std::move(pdf))); });
}

}  // namespace

void add_report_routes(Routes& routes, Services& board) {
  const auto service = std::make_shared<PdfService>(board.loop);
  routes.add("GET", "exams/{name}/report.pdf", [service](const Call& call) {
    const auto version = version_asked(call.request);
    if (!version) return call.reply(field_refusal(call.request, version.error()));
    Query query{0, QueryKind::exam, call.rest, {}};
    query.reason = call.request.value("reason");
    call.ask(query, [&service = *service, version = *version](const Call& current, Json& exam) {
      render_report(service, current, exam, version);
    });
  });
}

}  // namespace vigie::board
