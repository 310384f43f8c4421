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

#include "actors/core/delivery/jobs.hpp"
#include "actors/core/delivery/message_ids.hpp"
#include "nodes/hospital/alone/message_router.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/intake/trial_room.hpp"
#include "nodes/hospital/live_feed.hpp"
#include "nodes/mllp/certificates.hpp"
#include "nodes/mllp/feed_files.hpp"
#include "nodes/mllp/feed_warnings.hpp"
#include "nodes/mllp/listeners.hpp"
#include "nodes/mllp/mllp_server.hpp"
#include "nodes/mllp/outbound.hpp"
#include "nodes/mllp/recipient_rules.hpp"
#include "nodes/mllp/stored_report_sender.hpp"

namespace vigie::door {
namespace {

constexpr std::size_t unrecorded_waiting_max = 1024;  // of one feed

/// OpenSSL writes without MSG_NOSIGNAL.
void ignore_broken_pipes() {
  sigset_t pipe;
  ::sigemptyset(&pipe);
  ::sigaddset(&pipe, SIGPIPE);
  ::pthread_sigmask(SIG_BLOCK, &pipe, nullptr);
}

enum class Origin { shared_room, local_room };

/// An imported exam keeps its id, so both rooms can have a job with the same key at once.
delivery::DeliveryKey queue_key(Origin origin, delivery::DeliveryKey key) {
  constexpr std::uint8_t local_bit = 0x80;  // a hospital has at most eight recipients
  if (origin == Origin::local_room) key.recipient |= local_bit;
  return key;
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
    void exam_copied() override;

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
        names(std::bind_front(&hospital::Inbox::post, loop.inbox()), settings.name_lookup),
        warnings(exam_lookup, loop.inbox()),
        trial(settings.self),
        links(settings.self, settings.feeds),
        feed_intake({intake, exam_lookup, loop.inbox(), settings.archive}, trial,
                    settings.federation, door_metrics) {
    for (const settings::FeedSettings& feed : settings.feeds) {
      if (hl7::charset_of(feed.charset) == hl7::Charset::ascii) ascii_feeds.insert(feed.name);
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
  void follow_feeds();
  void send_unrecorded(const Exam& exam, ReportVersion version, const hospital::LiveFeed& feed);
  hospital::LiveFeed* feed_named(std::string_view name);

  DoorSettings settings;
  std::set<std::string> ascii_feeds;
  ExamLookup& lookup;
  telemetry::DoorMetrics& metrics;
  Certificates certificates;  ///< not the loop's
  FeedFiles files;
  Loop loop;
  NameResolver names;
  FeedWarningLog warnings;
  hospital::TrialRoom trial;
  hospital::LinkMonitor links;
  hospital::FeedIntake feed_intake;
  RoomSender shared_sender{*this, Origin::shared_room}, local_sender{*this, Origin::local_room};
  std::optional<hospital::MessageRouter> router;
  std::optional<StoredReportSender> stored_reports;
  std::vector<std::unique_ptr<hospital::LiveFeed>> feeds;
  std::map<std::string_view, hospital::LiveFeed*> feeds_by_name;
  std::unique_ptr<MllpServer> server;
  std::optional<Listeners> listeners;
  std::shared_ptr<const Directory> directory;
  hospital::Clocks clocks;
  Outbound outbound{settings, loop, clocks, lookup, metrics};
  std::mutex backlog_mutex;
  std::vector<EstablishmentId> backlogged;  ///< under `backlog_mutex`
  std::mutex dates_mutex;
  TimeScale shared_dates;  ///< under `dates_mutex`
  TimeScale current_dates() {
    const std::lock_guard lock(dates_mutex);
    return shared_dates;
  }
  std::thread thread;
};

void MllpDoor::Implementation::allow_working_alone(const hospital::OrderRun::Ports& shared) {
  const auto parse = [this](const hospital::StoredMessage& stored) -> Result<hospital::Received> {
    hospital::LiveFeed* feed = feed_named(stored.feed);
    if (feed == nullptr) return Error{Errc::not_found, "site.toml no longer has this feed"};
    return feed_intake.parse(*feed, stored.content, stored.positions);
  };
  router.emplace(settings.self, shared, *settings.local_room, settings.stored_messages,
                 settings.federation, parse, [this](const hospital::StoredMessage& stored) {
                   feed_intake.list_lost(*feed_named(stored.feed), stored.content);
                 });
  router->load();
  feed_intake.set_router(*router, *settings.local_room);
  stored_reports.emplace(*settings.local_room, lookup, local_sender, loop.inbox());
}

Result<void> MllpDoor::Implementation::open() {
  server = std::make_unique<MllpServer>(loop, settings.times, feed_intake, links, metrics);
  listeners.emplace(loop, std::bind_front(&MllpServer::admit, server.get()));
  for (const settings::FeedSettings& one : settings.feeds) {
    if (!hospital::may_listen(one, settings.site)) continue;
    const auto& feed = feeds.emplace_back(std::make_unique<hospital::LiveFeed>());
    feed->settings = one;
    feed->answer_directly = [this, &live = *feed](const Exam& exam) {
      send_unrecorded(exam, is_ended_unread(exam.state) ? ReportVersion{} : not_cancelled_message,
                      live);
    };
    auto shown = certificates.open(one);
    if (!shown) return shown.error();
    if (shown->heard) server->renew(*feed, std::move(shown->heard));
    if (one.results) {
      const auto rejected = [this, &live = *feed](const hl7::AckReading& ack) {
        feed_intake.take_rejection(live, ack);
      };
      outbound.add(*feed, std::make_unique<MllpClient>(loop, names, settings.times, *feed,
                                                       std::move(shown->told), rejected, &links));
    }
    feeds_by_name[feed->settings.name] = feed.get();
    if (auto bound = listeners->add(*feed); !bound) return bound;
  }
  return {};
}

void MllpDoor::Implementation::follow_feeds() {
  listeners->follow_feeds();
  for (const auto& feed : feeds) links.follow(*feed, metrics);
}

void MllpDoor::Implementation::renew(const std::string& name, FeedCertificates fresh) {
  const hospital::LiveFeed& feed = *feed_named(name);
  if (fresh.heard) server->renew(feed, std::move(fresh.heard));
  if (fresh.told) outbound.client_of(feed)->renew(std::move(fresh.told));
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
  follow_feeds();
  if (!directory->establishments.empty()) files.keep(settings::routes_of(*directory));
  warnings.set(feed_warnings(settings.feeds, settings.site, *directory), directory->version);
}

void MllpDoor::Implementation::map(hospital::LiveFeed& live) {
  live.feed = hospital::map_feed(live.settings, *directory, settings.mode);
  live.hospitals.clear();
  for (const auto& one : live.feed->establishments)
    live.hospitals.insert(directory->establishment(one.id)->name);
  const bool has_hospital = !live.hospitals.empty();
  if (!has_hospital || !std::ranges::contains(live.feed->doors, settings.site)) {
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

/// For a feed in trial, whose room has no ledger.
void MllpDoor::Implementation::send_unrecorded(const Exam& exam, ReportVersion version,
                                               const hospital::LiveFeed& feed) {
  const MllpClient* client = outbound.client_of(feed);
  const auto job = delivery::unrecorded_job(exam, version, feed.settings.name, *trial.directory());
  if (!job || !client || client->waiting() >= unrecorded_waiting_max) return;
  if (client->has(delivery::message_id(*job))) return;
  outbound.enqueue({}, *job, feed_named(job->feed), [](SendOutcome, const std::string&) {}, {});
}

void MllpDoor::Implementation::RoomSender::send(std::shared_ptr<const DeliveryJob> job,
                                                MllpClient::Done done) {
  door.loop.inbox()->post([this, job = std::move(job), done = std::move(done)] {
    door.outbound.send(queue_key(origin, {job->exam, job->version, job->recipient}), job,
                       door.feed_named(job->feed), door.directory, done);
  });
}

void MllpDoor::Implementation::RoomSender::withdraw(ExamId exam, ReportVersion version,
                                                    std::uint8_t recipient) {
  door.loop.inbox()->post(
      [this, key = queue_key(origin, {exam, version, recipient})] { door.outbound.withdraw(key); });
}

void MllpDoor::Implementation::RoomSender::exam_copied() {
  if (origin != Origin::local_room) return;
  door.loop.inbox()->post([this] { door.router->on_read_here(); });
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
  implementation_->listeners.reset();
  implementation_->server.reset();
  implementation_->outbound.close();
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
    implementation_->follow_feeds();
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
  implementation_->certificates.reload_changed(
      now, is_asked, [this](const std::string& feed, FeedCertificates fresh) {
        implementation_->loop.inbox()->post(
            [this, feed, fresh = std::move(fresh)] { implementation_->renew(feed, fresh); });
      });
}

std::string MllpDoor::trials() const { return implementation_->trial.lines(); }

hospital::LinkMonitor& MllpDoor::links() { return implementation_->links; }

std::vector<EstablishmentId> MllpDoor::backlogged_hospitals() const {
  const std::lock_guard lock(implementation_->backlog_mutex);
  return implementation_->backlogged;
}

std::uint16_t MllpDoor::port_of(std::string_view feed) const {
  return implementation_->listeners ? implementation_->listeners->port_of(feed) : std::uint16_t{0};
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

}  // namespace vigie::door
