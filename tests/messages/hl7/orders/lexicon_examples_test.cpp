// Runs the example of each row of messages/clinical/lexicon.txt through the code that uses the row.
#include <gtest/gtest.h>

#include <algorithm>
#include <sstream>

#include "messages/clinical/laboratory.hpp"
#include "messages/clinical/lexicon.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/reports/report_checks.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/side_words.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7::lexicon_examples {

using clinical::LexiconRow;

struct Example {
  std::string setting, text;  ///< "[setting] text"

  explicit Example(const std::string& written) : text(written) {
    if (!written.starts_with('[')) return;
    setting = written.substr(1, written.find(']') - 1);
    text.erase(0, setting.size() + 3);
  }
  clinical::Patient patient() const {
    if (setting.empty()) return {};
    return {std::stoi(setting.substr(1)), setting[0] == 'F', setting[0] == 'M'};
  }
  clinical::Procedure procedure() const {
    return clinical::completed({text.substr(0, text.find('^')), text.substr(text.find('^') + 1)});
  }
};

std::string hazard_reading(const Example& example, const std::string& expected) {
  std::vector<clinical::Hazard> hazards;
  if (example.setting != "field") {
    hazards = clinical::hazards_mentioned(example.text, example.patient());
  } else if (const auto row =
                 clinical::row_meaning(expected.substr(0, expected.find(' ')) + " hazard", "")) {
    hazards = {clinical::read_hazard(row->kind, example.text)};
  }
  std::ostringstream out;
  for (const clinical::Hazard& hazard : hazards) {
    out << name_of(hazard.kind) << ' ' << name_of(hazard.grade);
    for (const std::string& subject : hazard.subjects) {
      if (expected.ends_with(')')) out << " (" << subject << ')';
    }
  }
  return hazards.empty() ? "nothing" : out.str();
}

std::string report_reading(const std::string& text) {
  const std::size_t cut = text.find(" // ");
  const std::string report = "RÉSULTATS :\n" + text.substr(0, cut) + "\nCONCLUSION :\n" +
                             (cut == text.npos ? "Examen normal." : text.substr(cut + 4));
  if (side_conflict_in(report)) return "sides";
  return finding_under_normal_conclusion(report, {}).empty() ? "quiet" : "finding";
}

std::string correction_reading(const std::string& text) {
  Sealed order;
  order.procedure = "^Scanner du genou^L";
  order.version.side = Side::right;
  order.context = {{"note", text}};
  return contrary_side_in(order) ? "other side" : "quiet";
}

bool is_routine(const Example& example) {
  if (example.setting == "name") return clinical::names_other_analyte(example.text);
  if (example.setting == "value") return clinical::is_analyte_value(example.text);
  if (example.setting == "note") return clinical::is_laboratory_remark(example.text);
  return clinical::names_routine_document(example.text);
}

std::string reading_of(const LexiconRow& row) {
  const Example example(row.example);
  const std::string& text = example.text;
  const clinical::Procedure procedure = example.procedure();
  const auto named = [](std::string label, auto value, const char* otherwise) {
    return label.append(name_of(value).empty() ? otherwise : name_of(value));
  };
  if (row.reading == "routine") return is_routine(example) ? row.reading : "";
  if (row.reading == "related") return clinical::may_measure_hazard(text) ? row.reading : "";
  if (row.meaning.starts_with("report ")) return report_reading(text);
  if (row.meaning.starts_with("correction ")) return correction_reading(text);
  if (row.meaning.starts_with("part:")) {
    const auto expected = clinical::row_meaning("part: " + row.reading, "");
    return expected && expected->parts == procedure.parts ? row.reading : "other parts";
  }
  if (row.meaning == "vascular")
    return have_different_parts(procedure, Example("crâne et cou").procedure())
               ? ""
               : "covers brain and neck";
  if (row.meaning == "modality name")
    return is_modality_name(text, procedure.modality) ? "only a modality" : "";
  if (row.reading.starts_with("modality "))
    return named("modality ",
                 example.setting == "field" ? modality_of_code(text) : procedure.modality,
                 "unknown");
  if (row.reading.starts_with("injection "))
    return named("injection ", procedure.injection, "unknown");
  if (row.reading.starts_with("side "))
    return named("side ",
                 example.setting == "report" ? sides_in_report(text) : side_in_wording(text),
                 "none");
  return hazard_reading(example, row.reading);
}

TEST(LexiconExamples, EachIsReadAsItsRowSays) {
  ASSERT_FALSE(clinical::lexicon().rows().empty());
  for (const LexiconRow& row : clinical::lexicon().rows()) {
    if (row.meaning.starts_with("pathway")) continue;  // run by workflow/protocols_test.cpp
    EXPECT_EQ(reading_of(row), row.reading) << "line " << row.line << ": " << row.example;
  }
}

TEST(LexiconExamples, EachUsesItsRow) {
  for (const LexiconRow& row : clinical::lexicon().rows()) {
    const Example example(row.example);
    if (row.list.is_limit()) {
      EXPECT_TRUE(all_mentions(example.text, example.patient()).at(0).rules.contains(row.line))
          << row.example;
    } else if (example.text.find('^') == std::string::npos) {
      const auto matches = clinical::lexicon().matches(row.list, clinical::tokens_of(example.text));
      EXPECT_GT(std::ranges::count(matches, &row, &clinical::PhraseMatch::row), 0) << row.example;
    }
  }
}

}  // namespace vigie::hl7::lexicon_examples
