// The side check knows no anatomy. Each side word is described by the stems of the words around it.
// A report can rightly have findings on both sides, so a side in the conclusion is questioned only
// if a passage of the findings about the other side resembles it more than any about its own.
#include "messages/hl7/reports/report_checks.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "messages/clinical/lexicon.hpp"
#include "messages/hl7/reports/report_sections.hpp"
#include "messages/hl7/reports/report_statements.hpp"
#include "messages/hl7/reports/split_report.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/side_words.hpp"

namespace vigie::hl7 {
namespace statements {
namespace {

using clinical::has_phrase;
using clinical::normalised;
using clinical::Token;
using Statements = std::vector<Statement>;
using Stems = std::vector<std::uint64_t>;  ///< one byte for each letter, to compare quickly

/// Appends the first five letters of each significant word, once, until there are `count_max`.
Stems stems_of(std::span<const Token> words, Stems out = {}, std::size_t count_max = 24) {
  for (const Token& word : words) {
    if (word.text.size() < 4 || clinical::is_listed("report filler", word.text)) continue;
    std::uint64_t stem = 0;
    for (const char c : word.text.substr(0, 5)) stem = stem << 8 | static_cast<std::uint8_t>(c);
    if (out.size() < count_max && !std::ranges::contains(out, stem)) out.push_back(stem);
  }
  return out;
}

std::ptrdiff_t shared(const Stems& one, const Stems& other) {
  return std::ranges::count_if(
      one, [&](std::uint64_t stem) { return std::ranges::contains(other, stem); });
}

Side opposite_of(Side side) {
  return side == Side::left ? Side::right : side == Side::right ? Side::left : Side::none;
}

/// What a passage says of its side. A consequence is a displacement or a symptom.
enum class Claim : std::uint8_t { finding, normal, denial, consequence };

/// A side word, or a clause without one, which takes the last side of its line or heading.
struct Mention {
  Side side = Side::none;
  Stems stems = {};
  std::string passage = {};  ///< empty: the side is a guess, which can only confirm
  Claim claim = Claim::finding;
  Meaning meaning = Meaning::normal;
  bool is_secondary = false;  ///< its clause begins with "avec"
  int hidden_stems = 0;       ///< an acronym such as "LID" stands for words that may match
};

/// @param at The side word's index in the clause.
Claim claim_of(const Statement& clause, std::size_t at) {
  const auto before = std::span(clause.words).first(at);
  if (has_phrase("report consequence", before)) return Claim::consequence;
  if (clause.meaning != Meaning::normal) return Claim::finding;
  const bool is_denied = clause.affirmed.empty() || has_phrase("report negation", before);
  return is_denied ? Claim::denial : Claim::normal;
}

/// The clause around its word `at`.
std::string passage_of(const Statement& clause, std::size_t at) {
  const Words& words = clause.words;
  const std::size_t first = at - std::min<std::size_t>(at, 12), last = at + 6;
  const bool is_cut = last + 1 < words.size();
  const auto text = clause.text.substr(words[first].begin - words[0].begin,
                                       is_cut ? words[last].end - words[first].begin : ~0UL);
  return (first > 0 ? "…" : "") + std::string(text) + (is_cut ? "…" : "");
}

/// Adds a mention for each of `sides` that is in the clause, and removes those from `sides`.
/// @param pending The sentence's stems since its last side word.
/// @param previous Those before that side word.
void add_stated(const Statement& clause, std::span<const SideWord>& sides, Stems& pending,
                Stems& previous, std::vector<Mention>& out) {
  constexpr std::size_t before_max = 8, after_max = 4;
  const std::span words(clause.words);
  std::size_t rest = 0;
  for (std::size_t i = 0; i < words.size() && out.size() < statements_max; ++i) {
    if (sides.empty() || sides.front().begin >= words[i].end) {
      pending = stems_of(words.subspan(i, 1), std::move(pending));
      if (pending.size() > before_max) pending.erase(pending.begin());
      continue;
    }
    // "Contusion frontale droite et temporale gauche" leaves out the second "contusion".
    if (pending.size() < std::min<std::size_t>(previous.size(), 2)) {
      pending.insert(pending.begin(), previous.begin(), previous.end() - std::ssize(pending));
    }
    const bool is_acronym = clinical::is_listed("side acronym", words[i].text);
    previous = std::exchange(pending, {});
    out.push_back({sides.front().side, previous, passage_of(clause, i), claim_of(clause, i),
                   clause.meaning, words[0].text == "AVEC", is_acronym ? 2 : 0});
    sides = sides.subspan(1);
    rest = i + 1;
  }
  if (rest == 0) return;
  Stems& stems = out.back().stems;
  const auto after = words.subspan(rest);
  stems = stems_of(after.first(clinical::find_phrase("report negation", after)), stems,
                   stems.size() + after_max);
  pending.clear();
}

std::vector<Mention> mentions_in(std::string_view section) {
  const std::vector<SideWord> all = side_words_in(section);
  std::span sides(all);
  std::vector<Mention> out;
  Mention heading, last;
  Stems pending, previous;
  for (const Statement& clause : statements_of(section)) {
    const std::size_t count = out.size();
    add_stated(clause, sides, pending, previous, out);
    if (out.size() == count) {
      out.push_back({last.side, stems_of(clause.words, last.stems),
                     last.passage.empty() ? "" : last.passage + " : " + passage_of(clause, 0),
                     claim_of(clause, 0), clause.meaning, clause.words[0].text == "AVEC"});
    } else if (out.back().claim != Claim::consequence) {
      last = out.back();
      // "Rein droit :" and "À droite," say nothing by themselves.
      const bool introduces = clause.is_label || (clause.ending == ',' && last.stems.empty());
      if (!introduces || clause.meaning == Meaning::normal) last.passage.clear();
      if (introduces && clause.meaning < Meaning::sign) out.back().claim = Claim::normal;
    }
    if (clause.ending == '.' || clause.line_breaks > 0) pending = previous = {};
    if (clause.line_breaks == 0) continue;
    if (clause.is_label || clause.line_breaks > 1) {
      heading = clause.is_label && last.passage != heading.passage ? last : Mention{};
    }
    last = heading;
  }
  return out;
}

bool is_comparable(Claim one, Claim other) {
  const auto is_negative = [](Claim it) { return it == Claim::normal || it == Claim::denial; };
  return one == other || (is_negative(one) && is_negative(other));
}

/// The most stems that `stated` shares with a finding on its own side; -1: there is none.
std::ptrdiff_t support_for(const Mention& stated, const std::vector<Mention>& findings) {
  std::ptrdiff_t best = -1;
  for (const Mention& found : findings) {
    if (found.side != stated.side && found.side != Side::both) continue;
    const std::ptrdiff_t common = shared(found.stems, stated.stems) + found.hidden_stems;
    if (is_comparable(found.claim, stated.claim) || stated.claim != Claim::finding) {
      best = std::max(best, common);
    } else if (found.claim != Claim::denial) {
      best = std::max(best, common - 1);
    }
  }
  return best;
}

/// `stated` may be about a lesion that has no side in the findings, and not about `other`.
bool has_sideless_source(const Mention& stated, const Mention& other,
                         const std::vector<Mention>& findings) {
  return std::ranges::any_of(findings, [&](const Mention& found) {
    if (!found.passage.empty() || found.is_secondary || found.meaning < Meaning::sign) return false;
    return (found.side == Side::none && &found < &other) ||
           (other.meaning < Meaning::sign && shared(found.stems, stated.stems) > 0);
  });
}

/// The finding on the other side that `stated` most probably sums up, or nullptr.
const Mention* contradiction_of(const Mention& stated, const std::vector<Mention>& findings,
                                const std::vector<Mention>& conclusion) {
  const Side opposite = opposite_of(stated.side);
  if (opposite == Side::none || stated.passage.empty()) return nullptr;
  const auto is_opposite = [&](const Mention& one) {
    return one.side == opposite && !one.passage.empty() &&
           (is_comparable(one.claim, stated.claim) || stated.claim == Claim::normal);
  };
  const Mention* best = nullptr;
  std::ptrdiff_t most = support_for(stated, findings);
  for (const Mention& found : findings) {
    const std::ptrdiff_t common = is_opposite(found) ? shared(found.stems, stated.stems) : -1;
    if (common <= most) continue;
    most = common;
    best = &found;
  }
  if (best == nullptr) return nullptr;
  const auto summarises_it = [&](const Mention& one) {
    return is_opposite(one) &&
           (!is_comparable(best->claim, stated.claim) || shared(one.stems, best->stems) >= most);
  };
  if (std::ranges::any_of(conclusion, summarises_it)) return nullptr;
  if (most > 0) return best;
  const bool is_reworded = stated.claim == Claim::finding && !stated.is_secondary &&
                           !has_sideless_source(stated, *best, findings);
  return is_reworded ? best : nullptr;
}

/// Without the labels that state no lesion: "Foie :".
Statements assertions_in(std::string_view section) {
  Statements out = statements_of(section);
  std::erase_if(out, [](const auto& one) { return one.is_label && one.meaning < Meaning::sign; });
  return out;
}

/// `now` is `before`, or only fills its field ("rachis [segment]") with no lesion or size.
bool restates(const Statement& now, const Statement& before) {
  if (now.label != before.label) return false;
  const std::size_t field = before.words[0].before == '[' ? 0 : before.text.find('[');
  if (field == std::string::npos) {
    return std::ranges::equal(now.words, before.words, {}, &Token::text, &Token::text);
  }
  return now.meaning == Meaning::unrecognised &&
         !std::ranges::contains(now.words, "MM", &Token::text) &&
         now.text.starts_with(before.text.substr(0, field));
}

bool states_finding(const Statement& concluded) {
  return concluded.meaning >= Meaning::sign || has_phrase("report comparison", concluded.words) ||
         (concluded.meaning == Meaning::unrecognised &&
          !has_phrase("report advice", concluded.words));
}

/// "Stéatose sans lésion focale": a subject taken from the findings, then a limited denial.
bool names_diagnosis(const Statement& concluded, const Statements& findings) {
  const Stems subject = stems_of(concluded.affirmed);
  if (subject.empty() || concluded.words.size() <= concluded.affirmed.size() + 2 ||
      has_phrase("report normal", concluded.affirmed) ||
      modality_of_code(concluded.words[0].text) != Modality::unknown) {
    return false;
  }
  return std::ranges::any_of(findings, [&](const Statement& found) {
    const Stems stems = stems_of(found.affirmed);
    if (found.meaning == Meaning::normal || stems.empty()) return false;
    const bool is_whole = found.meaning < Meaning::sign && stems[0] == subject[0];
    return shared(stems, subject) >= (is_whole ? std::min(std::ssize(subject), 2L) : 3);
  });
}

/// "Pas de fracture. Coxarthrose." is not normal, but denies any fracture.
bool is_denied(const Statement& finding, const Statements& conclusion) {
  if (finding.meaning != Meaning::lesion) return false;
  const Stems found = stems_of(finding.words);
  const auto denies = [&](const Statement& one) {
    const Stems stems = one.affirmed.empty() ? stems_of(one.words) : Stems{};
    return !stems.empty() && shared(stems, found) == std::ssize(stems) &&
           std::ranges::any_of(one.words, is_finding) && sides_in_report(one.label) == Side::none;
  };
  const auto repeats = [&](const Statement& one) {
    return one.meaning != Meaning::normal && shared(stems_of(one.words), found) > 0;
  };
  return std::ranges::any_of(conclusion, denies) && std::ranges::none_of(conclusion, repeats);
}

bool contradicts_normal(const Statement& sign, const Words& conclusion) {
  return !has_phrase("report incidental", sign.affirmed) ||
         std::ranges::count_if(sign.words, is_finding) > 1 ||
         has_phrase("report broad denial", conclusion) ||
         shared(stems_of(conclusion), stems_of(sign.words)) > 0;
}

std::string contradicted_finding(const ReportBody& body, const std::vector<ReportBody>& starts) {
  const Statements findings = assertions_in(body.findings);
  const Statements concluded = assertions_in(body.conclusion);
  const bool is_normal = !concluded.empty() && concluded.front().meaning == Meaning::normal &&
                         std::ranges::none_of(concluded, states_finding);
  const bool denies_signs = is_normal && !names_diagnosis(concluded.front(), findings);
  const Words whole = clinical::tokens_of(body.conclusion.substr(0, 1000));
  std::string standard;
  for (const ReportBody& begun : starts) {
    if (normalised(begun.conclusion) == normalised(body.conclusion)) standard += begun.findings;
  }
  const Statements before = assertions_in(standard);
  for (const Statement& finding : findings) {
    if (finding.meaning == Meaning::normal) continue;
    if (!is_normal && !is_denied(finding, concluded)) continue;
    const bool counts =
        !before.empty() || finding.meaning == Meaning::lesion ||
        (finding.meaning == Meaning::sign && denies_signs && contradicts_normal(finding, whole));
    const auto has_it = [&](const Statement& old) { return restates(finding, old); };
    if (counts && std::ranges::none_of(before, has_it)) return std::string(finding.text);
  }
  return {};
}

}  // namespace
}  // namespace statements

std::string finding_under_normal_conclusion(std::string_view report,
                                            const std::vector<std::string>& starts) {
  std::vector<ReportBody> begun;
  for (const std::string& start : starts) {
    for (const std::string_view region : region_texts(start)) begun.push_back(body_of(region));
  }
  for (const std::string_view region : region_texts(report)) {
    std::string finding = statements::contradicted_finding(body_of(region), begun);
    if (!finding.empty()) return finding;
  }
  return {};
}

std::optional<SideConflict> side_conflict_in(std::string_view report) {
  using namespace statements;
  for (const std::string_view region : region_texts(report)) {
    const ReportBody body = body_of(region);
    const auto findings = mentions_in(body.findings), conclusion = mentions_in(body.conclusion);
    for (const auto& stated : conclusion) {
      if (const auto* found = contradiction_of(stated, findings, conclusion)) {
        return SideConflict{found->passage, stated.passage};
      }
    }
  }
  return std::nullopt;
}

bool names_only_opposite_side(std::string_view report, Side ordered) {
  using namespace statements;
  const Side opposite = opposite_of(ordered);
  if (opposite == Side::none) return false;
  const ReportBody body = body_of(report);
  const Side concluded = sides_in_report(body.conclusion);
  if (concluded == opposite || sides_in_report(report) == opposite) return true;
  if (sides_in_report(body.findings) != opposite) return false;
  const bool has_conflict = side_conflict_in(report).has_value();
  return concluded == Side::none ||
         std::ranges::any_of(mentions_in(body.findings), [&](const auto& found) {
           return !found.passage.empty() && found.claim == Claim::finding &&
                  (has_conflict || found.meaning >= Meaning::sign);
         });
}

}  // namespace vigie::hl7
