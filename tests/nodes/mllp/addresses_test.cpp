// IPv6, allow-lists and host names, on loopback only.
#include <sys/eventfd.h>

#include <future>

#include "nodes/dns/name_resolver.hpp"
#include "nodes/hospital/inbox.hpp"
#include "nodes/mllp/stream.hpp"
#include "tests/nodes/mllp/door_fixture.hpp"

namespace vigie::door {
namespace {

bool has_ipv6_loopback() {
  const auto fd = listen_on({"::1", 0});
  if (fd) ::close(*fd);
  return static_cast<bool>(fd);
}

/// What the hospital gets when a protocol is given.
std::string protocol_notice(Hospital& hospital, const std::string& host,
                            NameResolver::Lookup names) {
  auto feed = alpes();
  feed.results = settings::ResultsAddress{false, {host, hospital.port()}};
  feed.protocol_ack = settings::FeedProtocolAck::client;
  Bench bench({feed}, {}, true, std::move(names));
  bench.door.send(notice_of(exam_of("A1")), ignore_outcome);
  return hospital.accept().next().value_or("");
}

TEST(MllpAddresses, AnAllowListJudgesEachFamilyByItsOwnNetworks) {
  const std::vector networks = {*settings::parse_network("10.8.4.0/24"),
                                *settings::parse_network("2001:db8:4::/48")};
  const struct {
    const char* host;
    bool is_listed, is_loopback;
  } sources[] = {{"10.8.4.7", true, false},        {"::ffff:10.8.4.7", true, false},
                 {"2001:db8:4:1::9", true, false}, {"2001:db8:5::9", false, false},
                 {"10.8.5.7", false, false},       {"::a08:407", false, false},
                 {"127.0.0.9", false, true},       {"::1", false, true},
                 {"::ffff:127.0.0.1", false, true}};
  for (const auto& [host, is_listed, is_loopback] : sources) {
    EXPECT_EQ(is_allowed(networks, *SocketAddress::of(host, 0)), is_listed) << host;
    EXPECT_EQ(is_allowed({}, *SocketAddress::of(host, 0)), is_loopback) << host;
  }
  EXPECT_EQ(SocketAddress::of("::ffff:10.8.4.7", 0)->host(), "10.8.4.7");
  EXPECT_EQ(SocketAddress::of("2001:db8:0::1", 0)->host(), "2001:db8::1");
}

TEST(MllpAddresses, OrdersArriveOverIpv6FromAllowedSendersOnly) {
  if (!has_ipv6_loopback()) GTEST_SKIP() << "this machine has no ::1";
  for (const bool is_listed : {true, false}) {
    auto feed = alpes();
    feed.listen = {"::1", 0};
    feed.allow_from = {*settings::parse_network(is_listed ? "::1" : "127.0.0.0/8")};
    Bench bench({feed});
    bench.intake.rule = [](const Command&) { return accepted(); };
    Socket ris = Socket::to(bench.door.port_of(feed.name), "::1");
    ris.message(order("M1", "A1"));
    EXPECT_EQ(field(ris.next().value_or(""), "MSA", 1), is_listed ? "AA" : "");
  }
}

TEST(MllpAddresses, ResultsLeaveOverIpv6) {
  if (!has_ipv6_loopback()) GTEST_SKIP() << "this machine has no ::1";
  Hospital hospital("::1");
  EXPECT_EQ(field(protocol_notice(hospital, "::1", no_names), "ORC", 2), "A1^RIS");
}

TEST(MllpAddresses, EachAddressOfANameIsTried) {
  Hospital hospital;
  // Bound but not listening: it refuses the connection.
  const SocketAddress first = *SocketAddress::of("127.0.0.2", hospital.port());
  const Socket refusing(::socket(AF_INET, SOCK_STREAM, 0));
  ASSERT_EQ(::bind(refusing.fd(), first.get(), first.size), 0);
  const auto names = [](const std::string& host) {
    EXPECT_EQ(host, "ris.invalid");
    return NameResolver::Addresses{"127.0.0.2", "127.0.0.1"};
  };
  EXPECT_EQ(field(protocol_notice(hospital, "ris.invalid", names), "ORC", 2), "A1^RIS");
}

TEST(MllpAddresses, AListenAddressThatThisMachineLacksIsUnreachableNotMisconfigured) {
  const auto bound = listen_on({"192.0.2.1", 0});  // a documentation address; nothing is sent
  if (bound) {
    ::close(*bound);
    GTEST_SKIP() << "this machine binds to any address";
  }
  EXPECT_EQ(bound.error().code, Errc::unreachable);
  EXPECT_NE(bound.error().what.find("192.0.2.1"), std::string::npos);
}

/// Runs what the resolver's threads post until `is_done`.
void run_inbox_until(hospital::Inbox& inbox, int wake_fd, const std::function<bool()>& is_done) {
  while (!is_done()) {
    pollfd wait{wake_fd, POLLIN, 0};
    ASSERT_EQ(::poll(&wait, 1, 20'000), 1);
    for (const auto& work : inbox.take()) work();
  }
}

TEST(NameResolver, AThousandHangingNamesUseFewThreadsAndDelayNoOther) {
  struct Server {
    std::atomic<bool> hangs = false;
    std::atomic<int> busy = 0, lookups_of_good = 0;
    std::atomic<bool> was_overloaded = false;
    std::promise<void> release;
    std::shared_future<void> released = release.get_future().share();
  };
  const auto server = std::make_shared<Server>();
  const int wake_fd = ::eventfd(0, EFD_NONBLOCK);
  const auto inbox = std::make_shared<hospital::Inbox>(wake_fd);
  NameResolver names(std::bind_front(&hospital::Inbox::post, inbox),
                     [server](const std::string& host) -> NameResolver::Addresses {
                       if (host == "good")
                         return ++server->lookups_of_good, NameResolver::Addresses{"127.0.0.1"};
                       if (++server->busy > NameResolver::threads_max)
                         server->was_overloaded = true;
                       if (server->hangs) server->released.wait();
                       --server->busy;
                       return {};
                     });
  int failed = 0, found = 0;
  const auto ask_for_bad_names = [&] {
    for (int i = 0; i < 1000; ++i) {
      names.resolve("bad" + std::to_string(i), &failed, [&](const auto&) { ++failed; });
    }
  };
  ask_for_bad_names();
  run_inbox_until(*inbox, wake_fd, [&] { return failed == 1000; });
  server->hangs = true;
  ask_for_bad_names();
  for (const int* asker : {&failed, &found}) {
    names.resolve("good", asker, [&](const auto& addresses) { found += !addresses.empty(); });
  }
  run_inbox_until(*inbox, wake_fd, [&] { return found == 2; });
  EXPECT_EQ(server->lookups_of_good, 1);
  server->release.set_value();
  run_inbox_until(*inbox, wake_fd, [&] { return failed == 2000; });
  EXPECT_FALSE(server->was_overloaded);
  inbox->close();
  ::close(wake_fd);
}

}  // namespace
}  // namespace vigie::door
