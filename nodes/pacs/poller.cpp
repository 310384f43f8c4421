#include "nodes/pacs/poller.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "ops/telemetry/log.hpp"

namespace vigie::pacs {
namespace {

double seconds_of(Millis duration) { return static_cast<double>(duration.value) / 1000; }

telemetry::Counter& requests(telemetry::Metrics& m, const std::string& pacs, const char* result) {
  return m.counter("vigie_pacs_requests_total", "Requests to the PACS.",
                   {{"pacs", pacs}, {"result", result}});
}

telemetry::Counter& notes(telemetry::Metrics& m, const std::string& pacs, const char* result) {
  return m.counter("vigie_pacs_notes_total", "Studies reported to the waiting room.",
                   {{"pacs", pacs}, {"result", result}});
}

}  // namespace

ServerMetrics::ServerMetrics(telemetry::Metrics& m, const std::string& pacs)
    : requests_ok(requests(m, pacs, "ok")),
      requests_failed(requests(m, pacs, "failed")),
      request_seconds(m.histogram("vigie_pacs_request_seconds", "Duration of a request.",
                                  {0.01, 0.03, 0.1, 0.3, 1, 3, 10}, {{"pacs", pacs}})),
      notes_ok(notes(m, pacs, "ok")),
      notes_stale(notes(m, pacs, "stale")),
      notes_refused(notes(m, pacs, "refused")),
      failing_seconds(m.gauge("vigie_pacs_failing_seconds",
                              "For how long every request to the PACS has failed.",
                              {{"pacs", pacs}})),
      worklist_age_seconds(m.gauge("vigie_pacs_worklist_age_seconds",
                                   "Time since the waiting room last sent the exams to look for.",
                                   {{"pacs", pacs}})),
      open_exams(m.gauge("vigie_pacs_open_exams", "Exams without a report that are looked for.",
                         {{"pacs", pacs}})),
      unknown_studies(m.gauge("vigie_pacs_unknown_studies",
                              "Studies of today or yesterday that fit no hospital.",
                              {{"pacs", pacs}})),
      disabled_hospitals(m.gauge("vigie_pacs_disabled_hospitals",
                                 "Hospitals of pacs.toml that the directory does not enable.",
                                 {{"pacs", pacs}})),
      result_cap(m.gauge("vigie_pacs_result_cap", "Rows at which the PACS cuts lists, or 0.",
                         {{"pacs", pacs}})),
      sweep_cut(m.gauge("vigie_pacs_sweep_cut", "1 if that hides studies without a request.",
                        {{"pacs", pacs}})) {
  for (std::size_t i = 0; i < imaging::search_kind_count; ++i) {
    const auto kind = static_cast<imaging::SearchKind>(i);
    search_failing_seconds[kind] =
        &m.gauge("vigie_pacs_search_failing_seconds",
                 "For how long a needed search of this kind has kept failing.",
                 {{"pacs", pacs}, {"search", std::string(search_name(kind))}});
  }
}

Poller::Poller(const settings::PacsSettings& settings, std::unique_ptr<imaging::Source> source,
               RoomLink& room, telemetry::Metrics& metrics)
    : settings_(settings),
      room_(room),
      metrics_(metrics, settings.name),
      source_(std::move(source)) {}

void Poller::set_worklists(const Worklists& worklists, const imaging::Days& days) {
  std::vector<imaging::Worklist> own;
  std::ptrdiff_t open_exams = 0;
  for (const imaging::HospitalPolicy& hospital : settings_.policy.hospitals) {
    const auto found = worklists.hospitals.find(hospital.name);
    own.push_back(found == worklists.hospitals.end() ? imaging::Worklist{} : found->second);
    open_exams += std::ranges::count(own.back().exams, true, &imaging::WantedExam::is_open);
    if (own.back().is_enabled) {
      disabled_.erase(hospital.name);
    } else if (disabled_.insert(hospital.name).second) {
      telemetry::log_error("hospital_disabled",
                           {{"hospital", hospital.name},
                            {"why",
                             "the directory does not list it with images_from_pacs = true, "
                             "or the key is another hospital's"}});
    }
  }
  if (worklists.room != 0) {
    std::erase_if(trackers_,
                  [&](const auto& one) { return one.first != 0 && one.first != worklists.room; });
  }
  SharedTracker& tracker = trackers_[worklists.room];
  if (!tracker) tracker = std::make_shared<imaging::Tracker>(settings_.policy);
  tracker->set_worklists(std::move(own), worklists.as_of, days);
  worklists_at_ = client::boot_now();
  metrics_.open_exams.set(open_exams);
  metrics_.disabled_hospitals.set(disabled_.size());
}

void Poller::run() {
  for (imaging::PageReply& reply : source_->take_replies()) take_reply(reply, client::boot_now());
  const BootTime now = client::boot_now();
  if (const auto active = trackers_.find(room_.active_room()); active != trackers_.end()) {
    const auto& [room, tracker] = *active;
    for (const imaging::StudyNote& note : tracker->take_notes()) send_note(room, tracker, note);
    while (const auto request = now < paused_until_ ? std::nullopt : tracker->next_request(now)) {
      sent_.emplace(next_request_, Sent{tracker, *request, now});
      source_->send(next_request_++, request->query);
    }
    for (const auto& [kind, gauge] : metrics_.search_failing_seconds) {
      gauge->set(seconds_of(tracker->failing_for(kind, now)));
    }
    const std::size_t cap = tracker->result_cap();
    metrics_.result_cap.set(cap);
    metrics_.sweep_cut.set(tracker->is_sweep_cut() ? 1 : 0);
    if (std::exchange(result_cap_, cap) != cap && cap > 0 && log_limit_.pass("cap", now)) {
      telemetry::log_warning(
          "pacs_results_cut",
          {{"pacs", settings_.name}, {"rows", cap}, {"why", "its limit on results is too low"}});
    }
  }
  metrics_.failing_seconds.set(seconds_of(now - failing_since_.value_or(now)));
  metrics_.worklist_age_seconds.set(seconds_of(now - worklists_at_));
}

std::optional<replies::HealthFinding> Poller::health() const {
  const auto finding = [&](const char* kind) {
    return replies::HealthFinding{kind, settings_.name};
  };
  double failing_s = metrics_.failing_seconds.last();
  for (const auto& [kind, gauge] : metrics_.search_failing_seconds) {
    // No exam depends on the sweep by date.
    if (kind != imaging::SearchKind::dates) failing_s = std::max(failing_s, gauge->last());
  }
  if (client::boot_now() - worklists_at_ > 30_s) return finding("pacs_not_watched");
  if (failing_s > 60) return finding("pacs_silent");
  if (!has_answered_ && (failing_since_ || has_requests())) return std::nullopt;
  const bool fits = disabled_.empty() && unknown_senders_.empty();
  return finding(fits ? "pacs_watched" : "pacs_unknown_hospital");
}

void Poller::take_reply(imaging::PageReply& reply, BootTime now) {
  const Sent sent = sent_.extract(reply.request).mapped();
  metrics_.request_seconds.observe(seconds_of(now - sent.at));
  sent.tracker->charge(reply.repeats);
  const Result<void> taken = take_page(reply, sent, now);
  if (!taken && sent.request.is_probe && taken.error().code != Errc::busy) return;
  // A PACS that refuses to list whole days still serves the waiting exams.
  const bool is_sweep = sent.request.query.kind == imaging::SearchKind::dates;
  const bool is_refused_sweep =
      is_sweep && !taken &&
      (taken.error().code == Errc::bad_value || taken.error().code == Errc::too_large);
  if (!is_refused_sweep || !sent.request.query.is_sample)
    (taken ? metrics_.requests_ok : metrics_.requests_failed).add();
  if (taken) {
    const bool is_news = !std::exchange(has_answered_, true) || failing_since_.has_value();
    failing_since_.reset();
    if (is_news && log_limit_.pass("answers", now)) {
      telemetry::log_info("pacs_answers", {{"pacs", settings_.name}});
    }
    if (is_sweep) report_unknown_senders(*sent.tracker);
    return;
  }
  if (!failing_since_) failing_since_ = sent.at;
  if (is_refused_sweep) failing_since_.reset();
  if (!log_limit_.pass(taken.error().what, now)) return;
  telemetry::log_warning("pacs_request_failed", {{"pacs", settings_.name},
                                                 {"search", search_name(sent.request.query.kind)},
                                                 {"why", taken.error().what}});
}

Result<void> Poller::take_page(imaging::PageReply& reply, const Sent& sent, BootTime now) {
  constexpr Millis pause_default = 5_s;
  if (reply.page) return sent.tracker->on_page(sent.request.number, std::move(*reply.page), now);
  const Error& error = reply.page.error();
  if (error.code == Errc::busy) {
    const Millis pause = reply.retry_after > 0_ms ? reply.retry_after : pause_default;
    paused_until_ = std::max(paused_until_, now + pause);
  }
  sent.tracker->on_failure(sent.request.number, error.code, now);
  return error;
}

void Poller::send_note(std::uint64_t room, const SharedTracker& tracker,
                       const imaging::StudyNote& note) {
  const std::string& hospital = settings_.policy.hospitals[note.hospital].name;
  room_.send(room, hospital, note, [this, tracker, note, &hospital](const Answer& answer) {
    const BootTime now = client::boot_now();
    tracker->on_answer(note, answer.code, answer.index, now);
    if (answer.code == Errc::stale || imaging::is_declined_prior(note.command, answer.code)) {
      return metrics_.notes_stale.add();
    }
    if (answer.code == Errc::ok) return metrics_.notes_ok.add();
    metrics_.notes_refused.add();
    if (!log_limit_.pass(hospital + std::string(errc_name(answer.code)), now)) return;
    telemetry::log_warning(
        "study_refused",
        {{"hospital", hospital}, {"code", answer.code}, {"why", errc_info(answer.code).text}});
  });
}

void Poller::report_unknown_senders(const imaging::Tracker& tracker) {
  std::uint32_t studies = 0;
  for (const auto& [sender, count] : tracker.unknown_senders()) {
    studies += count;
    if (count <= unknown_senders_[sender]) continue;
    if (!log_limit_.pass(sender.first + '\n' + sender.second, client::boot_now())) continue;
    telemetry::log_warning("unknown_hospital", {{"pacs", settings_.name},
                                                {"issuer", sender.first},
                                                {"institution", sender.second},
                                                {"studies", count}});
  }
  unknown_senders_ = tracker.unknown_senders();
  metrics_.unknown_studies.set(studies);
}

}  // namespace vigie::pacs
