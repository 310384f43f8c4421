#include "config/settings/values.hpp"

#include <arpa/inet.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdio>

#include "messages/support/text.hpp"

namespace vigie::settings {
namespace {

std::optional<UtcTime> parse_day(std::string_view year, std::string_view month,
                                 std::string_view day) {
  const auto y = support::parse_number<std::uint16_t>(year);
  const auto m = support::parse_number<std::uint16_t>(month);
  const auto d = support::parse_number<std::uint16_t>(day);
  return y && m && d ? utc_midnight(*y, *m, *d) : std::nullopt;
}

/// HH:MM.
std::optional<Millis> parse_hour(std::string_view text) {
  if (text.size() != 5 || text[2] != ':') return std::nullopt;
  const auto hours = support::parse_number<std::uint16_t>(text.substr(0, 2));
  const auto minutes = support::parse_number<std::uint16_t>(text.substr(3));
  if (!hours || !minutes || *hours > 23 || *minutes > 59) return std::nullopt;
  return 1_h * *hours + 1_min * *minutes;
}

std::optional<std::uint32_t> parse_ipv4(std::string_view text) {
  in_addr address{};
  if (inet_pton(AF_INET, std::string(text).c_str(), &address) != 1) return std::nullopt;
  return ntohl(address.s_addr);
}

std::optional<Ipv6Address> parse_ipv6(std::string_view text) {
  Ipv6Address address{};
  const bool is_whole = text.find('\0') == std::string_view::npos;
  if (!is_whole || inet_pton(AF_INET6, std::string(text).c_str(), address.data()) != 1) {
    return std::nullopt;
  }
  return address;
}

std::string ipv4_text(std::uint32_t address) {
  const in_addr raw{htonl(address)};
  char text[INET_ADDRSTRLEN];
  return inet_ntop(AF_INET, &raw, text, sizeof text);
}

std::string ipv6_text(const Ipv6Address& address) {
  char text[INET6_ADDRSTRLEN];
  return inet_ntop(AF_INET6, address.data(), text, sizeof text);
}

/// A.B.C.D of ::ffff:A.B.C.D.
std::optional<std::uint32_t> mapped_ipv4(const Ipv6Address& address) {
  constexpr std::array<std::uint8_t, 12> prefix = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xff, 0xff};
  if (!std::equal(prefix.begin(), prefix.end(), address.begin())) return std::nullopt;
  std::uint32_t ipv4 = 0;
  for (std::size_t i = prefix.size(); i < address.size(); ++i) ipv4 = ipv4 << 8 | address[i];
  return ipv4;
}

/// `address` with every bit after the first `prefix` cleared.
Ipv6Address masked(Ipv6Address address, unsigned prefix) {
  for (std::uint8_t& byte : address) {
    const unsigned kept = std::min(prefix, 8u);
    byte = static_cast<std::uint8_t>(byte & (0xff00u >> kept));
    prefix -= kept;
  }
  return address;
}

bool is_host_name(std::string_view text) {
  const auto allowed = [](char c) { return support::is_alphanumeric(c) || c == '-' || c == '.'; };
  return !text.empty() && text.size() <= 253 && text.front() != '-' && text.front() != '.' &&
         std::all_of(text.begin(), text.end(), allowed) &&
         std::any_of(text.begin(), text.end(),
                     [](char c) { return support::is_lower(c) || support::is_upper(c); });
}

std::optional<Endpoint> parse_endpoint(std::string_view text, bool names, bool any_port) {
  const auto colon = text.rfind(':');
  if (colon == std::string_view::npos) return std::nullopt;
  const std::string_view host = text.substr(0, colon);
  const auto port = support::parse_number<std::uint16_t>(text.substr(colon + 1));
  if (!port || (*port == 0 && !any_port)) return std::nullopt;
  if (host.starts_with('[') && host.ends_with(']')) {
    const auto address = parse_ipv6(host.substr(1, host.size() - 2));
    if (!address) return std::nullopt;
    // One spelling per address, so that comparisons and the loopback rule cannot be evaded.
    const auto ipv4 = mapped_ipv4(*address);
    return Endpoint{ipv4 ? ipv4_text(*ipv4) : ipv6_text(*address), *port};
  }
  if (!parse_ipv4(host) && !(names && is_host_name(host))) return std::nullopt;
  return Endpoint{std::string(host), *port};
}

struct Unit {
  std::string_view name;
  std::int64_t factor;
};
constexpr std::array<Unit, 4> time_units = {
    {{"h", 3'600'000}, {"min", 60'000}, {"s", 1000}, {"ms", 1}}};
constexpr std::array<Unit, 3> size_units = {
    {{"GiB", 1ll << 30}, {"MiB", 1ll << 20}, {"KiB", 1ll << 10}}};

// `12 h`: digits, at most one blank, a unit.
template <std::size_t N>
std::optional<std::int64_t> parse_with_unit(std::string_view text, const std::array<Unit, N>& units,
                                            std::int64_t most) {
  const auto end = std::find_if_not(text.begin(), text.end(), support::is_digit);
  const auto digits = static_cast<std::size_t>(end - text.begin());
  const auto number = support::parse_number<std::int64_t>(text.substr(0, digits));
  std::string_view unit = text.substr(digits);
  if (unit.starts_with(' ')) unit.remove_prefix(1);
  const auto at =
      std::find_if(units.begin(), units.end(), [&](const Unit& u) { return u.name == unit; });
  if (!number || at == units.end() || *number > most / at->factor) return std::nullopt;
  return *number * at->factor;
}

template <std::size_t N>
std::string with_unit(std::int64_t value, const std::array<Unit, N>& units) {
  const auto at = std::find_if(units.begin(), units.end() - 1, [&](const Unit& u) {
    return value >= u.factor && value % u.factor == 0;
  });
  return std::to_string(value / at->factor) + ' ' + std::string(at->name);
}

// Z85: ZeroMQ RFC 32. Four bytes, most significant first, are five signs.
constexpr std::string_view z85_signs =
    "0123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ.-:+=^!/*?&<>()[]{}@%$#";

std::optional<PublicKey> parse_z85(std::string_view text) {
  PublicKey key{};
  for (std::size_t group = 0; group < 8; ++group) {
    std::uint64_t value = 0;
    for (const char c : text.substr(group * 5, 5)) {
      const auto digit = z85_signs.find(c);
      if (digit == std::string_view::npos) return std::nullopt;
      value = value * 85 + digit;
    }
    if (value > 0xffffffffull) return std::nullopt;
    for (std::size_t i = 0; i < 4; ++i) {
      key[group * 4 + i] = static_cast<std::uint8_t>(value >> (8 * (3 - i)));
    }
  }
  return key;
}

std::optional<PublicKey> parse_hex(std::string_view text) {
  PublicKey key{};
  if (!support::from_hex(text, key)) return std::nullopt;
  return key;
}

}  // namespace

std::string text_of(const Endpoint& endpoint) {
  const std::string host = is_ipv6(endpoint) ? '[' + endpoint.host + ']' : endpoint.host;
  return host + ':' + std::to_string(endpoint.port);
}
std::optional<Endpoint> parse_listen(std::string_view text, bool any_port) {
  return parse_endpoint(text, false, any_port);
}
std::optional<Endpoint> parse_connect(std::string_view text) {
  return parse_endpoint(text, true, false);
}
bool is_loopback(const Endpoint& endpoint) {
  if (const auto ipv4 = parse_ipv4(endpoint.host)) return *ipv4 >> 24 == 127;
  return endpoint.host == "localhost" || endpoint.host == "::1";
}
bool is_any_address(const Endpoint& endpoint) {
  return parse_ipv4(endpoint.host) == 0u || endpoint.host == "::";
}
bool is_ipv6(const Endpoint& endpoint) { return endpoint.host.find(':') != std::string::npos; }

bool Network::contains(std::uint32_t other) const {
  return !ipv6 && ((other ^ address) >> (32 - prefix)) == 0;
}

bool Network::contains(const Ipv6Address& other) const {
  if (const auto ipv4 = mapped_ipv4(other)) return contains(*ipv4);
  return ipv6 && masked(other, prefix) == *ipv6;
}

std::string text_of(const Network& network) {
  return (network.ipv6 ? ipv6_text(*network.ipv6) : ipv4_text(network.address)) + '/' +
         std::to_string(network.prefix);
}

std::optional<Network> parse_network(std::string_view text) {
  const auto slash = text.find('/');
  const auto ipv6 = parse_ipv6(text.substr(0, slash));
  const std::uint8_t bits = ipv6 ? 128 : 32;
  const auto prefix = slash == std::string_view::npos
                          ? std::optional<std::uint8_t>(bits)
                          : support::parse_number<std::uint8_t>(text.substr(slash + 1));
  if (!prefix || *prefix < 1 || *prefix > bits) return std::nullopt;
  if (ipv6) {
    // A mapped network would match nothing: contains() takes such sources for IPv4.
    if (mapped_ipv4(*ipv6) || masked(*ipv6, *prefix) != *ipv6) return std::nullopt;
    return Network{0, *prefix, ipv6};
  }
  const auto address = parse_ipv4(text.substr(0, slash));
  const std::uint64_t host_bits = (1ull << (32 - *prefix)) - 1;
  if (!address || (*address & host_bits) != 0) return std::nullopt;
  return Network{*address, *prefix};
}

std::optional<Millis> parse_duration(std::string_view text) {
  const auto value = parse_with_unit(text, time_units, 10'000ll * 3'600'000);
  return value ? std::optional<Millis>(Millis{*value}) : std::nullopt;
}
std::string duration_text(Millis duration) { return with_unit(duration.value, time_units); }

std::optional<UtcTime> utc_midnight(int year, unsigned month, unsigned day) {
  const std::chrono::year_month_day date{std::chrono::year{year}, std::chrono::month{month},
                                         std::chrono::day{day}};
  if (!date.ok() || year < 1970 || year > 9999) return std::nullopt;
  const auto days = std::chrono::sys_days{date}.time_since_epoch().count();
  return UtcTime{} + 24_h * days;
}

std::string date_text(UtcTime time) {
  const std::chrono::sys_days days{std::chrono::days{time.value / (24_h).value}};
  const std::chrono::year_month_day date{days};
  char text[16];
  std::snprintf(text, sizeof text, "%04d-%02u-%02u", static_cast<int>(date.year()),
                static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()));
  return text;
}

std::string moment_text(UtcTime time) {
  const std::int64_t second = time.value % (24_h).value / (1_s).value;
  char text[32];
  std::snprintf(text, sizeof text, "T%02d:%02d:%02dZ", static_cast<int>(second / 3600),
                static_cast<int>(second / 60 % 60), static_cast<int>(second % 60));
  return date_text(time) + text;
}

std::string day_or_moment_text(UtcTime time) {
  return time.value % (24_h).value == 0 ? date_text(time) : moment_text(time);
}

std::optional<UtcTime> parse_day_or_moment(std::string_view text) {
  const auto day = text.size() >= 10 && text[4] == '-' && text[7] == '-'
                       ? parse_day(text.substr(0, 4), text.substr(5, 2), text.substr(8, 2))
                       : std::nullopt;
  if (!day || text.size() == 10) return day;
  if (text[10] != 'T') return std::nullopt;
  const auto time = parse_hour(text.substr(11, 5));
  std::string_view zone = text.substr(std::min<std::size_t>(16, text.size()));
  if (zone.starts_with(":00")) zone.remove_prefix(3);
  if (!time || zone.empty()) return std::nullopt;
  if (zone == "Z") return *day + *time;
  const auto offset = parse_hour(zone.substr(1));
  if (!offset || (zone[0] != '+' && zone[0] != '-')) return std::nullopt;
  return *day + *time + *offset * (zone[0] == '+' ? -1 : 1);
}

std::optional<std::uint64_t> parse_size(std::string_view text) {
  const auto value = parse_with_unit(text, size_units, 1ll << 40);
  return value ? std::optional<std::uint64_t>(static_cast<std::uint64_t>(*value)) : std::nullopt;
}
std::string size_text(std::uint64_t bytes) {
  return with_unit(static_cast<std::int64_t>(bytes), size_units);
}

std::optional<PublicKey> parse_public_key(std::string_view text) {
  if (text.size() == 40) return parse_z85(text);
  if (text.size() == 64) return parse_hex(text);
  return std::nullopt;
}

std::string text_of(const PublicKey& key) {
  std::string text;
  for (std::size_t group = 0; group < 8; ++group) {
    std::uint32_t value = 0;
    for (std::size_t i = 0; i < 4; ++i) value = value << 8 | key[group * 4 + i];
    char signs[5];
    for (std::size_t i = 5; i-- > 0; value /= 85) signs[i] = z85_signs[value % 85];
    text.append(signs, 5);
  }
  return text;
}

bool is_name(std::string_view text) {
  return !text.empty() && text.size() <= 32 && text.front() != '-' &&
         std::all_of(text.begin(), text.end(), [](char c) {
           return support::is_lower(c) || support::is_digit(c) || c == '-';
         });
}
bool is_finess(std::string_view text) {
  return text.size() == 9 && support::is_digit(text[0]) &&
         (support::is_digit(text[1]) || text[1] == 'A' || text[1] == 'B') &&
         support::all_digits(text.substr(2));
}
bool is_rpps(std::string_view text) { return text.size() == 11 && support::all_digits(text); }

std::optional<std::string> parse_rpps(std::string_view text) {
  if (text.size() == 12 && text.front() == '8') text.remove_prefix(1);
  return is_rpps(text) ? std::optional<std::string>(text) : std::nullopt;
}

bool has_check_digit(std::string_view number) {
  int sum = 0;
  bool is_doubled = false;
  for (std::size_t i = number.size(); i-- > 0; is_doubled = !is_doubled) {
    const char c = number[i];
    const int digit = support::is_digit(c) ? c - '0' : c - 'A' + 1;
    const int counted = is_doubled ? 2 * digit : digit;
    sum += counted > 9 ? counted - 9 : counted;
  }
  return sum % 10 == 0;
}

std::string with_check_digit(std::string digits) {
  digits += '0';
  while (!has_check_digit(digits)) ++digits.back();
  return digits;
}

std::string in_quotes(std::string_view text) {
  std::string out = "\"";
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if (c == '"' || c == '\\') {
      out += '\\';
      out += c;
    } else if (byte < 0x20 || byte == 0x7f) {
      out += "\\u00" + support::to_hex({&c, 1});
    } else {
      out += c;
    }
  }
  return out + '"';
}

}  // namespace vigie::settings
