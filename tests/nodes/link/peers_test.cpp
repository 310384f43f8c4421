// Nodes among themselves: frames, and who is up.
#include <sys/wait.h>
#include <unistd.h>
#include <algorithm>

#include <condition_variable>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <map>
#include <mutex>
#include <set>

#include "tests/nodes/link/link_fixture.hpp"

namespace vigie::link {
namespace {

constexpr SiteId lyon{1};
constexpr SiteId bordeaux{2};
constexpr SiteId marseille{3};

struct Node {
  explicit Node(SiteId s) : site(s) {}
  SiteId site;
  KeyPair keys = make_key_pair();
  Heartbeat heartbeat = settings_of(keys).peer_heartbeat;
  Recorder recorder;
  std::unique_ptr<Link> link;
};

std::shared_ptr<const AllowList> allow_peers(const std::vector<const Node*>& nodes) {
  std::vector<AllowList::Peer> peers;
  for (const auto* node : nodes) peers.push_back({node->keys.public_key, node->site});
  return std::make_shared<const AllowList>(std::vector<PublicKey>{}, peers);
}

void start(Node& node, const std::shared_ptr<const AllowList>& allow,
           const std::string& endpoint = "tcp://127.0.0.1:0") {
  auto settings = settings_of(node.keys);
  settings.allow = allow;
  settings.peer_endpoint = endpoint;
  settings.peer_heartbeat = node.heartbeat;
  node.link = must_start(settings, node.recorder);
  ASSERT_NE(node.link, nullptr);
}

PeerAddress address_of(const Node& node) {
  return {node.site, node.link->peer_endpoint(), node.keys.public_key};
}

TEST(Peers, EveryNodeReachesEveryOther) {
  Node a(lyon), b(bordeaux), c(marseille);
  const std::vector<Node*> nodes{&a, &b, &c};
  const auto allow = allow_peers({&a, &b, &c});
  for (auto* node : nodes) {
    node->recorder.greeting = "from " + std::to_string(node->site.value);
    start(*node, allow);
  }
  for (auto* node : nodes) {
    std::vector<PeerAddress> others;
    for (auto* other : nodes) {
      if (other != node) others.push_back(address_of(*other));
    }
    node->link->set_peers(others);
  }
  // What is sent from on_peer_up arrives: an event "up" is never early.
  for (auto* node : nodes) {
    ASSERT_TRUE(node->recorder.until([&] { return node->recorder.peers.size() == 2; }));
    for (const auto& message : node->recorder.peers) {
      EXPECT_EQ(message.bytes, "from " + std::to_string(message.from.value));
    }
    ASSERT_TRUE(node->recorder.until([&] { return node->recorder.up.size() == 2; }));
  }
}

TEST(Peers, FramesComeInOrderUpToTheLargest) {
  Node a(lyon), b(bordeaux);
  const auto allow = allow_peers({&a, &b});
  start(a, allow);
  start(b, allow);
  a.link->set_peers({address_of(b)});
  ASSERT_TRUE(a.recorder.until([&] { return !a.recorder.up.empty(); }));
  a.link->send_peer(bordeaux, std::string(limits::peer_frame_bytes, 'x'));
  for (int i = 0; i < 500; ++i) a.link->send_peer(bordeaux, std::to_string(i));
  a.link->send_peer(bordeaux, std::string(limits::peer_frame_bytes + 1, 'x'));
  ASSERT_TRUE(b.recorder.until([&] { return b.recorder.peers.size() == 501; }));
  EXPECT_EQ(b.recorder.peers[0].bytes.size(), limits::peer_frame_bytes);
  for (int i = 0; i < 500; ++i) {
    EXPECT_EQ(b.recorder.peers[static_cast<std::size_t>(i) + 1].bytes, std::to_string(i));
  }
  EXPECT_TRUE(eventually([&] { return a.link->stats().dropped.too_large.value() == 1; }));
}

TEST(Peers, PeerThatStopsIsLostAndIsUpAgainAfterItsRestart) {
  Node a(lyon), b(bordeaux);
  const auto allow = allow_peers({&a, &b});
  start(a, allow);
  start(b, allow);
  const auto address = address_of(b);
  a.link->set_peers({address});
  ASSERT_TRUE(a.recorder.until([&] { return a.recorder.up.size() == 1; }));
  b.link->stop();
  ASSERT_TRUE(a.recorder.until([&] { return a.recorder.lost.size() == 1; }));
  // ZeroMQ tells of the loss before its socket knows: the first frames may still find their way
  // into what is left of the connection.
  EXPECT_TRUE(eventually([&] {
    a.link->send_peer(bordeaux, "into the void");
    return a.link->stats().dropped.peer_down.value() > 0;
  }));
  start(b, allow, address.endpoint);
  ASSERT_TRUE(a.recorder.until([&] { return a.recorder.up.size() == 2; }));
  a.link->send_peer(bordeaux, "welcome back");
  ASSERT_TRUE(b.recorder.until([&] { return !b.recorder.peers.empty(); }));
  EXPECT_EQ(b.recorder.peers.front().bytes, "welcome back");
}

TEST(Peers, KeyNobodyKnowsDeliversNothing) {
  Node a(lyon), b(bordeaux);
  start(a, allow_peers({&a, &b}));
  start(b, allow_peers({&b}));
  a.link->set_peers({address_of(b)});
  EXPECT_TRUE(eventually([&] { return b.link->stats().refused_peers.unknown_key.value() >= 1; }));
  EXPECT_TRUE(a.recorder.read([&] { return a.recorder.up.empty(); }));
  b.link->allow(allow_peers({&a, &b}));
  EXPECT_TRUE(a.recorder.until([&] { return !a.recorder.up.empty(); }));
}

TEST(Peers, NodeWithAnotherKeyThanExpectedIsNotReached) {
  Node a(lyon), b(bordeaux);
  const auto allow = allow_peers({&a, &b});
  start(a, allow);
  start(b, allow);
  auto wrong = address_of(b);
  wrong.key = make_key_pair().public_key;
  a.link->set_peers({wrong});
  a.link->send_peer(bordeaux, "secret");
  EXPECT_TRUE(eventually([&] { return a.link->stats().dropped.peer_down.value() == 1; }));
  EXPECT_EQ(b.link->stats().peers_in.frames.value(), 0u);
}

/// While its old key and its new one are both good, a node is reached with whichever it has.
TEST(Peers, NodeThatChangesItsKeyIsFoundUnderTheOther) {
  Node a(lyon), b(bordeaux), renewed(bordeaux);
  const auto allow = allow_peers({&a, &b, &renewed});
  start(a, allow);
  start(b, allow);
  const auto old = address_of(b);
  auto other = old;
  other.key = renewed.keys.public_key;
  a.link->set_peers({old});
  ASSERT_TRUE(a.recorder.until([&] { return a.recorder.up.size() == 1; }));
  a.link->set_peers({old, other});
  a.link->send_peer(bordeaux, "as before");
  ASSERT_TRUE(b.recorder.until([&] { return !b.recorder.peers.empty(); }));
  EXPECT_TRUE(a.recorder.read([&] { return a.recorder.lost.empty(); }));
  b.link->stop();
  ASSERT_TRUE(a.recorder.until([&] { return a.recorder.lost.size() == 1; }));
  start(renewed, allow, old.endpoint);
  ASSERT_TRUE(a.recorder.until([&] { return a.recorder.up.size() == 2; }));
  a.link->set_peers({other});
  a.link->send_peer(bordeaux, "under the new one");
  ASSERT_TRUE(renewed.recorder.until([&] { return !renewed.recorder.peers.empty(); }));
  EXPECT_TRUE(a.recorder.read([&] { return a.recorder.lost.size() == 1; })) << "it went on";
}

TEST(Peers, SiteTakenOffTheListIsCutPerMessage) {
  Node a(lyon), b(bordeaux);
  start(a, allow_peers({&a, &b}));
  start(b, allow_peers({&a, &b}));
  a.link->set_peers({address_of(b)});
  ASSERT_TRUE(a.recorder.until([&] { return !a.recorder.up.empty(); }));
  b.link->allow(allow_peers({&b}));
  a.link->send_peer(bordeaux, "too late");
  EXPECT_TRUE(eventually([&] { return b.link->stats().rejected.unknown_key.value() == 1; }));
  EXPECT_EQ(b.link->stats().peers_in.frames.value(), 0u);
}

TEST(Peers, LeavingTheListOfPeersLosesThem) {
  Node a(lyon), b(bordeaux);
  const auto allow = allow_peers({&a, &b});
  start(a, allow);
  start(b, allow);
  a.link->set_peers({address_of(b)});
  ASSERT_TRUE(a.recorder.until([&] { return a.recorder.up.size() == 1; }));
  a.link->set_peers({address_of(b)});  // unchanged: keeps its connection
  a.link->set_peers({});
  ASSERT_TRUE(a.recorder.until([&] { return a.recorder.lost.size() == 1; }));
  EXPECT_EQ(a.recorder.up.size(), 1u);
  a.link->send_peer(bordeaux, "nobody");
  EXPECT_TRUE(eventually([&] { return a.link->stats().dropped.peer_unknown.value() == 1; }));
}

TEST(Peers, FullQueueDropsAndNeverBlocks) {
  Node a(lyon), b(bordeaux);
  const auto allow = allow_peers({&a, &b});
  auto settings = settings_of(a.keys);
  settings.allow = allow;
  settings.peer_queue_frames = 4;
  a.link = must_start(settings, a.recorder);
  start(b, allow);
  a.link->set_peers({address_of(b)});
  ASSERT_TRUE(a.recorder.until([&] { return !a.recorder.up.empty(); }));
  EXPECT_TRUE(eventually([&] {
    std::vector<ToPeer> frames(64, ToPeer{bordeaux, std::string(limits::peer_frame_bytes, 'x')});
    a.link->send_peers(std::move(frames));
    return a.link->stats().dropped.peer_full.value() > 0;
  }));
}

/// A name server that says what a test has it say, or nothing at all.
class NameServer {
 public:
  Resolve resolver() {
    return [shared = shared_](const std::string& host) {
      std::unique_lock lock(shared->mutex);
      if (shared->silent.contains(host)) ++shared->waiting;
      shared->changed.wait(lock, [&] { return shared->over || !shared->silent.contains(host); });
      ++shared->asked;
      const auto at = shared->addresses.find(host);
      return at == shared->addresses.end() ? std::string() : at->second;
    };
  }
  ~NameServer() {
    change([](Shared& shared) { shared.over = true; });
  }
  void says(const std::string& host, const std::string& address) {
    change([&](Shared& shared) {
      shared.addresses[host] = address;
      shared.silent.erase(host);
    });
  }
  void is_silent_about(const std::string& host) {
    change([&](Shared& shared) { shared.silent.insert(host); });
  }
  int asked() { return read(&Shared::asked); }
  int waiting() { return read(&Shared::waiting); }

 private:
  struct Shared {  // of threads that outlive the test
    std::mutex mutex;
    std::condition_variable changed;
    std::map<std::string, std::string> addresses;
    std::set<std::string> silent;
    int asked = 0, waiting = 0;
    bool over = false;
  };
  int read(int Shared::* count) {
    const std::lock_guard lock(shared_->mutex);
    return (*shared_).*count;
  }
  template <class Change>
  void change(Change what) {
    const std::lock_guard lock(shared_->mutex);
    what(*shared_);
    shared_->changed.notify_all();
  }
  std::shared_ptr<Shared> shared_ = std::make_shared<Shared>();
};

void start_asking(Node& node, const std::shared_ptr<const AllowList>& allow, NameServer& names) {
  auto settings = settings_of(node.keys);
  settings.allow = allow;
  settings.resolve = names.resolver();
  settings.resolve_every = 5_ms;
  node.link = must_start(settings, node.recorder);
  ASSERT_NE(node.link, nullptr);
}

std::string port_of(const std::string& endpoint) { return endpoint.substr(endpoint.rfind(':')); }

TEST(Peers, ANameThatIsNeverAnsweredKeepsNobodyElse) {
  NameServer names;
  names.is_silent_about("bordeaux.example");
  names.says("marseille.example", "127.0.0.1");
  Node a(lyon), b(bordeaux), c(marseille);
  const auto allow = allow_peers({&a, &b, &c});
  start_asking(a, allow, names);
  start(c, allow);
  a.link->set_peers({{bordeaux, "tcp://bordeaux.example:7401", b.keys.public_key},
                     {marseille, "tcp://marseille.example" + port_of(c.link->peer_endpoint()),
                      c.keys.public_key}});
  ASSERT_TRUE(eventually([&] { return names.waiting() == 1; }));
  ASSERT_TRUE(a.recorder.until([&] { return a.recorder.up.size() == 1; }));
  a.link->send_peer(marseille, "still there");
  EXPECT_TRUE(c.recorder.until([&] { return c.recorder.peers.size() == 1; }));
  a.link->stop();  // does not wait for an answer that never comes
}

TEST(Peers, WithASilentNameServerAndALostCentreTheOthersGoOn) {
  NameServer names;
  names.says("bordeaux.example", "127.0.0.1");
  names.says("marseille.example", "127.0.0.1");
  Node a(lyon), b(bordeaux), c(marseille);
  const auto allow = allow_peers({&a, &b, &c});
  start_asking(a, allow, names);
  start(b, allow);
  start(c, allow);
  const std::string endpoint = b.link->peer_endpoint();
  a.link->set_peers({{bordeaux, "tcp://bordeaux.example" + port_of(endpoint), b.keys.public_key},
                     {marseille, "tcp://marseille.example" + port_of(c.link->peer_endpoint()),
                      c.keys.public_key}});
  ASSERT_TRUE(a.recorder.until([&] { return a.recorder.up.size() == 2; }));
  names.is_silent_about("bordeaux.example");
  names.is_silent_about("marseille.example");
  ASSERT_TRUE(eventually([&] { return names.waiting() == 2; }));
  b.link->stop();
  ASSERT_TRUE(a.recorder.until([&] { return a.recorder.lost.size() == 1; }));
  // Longer than a heartbeat may take: who is not heard for so long is lost.
  const auto end = std::chrono::steady_clock::now() + std::chrono::milliseconds(3200);
  std::size_t sent = 0;
  while (std::chrono::steady_clock::now() < end) {
    a.link->send_peer(marseille, "still there");
    ++sent;
    ASSERT_TRUE(c.recorder.until([&] { return c.recorder.peers.size() == sent; }));
  }
  EXPECT_EQ(a.recorder.read([&] { return a.recorder.lost; }), std::vector<SiteId>{bordeaux});
  start(b, allow, endpoint);  // back where it was, and the names are still not told
  EXPECT_TRUE(a.recorder.until([&] { return a.recorder.up.size() == 3; }));
}

TEST(Peers, APeerIsFollowedToItsNewAddress) {
  NameServer names;
  names.says("bordeaux.example", "127.0.0.1");
  Node a(lyon), b(bordeaux);
  const auto allow = allow_peers({&a, &b});
  start_asking(a, allow, names);
  start(b, allow);
  const std::string port = port_of(b.link->peer_endpoint());
  a.link->set_peers({{bordeaux, "tcp://bordeaux.example" + port, b.keys.public_key}});
  ASSERT_TRUE(a.recorder.until([&] { return a.recorder.up.size() == 1; }));
  b.link->stop();
  start(b, allow, "tcp://127.0.0.2" + port);
  names.says("bordeaux.example", "127.0.0.2");
  ASSERT_TRUE(a.recorder.until([&] { return a.recorder.up.size() == 2; }));
}

TEST(Peers, TheLastKnownAddressOutlivesItsNameServer) {
  NameServer names;
  names.says("bordeaux.example", "127.0.0.1");
  Node a(lyon), b(bordeaux);
  const auto allow = allow_peers({&a, &b});
  start_asking(a, allow, names);
  start(b, allow);
  const std::string endpoint = b.link->peer_endpoint();
  a.link->set_peers({{bordeaux, "tcp://bordeaux.example" + port_of(endpoint), b.keys.public_key}});
  ASSERT_TRUE(a.recorder.until([&] { return a.recorder.up.size() == 1; }));
  names.says("bordeaux.example", "");
  const int before = names.asked();
  ASSERT_TRUE(eventually([&] { return names.asked() > before + 1; }));
  b.link->stop();
  ASSERT_TRUE(a.recorder.until([&] { return a.recorder.lost.size() == 1; }));
  start(b, allow, endpoint);
  EXPECT_TRUE(a.recorder.until([&] { return a.recorder.up.size() == 2; }));
}

/// Such a thread is detached, so it can outlive the test that started it.
bool has_resolver_thread() {
  for (const auto& task : std::filesystem::directory_iterator("/proc/self/task")) {
    std::string name;
    std::ifstream(task.path() / "comm") >> name;
    if (name == "vigie-names") return true;
  }
  return false;
}

/// A node in a process of its own, that can be killed or frozen.
class NodeProcess {
 public:
  NodeProcess(const Node& node, const std::shared_ptr<const AllowList>& allow) {
    int ends[2];
    if (::pipe(ends) != 0) return;
    pid_ = ::fork();
    if (pid_ == 0) run(node, allow, ends[1]);
    ::close(ends[1]);
    char text[128];
    const auto n = ::read(ends[0], text, sizeof text);
    ::close(ends[0]);
    if (n > 0) endpoint_.assign(text, static_cast<std::size_t>(n));
  }
  ~NodeProcess() {
    kill(SIGKILL);
    if (pid_ > 0) ::waitpid(pid_, nullptr, 0);
  }
  void kill(int signal) {
    if (pid_ > 0) ::kill(pid_, signal);
  }
  const std::string& endpoint() const { return endpoint_; }

 private:
  [[noreturn]] static void run(const Node& node, const std::shared_ptr<const AllowList>& allow,
                               int out) {
    Recorder recorder;
    auto settings = settings_of(node.keys);
    settings.allow = allow;
    settings.peer_heartbeat = node.heartbeat;
    auto link = Link::start(settings, recorder);
    const auto endpoint = link ? (*link)->peer_endpoint() : std::string{};
    (void)!::write(out, endpoint.data(), endpoint.size());
    ::close(out);
    while (true) ::pause();
  }
  pid_t pid_ = -1;
  std::string endpoint_;
};

TEST(Peers, KilledProcessIsLostAtOnceAndAFrozenOneByItsHeartbeat) {
  Node a(lyon), b(bordeaux), c(marseille), d(SiteId{4});
  a.heartbeat = b.heartbeat = {500_ms, 3600_s};  // only the closed connection can report b's death
  const auto allow = allow_peers({&a, &b, &c, &d});
  ASSERT_TRUE(eventually([] { return !has_resolver_thread(); }));
  NodeProcess killed(b, allow);  // before any thread of this test exists
  NodeProcess frozen(c, allow);
  for (const auto& [watcher, node, process, signal] :
       {std::tuple{&a, &b, &killed, SIGKILL}, {&d, &c, &frozen, SIGSTOP}}) {
    Recorder& recorder = watcher->recorder;
    ASSERT_FALSE(process->endpoint().empty());
    start(*watcher, allow);
    watcher->link->set_peers({{node->site, process->endpoint(), node->keys.public_key}});
    ASSERT_TRUE(recorder.until([&] { return recorder.up.size() == 1; }));
    process->kill(signal);
    ASSERT_TRUE(recorder.until([&] { return recorder.lost.size() == 1; }));
    EXPECT_EQ(recorder.lost[0], node->site);
  }
}

}  // namespace
}  // namespace vigie::link
