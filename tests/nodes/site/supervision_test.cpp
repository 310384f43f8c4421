// The actors of a real node are killed while SDK clients and a hospital are connected.
#include <algorithm>
#include <cstdlib>
#include <map>

#include "tests/nodes/site/hospital_node.hpp"

namespace vigie::site {
namespace {

/// Receives reports over MLLP without blocking, and acknowledges them when asked to.
class ReportListener {
 public:
  ReportListener() {
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    const int on = 1;
    ::setsockopt(listener_, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
    EXPECT_EQ(::bind(listener_, reinterpret_cast<sockaddr*>(&address), sizeof address), 0);
    EXPECT_EQ(::listen(listener_, 4), 0);
  }
  ~ReportListener() {
    ::close(listener_);
    if (connection_ >= 0) ::close(connection_);
  }

  bool has_report() {
    if (const int fd = ::accept(listener_, nullptr, nullptr); fd >= 0) {
      if (connection_ >= 0) ::close(connection_);
      connection_ = fd;
      received_.clear();
    }
    char bytes[4096];
    const ssize_t count = ::recv(connection_, bytes, sizeof bytes, MSG_DONTWAIT);
    if (count > 0) received_.append(bytes, static_cast<std::size_t>(count));
    return received_.find('\x1c') != std::string::npos;
  }
  void acknowledge() {
    if (!has_report()) return;
    std::size_t id = 0;  // MSH-10
    for (int field = 1; field < 10; ++field) id = received_.find('|', id) + 1;
    const std::string ack = "\x0bMSH|^~\\&|RIS|GAP|VIGIE|GARDE|||ACK|A1|P|2.5.1\rMSA|AA|" +
                            received_.substr(id, received_.find('|', id) - id) + "\r\x1c\r";
    received_.erase(0, received_.find('\x1c') + 1);
    EXPECT_GT(::send(connection_, ack.data(), ack.size(), MSG_NOSIGNAL), 0);
  }

  const std::uint16_t port = test::take_port();

 private:
  int listener_ = ::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0);
  int connection_ = -1;
  std::string received_;
};

class Supervision : public HospitalNode {
 protected:
  /// What the subscriber of one actor has received.
  struct Received {
    int views = 0;
    std::vector<Event> view, events;
    bool has(EventKind kind, ExamId exam) const {
      return std::ranges::any_of(events,
                                 [&](const Event& e) { return e.kind == kind && e.exam == exam; });
    }
  };

  void connect() {
    add_feed("ris", {"127.0.0.1", test::take_port()}).results = {false,
                                                                 {"127.0.0.1", hospital_.port}};
    ASSERT_NO_FATAL_FAILURE(start());
    client::ClientOptions options;
    options.keys = concentrator_;
    options.endpoints = {door()};
    options.silence = 60_s;  // a reconnection would hide a subscription that was not restored
    client_ = client::Client::make(options).value();
    requester_ = &open(requester_id, Role::requester, Desk::all, received_["queue"]);
    open(regulator_id, Role::regulator, Desk::regulator, received_["regulator"]);
    reader_ = &open(person_.id, Role::reader, Desk::reader, received_["reader"]);
    reader_->send(SetReader{ReaderMode::free, AcceptMode::automatic});
    for (const auto& entry : received_) ASSERT_TRUE(await([&] { return entry.second.views > 0; }));
  }

  bool await(const std::function<bool()>& is_done) {
    const BootTime end = client::boot_now() + 20_s;
    while (!is_done()) {  // in short steps, because the hospital's socket does not wake the client
      if (client::boot_now() > end || !client_->poll(5_ms)) return false;
    }
    return true;
  }

  bool kill_and_await_view(const std::string& actor) {
    const int views = received_.at(actor).views;
    return site_->kill_actor(actor) && await([&] { return received_.at(actor).views > views; });
  }

  /// Submits an exam, and waits until the reader holds it.
  ExamId assign() {
    Request request;
    request.key = {{1}, "gap", "order-" + std::to_string(++orders_)};
    request.establishment = {1};
    request.modality = Modality::ct;
    request.procedure = "ACQK001^TDM^CCAM";
    request.protocol = "CT v1";
    request.images_complete = true;
    request.images = 400;
    const ExamId before = reader_->exam();
    requester_->send(Submit{{request}, request.key.number});
    EXPECT_TRUE(await([&] { return reader_->exam() && reader_->exam() != before; }));
    return reader_->exam();
  }

  void sign() { reader_->send(Sign{reader_->exam(), reader_->epoch(), {orders_}, "Normal."}); }

  bool await_delivery(ExamId exam) {
    return await([&] {
      hospital_.acknowledge();
      return received_["queue"].has(EventKind::exam_delivered, exam);
    });
  }

  ReportListener hospital_;
  std::map<std::string, Received> received_;  ///< by actor

 private:
  client::Session& open(PersonId person, Role role, Desk desk, Received& received) {
    client::SessionWish wish;
    wish.person = person;
    wish.role = role;
    wish.site = settings_.id;
    wish.accept = AcceptMode::automatic;
    wish.desk = desk;
    client::SessionHandler handler;
    handler.event = [&](client::Session&, const Event& event) { received.events.push_back(event); };
    handler.view = [&](client::Session&, const std::vector<Event>& view) {
      ++received.views;
      received.view = view;
    };
    return client_->open(std::move(wish), std::move(handler));
  }

  std::unique_ptr<client::Client> client_;
  client::Session* requester_ = nullptr;
  client::Session* reader_ = nullptr;
  std::uint64_t orders_ = 0;
};

TEST_F(Supervision, ClientsResumeAfterEachRoleActorIsKilled) {
  ASSERT_NO_FATAL_FAILURE(connect());
  const double gaps = metric("vigie_notify_gaps_total{site=\"lyon\"}");
  for (const std::string actor : {"reader", "regulator", "queue"}) {
    SCOPED_TRACE(actor);
    const ExamId held = assign();
    ASSERT_TRUE(kill_and_await_view(actor));
    const auto is_held = [&](const Event& event) { return event.exam == held; };
    EXPECT_EQ(std::ranges::any_of(received_[actor].view, is_held), actor != "regulator")
        << "a regulator's view has only the exams that wait for regulation";
    sign();
    ASSERT_TRUE(await_delivery(held));
  }
  const ExamId last = assign();
  EXPECT_TRUE(
      await([&] { return received_["regulator"].has(EventKind::request_submitted, last); }));
  EXPECT_TRUE(await([&] { return received_["queue"].has(EventKind::read_accepted, last); }));
  EXPECT_EQ(metric("vigie_notify_gaps_total{site=\"lyon\"}"), gaps + 3);
}

TEST_F(Supervision, TheHospitalGetsItsReportsAfterTheDeliveryActorIsKilled) {
  ASSERT_NO_FATAL_FAILURE(connect());
  const ExamId unacknowledged = assign();
  sign();
  ASSERT_TRUE(await([&] { return hospital_.has_report(); }));
  ASSERT_TRUE(site_->kill_actor("delivery"));
  ASSERT_TRUE(kill_and_await_view("regulator"));  // the supervisor handles the two in order
  EXPECT_TRUE(await_delivery(unacknowledged));
  const ExamId next = assign();
  sign();
  EXPECT_TRUE(await_delivery(next));
}

using SupervisionDeathTest = Supervision;

TEST_F(SupervisionDeathTest, TheProcessExitsAfterTooManyRestarts) {
  GTEST_FLAG_SET(death_test_style, "threadsafe");
  // The child process runs this test again, with its own folder, and cannot remove that.
  ::setenv("VIGIE_TEST_FOLDER", folder_.c_str(), 0);
  const auto child = std::filesystem::path(::getenv("VIGIE_TEST_FOLDER")) / "child";
  const auto kill_repeatedly = [&] {
    std::filesystem::create_directory_symlink(folder_, child);
    connect();
    for (int kills = 0; kills < 50 && kill_and_await_view("reader");) ++kills;
  };
  EXPECT_EXIT(kill_repeatedly(), ::testing::ExitedWithCode(70),
              "part_fails_again_and_again.* actor=reader");
  ::unsetenv("VIGIE_TEST_FOLDER");
  std::filesystem::remove_all(std::filesystem::read_symlink(child));
}

}  // namespace
}  // namespace vigie::site
