// `vigie lexicon`: shows what Vigie reads in a sentence, and the rows that decided it.
#include <fmt/format.h>

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "messages/clinical/grading.hpp"
#include "messages/hl7/terms/side_words.hpp"
#include "messages/types/base/utf8.hpp"
#include "nodes/vigie/common/options.hpp"

namespace vigie::cli {
namespace {

struct LexiconFlags {
  std::string text, sex;
  int age = -1;
};

Json matched_row(const clinical::LexiconRow& row, const std::string& text,
                 const char* stance = "") {
  return {{"text", text},
          {"meaning", row.meaning},
          {"stance", stance},
          {"threshold", row.threshold},
          {"line", row.line}};
}

Json matched_rows(const std::string& text) {
  constexpr const char* stances[] = {"affirmed", "doubted", "unanswered", "denied"};
  Json rows = Json::array();
  for (const clinical::Term& term : clinical::analysed(text)) {
    if (term.row == nullptr ||
        term.is(clinical::Sense::filler, clinical::Sense::pause, clinical::Sense::stop))
      continue;
    rows.push_back(matched_row(*term.row, text.substr(term.begin, term.end - term.begin),
                               term.has_kind() ? stances[static_cast<int>(term.stance)] : ""));
  }
  const std::vector<clinical::Token> tokens = clinical::tokens_of(text);
  for (const std::string_view list : {"modality", "part", "contrast", "side", "short side",
                                      "no side", "report lesion", "report sign"}) {
    for (const auto& [row, length, at] :
         clinical::lexicon().matches(clinical::ListName(list), tokens)) {
      // Every "et", "pas" and "d'" would be listed.
      if (row->name.starts_with("with") || tokens[at].after == '\'') continue;
      rows.push_back(matched_row(
          *row, text.substr(tokens[at].begin, tokens[at + length - 1].end - tokens[at].begin)));
    }
  }
  return rows;
}

Json explained_hazard(const clinical::Hazard& hazard) {
  Json rules = Json::array();
  for (const clinical::LexiconRow& row : clinical::lexicon().rows()) {
    if (hazard.rules.contains(row.line)) rules.push_back(matched_row(row, hazard.text));
  }
  return {{"kind", name_of(hazard.kind)},
          {"grade", name_of(hazard.grade)},
          {"text", hazard.text},
          {"rules", rules}};
}

Json sentence_reading(const LexiconFlags& flags) {
  Json hazards = Json::array();
  for (const auto& hazard :
       clinical::all_mentions(flags.text, {flags.age, flags.sex == "F", flags.sex == "M"}))
    hazards.push_back(explained_hazard(hazard));
  const clinical::Procedure procedure = clinical::completed({flags.text, flags.text});
  return {{"hazards", hazards},
          {"modality", name_of(procedure.modality)},
          {"region", name_of(procedure.region)},
          {"side", name_of(hl7::side_in_wording(flags.text))},
          {"injection", name_of(procedure.injection)},
          {"rows", matched_rows(flags.text)}};
}

void print_reading(const Json& reading) {
  std::vector<std::vector<std::string>> table = {
      {"TEXT", "MEANING", "STANCE", "THRESHOLD", "LINE"}};
  const auto add_rows = [&](const Json& rows) {
    for (const Json& row : rows) {
      table.push_back({row.value("text", ""), row.value("meaning", ""), row.value("stance", ""),
                       row.value("threshold", ""), row["line"].dump()});
    }
  };
  add_rows(reading["rows"]);
  if (reading["hazards"].empty())
    print_line("no hazard recognised; unknown words may still state one");
  for (const Json& hazard : reading["hazards"]) {
    print_line(fmt::format("{} {}: {}", hazard.value("kind", ""), hazard.value("grade", ""),
                           hazard.value("text", "")));
    add_rows(hazard["rules"]);
  }
  const bool is_label = reading["hazards"].empty() || !reading.value("modality", "").empty();
  for (const char* key : {"modality", "region", "side", "injection"}) {
    if (const std::string value = reading[key]; is_label && !value.empty())
      print_line(fmt::format("as a procedure's label, {}: {}", key, value));
  }
  if (table.size() > 1) print_table(table);
}

int explain_sentence(const Globals& globals, const LexiconFlags& flags) {
  if (!is_utf8(flags.text)) return complain(bad_value("the sentence is not UTF-8"));
  (globals.json ? print_json : print_reading)(sentence_reading(flags));
  return Exit::ok;
}

}  // namespace

void add_lexicon(CLI::App& app, Globals& globals, int& code) {
  auto* subcommand =
      app.add_subcommand("lexicon",
                         "show what Vigie reads in a clinical sentence, and why\nNeeds no "
                         "node. Line numbers are those of messages/clinical/lexicon.txt.");
  auto* flags = set_handler(*subcommand, globals, code, explain_sentence);
  add_required(*subcommand, "sentence", flags->text,
               "free text of an order, or a procedure's label");
  subcommand->add_option("--age", flags->age, "in years (default: an adult)")
      ->check(CLI::Range(0, 130));
  subcommand->add_option("--sex", flags->sex, "(default: unknown)")
      ->check(CLI::IsMember({"F", "M"}));
}

}  // namespace vigie::cli
