// A link thread that always has work never sleeps. It must still notice what arrives.
#include "tests/nodes/link/link_fixture.hpp"

namespace vigie::link {
namespace {

enum class Work { replies, calls };

/// Once started, leaves work for the next round at the end of each.
class BusyHandler : public Recorder {
 public:
  explicit BusyHandler(Work work) : work_(work) {}

  void start() {
    link->call([this] { is_busy = true; });
  }
  void after_batch() override {
    if (!is_busy) return;
    if (work_ == Work::calls) return link->call([] {});
    link->send_clients({{ConnectionId{71}, "reply"}});  // reported as gone, which ends a batch
  }

  std::atomic<bool> is_busy{false};

 private:
  Work work_;
};

class BusyLink : public ::testing::TestWithParam<Work> {
 protected:
  static constexpr SiteId busy_site{1};
  static constexpr SiteId peer_site{2};

  void SetUp() override {
    const auto allow = std::make_shared<const AllowList>(
        std::vector{client_keys_.public_key},
        std::vector<AllowList::Peer>{{busy_keys_.public_key, busy_site},
                                     {peer_keys_.public_key, peer_site}});
    const auto start = [&](const KeyPair& keys, Handler& handler) {
      auto settings = settings_of(keys);
      settings.allow = allow;
      return must_start(settings, handler);
    };
    busy_link_ = start(busy_keys_, busy_);
    peer_link_ = start(peer_keys_, peer_);
    ASSERT_TRUE(busy_link_ && peer_link_);
    busy_link_->set_peers({{peer_site, peer_link_->peer_endpoint(), peer_keys_.public_key}});
    peer_link_->set_peers({{busy_site, busy_link_->peer_endpoint(), busy_keys_.public_key}});
    ASSERT_TRUE(busy_.until([&] { return !busy_.up.empty(); }));
    ASSERT_TRUE(peer_.until([&] { return !peer_.up.empty(); }));
    busy_.start();
    ASSERT_TRUE(eventually([&] { return busy_.is_busy.load(); }));
  }

  void TearDown() override {
    if (busy_link_) busy_link_->stop();  // its handler still uses it
  }

  const KeyPair busy_keys_ = make_key_pair();
  const KeyPair peer_keys_ = make_key_pair();
  const KeyPair client_keys_ = make_key_pair();
  BusyHandler busy_{GetParam()};
  Recorder peer_;
  std::unique_ptr<Link> busy_link_;
  std::unique_ptr<Link> peer_link_;
};

TEST_P(BusyLink, ReceivesAPeersFrame) {
  peer_link_->send_peer(busy_site, "heartbeat");
  EXPECT_TRUE(busy_.until([&] { return !busy_.peers.empty(); }));
}

TEST_P(BusyLink, NoticesALostPeer) {
  peer_link_.reset();
  EXPECT_TRUE(busy_.until([&] { return !busy_.lost.empty(); }));
}

TEST_P(BusyLink, AcceptsANewClient) {
  Client client(busy_link_->client_endpoint(), client_keys_, busy_keys_.public_key);
  client.send("order");
  EXPECT_TRUE(busy_.until([&] { return !busy_.clients.empty(); }));
}

INSTANTIATE_TEST_SUITE_P(Work, BusyLink, ::testing::Values(Work::replies, Work::calls));

}  // namespace
}  // namespace vigie::link
