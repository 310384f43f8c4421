// Three Hosts in one process, on one virtual clock: the room's shell without threads, sockets or
// CAF.
//
// The network delays, drops and cuts by order; disks are the journal's twin behind the disk
// thread's own work; clients are recorded messages. Time moves only when run() says so.
#pragma once

#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <random>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "actors/host/alone/rooms.hpp"
#include "actors/host/storage/disk_work.hpp"
#include "storage/memory/memory_disk.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::site {
struct RecoveredNode;
}

namespace vigie::actors::test {

using room::test::bordeaux, room::test::lyon, room::test::marseille;
using room::test::p_admin, room::test::p_anne, room::test::p_head, room::test::p_lea;
using room::test::p_regulator, room::test::p_requester, room::test::p_support;
inline constexpr SiteId nantes{4}, lille{5};
inline constexpr std::array three_sites = {lyon, bordeaux, marseille};
inline constexpr PersonId p_agency{14};

/// The room tests' three centres, where scanners alone are read, and nobody regulates them.
Directory directory();
PublicKey key_of(PersonId person);
Request order(const std::string& number);
/// A site that is none yet, as an administrator describes it.
vigie::Site new_site(SiteId site);

/// What a client was sent, and by whom.
struct Heard {
  SiteId by;
  Connection connection = 0;
  BootTime at;
  NodeMessage message;
};

struct Options {
  std::size_t snapshot_log_bytes = 8 * 1024 * 1024;
  std::size_t trailing_bytes = 4 * 1024 * 1024;
  Millis scrub_pause = 3'600_s;
  bool founded = true;                   ///< the nodes have a directory file
  std::vector<Calendar> calendars = {};  ///< of that file
  std::function<Result<void>(Directory&, UtcTime)> expand_calendars = {};
  std::size_t log_bytes_max = 256 * 1024 * 1024;  ///< in memory
  std::uint64_t snapshot_log_entries = UINT64_MAX;
  std::vector<std::string> more_recipients = {};  ///< of the hospital's reports
  std::function<void(Directory&)> change_founding = {};
  bool is_overseas = false;                      ///< the timing profile; else that of a LAN
  std::optional<LocalTiming> local_timing = {};  ///< without it no centre works alone
  Level founding_level = level_max;
};

class Cluster;

class Node;

/// A node's local room: its disk, and the Ports of its Host.
class LocalNode final : public LocalRoomPorts, public Ports {
 public:
  LocalNode(Cluster& cluster, Node& node) : cluster_(cluster), node_(node) {}

  bool exists() const override { return disk != nullptr; }
  Result<LocalJournal> open() override;
  void remove() override;
  std::size_t stored_messages() const override { return messages; }
  /// The process ends.
  void kill();
  /// True if the disk had something to do.
  bool work();

  void send_peers(std::vector<std::pair<SiteId, std::string>> frames) override;
  void send_clients(std::vector<std::pair<Connection, NodeMessage>> sent) override;
  void write(DiskJob job) override { jobs_.push_back(std::move(job)); }
  void publish(AppliedBatchPtr) override {}
  void subscribe(Connection, Subscribe, const Viewer&) override {}
  void directory_changed(std::shared_ptr<const Directory>) override {}
  bool intake_open() override { return true; }
  void second_passed() override {}
  [[noreturn]] void leave(int code) override;

  std::unique_ptr<storage::MemoryDisk> disk;
  std::size_t messages = 0;  ///< stored HL7 messages
  bool disk_held = false;    ///< jobs wait
  bool is_unusable = false;  ///< open() fails

 private:
  Cluster& cluster_;
  Node& node_;
  std::unique_ptr<storage::Journal> journal_;
  std::unique_ptr<DiskWork> disk_work_;
  std::deque<DiskJob> jobs_;
};

class Node final : public Ports {
 public:
  Node(Cluster& cluster, SiteId site) : local(cluster, *this), cluster_(cluster), site_(site) {}

  void start();
  void kill();
  bool is_up() const { return host != nullptr; }
  /// Lets the disk do what waits and the host what it wants; true if anything was done.
  bool work();
  BootTime next_deadline() const;
  /// The last job of an own snapshot waits for the disk.
  bool finishing() const {
    return std::any_of(jobs_.begin(), jobs_.end(), [](const DiskJob& j) {
      return std::holds_alternative<FinishOwnSnapshot>(j.then);
    });
  }
  LogIndex snapshot_on_disk() const {
    const auto meta = journal_->snapshot();
    return meta ? meta->index : LogIndex{};
  }

  void send_peers(std::vector<std::pair<SiteId, std::string>> frames) override;
  void send_clients(std::vector<std::pair<Connection, NodeMessage>> messages) override;
  void write(DiskJob job) override { jobs_.push_back(std::move(job)); }
  void publish(AppliedBatchPtr batch) override;
  void subscribe(Connection connection, Subscribe wish, const Viewer& viewer) override {
    subscribed.push_back({connection, wish, viewer.only_hospital(), host->room().applied()});
  }
  void directory_changed(std::shared_ptr<const Directory>) override {}
  void keys_turned() override { ++key_turns; }
  bool intake_open() override { return intake; }
  void second_passed() override {}
  /// Thrown through the host, which is not used any more.
  struct Left {
    int code;
  };
  [[noreturn]] void leave(int code) override { throw Left{code}; }
  /// Thrown from a failpoint's hook: the process that acts ends there.
  struct Died {};
  /// Does `what`, and buries the process if it ends of that.
  void act(const std::function<void()>& what);

  struct Subscribed {
    Connection connection;
    Subscribe wish;
    EstablishmentId hospital;
    LogIndex applied;
  };
  LocalNode local;
  std::unique_ptr<Host> host;
  std::unique_ptr<Rooms> rooms;
  storage::MemoryDisk disk;
  bool intake = true;
  bool makes_snapshots = true;  ///< read at its start
  bool disk_held = false;       ///< jobs wait
  Millis write_time;            ///< of each round of jobs
  InstanceId instance{};        ///< of a folder that is made anew
  BlackBox black_box;           ///< outlives its processes
  std::uint64_t build = 1;      ///< of the program that starts next
  std::string quarantine;       ///< why it must not serve; read at its start
  bool dirty = false;           ///< wants a pump
  std::vector<Subscribed> subscribed;
  std::vector<Event> events;                             ///< published since its start
  std::vector<std::shared_ptr<const DeliveryJob>> owed;  ///< likewise
  std::size_t fresh = 0;                                 ///< fresh batches published
  std::size_t key_turns = 0;                             ///< times that its door was told of one
  int left_with = 0;  ///< the code with which its process ended; 0: it did not
  bool led = false;   ///< when its last process ended

 private:
  void open();
  bool work_on();
  bool work_disk();

  Cluster& cluster_;
  SiteId site_;
  std::unique_ptr<storage::Journal> journal_;
  std::unique_ptr<DiskWork> disk_work_;
  std::deque<DiskJob> jobs_;
  std::deque<DiskJob> writing_;  ///< done at written_at_
  BootTime written_at_;
};

class Cluster {
 public:
  explicit Cluster(Options options = {}, std::uint64_t seed = 1);

  Node& at(SiteId site) { return *nodes_.at(site); }
  Host& host(SiteId site) { return *at(site).host; }
  void start(SiteId site);
  /// A machine of its own, whose site.toml lists the three founders: started, but no member.
  void add_machine(SiteId site);
  /// As kill -9: what the disk has not done yet is lost.
  void kill(SiteId site);
  void cut(SiteId site);
  void heal(SiteId site);
  /// Frames from `from` to `to` are lost. @param is_noticed `from` is told that its link is down.
  void block(SiteId from, SiteId to, bool is_noticed);
  void unblock_all(bool is_noticed);
  /// All frames to and from `site` share a line with this rate and delay in each direction.
  void throttle(SiteId site, std::int64_t bytes_per_second, Millis delay);
  /// Messages in `percent` of the frames get lost.
  void lose(unsigned percent) { loss_ = percent; }
  /// 0 while there is none that leads and is followed by a majority.
  SiteId leader();
  SiteId follower();
  void elect() {
    require([&] { return static_cast<bool>(leader()); });
  }

  Now now() const { return {now_, UtcTime{1'700'000'000'000 + now_.value} + utc_error}; }
  void run(Millis span);
  /// True as soon as `what` holds; false if it does not within `span`.
  bool run_until(const std::function<bool()>& what, Millis span = 10_s);
  void require(const std::function<bool()>& what, Millis span = 10_s);
  /// Same index and digest on all that are up, within `span`.
  bool agrees(Millis span = 10_s);
  /// The loop of a node stands still: nothing of it happens meanwhile.
  void freeze(SiteId site, Millis span);

  /// A client's message at `site`'s door.
  void say(SiteId site, Connection connection, PersonId person, ClientMessage message);
  void gone(SiteId site, Connection connection);
  /// A command of the node itself; its answers are appended.
  std::shared_ptr<std::vector<Answer>> local(SiteId site, Command command);
  void deliver_frame(SiteId to, SiteId from, codec::PeerFrame frame);
  template <class T>
  std::vector<std::pair<Heard, T>> heard(Connection connection) const {
    std::vector<std::pair<Heard, T>> found;
    for (const Heard& h : all_heard) {
      const T* m = std::get_if<T>(&h.message);
      if (m && h.connection == connection) found.emplace_back(h, *m);
    }
    return found;
  }

  std::vector<Heard> all_heard;
  Millis utc_error;                     ///< of every machine's wall clock
  std::string machine_boot = "boot 1";  ///< identity of the machines' run, for nodes that start
  /// on_delivery sees each transfer to or from these as one frame, and not as pieces.
  std::set<SiteId> whole_transfers;
  /// Voters that the site file of a node that starts lists beside the three founders.
  std::vector<SiteId> also_listed;
  /// May change what is about to be handed to a node.
  std::function<void(SiteId from, SiteId to, codec::PeerFrame& frame)> on_delivery;
  /// What a process' end does to its disk.
  std::function<void(storage::MemoryDisk&)> crash_disk = [](storage::MemoryDisk& d) { d.crash(); };
  /// May change what a node is about to start with.
  std::function<void(SiteId site, site::RecoveredNode& found)> on_start;
  SiteId acting;  ///< whose code runs now
  const Options options;

 private:
  friend class Node;
  struct Frame {
    SiteId from, to;
    std::string bytes;
  };
  struct SlowLine {
    SiteId site;
    std::int64_t bytes_per_second = 0;
    Millis delay;
    std::array<std::int64_t, 2> free_at_us{};  ///< from and to the site
  };
  BootTime arrival(SiteId from, SiteId to, std::size_t bytes);
  void step();
  std::optional<codec::PeerFrame> intercept_piece(SiteId from, SiteId to, codec::PeerFrame& frame);
  BootTime next_moment() const;
  bool connected(SiteId a, SiteId b) const { return !cut_.contains(a) && !cut_.contains(b); }
  void link(SiteId a, SiteId b, bool up);

  BootTime now_{1'000'000};
  std::vector<SiteId> sites_{lyon, bordeaux, marseille};
  std::map<SiteId, std::unique_ptr<Node>> nodes_;
  std::multimap<BootTime, Frame> under_way_;
  std::map<std::tuple<SiteId, SiteId, transport::Lane>, std::string> transfers_;
  std::set<SiteId> cut_;
  std::set<std::pair<SiteId, SiteId>> blocked_;
  SlowLine slow_line_;
  std::map<SiteId, BootTime> frozen_;
  unsigned loss_ = 0;
  std::mt19937_64 random_;
};

/// A person at a screen, or a program: numbers requests as the SDK does.
class Client {
 public:
  Client(Cluster& cluster, PersonId person, Role role, SiteId site = {})
      : cluster_(cluster), person_(person), role_(role), site_(site), session{100 + person.value} {}

  /// Attaches at `door`; false if refused or not answered.
  bool attach(SiteId door, Millis span = 10_s);
  /// Sends the next numbered request; does not wait.
  RequestNo send(Command command);
  /// Sends again what was numbered before.
  void repeat(RequestNo request, Command command);
  std::vector<Answer> answers(RequestNo request) const;
  /// Sends and waits.
  Answer ask(Command command, Millis span = 10_s);
  void renew(std::uint64_t mark);
  std::vector<std::pair<Heard, RenewAck>> acks(std::uint64_t mark) const;

 private:
  Cluster& cluster_;
  PersonId person_;
  Role role_;
  SiteId site_;

 public:
  SessionId session;
  Incarnation incarnation;
  RequestNo last;
  SiteId door;
  Connection connection = 0;
  std::uint64_t room = 0;  ///< the local room that attach() asks for
};

}  // namespace vigie::actors::test
