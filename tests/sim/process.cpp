#include "tests/sim/process.hpp"

#include <map>

#include "actors/core/room/exam_lookup.hpp"
#include "messages/codec/client_codec.hpp"
#include "messages/codec/peer_codec.hpp"
#include "nodes/hospital/memory/twin_verdicts.hpp"
#include "nodes/site/recovery.hpp"
#include "ops/telemetry/node_metrics.hpp"
#include "tests/sim/empty_index.hpp"

namespace vigie::sim {
namespace {

/// Some clients' orders read and write one memo, so that a node that is behind must plan again.
void add_memo_to_order(const room::State& state, const room::State*, UtcTime, Proposal& proposal) {
  const auto* submit = std::get_if<Submit>(&proposal.command);
  if (!submit || state.scalars().level < Level{10} || proposal.request.value % 4 != 0) return;
  const MemoKey key{state.directory().establishments.front().id, MemoKind::patient, {1, 0}};
  const Memo* known = state.memos().find(key);
  proposal.follow_up.steps = {{Remember{key, {submit->requests.front().sealed}}}};
  proposal.follow_up.found = room::fingerprint({});
  proposal.follow_up.memos = {{key, known ? known->revision : LogIndex{}}};
}

telemetry::NodeMetrics& metrics() {
  static telemetry::NodeMetrics all(telemetry::no_metrics(), {});
  return all;
}

/// As nodes/site does: why this folder must not serve, or the guard file for this life.
std::string guard(const storage::Journal& journal, Platter& platter, replica::Start& start) {
  const storage::Recovered& found = journal.recovered();
  const bool promised = found.last_index || found.hard.term || found.hard.vote;
  const std::string why = site::judge(
      platter.guard, {found.identity.instance, found.identity.boot, found.last_index, promised});
  if (!why.empty()) return why;
  const LogIndex kept = platter.guard ? platter.guard->kept : LogIndex{};
  platter.guard = {found.identity.instance, found.identity.boot, kept};
  start.commit_seen = std::max(start.commit_seen, kept);
  return {};
}

}  // namespace

Result<std::unique_ptr<Process>> Process::start(const Birth& birth, Ground& ground, World& world,
                                                Network& network, Platter& platter,
                                                const Profile& profile, Chance& chance,
                                                Watch& watch) {
  storage::Identity wanted;
  wanted.federation = "sim";
  wanted.site = "site" + std::to_string(birth.site.value);
  wanted.instance = birth.instance;
  platter.disk.hold_sync(false);
  auto journal = storage::open_memory(platter.disk, storage::OpenMode::write, wanted);
  if (!journal) return journal.error();
  auto found = site::recover(**journal);
  if (!found) return found.error();
  platter.disk.hold_sync(true);
  const std::string quarantine = guard(**journal, platter, found->start);
  watch.started(birth.site, found->start);
  std::unique_ptr<Process> process(new Process(birth, ground, world, network, platter,
                                               std::move(*journal), profile, chance, watch));
  process->begin(birth, profile, std::move(*found), quarantine);
  return process;
}

Process::Process(const Birth& birth, Ground& ground, World& world, Network& network,
                 Platter& platter, std::unique_ptr<storage::Journal> journal,
                 const Profile& profile, Chance& chance, Watch& watch)
    : site_(birth.site),
      ground_(ground),
      world_(world),
      network_(network),
      platter_(platter),
      chance_(chance),
      watch_(watch),
      disk_(platter, platter.disk, std::move(journal), metrics(), profile, chance),
      receivers_(birth.site, Receivers::Room::shared, chance, watch, world, ground),
      local_side_({birth.site, ground, world, platter, profile, chance, watch, metrics(),
                   actors_.system(), room_, *this, receivers_, [this](int code) { exit(code); }}) {
  actors_.set_time(ground.clocks().boot);
  receivers_.check_with([this](bool needs_barrier, std::function<void(const room::State*)> done) {
    const auto look_up = [this, done](Errc code) {
      if (code_ != 0) return;
      ground_.later(world_.now(), [this, done, code] {
        done(code == Errc::ok && host_ ? &host_->room().state() : nullptr);
      });
    };
    needs_barrier ? room_.post_one(actors::CatchUp{actors::to_shared_room, look_up})
                  : look_up(Errc::ok);
  });
}

void Process::start_supervised() {
  actors::SupervisedActors::Setup setup;
  setup.send_clients = [this](auto messages) { send_clients(std::move(messages)); };
  setup.post_to_room = [this](actors::SupervisedActors::RoomTask task) {
    room_.post_one(actors::GetFreshBatch{actors::to_shared_room, std::move(task)});
  };
  setup.clock = [this] { return ground_.clocks().boot; };
  setup.exit_process = [this](int code) { exit(code); };
  setup.delivery = {site_, &room_, &receivers_};
  supervised_.start(actors_.system(), std::move(setup));
}

void Process::begin(const Birth& birth, const Profile& profile, site::RecoveredNode recovered,
                    std::string quarantine) {
  const storage::Recovered& found = disk_.journal().recovered();
  promise_ = {recovered.start.hard.term, recovered.start.hard.vote, found.last_index};
  actors::HostSettings s;
  s.self = site_;
  s.site_name = found.identity.site;
  s.federation = "sim";
  s.version = "sim";
  s.instance = found.identity.instance;
  s.boot = found.identity.boot;
  s.machine_boot = birth.machine_boot;
  s.run = birth.seed | 1;
  s.clock_mark = std::move(recovered.clock_mark);
  s.kept_mark = std::move(recovered.kept_mark);
  s.peers_mark = std::move(recovered.peers_mark);
  s.quarantine = std::move(quarantine);
  s.founding = birth.founding;
  s.founding_level = birth.founding_level;
  s.compare_with_twins = hospital::compare_with_twins;
  s.complete_order = add_memo_to_order;
  s.patient_secret = {birth.seed, birth.instance.high};
  s.site_unreachable = profile.site_unreachable;
  s.snapshot_log_bytes = profile.snapshot_log_bytes;
  s.trailing_bytes = profile.trailing_bytes;
  s.raft.self = site_;
  s.raft.heartbeat = profile.heartbeat;
  s.raft.election_min = profile.election_min;
  s.raft.election_max = profile.election_max;
  s.raft.inflight_max = profile.inflight_max;
  for (std::uint16_t i = 1; i <= birth.sites; ++i) {
    const bool overseas = profile.overseas_delay > 0 && i == birth.sites;
    s.raft.members.push_back({{i}, i <= voters_of(birth.sites), overseas ? 0 : 1});
  }
  if (site_.value > birth.sites) s.raft.members.push_back({site_, false, 0});
  start_supervised();
  auto node = std::make_shared<site::RecoveredNode>(std::move(recovered));
  actors::Surroundings around;
  around.clocks = [this] { return ground_.clocks(); };
  around.leave = [this](int code) {
    exit(code);
    host_ = nullptr;
  };
  actors::LocalRoomSetup alone;
  if (birth.local_timing) alone = {*birth.local_timing, &local_side_};
  room_.start(
      actors_.system(),
      [this, s, node, alone, seed = birth.seed] {
        auto host = std::make_unique<actors::Host>(s, std::move(node->start), std::move(node->room),
                                                   seed, ground_.clocks(), *this, metrics());
        host_ = host.get();
        auto rooms = std::make_unique<actors::Rooms>(*host, alone, ground_.clocks());
        rooms_ = rooms.get();
        return actors::HostedRooms{std::move(host), std::move(rooms)};
      },
      [this](BootTime due) { ground_.arm(due); }, std::move(around));
  add(actors::LinkStarted{});
}

void Process::exit(int code) {
  if (code_ == 0) code_ = code;
}

Process::~Process() {
  if (code_ == 0) code_ = 137;
  host_ = nullptr;
  supervised_.request_stop();
  local_side_.request_stop();
  room_.kill();
  actors_.run_all(chance_);
}

// Inputs, as nodes/site/front has them.

void Process::add(actors::RoomInput input) {
  if (!batch_) batch_ = std::make_shared<std::vector<actors::RoomInput>>();
  batch_->push_back(std::move(input));
}

void Process::peer_frame(SiteId from, std::string bytes, const Promise& promise,
                         Level peers_level) {
  auto decoded = codec::decode_peer(bytes);
  if (!decoded || decoded->header.site != from) return;
  decoded->header.level = host_ ? std::max(peers_level, host_->room().level()) : peers_level;
  watch_.peer_frame(from, site_, *decoded, promise);
  add(actors::PeerInput{from, std::move(*decoded)});
}

void Process::client_frame(Connection connection, const PublicKey& key, const std::string& bytes) {
  auto messages = codec::decode_client(bytes);
  const bool hello =
      messages && !messages->empty() && std::holds_alternative<Hello>(messages->front());
  if (hello) greeted_.insert(connection);
  if (!messages || !greeted_.contains(connection)) {
    const Complaint complaint{messages ? Errc::wrong_version : messages.error().code, "refused"};
    return network_.send_client(site_, connection, codec::encode_node({complaint}));
  }
  for (ClientMessage& message : *messages)
    clients_.push_back({connection, key, std::move(message)});
}

void Process::client_gone(Connection connection) {
  greeted_.erase(connection);
  if (!clients_.empty()) add(actors::ClientInputs{std::move(clients_)});
  clients_.clear();
  add(actors::ClientGone{connection});
  add(actors::Fence{[this, connection] { supervised_.forget(connection); }});
}

void Process::propose(Command command, std::function<void(const Answer&)> done) {
  add(actors::ProposeCommand{actors::to_shared_room, std::move(command), std::move(done)});
}

void Process::propose_locally(Command command, std::function<void(const Answer&)> done) {
  add(actors::ProposeCommand{actors::to_local_room, std::move(command), std::move(done)});
}

void Process::read_archive(std::function<void()> done) {
  add(actors::FindClosedExams{{make_exam_id(site_, 1)}, {}, [done](const auto&) { done(); }});
}

void Process::close_round() {
  if (!clients_.empty()) add(actors::ClientInputs{std::move(clients_)});
  clients_.clear();
  if (is_time_) add(actors::TimePassed{});
  is_time_ = false;
  if (batch_) room_.post(std::move(batch_));
  batch_.reset();
}

bool Process::run(std::uint64_t& steps_left) {
  actors_.set_time(ground_.clocks().boot);
  close_round();
  while (code_ == 0 && !actors_.is_idle()) {
    if (steps_left > 0 && --steps_left == 0) return false;
    actors_.run_one(chance_);
  }
  if (code_ == 0 && host_) watch_.acted(site_, *host_);
  if (code_ == 0 && rooms() && rooms_->local()) watch_.acted_locally(site_, *rooms_->local());
  return code_ == 0;
}

void Process::disk_finish() {
  std::vector<WriteMark> marks;
  for (actors::DiskDone& done : disk_.finish(marks)) add(std::move(done));
  for (const WriteMark& mark : marks) {
    if (mark.hard) promise_.term = mark.hard->term, promise_.vote = mark.hard->vote;
    if (mark.installed) promise_.last = mark.installed->index;
    if (!mark.entries.empty()) promise_.last = mark.entries.back().index;
    if (mark.installed || !mark.entries.empty()) promise_.written_in = promise_.term;
    watch_.synced(site_, mark);
  }
  EmptyIndex index;
  actors::QuerySources sources{disk_.journal(), index};
  for (const actors::QueryJob& job : std::exchange(queries_, {}))
    add(actors::QueryDone{actors::to_shared_room, job(sources)});
}

// Outputs.

/// Behind the disk's earlier jobs, as in nodes/site.
void Process::run_query(actors::QueryJob job) {
  disk_.post(actors::disk_job(actors::AfterArchive{[this, job] { queries_.push_back(job); }}));
}

void Process::leave(int code) {
  code_ = code;
  throw Ended{code};
}

void Process::send_peers(std::vector<std::pair<SiteId, std::string>> frames) {
  if (code_ != 0) return;
  for (auto& [to, bytes] : frames) network_.send_peer(site_, to, std::move(bytes), promise_);
}

void Process::send_clients(std::vector<std::pair<Connection, NodeMessage>> messages) {
  if (code_ != 0) return;
  std::map<Connection, std::vector<NodeMessage>> by_connection;
  for (auto& [connection, message] : messages) {
    by_connection[connection].push_back(std::move(message));
  }
  for (const auto& [connection, mine] : by_connection) {
    // The pieces of a long reply are not numbered: they rely on TCP, so they share one fate.
    std::vector<std::string> frames = codec::encode_node_frames(mine);
    network_.send_client(site_, connection, frames.at(0), {frames.begin() + 1, frames.end()});
  }
}

void Process::publish(AppliedBatchPtr batch) {
  if (host_) watch_.applied(site_, *host_, *batch);
  if (batch->fresh) receivers_.expect(*batch, ground_.clocks().boot);
  supervised_.publish(batch);
}

/// As nodes/site keeps its guard file.
void Process::second_passed() {
  supervised_.heartbeat();
  VIGIE_ASSERT(!(host_ && host_->node().shell.is_snapshot_unreadable));
  if (host_ && platter_.guard && !host_->is_quarantined()) {
    const replica::Replica& replica = host_->replica();
    platter_.guard->kept =
        std::max(platter_.guard->kept, std::min(replica.stable(), replica.commit()));
  }
  if (host_) receivers_.look(host_->room().state(), ground_.clocks().boot);
  if (host_) watch_.second_passed(site_, *host_, ground_.clocks().boot);
}

void Process::members_changed() { network_.tell_again(site_); }

void Process::subscribe(Connection connection, Subscribe wish, const Viewer& viewer) {
  supervised_.subscribe(connection, wish, viewer);
}

}  // namespace vigie::sim
