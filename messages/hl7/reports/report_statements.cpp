// A section is cut into statements at punctuation and at words such as "mais". In a statement, only
// the words before a negation are affirmed: "fracture sans déplacement" affirms a fracture, and
// "pas de fracture" nothing. A negation continues over the commas of a list.
#include "messages/hl7/reports/report_statements.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <set>
#include <span>

#include "messages/hl7/reports/report_sections.hpp"
#include "messages/hl7/reports/report_words.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/side_words.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace statements {
namespace {

using Words = std::vector<std::string>;

/// Bounds the comparison of each statement with each other.
constexpr std::size_t statements_max = 400;

template <const std::string_view& List>
bool is_in(const std::string& word) {
  static const Words entries = support::split(List, " ");
  return std::ranges::any_of(entries, [&](std::string_view entry) {
    return entry.ends_with('*') ? word.starts_with(entry.substr(0, entry.size() - 1))
                                : word == entry;
  });
}

template <const std::string_view& List>
bool has_any(const Words& words) {
  return std::ranges::any_of(words, is_in<List>);
}

bool is_finding(const std::string& word) { return is_in<lesions>(word) || is_in<signs>(word); }

Words words_in(std::string_view text) { return support::split(capitals(text), " "); }

enum class Meaning : std::uint8_t { normal, unrecognised, excused, sign, lesion };

struct Statement {
  std::string text;
  std::string label;  ///< what stands before the colon of its line
  Meaning meaning = Meaning::normal;
  Side side = Side::none;
  Words affirmed;
  std::set<std::string> stems = {}, lesion_stems = {};
};

/// "Absence de rehaussement", but not "pas de défaut de rehaussement".
bool denies_blood_flow(const Words& words) {
  const auto flow = std::ranges::find_if(words, is_in<blood_flow>);
  return flow != words.end() && flow - words.begin() >= 2 && is_in<negations>(*(flow - 2)) &&
         (*(flow - 1) == "DE" || *(flow - 1) == "D") && !has_any<abnormal>(words);
}

bool is_excused(Meaning meaning, const Words& words) {
  if (meaning < Meaning::sign || has_any<acute>(words)) return false;
  if (std::ranges::count_if(words, is_finding) == 1) {
    if (has_any<superficial>(words) && has_any<bruises>(words) && !has_any<additions>(words))
      return true;
    if (has_any<reductions>(words) && has_any<dislocations>(words)) return true;
  }
  return has_any<not_acute>(words) || (meaning == Meaning::sign && has_any<harmless>(words));
}

/// "Recherche d'embolie négative", but not "ischémie FLAIR négatif".
bool ends_with_denial(const Words& words) {
  return is_in<negative_answers>(words.back()) &&
         (!words.back().starts_with("NEGATI") || std::ranges::count(words, "RECHERCHE") > 0);
}

Meaning meaning_of(const Words& words, const Words& affirmed) {
  if (denies_blood_flow(words)) return Meaning::sign;
  if (affirmed.empty() || ends_with_denial(words)) return Meaning::normal;
  const auto has_pair = [&](auto matches) {
    return std::ranges::adjacent_find(words, matches) != words.end();
  };
  const auto is_unseen = [](const std::string& word, const std::string& next) {
    return (word == "NON" || word == "PAS" || word == "PLUS") && is_in<sightings>(next);
  };
  if (has_pair(is_unseen)) return Meaning::normal;
  if (has_any<lesions>(affirmed)) return Meaning::lesion;
  if (has_any<signs>(affirmed)) return Meaning::sign;
  const auto denies_lesion = [](const std::string& word, const std::string& next) {
    if (word == "NON") return is_finding(next);
    if (word == "PAS") return next == "DE" || next == "D" || is_finding(next);
    return word.starts_with("AUCUN") ||
           (word == "SANS" && (next.starts_with("ANOMALIE") || next.starts_with("PARTICULARITE") ||
                               next.starts_with("LESION")));
  };
  const bool is_normal = has_any<normality>(affirmed) || has_pair(denies_lesion);
  return is_normal ? Meaning::normal : Meaning::unrecognised;
}

Side side_of_lesion(const std::string& text) {
  Words tokens = support::split(text, " ");
  const auto turns_away = [](const std::string& token) {
    return has_any<other_sides>(words_in(token));
  };
  tokens.erase(std::ranges::find_if(tokens, turns_away), tokens.end());
  return sides_in_report(support::join(tokens, " "));
}

Statement statement_of(const std::string& text, const std::string& label, bool is_negated) {
  const Words words = words_in(text);
  Words affirmed;
  for (std::size_t i = 0; !is_negated && i < words.size() && !is_in<negations>(words[i]); ++i) {
    affirmed.push_back(i > 0 && words[i - 1] == "NON" ? "NON-" + words[i] : words[i]);
  }
  Statement out{text, label, meaning_of(words, affirmed), side_of_lesion(text), affirmed};
  if (is_excused(out.meaning, affirmed)) out.meaning = Meaning::excused;
  if (out.side == Side::none) out.side = sides_in_report(label);
  for (const std::string& word : words) {
    if (word.size() < 4 || word.starts_with("DROIT") || word.starts_with("GAUCH")) continue;
    out.stems.insert(word.substr(0, 6));
    if (is_finding(word)) out.lesion_stems.insert(word.substr(0, 6));
  }
  return out;
}

/// Each clause keeps its final punctuation. A decimal comma has no space after it.
Words clauses_of(std::string_view line) {
  Words clauses(1);
  std::string previous;
  for (const std::string& token : support::split(line, " \t")) {
    const std::string word = capitals(token);
    const bool adds_finding = previous == "ET" && (is_finding(word) || word == "DISPARITION");
    const bool names_cause = previous == "RAPPORT" || previous.starts_with("COMPATIBLE");
    if (adds_finding || (is_in<conjunctions>(word) && !names_cause)) clauses.emplace_back();
    previous = word;
    clauses.back() += (clauses.back().empty() ? "" : " ") + token;
    if (token.find_last_of(",.;:!?") == token.size() - 1) clauses.emplace_back();
  }
  std::erase_if(clauses, [](const std::string& clause) { return capitals(clause).empty(); });
  return clauses;
}

/// After "pas de fracture,": "de luxation" and "luxation ni tassement" go on, "luxation" does not.
bool continues_list(std::span<const std::string> rest) {
  const std::string first = words_in(rest.front()).front();
  if (is_in<conjunctions>(first)) return false;
  if (is_in<list_openings>(first)) return true;
  for (const std::string& clause : rest.first(std::min<std::size_t>(rest.size(), 8))) {
    for (const std::string& word : words_in(clause)) {
      if (word == "NI" || word == "OU" || word == "OR") return true;
      if (is_in<negations>(word)) return false;
    }
    if (!clause.ends_with(',')) break;
  }
  return false;
}

/// Two clauses of one sentence: "anévrisme, connu", "atrophie droite avec dilatation".
void relate(Statement& first, Statement& second) {
  const Words& words = second.affirmed;
  if (words.empty()) return;
  const std::string& opening = words[words.size() > 1 && words[0] == "D" ? 1 : 0];
  const bool qualifies = second.meaning == Meaning::unrecognised && is_in<qualifiers>(opening);
  if (second.side == Side::none && (qualifies || opening == "AVEC")) second.side = first.side;
  if (qualifies && !has_any<acute>(first.affirmed) && is_excused(first.meaning, words)) {
    first.meaning = Meaning::excused;
  }
  const bool is_consequence = opening == "AVEC" && second.meaning == Meaning::sign;
  if (is_consequence && has_any<chronic_causes>(first.affirmed)) second.meaning = Meaning::excused;
}

void add_line(std::string_view line, std::vector<Statement>& out) {
  const std::size_t colon = line.find_first_of(":.");
  const bool has_label = colon != line.npos && line[colon] == ':';
  const std::string label(has_label ? support::trim(line.substr(0, colon), " -") : "");
  if (has_label) line.remove_prefix(colon + 1);
  // "Fracture de C2 : instable" states a lesion, and "Fracture : non" does not.
  const Words answer = words_in(line);
  if (answer.size() != 1 || !is_in<negative_answers>(answer[0])) {
    const Statement named = statement_of(label, {}, false);
    if (named.meaning >= Meaning::sign) out.push_back(named);
  }
  const Words clauses = clauses_of(line);
  bool is_negated = false;
  for (std::size_t i = 0; i < clauses.size() && out.size() < statements_max; ++i) {
    is_negated = is_negated && continues_list(std::span(clauses).subspan(i));
    out.push_back(statement_of(clauses[i], label.substr(0, 80), is_negated));
    if (i > 0 && !clauses[i - 1].ends_with('.')) relate(out[out.size() - 2], out.back());
    is_negated =
        clauses[i].ends_with(',') && (is_negated || has_any<negations>(words_in(clauses[i])));
  }
}

std::vector<Statement> statements_of(std::string_view section) {
  std::vector<Statement> out;
  bool is_denied_list = false;
  for (const std::string& line : support::split(section, "\n")) {
    if (is_denied_list && line.starts_with('-') && line.find(':') == std::string::npos) continue;
    is_denied_list = capitals(line) == "ABSENCE DE" || capitals(line) == "PAS DE";
    if (out.size() < statements_max) add_line(line, out);
  }
  return out;
}

/// Without indication and technique, which repeat the order.
struct Parts {
  std::string findings, conclusion;
};

Parts parts_of(std::string_view report) {
  Parts out;
  std::string opening;
  for (const ReportSection& section : sections_of(report)) {
    if (section.code == "18748-4") opening = section.text;
    if (section.code == "59776-5") out.findings += section.text + '\n';
    if (section.code == "19005-8") out.conclusion += section.text + '\n';
  }
  if (out.findings.empty()) out.findings = opening;
  return out;
}

/// `now` is `before`, or only fills its field ("rachis [segment]") with no lesion or size.
bool restates(const Statement& now, const Statement& before) {
  if (now.label != before.label) return false;
  const std::size_t field = before.text.find('[');
  if (field == std::string::npos) return capitals(now.text) == capitals(before.text);
  return now.meaning == Meaning::unrecognised && now.text.find(" mm") == std::string::npos &&
         now.text.starts_with(before.text.substr(0, field));
}

std::ptrdiff_t shared(const std::set<std::string>& one, const std::set<std::string>& other) {
  return std::ranges::count_if(one, [&](const std::string& stem) { return other.contains(stem); });
}

Side opposite_of(Side side) {
  return side == Side::left ? Side::right : side == Side::right ? Side::left : Side::none;
}

/// A report can rightly have findings on each side, so `concluded` is compared with the finding
/// that has most of its words.
/// @param is_only_side The conclusion names no other side, so a finding in other words counts too.
bool has_other_side_in(const Statement& concluded, const std::vector<Statement>& findings,
                       bool is_only_side) {
  const Side opposite = opposite_of(concluded.side);
  if (opposite == Side::none) return false;
  const bool is_normal = concluded.meaning == Meaning::normal;
  std::vector<const Statement*> others;
  std::ptrdiff_t agreeing = -1;
  bool has_sideless_lesion = false;
  for (const Statement& finding : findings) {
    if (is_normal ? finding.meaning > Meaning::unrecognised : finding.meaning == Meaning::normal) {
      continue;
    }
    if (finding.side == opposite) {
      others.push_back(&finding);
    } else if (finding.side != Side::none) {
      agreeing = std::max(agreeing, shared(finding.stems, concluded.stems));
    } else if (finding.meaning >= Meaning::sign) {
      has_sideless_lesion = true;
    }
  }
  return std::ranges::any_of(others, [&](const Statement* other) {
    const std::ptrdiff_t common = shared(other->stems, concluded.stems);
    if (agreeing >= 0) return common > agreeing && shared(other->lesion_stems, concluded.stems) > 0;
    return common > 0 || (!is_normal && !has_sideless_lesion && is_only_side);
  });
}

bool states_finding(const Statement& concluded) {
  const Words words = words_in(concluded.text);
  return concluded.meaning >= Meaning::sign || has_any<developments>(words) ||
         (concluded.meaning == Meaning::unrecognised && !has_any<advice>(words));
}

/// "Pas de fracture. Coxarthrose." is not normal, but denies any fracture.
bool is_denied(const Statement& finding, const std::vector<Statement>& conclusion) {
  const auto denies = [&](const Statement& one) {
    const auto is_covered = [&](const std::string& stem) {
      return finding.stems.contains(stem) || stem == "ABSENC" || stem == "VISIBL";
    };
    return one.affirmed.empty() && one.side == Side::none && !one.lesion_stems.empty() &&
           std::ranges::all_of(one.stems, is_covered);
  };
  const auto repeats = [&](const Statement& one) {
    return one.meaning != Meaning::normal && shared(one.stems, finding.stems) > 0;
  };
  return finding.meaning == Meaning::lesion && std::ranges::any_of(conclusion, denies) &&
         std::ranges::none_of(conclusion, repeats);
}

bool contradicts_normal(const Statement& finding, const Statement& conclusion) {
  if (finding.meaning != Meaning::sign) return finding.meaning == Meaning::lesion;
  return !has_any<incidental>(finding.affirmed) || finding.lesion_stems.size() > 1 ||
         has_any<broad_denials>(words_in(conclusion.text)) ||
         shared(conclusion.stems, finding.stems) > 0;
}

}  // namespace
}  // namespace statements

std::string finding_under_normal_conclusion(std::string_view report,
                                            const std::vector<std::string>& starts) {
  using namespace statements;
  const Parts parts = parts_of(report);
  const std::vector<Statement> concluded = statements_of(parts.conclusion);
  const bool is_normal = !concluded.empty() && concluded.front().meaning == Meaning::normal &&
                         std::ranges::none_of(concluded, states_finding);
  const Statement whole = statement_of(parts.conclusion.substr(0, 1000), {}, true);
  std::string standard;
  const std::string conclusion = capitals(parts.conclusion);
  for (const std::string& start : starts) {
    const Parts begun = parts_of(start);
    if (capitals(begun.conclusion) == conclusion) standard += begun.findings;
  }
  const std::vector<Statement> before = statements_of(standard);
  for (const Statement& finding : statements_of(parts.findings)) {
    if (finding.meaning == Meaning::normal) continue;
    if (!is_normal && !is_denied(finding, concluded)) continue;
    if (before.empty() && !contradicts_normal(finding, whole)) continue;
    const auto has_it = [&](const Statement& old) { return restates(finding, old); };
    if (std::ranges::none_of(before, has_it)) {
      return std::string(support::trim(finding.text, " -,.;"));
    }
  }
  return {};
}

bool has_conflicting_sides(std::string_view report) {
  using namespace statements;
  const Parts parts = parts_of(report);
  const std::vector<Statement> findings = statements_of(parts.findings);
  const Side named = sides_in_report(parts.conclusion);
  return std::ranges::any_of(statements_of(parts.conclusion), [&](const Statement& concluded) {
    return has_other_side_in(concluded, findings, named == concluded.side);
  });
}

bool names_only_opposite_side(std::string_view report, Side ordered) {
  using namespace statements;
  const Side opposite = opposite_of(ordered);
  if (opposite == Side::none) return false;
  const Parts parts = parts_of(report);
  const Side concluded = sides_in_report(parts.conclusion);
  if (concluded == opposite || sides_in_report(report) == opposite) return true;
  if (sides_in_report(parts.findings) != opposite) return false;
  return concluded == Side::none ||
         std::ranges::any_of(statements_of(parts.findings), [&](const Statement& finding) {
           return finding.side == opposite && finding.meaning != Meaning::normal;
         });
}

}  // namespace vigie::hl7
