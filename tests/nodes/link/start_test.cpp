// What a node proves or refuses before it serves.
#include "nodes/link/self_test.hpp"
#include "tests/nodes/link/link_fixture.hpp"

namespace vigie::link {
namespace {

TEST(Start, TurnsStrangersAwayAndDeliversNothingOfThem) {
  Recorder recorder;
  auto settings = settings_of(make_key_pair());
  settings.self_test = true;
  settings.self_test_bound = 20_s;  // also on a machine that is busy both doors have answered
  const auto begin = std::chrono::steady_clock::now();
  auto link = must_start(settings, recorder);
  const std::chrono::duration<double, std::milli> took = std::chrono::steady_clock::now() - begin;
  ASSERT_NE(link, nullptr);
  RecordProperty("start_ms", std::to_string(took.count()));
  EXPECT_EQ(recorder.link, link.get());
  EXPECT_TRUE(recorder.clients.empty());
  // One at each door, counted once the self-test has seen it.
  EXPECT_TRUE(eventually([&] { return link->stats().refused.unknown_key.value() >= 1; }));
  EXPECT_TRUE(eventually([&] { return link->stats().refused_peers.unknown_key.value() >= 1; }));
  EXPECT_EQ(link->stats().rejected.no_key.value(), 0u);
}

TEST(Start, ListensOnEveryAddressAndOnHostNames) {
  Recorder recorder;
  auto settings = settings_of(make_key_pair());
  settings.self_test = true;
  settings.client_endpoint = "tcp://0.0.0.0:0";
  settings.peer_endpoint = "tcp://localhost:0";
  auto link = must_start(settings, recorder);
  ASSERT_NE(link, nullptr);
  EXPECT_TRUE(link->client_endpoint().starts_with("tcp://0.0.0.0:"));
  EXPECT_TRUE(link->peer_endpoint().starts_with("tcp://127.0.0.1:"));
}

TEST(Start, AnAddressThatTheMachineLacksMayComeLater) {
  Recorder recorder;
  auto settings = settings_of(make_key_pair());
  settings.peer_endpoint = "tcp://192.0.2.1:0";  // reserved for documentation; it is only bound
  const auto link = Link::start(settings, recorder);
  ASSERT_FALSE(link);
  EXPECT_EQ(link.error().code, Errc::unreachable);
  EXPECT_NE(link.error().what.find("192.0.2.1"), std::string::npos);
}

TEST(Start, NodesTalkOverIpv6ByAddressAndByName) {
  EXPECT_EQ(resolve_host("::1"), "[::1]");
  const KeyPair server_keys = make_key_pair(), client_keys = make_key_pair();
  Recorder server_side;
  auto settings = settings_of(server_keys);
  settings.self_test = true;
  settings.peer_endpoint = settings.client_endpoint = "tcp://[::1]:0";
  settings.allow = std::make_shared<const AllowList>(
      std::vector<PublicKey>{}, std::vector<AllowList::Peer>{{client_keys.public_key, SiteId{2}}});
  const auto server = Link::start(settings, server_side);
  if (!server && server.error().code == Errc::unreachable) GTEST_SKIP() << "no IPv6 loopback";
  ASSERT_TRUE(server) << server.error().what;
  const std::string bound = (*server)->peer_endpoint();
  std::size_t greetings = 0;
  for (const std::string& endpoint : {bound, "tcp://six.test" + bound.substr(bound.rfind(':'))}) {
    Recorder client_side;
    client_side.greeting = "hello";
    auto dialling = settings_of(client_keys);
    dialling.resolve = [](const std::string&) { return std::string("[::1]"); };
    dialling.peers = {{SiteId{1}, endpoint, server_keys.public_key}};
    const auto client = must_start(dialling, client_side);
    ++greetings;
    EXPECT_TRUE(server_side.until([&] { return server_side.peers.size() >= greetings; }))
        << endpoint;
  }
}

TEST(Start, BusyPortIsNamed) {
  Recorder recorder;
  const auto keys = make_key_pair();
  auto first = must_start(settings_of(keys), recorder);
  ASSERT_NE(first, nullptr);
  for (const bool peers : {true, false}) {
    auto settings = settings_of(keys);
    const auto busy = peers ? first->peer_endpoint() : first->client_endpoint();
    (peers ? settings.peer_endpoint : settings.client_endpoint) = busy;
    Recorder other;
    auto second = Link::start(settings, other);
    ASSERT_FALSE(second);
    EXPECT_EQ(second.error().code, Errc::port_in_use);
    EXPECT_NE(second.error().what.find(busy), std::string::npos);
  }
}

TEST(Start, PortJustClosedIsFreeAgain) {
  const auto keys = make_key_pair();
  auto settings = settings_of(keys);
  for (int i = 0; i < 5; ++i) {
    Recorder recorder;
    auto link = must_start(settings, recorder);
    ASSERT_NE(link, nullptr);
    settings.client_endpoint = link->client_endpoint();
    settings.peer_endpoint = link->peer_endpoint();
  }
}

TEST(Start, EndpointsAndKeysThatMakeNoSenseAreRefused) {
  Recorder recorder;
  auto settings = settings_of(make_key_pair());
  settings.client_endpoint = "nonsense";
  EXPECT_EQ(Link::start(settings, recorder).error().code, Errc::bad_configuration);
  settings = settings_of(make_key_pair());
  settings.peers.push_back({SiteId{2}, "tcp://", make_key_pair().public_key});
  EXPECT_EQ(Link::start(settings, recorder).error().code, Errc::bad_configuration);
  settings = settings_of(make_key_pair());
  settings.keys.public_key = make_key_pair().public_key;
  EXPECT_EQ(Link::start(settings, recorder).error().code, Errc::bad_configuration);
}

TEST(Start, StopIsIdempotentAndSendingAfterItDoesNothing) {
  Recorder recorder;
  auto link = must_start(settings_of(make_key_pair()), recorder);
  ASSERT_NE(link, nullptr);
  link->stop();
  link->stop();
  link->send_peer(SiteId{2}, "too late");
}

/// A server that some mistake left open.
class OpenServer {
 public:
  explicit OpenServer(bool curve) {
    router_.set(zmq::sockopt::linger, 0);
    if (curve) {
      router_.set(zmq::sockopt::curve_server, true);
      router_.set(zmq::sockopt::curve_secretkey, to_z85(keys_.secret_key));
    }
    router_.bind("tcp://127.0.0.1:*");
  }
  Result<void> test(Witness& witness) {
    return run_self_test({router_.get(zmq::sockopt::last_endpoint)}, keys_.public_key, witness,
                         Millis{2000});
  }

 private:
  const KeyPair keys_ = make_key_pair();
  zmq::context_t context_{1};
  zmq::socket_t router_{context_, zmq::socket_type::router};
};

TEST(SelfTest, FindsADoorWithoutEncryption) {
  Witness witness;
  const auto result = OpenServer(false).test(witness);
  ASSERT_FALSE(result);
  EXPECT_EQ(result.error().code, Errc::unauthorised);
}

TEST(SelfTest, FindsADoorThatAsksNobodyAboutKeys) {
  Witness witness;
  const auto result = OpenServer(true).test(witness);
  ASSERT_FALSE(result);
  EXPECT_EQ(result.error().code, Errc::unauthorised);
}

}  // namespace
}  // namespace vigie::link
