#include "nodes/vigie/common/text_input.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

#include "messages/encoding/encoding.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/exam_number.hpp"

namespace vigie::cli {
namespace {

constexpr std::string_view byte_order_mark = "\xef\xbb\xbf";

bool is_code(std::string_view word) {
  const auto may_be = [&](char c) {
    return support::is_upper(c) || support::is_digit(c) || c == '.' || c == '-' || c == '_';
  };
  return word.size() >= 2 && word.size() <= limits::name_bytes && support::is_upper(word.front()) &&
         word.back() != '.' && std::all_of(word.begin(), word.end(), may_be);
}

/// What radiologists write for a result that cannot wait; or a code of the ICD-10, as I60.9.
bool is_known_code(std::string_view word) {
  static constexpr std::string_view known[] = {"AAA", "AVC",  "EP",  "HED", "HSA",
                                               "HSD", "HTIC", "PNO", "TVC", "TVP"};
  const bool is_of_icd = is_code(word) && word.find('.') == 3 &&
                         word.find_first_not_of("0123456789", 1) == 3 && word.size() > 4;
  return is_of_icd || std::find(std::begin(known), std::end(known), word) != std::end(known);
}

}  // namespace

std::string_view encoding_of(std::string_view bytes) {
  const encoding::Detected detected = encoding::decode_unlabelled(bytes);
  return detected.text ? detected.name : "binaire";
}

std::string plain(std::string_view text) {
  if (text.starts_with(byte_order_mark)) text.remove_prefix(byte_order_mark.size());
  static constexpr std::string_view line_ends[] = {"\r\n",     "\r",     "\v",    "\f",
                                                   "\xc2\x85", "\u2028", "\u2029"};
  std::string out;
  out.reserve(text.size());
  while (!text.empty()) {
    const auto* end = std::find_if(std::begin(line_ends), std::end(line_ends),
                                   [&](std::string_view one) { return text.starts_with(one); });
    const bool is_end = end != std::end(line_ends);
    out += is_end ? '\n' : text.front();
    text.remove_prefix(is_end ? end->size() : 1);
  }
  return out;
}

std::string plain_paste(const std::string& sent) {
  std::size_t ends = 0, longest = 0;
  for (std::size_t at = 0; (at = sent.find('\r', at)) != std::string::npos; ++ends) {
    const std::size_t next = std::min(sent.find_first_not_of('\r', at), sent.size());
    if ((next - at) % 2 != 0) return plain(sent);
    longest = std::max(longest, next - at);
    at = next;
  }
  // A few paragraphs, a blank line between each two, look the same: those stay as they are.
  if (sent.contains('\n') || (longest < 4 && ends < 8)) return plain(sent);
  std::string text;
  for (std::size_t i = 0; i < sent.size(); ++i) {
    text += sent[i];
    if (sent[i] == '\r') ++i;
  }
  return plain(text);
}

std::string without_last_end(std::string text) {
  if (text.ends_with('\n')) text.pop_back();
  return text;
}

std::string slug(std::string_view name) {
  std::string out = support::lower_case(hl7::capitals(name));
  std::ranges::replace(out, ' ', '-');
  return out;
}

Critical critical_in(const std::string& typed, bool is_manual) {
  const auto blank = std::min(typed.find(' '), typed.size());
  const std::string first = typed.substr(0, blank);
  if (is_manual) return {is_known_code(first) ? first : "CRITIQUE", typed};
  if (!is_code(first)) return {"CRITIQUE", typed};
  return {first, blank < typed.size() ? typed.substr(blank + 1) : std::string()};
}

std::pair<std::string, std::string> split_recipient(const std::string& typed) {
  static constexpr std::string_view links[] = {"a", "à", "au", "aux", "la", "le"};
  static constexpr std::string_view titles[] = {"Dr", "dr", "Pr", "pr", "M.", "Mme", "IDE"};
  const auto is_one_of = [](const auto& all, const std::string& word) {
    return std::find(std::begin(all), std::end(all), word) != std::end(all);
  };
  std::istringstream in(typed);
  std::string to, name, text;
  while (in >> to && is_one_of(links, to)) to.clear();
  if (is_one_of(titles, to) && in >> name) to += ' ' + name;
  std::getline(in >> std::ws, text);
  return {to, text};
}

std::string doubt_about(const std::string& word, const std::string& rest, const std::string& exam) {
  if (word == "accepter" && !rest.empty() && as_exam_number(rest) != exam) {
    return "accepter : rien n'est fait, c'est " + exam + " qui vous attend";
  }
  if (word != "rendre" || rest.empty()) return {};
  return "rendre : rien n'est fait. Un compte rendu ? signer TEXTE. " + exam +
         " à un autre lecteur ? renoncer MOTIF";
}

Completion complete(std::string_view before, const std::set<std::string>& words,
                    const std::set<std::string>& numbers) {
  const auto blank = before.rfind(' ');
  const bool is_first = blank == std::string_view::npos;
  const std::string_view begun = is_first ? before : before.substr(blank + 1);
  Completion found;
  for (const std::string& word : is_first ? words : numbers) {
    if (word.starts_with(begun)) found.choices.push_back(word);
  }
  if (found.choices.empty()) return found;
  const std::string& first = found.choices.front();
  const std::string& last = found.choices.back();  // sorted: what these two share all do
  const auto parts = std::mismatch(first.begin(), first.end(), last.begin(), last.end());
  found.more.assign(first.begin() + static_cast<std::ptrdiff_t>(begun.size()), parts.first);
  if (found.choices.size() == 1) {
    found.more += ' ';
    found.choices.clear();
  }
  return found;
}

}  // namespace vigie::cli
