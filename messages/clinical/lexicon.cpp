#include "messages/clinical/lexicon.hpp"

#include <algorithm>

#include "messages/support/text.hpp"

/// The text of lexicon.txt: see ops/cmake/VigieLexicon.cmake.
extern "C" const char vigie_lexicon[];

namespace vigie::clinical {
namespace {

constexpr std::size_t start_letters = 3;

const Lexicon* replacement_lexicon = nullptr;

std::string_view start_of(std::string_view text) {
  return support::is_digit(text[0]) ? "#" : text.substr(0, start_letters);
}

bool fits_pattern(std::string_view pattern, const Token& token) {
  if (pattern == "#") return token.is_number();
  if (pattern.back() != '*') return pattern == token.text;
  return token.text.starts_with(pattern.substr(0, pattern.size() - 1));
}

/// Trimmed, and with the empty ones.
std::vector<std::string> cells_of(std::string_view text, std::string_view separator) {
  std::vector<std::string> cells;
  for (std::size_t at = 0, end = 0; end != text.npos; at = end + separator.size()) {
    end = text.find(separator, at);
    cells.emplace_back(support::trim(text.substr(at, end - at)));
  }
  return cells;
}

Result<Phrase> parse_phrase(const std::string& written) {
  const auto fault = [&](const char* what) { return bad_value('"' + written + "\": " + what); };
  std::string text = support::join(cells_of(written, "…"), "* ");
  text = support::join(cells_of(text, "<date>"), " @ ");
  Phrase phrase;
  for (Token& token : tokens_of(text)) {
    if (token.text == ",") return fault("put a comma and a space between phrases");
    if (token.text == "." && token.after == '.') return fault("write … as one character");
    if (token.text != "*") {
      phrase.push_back(token.text == "COMMA" ? "," : std::move(token.text));
    } else if (phrase.empty() || phrase.back().size() < start_letters) {
      return fault("… must follow at least three letters");
    } else {
      phrase.back() += '*';
    }
  }
  if (phrase.empty()) return bad_value("a phrase is empty");
  return phrase;
}

Result<LexiconRow> parse_row(int line, std::string_view text) {
  const std::vector<std::string> cells = cells_of(text, "|");
  if (cells.size() != 4) return bad_value("expected meaning | phrases | threshold | example");
  Result<LexiconRow> row = row_meaning(cells[0], cells[2]);
  if (!row) return row;
  row->line = line;
  const std::vector<std::string> example = cells_of(cells[3], "→");
  if (example.size() != 2 || example[0].empty() || example[1].empty())
    return bad_value("the example must be a text, → and its reading");
  row->example = example[0];
  row->reading = example[1];
  if (row->list.is_limit()) return cells[1].empty() ? row : bad_value("a limit has no phrases");
  for (const std::string& written : cells_of(cells[1], ", ")) {
    Result<Phrase> phrase = parse_phrase(written);
    if (!phrase) return phrase.error();
    row->phrases.push_back(*std::move(phrase));
  }
  return row;
}

/// Each row on one line, with the number of its first line.
std::vector<std::pair<int, std::string>> joined_rows(std::string_view text) {
  std::vector<std::pair<int, std::string>> rows;
  for (int number = 1; !text.empty(); ++number) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (support::trim(line).empty() || line[0] == '#') continue;
    if (rows.empty() || line[0] != ' ') rows.emplace_back(number, "");
    rows.back().second.append(support::trim(line)).append(" ");
  }
  return rows;
}

}  // namespace

Result<Lexicon> Lexicon::parse(std::string_view text) {
  Lexicon out;
  for (const auto& [line, written] : joined_rows(text)) {
    Result<LexiconRow> row = parse_row(line, written);
    const Result<void> added = row ? out.add(*std::move(row)) : row.error();
    if (!added)
      return bad_value("lexicon.txt, line " + std::to_string(line) + ": " + added.error().what);
  }
  for (const std::string_view name : list_names) {
    if (const ListName list(name); list.is_limit() && out.row_of(list) == nullptr)
      return bad_value("lexicon.txt has no row for \"" + std::string(name) + '"');
  }
  return out;
}

Result<void> Lexicon::add(LexiconRow row) {
  List& list = lists_[row.list.index];
  if (row.list.is_limit() && row_of(row.list, row.under_years - 1) != nullptr)
    return bad_value("an earlier row already sets this limit; put the youngest age first");
  list.rows.push_back(rows_.size());
  const std::vector<Phrase>& phrases = rows_.emplace_back(std::move(row)).phrases;
  for (std::size_t i = 0; i < phrases.size(); ++i) {
    auto& alike = list.by_start[std::string(start_of(phrases[i].front()))];
    for (const auto& [other, phrase] : alike) {
      if (other == list.rows.back() || rows_[other].phrases[phrase] != phrases[i]) continue;
      return bad_value('"' + support::join(phrases[i], " ") + "\" is already in the row of line " +
                       std::to_string(rows_[other].line));
    }
    alike.emplace_back(list.rows.back(), i);
  }
  return {};
}

PhraseMatch Lexicon::match(ListName list, Tokens tokens) const {
  PhraseMatch best;
  const auto& by_start = lists_[list.index].by_start;
  const auto alike = tokens.empty() ? by_start.end() : by_start.find(start_of(tokens[0].text));
  if (alike == by_start.end()) return best;
  for (const auto& [row, index] : alike->second) {
    const Phrase& phrase = rows_[row].phrases[index];
    if (phrase.size() > best.length && phrase.size() <= tokens.size() &&
        std::equal(phrase.begin(), phrase.end(), tokens.begin(), fits_pattern)) {
      best = {&rows_[row], phrase.size()};
    }
  }
  return best;
}

std::vector<PhraseMatch> Lexicon::matches(ListName list, Tokens tokens) const {
  std::vector<PhraseMatch> out;
  for (std::size_t at = 0; at < tokens.size();) {
    const PhraseMatch one = match(list, tokens.subspan(at));
    if (one) out.push_back({one.row, one.length, at});
    at += one ? one.length : 1;
  }
  return out;
}

const LexiconRow* Lexicon::row_of(ListName list, int age_years) const {
  for (const std::size_t index : lists_[list.index].rows) {
    const LexiconRow& row = rows_[index];
    if (row.under_years == 0 || (age_years >= 0 && age_years < row.under_years)) return &row;
  }
  return nullptr;
}

const Lexicon& lexicon() {
  // Never destroyed, because other threads may still read it while the program exits.
  static const auto& built_in = *new Result<Lexicon>(Lexicon::parse(vigie_lexicon));
  if (!built_in) assertion_failed(built_in.error().what.c_str(), __FILE__, __LINE__);
  return replacement_lexicon != nullptr ? *replacement_lexicon : *built_in;
}

ScopedLexicon::ScopedLexicon(Lexicon replacement)
    : own_(std::move(replacement)), previous_(std::exchange(replacement_lexicon, &own_)) {}

ScopedLexicon::~ScopedLexicon() { replacement_lexicon = previous_; }

const LexiconRow* row_of_word(ListName list, std::string_view word) {
  const Token token{std::string(word)};
  return word.empty() ? nullptr : lexicon().match(list, {&token, 1}).row;
}

bool is_listed(ListName list, std::string_view word) { return row_of_word(list, word) != nullptr; }

std::size_t phrase_length(ListName list, Tokens tokens) {
  return lexicon().match(list, tokens).length;
}

std::size_t find_phrase(ListName list, Tokens tokens) {
  std::size_t at = 0;
  while (at < tokens.size() && phrase_length(list, tokens.subspan(at)) == 0) ++at;
  return at;
}

bool has_phrase(ListName list, Tokens tokens) { return find_phrase(list, tokens) < tokens.size(); }

}  // namespace vigie::clinical
