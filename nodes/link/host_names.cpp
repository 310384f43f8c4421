#include "nodes/link/host_names.hpp"

#include <arpa/inet.h>

#include <string_view>

#include "nodes/dns/name_resolver.hpp"
#include "nodes/link/link.hpp"

namespace vigie::link {
namespace {

constexpr std::string_view scheme = "tcp://";

}  // namespace

std::string resolve_host(const std::string& host) {
  const auto addresses = dns::NameResolver::system_lookup(host);
  if (addresses.empty()) return {};
  const std::string& first = addresses.front();
  return first.contains(':') ? '[' + first + ']' : first;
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

}  // namespace vigie::link
