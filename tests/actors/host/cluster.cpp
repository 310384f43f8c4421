#include "tests/actors/host/cluster.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "nodes/site/recovery.hpp"

namespace vigie::actors::test {
namespace {

constexpr Millis wire_delay = 1_ms;
const std::vector<SiteId> founders = {lyon, bordeaux, marseille};

telemetry::NodeMetrics& metrics() {
  static telemetry::NodeMetrics all(telemetry::no_metrics(), {});
  return all;
}

PublicKey bytes_of(std::uint8_t number) {
  PublicKey key{};
  key[0] = number;
  return key;
}

}  // namespace

PublicKey key_of(PersonId id) { return bytes_of(static_cast<std::uint8_t>(100 + id.value)); }

Directory directory() {
  Directory d = room::test::three_centres();
  d.agreements.resize(1);
  d.agreements[0].regulation = Regulation::none;
  Person agency = room::test::person(p_agency, "agency", Role::agency);
  agency.area = room::test::provence;
  d.people.push_back(agency);
  d.keys.push_back({room::test::key_of(p_agency), {}, p_agency, {}});
  for (Key& key : d.keys) {
    key.key = key.node == SiteId{} ? key_of(key.person) : new_site(key.node).node_key;
  }
  for (vigie::Site& site : d.sites) site.node_key = new_site(site.id).node_key;
  EXPECT_TRUE(d.normalise());
  return d;
}

vigie::Site new_site(SiteId id) {
  vigie::Site site;
  site.id = id;
  site.name = "site-" + std::to_string(id.value);
  site.code = std::string("NE") + static_cast<char>('A' + id.value);
  site.address = "new:" + std::to_string(id.value);
  site.posts = 2;
  site.node_key = bytes_of(static_cast<std::uint8_t>(id.value));
  return site;
}

Request order(const std::string& number) {
  Request r;
  r.establishment = room::test::timone;
  r.key = {LegalEntityId{r.establishment.value}, "HOSP", number};
  r.modality = Modality::ct;
  r.region = Region::chest;
  r.age_class = AgeClass::adult;
  r.protocol = "TDM v1";
  r.images_complete = true;
  r.images = 120;
  r.sealed = "sealed " + number;
  return r;
}

// A node.

void Node::start() {
  act([this] { open(); });
}

void Node::open() {
  storage::Identity wanted;
  wanted.federation = "test";
  wanted.site = std::to_string(site_.value);
  wanted.instance = instance ? instance : InstanceId{0, site_.value};
  auto journal = storage::open_memory(disk, storage::OpenMode::write, wanted);
  ASSERT_TRUE(journal) << journal.error().what;
  journal_ = std::move(*journal);
  auto found = site::recover(*journal_);
  ASSERT_TRUE(found) << found.error().what;
  if (cluster_.on_start) cluster_.on_start(site_, *found);
  HostSettings s;
  s.self = site_;
  s.site_name = wanted.site;
  s.federation = "test";
  s.version = "0";
  s.generation = journal_->recovered().identity.generation;
  s.instance = journal_->recovered().identity.instance;
  s.boot = journal_->recovered().identity.boot;
  s.machine_boot = cluster_.machine_boot;
  s.clock_mark = found->clock_mark;
  s.kept_mark = found->kept_mark;
  s.run = cluster_.random_() | 1;
  s.peers_mark = found->peers_mark;
  s.quarantine = quarantine;
  s.black_box = &black_box;
  s.scrub_pause = cluster_.options.scrub_pause;
  s.build = build;
  s.raft.self = site_;
  if (cluster_.options.is_overseas) {
    s.raft.heartbeat = 250_ms;
    s.raft.election_min = 3_s;
    s.raft.election_max = s.site_unreachable = 6_s;
    s.raft.inflight_max = 64;
  }
  s.raft.log_bytes_max = cluster_.options.log_bytes_max;
  for (SiteId site : founders) s.raft.members.push_back({site, true, 0, 0});
  for (SiteId site : cluster_.also_listed) {
    if (site != site_) s.raft.members.push_back({site, true, 0, 0});
  }
  if (site_.value > founders.size()) s.raft.members.push_back({site_, false, 0, 0});
  if (cluster_.options.founded && site_.value <= founders.size()) s.founding = directory();
  s.founding.calendars = cluster_.options.calendars;
  for (Establishment& hospital : s.founding.establishments) {
    const auto& more = cluster_.options.more_recipients;
    hospital.recipients.insert(hospital.recipients.end(), more.begin(), more.end());
  }
  if (cluster_.options.change_founding) cluster_.options.change_founding(s.founding);
  s.founding_level = cluster_.options.founding_level;
  s.expand_calendars = cluster_.options.expand_calendars;
  Directory checked = s.founding;
  ASSERT_TRUE(checked.normalise()) << checked.normalise().error().what;
  s.snapshot_log_bytes = makes_snapshots ? cluster_.options.snapshot_log_bytes : SIZE_MAX;
  s.snapshot_log_entries = cluster_.options.snapshot_log_entries;
  s.trailing_bytes = cluster_.options.trailing_bytes;
  disk_work_ = std::make_unique<DiskWork>(
      *journal_, metrics(),
      [this](DiskDone done) { host->on_disk_done(cluster_.now(), std::move(done)); },
      [](int code) { throw Left{code}; });
  subscribed.clear();
  left_with = 0;
  events.clear();
  owed.clear();
  fresh = 0;
  host = std::make_unique<Host>(std::move(s), std::move(found->start), std::move(found->room),
                                cluster_.random_(), cluster_.now(), *this, metrics());
  const auto& timing = cluster_.options.local_timing;
  rooms = std::make_unique<Rooms>(
      *host, timing ? LocalRoomSetup{*timing, &local} : LocalRoomSetup{}, cluster_.now());
  dirty = true;
}

void Node::kill() {
  led = host && host->replica().is_leader();
  rooms.reset();
  local.kill();
  host.reset();
  jobs_.clear();
  writing_.clear();
  disk_work_.reset();
  cluster_.crash_disk(disk);
  journal_.reset();
}

void Node::act(const std::function<void()>& what) {
  const SiteId before = std::exchange(cluster_.acting, site_);
  try {
    what();
  } catch (const Left& left) {
    kill();
    left_with = left.code;
  } catch (const std::exception&) {  // as room_actor.cpp does
    cluster_.kill(site_);
    left_with = 70;
  } catch (const Died&) {
    const bool led_before = led;
    const bool had_host = host != nullptr;
    cluster_.kill(site_);
    if (!had_host) led = led_before;  // it died of its start
  }
  cluster_.acting = before;
}

bool Node::work() {
  bool did = false;
  if (host) act([&] { did = true, did = work_on(); });
  return did;
}

bool Node::work_disk() {
  if (disk_held) return false;
  if (writing_.empty()) {
    writing_.swap(jobs_);
    written_at_ = cluster_.now().boot + write_time;
  }
  if (writing_.empty() || cluster_.now().boot < written_at_) return false;
  std::deque<DiskJob> jobs = std::exchange(writing_, {});
  disk_work_->work(jobs);
  return true;
}

bool Node::work_on() {
  const bool did = work_disk() || local.work();
  dirty |= did;
  if (rooms->next_deadline(cluster_.now()) <= cluster_.now().boot) {
    rooms->on_time(cluster_.now());
    dirty = true;
  }
  if (!dirty) return did;
  dirty = rooms->pump(cluster_.now());
  return true;
}

BootTime Node::next_deadline() const {
  const BootTime due = rooms->next_deadline(cluster_.now());
  return writing_.empty() ? due : std::min(due, written_at_);
}

void Node::send_peers(std::vector<std::pair<SiteId, std::string>> frames) {
  for (auto& [to, bytes] : frames) {
    if (cluster_.random_() % 100 < cluster_.loss_) continue;
    const BootTime due = cluster_.arrival(site_, to, bytes.size());
    cluster_.under_way_.emplace(due, Cluster::Frame{site_, to, std::move(bytes)});
  }
}

void Node::send_clients(std::vector<std::pair<Connection, NodeMessage>> messages) {
  for (auto& [connection, message] : messages) {
    cluster_.all_heard.push_back({site_, connection, cluster_.now_, std::move(message)});
  }
}

void Node::publish(AppliedBatchPtr batch) {
  if (batch->fresh) ++fresh;
  events.insert(events.end(), batch->events.begin(), batch->events.end());
  owed.insert(owed.end(), batch->owed.begin(), batch->owed.end());
}

// Its local room.

Result<LocalJournal> LocalNode::open() {
  if (is_unusable) return Error{Errc::io_error, "the test says so"};
  if (!disk) disk = std::make_unique<storage::MemoryDisk>();
  std::mt19937_64 random(static_cast<std::uint64_t>(cluster_.now().boot.value));
  auto journal =
      storage::open_memory(*disk, storage::OpenMode::write, {"test", "local", {random(), 1}, {}});
  if (!journal) return journal.error();
  journal_ = std::move(*journal);
  auto found = site::recover(*journal_);
  if (!found) return found.error();
  disk_work_ = std::make_unique<DiskWork>(
      *journal_, metrics(),
      [this](DiskDone done) {
        node_.rooms->local()->on_disk_done(cluster_.now(), std::move(done));
      },
      [](int code) { throw Node::Left{code}; });
  LocalJournal opened = site::local_journal(std::move(*found), journal_->recovered());
  opened.ports = this;
  return opened;
}

void LocalNode::remove() {
  kill();
  disk.reset();
}

void LocalNode::kill() {
  jobs_.clear();
  disk_work_.reset();
  if (disk) disk->crash();
  journal_.reset();
}

bool LocalNode::work() {
  if (disk_held) return false;
  if (jobs_.empty()) return false;
  std::deque<DiskJob> jobs = std::exchange(jobs_, {});
  disk_work_->work(jobs);
  return true;
}

void LocalNode::send_peers(std::vector<std::pair<SiteId, std::string>> frames) {
  EXPECT_TRUE(frames.empty()) << "a local room has no peers";
}

void LocalNode::send_clients(std::vector<std::pair<Connection, NodeMessage>> sent) {
  node_.send_clients(std::move(sent));
}

void LocalNode::leave(int code) { throw Node::Left{code}; }

// The three of them.

Cluster::Cluster(Options o, std::uint64_t seed) : options(o), random_(seed) {
  for (SiteId site : sites_) nodes_[site] = std::make_unique<Node>(*this, site);
  for (SiteId site : sites_) start(site);
}

void Cluster::link(SiteId a, SiteId b, bool up) {
  if (!at(a).is_up() || !at(b).is_up()) return;
  for (const auto& [from, to] : {std::pair{a, b}, std::pair{b, a}}) {
    if (blocked_.contains({from, to})) continue;
    up ? host(from).peer_input().on_up(now(), to) : host(from).peer_input().on_lost(now(), to);
  }
  at(a).dirty = at(b).dirty = true;
}

void Cluster::start(SiteId site) {
  at(site).start();
  for (SiteId other : sites_) {
    if (other != site && connected(site, other)) link(site, other, true);
  }
}

void Cluster::add_machine(SiteId site) {
  sites_.push_back(site);
  nodes_[site] = std::make_unique<Node>(*this, site);
  start(site);
}

void Cluster::kill(SiteId site) {
  at(site).kill();
  for (SiteId other : sites_) {
    if (other == site || !at(other).is_up() || !connected(site, other)) continue;
    host(other).peer_input().on_lost(now(), site);
    at(other).dirty = true;
  }
}

void Cluster::cut(SiteId site) { cut_.insert(site); }

void Cluster::heal(SiteId site) {
  cut_.erase(site);
  for (SiteId other : sites_) {
    if (other != site && connected(site, other)) link(site, other, true);
  }
}

void Cluster::block(SiteId from, SiteId to, bool is_noticed) {
  blocked_.emplace(from, to);
  if (!is_noticed) return;
  host(from).peer_input().on_lost(now(), to);
  at(from).dirty = true;
}

void Cluster::unblock_all(bool is_noticed) {
  for (const auto& [from, to] : std::exchange(blocked_, {})) {
    if (!is_noticed) continue;
    host(from).peer_input().on_up(now(), to);
    at(from).dirty = true;
  }
}

void Cluster::throttle(SiteId site, std::int64_t bytes_per_second, Millis delay) {
  slow_line_ = {site, bytes_per_second, delay};
}

BootTime Cluster::arrival(SiteId from, SiteId to, std::size_t bytes) {
  if (from != slow_line_.site && to != slow_line_.site) return now_ + wire_delay;
  if (!at(slow_line_.site).is_up()) return now_ + wire_delay;  // there is no connection to queue in
  constexpr std::int64_t envelope_bytes = 90;                  // CURVE and TCP/IP
  std::int64_t& free_at = slow_line_.free_at_us[from == slow_line_.site ? 0 : 1];
  free_at =
      std::max(free_at, now_.value * 1000) +
      (static_cast<std::int64_t>(bytes) + envelope_bytes) * 1'000'000 / slow_line_.bytes_per_second;
  return BootTime{free_at / 1000} + slow_line_.delay;
}

SiteId Cluster::leader() {
  for (SiteId site : sites_) {
    if (!at(site).is_up() || !host(site).replica().is_settled_leader()) continue;
    std::size_t followers = 0;
    for (SiteId other : sites_) {
      followers += at(other).is_up() && connected(site, other) && !cut_.contains(other) &&
                   host(other).replica().leader() == site;
    }
    if (followers >= 2 && host(site).room().directory().version > 0) return site;
  }
  return {};
}

SiteId Cluster::follower() {
  for (SiteId site : sites_) {
    if (at(site).is_up() && site != leader()) return site;
  }
  return {};
}

BootTime Cluster::next_moment() const {
  BootTime next = now_ + 1_s;
  if (!under_way_.empty()) next = std::min(next, under_way_.begin()->first);
  for (const auto& [site, node] : nodes_) {
    if (!node->is_up()) continue;
    const auto frozen = frozen_.find(site);
    const BootTime due = node->next_deadline();
    next = std::min(next, frozen == frozen_.end() ? due : frozen->second);
  }
  return std::max(next, now_ + 1_ms);
}

/// The receiver gets a piece that it confirms but cannot decode. @return The completed transfer.
std::optional<codec::PeerFrame> Cluster::intercept_piece(SiteId from, SiteId to,
                                                         codec::PeerFrame& frame) {
  if (!frame.piece || !(whole_transfers.contains(from) || whole_transfers.contains(to))) return {};
  const transport::Piece piece = *std::exchange(frame.piece, std::nullopt);
  codec::PeerFrame spoiled;
  spoiled.header = frame.header;
  spoiled.flow = std::exchange(frame.flow, std::nullopt);
  spoiled.piece = piece;
  std::ranges::fill(spoiled.piece->bytes, '\xff');
  deliver_frame(to, from, std::move(spoiled));
  std::string& bytes = transfers_[{from, to, piece.lane}];
  if (piece.at.offset > bytes.size()) return {};
  bytes.replace(piece.at.offset, std::string::npos, piece.bytes);
  if (bytes.size() != piece.size) return {};
  auto whole = codec::decode_transfer(bytes);
  if (!whole) return {};
  whole->header = frame.header;
  return std::move(*whole);
}

void Cluster::step() {
  now_ = next_moment();
  std::erase_if(frozen_, [&](const auto& f) { return f.second <= now_; });
  for (auto at_ = under_way_.begin(); at_ != under_way_.end() && at_->first <= now_;) {
    const SiteId to = at_->second.to;
    if (frozen_.contains(to)) {
      ++at_;
      continue;
    }
    const Frame frame = std::move(at_->second);
    at_ = under_way_.erase(at_);
    if (!nodes_.contains(to) || !at(to).is_up() || !connected(frame.from, to)) continue;
    if (blocked_.contains({frame.from, to})) continue;
    auto decoded = codec::decode_peer(frame.bytes);
    ASSERT_TRUE(decoded) << decoded.error().what;
    const auto deliver = [&](codec::PeerFrame& one) {
      if (!at(to).is_up()) return;
      if (on_delivery) on_delivery(frame.from, to, one);
      deliver_frame(to, frame.from, std::move(one));
    };
    auto whole = intercept_piece(frame.from, to, *decoded);
    deliver(*decoded);
    if (whole) deliver(*whole);
  }
  bool more = true;
  while (more) {
    more = false;
    for (auto& [site, node] : nodes_) {
      if (!frozen_.contains(site)) more |= node->work();
    }
  }
}

void Cluster::run(Millis span) {
  const BootTime end = now_ + span;
  while (now_ < end) step();
}

bool Cluster::run_until(const std::function<bool()>& what, Millis span) {
  const BootTime end = now_ + span;
  while (!what()) {
    if (now_ >= end) return false;
    step();
  }
  return true;
}

void Cluster::require(const std::function<bool()>& what, Millis span) {
  ASSERT_TRUE(run_until(what, span));
}

bool Cluster::agrees(Millis span) {
  return run_until(
      [&] {
        std::set<std::pair<LogIndex, std::string>> all;
        for (SiteId site : sites_) {
          if (!at(site).is_up()) continue;
          const room::Room& room = host(site).room();
          all.emplace(room.applied(), to_hex(room.digest()));
          if (room.applied() != host(site).replica().last_index()) return false;
        }
        return all.size() == 1;
      },
      span);
}

void Cluster::freeze(SiteId site, Millis span) { frozen_[site] = now_ + span; }

void Cluster::say(SiteId site, Connection connection, PersonId person, ClientMessage message) {
  if (!at(site).is_up()) return;
  at(site).act([&] {
    at(site).rooms->on_client(now(), {connection, key_of(person), std::move(message)});
    at(site).dirty = true;
  });
}

void Cluster::gone(SiteId site, Connection connection) {
  at(site).rooms->on_client_gone(connection);
}

std::shared_ptr<std::vector<Answer>> Cluster::local(SiteId site, Command command) {
  auto answers = std::make_shared<std::vector<Answer>>();
  at(site).act([&] {
    at(site).rooms->propose_shared(now(), std::move(command),
                                   [answers](const Answer& answer) { answers->push_back(answer); });
    at(site).dirty = true;
  });
  return answers;
}

void Cluster::deliver_frame(SiteId to, SiteId from, codec::PeerFrame frame) {
  at(to).act([&] {
    host(to).peer_input().on_frame(now(), from, std::move(frame));
    at(to).dirty = true;
  });
}

// A client.

bool Client::attach(SiteId where, Millis span) {
  static Connection connections = 1000;
  door = where;
  connection = ++connections;
  ++incarnation.value;
  last = {};
  Hello hello;
  hello.room = room;
  if (room != 0) cluster_.say(door, connection, person_, hello);
  Attach attach{session, incarnation, {}, role_, site_, "P1", AcceptMode::manual};
  cluster_.say(door, connection, person_, ClientRequest{session, incarnation, {}, {}, attach, 1});
  const bool answered = cluster_.run_until([&] { return !answers({}).empty(); }, span);
  return answered && answers({}).front().code == Errc::ok;
}

RequestNo Client::send(Command command) {
  last = next(last);
  repeat(last, std::move(command));
  return last;
}

void Client::repeat(RequestNo request, Command command) {
  cluster_.say(door, connection, person_,
               ClientRequest{session, incarnation, request, {}, std::move(command), request.value});
}

std::vector<Answer> Client::answers(RequestNo request) const {
  std::vector<Answer> found;
  for (const auto& [heard, message] : cluster_.heard<ClientAnswer>(connection)) {
    if (message.answer.request == request && message.incarnation == incarnation) {
      found.push_back(message.answer);
    }
  }
  return found;
}

Answer Client::ask(Command command, Millis span) {
  const RequestNo request = send(std::move(command));
  EXPECT_TRUE(cluster_.run_until([&] { return !answers(request).empty(); }, span));
  const auto all = answers(request);
  return all.empty() ? Answer{} : all.front();
}

void Client::renew(std::uint64_t mark) {
  cluster_.say(door, connection, person_, Renew{session, incarnation, mark});
}

std::vector<std::pair<Heard, RenewAck>> Client::acks(std::uint64_t mark) const {
  std::vector<std::pair<Heard, RenewAck>> found;
  for (auto& ack : cluster_.heard<RenewAck>(connection)) {
    if (ack.second.mark == mark) found.push_back(ack);
  }
  return found;
}

}  // namespace vigie::actors::test
