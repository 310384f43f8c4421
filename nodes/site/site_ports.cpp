#include "nodes/site/site_ports.hpp"

#include <algorithm>
#include <ctime>
#include <iterator>
#include <map>
#include <utility>

#include "actors/host/actor/room_actor.hpp"
#include "actors/loop/loop.hpp"
#include "messages/codec/client_codec.hpp"
#include "nodes/site/neighbours.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::site {

void CheckedClock::expect(UtcTime time) {
  booted_utc_ms_ = time.value - actors::read_clocks().boot.value;
}

UtcTime CheckedClock::now() const {
  const actors::Now own = actors::read_clocks();
  const std::int64_t booted = booted_utc_ms_.load();
  const UtcTime expected{booted + own.boot.value};
  return booted == 0 || actors::is_within(expected - own.utc) ? own.utc : expected;
}

SitePorts::SitePorts(const settings::SiteSettings& settings, actors::SupervisedActors& supervised,
                     telemetry::NodeMetrics& metrics, AuditRecorder& audit)
    : settings_(settings),
      supervised_(supervised),
      metrics_(metrics),
      audit_(audit),
      commit_times_(metrics.raft.commit_seconds),
      reserve_(settings.data_dir, settings.limits.intake_reserve_bytes) {}

void SitePorts::connect(link::Link& link, const PublicKey& own, const actors::Host& host) {
  link_.store(&link);
  own_key_ = own;
  host_ = &host;
  members_changed();
}

void SitePorts::send_peers(std::vector<std::pair<SiteId, std::string>> frames) {
  link::Link* link = link_.load();
  if (!link) return;
  std::vector<link::ToPeer> out;
  out.reserve(frames.size());
  for (auto& [site, bytes] : frames) out.push_back({site, std::move(bytes)});
  link->send_peers(std::move(out));
}

/// What the room and the role actors say in one round goes in one frame: each is encrypted, and
/// wakes whoever it is for.
void SitePorts::send_clients(std::vector<std::pair<Connection, NodeMessage>> messages) {
  actors::Loop* const loop = actors::Loop::of_this_thread();
  if (!loop) return say(std::move(messages));
  if (said_.empty()) loop->at_end([this] { say(std::exchange(said_, {})); });
  std::ranges::move(messages, std::back_inserter(said_));
}

void SitePorts::say(std::vector<std::pair<Connection, NodeMessage>> messages) {
  link::Link* link = link_.load();
  if (!link) return;
  audit_.flush();  // no reply leaves before its audit lines are in the file
  std::map<Connection, std::vector<NodeMessage>> by_connection;
  for (auto& [connection, message] : messages) {
    if (const auto* complaint = std::get_if<Complaint>(&message)) {
      metrics_.door.rejected_client.of(errc_name(complaint->code)).add();
    }
    const auto* gap = std::get_if<Gap>(&message);
    if (gap && gap->from) metrics_.door.event_gaps.add();  // else it is a first view
    by_connection[connection].push_back(std::move(message));
  }
  std::vector<link::ToClient> out;
  for (const auto& [connection, mine] : by_connection) {
    for (std::string& frame : codec::encode_node_frames(mine)) {
      out.push_back({link::ConnectionId{connection}, std::move(frame)});
    }
  }
  link->send_clients(std::move(out));
}

void SitePorts::write(actors::DiskJob job) {
  if (!host_ || !host_->replica().is_leader()) {
    commit_times_.forget();
  } else if (!job.batch.entries.empty()) {
    commit_times_.appended(job.batch.entries.back().index, CommitTimes::Clock::now());
  }
  disk_->post(std::move(job));
}

void SitePorts::await_write(bool is_awaited) {
  const bool was_awaited = awaits_write_.exchange(is_awaited);
  link::Link* link = link_.load();
  if (link && is_awaited && !was_awaited) link->hurry();  // the disk may have left word already
}

std::int64_t SitePorts::thread_time_us() const {
  timespec used{};
  clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
  return static_cast<std::int64_t>(used.tv_sec) * 1'000'000 + used.tv_nsec / 1000;
}

/// Through the disk thread, which first stores the closed exams that it holds back.
void SitePorts::run_query(actors::QueryJob job) {
  update_index_target();
  disk_->post(actors::disk_job(actors::AfterArchive{
      [queries = queries_, job = std::move(job)]() mutable { queries->post(std::move(job)); }}));
}

/// The room has passed all closed exams to write() when this is called.
void SitePorts::update_index_target() {
  if (!host_ || host_->is_quarantined()) return;
  const room::Forgotten& forgotten = host_->room().state().forgotten();
  search::IndexTarget target{host_->room().archive_end().count, index_target_.forgotten,
                             reserve_.intake_open()};
  if (!target.forgotten || target.forgotten->changed != forgotten.changed) {
    target.forgotten = std::make_shared<const room::Forgotten>(forgotten);
  }
  if (target == index_target_) return;
  index_target_ = target;
  disk_->post(actors::disk_job(
      actors::AfterArchive{[queries = queries_, target] { queries->aim_at(target); }}));
}

void SitePorts::publish(AppliedBatchPtr batch) {
  commit_times_.committed(batch->to, CommitTimes::Clock::now());
  if (door_) door_->clock_is(batch->dates);
  supervised_.publish(batch);
}

void SitePorts::subscribe(Connection connection, Subscribe wish, const Viewer& viewer) {
  supervised_.subscribe(connection, wish, viewer);
}

void SitePorts::directory_changed(std::shared_ptr<const Directory> directory) {
  for (const ::vigie::Site& centre : directory->sites)
    telemetry::name_centre(centre.id, centre.name);
  keys_turned();
  if (door_) door_->directory_changed(std::move(directory));
}

void SitePorts::members_changed() {
  link::Link* link = link_.load();
  if (!link || !host_) return;
  keys_turned();
  link->set_peers(current_peers());
}

std::vector<link::PeerAddress> SitePorts::current_peers() const {
  auto peers = peers_of(*host_, settings_);
  if (!has_served_) add_configured_peers(peers, founding_peers(settings_), host_->directory());
  return peers;
}

void SitePorts::keys_turned() {
  link::Link* link = link_.load();
  if (!link || !host_) return;
  link->allow(
      allow_list(current_peers(), host_->directory(), host_->keys_at(), &host_->node().shell));
  watch_own_key();
}

/// Its peers turn it away then, or will; so whoever looks finds it here, too.
void SitePorts::watch_own_key() {
  const auto keys = host_->directory().node_keys(host_->settings().self);
  const bool is_good = keys.empty() || std::ranges::contains(keys, own_key_);
  if (std::exchange(is_own_key_good_, is_good) == is_good || is_good) return;
  telemetry::log_error(
      "own_key_refused",
      {{"file", settings_.key_file.string()},
       {"advice",
        "the directory does not list this key for this centre; start the node with "
        "the listed key, or see ops/docs/runbook-keys.md#a-centres-key-is-refused"}});
}

void SitePorts::second_passed() {
  if (clock_ && host_) clock_->expect(host_->node().shell.majority_time);
  reserve_.look();
  metrics_.storage.free_bytes.set(reserve_.space().free);
  metrics_.storage.size_bytes.set(reserve_.space().size);
  metrics_.storage.intake_stopped.set(reserve_.intake_open() ? 0 : 1);
  if (keeper_ && host_) {
    const replica::Replica& replica = host_->replica();
    keeper_->keep(std::min(replica.stable(), replica.commit()));
  }
  if (!has_served_ && host_ && host_->is_in_service()) {
    has_served_ = true;
    members_changed();
  }
  update_index_target();
  supervised_.heartbeat();
  if (door_) door_->second_passed();
}

actors::SupervisedActors::Setup supervised_setup(const settings::SiteSettings& settings,
                                                 SitePorts& ports, Intake& intake,
                                                 ReportSender& sender) {
  actors::SupervisedActors::Setup setup;
  setup.send_clients = [&ports](auto messages) { ports.send_clients(std::move(messages)); };
  setup.clock = [] { return actors::read_clocks().boot; };
  setup.exit_process = [&ports](int code) { ports.leave(code); };
  setup.delivery = {settings.id, &intake, &sender, !settings.feeds.empty()};
  return setup;
}

}  // namespace vigie::site
