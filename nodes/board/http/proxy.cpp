#include "nodes/board/http/proxy.hpp"

#include <algorithm>
#include <optional>
#include <string_view>

namespace vigie::board {
namespace {

/// One address, as a network of its own. Some proxies append the port.
std::optional<settings::Network> parse_address(std::string_view text) {
  constexpr std::string_view mapped = "::ffff:";
  if (text.find('/') != std::string_view::npos) return std::nullopt;
  if (const auto endpoint = settings::parse_listen(text)) {
    return settings::parse_network(endpoint->host);
  }
  if (text.starts_with(mapped)) text.remove_prefix(mapped.size());
  return settings::parse_network(text);
}

bool is_trusted(const settings::Network& address, const std::vector<settings::Network>& proxies) {
  return std::ranges::any_of(proxies, [&](const settings::Network& proxy) {
    return address.ipv6 ? proxy.contains(*address.ipv6) : proxy.contains(address.address);
  });
}

/// Removes the last item of a list, and returns it. Repeated headers are joined with "; ".
std::string_view pop_last(std::string_view& list) {
  constexpr std::string_view separators = ",; \t";
  list = list.substr(0, list.find_last_not_of(separators) + 1);
  const std::string_view item = list.substr(list.find_last_of(separators) + 1);
  list.remove_suffix(item.size());
  return item;
}

}  // namespace

std::string client_address(const std::string& peer, const std::string& forwarded_for,
                           const std::vector<settings::Network>& trusted_proxies) {
  auto client = parse_address(peer);
  if (!client) return peer;  // a link-local address with its zone
  std::string_view hops = forwarded_for;
  while (is_trusted(*client, trusted_proxies)) {
    const auto hop = parse_address(pop_last(hops));
    if (!hop) break;
    client = hop;
  }
  const std::string text = settings::text_of(*client);
  return text.substr(0, text.find('/'));
}

bool is_trusted_proxy(const std::string& peer,
                      const std::vector<settings::Network>& trusted_proxies) {
  const auto address = parse_address(peer);
  return address && is_trusted(*address, trusted_proxies);
}

bool is_https(const settings::BoardSettings& settings) {
  return !settings.certificate.empty() || !settings.public_url.empty();
}

bool is_same_origin(const WebRequest& request, const settings::BoardSettings& settings) {
  const std::string origin = request.header("origin");
  if (origin.empty()) return true;
  if (!settings.public_url.empty()) return origin == settings.public_url;
  return origin == (is_https(settings) ? "https://" : "http://") + request.header("host");
}

}  // namespace vigie::board
