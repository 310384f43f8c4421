// Many feeds on one node, feeds that the directory does not support, and hospitals that keep
// trying.
#include <sys/eventfd.h>
#include <sys/resource.h>

#include "nodes/mllp/feed_warnings.hpp"
#include "tests/nodes/mllp/door_fixture.hpp"

namespace vigie::door {
namespace {

constexpr std::uint32_t many_feeds = 1000;

std::string hospital_name(std::uint32_t number) { return "ch" + std::to_string(number); }

std::shared_ptr<Directory> directory_of_many() {
  auto many = std::make_shared<Directory>(*directory());
  const Establishment model = many->establishments.front();
  many->establishments.clear();
  for (std::uint32_t number = 1; number <= many_feeds; ++number) {
    Establishment& hospital = many->establishments.emplace_back(model);
    hospital.id = {number};
    hospital.legal_entity = {number};
    hospital.name = hospital_name(number);
    hospital.finess.clear();
    hospital.recipients = {hospital.name + "-ris"};
  }
  many->build_index();
  return many;
}

bool may_open_files(rlim_t count) {
  rlimit files{};
  ::getrlimit(RLIMIT_NOFILE, &files);
  files.rlim_cur = files.rlim_max;
  return files.rlim_max >= count && ::setrlimit(RLIMIT_NOFILE, &files) == 0;
}

/// Every hospital is connected at once in both directions, sends an order and gets a notice.
void serve_many(const std::function<std::string(std::uint32_t)>& listen_host) {
  Hospital results;
  std::vector<settings::FeedSettings> feeds(many_feeds);
  for (std::uint32_t number = 1; number <= many_feeds; ++number) {
    settings::FeedSettings& feed = feeds[number - 1];
    feed.name = hospital_name(number) + "-ris";
    feed.establishments = {hospital_name(number)};
    feed.listen = {listen_host(number), 0};
    feed.results = {false, {hospital_name(number) + ".invalid", results.port()}};
    feed.protocol_ack = settings::FeedProtocolAck::client;
  }
  Bench bench(feeds, {}, false, [](const auto&) { return NameResolver::Addresses{"127.0.0.1"}; });
  const auto many = directory_of_many();
  bench.door.directory_changed(many);
  bench.intake.rule = [](const Command& command) {
    return accepted(std::get<Submit>(command).requests.at(0).establishment.value);
  };
  std::vector<Socket> open;
  open.reserve(2 * many_feeds);
  for (std::uint32_t number = 1; number <= many_feeds; ++number) {
    const settings::FeedSettings& feed = feeds[number - 1];
    Socket& ris = open.emplace_back(Socket::to(bench.door.port_of(feed.name), feed.listen.host));
    ris.message(msh("M1", hospital_name(number)) + pid + order_group("A1"));
    ASSERT_EQ(field(ris.next().value_or(""), "MSA", 1), "AA") << number;
    ASSERT_EQ(bench.intake.as<Submit>(number - 1).requests.at(0).establishment.value, number);
    Exam exam;
    exam.id = make_exam_id(marseille, number);
    exam.state = ExamState::protocolled;
    exam.request = bench.intake.as<Submit>(number - 1).requests.at(0);
    bench.door.send(notice_of(exam, protocol_message, feed.name, *many), ignore_outcome);
    Socket& notices = open.emplace_back(results.accept());
    const std::string notice = notices.next().value_or("");
    ASSERT_EQ(field(notice, "MSH", 6), hospital_name(number));
    notices.message(ack_to(notice));
  }
  EXPECT_TRUE(bench.metrics.gauge_is("vigie_connections mllp", many_feeds));
  EXPECT_EQ(bench.lookup.barriers, 0) << "no feed is warned about";
}

TEST(ManyFeeds, AThousandShareOneListener) {
  if (!may_open_files(5 * many_feeds)) GTEST_SKIP() << "the limit of open files is too low";
  serve_many([](std::uint32_t) { return "127.0.0.1"; });
}

TEST(ManyFeeds, AThousandHaveAListenerEach) {
  if (!may_open_files(6 * many_feeds)) GTEST_SKIP() << "the limit of open files is too low";
  serve_many([](std::uint32_t number) {
    return "127.1." + std::to_string(number / 250) + '.' + std::to_string(number % 250 + 1);
  });
}

std::vector<FeedWarning::Kind> warnings_of(const settings::FeedSettings& feed,
                                           const std::string& site, const Directory& known) {
  std::vector<FeedWarning::Kind> kinds;
  for (const FeedWarning& warning : feed_warnings({feed}, site, known)) {
    if (warning.feed == feed.name) kinds.push_back(warning.kind);
  }
  return kinds;
}

TEST(FeedWarnings, NameOnlyWhatIsWrong) {
  using Kind = FeedWarning::Kind;
  auto feed = alpes();
  feed.results = {false, {"127.0.0.1", 1}};
  EXPECT_TRUE(warnings_of(feed, "marseille", *directory()).empty());
  EXPECT_TRUE(warnings_of(feed, "marseille", Directory{}).empty()) << "before the founding";
  EXPECT_EQ(warnings_of(feed, "lyon", *directory()), std::vector{Kind::inactive});
  feed.establishments.push_back("ch-typo");
  EXPECT_EQ(warnings_of(feed, "marseille", *directory()), std::vector{Kind::incomplete});
}

TEST(FeedWarnings, WaitForTheCurrentDirectoryAndAreLoggedOnce) {
  FakeLookup lookup;
  const int wake_fd = ::eventfd(0, EFD_NONBLOCK);
  const auto inbox = std::make_shared<hospital::Inbox>(wake_fd);
  FeedWarningLog log(lookup, inbox);
  const auto logged = [&] {
    testing::internal::CaptureStderr();
    for (const auto& work : inbox->take()) work();
    return testing::internal::GetCapturedStderr().find("feed_incomplete") != std::string::npos;
  };
  const FeedWarning missing{FeedWarning::Kind::incomplete, "ch-gap-ris", "ch-gap", "add it"};
  log.set({missing}, 1);
  log.set({}, 2);
  EXPECT_FALSE(logged()) << "the node was replaying its log";
  lookup.barrier_result = Errc::no_leader;
  log.set({missing}, 3);
  EXPECT_FALSE(logged());
  lookup.barrier_result = Errc::ok;
  log.confirm();
  EXPECT_TRUE(logged());
  log.set({missing}, 4);
  EXPECT_FALSE(logged());
  ::close(wake_fd);
}

TEST(HospitalsTrying, AFeedAtAnotherCentreThanTheHospitalsIsResetForThatReason) {
  Bench bench({alpes()}, {}, false);
  auto elsewhere = std::make_shared<Directory>(*directory());
  elsewhere->establishments[0].doors = {SiteId{2}};
  Socket ris = bench.connect();
  ASSERT_TRUE(bench.metrics.gauge_is("vigie_connections mllp", 1));
  bench.door.directory_changed(elsewhere);
  ris.message(order("M1", "A1"));
  EXPECT_TRUE(ris.is_reset());
  EXPECT_TRUE(bench.metrics.reaches("vigie_messages_rejected_total mllp bad_configuration", 1));
  ASSERT_EQ(bench.door.links().hospitals_trying().size(), 1u);
  EXPECT_EQ(bench.door.links().hospitals_trying()[0].establishment, "ch-alpes");
}

TEST(HospitalsTrying, ACutOffNodeListsThemUntilItAcceptsAMessage) {
  Bench bench({alpes(), pau()});
  const auto send = [&](const std::string& message) {
    Socket ris = bench.connect();
    ris.message(message);
    return field(ris.next().value_or(""), "MSA", 1);
  };
  const std::string from_pau = msh("M1", "CHPAU") + pid + order_group("A1");
  bench.intake.rule = [](const Command&) { return refused(Errc::no_leader); };
  EXPECT_EQ(send(from_pau), "");
  EXPECT_EQ(send(from_pau), "");
  EXPECT_EQ(send(msh("M2", "CHPAU", "ADT^A08^ADT_A01") + pid), "AA") << "it concerns no exam";
  const auto trying = bench.door.links().hospitals_trying();
  ASSERT_EQ(trying.size(), 1u);
  EXPECT_EQ(trying[0].establishment, "ch-pau");
  EXPECT_EQ(trying[0].feed, "ch-pau-ris");
  EXPECT_EQ(trying[0].attempts, 2u);
  bench.intake.rule = [](const Command&) { return accepted(); };
  EXPECT_EQ(send(from_pau), "AA");
  EXPECT_TRUE(bench.door.links().hospitals_trying().empty());
}

TEST(HospitalsTrying, AMessageCountsOnceFromItsResetAndIsForgottenLater) {
  DoorTimes times;
  times.answer_max = 50_ms;
  Bench bench({alpes()}, times);
  Socket ris = bench.connect();
  ris.message(order("M1", "A1"));
  EXPECT_TRUE(ris.is_reset());
  ASSERT_EQ(bench.door.links().hospitals_trying().size(), 1u);
  EXPECT_EQ(bench.door.links().hospitals_trying()[0].attempts, 1u);
  EXPECT_TRUE(bench.door.links().hospitals_trying(hospital::steady_now() + 11_min).empty());
}

}  // namespace
}  // namespace vigie::door
