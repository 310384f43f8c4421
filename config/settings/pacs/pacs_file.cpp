#include "config/settings/pacs/pacs_file.hpp"

#include <algorithm>
#include <cstdint>
#include <fstream>
#include <initializer_list>
#include <set>
#include <string_view>

#include "config/settings/centres.hpp"
#include "config/settings/table_reader.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::settings {
namespace {

constexpr std::size_t servers_max = 256;

/// Plain HTTP only to this machine: searches and replies hold patients' identities.
std::optional<std::string> parse_web_url(std::string_view url) {
  const bool is_tls = url.starts_with("https://");
  const auto is_unfit = [](char c) { return c <= ' ' || c > '~' || c == '?' || c == '#'; };
  if ((!is_tls && !url.starts_with("http://")) || url.size() > 1024) return std::nullopt;
  if (std::ranges::any_of(url, is_unfit)) return std::nullopt;
  const std::string_view rest = url.substr(url.find("//") + 2);
  const std::string host(rest.substr(0, rest.find('/')));
  auto endpoint = parse_connect(host);
  if (!endpoint) endpoint = parse_connect(host + ":443");
  if (!endpoint || (!is_tls && !is_loopback(*endpoint))) return std::nullopt;
  return std::string(url);
}

/// "2026-11-22 18:00" as 202611221800.
std::optional<std::string> parse_scanner_time(std::string_view text) {
  if (text.size() != 16 || text[10] != ' ') return std::nullopt;
  std::string digits(text);
  digits[10] = 'T';
  if (!parse_day_or_moment(digits + ":00Z")) return std::nullopt;
  std::erase_if(digits, [](char c) { return c < '0' || c > '9'; });
  return digits;
}

/// DCMTK takes neither an IPv6 address nor more than 63 characters.
std::optional<Endpoint> parse_dicom_address(std::string_view text) {
  const auto address = parse_connect(text);
  return address && !is_ipv6(*address) && text.size() <= 63 ? address : std::nullopt;
}

std::optional<std::string> parse_ae_title(std::string_view text) {
  const auto is_unfit = [](char c) { return c < ' ' || c > '~' || c == '\\'; };
  if (text.empty() || text.size() > 16 || text[0] == ' ' || std::ranges::any_of(text, is_unfit)) {
    return std::nullopt;
  }
  return std::string(text);
}

void require_together(const TableReader& reader, const std::string& one, const std::string& other) {
  if (reader.has(one) == reader.has(other)) return;
  reader.problem(reader.has(one) ? other : one, "nothing",
                 "both " + one + " and " + other + ", or neither");
}

void refuse_keys(TableReader& reader, std::initializer_list<const char*> keys,
                 std::string_view allowed) {
  for (const char* key : keys) {
    std::string unused;
    reader.parsed(key, unused, allowed, [](auto) { return std::optional<std::string>(); });
  }
}

void read_secret_file(TableReader& reader, std::filesystem::path& file) {
  std::string first;
  for (const char* key : {"password_file", "token_file", "client_secret_file"}) {
    if (!reader.file(key, file, FileKind::secret)) continue;
    if (!read_pacs_secret(file)) {
      reader.problem(key, reader.shown(key), "a file with one line of 1 to 8192 bytes");
    }
    if (!first.empty()) reader.problem(key, reader.shown(key), "this or " + first + ", not both");
    first = key;
  }
}

void read_web_access(TableReader& reader, PacsAccess& access) {
  const std::string urls =
      R"("https://HOST[:PORT]/PATH", without a password or a query; "http://" on loopback only)";
  reader.parsed(required("url"), access.url, urls + "; or `address` instead, for C-FIND",
                parse_web_url);
  while (access.url.ends_with('/')) access.url.pop_back();
  reader.text("user", access.user, 1, 128);
  reader.parsed("token_url", access.token_url, urls, parse_web_url);
  reader.text("client_id", access.client_id, 1, 256);
  if (reader.text("scope", access.scope, 1, 1024)) require_together(reader, "token_url", "scope");
  if (Endpoint proxy; reader.connect("proxy", proxy)) {
    access.proxy = text_of(proxy);
    if (!is_loopback(proxy) &&
        (access.url.starts_with("http:") || access.token_url.starts_with("http:")))
      reader.problem("proxy", reader.shown("proxy"), "only with https:// in url and token_url");
  }
  read_secret_file(reader, access.secret_file);
  require_together(reader, "user", "password_file");
  require_together(reader, "token_url", "client_id");
  require_together(reader, "client_id", "client_secret_file");
  refuse_keys(reader, {"called_ae", "calling_ae", "tls"}, "only with `address`, for C-FIND");
}

void read_dicom_peer(TableReader& reader, DicomPeer& peer) {
  reader.parsed("address", peer.address,
                R"("HOST:PORT" with a name or an IPv4 address, in at most 63 characters)",
                parse_dicom_address);
  constexpr std::string_view titles = "an AE title: 1 to 16 ASCII characters, without a backslash";
  reader.parsed(required("called_ae"), peer.called_ae, titles, parse_ae_title);
  reader.parsed("calling_ae", peer.calling_ae, titles, parse_ae_title);
  reader.boolean("tls", peer.has_tls);
  if (!peer.has_tls) refuse_keys(reader, {"ca_file", "certificate_file"}, "only with tls = true");
  refuse_keys(reader,
              {"url", "user", "password_file", "token_file", "token_url", "client_id",
               "client_secret_file", "scope", "proxy"},
              "only for DICOMweb, and not with `address`");
}

void read_access(TableReader& reader, PacsAccess& access) {
  reader.has("address") ? read_dicom_peer(reader, access.dicom.emplace())
                        : read_web_access(reader, access);
  reader.file("ca_file", access.ca_file, FileKind::readable);
  reader.file("certificate_file", access.certificate_file, FileKind::readable);
  reader.file("certificate_key_file", access.certificate_key_file, FileKind::secret);
  require_together(reader, "certificate_file", "certificate_key_file");
  reader.duration("timeout", access.timeout, 100_ms, 2_min);
}

void read_hospital_policy(TableReader& reader, imaging::HospitalPolicy& policy) {
  const auto label = [](std::string_view text) {
    const bool is_fit = !text.empty() && text.size() <= 128 && !text.ends_with(' ');
    return is_fit ? std::optional(std::string(text)) : std::nullopt;
  };
  constexpr std::string_view labels = "a text of 1 to 128 bytes, without final spaces";
  reader.list<std::string>("issuers", policy.issuers, 1, 32, labels, label);
  reader.list<std::string>("institutions", policy.institutions, 1, 32, labels, label);
  reader.duration("quiet", policy.quiet, 1_s, 30_min);
  policy.quiet_short = std::min(policy.quiet_short, policy.quiet);
  reader.duration("quiet_short", policy.quiet_short, 1_s, policy.quiet);
  reader.boolean("count_captures", policy.counts_captures);
  reader.boolean("report_unrequested", policy.reports_unrequested);
  reader.parsed("unrequested_from", policy.unrequested_from, R"(such as "2026-11-22 18:00")",
                parse_scanner_time);
}

/// Whether one study could fit both. An empty list admits every value.
bool overlap(const imaging::HospitalPolicy& one, const imaging::HospitalPolicy& other) {
  const auto intersect = [](const auto& a, const auto& b) {
    return a.empty() || b.empty() || std::ranges::find_first_of(a, b) != a.end();
  };
  return intersect(one.issuers, other.issuers) && intersect(one.institutions, other.institutions);
}

void read_hospital(TableReader& reader, imaging::Policy& policy, std::set<std::string>& names) {
  imaging::HospitalPolicy hospital;
  if (reader.name(required("name"), hospital.name) && !names.insert(hospital.name).second) {
    reader.problem("name", reader.shown("name"), "each hospital once in the file");
  }
  read_hospital_policy(reader, hospital);
  const auto rival = std::ranges::find_if(
      policy.hospitals, [&](const auto& other) { return overlap(hospital, other); });
  if (rival != policy.hospitals.end()) {
    reader.problem("issuers", reader.shown("issuers"),
                   "issuers or institutions that no study of " + rival->name +
                       " can have: patient and accession numbers repeat between hospitals");
  }
  policy.hospitals.push_back(std::move(hospital));
}

void read_server(TableReader& reader, GatewaySettings& gateway, std::set<std::string>& hospitals) {
  PacsSettings server;
  if (reader.name(required("name"), server.name) &&
      std::ranges::contains(gateway.servers, server.name, &PacsSettings::name)) {
    reader.problem("name", reader.shown("name"), "each PACS once");
  }
  read_access(reader, server.access);
  reader.duration("poll", server.policy.poll, 100_ms, 1_min);
  reader.duration("sweep", server.policy.sweep, 500_ms, 10_min);
  reader.integer<std::uint32_t>("requests_per_second", server.policy.requests_per_second, 4, 200);
  if (bool has_lists = false; reader.boolean("accession_lists", has_lists)) {
    server.policy.has_accession_lists = has_lists;
  }
  reader.tables(required("hospital"), limits::establishments_count,
                [&](TableReader& table) { read_hospital(table, server.policy, hospitals); });
  gateway.servers.push_back(std::move(server));
}

void read_gateway(TableReader& reader, GatewaySettings& gateway) {
  ClientSettings& client = gateway.client;
  reader.name(required("federation"), client.federation);
  reader.name(required("site"), client.site);
  reader.file(required("key_file"), client.key_file, FileKind::secret);
  if (Endpoint listen; reader.listen("http_listen", listen)) gateway.http_listen = listen;
  reader.parsed("log_format", gateway.log_format, R"("text", "json")", [](std::string_view name) {
    return name == "text" || name == "json" ? std::optional(std::string(name)) : std::nullopt;
  });
  std::set<std::string> hospitals;
  reader.tables(required("pacs"), servers_max,
                [&](TableReader& table) { read_server(table, gateway, hospitals); });
  read_centres(reader, client.centres);
  if (!client.site.empty()) check_site(reader, client.site, client.centres);
}

}  // namespace

Result<GatewaySettings> load_gateway(const std::filesystem::path& path) {
  return load_toml(path, read_gateway);
}

Result<std::string> read_pacs_secret(const std::filesystem::path& file) {
  constexpr std::size_t bytes_max = 8192;
  std::string secret(bytes_max + 3, '\0');
  std::ifstream in(file, std::ios::binary);
  in.read(secret.data(), static_cast<std::streamsize>(secret.size()));
  secret.resize(static_cast<std::size_t>(in.gcount()));
  if (secret.ends_with('\n')) secret.pop_back();
  if (secret.ends_with('\r')) secret.pop_back();
  const auto is_control = [](char c) { return static_cast<unsigned char>(c) < ' '; };
  if (secret.empty() || secret.size() > bytes_max || std::ranges::any_of(secret, is_control)) {
    return Error{Errc::bad_configuration,
                 file.string() + ": expected a readable file with one line of 1 to 8192 bytes"};
  }
  return secret;
}

}  // namespace vigie::settings
