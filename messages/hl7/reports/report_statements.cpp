// A section is cut into statements at punctuation and at words such as "mais". In a statement, only
// the words before a negation are affirmed: "fracture sans déplacement" affirms a fracture, and
// "pas de fracture" nothing. A negation continues over the commas of a list.
#include "messages/hl7/reports/report_statements.hpp"

#include <algorithm>
#include <span>

#include "messages/clinical/lexicon.hpp"

namespace vigie::hl7::statements {
namespace {

using clinical::find_phrase;
using clinical::has_phrase;
using clinical::is_listed;
using clinical::phrase_length;
using clinical::Token;

/// @param tokens From the token before the word in question.
bool opens_clause(std::span<const Token> tokens) {
  if (tokens[0].text == "ET" && is_finding(tokens[1])) return true;
  return phrase_length("report new clause", tokens.subspan(1)) > 0 &&
         phrase_length("report same clause", tokens) == 0;
}

std::vector<Statement> clauses_of(std::string_view section) {
  const Words tokens = clinical::tokens_of(section);
  std::vector<Statement> out;
  for (std::size_t i = 0; i < tokens.size() && out.size() < statements_max; ++i) {
    const Token& token = tokens[i];
    if (section.substr(token.begin).starts_with("→")) continue;  // a bullet, not "puis"
    const char written = section[token.begin];
    const bool is_open = !out.empty() && out.back().ending == ' ';
    if (token.is_word() || token.is_number()) {
      if (!is_open || opens_clause(std::span(tokens).subspan(i - 1))) out.emplace_back();
      out.back().words.push_back(token);
    } else if (token.text.find_first_of(",:.;?") == 0 || written == '!') {
      if (is_open) out.back().ending = written == ',' || written == ':' ? written : '.';
      if (!out.empty() && token.text == ";" && written != ';') ++out.back().line_breaks;
    }
    if (out.empty() || out.back().ending != ' ') continue;
    const std::size_t begin = out.back().words.front().begin;
    out.back().text = section.substr(begin, token.end - begin);
  }
  return out;
}

/// After "pas de fracture,": "de luxation" and "luxation ni tassement" go on, "luxation" does not.
/// So does a run of single words: "luxation, tassement".
bool continues_list(const Statement& previous, std::span<const Statement> rest) {
  const bool is_in_run =
      (previous.words.size() == 1 && !has_phrase("report negation", previous.words)) ||
      (rest[0].ending == ',' && rest.size() > 1 && rest[1].words.size() == 1);
  if (is_in_run && rest[0].words.size() == 1) return true;
  if (phrase_length("report new clause", rest.front().words) > 0) return false;
  if (phrase_length("report list item", rest.front().words) > 0) return true;
  for (const Statement& clause : rest.first(std::min<std::size_t>(rest.size(), 8))) {
    for (const Token& word : clause.words) {
      if (is_listed("report list end", word.text)) return true;
      if (is_listed("report negation", word.text)) return false;
    }
    if (clause.ending != ',') break;
  }
  return false;
}

Words affirmed_in(std::span<const Token> words) {
  Words out;
  for (std::size_t i = 0, end = find_phrase("report negation", words); i < end; ++i) {
    out.push_back(words[i]);
    if (words[i].text == "NON" && phrase_length("report harmless", words.subspan(i)) == 0) ++i;
  }
  return out;
}

bool is_excused(Meaning meaning, const Words& words) {
  if (meaning < Meaning::sign || has_phrase("report acute", words)) return false;
  const bool is_bruise = has_phrase("report superficial", words) &&
                         has_phrase("report bruise", words) &&
                         !has_phrase("report addition", words);
  const bool is_minor = is_bruise || has_phrase("report treated", words);
  return (is_minor && std::ranges::count_if(words, is_finding) == 1) ||
         has_phrase("report old", words) ||
         (meaning == Meaning::sign && has_phrase("report harmless", words));
}

/// "Fracture non visible" and "recherche d'embolie négative", but not "ischémie FLAIR négatif".
bool is_denied_afterwards(const Words& words) {
  const auto is_unseen = [](const Token& word, const Token& next) {
    return (word.text == "NON" || word.text == "PAS" || word.text == "PLUS") &&
           is_listed("report seen", next.text);
  };
  const std::string& last = words.back().text;
  return std::ranges::adjacent_find(words, is_unseen) != words.end() ||
         (is_listed("report negative answer", last) &&
          (!last.starts_with("NEGATI") || std::ranges::contains(words, "RECHERCHE", &Token::text)));
}

Meaning meaning_of(const Words& words, const Words& affirmed) {
  const std::size_t flow = find_phrase("report blood flow", words);
  if (flow > 0 && flow < words.size() && is_listed("report negation", words[flow - 1].text) &&
      !has_phrase("report abnormal flow", words)) {
    return Meaning::sign;
  }
  if (affirmed.empty() || is_denied_afterwards(words)) return Meaning::normal;
  if (has_phrase("report lesion", affirmed)) return Meaning::lesion;
  if (has_phrase("report sign", affirmed)) return Meaning::sign;
  const auto denies = [](const Token& word, const Token& next) {
    return (word.text == "NON" || word.text == "PAS") && is_finding(next);
  };
  const bool is_normal = has_phrase("report normal", affirmed) ||
                         has_phrase("report nothing found", words) ||
                         std::ranges::adjacent_find(words, denies) != words.end();
  return is_normal ? Meaning::normal : Meaning::unrecognised;
}

/// Two clauses of one sentence: "fracture : non", "anévrisme, connu", "atrophie avec dilatation".
void relate(Statement& first, Statement& second) {
  const std::string& opening = second.words.front().text;
  if (first.ending == ':') {
    if (second.words.size() == 1 && is_listed("report negative answer", opening)) {
      first.meaning = Meaning::normal;
    }
  } else if (second.meaning == Meaning::unrecognised) {
    if (phrase_length("report qualifier", second.words) > 0 &&
        !has_phrase("report acute", first.affirmed) && is_excused(first.meaning, second.affirmed)) {
      first.meaning = Meaning::excused;
    }
  } else if (second.meaning == Meaning::sign && opening == "AVEC" &&
             has_phrase("report chronic cause", first.affirmed)) {
    second.meaning = Meaning::excused;
  }
}

void read_line(std::span<Statement> line) {
  bool is_negated = false;
  for (std::size_t i = 0; i < line.size(); ++i) {
    Statement& clause = line[i];
    is_negated = is_negated && continues_list(line[i - 1], line.subspan(i));
    if (!is_negated) clause.affirmed = affirmed_in(clause.words);
    clause.meaning = meaning_of(clause.words, clause.affirmed);
    if (is_excused(clause.meaning, clause.affirmed)) clause.meaning = Meaning::excused;
    if (i > 0 && line[i - 1].ending != '.') relate(line[i - 1], clause);
    is_negated =
        clause.ending == ',' && (is_negated || has_phrase("report negation", clause.words));
  }
  const auto colon = std::ranges::find_if(
      line, [](const Statement& clause) { return clause.ending == ':' || clause.ending == '.'; });
  if (colon == line.end() || colon->ending != ':') return;
  for (Statement& clause : line) {
    clause.label = colon->text;
    clause.is_label = &clause <= &*colon;
  }
}

}  // namespace

bool is_finding(const Token& word) {
  return is_listed("report lesion", word.text) || is_listed("report sign", word.text);
}

std::vector<Statement> statements_of(std::string_view section) {
  std::vector<Statement> out = clauses_of(section);
  bool is_denied_list = false;  // the bulleted or indented lines under "Absence de :"
  for (std::size_t begin = 0, end = 1; end <= out.size(); ++end) {
    if (end < out.size() && out[end - 1].line_breaks == 0) continue;
    const Statement& first = out[begin];
    const bool is_item = is_denied_list && section[first.words[0].begin - 1] != '\n';
    if (!is_item || first.ending == ':') {
      read_line(std::span(out).subspan(begin, end - begin));
      is_denied_list = end == begin + 1 && first.affirmed.empty() && first.words.size() == 2 &&
                       first.words[1].text == "DE";
    }
    begin = end;
  }
  return out;
}

}  // namespace vigie::hl7::statements
