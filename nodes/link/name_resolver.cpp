#include "nodes/link/name_resolver.hpp"

#include <arpa/inet.h>
#include <netdb.h>
#include <pthread.h>
#include <signal.h>

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <string_view>
#include <thread>
#include <utility>

namespace vigie::link {
namespace {

constexpr std::string_view scheme = "tcp://";

void block_all_signals() {
  sigset_t all;
  sigfillset(&all);
  ::pthread_sigmask(SIG_BLOCK, &all, nullptr);
}

}  // namespace

std::string resolve_host(const std::string& host) {
  addrinfo hints{};
  hints.ai_family = AF_UNSPEC;
  hints.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(host.c_str(), nullptr, &hints, &found) != 0 || found == nullptr) return {};
  // Both ends of a connection must choose alike, whatever order their resolvers prefer.
  const addrinfo* chosen = found;
  while (chosen != nullptr && chosen->ai_family != AF_INET) chosen = chosen->ai_next;
  const bool is_ipv6 = chosen == nullptr;
  if (is_ipv6) chosen = found;
  char text[NI_MAXHOST] = {};
  const int failed = ::getnameinfo(chosen->ai_addr, chosen->ai_addrlen, text, sizeof text, nullptr,
                                   0, NI_NUMERICHOST);
  ::freeaddrinfo(found);
  if (failed != 0) return {};
  return is_ipv6 ? "[" + std::string(text) + "]" : std::string(text);
}

std::string name_in(const std::string& endpoint) {
  const auto colon = endpoint.rfind(':');
  if (!endpoint.starts_with(scheme) || colon <= scheme.size()) return {};
  const std::string host = endpoint.substr(scheme.size(), colon - scheme.size());
  in_addr number{};
  const bool is_number = ::inet_pton(AF_INET, host.c_str(), &number) == 1;
  return is_number || host == "*" || host.front() == '[' ? std::string() : host;
}

std::string with_address(const std::string& endpoint, const std::string& address) {
  return std::string(scheme) + address + endpoint.substr(endpoint.rfind(':'));
}

/// One name, shared with its thread, which may outlive us in a look-up that does not end.
struct NameResolver::Watch {
  std::string name;
  Resolve resolve;
  Millis every;
  std::mutex mutex;
  std::condition_variable ended;
  Found found;  ///< empty: nobody wants to know any more
};

NameResolver::NameResolver(Resolve resolve, Millis every, Found found)
    : resolve_(std::move(resolve)), every_(every), found_(std::move(found)) {}

NameResolver::~NameResolver() { set({}); }

void NameResolver::set(const std::vector<std::string>& names) {
  std::erase_if(watches_, [&](const auto& entry) {
    if (std::ranges::contains(names, entry.first)) return false;
    const std::lock_guard lock(entry.second->mutex);
    entry.second->found = nullptr;
    entry.second->ended.notify_all();
    return true;
  });
  for (const std::string& name : names) {
    if (watches_.contains(name)) continue;
    auto watch = std::make_shared<Watch>();
    watch->name = name;
    watch->resolve = resolve_;
    watch->every = every_;
    watch->found = found_;
    watches_.emplace(name, watch);
    std::thread([watch = std::move(watch)] { look_up(watch); }).detach();
  }
}

void NameResolver::look_up(const std::shared_ptr<Watch>& watch) {
  block_all_signals();
  ::pthread_setname_np(::pthread_self(), "vigie-names");
  std::string known;
  while (true) {
    const std::string address = watch->resolve(watch->name);
    std::unique_lock lock(watch->mutex);
    if (!watch->found) return;
    if (!address.empty() && address != known) watch->found(watch->name, known = address);
    const auto is_over = [&] { return !watch->found; };
    if (watch->ended.wait_for(lock, std::chrono::milliseconds(watch->every.value), is_over)) return;
  }
}

}  // namespace vigie::link
