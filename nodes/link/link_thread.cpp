// How the loop never misses a message: a ZeroMQ descriptor signals only that something changed, so
// a socket is read until it says EAGAIN, again whenever its descriptor fires, and again after each
// send on it (sending takes in what came meanwhile). A `*_ready_` flag says "read before sleeping".
#include "nodes/link/link_thread.hpp"

#include <pthread.h>
#include <sched.h>
#include <csignal>

#include <algorithm>
#include <cerrno>
#include <ctime>
#include <system_error>
#include <utility>

#include "nodes/link/batch_scheduling.hpp"

namespace vigie::link {
namespace {

constexpr std::size_t frames_per_round = 1024;
constexpr std::size_t bytes_per_round = 8 * 1024 * 1024;
/// Reading a client's frame only queues it, and must be faster than any sender.
constexpr std::size_t client_frames_read_per_round = 8192;
/// Keeps a round short, so that a new order or a peer's frame waits for little other work.
constexpr std::int64_t client_cost_per_round_us = 20'000;
/// Far below any heartbeat's timeout, and long enough that short rounds need no system call.
constexpr std::int64_t busy_poll_interval_ms = 2;

/// Order of the fixed descriptors in waits_; the monitors follow.
struct Wait {
  enum : std::size_t { mail, peers, clients, peer_zap, client_zap, accepts, fixed };
};

/// Signals are for the main thread.
void block_signals() {
  sigset_t all;
  sigfillset(&all);
  pthread_sigmask(SIG_BLOCK, &all, nullptr);
}

std::int64_t boot_ms() {
  timespec t{};
  clock_gettime(CLOCK_BOOTTIME, &t);
  return static_cast<std::int64_t>(t.tv_sec) * 1000 + t.tv_nsec / 1'000'000;
}

std::int64_t steady_us() {
  timespec t{};
  clock_gettime(CLOCK_MONOTONIC, &t);
  return static_cast<std::int64_t>(t.tv_sec) * 1'000'000 + t.tv_nsec / 1000;
}

}  // namespace

struct LinkThread::Sockets {
  Sockets(const LinkSettings& settings, Stats& stats, Handler& handler,
          ZapHandler::Judge peer_judge, ZapHandler::Judge client_judge,
          dns::NameResolver::Post post)
      : peer_zap(peer_context, false, std::move(peer_judge)),
        client_zap(client_context, true, std::move(client_judge)),
        peer_router(make_router(peer_context, settings, kind_of_peers(settings))),
        client_router(make_router(client_context, settings, kind_of_clients(settings))),
        accepts(client_context, client_router, "accepts", ZMQ_EVENT_ACCEPTED),
        peers(peer_context, settings, stats, handler, std::move(post)) {}

  zmq::context_t peer_context{1};
  zmq::context_t client_context{1};
  ZapHandler peer_zap;
  ZapHandler client_zap;
  zmq::socket_t peer_router;
  zmq::socket_t client_router;
  Monitor accepts;  ///< after `client_router`: destroyed first
  Peers peers;
};

void LinkThread::Batch::release() {
  for (std::size_t i = 0; i < count; ++i) bodies[i].rebuild();
  count = 0;
}

LinkThread::LinkThread(LinkSettings settings, Handler& handler)
    : settings_(std::move(settings)), handler_(handler), allow_(settings_.allow) {
  batch_.bodies.resize(frames_per_round);
}

LinkThread::~LinkThread() { stop(); }

void LinkThread::serve(Link& link) {
  auto started = started_.get_future();
  serve_.set_value(&link);
  started.wait();
}

Result<void> LinkThread::open() {
  if (mailbox_.fd() < 0) return Error{Errc::io_error, "link: no descriptor left for an eventfd"};
  std::promise<Result<void>> opened;
  auto result = opened.get_future();
  try {
    thread_ = std::thread([this, &opened] { run(opened); });
  } catch (const std::system_error& error) {
    return Error{Errc::io_error, std::string("link: cannot start its thread: ") + error.what()};
  }
  return result.get();
}

Result<void> LinkThread::test_doors() {
  if (!settings_.self_test) return {};
  try {
    return run_self_test({client_endpoint_, peer_endpoint_}, settings_.keys.public_key, witness_,
                         settings_.self_test_bound);
  } catch (const zmq::error_t& error) {
    return Error{Errc::io_error, std::string("self-test: ") + error.what()};
  }
}

void LinkThread::stop() {
  if (!thread_.joinable()) return;
  VIGIE_ASSERT(!on_link_thread());
  mailbox_.post([](Mail& mail) { mail.stop = true; });
  thread_.join();
}

void LinkThread::post_clients(std::vector<ToClient>&& frames) {
  if (frames.empty()) return;
  if (on_link_thread()) return append(outbox_.clients, std::move(frames));
  mailbox_.post([&](Mail& mail) { append(mail.clients, std::move(frames)); });
}

void LinkThread::post_peers(std::vector<ToPeer>&& frames) {
  if (frames.empty()) return;
  if (on_link_thread()) return append(outbox_.peers, std::move(frames));
  mailbox_.post([&](Mail& mail) { append(mail.peers, std::move(frames)); });
}

void LinkThread::set_peers(std::vector<PeerAddress>&& peers) {
  mailbox_.post([&](Mail& mail) { mail.addresses = std::move(peers); });
}

void LinkThread::call(std::function<void()> what) {
  mailbox_.post([&](Mail& mail) { mail.calls.push_back(std::move(what)); });
}

void LinkThread::call_later(std::function<void()> what) {
  mailbox_.post_quietly([&](Mail& mail) { mail.calls.push_back(std::move(what)); });
}

void LinkThread::hurry() {
  if (!on_link_thread()) mailbox_.poke();  // itself it looks before it sleeps
}

void LinkThread::wake_at(BootTime due) {
  wake_at_.store(due.value);
  hurry();
}

void LinkThread::allow(std::shared_ptr<const AllowList> list) {
  VIGIE_ASSERT(list != nullptr);
  std::lock_guard lock(allow_mutex_);
  allow_.swap(list);
}

std::shared_ptr<const AllowList> LinkThread::allowed() const {
  std::lock_guard lock(allow_mutex_);
  return allow_;
}

void LinkThread::consumed(std::size_t frames, std::size_t bytes) {
  const auto frames_before = consumed_frames_.fetch_add(frames);
  const auto bytes_before = consumed_bytes_.fetch_add(bytes);
  // Paid back twice, credit would seem to be out for ever and clients would never be read again.
  VIGIE_ASSERT(frames_before + frames <= handed_frames_.load());
  VIGIE_ASSERT(bytes_before + bytes <= handed_bytes_.load());
  // Pairs with has_credit(): either we see the pause, or it sees these counts before sleeping.
  if (paused_.load() && !above(2)) mailbox_.poke();
}

void LinkThread::grant_frames(ConnectionId connection, std::int64_t frames) {
  VIGIE_ASSERT(on_link_thread());
  clients_.grant_frames(connection, frames);
}

/// True when more than 1/`part` of the credit is out.
bool LinkThread::above(std::size_t part) const {
  const auto frames = handed_frames_.load() - consumed_frames_.load();
  const auto bytes = handed_bytes_.load() - consumed_bytes_.load();
  return frames > settings_.credit_frames / part || bytes > settings_.credit_bytes / part;
}

bool LinkThread::has_credit() {
  if (!paused_.load()) {
    if (!above(1)) return true;
    stats_.credit_pauses.add();
    paused_.store(true);
  }
  if (above(2)) return false;
  paused_.store(false);
  return true;
}

void LinkThread::run(std::promise<Result<void>>& opened) {
  block_signals();
  pthread_setname_np(pthread_self(), "vigie-link");
  thread_id_.store(std::this_thread::get_id());
  auto made = make_sockets();
  const bool good = static_cast<bool>(made);
  opened.set_value(std::move(made));  // `opened` is gone from here on
  if (good) {
    handler_.on_started(*serve_.get_future().get());
    started_.set_value();
    loop();
  }
  sockets_.reset();
}

Result<void> LinkThread::make_sockets() try {
  const auto judge = [this](bool is_peer, auto standing) {
    return [this, is_peer, standing](const PublicKey& key, const std::string& from) {
      const Standing found = standing(*allowed(), key);
      if (found == Standing::allowed) return found;
      witness_.refused(key);
      if (key != witness_.keys().public_key) handler_.on_refused({is_peer, key, from});
      told_ = true;
      return found;
    };
  };
  const BatchScheduling of_zeromq;
  sockets_ = std::make_unique<Sockets>(
      settings_, stats_, handler_,
      judge(true,
            [](const AllowList& list, const PublicKey& key) {
              return list.peer(key) ? Standing::allowed : Standing::unknown;
            }),
      judge(false, [](const AllowList& list, const PublicKey& key) { return list.client(key); }),
      [this](std::function<void()> work) { call(std::move(work)); });
  auto peer_endpoint = bind(sockets_->peer_router, settings_.peer_endpoint);
  if (!peer_endpoint) return peer_endpoint.error();
  peer_endpoint_ = *peer_endpoint;
  auto client_endpoint = bind(sockets_->client_router, settings_.client_endpoint);
  if (!client_endpoint) return client_endpoint.error();
  client_endpoint_ = *client_endpoint;
  const std::string port = client_endpoint_.substr(client_endpoint_.rfind(':') + 1);
  clients_.set_port(static_cast<std::uint16_t>(std::stoul(port)));
  auto connected = sockets_->peers.set(settings_.peers);
  if (!connected) return connected;
  build_waits();
  return {};
} catch (const zmq::error_t& error) {
  return Error{Errc::io_error, std::string("link: ") + error.what()};
}

void LinkThread::loop() {
  Mail mail, own;
  while (true) {
    // An actor may have sent from another thread before it sent from here: that goes first.
    if (!outbox_.empty()) std::swap(own, outbox_);
    mailbox_.take(mail);
    const bool stop = mail.stop;
    dispatch(mail);
    dispatch(own);
    if (stop) return handler_.on_stopping();
    if (std::exchange(zap_ready_, false)) {
      for (int fd = -1; sockets_->accepts.next(&fd);) clients_.on_accepted(fd);
      sockets_->peer_zap.answer(stats_.refused_peers);
      sockets_->client_zap.answer(stats_.refused);
    }
    if (std::exchange(monitors_ready_, false)) told_ |= sockets_->peers.watch();
    if (const auto due = sockets_->peers.next_lookup(); due && due->value <= boot_ms()) {
      sockets_->peers.look_up_names({boot_ms()});
    }
    if (peers_ready_) read_peers();
    if (clients_ready_) read_clients();
    serve_clients();
    if (wake_due()) handler_.on_wake();
    if (std::exchange(told_, false)) handler_.after_batch();
    const bool is_idle = outbox_.empty() && !peers_ready_ && !clients_ready_;
    if (is_idle && mailbox_.prepare_sleep()) {
      sleep();
    } else {
      poll_while_busy();
    }
  }
}

void LinkThread::dispatch(Mail& mail) {
  if (mail.empty()) return;
  for (const auto& call : mail.calls) call();
  told_ |= !mail.calls.empty();
  if (mail.addresses) {
    // An address that ZeroMQ does not understand leaves its peer down, which everybody sees.
    (void)sockets_->peers.set(*mail.addresses);
    build_waits();
    monitors_ready_ = true;
  }
  for (auto& frame : mail.peers) sockets_->peers.send(std::move(frame));
  if (!mail.clients.empty()) {
    for (auto& frame : mail.clients) send(std::move(frame));
    clients_ready_ = true;
  }
  mail.clear();
}

void LinkThread::send(ToClient&& frame) {
  const auto size = frame.bytes.size();
  if (size > settings_.client_frame_bytes) return stats_.dropped.too_large.add();
  const RoutingId to(frame.connection);
  void* const router = sockets_->client_router.handle();
  if (zmq_send(router, to.bytes, sizeof to.bytes, ZMQ_DONTWAIT | ZMQ_SNDMORE) < 0) {
    if (zmq_errno() == EHOSTUNREACH) {
      stats_.dropped.client_gone.add();
      return clients_.on_unreachable(frame.connection);
    }
    VIGIE_ASSERT(zmq_errno() == EAGAIN || zmq_errno() == EINTR);
    stats_.dropped.client_full.add();
    return clients_.on_dropped(frame.connection);
  }
  // The routing id found a queue with room: the body follows it there.
  auto body = to_message(std::move(frame.bytes));
  VIGIE_ASSERT(zmq_msg_send(body.handle(), router, ZMQ_DONTWAIT) >= 0);
  stats_.clients_out.frames.add();
  stats_.clients_out.bytes.add(size);
  clients_.on_sent(frame.connection);
}

void LinkThread::fill_from_peers() {
  batch_.count = 0;
  batch_.drained = false;
  std::size_t bytes = 0;
  zmq::message_t routing_id;
  ConnectionId from;
  for (std::size_t n = 0; n < frames_per_round && bytes < bytes_per_round; ++n) {
    auto& body = batch_.bodies[batch_.count];
    const auto got = receive(sockets_->peer_router, routing_id, body, from);
    if (got == Got::nothing) {
      batch_.drained = true;
      return;
    }
    if (got == Got::malformed) {
      stats_.rejected.malformed.add();
    } else if (body.size() > settings_.peer_frame_bytes) {
      stats_.rejected.too_large.add();
    } else {
      bytes += body.size();
      ++batch_.count;
      yield_policy_.on_received(bytes);
    }
  }
}

std::optional<PublicKey> LinkThread::known_key(zmq::message_t& body) {
  const auto key = sender_keys_.of(body);
  if (!key) {
    stats_.rejected.no_key.add();
    witness_.came_in(nullptr);
  }
  return key;
}

void LinkThread::read_peers() {
  fill_from_peers();
  peers_ready_ = !batch_.drained;
  const auto list = allowed();  // after the receive: see Link::allow()
  peer_frames_.clear();
  for (std::size_t i = 0; i < batch_.count; ++i) {
    auto& body = batch_.bodies[i];
    const auto key = known_key(body);
    if (!key) continue;
    const auto site = list->peer(*key);
    if (!site) {
      stats_.rejected.unknown_key.add();
      witness_.came_in(&*key);
      continue;
    }
    stats_.peers_in.bytes.add(body.size());
    peer_frames_.push_back({site, body.to_string_view()});
  }
  if (!peer_frames_.empty()) {
    stats_.peers_in.frames.add(peer_frames_.size());
    handler_.on_peers(peer_frames_);
    told_ = true;
  }
  batch_.release();
}

void LinkThread::read_clients() {
  zmq::message_t routing_id, body;
  ConnectionId from;
  std::size_t bytes = 0;
  for (std::size_t n = 0; n < client_frames_read_per_round && bytes < bytes_per_round; ++n) {
    const Got got = receive(sockets_->client_router, routing_id, body, from);
    if (got == Got::nothing) {
      clients_ready_ = false;
      return;
    }
    if (got == Got::malformed) {
      stats_.rejected.malformed.add();
      continue;
    }
    yield_policy_.on_received(bytes += body.size());
    admit(from, body);
  }
}

void LinkThread::admit(ConnectionId connection, zmq::message_t& body) {
  const auto key = known_key(body);
  const auto list = allowed();  // after the receive: see Link::allow()
  if (!key || !is_allowed(*list, *key)) return;
  const bool may_be_long =
      body.size() <= settings_.administrator_frame_bytes && list->is_administrator(*key);
  if (body.size() > settings_.client_frame_bytes && !may_be_long) {
    return stats_.rejected.too_large.add();
  }
  clients_.on_frame({boot_ms()}, connection, *key, sender_descriptor(body), body.to_string());
}

bool LinkThread::is_allowed(const AllowList& list, const PublicKey& key) {
  const Standing standing = list.client(key);
  if (standing == Standing::allowed) return true;
  const bool is_revoked = standing == Standing::revoked;
  (is_revoked ? stats_.rejected.revoked_key : stats_.rejected.unknown_key).add();
  witness_.came_in(&key);
  return false;
}

void LinkThread::serve_clients() {
  const BootTime now{boot_ms()};
  std::int64_t spent_us = 0;
  for (std::size_t n = 0; n < frames_per_round && spent_us < client_cost_per_round_us; ++n) {
    auto frame = has_credit() ? clients_.take(now) : std::nullopt;
    if (!frame) break;
    const auto list = allowed();  // its key may have been revoked while it waited
    if (!is_allowed(*list, frame->key)) continue;
    frame->is_concentrator = list->is_concentrator(frame->key);
    stats_.clients_in.frames.add();
    stats_.clients_in.bytes.add(frame->bytes.size());
    handed_frames_.fetch_add(1);
    handed_bytes_.fetch_add(frame->bytes.size());
    const std::int64_t cost_us = handler_.on_client(*frame);
    clients_.charge(now, frame->key, cost_us);
    spent_us += cost_us;
    told_ = true;
  }
  told_ |= clients_.report(now);
}

void LinkThread::build_waits() {
  const auto wait_on = [](int fd) { return pollfd{fd, POLLIN, 0}; };
  waits_.assign(Wait::fixed, pollfd{});
  waits_[Wait::mail] = wait_on(mailbox_.fd());
  waits_[Wait::peers] = wait_on(descriptor(sockets_->peer_router));
  waits_[Wait::clients] = wait_on(descriptor(sockets_->client_router));
  waits_[Wait::peer_zap] = wait_on(descriptor(sockets_->peer_zap.socket()));
  waits_[Wait::client_zap] = wait_on(descriptor(sockets_->client_zap.socket()));
  waits_[Wait::accepts] = wait_on(descriptor(sockets_->accepts.socket()));
  for (const int fd : sockets_->peers.descriptors()) waits_.push_back(wait_on(fd));
}

bool LinkThread::wake_due() {
  std::int64_t due = wake_at_.load();
  if (due == 0 || boot_ms() < due || !wake_at_.compare_exchange_strong(due, 0)) return false;
  told_ = true;
  return true;
}

void LinkThread::sleep() {
  constexpr std::int64_t wait_max_ms = 60'000;
  std::optional<BootTime> due = has_credit() ? clients_.next_due() : std::nullopt;
  if (const BootTime wake{wake_at_.load()}) due = std::min(due.value_or(wake), wake);
  if (const auto lookup = sockets_->peers.next_lookup())
    due = std::min(due.value_or(*lookup), *lookup);
  const std::int64_t wait =
      due ? std::clamp<std::int64_t>(due->value - boot_ms(), 0, wait_max_ms) : -1;
  int ready = ::poll(waits_.data(), waits_.size(), static_cast<int>(wait));
  if (ready > 0 && yield_policy_.is_due()) {
    const std::int64_t begun = steady_us();
    for (int i = 0; i < 2; ++i) sched_yield();
    yield_policy_.took(steady_us() - begun);
    ready = ::poll(waits_.data(), waits_.size(), 0);
  }
  note_ready_sockets(ready);
  stats_.wakeups.add();
  mailbox_.awake(ready > 0 && waits_[Wait::mail].revents != 0);
}

/// Only poll() finds the peers' frames, new connections and lost links. A flood of queries can keep
/// the thread from sleeping for many seconds, so it polls between rounds too.
void LinkThread::poll_while_busy() {
  if (boot_ms() - polled_at_ms_ < busy_poll_interval_ms) return;
  note_ready_sockets(::poll(waits_.data(), waits_.size(), 0));
}

/// `ready` is the result of poll().
void LinkThread::note_ready_sockets(int ready) {
  VIGIE_ASSERT(ready >= 0 || errno == EINTR);
  polled_at_ms_ = boot_ms();
  const auto fired = [&](std::size_t at) { return ready > 0 && waits_[at].revents != 0; };
  peers_ready_ |= fired(Wait::peers);
  clients_ready_ |= fired(Wait::clients);
  zap_ready_ |= fired(Wait::peer_zap) || fired(Wait::client_zap) || fired(Wait::accepts);
  for (std::size_t at = Wait::fixed; at < waits_.size(); ++at) monitors_ready_ |= fired(at);
}

}  // namespace vigie::link
