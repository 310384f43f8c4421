#include "config/settings/oidc_settings.hpp"

#include <algorithm>

#include "config/settings/table_reader.hpp"
#include "config/settings/toml_writer.hpp"

namespace vigie::settings {
namespace {

constexpr std::size_t oidc_url_bytes_max = 512;

/// The host and port of "HOST[:PORT][/PATH]".
std::optional<Endpoint> authority_of(std::string_view rest) {
  const std::string authority(rest.substr(0, rest.find('/')));
  const auto endpoint = parse_connect(authority);
  return endpoint ? endpoint : parse_connect(authority + ":443");
}

std::optional<std::string> parse_https_url(std::string_view url) {
  constexpr std::string_view scheme = "https://";
  const auto is_allowed = [](char c) { return c > ' ' && c < 0x7f && c != '?' && c != '#'; };
  const bool is_good = url.starts_with(scheme) && url.size() <= oidc_url_bytes_max &&
                       std::ranges::all_of(url, is_allowed) &&
                       authority_of(url.substr(scheme.size()));
  return is_good ? std::optional(std::string(url)) : std::nullopt;
}

/// The board's page is its root. Only a board on loopback serves plain HTTP.
std::optional<std::string> parse_redirect_uri(std::string_view url) {
  const bool is_plain = url.starts_with("http://");
  if (!is_plain && !parse_https_url(url)) return std::nullopt;
  const std::string_view rest = url.substr(url.find("//") + 2);
  const auto endpoint = authority_of(rest);
  const bool is_good =
      endpoint && rest.find('/') == rest.size() - 1 && (!is_plain || is_loopback(*endpoint));
  return is_good ? std::optional(std::string(url)) : std::nullopt;
}

void read_oidc_table(TableReader& reader, OidcSettings& oidc) {
  constexpr std::string_view https_url = R"("https://HOST[:PORT][/PATH]")";
  reader.text("name", oidc.name, 1, 64);
  reader.parsed(required("issuer"), oidc.issuer, https_url, parse_https_url);
  reader.parsed("discovery_url", oidc.discovery_url, https_url, parse_https_url);
  reader.text(required("client_id"), oidc.client_id, 1, 256);
  reader.file(required("client_secret_file"), oidc.client_secret_file, FileKind::secret);
  reader.parsed(required("redirect_uri"), oidc.redirect_uri,
                R"(the address of this board with a final slash, "https://HOST[:PORT]/")",
                parse_redirect_uri);
  if (reader.text("scope", oidc.scope, 1, 256) &&
      (' ' + oidc.scope + ' ').find(" openid ") == std::string::npos) {
    reader.problem("scope", reader.shown("scope"), R"(a list of words that includes "openid")");
  }
  reader.text("acr", oidc.acr, 0, 256);
  reader.text("rpps_claim", oidc.rpps_claim, 1, 256);
  reader.file("ca_file", oidc.ca_file, FileKind::readable);
  if (Endpoint proxy; reader.connect("proxy", proxy)) oidc.proxy = text_of(proxy);
  reader.duration("timeout", oidc.timeout, Millis{1000}, Millis{20'000});
}

}  // namespace

void read_oidc(TableReader& reader, std::optional<OidcSettings>& oidc) {
  reader.table("oidc", [&](TableReader& table) { read_oidc_table(table, oidc.emplace()); });
}

void write_oidc(TomlWriter& out, const std::optional<OidcSettings>& oidc) {
  if (!oidc) return;
  out.header("oidc").text("name", oidc->name).text("issuer", oidc->issuer);
  out.text_if("discovery_url", oidc->discovery_url).text("client_id", oidc->client_id);
  out.text("client_secret_file", oidc->client_secret_file.string());
  out.text("redirect_uri", oidc->redirect_uri).text("scope", oidc->scope).text("acr", oidc->acr);
  out.text("rpps_claim", oidc->rpps_claim).text_if("ca_file", oidc->ca_file.string());
  out.text_if("proxy", oidc->proxy).text("timeout", duration_text(oidc->timeout));
}

}  // namespace vigie::settings
