#include "config/settings/engine_reader.hpp"

#include <algorithm>
#include <set>

#include "messages/support/text.hpp"
#include "messages/types/limits.hpp"

namespace vigie::settings {
namespace {

constexpr std::size_t finding_rules_max = 256, engine_texts_max = 64;

void read_engine_texts(TableReader& reader, const char* key, std::vector<std::string>& out) {
  reader.list<std::string>(key, out, 0, engine_texts_max, "a text of 1 to 128 bytes",
                           [](std::string_view text) -> std::optional<std::string> {
                             if (text.empty() || text.size() > limits::name_bytes)
                               return std::nullopt;
                             return std::string(text);
                           });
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
    read_engine_texts(reader, key, *values);
    for (const std::string& value : *values) {
      if (seen.insert({code, rule.finding, support::lower_case(value)}).second) continue;
      reader.problem(key, in_quotes(value) + " again", "each value once for a code and finding");
    }
  }
  if (rule.positive.empty() && rule.doubt.empty()) {
    reader.problem("positive", "nothing", "at least one value in positive or doubt");
  }
  if (std::ranges::count(ignored, code, support::lower_case) > 0) {
    reader.problem("code", in_quotes(rule.code), "a code that is not in ignored_codes");
  }
}

}  // namespace

void read_feed_engine(TableReader& reader, FeedSettings& feed) {
  FeedEngine engine;
  reader.text("engine", engine.name, 1, limits::name_bytes);
  reader.text("engine_version", engine.version, 1, limits::name_bytes);
  read_engine_texts(reader, "ignored_codes", engine.ignored_codes);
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

}  // namespace vigie::settings
