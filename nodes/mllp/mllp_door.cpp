#include "nodes/mllp/mllp_door.hpp"

#include <pthread.h>
#include <signal.h>

#include <algorithm>
#include <atomic>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <thread>
#include <utility>

#include "actors/core/delivery/report_message.hpp"
#include "actors/core/delivery/report_printing.hpp"
#include "actors/core/delivery/report_versions.hpp"
#include "actors/core/room/levels.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/hospital/alone/message_router.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/hospital_clocks.hpp"
#include "nodes/hospital/intake/trial_room.hpp"
#include "nodes/hospital/live_feed.hpp"
#include "nodes/hospital/silence.hpp"
#include "nodes/mllp/certificates.hpp"
#include "nodes/mllp/delivery_audit.hpp"
#include "nodes/mllp/feed_files.hpp"
#include "nodes/mllp/feed_warnings.hpp"
#include "nodes/mllp/mllp_client.hpp"
#include "nodes/mllp/mllp_server.hpp"
#include "nodes/mllp/pdf_queue.hpp"
#include "nodes/mllp/recipient_rules.hpp"
#include "nodes/mllp/stored_report_sender.hpp"
#include "ops/telemetry/exception_boundary.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::door {
namespace {

constexpr std::size_t notices_waiting_max = 1024;  // of one feed: they are best effort

/// OpenSSL writes without MSG_NOSIGNAL.
void ignore_broken_pipes() {
  sigset_t pipe;
  ::sigemptyset(&pipe);
  ::sigaddset(&pipe, SIGPIPE);
  ::pthread_sigmask(SIG_BLOCK, &pipe, nullptr);
}

bool is_protocol_event(EventKind event) {
  return event == EventKind::protocol_assigned || event == EventKind::protocol_revised;
}

bool wants_notice(const settings::FeedSettings& feed, EventKind event) {
  if (!feed.results) return false;
  return is_protocol_event(event) ? feed.protocol_ack == settings::FeedProtocolAck::client
                                  : event == EventKind::report_preliminary && feed.preliminary;
}

enum class Origin { shared_room, local_room };

/// An imported exam keeps its id, so both rooms can have a job with the same key at once.
delivery::DeliveryKey queue_key(Origin origin, delivery::DeliveryKey key) {
  constexpr std::uint8_t local_bit = 0x80;  // a hospital has at most eight recipients
  if (origin == Origin::local_room) key.recipient |= local_bit;
  return key;
}

/// After an exception the message fails like any other that cannot be built.
template <class Build>
auto built(std::string_view stage, const Build& build) {
  decltype(build()) result = bad_value("internal error");
  (void)telemetry::completes(stage, [&] { result = build(); });
  return result;
}

/// Most changes of a directory are keys, people and shifts, on which no feed depends.
bool concerns_feeds(const Directory& before, const Directory& after) {
  return before.establishments != after.establishments || before.sites != after.sites ||
         before.calendars != after.calendars;
}

}  // namespace

DoorSettings door_settings(const settings::SiteSettings& site, AuditRecorder& audit) {
  DoorSettings door{site.id, site.site, site.federation, site.mode, site.feeds, {}, site.data_dir};
  door.audit = &audit;
  door.stored_messages = settings::local_dir(site) / stored_messages_folder;
  return door;
}

struct MllpDoor::Implementation {
  /// Passes one room's jobs and notices to the listener's thread.
  struct RoomSender final : ReportSender {
    RoomSender(Implementation& owner, Origin of) : door(owner), origin(of) {}
    void send(std::shared_ptr<const DeliveryJob> job, MllpClient::Done done) override;
    void withdraw(ExamId exam, ReportVersion version, std::uint8_t recipient) override;
    void notify(ExamId exam, EventKind event) override;

    Implementation& door;
    Origin origin;
  };

  Implementation(DoorSettings given, Intake& intake, ExamLookup& exam_lookup,
                 telemetry::DoorMetrics& door_metrics)
      : settings(std::move(given)),
        lookup(exam_lookup),
        metrics(door_metrics),
        certificates(door_metrics),
        files(settings.data_dir),
        names(loop.inbox(), settings.name_lookup),
        pdfs(loop.inbox()),
        warnings(exam_lookup, loop.inbox()),
        trial(settings.self),
        attempts(settings.times.answer_max),
        feed_intake({intake, exam_lookup, loop.inbox(), settings.archive}, trial, attempts,
                    settings.federation, door_metrics,
                    [this](hospital::LiveFeed& feed, const hospital::Notice& notice) {
                      tell(feed, notice, feed.settings.trial);
                    }) {
    for (const settings::FeedSettings& feed : settings.feeds) {
      if (hl7::charset_of(feed.charset) == hl7::Charset::ascii) ascii_feeds.insert(feed.name);
      for (const EventKind event : {EventKind::protocol_assigned, EventKind::protocol_revised,
                                    EventKind::report_preliminary}) {
        if (wants_notice(feed, event)) wanted_events.insert(event);
      }
    }
    if (settings.local_room)
      allow_working_alone({intake, exam_lookup, loop.inbox(), settings.archive});
  }

  void allow_working_alone(const hospital::OrderRun::Ports& shared);
  Result<void> open();
  void renew(const std::string& feed, FeedCertificates certificates);
  void set_directory(std::shared_ptr<const Directory> directory);
  void map(hospital::LiveFeed& feed);
  void store_learned_sets();
  void send(delivery::DeliveryKey key, const std::shared_ptr<const DeliveryJob>& job,
            MllpClient::Done done);
  std::string count_pdf(const DeliveryJob& job, Result<std::string> pdf);
  void enqueue(delivery::DeliveryKey key, const DeliveryJob& job, MllpClient::Done done,
               std::string pdf);
  void withdraw(delivery::DeliveryKey key);
  void notify(const Exam& exam, EventKind event, Origin origin);
  void tell(hospital::LiveFeed& feed, const hospital::Notice& notice, bool tries);
  void withdraw_notices(ExamId exam);
  hospital::LiveFeed* feed_named(std::string_view name);
  MllpClient* client_of(const hospital::LiveFeed& feed);

  DoorSettings settings;
  std::set<std::string> ascii_feeds;
  std::set<EventKind> wanted_events;  ///< by some feed, as a notice
  ExamLookup& lookup;
  telemetry::DoorMetrics& metrics;
  Certificates certificates;  ///< not the loop's
  FeedFiles files;
  Loop loop;
  NameResolver names;
  PdfQueue pdfs;
  FeedWarningLog warnings;
  hospital::TrialRoom trial;
  hospital::SendAttempts attempts;
  hospital::FeedIntake feed_intake;
  RoomSender shared_sender{*this, Origin::shared_room}, local_sender{*this, Origin::local_room};
  std::optional<hospital::MessageRouter> router;
  std::optional<StoredReportSender> stored_reports;
  std::vector<std::unique_ptr<hospital::LiveFeed>> feeds;
  std::map<std::string_view, hospital::LiveFeed*> feeds_by_name;
  std::map<const hospital::LiveFeed*, std::unique_ptr<MllpClient>> clients;
  std::unique_ptr<MllpServer> server;
  std::shared_ptr<const Directory> directory;
  hospital::Clocks clocks;
  std::mutex backlog_mutex;
  std::vector<EstablishmentId> backlogged;  ///< under `backlog_mutex`
  std::mutex dates_mutex;
  TimeScale shared_dates;  ///< under `dates_mutex`
  TimeScale current_dates() {
    const std::lock_guard lock(dates_mutex);
    return shared_dates;
  }
  /// Jobs in the clients' hands: what withdraw() knows them by, and their MSH-10.
  std::map<delivery::DeliveryKey, std::pair<MllpClient*, std::string>> jobs;
  /// Notices that a cancellation would outdate, by exam and MSH-10.
  std::map<std::pair<ExamId, std::string>, MllpClient*> notices;
  std::thread thread;
};

void MllpDoor::Implementation::allow_working_alone(const hospital::OrderRun::Ports& shared) {
  const auto parse = [this](const hospital::StoredMessage& stored) -> Result<hospital::Received> {
    hospital::LiveFeed* feed = feed_named(stored.feed);
    if (feed == nullptr) return Error{Errc::not_found, "site.toml no longer has this feed"};
    return feed_intake.parse(*feed, stored.content, stored.positions);
  };
  router.emplace(
      settings.self, shared, *settings.local_room, settings.stored_messages, settings.federation,
      parse,
      [this](hospital::LiveFeed& feed, const hospital::Notice& notice) {
        tell(feed, notice, false);
      },
      [this](const hospital::StoredMessage& stored) {
        feed_intake.list_lost(*feed_named(stored.feed), stored.content);
      });
  router->load();
  feed_intake.set_router(*router, *settings.local_room);
  stored_reports.emplace(*settings.local_room, lookup, local_sender, loop.inbox());
}

Result<void> MllpDoor::Implementation::open() {
  std::vector<hospital::LiveFeed*> listening;
  MllpServer::Certificates under_tls;
  const auto now = std::chrono::steady_clock::now();
  for (const settings::FeedSettings& one : settings.feeds) {
    if (!hospital::may_listen(one, settings.site)) continue;
    auto feed = std::make_unique<hospital::LiveFeed>();
    feed->settings = one;
    feed->last_message = now;
    auto shown = certificates.open(one);
    if (!shown) return shown.error();
    if (shown->heard) under_tls[feed.get()] = std::move(shown->heard);
    if (one.results) {
      clients[feed.get()] =
          std::make_unique<MllpClient>(loop, names, settings.times, *feed, std::move(shown->told),
                                       [this, &live = *feed](const hl7::AckReading& ack) {
                                         feed_intake.take_rejection(live, ack);
                                       });
    }
    listening.push_back(feed.get());
    feeds_by_name[feed->settings.name] = feed.get();
    feeds.push_back(std::move(feed));
  }
  server = std::make_unique<MllpServer>(loop, settings.times, feed_intake, listening,
                                        std::move(under_tls), metrics);
  return server->listen();
}

void MllpDoor::Implementation::renew(const std::string& name, FeedCertificates fresh) {
  const hospital::LiveFeed& feed = *feed_named(name);
  if (fresh.heard) server->renew(feed, std::move(fresh.heard));
  if (fresh.told) client_of(feed)->renew(std::move(fresh.told));
}

void MllpDoor::Implementation::set_directory(std::shared_ptr<const Directory> changed) {
  const auto before = std::exchange(directory, std::move(changed));
  feed_intake.set_directory(directory);
  const bool tries = std::any_of(feeds.begin(), feeds.end(),
                                 [](const auto& feed) { return feed->settings.trial; });
  if (tries) trial.set_directory(*directory);
  clocks.set_directory(directory);
  if (before && !concerns_feeds(*before, *directory)) return;
  store_learned_sets();
  for (const auto& feed : feeds) map(*feed);
  if (!directory->establishments.empty()) files.keep(settings::routes_of(*directory));
  warnings.set(feed_warnings(settings.feeds, settings.site, *directory), directory->version);
}

void MllpDoor::Implementation::map(hospital::LiveFeed& live) {
  live.feed = hospital::map_feed(live.settings, *directory, settings.mode);
  const bool has_hospital = !live.feed->establishments.empty();
  if (!has_hospital || std::ranges::count(live.feed->doors, settings.site) == 0) {
    live.why_inactive = directory->sites.empty() ? Errc::busy
                        : has_hospital           ? Errc::bad_configuration
                                                 : Errc::unknown_establishment;
    return live.feed.reset();
  }
  live.feed->written = files.learned(live.settings.name);
  live.feed->repertoire_max = repertoire_max_of(*live.feed, ascii_feeds, *directory);
  live.clock = clocks.of(live.feed->establishments.front().id);
}

void MllpDoor::Implementation::store_learned_sets() {
  for (const auto& live : feeds) {
    if (live->feed && live->feed->written) files.learn(live->settings.name, *live->feed->written);
  }
  files.store_learned();
}

hospital::LiveFeed* MllpDoor::Implementation::feed_named(std::string_view name) {
  const auto at = feeds_by_name.find(name);
  return at == feeds_by_name.end() ? nullptr : at->second;
}

MllpClient* MllpDoor::Implementation::client_of(const hospital::LiveFeed& feed) {
  const auto at = clients.find(&feed);
  return at == clients.end() ? nullptr : at->second.get();
}

void MllpDoor::Implementation::send(delivery::DeliveryKey key,
                                    const std::shared_ptr<const DeliveryJob>& job,
                                    MllpClient::Done done) {
  const hospital::LiveFeed* feed = feed_named(job->feed);
  if (feed == nullptr || !feed->feed || !delivery::needs_pdf(*job, *feed->feed)) {
    return enqueue(key, *job, std::move(done), {});
  }
  auto render = [job, names = directory, clock = clocks.of(*job),
                 render_pdf = settings.render_pdf]() -> Result<std::string> {
    const auto report =
        delivery::printed_report(*job, *names, clock, delivery::PrintedAs::signed_version);
    return report ? render_pdf(*report) : report.error();
  };
  auto rendered = [this, key, job, done = std::move(done)](std::optional<Result<std::string>> pdf) {
    pdf ? enqueue(key, *job, done, count_pdf(*job, std::move(*pdf)))
        : done(SendOutcome::withdrawn, {});
  };
  pdfs.add(job->feed, {key, [render] { return built("report_pdf", render); }, std::move(rendered)});
}

/// @return Empty after a failure: the report must arrive all the same, so its CDA gets the text.
std::string MllpDoor::Implementation::count_pdf(const DeliveryJob& job, Result<std::string> pdf) {
  metrics.report_pdfs.of(pdf ? "ok" : "failed").add();
  if (pdf) return std::move(pdf).value();
  telemetry::log_error("report_pdf_failed", {{"feed", job.feed},
                                             {"exam", job.exam_number},
                                             {"why", pdf.error().what},
                                             {"advice", "the CDA has the report as text instead"}});
  return {};
}

void MllpDoor::Implementation::enqueue(delivery::DeliveryKey key, const DeliveryJob& job,
                                       MllpClient::Done done, std::string pdf) {
  hospital::LiveFeed* feed = feed_named(job.feed);
  const bool is_unsigned = job.version == preliminary_version;
  if (is_unsigned && feed != nullptr &&
      !wants_notice(feed->settings, EventKind::report_preliminary)) {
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
    return delivery::report_message(job, *feed->feed, clocks.of(job), std::move(pdf));
  });
  if (!message) {
    telemetry::log_error("report_not_built",
                         {{"exam", job.exam_number}, {"code", message.error().code}});
    return done(SendOutcome::failed, std::string(errc_name(message.error().code)));
  }
  jobs[key] = {client, message->id};
  const bool is_preliminary = is_unsigned || (job.version && delivery::is_provisional(job.record));
  ExamLookup& room = job.record.local.room ? *settings.local_room : lookup;
  const char* what = is_preliminary ? "preliminary" : job.version ? "report" : "ending";
  done = record_delivery(*settings.audit, what, job.record, job.feed, job.version, std::move(done));
  client->enqueue(
      message->id, job.exam, std::move(message->bytes),
      [this, key, id = message->id, done = std::move(done)](SendOutcome outcome,
                                                            std::string detail) {
        const auto at = jobs.find(key);  // a resend may have taken its place
        if (at != jobs.end() && at->second.second == id) jobs.erase(at);
        done(outcome, std::move(detail));
      },
      is_preliminary, is_unsigned ? while_pending(job, room, loop.inbox()) : nullptr);
}

void MllpDoor::Implementation::withdraw(delivery::DeliveryKey key) {
  pdfs.withdraw(key);
  const auto at = jobs.find(key);
  if (at == jobs.end()) return;
  const auto [client, id] = at->second;
  client->withdraw(id);
}

/// @param tries It is of the room of feeds in trial.
void MllpDoor::Implementation::tell(hospital::LiveFeed& feed, const hospital::Notice& notice,
                                    bool tries) {
  MllpClient* client = client_of(feed);
  if (client == nullptr || !feed.feed || client->waiting() >= notices_waiting_max) return;
  const bool is_ending =
      notice.event == hl7::ReportEvent::refused || notice.event == hl7::ReportEvent::cancelled;
  if (is_ending && !tries && is_ending_in_ledger(notice.exam, feed.settings.name, *directory))
    return;
  if (!is_ending && is_ended_unread(notice.exam.state)) return;
  const std::string number = exam_number(tries ? *trial.directory() : *directory, notice.exam.id);
  const TimeScale dates = tries ? TimeScale{} : current_dates();
  const UtcTime since = dates.utc(notice.exam.state_since);
  auto message = built("notice", [&] {
    return delivery::notice_message(notice.exam, number, notice.event, since, dates, *feed.feed,
                                    clocks.of(notice.exam.request.establishment), directory.get());
  });
  if (!message) {
    telemetry::log_error("notice_not_built", {{"exam", number}, {"code", message.error().code}});
    return;
  }
  if (client->has(message->id)) return;
  const auto key = std::pair(notice.exam.id, message->id);
  if (!is_ending && !tries) notices[key] = client;
  MllpClient::Done done = [this, key, number, name = feed.settings.name](SendOutcome outcome,
                                                                         const std::string&) {
    notices.erase(key);
    if (outcome != SendOutcome::failed) return;
    telemetry::log_warning("notice_failed", {{"feed", name}, {"exam", number}});
  };
  if (!tries) {  // the exams of a feed in trial are not the federation's
    const bool is_preliminary = notice.event == hl7::ReportEvent::preliminary;
    done = record_delivery(*settings.audit, is_preliminary ? "preliminary" : "notice", notice.exam,
                           feed.settings.name, {}, std::move(done));
  }
  client->enqueue(message->id, notice.exam.id, std::move(message->bytes), done, true);
}

/// "It will be read" must not reach a hospital after another centre's "it is cancelled", and a
/// local room's notice not after the shared room's report.
void MllpDoor::Implementation::withdraw_notices(ExamId exam) {
  std::vector<std::pair<std::string, MllpClient*>> waiting;  // withdraw() changes `notices`
  for (auto at = notices.lower_bound({exam, {}}); at != notices.end() && at->first.first == exam;
       ++at) {
    waiting.emplace_back(at->first.second, at->second);
  }
  for (const auto& [id, client] : waiting) client->withdraw(id);
}

void MllpDoor::Implementation::notify(const Exam& exam, EventKind event, Origin origin) {
  const Establishment* e =
      directory ? directory->establishment(exam.request.establishment) : nullptr;
  if (e == nullptr || e->doors.empty()) return;
  if (origin == Origin::shared_room && e->doors.front() != settings.self) return;
  const bool protocol = is_protocol_event(event);
  for (const std::string& recipient : e->recipients) {
    hospital::LiveFeed* feed = feed_named(recipient);
    if (feed == nullptr || !wants_notice(feed->settings, event)) continue;
    tell(*feed, {exam, protocol ? hl7::ReportEvent::accepted : hl7::ReportEvent::preliminary},
         false);
  }
}

void MllpDoor::Implementation::RoomSender::send(std::shared_ptr<const DeliveryJob> job,
                                                MllpClient::Done done) {
  door.loop.inbox()->post([this, job = std::move(job), done = std::move(done)] {
    door.send(queue_key(origin, {job->exam, job->version, job->recipient}), job, done);
  });
}

void MllpDoor::Implementation::RoomSender::withdraw(ExamId exam, ReportVersion version,
                                                    std::uint8_t recipient) {
  door.loop.inbox()->post(
      [this, key = queue_key(origin, {exam, version, recipient})] { door.withdraw(key); });
}

void MllpDoor::Implementation::RoomSender::notify(ExamId exam, EventKind event) {
  const auto inbox = door.loop.inbox();
  if (event == EventKind::exam_cancelled || event == EventKind::exam_moved)
    inbox->post([this, exam] { door.withdraw_notices(exam); });
  if (event == EventKind::exam_copied && origin == Origin::local_room) {
    inbox->post([this] { door.router->on_read_here(); });
  }
  if (!door.wanted_events.contains(event)) return;  // saves a lookup for each exam
  ExamLookup& room = origin == Origin::local_room ? *door.settings.local_room : door.lookup;
  room.find({{{exam, {}}, {}}}, [this, event, inbox, &room](auto found) {
    if (event == EventKind::report_preliminary && room::levels::delivers_preliminary(room.level()))
      return;
    if (found.empty() || found.front().empty()) return;
    inbox->post(
        [this, event, record = found.front().front()] { door.notify(record, event, origin); });
  });
}

MllpDoor::MllpDoor(DoorSettings settings, Intake& intake, ExamLookup& lookup,
                   telemetry::DoorMetrics& metrics)
    : implementation_(
          std::make_unique<Implementation>(std::move(settings), intake, lookup, metrics)) {}

MllpDoor::~MllpDoor() { stop(); }

Result<void> MllpDoor::start() {
  if (auto opened = implementation_->open(); !opened) return opened;
  implementation_->thread = std::thread([this] {
    ::pthread_setname_np(::pthread_self(), "vigie-mllp");
    ignore_broken_pipes();
    implementation_->loop.run();
  });
  return {};
}

void MllpDoor::stop() {
  if (!implementation_->thread.joinable()) return;
  implementation_->loop.inbox()->post([this] { implementation_->loop.stop(); });
  implementation_->thread.join();
  implementation_->store_learned_sets();
  implementation_->loop.inbox()->close();
  implementation_->server.reset();
  implementation_->clients.clear();
}

void MllpDoor::directory_changed(std::shared_ptr<const Directory> directory) {
  implementation_->loop.inbox()->post(
      [this, directory = std::move(directory)] { implementation_->set_directory(directory); });
}

void MllpDoor::clock_is(const TimeScale& dates) {
  const std::lock_guard lock(implementation_->dates_mutex);
  implementation_->shared_dates = dates;
}

void MllpDoor::second_passed() {
  implementation_->loop.inbox()->post([this] {
    for (const auto& feed : implementation_->feeds)
      hospital::watch_silence(*feed, implementation_->metrics);
    implementation_->store_learned_sets();
    implementation_->warnings.confirm();
    implementation_->feed_intake.second_passed();
    if (implementation_->server) {
      const std::lock_guard lock(implementation_->backlog_mutex);
      implementation_->backlogged = implementation_->server->backlogged_hospitals();
    }
    if (!implementation_->router || !implementation_->directory) return;
    implementation_->router->resume_replay();
    implementation_->stored_reports->update(implementation_->directory,
                                            implementation_->current_dates());
  });
}

void MllpDoor::look_after_certificates(UtcTime now, bool is_asked) {
  implementation_->certificates.look(
      now, is_asked, [this](const std::string& feed, FeedCertificates fresh) {
        implementation_->loop.inbox()->post(
            [this, feed, fresh = std::move(fresh)] { implementation_->renew(feed, fresh); });
      });
}

std::string MllpDoor::trials() const { return implementation_->trial.lines(); }

std::vector<HospitalTrying> MllpDoor::hospitals_trying() const {
  return implementation_->attempts.list(hospital::steady_now());
}

std::vector<EstablishmentId> MllpDoor::backlogged_hospitals() const {
  const std::lock_guard lock(implementation_->backlog_mutex);
  return implementation_->backlogged;
}

std::uint16_t MllpDoor::port_of(std::string_view feed) const {
  return implementation_->server ? implementation_->server->port_of(feed) : std::uint16_t{0};
}

ReportSender& MllpDoor::local_sender() { return implementation_->local_sender; }

std::size_t MllpDoor::stored_messages() const {
  return implementation_->router ? implementation_->router->stored_messages() : 0;
}

std::vector<StoredChange> MllpDoor::stored_changes() const {
  if (!implementation_->router) return {};
  return implementation_->router->stored_changes();
}

bool MllpDoor::expedite_messages(const OrderKey& key, const PatientKey& patient) {
  return implementation_->router && implementation_->router->expedite(key, patient);
}

void MllpDoor::resume_replay() {
  implementation_->loop.inbox()->post([this] {
    if (implementation_->router && implementation_->directory)
      implementation_->router->resume_replay();
  });
}

std::uint64_t MllpDoor::failed_replays() const {
  return implementation_->router ? implementation_->router->failed_replays() : 0;
}

void MllpDoor::send(std::shared_ptr<const DeliveryJob> job,
                    std::function<void(SendOutcome, std::string)> done) {
  implementation_->shared_sender.send(std::move(job), std::move(done));
}

void MllpDoor::withdraw(ExamId exam, ReportVersion version, std::uint8_t recipient) {
  implementation_->shared_sender.withdraw(exam, version, recipient);
}

void MllpDoor::notify(ExamId exam, EventKind event) {
  implementation_->shared_sender.notify(exam, event);
}

}  // namespace vigie::door
