// vigie-faulty-client MODE CLIENT.toml NUMBER: an SDK program with an ordinary bug, for
// `ops/check clients`. That check also builds it against the SDK of fe8b4ad8, so it may use no
// later API.
//
// These modes run until SIGTERM:
//   queries      lists the exams NUMBER times a second (0: flat out), and awaits no reply
//   commands     changes a reader's mode flat out, with NUMBER commands unanswered
//   reconnect    makes a new client and session for each query
//   leak         opens NUMBER connections, uses each once and closes none; then prints "full"
//   subscribe    stops polling with NUMBER subscriptions; its connection breaks at the end
//   overflow     the same, but the connection breaks as soon as the receive queue is full
// These end by themselves, and fail unless every reply is ok:
//   events       NUMBER commands, one after another
//   burst        NUMBER queries at once, then as many commands
//
// It prints its counters as JSON when it ends.
#include <sys/ioctl.h>
#include <sys/socket.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <cstdlib>
#include <iostream>
#include <memory>
#include <string>
#include <thread>
#include <utility>
#include <vector>

#include "nodes/client/client.hpp"

namespace vigie::faulty {
namespace {

using client::Client;

/// Keeps a program whose SDK has no limit from exhausting the machine's memory.
constexpr std::int64_t unanswered_queries_max = 200'000;
/// A ZeroMQ context has at most 1,023 sockets, and a connection takes three.
constexpr std::size_t clients_per_carrier = 200;
constexpr int descriptors_max = 256;

volatile std::sig_atomic_t is_stopped = 0;

void sleep_for(Millis time) { std::this_thread::sleep_for(std::chrono::milliseconds(time.value)); }

std::vector<int> tcp_connections() {
  std::vector<int> found;
  for (int fd = 0; fd < descriptors_max; ++fd) {
    sockaddr peer{};
    socklen_t size = sizeof peer;
    if (getpeername(fd, &peer, &size) == 0 && peer.sa_family == AF_INET) found.push_back(fd);
  }
  return found;
}

/// ZeroMQ leaves bytes in the socket only while its receive queue is full.
bool has_unread_bytes() {
  return std::ranges::any_of(tcp_connections(), [](int fd) {
    int bytes = 0;
    return ioctl(fd, FIONREAD, &bytes) == 0 && bytes > 0;
  });
}

class FaultyClient {
 public:
  FaultyClient(client::ClientOptions options, Role role, std::int64_t number)
      : options_(std::move(options)), role_(role), number_(number) {}

  /// @return The exit code.
  int run(const std::string& mode) {
    if (mode == "queries") {
      loop_queries();
    } else if (mode == "commands") {
      loop_commands();
    } else if (mode == "reconnect") {
      loop_connections();
    } else if (mode == "leak") {
      leak_connections();
    } else if (mode == "subscribe" || mode == "overflow") {
      stop_reading(mode == "overflow");
    } else if (mode == "events") {
      send_in_turn();
    } else if (mode == "burst") {
      send_bursts();
    } else {
      return 64;
    }
    std::cout << R"({"sent": )" << sent_ << R"(, "ok": )" << ok_ << R"(, "refused": )" << refused_
              << R"(, "index": )" << index_.value << "}\n";
    return needs_every_reply_ && ok_ != sent_ ? 1 : 0;
  }

 private:
  std::unique_ptr<Client> make_client() const { return std::move(*Client::make(options_)); }

  std::int64_t unanswered() const { return sent_ - ok_ - refused_; }

  void await_replies(Client& client) const {
    while (!is_stopped && unanswered() > 0) (void)client.poll(100_ms);
  }

  void query(Client& client, QueryKind kind) {
    ++sent_;
    client.query(kind, "",
                 [this](const auto& reply) { ++(reply.code == Errc::ok ? ok_ : refused_); });
  }

  client::Session& open_session(Client& client) const {
    while (!is_stopped && !client.is_connected()) (void)client.poll(100_ms);
    client::SessionWish wish;
    wish.role = role_;
    wish.site = client.welcome().site;
    return client.open(std::move(wish), {});
  }

  /// Each is an event, and none makes the reader available.
  void change_mode(client::Session& session) {
    const ReaderMode mode = ++sent_ % 2 == 0 ? ReaderMode::away : ReaderMode::rest;
    session.send(SetReader{mode, AcceptMode::manual}, [this](const Answer& answer) {
      ++(answer.code == Errc::ok ? ok_ : refused_);
      index_ = std::max(index_, answer.index);
    });
  }

  void loop_queries() {
    const auto client = make_client();
    const BootTime begun = client->now();
    while (!is_stopped) {
      const std::int64_t due =
          number_ == 0 ? sent_ + 100 : (client->now() - begun).value * number_ / 1000;
      while (sent_ < due && unanswered() < unanswered_queries_max) query(*client, QueryKind::exams);
      (void)client->poll(number_ == 0 && sent_ == due ? 0_ms : 1_ms);
    }
  }

  void loop_commands() {
    const auto client = make_client();
    client::Session& session = open_session(*client);
    while (!is_stopped) {
      for (std::int64_t room = number_ - unanswered(); room > 0; --room) change_mode(session);
      (void)client->poll(100_ms);
    }
  }

  void loop_connections() {
    while (!is_stopped) {
      const auto client = make_client();
      open_session(*client);
      query(*client, QueryKind::status);
      await_replies(*client);
    }
  }

  void leak_connections() {
    std::vector<std::unique_ptr<Client>> pool;
    while (!is_stopped && sent_ < number_) {
      if (pool.size() % clients_per_carrier == 0) {
        options_.carrier = std::make_shared<client::Carrier>();
      }
      Client& client = *pool.emplace_back(make_client());
      const std::int64_t before = unanswered();
      query(client, QueryKind::status);
      client.poll_until([&] { return unanswered() == before; }, 100_ms);
    }
    std::cout << "full\n" << std::flush;
    while (!is_stopped) sleep_for(100_ms);
  }

  void stop_reading(bool breaks_when_full) {
    needs_every_reply_ = true;
    const auto client = make_client();
    std::int64_t views = 0;
    for (std::int64_t i = 0; i < number_; ++i) {
      client->subscribe(Desk::all, {},
                        [&](bool is_view, LogIndex, const auto&) { views += is_view; });
    }
    while (!is_stopped && views < number_) (void)client->poll(100_ms);
    for (int full = 0; !is_stopped && !(breaks_when_full && full == 10); sleep_for(20_ms)) {
      full = has_unread_bytes() ? full + 1 : 0;
    }
    for (const int fd : tcp_connections()) shutdown(fd, SHUT_RDWR);
    sleep_for(1_s);  // libzmq 4.3.4 aborts at its next heartbeat
    query(*client, QueryKind::status);
    client->poll_until([&] { return unanswered() == 0; }, 60_s);
    while (!is_stopped) (void)client->poll(100_ms);
  }

  void send_in_turn() {
    needs_every_reply_ = true;
    const auto client = make_client();
    client::Session& session = open_session(*client);
    while (!is_stopped && sent_ < number_) {
      change_mode(session);
      await_replies(*client);
    }
  }

  void send_bursts() {
    needs_every_reply_ = true;
    const auto client = make_client();
    client::Session& session = open_session(*client);
    for (std::int64_t i = 0; i < number_; ++i) query(*client, QueryKind::status);
    await_replies(*client);
    for (std::int64_t i = 0; i < number_; ++i) change_mode(session);
    await_replies(*client);
  }

  client::ClientOptions options_;
  Role role_;
  std::int64_t number_;
  std::int64_t sent_ = 0, ok_ = 0, refused_ = 0;
  bool needs_every_reply_ = false;
  LogIndex index_;  ///< of the last acknowledged command
};

}  // namespace
}  // namespace vigie::faulty

int main(int argc, char** argv) {
  using namespace vigie;
  if (argc != 4) return 64;
  const auto file = settings::load_client(argv[2]);
  auto options = file ? client::options_from(*file) : file.error();
  if (!options) {
    std::cerr << options.error().what << "\n";
    return 78;
  }
  (void)std::signal(SIGTERM, [](int) { faulty::is_stopped = 1; });
  const std::int64_t number = std::strtoll(argv[3], nullptr, 10);
  return faulty::FaultyClient(std::move(*options), file->role, number).run(argv[1]);
}
