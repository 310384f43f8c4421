#include "nodes/mllp/outbound.hpp"

#include "actors/core/delivery/report_message.hpp"
#include "actors/core/delivery/report_printing.hpp"
#include "actors/core/delivery/report_versions.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "nodes/mllp/delivery_audit.hpp"
#include "nodes/mllp/recipient_rules.hpp"
#include "ops/telemetry/exception_boundary.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::door {
namespace {

/// After an exception the message fails like any other that cannot be built.
template <class Build>
auto built(std::string_view stage, const Build& build) {
  decltype(build()) result = bad_value("internal error");
  (void)telemetry::completes(stage, [&] { result = build(); });
  return result;
}

}  // namespace

MllpClient* Outbound::client_of(const hospital::LiveFeed& feed) {
  const auto at = clients_.find(&feed);
  return at == clients_.end() ? nullptr : at->second.get();
}

void Outbound::send(delivery::DeliveryKey key, const std::shared_ptr<const DeliveryJob>& job,
                    hospital::LiveFeed* feed, std::shared_ptr<const Directory> directory,
                    MllpClient::Done done) {
  if (feed == nullptr || !feed->feed || !delivery::needs_pdf(*job, *feed->feed)) {
    return enqueue(key, *job, feed, std::move(done), {});
  }
  auto render = [job, names = std::move(directory), clock = clocks_.of(*job),
                 render_pdf = settings_.render_pdf]() -> Result<std::string> {
    const auto report =
        delivery::printed_report(*job, *names, clock, delivery::PrintedAs::signed_version);
    return report ? render_pdf(*report) : report.error();
  };
  auto rendered = [this, key, job, feed,
                   done = std::move(done)](std::optional<Result<std::string>> pdf) {
    pdf ? enqueue(key, *job, feed, done, count_pdf(*job, std::move(*pdf)))
        : done(SendOutcome::withdrawn, {});
  };
  pdfs_.add(job->feed,
            {key, [render] { return built("report_pdf", render); }, std::move(rendered)});
}

/// @return Empty after a failure: the report must arrive all the same, so its CDA gets the text.
std::string Outbound::count_pdf(const DeliveryJob& job, Result<std::string> pdf) {
  metrics_.report_pdfs.of(pdf ? "ok" : "failed").add();
  if (pdf) return std::move(pdf).value();
  telemetry::log_error("report_pdf_failed", {{"feed", job.feed},
                                             {"exam", job.exam_number},
                                             {"why", pdf.error().what},
                                             {"advice", "the CDA has the report as text instead"}});
  return {};
}

void Outbound::enqueue(delivery::DeliveryKey key, const DeliveryJob& job, hospital::LiveFeed* feed,
                       MllpClient::Done done, std::string pdf) {
  if (job.version == preliminary_version && feed != nullptr &&
      !(feed->settings.results && feed->settings.preliminary)) {
    return done(SendOutcome::unwanted, {});
  }
  if (feed != nullptr && feed->feed && delivery::is_told_by_acknowledgement(job, *feed->feed)) {
    return done(SendOutcome::delivered, "told in the acknowledgement");
  }
  MllpClient* client = feed != nullptr && feed->feed ? client_of(*feed) : nullptr;
  if (client == nullptr) {
    telemetry::log_warning("report_without_feed", {{"feed", job.feed}, {"exam", job.exam_number}});
    return done(SendOutcome::unknown_feed, {});
  }
  if (!feed->feed->written) {  // another centre has taken its orders so far
    feed->feed->written = hl7::charset_of(hl7::unsealed(job.record.request.sealed).charset);
  }
  auto message = built("report", [&] {
    return delivery::report_message(job, *feed->feed, clocks_.of(job), std::move(pdf));
  });
  if (!message) {
    telemetry::log_error("report_not_built",
                         {{"exam", job.exam_number}, {"code", message.error().code}});
    return done(SendOutcome::failed, std::string(errc_name(message.error().code)));
  }
  jobs_[key] = {client, message->id};
  ExamLookup& room = job.record.local.room ? *settings_.local_room : lookup_;
  const bool is_trial = !job.index && feed->settings.trial && !delivery::report_to_send(job);
  const bool is_checked = !is_trial && (job.index || job.is_sole_sender);
  if (!is_trial) done = record_delivery(*settings_.audit, job, std::move(done));
  client->enqueue(
      message->id, job.exam, std::move(message->bytes),
      [this, key, id = message->id, done = std::move(done)](SendOutcome outcome,
                                                            std::string detail) {
        const auto at = jobs_.find(key);  // a resend may have taken its place
        if (is_last(outcome) && at != jobs_.end() && at->second.second == id) jobs_.erase(at);
        done(outcome, std::move(detail));
      },
      is_checked ? while_current(job, feed->settings.addendum, room, loop_.inbox()) : nullptr);
}

void Outbound::withdraw(delivery::DeliveryKey key) {
  pdfs_.withdraw(key);
  const auto at = jobs_.find(key);
  if (at == jobs_.end()) return;
  const auto [client, id] = at->second;
  client->withdraw(id);
}

}  // namespace vigie::door
