#include "nodes/dns/name_resolver.hpp"

#include <netdb.h>
#include <pthread.h>
#include <signal.h>

#include <deque>
#include <mutex>
#include <optional>
#include <system_error>
#include <thread>
#include <utility>

namespace vigie::dns {

/// Shared with its threads, which are detached because a lookup cannot be interrupted.
struct NameResolver::Pool {
  Lookup lookup;
  std::mutex mutex;
  std::function<void(std::string, Addresses)> deliver;  ///< empty once the resolver is destroyed
  std::deque<std::string> hosts;
  int threads = 0;

  /// Nothing: the calling thread must end.
  std::optional<std::string> take() {
    const std::lock_guard lock(mutex);
    if (hosts.empty()) {
      --threads;
      return std::nullopt;
    }
    std::string host = std::move(hosts.front());
    hosts.pop_front();
    return host;
  }

  void serve() {
    sigset_t all;
    ::sigfillset(&all);
    ::pthread_sigmask(SIG_BLOCK, &all, nullptr);
    ::pthread_setname_np(::pthread_self(), "vigie-names");
    while (const auto host = take()) {
      Addresses addresses = lookup(*host);
      const std::lock_guard lock(mutex);
      if (deliver) deliver(*host, std::move(addresses));
    }
  }

  static void add(const std::shared_ptr<Pool>& pool, const std::string& host) {
    const std::lock_guard lock(pool->mutex);
    pool->hosts.push_back(host);
    if (pool->threads == threads_max / 2) return;
    try {
      std::thread([pool] { pool->serve(); }).detach();
      ++pool->threads;
    } catch (const std::system_error&) {  // the process has reached its limit of threads
      if (pool->threads > 0) return;
      pool->hosts.pop_back();
      pool->deliver(host, {});
    }
  }
};

NameResolver::Addresses NameResolver::system_lookup(const std::string& host) {
  addrinfo hints{};
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(host.c_str(), nullptr, &hints, &found) != 0) return {};
  Addresses addresses;
  for (const int family : {AF_INET, AF_INET6}) {
    for (const addrinfo* one = found; one != nullptr; one = one->ai_next) {
      if (one->ai_family != family) continue;
      char text[NI_MAXHOST];
      if (::getnameinfo(one->ai_addr, one->ai_addrlen, text, sizeof text, nullptr, 0,
                        NI_NUMERICHOST) == 0) {
        addresses.emplace_back(text);
      }
    }
  }
  ::freeaddrinfo(found);
  return addresses;
}

NameResolver::NameResolver(Post post, Lookup lookup)
    : usual_(std::make_shared<Pool>()), failing_(std::make_shared<Pool>()) {
  for (Pool* pool : {usual_.get(), failing_.get()}) {
    pool->lookup = lookup;
    pool->deliver = [this, post](std::string host, Addresses addresses) {
      post([this, host, addresses] { finish(host, addresses); });
    };
  }
}

NameResolver::~NameResolver() {
  for (Pool* pool : {usual_.get(), failing_.get()}) {
    const std::lock_guard lock(pool->mutex);
    pool->hosts.clear();
    pool->deliver = nullptr;
  }
}

void NameResolver::resolve(const std::string& host, const void* asker, Done done) {
  const auto [at, is_new] = waiting_.try_emplace(host);
  at->second[asker] = std::move(done);
  if (is_new) Pool::add(failed_.contains(host) ? failing_ : usual_, host);
}

void NameResolver::finish(const std::string& host, const Addresses& addresses) {
  if (addresses.empty()) {
    failed_.insert(host);
  } else {
    failed_.erase(host);
  }
  const auto askers = waiting_.extract(host);
  for (const auto& [asker, done] : askers.mapped()) done(addresses);
}

}  // namespace vigie::dns
