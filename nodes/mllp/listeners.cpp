#include "nodes/mllp/listeners.hpp"

#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "nodes/mllp/stream.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::door {

constexpr int accepts_per_round = 16;  // of one listener
constexpr Millis accept_pause = 1_s;   // when out of descriptors

Listeners::~Listeners() {
  for (const auto& [address, listener] : listeners_) {
    loop_.unwatch(listener.watch);
    if (listener.fd >= 0) ::close(listener.fd);
  }
}

Result<void> Listeners::add(hospital::LiveFeed& feed) {
  Listener& listener = listeners_[feed.settings.listen];
  if (listener.feeds.empty()) {
    const auto fd = listen_on(feed.settings.listen);
    if (!fd) return fd.error();
    listener.fd = *fd;
    watch(listener);
  } else if (listener.feeds.front()->settings.transport != feed.settings.transport) {
    return Error{Errc::bad_configuration,
                 "feed " + feed.settings.name +
                     ": another feed has the same `listen` address but another `transport`"};
  }
  listener.feeds.push_back(&feed);
  return {};
}

void Listeners::watch(Listener& listener) {
  listener.watch = loop_.watch(listener.fd, EPOLLIN,
                               [this, &listener](std::uint32_t) { accept_some(listener); });
}

void Listeners::follow_feeds() {
  for (auto& [address, listener] : listeners_) {
    const bool is_wanted = std::ranges::any_of(listener.feeds, [](const auto* one) {
      return one->feed || one->why_inactive == Errc::busy;
    });
    if (!is_wanted && listener.watch != 0) {
      loop_.unwatch(std::exchange(listener.watch, 0));
      ::shutdown(listener.fd, SHUT_RD);  // it stays bound
    } else if (is_wanted && listener.watch == 0) {
      ::listen(listener.fd, SOMAXCONN) == 0
          ? watch(listener)
          : telemetry::log_error("mllp_accept_failed",
                                 {{"why", settings::text_of(address) + " is in use"}});
    }
    for (hospital::LiveFeed* one : listener.feeds) one->is_listening = listener.watch != 0;
  }
}

std::uint16_t Listeners::port_of(std::string_view feed) const {
  for (const auto& [address, listener] : listeners_) {
    for (const hospital::LiveFeed* one : listener.feeds) {
      if (one->settings.name == feed) return door::port_of(listener.fd);
    }
  }
  return 0;
}

void Listeners::accept_some(Listener& listener) {
  for (int count = 0; count < accepts_per_round; ++count) {
    SocketAddress from;
    const int fd = ::accept4(listener.fd, from.get(), &from.size, SOCK_CLOEXEC | SOCK_NONBLOCK);
    if (fd >= 0) {
      accepted_(listener.feeds, fd, from);
    } else if (errno == EMFILE || errno == ENFILE) {
      telemetry::log_error("mllp_accept_failed", {{"why", "too many open files"}});
      loop_.change(listener.watch, 0);
      loop_.after(accept_pause, [this, &listener] {
        if (listener.watch != 0) loop_.change(listener.watch, EPOLLIN);
      });
      return;
    } else if (errno != EINTR && errno != ECONNABORTED) {
      return;
    }
  }
}

}  // namespace vigie::door
