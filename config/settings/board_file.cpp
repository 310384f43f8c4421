#include "config/settings/board_file.hpp"

#include <algorithm>

#include "config/settings/centres.hpp"
#include "config/settings/table_reader.hpp"
#include "config/settings/toml_writer.hpp"
#include "messages/support/text.hpp"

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
  if (reader.has("client_cert") || reader.has("client_key")) {
    reader.file(required("client_cert"), oidc.client_cert, FileKind::readable);
    reader.file(required("client_key"), oidc.client_key, FileKind::secret);
    reader.file("client_secret_file", oidc.client_secret_file, FileKind::secret);
  } else {
    reader.file(required("client_secret_file"), oidc.client_secret_file, FileKind::secret);
  }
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

/// Leaves `oidc` empty if the file has no such table.
void read_oidc(TableReader& reader, std::optional<OidcSettings>& oidc) {
  reader.table("oidc", [&](TableReader& table) { read_oidc_table(table, oidc.emplace()); });
}

/// Writes a table, so it must follow the file's top-level keys.
void write_oidc(TomlWriter& out, const std::optional<OidcSettings>& oidc) {
  if (!oidc) return;
  out.header("oidc").text("name", oidc->name).text("issuer", oidc->issuer);
  out.text_if("discovery_url", oidc->discovery_url).text("client_id", oidc->client_id);
  out.text_if("client_secret_file", oidc->client_secret_file.string());
  out.text_if("client_cert", oidc->client_cert.string());
  out.text_if("client_key", oidc->client_key.string());
  out.text("redirect_uri", oidc->redirect_uri).text("scope", oidc->scope).text("acr", oidc->acr);
  out.text("rpps_claim", oidc->rpps_claim).text_if("ca_file", oidc->ca_file.string());
  out.text_if("proxy", oidc->proxy).text("timeout", duration_text(oidc->timeout));
}

/// "https://HOST[:PORT][/]", returned as browsers send it in Origin.
std::optional<std::string> parse_public_url(std::string_view url) {
  constexpr std::string_view scheme = "https://", default_port = ":443";
  std::string text = support::lower_case(url);
  if (!text.starts_with(scheme)) return std::nullopt;
  text.erase(0, scheme.size());
  if (text.ends_with('/')) text.pop_back();
  auto endpoint = parse_connect(text);
  if (!endpoint) endpoint = parse_connect(text + std::string(default_port));
  if (!endpoint) return std::nullopt;
  std::string origin = std::string(scheme) + text_of(*endpoint);
  if (origin.ends_with(default_port)) origin.resize(origin.size() - default_port.size());
  return origin;
}

/// Only a board on loopback serves plain HTTP.
std::optional<std::string> parse_board_url(std::string_view url) {
  constexpr std::string_view plain = "http://";
  if (!url.starts_with(plain)) return parse_public_url(url);
  if (url.ends_with('/')) url.remove_suffix(1);
  const auto endpoint = parse_connect(url.substr(std::min(plain.size(), url.size())));
  return endpoint && is_loopback(*endpoint) ? std::optional(std::string(url)) : std::nullopt;
}

void read_other_boards(TableReader& table, std::vector<OtherBoard>& boards) {
  for (const std::string& site : table.keys()) {
    table.parsed(site.c_str(), boards.emplace_back(OtherBoard{site, {}}).url,
                 R"("https://HOST" or "https://HOST:PORT", without a path)", parse_board_url);
  }
}

void read_proxy(TableReader& reader, BoardSettings& board) {
  reader.parsed("public_url", board.public_url,
                R"("https://HOST" or "https://HOST:PORT", without a path)", parse_public_url);
  reader.list<Network>("trusted_proxies", board.trusted_proxies, 1, 64,
                       R"(an address or a network, such as "127.0.0.1" or "10.8.4.0/24")",
                       parse_network);
  if (reader.has("public_url") && !reader.has("trusted_proxies")) {
    reader.problem(
        "trusted_proxies", "nothing",
        "the proxy's address: public_url is set, and all users would share one login limit");
  }
}

void read_board(TableReader& reader, BoardSettings& board) {
  reader.name(required("federation"), board.federation);
  reader.name(required("site"), board.site);
  reader.listen(required("listen"), board.listen);
  const bool has_certificate = reader.file("certificate", board.certificate, FileKind::readable);
  const bool has_key = reader.file("private_key", board.private_key, FileKind::secret);
  if (has_certificate != has_key) {
    reader.problem(has_key ? "certificate" : "private_key", "nothing", "both, or neither");
  }
  if (!reader.has("certificate") && !board.listen.host.empty() && !is_loopback(board.listen)) {
    reader.problem("certificate", "nothing",
                   "a certificate: without one a board listens on loopback only");
  }
  read_proxy(reader, board);
  reader.path(required("data"), board.data);
  reader.file("key_file", board.key_file, FileKind::secret);
  reader.parsed("log_format", board.log_format, R"("text", "json")", [](std::string_view name) {
    return name == "text" || name == "json" ? std::optional(std::string(name)) : std::nullopt;
  });
  reader.duration("lock_after", board.lock_after, Millis{60'000}, Millis{12 * 3'600'000});
  reader.duration("login_lasts", board.login_lasts, Millis{600'000}, Millis{24 * 3'600'000});
  reader.table("other_boards",
               [&](TableReader& table) { read_other_boards(table, board.other_boards); });
  read_oidc(reader, board.oidc);
  read_centres(reader, board.centres);
  if (!board.site.empty()) check_site(reader, board.site, board.centres);
}

}  // namespace

Result<BoardSettings> load_board(const std::filesystem::path& path) {
  return load_toml(path, read_board);
}

std::string write_board(const BoardSettings& board) {
  TomlWriter out;
  out.comment("The web board of " + board.site + ". Pass this file to `vigie-board`.");
  out.text("federation", board.federation).text("site", board.site);
  out.text("listen", text_of(board.listen));
  out.text_if("certificate", board.certificate.string());
  out.text_if("private_key", board.private_key.string());
  out.text_if("public_url", board.public_url);
  std::vector<std::string> proxies;
  for (const Network& proxy : board.trusted_proxies) proxies.push_back(text_of(proxy));
  out.list_if("trusted_proxies", proxies);
  out.text("data", board.data.string(), "users' encrypted keys and drafts; mode 0700");
  out.text_if("key_file", board.key_file.string());
  if (board.log_format != "text") out.text("log_format", board.log_format);
  std::vector<std::string> others;
  for (const auto& [site, url] : board.other_boards)
    others.push_back(site + " = " + in_quotes(url));
  if (!others.empty()) out.table("other_boards", support::join(others, ", "));
  write_oidc(out, board.oidc);
  write_centres(out, board.centres);
  return out.str();
}

}  // namespace vigie::settings
