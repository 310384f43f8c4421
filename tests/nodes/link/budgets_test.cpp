// What one client can make the link hold or do.
#include <algorithm>

#include "nodes/link/sockets.hpp"
#include "tests/nodes/link/link_fixture.hpp"

namespace vigie::link {
namespace {

constexpr std::int64_t whole_budget_us = 3'600'000'000;

class Budgets : public ::testing::Test {
 protected:
  void open() {
    settings_.allow = allow_clients({faulty_.public_key, other_.public_key});
    recorder_.echo = true;
    link_ = must_start(settings_, recorder_);
    ASSERT_NE(link_, nullptr);
  }
  /// A client that has been served once.
  std::unique_ptr<Client> connect(const KeyPair& keys) {
    auto client = std::make_unique<Client>(link_->client_endpoint(), keys, node_.public_key);
    expect_service(*client);
    return client;
  }
  void expect_service(Client& client) {
    client.send("hello");
    EXPECT_EQ(client.receive(), "hello");
  }
  /// A node's timers wake its link every second; here nothing else does.
  bool await_gone() {
    return eventually([&] {
      link_->hurry();
      return !recorder_.read([&] { return recorder_.gone.empty(); });
    });
  }
  ConnectionId first_connection() {
    return recorder_.read([&] { return recorder_.clients.front().connection; });
  }
  void expect_only_the_first_closed(Client& first) {
    EXPECT_EQ(first.await_event(ZMQ_EVENT_DISCONNECTED), ZMQ_EVENT_DISCONNECTED);
    ASSERT_TRUE(
        recorder_.until([&] { return !recorder_.gone.empty() && !recorder_.slowed.empty(); }));
    EXPECT_EQ(recorder_.read([&] { return recorder_.gone; }).front(), first_connection());
    for (const PublicKey& key : recorder_.read([&] { return recorder_.slowed; })) {
      EXPECT_EQ(key, faulty_.public_key);
    }
  }

  const KeyPair node_ = make_key_pair(), faulty_ = make_key_pair(), other_ = make_key_pair();
  LinkSettings settings_ = settings_of(node_);
  Recorder recorder_;
  std::unique_ptr<Link> link_;
};

TEST_F(Budgets, NoSocketHasAReceiveQueueThatCanFill) {
  zmq::context_t context;
  for (const Kind& kind : {kind_of_clients(settings_), kind_of_peers(settings_)}) {
    EXPECT_EQ(make_router(context, settings_, kind).get(zmq::sockopt::rcvhwm), 0);
    const PeerAddress peer{{}, {}, other_.public_key};
    EXPECT_EQ(make_dealer(context, settings_, kind, peer).get(zmq::sockopt::rcvhwm), 0);
  }
}

TEST_F(Budgets, FramesBeyondTheBudgetWaitAndArriveInOrder) {
  settings_.budget_burst = 0_ms;
  recorder_.cost_us = 5000;
  open();
  auto client = connect(faulty_);
  for (int i = 0; i < 20; ++i) client->send(std::to_string(i));
  for (int i = 0; i < 20; ++i) EXPECT_EQ(client->receive(), std::to_string(i));
}

TEST_F(Budgets, AFloodIsDisconnectedAndAnotherKeyIsServed) {
  settings_.waiting_bytes = settings_.waiting_bytes_per_key = 100'000;
  recorder_.cost_us = whole_budget_us;
  open();
  auto flood = connect(faulty_);
  for (int i = 0; i < 200; ++i) flood->send(std::string(1000, 'q'));
  expect_only_the_first_closed(*flood);
  connect(other_);
}

TEST_F(Budgets, AClosedConnectionIsReportedWithoutBeingWrittenTo) {
  open();
  connect(faulty_)->close();
  ASSERT_TRUE(await_gone());
  EXPECT_EQ(recorder_.read([&] { return recorder_.gone; }), std::vector{first_connection()});
  EXPECT_TRUE(recorder_.read([&] { return recorder_.slowed.empty(); }));
  EXPECT_EQ(link_->stats().rejected.malformed.value(), 0u);
}

TEST_F(Budgets, TheWaitingFramesOfAClosedConnectionAreDropped) {
  recorder_.cost_us = whole_budget_us;
  open();
  auto client = connect(faulty_);
  for (int i = 0; i < 100; ++i) client->send("never served");
  ASSERT_TRUE(recorder_.until([&] { return !recorder_.slowed.empty(); }));
  client->close();
  ASSERT_TRUE(await_gone());
  EXPECT_LT(link_->stats().clients_in.frames.value(), 100u);
}

TEST_F(Budgets, ALeakingPoolLosesItsIdlestConnection) {
  settings_.connections_per_key = 2;
  open();
  auto idle = connect(faulty_), active = connect(faulty_), bystander = connect(other_);
  auto newest = connect(faulty_);
  expect_only_the_first_closed(*idle);
  for (Client* client : {active.get(), bystander.get(), newest.get()}) expect_service(*client);
}

TEST_F(Budgets, ConnectionsThatSendNothingAreLimitedToo) {
  settings_.silent_connections = 1;
  open();
  auto served = connect(other_);
  Client oldest(link_->client_endpoint(), faulty_, node_.public_key);
  ASSERT_EQ(oldest.await_event(ZMQ_EVENT_HANDSHAKE_SUCCEEDED), ZMQ_EVENT_HANDSHAKE_SUCCEEDED);
  const Client newest(link_->client_endpoint(), faulty_, node_.public_key);
  EXPECT_EQ(oldest.await_event(ZMQ_EVENT_DISCONNECTED), ZMQ_EVENT_DISCONNECTED);
  expect_service(*served);
  EXPECT_TRUE(recorder_.read([&] { return recorder_.gone.empty(); }));
}

TEST_F(Budgets, AClientIsDisconnectedOnceItsReadReceiptsStop) {
  settings_.unread_frames = 5;
  open();
  auto client = connect(faulty_);
  const ConnectionId connection = first_connection();
  const auto grant = [&] { link_->call([=, this] { link_->grant_frames(connection, 3); }); };
  grant();
  grant();
  for (int i = 0; i < 5 + 3; ++i) expect_service(*client);
  EXPECT_TRUE(recorder_.read([&] { return recorder_.gone.empty(); }));
  client->send("one too many");
  expect_only_the_first_closed(*client);
}

TEST_F(Budgets, AClientThatSendsReceiptsIsDisconnectedRatherThanLeftWithoutAReply) {
  settings_.client_queue_frames = 4;
  settings_.unread_frames = INT64_MAX;
  open();
  auto client = connect(faulty_);
  const ConnectionId connection = first_connection();
  link_->call([=, this] { link_->grant_frames(connection, 0); });
  ASSERT_TRUE(eventually([&] {
    link_->send_clients({{connection, std::string(limits::client_frame_bytes, 'e')}});
    return !recorder_.read([&] { return recorder_.gone.empty(); });
  }));
  EXPECT_GE(link_->stats().dropped.client_full.value(), 1u);
}

}  // namespace
}  // namespace vigie::link
