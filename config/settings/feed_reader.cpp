#include "config/settings/feed_reader.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <utility>

#include "config/settings/directory_tables.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::settings {
namespace {

constexpr std::size_t finding_rules_max = 256, engine_texts_max = 64;

bool is_short(std::string_view text) { return !text.empty() && text.size() <= limits::name_bytes; }

void read_codes(TableReader& reader, const char* key, std::vector<std::string>& out) {
  reader.list(key, out, 0, engine_texts_max, "a text of 1 to 128 bytes", text_if(is_short));
}

/// @param seen The code, finding and value of every earlier rule: each has one meaning.
void read_finding_rule(TableReader& reader, const std::vector<std::string>& ignored,
                       FindingRule& rule, std::set<std::vector<std::string>>& seen) {
  reader.text(required("code"), rule.code, 1, limits::name_bytes);
  reader.text(required("finding"), rule.finding, 1, limits::name_bytes);
  const std::string code = support::lower_case(rule.code);
  for (const auto& [key, values] :
       {std::pair{"positive", &rule.positive}, std::pair{"doubt", &rule.doubt},
        std::pair{"negative", &rule.negative}}) {
    read_codes(reader, key, *values);
    for (const std::string& value : *values) {
      if (seen.insert({code, rule.finding, support::lower_case(value)}).second) continue;
      reader.problem(key, in_quotes(value) + " again", "each value once for a code and finding");
    }
  }
  if (rule.positive.empty() && rule.doubt.empty()) {
    reader.problem("positive", "nothing", "at least one value in positive or doubt");
  }
  if (std::ranges::contains(ignored, code, support::lower_case)) {
    reader.problem("code", in_quotes(rule.code), "a code that is not in ignored_codes");
  }
}

constexpr std::array<std::string_view, 4> band_names = {"always", "day", "evening", "night"};
constexpr std::array<std::string_view, 5> charsets = {"UNICODE UTF-8", "8859/15", "8859/1", "ASCII",
                                                      "windows-1252"};
constexpr std::array<std::string_view, 11> versions = {"2.1",   "2.2", "2.3", "2.3.1", "2.4", "2.5",
                                                       "2.5.1", "2.6", "2.7", "2.7.1", "2.8"};

auto text_among(const auto& values) {
  return text_if([&values](std::string_view text) { return std::ranges::contains(values, text); });
}

template <std::size_t N>
bool one_of(TableReader& reader, Key key, std::string& out,
            const std::array<std::string_view, N>& values) {
  std::string allowed;
  for (const auto value : values) allowed += (allowed.empty() ? "" : ", ") + in_quotes(value);
  return reader.parsed(key, out, allowed, text_among(values));
}

// Struct_IdNat is "1" and the FINESS number.
std::string_view finess_of(std::string_view text) {
  if (is_finess(text)) return text;
  if (text.size() == 10 && text[0] == '1' && is_finess(text.substr(1))) return text.substr(1);
  return {};
}

void read_connection(TableReader& reader, FeedSettings& feed) {
  reader.listen(required("listen"), feed.listen);
  reader.list<Network>("allow_from", feed.allow_from, 1, 64,
                       "a network such as \"10.8.4.0/24\" or \"2001:db8:4::/48\", or one address",
                       parse_network);
  reader.choice(
      "transport", feed.transport,
      {{"loopback", Transport::loopback}, {"tls", Transport::tls}, {"vpn", Transport::vpn}});
  reader.file("client_ca", feed.client_ca, FileKind::readable);
  reader.file("server_cert", feed.server_cert, FileKind::readable);
  reader.file("server_key", feed.server_key, FileKind::secret);
  reader.file("client_cert", feed.client_cert, FileKind::readable);
  reader.file("client_key", feed.client_key, FileKind::secret);
  ResultsAddress results;
  if (reader.parsed("results", results, "\"mllp://HOST:PORT\" or \"mllps://HOST:PORT\"",
                    parse_results)) {
    feed.results = results;
  }
}

// Design D10: MLLP is the one plain door, and never open to a network that nobody vouches for.
void check_transport(const TableReader& reader, const FeedSettings& feed) {
  const bool plain = feed.transport == Transport::loopback;
  if (is_any_address(feed.listen)) {
    reader.problem("listen", reader.shown("listen"),
                   "one address of this machine: 0.0.0.0 and [::] are refused for MLLP");
  } else if (plain && !feed.listen.host.empty() && !is_loopback(feed.listen)) {
    reader.problem(
        "listen", reader.shown("listen") + " without encryption",
        "an address in 127.0.0.0/8 or [::1], or transport = \"tls\", or transport = \"vpn\" where "
        "the network encrypts");
  }
  if (feed.transport == Transport::tls) {
    for (const char* key : {"client_ca", "server_cert", "server_key"}) {
      if (!reader.has(key)) reader.problem(key, "nothing", "a file: transport = \"tls\" needs it");
    }
  }
  if (!plain && !reader.has("allow_from")) {
    reader.problem("allow_from", "nothing",
                   "the hospital's networks: transport \"tls\" and \"vpn\" need them");
  }
  if (feed.results && !feed.results->tls && feed.transport != Transport::vpn &&
      !is_loopback(feed.results->endpoint)) {
    reader.problem(
        "results", reader.shown("results") + " without encryption",
        "mllps://, a loopback address, or transport = \"vpn\" where the network encrypts");
  }
}

void check_certificates(const TableReader& reader) {
  for (const auto& [key, other] :
       {std::pair{"client_cert", "client_key"}, std::pair{"client_key", "client_cert"}}) {
    if (reader.has(other) && !reader.has(key)) {
      reader.problem(key, "nothing", std::string("a file: ") + other + " is given, and needs it");
    }
  }
}

void read_dialect(TableReader& reader, FeedSettings& feed) {
  reader.choice(
      "profile", feed.profile,
      {{"swf", FeedProfile::swf}, {"tlr", FeedProfile::tlr}, {"custom", FeedProfile::custom}});
  reader.choice("key", feed.key, {{"placer", FeedKey::placer}, {"accession", FeedKey::accession}});
  reader.boolean("accession_in_obr3", feed.accession_in_obr3);
  read_codes(reader, "administrative_codes", feed.administrative_codes);
  read_codes(reader, "analyte_codes", feed.analyte_codes);
  reader.text("authority", feed.authority, 0, limits::name_bytes);
  one_of(reader, "charset", feed.charset, charsets);
  one_of(reader, "version", feed.version, versions);
  reader.choice("text", feed.text, {{"ft", FeedText::ft}, {"tx", FeedText::tx}});
  reader.choice("ack", feed.ack, {{"aa", FeedAck::aa}, {"ca", FeedAck::ca}});
  reader.boolean("preliminary", feed.preliminary);
  reader.boolean("sections", feed.sections);
  reader.choice("addendum", feed.addendum,
                {{"whole", FeedAddendum::whole}, {"append", FeedAddendum::append}});
  reader.boolean("cda", feed.cda);
  reader.choice("cda_format", feed.cda_format,
                {{"text", FeedCdaFormat::text}, {"pdf", FeedCdaFormat::pdf}});
  if (feed.cda_format == FeedCdaFormat::pdf && !feed.cda) {
    reader.problem("cda", reader.shown("cda"), "true: cda_format = \"pdf\" needs it");
  }
  reader.choice("protocol_ack", feed.protocol_ack,
                {{"none", FeedProtocolAck::none}, {"client", FeedProtocolAck::client}});
  reader.choice("refusal", feed.refusal,
                {{"message", FeedRefusal::message}, {"ae", FeedRefusal::ae}});
  reader.choice("unknown_status", feed.unknown_status,
                {{"list", FeedUnknownStatus::list},
                 {"request", FeedUnknownStatus::request},
                 {"refuse", FeedUnknownStatus::refuse}});
  reader.text("callback_phone", feed.callback_phone, 0, limits::name_bytes);
  reader.text("platform", feed.platform, 0, limits::name_bytes);
  reader.parsed("silent_after", feed.silent_after,
                "\"BAND: TIME, ...\", BAND always, day, evening or night, TIME 1 min to 168 h",
                parse_silence);
}

void read_identifiers(TableReader& reader, FeedSettings& feed) {
  std::set<std::string> seen;
  for (const std::string& name : reader.keys()) {
    std::vector<std::string> texts;
    reader.list(name.c_str(), texts, 1, 32, "a text of 1 to 128 bytes", text_if(is_short));
    if (!std::ranges::contains(feed.establishments, name)) {
      reader.problem(name, in_quotes(name), "an establishment of this feed");
    }
    FeedIdentifiers found{name, {}, {}};
    for (const std::string& text : texts) {
      const std::string_view finess = finess_of(text);
      const std::string id(finess.empty() ? std::string_view(text) : finess);
      if (!seen.insert(id).second) {
        reader.problem(name, in_quotes(text) + " again", "each identifier once in a feed");
      }
      (finess.empty() ? found.aliases : found.finess).push_back(id);
    }
    feed.identifiers.push_back(std::move(found));
  }
}

void read_procedure(TableReader& reader, FeedProcedure& procedure) {
  reader.text(required("code"), procedure.code, 1, limits::name_bytes);
  reader.parsed("modality", procedure.modality, "CT, MR, CR, DX, US, XA, NM, PT, MG, OT",
                [](std::string_view text) -> std::optional<Modality> {
                  const Modality found = modality_of(text);
                  if (found == Modality::unknown) return std::nullopt;
                  return found;
                });
  reader.parsed("region", procedure.region, regions_allowed, known_region);
  reader.choice(
      "side", procedure.side,
      {{"none", Side::none}, {"left", Side::left}, {"right", Side::right}, {"both", Side::both}});
  reader.text("pathway", procedure.pathway, 0, limits::name_bytes);
}

/// Sets `feed.engine` if the table has the key `engine`.
void read_feed_engine(TableReader& reader, FeedSettings& feed) {
  FeedEngine engine;
  reader.text("engine", engine.name, 1, limits::name_bytes);
  reader.text("engine_version", engine.version, 1, limits::name_bytes);
  read_codes(reader, "ignored_codes", engine.ignored_codes);
  std::set<std::vector<std::string>> seen;
  reader.tables("finding", finding_rules_max, [&](TableReader& table) {
    read_finding_rule(table, engine.ignored_codes, engine.findings.emplace_back(), seen);
  });
  if (!reader.has("engine")) {
    for (const char* key : {"engine_version", "ignored_codes", "finding"}) {
      if (reader.has(key))
        reader.problem("engine", "nothing", std::string("a name: ") + key + " needs it");
    }
    return;
  }
  if (engine.findings.empty()) {
    reader.problem("finding", "nothing", "at least one [[feed.finding]]: engine needs them");
  }
  if (feed.results) {
    reader.problem("results", reader.shown("results"), "no address: an engine is sent no reports");
  }
  feed.engine = std::move(engine);
}

}  // namespace

void write_engine_keys(TomlWriter& out, const FeedEngine& engine) {
  out.text("engine", engine.name).text("engine_version", engine.version);
  out.list_if("ignored_codes", engine.ignored_codes);
}

void write_finding_rules(TomlWriter& out, const FeedEngine& engine) {
  for (const FindingRule& rule : engine.findings) {
    out.item("feed.finding").text("code", rule.code).text("finding", rule.finding);
    out.list_if("positive", rule.positive).list_if("doubt", rule.doubt);
    out.list_if("negative", rule.negative);
  }
}

void read_feed(TableReader& reader, const std::vector<std::string>& sites, FeedSettings& feed) {
  reader.name(required("name"), feed.name);
  reader.list(required("establishments"), feed.establishments, 1, 64,
              "a name of the directory (1 to 32 characters of a-z, 0-9 and -)", text_if(is_name));
  reader.boolean("trial", feed.trial);
  read_connection(reader, feed);
  check_transport(reader, feed);
  check_certificates(reader);
  reader.list("doors", feed.doors, 1, 16, "this site or one of its peers", text_among(sites));
  read_dialect(reader, feed);
  reader.table("identifiers", [&](TableReader& table) { read_identifiers(table, feed); });
  reader.tables("procedure", 1024,
                [&](TableReader& table) { read_procedure(table, feed.procedures.emplace_back()); });
  read_feed_engine(reader, feed);
}

std::optional<std::vector<SilenceRule>> parse_silence(std::string_view text) {
  std::vector<SilenceRule> rules;
  while (!text.empty()) {
    const auto comma = text.find(',');
    const std::string_view part = text.substr(0, comma);
    text = comma == std::string_view::npos ? std::string_view{} : text.substr(comma + 1);
    const auto colon = part.find(':');
    if (colon == std::string_view::npos) return std::nullopt;
    const auto band =
        std::find(band_names.begin(), band_names.end(), support::trim(part.substr(0, colon), " "));
    const auto after = parse_duration(support::trim(part.substr(colon + 1), " "));
    if (band == band_names.end() || !after || *after < 1_min || *after > 168_h) {
      return std::nullopt;
    }
    rules.push_back({static_cast<Band>(band - band_names.begin()), *after});
  }
  return rules;
}

std::string silence_text(const std::vector<SilenceRule>& rules) {
  std::string text;
  for (const SilenceRule& rule : rules) {
    if (!text.empty()) text += ", ";
    text += band_names[static_cast<std::size_t>(rule.band)];
    text += ": " + duration_text(rule.after);
  }
  return text;
}

std::optional<ResultsAddress> parse_results(std::string_view text) {
  constexpr std::string_view plain = "mllp://";
  constexpr std::string_view tls = "mllps://";
  const bool is_tls = text.starts_with(tls);
  if (!is_tls && !text.starts_with(plain)) return std::nullopt;
  const auto endpoint = parse_connect(text.substr(is_tls ? tls.size() : plain.size()));
  if (!endpoint) return std::nullopt;
  return ResultsAddress{is_tls, *endpoint};
}

std::string results_text(const ResultsAddress& results) {
  return (results.tls ? "mllps://" : "mllp://") + text_of(results.endpoint);
}

}  // namespace vigie::settings
