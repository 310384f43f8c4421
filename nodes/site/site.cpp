#include "nodes/site/site.hpp"

#include <algorithm>
#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <fstream>
#include <future>
#include <random>
#include <utility>

#include "actors/core/room/state/blank.hpp"
#include "actors/host/actor/room_actor.hpp"
#include "actors/host/disk.hpp"
#include "actors/supervisor/supervised_actors.hpp"
#include "config/zones/zones.hpp"
#include "nodes/audit/trail.hpp"
#include "nodes/hospital/intake/order_completion.hpp"
#include "nodes/hospital/memory/twin_verdicts.hpp"
#include "nodes/site/black_box_file.hpp"
#include "nodes/site/build_number.hpp"
#include "nodes/site/disk_watch.hpp"
#include "nodes/site/front.hpp"
#include "nodes/site/gauges.hpp"
#include "nodes/site/guard_figures.hpp"
#include "nodes/site/guard_file.hpp"
#include "nodes/site/link_counts.hpp"
#include "nodes/site/link_times.hpp"
#include "nodes/site/local_site.hpp"
#include "nodes/site/neighbours.hpp"
#include "nodes/site/preflight.hpp"
#include "nodes/site/readiness.hpp"
#include "nodes/site/recovery.hpp"
#include "nodes/site/room_lookup.hpp"
#include "nodes/site/site_ports.hpp"
#include "ops/exporter/http_server.hpp"
#include "ops/exporter/prometheus_metrics.hpp"
#include "ops/telemetry/log.hpp"
#include "storage/rocks/rocks_journal.hpp"

namespace vigie::site {
namespace {

using actors::Disk;
using actors::Host;
using actors::Now;
using actors::RoomHandle;

/// A room that takes longer than a second counts as not answering.
template <class Value>
bool is_answered(const std::future<Value>& reply) {
  return reply.wait_for(std::chrono::seconds(1)) == std::future_status::ready;
}

/// CAF without its configuration file, with few workers and without idle work.
struct ActorConfig : caf::actor_system_config {
  explicit ActorConfig(int threads) {
    set("scheduler.policy", caf::atom("sharing"));
    set("scheduler.max-threads", static_cast<std::size_t>(threads));
    set("scheduler.max-throughput", std::size_t{50});
  }
};

/// Which run of this machine it is. Empty if the kernel does not say: then UTC counts after a
/// restart (design D3).
std::string machine_boot() {
  std::string id;
  std::getline(std::ifstream("/proc/sys/kernel/random/boot_id") >> std::ws, id);
  return id;
}

std::uint64_t random_number() {
  std::random_device device;
  return (static_cast<std::uint64_t>(device()) << 32) | device();
}

replica::Config raft_config(const settings::SiteSettings& s) {
  replica::Config raft;
  raft.self = s.id;
  raft.members.push_back({s.id, s.voter, s.priority});
  for (const settings::Peer& p : s.peers) raft.members.push_back({p.id, p.voter, p.priority});
  raft.heartbeat = s.timing.heartbeat;
  raft.election_min = s.timing.election_min;
  raft.election_max = s.timing.election_max;
  if (s.profile != settings::Profile::lan) raft.inflight_max = 64;
  return raft;
}

}  // namespace

struct Site::Parts {
  settings::SiteSettings settings;
  std::string version;
  Directory founding;
  exporter::PrometheusMetrics registry;
  telemetry::NodeMetrics metrics;
  std::jthread disk_watch;
  CheckedClock clock;
  audit::Trail trail;  ///< outlives every thread that records
  ActorConfig config;
  caf::actor_system system;
  actors::SupervisedActors supervised;
  RoomHandle room;
  RoomLookup lookup{room};
  LocalAccess local_access{room};
  SitePorts ports;
  Front front;
  door::MllpDoor hospitals;
  LocalSite local;
  std::unique_ptr<Disk> disk;
  std::unique_ptr<QueryThread> queries;  ///< reads the journal, which `disk` owns
  GuardKeeper guard_keeper;
  BlackBoxFile black_box;  ///< outlives the room
  std::unique_ptr<link::Link> link;
  PublicKey own_key{};
  std::unique_ptr<exporter::HttpServer> http, ready_http;
  LinkCounts link_counts;
  GuardFigures guard_figures;        ///< on the room's thread
  std::uint64_t failed_replays = 0;  ///< as far as the metric has counted; on the room's thread
  bool stopped = false;
  bool is_quarantined = false;  ///< design D16; known before anything is served

  static telemetry::NodeLabels labels(const settings::SiteSettings& s, const std::string& version) {
    telemetry::NodeLabels labels;
    labels.version = version.substr(0, version.find('+'));  // the commit has its own label
    for (const settings::Peer& p : s.peers) labels.peers.push_back(p.site);
    labels.centres = labels.peers;
    labels.centres.push_back(s.site);
    labels.spans = span_bounds();
    for (const settings::FeedSettings& f : s.feeds) labels.feeds.push_back(f.name);
    return labels;
  }

  Parts(const settings::SiteSettings& s, const std::string& v)
      : settings(s),
        version(v),
        registry(s.site),
        metrics(registry, labels(s, v)),
        trail({.folder = settings::audit_dir(s),
               .keep_days = s.audit.keep_days,
               .syslog = s.audit.syslog,
               .centre = s.site,
               .is_rfc5424 = s.audit.syslog_rfc5424,
               .clock = [this] { return clock.now(); }},
              metrics.audit),
        config(s.limits.actor_threads),
        system(config),
        ports(settings, supervised, metrics, trail),
        front(system, room, supervised, metrics),
        hospitals(listener_settings(), room, lookup, metrics.door),
        local({settings, system, room, local_access, ports, hospitals, trail}) {}

  door::DoorSettings listener_settings() {
    door::DoorSettings listener = door::door_settings(settings, trail);
    listener.local_room = &local_access;
    listener.archive = &lookup;
    return listener;
  }

  Result<void> start();
  void start_supervised();
  Result<void> start_room();
  Result<void> start_link();
  Result<void> start_http();
  exporter::Route readiness_route(std::string path, ReadyAnswer (*plain)(const Readiness&));
  /// Nothing: the room did not answer in time.
  std::optional<Readiness> ask_readiness();
};

std::optional<Readiness> Site::Parts::ask_readiness() {
  auto seen = std::make_shared<std::promise<Readiness>>();  // outlives an answer that comes late
  auto reply = seen->get_future();
  room.post_one(actors::GetReadiness{[seen](Readiness value) { seen->set_value(value); }});
  return is_answered(reply) ? std::optional(reply.get()) : std::nullopt;
}

Result<void> Site::Parts::start_room() {
  storage::Identity wanted;
  wanted.federation = settings.federation;
  wanted.site = settings.site;
  wanted.instance = {random_number(), random_number() | 1};
  std::filesystem::path guard_file = settings.guard_file;
  if (guard_file.empty()) guard_file = settings.data_dir.string() + ".guard";
  const auto guard = read_guard(guard_file);
  ports.reserve().make_way();
  auto journal = storage::open_rocks(settings.data_dir.string(), storage::OpenMode::write, wanted);
  if (!journal) return journal.error();
  ports.reserve().look();
  ports.connect(clock);
  trail.start();  // once the journal's lock shows that no other process is this node
  auto recovered = recover(**journal);
  if (!recovered) return recovered.error();
  const storage::Recovered found = (*journal)->recovered();
  telemetry::log_info("journal_opened", {{"boot", found.identity.boot},
                                         {"last_index", found.last_index},
                                         {"snapshot", recovered->start.snapshot.index}});
  const auto note = [&](const std::string& what) {
    storage::WriteBatch batch;
    batch.values.emplace_back(recovered_value, what);
    return (*journal)->write(batch);
  };
  if (recovered->begins_anew) {  // also if this start ends before the guard file is there
    if (auto kept = note(std::to_string(found.identity.boot.value)); !kept) return kept.error();
  }
  const bool promised = found.last_index || found.hard.term || found.hard.vote;
  if (!promised && settings.voter) {
    if (auto good = may_found(settings, founding); !good) return good.error();
  }
  std::string quarantine = judge(guard, {found.identity.instance, found.identity.boot,
                                         found.last_index, promised, recovered->begins_anew});
  if (quarantine.empty() && !recovered->superseded_mark.empty()) {
    quarantine =
        "the federation was recovered without this centre, so its data directory is outdated";
  }
  if (quarantine.empty()) {
    GuardMark mark{found.identity.instance, found.identity.boot, {}};
    if (!recovered->begins_anew && *guard) mark.kept = (*guard)->kept;
    recovered->start.commit_seen = std::max(recovered->start.commit_seen, mark.kept);
    if (auto kept = guard_keeper.start(guard_file, mark); !kept) return kept.error();
    if (recovered->begins_anew) {
      if (auto kept = note(""); !kept) return kept.error();
    }
    ports.connect(guard_keeper);
  }
  actors::HostSettings host;
  host.quarantine = quarantine;
  is_quarantined = !quarantine.empty();
  host.peers_mark = recovered->peers_mark;
  host.self = settings.id;
  host.site_name = settings.site;
  host.federation = settings.federation;
  host.version = version;
  host.generation = found.identity.generation;
  host.instance = found.identity.instance;
  host.boot = found.identity.boot;
  host.machine_boot = machine_boot();
  host.run = random_number() | 1;
  host.clock_mark = recovered->clock_mark;
  host.kept_mark = recovered->kept_mark;
  host.raft = raft_config(settings);
  host.founding = founding;
  host.patient_secret = {random_number(), random_number()};
  host.expand_calendars = zones::expand_calendars;
  host.complete_order = hospital::complete_order;
  host.compare_with_twins = hospital::compare_with_twins;
  host.missing_facts = hospital::missing_facts;
  host.snapshot_log_entries = settings.limits.snapshot_every;
  // Who wants fewer snapshots than by default lets the log weigh more by as much.
  host.snapshot_log_bytes *= std::max<std::uint64_t>(
      1, settings.limits.snapshot_every / settings::SiteLimits{}.snapshot_every);
  host.trailing_bytes = settings.limits.log_tail_bytes;
  black_box.open(settings.data_dir / "applying");
  registry.counter("vigie_crashes_total", "Runs on this data directory without a clean stop")
      .add(black_box.crashes());
  host.black_box = &black_box.box();
  host.build = build_number(version);
  host.site_unreachable = settings.timing.site_unreachable_after;
  const auto complete = [this](actors::QueryCompletion done) {
    room.post_one(actors::QueryDone{actors::to_shared_room, std::move(done)});
  };
  trail.use_archive([&archive = **journal](ExamId exam) {
    const auto record = archive.archived(exam);
    const auto trace = record && *record ? room::trace_of((*record)->bytes) : std::nullopt;
    return trace ? trace->hospital : EstablishmentId{};
  });
  queries = std::make_unique<QueryThread>(settings.data_dir, **journal, complete);
  ports.connect(*queries);
  disk = std::make_unique<Disk>(std::move(*journal), metrics, [this](actors::DiskDone done) {
    front.on_disk(std::move(done), ports.awaits_write());
  });
  ports.connect(*disk);
  auto node = std::make_shared<RecoveredNode>(std::move(*recovered));
  actors::Surroundings around;
  around.connect_link = [this](const Host& shared) { ports.connect(*link, own_key, shared); };
  around.export_metrics = [this](const Host& shared, const Host* local_host, Now now) {
    set_gauges(shared, local_host, now, metrics);
    guard_figures.show(shared, metrics);
    const std::uint64_t failed = hospitals.failed_replays();
    metrics.local_room.failed_replays.add(failed - std::exchange(failed_replays, failed));
  };
  const actors::LocalRoomSetup alone{
      {settings.timing.work_alone_after, settings.timing.return_after}, &local};
  room.start(
      system,
      [this, host, node, alone] {
        auto shared =
            std::make_unique<Host>(host, std::move(node->start), std::move(node->room),
                                   random_number(), actors::read_clocks(), ports, metrics, trail);
        auto rooms = std::make_unique<actors::Rooms>(*shared, alone, actors::read_clocks());
        return actors::HostedRooms{std::move(shared), std::move(rooms)};
      },
      [this](BootTime due) { front.wake_at(due); }, std::move(around));
  return {};
}

Result<void> Site::Parts::start_link() {
  auto keys = link::read_key_file(settings.key_file.string());
  if (!keys) return keys.error();
  link::LinkSettings s;
  s.keys = *keys;
  s.client_endpoint = "tcp://" + settings::text_of(settings.client_listen);
  s.peer_endpoint = "tcp://" + settings::text_of(settings.peer_listen);
  s.peers = founding_peers(settings);
  s.allow = allow_list(s.peers, founding, actors::read_clocks().utc);
  s.peer_heartbeat = peer_heartbeat(settings.timing);
  s.handshake = handshake_time(settings.timing);
  s.client_frame_bytes = 2 * limits::client_frame_bytes;  // a little too large is answered so
  s.administrator_frame_bytes = limits::directory_frame_bytes;
  auto started = link::Link::start(std::move(s), front);
  if (!started) return started.error();
  link = std::move(*started);
  own_key = keys->public_key;
  room.post_one(actors::LinkStarted{});
  return {};
}

exporter::Route Site::Parts::readiness_route(std::string path,
                                             ReadyAnswer (*plain)(const Readiness&)) {
  const auto answer = [this, plain](exporter::Route::Parameters query) {
    const Readiness node = ask_readiness().value_or(Readiness{});
    const ReadyAnswer ready =
        query.contains("feed") || query.contains("hospital")
            ? feed_readiness(node, hospitals.links().why_unready(query["feed"], query["hospital"]))
            : plain(node);
    return exporter::HttpAnswer{ready.status, ready.body};
  };
  return {std::move(path), {}, answer};
}

Result<void> Site::Parts::start_http() {
  const auto healthz = [] { return exporter::HttpAnswer{200, "{\"status\":\"alive\"}\n"}; };
  const exporter::Route readyz = readiness_route("/readyz", readiness);
  const exporter::Route orders = readiness_route("/readyz/orders", order_readiness);
  const auto trial = [this] {
    return exporter::HttpAnswer{200, hospitals.trials(), "text/plain; charset=utf-8"};
  };
  const auto refresh = [this] {
    link_counts.update(link->stats(), metrics.door);
    metrics.storage.last_backup.set(last_backup(settings.data_dir));
    auto updated = std::make_shared<std::promise<void>>();
    const auto reply = updated->get_future();
    room.post_one(actors::UpdateMetrics{[updated] { updated->set_value(); }});
    if (!is_answered(reply)) metrics.service.in_service.set(0);  // as /readyz says
  };
  auto server = exporter::HttpServer::start(settings.http_listen.host, settings.http_listen.port,
                                            settings.limits.http_threads,
                                            {exporter::metrics_route(registry, refresh),
                                             {"/healthz", healthz},
                                             readyz,
                                             orders,
                                             {"/trial", trial}});
  if (!server) return server.error();
  http = std::move(*server);
  if (const auto& at = settings.ready_listen) {
    auto second = exporter::HttpServer::start(at->host, at->port, 16, {readyz, orders});
    if (!second) return second.error();
    ready_http = std::move(*second);
  }
  return {};
}

void Site::Parts::start_supervised() {
  auto setup = supervised_setup(settings, ports, room, hospitals);
  setup.post_to_room = [this](actors::SupervisedActors::RoomTask task) {
    room.post_one(actors::GetFreshBatch{actors::to_shared_room, std::move(task)});
  };
  setup.audit = &trail;
  supervised.start(system, std::move(setup));
}

Result<void> Site::Parts::start() {
  telemetry::log_info("time_zones", {{"release", zones::version()}});
  telemetry::name_centre(settings.id, settings.site);
  for (const settings::Peer& peer : settings.peers) telemetry::name_centre(peer.id, peer.site);
  auto directory = load_founding(settings, actors::read_clocks().utc);
  if (!directory) return directory.error();
  founding = std::move(*directory);
  start_supervised();
  ports.connect(hospitals);
  if (auto r = start_room(); !r) return r;
  disk_watch = watch_disks(settings, metrics.storage);
  if (auto r = start_link(); !r) return r;
  if (!is_quarantined) {  // a hospital's engine then goes to the next door
    if (auto r = hospitals.start(); !r) return r;
  }
  return start_http();
}

Site::Site(std::unique_ptr<Parts> parts) : parts_(std::move(parts)) {}

Result<std::unique_ptr<Site>> Site::start(const settings::SiteSettings& settings,
                                          const std::string& version) {
  if (auto r = check_listen_addresses(settings); !r) return r.error();
  if (auto r = check_open_files(settings, open_files_limit()); !r) return r.error();
  std::unique_ptr<Site> site(new Site(std::make_unique<Parts>(settings, version)));
  if (auto started = site->parts_->start(); !started) return started.error();
  return site;
}

Site::~Site() { stop(); }

std::optional<std::string> Site::state() {
  const auto seen = parts_->ask_readiness();
  return seen ? std::optional(in_words(*seen)) : std::nullopt;
}

void Site::look_after_certificates(bool is_asked) {
  parts_->hospitals.look_after_certificates(actors::read_clocks().utc, is_asked);
}

bool Site::kill_actor(std::string_view name) {
  for (const actors::Child child : actors::all_children) {
    if (name_of(child) != name) continue;
    parts_->supervised.kill(child);
    return true;
  }
  return false;
}

void Site::announce_stop() {
  const auto recorded = std::make_shared<std::promise<void>>();
  const auto reply = recorded->get_future();
  parts_->room.propose(NoteLinks{{}, true}, [recorded](const Answer&) { recorded->set_value(); });
  (void)is_answered(reply);
}

void Site::stop() {
  Parts& p = *parts_;
  if (p.stopped) return;
  p.stopped = true;
  if (p.ready_http) p.ready_http->stop();
  if (p.http) p.http->stop();
  p.hospitals.stop();
  if (p.queries) p.queries->stop();
  p.room.stop();  // answers who waits, through the link; until then it publishes to those below
  p.supervised.stop();
  p.local.stop();
  p.ports.disconnect_link();
  if (p.link) p.link->stop();
  if (p.disk) p.disk->stop();
}

}  // namespace vigie::site
