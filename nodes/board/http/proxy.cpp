#include "nodes/board/http/proxy.hpp"

#include <algorithm>
#include <optional>
#include <string_view>

namespace vigie::board {
namespace {

/// One address, as a network of its own. Some proxies append the port.
std::optional<settings::Network> parse_address(std::string_view text) {
  constexpr std::string_view mapped = "::ffff:";
  if (text.contains('/')) return std::nullopt;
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

bool is_other_board(const WebRequest& request, const settings::BoardSettings& settings) {
  return !is_same_origin(request, settings) &&
         std::ranges::contains(settings.other_boards, request.header("origin"),
                               &settings::OtherBoard::url);
}

Headers cross_origin_headers(const WebRequest& request, const settings::BoardSettings& settings) {
  const bool is_shared = request.path.starts_with("/api/") || request.path == "/readyz";
  if (!is_shared || !is_other_board(request, settings)) return {};
  Headers headers = {
      {"Access-Control-Allow-Origin", request.header("origin")},
      {"Access-Control-Expose-Headers", "Content-Disposition, Retry-After, X-Vigie-Ignored"}};
  if (request.method != "OPTIONS") return headers;
  return {headers.front(),
          {"Access-Control-Allow-Methods", "GET, POST, PUT, DELETE"},
          {"Access-Control-Allow-Headers",
           "Accept-Language, Content-Type, X-Vigie-Login, X-Vigie-Person, X-Vigie-Reason"},
          {"Access-Control-Max-Age", "7200"}};
}

std::string content_security_policy(const settings::BoardSettings& settings) {
  std::string others;
  for (const auto& [site, url] : settings.other_boards) others += ' ' + url + " ws" + url.substr(4);
  return "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; "
         "connect-src 'self'" +
         others +
         "; worker-src 'self'; font-src 'self'; base-uri 'none'; form-action 'none'; "
         "frame-ancestors 'none'";
}

}  // namespace vigie::board
