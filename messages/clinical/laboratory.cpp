#include "messages/clinical/laboratory.hpp"

#include <algorithm>
#include <initializer_list>

#include "messages/clinical/lexicon.hpp"

namespace vigie::clinical {
namespace {

/// "!" also stands for a letter of another alphabet.
bool is_number_or_sign(const Token& token) { return !token.is_word() && token.text != "!"; }

bool has_only_phrases_of(std::initializer_list<ListName> lists, Tokens tokens) {
  while (!tokens.empty()) {
    std::size_t length = is_number_or_sign(tokens[0]) ? 1 : 0;
    for (const ListName list : lists) length = std::max(length, phrase_length(list, tokens));
    if (length == 0) return false;
    tokens = tokens.subspan(length);
  }
  return true;
}

/// Removes a title, and up to two capitalised words after it.
void drop_signer(std::string_view text, std::vector<Token>& tokens) {
  const auto title = tokens.begin() + static_cast<std::ptrdiff_t>(find_phrase("title", tokens));
  if (title == tokens.end()) return;
  int names = 0;
  tokens.erase(title, std::find_if_not(title + 1, tokens.end(), [&](const Token& token) {
                 const bool is_capitalised = token.is_word() && text[token.begin] == token.text[0];
                 return (token.text == "." && names == 0) || (is_capitalised && ++names <= 2);
               }));
}

}  // namespace

bool names_other_analyte(std::string_view label) {
  const std::vector<Token> tokens = tokens_of(label);
  return has_phrase("analyte", tokens) &&
         has_only_phrases_of({"analyte", "analyte qualifier"}, tokens);
}

bool may_measure_hazard(std::string_view text) {
  return has_phrase("related analyte", tokens_of(text)) || kind_named(text);
}

bool is_analyte_value(std::string_view value) {
  return has_only_phrases_of(
      {"analyte value", "laboratory remark", "laboratory caveat", "analyte qualifier"},
      tokens_of(value));
}

bool is_laboratory_remark(std::string_view note) {
  std::vector<Token> tokens = tokens_of(note);
  drop_signer(note, tokens);
  // A number may be the corrected value of any test, unless the note names its analyte.
  if (std::ranges::any_of(tokens, &Token::is_number) && !has_phrase("analyte", tokens))
    return false;
  return (has_phrase("laboratory remark", tokens) || has_phrase("laboratory caveat", tokens)) &&
         has_only_phrases_of(
             {"laboratory remark", "laboratory caveat", "analyte qualifier", "analyte"}, tokens) &&
         !may_measure_hazard(note);
}

bool is_remark_without_caveat(std::string_view note) {
  return is_laboratory_remark(note) && !has_phrase("laboratory caveat", tokens_of(note));
}

bool names_routine_document(std::string_view label) {
  const std::vector<Token> tokens = tokens_of(label);
  return has_phrase("routine document", tokens) &&
         has_only_phrases_of({"routine document", "analyte qualifier"}, tokens);
}

}  // namespace vigie::clinical
