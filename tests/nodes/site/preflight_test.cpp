#include "nodes/site/preflight.hpp"

#include <sys/resource.h>

#include "tests/nodes/site/hospital_node.hpp"

namespace vigie::site {
namespace {

class Preflight : public HospitalNode {
 protected:
  /// Each on a loopback address of its own.
  void add_thousand_feeds() {
    const std::uint16_t port = test::take_port();
    add_feed("ris", {"127.0.0.1", port});
    for (int i = 1; i < 1000; ++i) {
      const std::string host =
          "127.1." + std::to_string(i / 250) + "." + std::to_string(i % 250 + 1);
      add_feed("ris-" + std::to_string(i), {host, port});
    }
  }
};

TEST_F(Preflight, AMissingListenAddressIsNamedBeforeTheJournalIsOpened) {
  settings::Endpoint& feed = add_feed("ris", {"127.0.0.1", test::take_port()}).listen;
  for (const auto& [name, endpoint] :
       {std::pair{"client_listen", &settings_.client_listen},
        std::pair{"peer_listen", &settings_.peer_listen},
        std::pair{"http_listen", &settings_.http_listen}, std::pair{"feed ris", &feed}}) {
    endpoint->host = "192.0.2.1";  // reserved for documentation
    const auto started = site::Site::start(settings_, "test");
    ASSERT_FALSE(started);
    EXPECT_EQ(started.error().code, Errc::unreachable);
    EXPECT_TRUE(
        started.error().what.starts_with(std::string(name) + ": cannot listen on 192.0.2.1"));
    EXPECT_FALSE(std::filesystem::exists(settings_.data_dir));
    endpoint->host = "127.0.0.1";
  }
}

TEST_F(Preflight, TheAddressOfAnotherCentresFeedNeedNotExist) {
  add_feed("ris", {"192.0.2.1", 2575}).doors = {"bordeaux"};
  EXPECT_TRUE(check_listen_addresses(settings_));
}

TEST_F(Preflight, TooFewOpenFilesForTheListenersAreRefusedWithTheRemedy) {
  EXPECT_TRUE(check_open_files(settings_, 256));
  add_thousand_feeds();
  const auto checked = check_open_files(settings_, 1024);
  ASSERT_FALSE(checked);
  EXPECT_NE(checked.error().what.find("LimitNOFILE"), std::string::npos);
  EXPECT_TRUE(check_open_files(settings_, 65'536));
}

TEST_F(Preflight, ANodeWithAThousandFeedsServesClientsAndMetrics) {
  rlimit files{};
  ASSERT_EQ(::getrlimit(RLIMIT_NOFILE, &files), 0);
  if (files.rlim_max < 2048) GTEST_SKIP() << "the hard limit of open files is too low";
  files.rlim_cur = files.rlim_max;  // as vigied does
  ASSERT_EQ(::setrlimit(RLIMIT_NOFILE, &files), 0);
  add_thousand_feeds();
  ASSERT_NO_FATAL_FAILURE(start());
  EXPECT_TRUE(Raw(door(), anne_).is_welcome());
  EXPECT_GT(metric("process_open_fds{site=\"lyon\"}"), 1000);
}

}  // namespace
}  // namespace vigie::site
