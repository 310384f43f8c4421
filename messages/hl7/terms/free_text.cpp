#include "messages/hl7/terms/free_text.hpp"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>

#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/field_values.hpp"
#include "messages/hl7/terms/side_words.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::size_t components_max = 64;

/// Names a coding system, after a text. Without a code before it, only what cannot be a word.
bool is_scheme(std::string_view part, bool has_code) {
  const auto is_sign = [](char c) {
    return support::is_alphanumeric(c) ||
           std::string_view("._-+").find(c) != std::string_view::npos;
  };
  return same_text(part, "L") || same_text(part, "LN") || part.starts_with("99") ||
         (has_code && std::all_of(part.begin(), part.end(), is_sign));
}

/// The three parts that begin at `first`; the text ends where a coding system or nothing follows.
Coded triplet(const Message& message, const std::vector<std::string_view>& parts,
              std::size_t first) {
  const auto at = [&parts](std::size_t i) {
    return i < parts.size() ? parts[i] : std::string_view{};
  };
  const bool has_code = !at(first).empty();
  const std::string_view text = at(first + 1);
  std::size_t next = first + 2;
  while (!text.empty() && !at(next).empty() && !is_scheme(at(next), has_code)) {
    ++next;
  }
  return {message.plain(at(first)),
          message.plain(next > first + 2 ? from_to(text, at(next - 1)) : text),
          message.plain(at(next))};
}

/// After a repetition's sign: text of the value before it, not a value that begins with a code.
bool goes_on(std::string_view repetition, char component) {
  const std::size_t end = repetition.find(component);
  return end == std::string_view::npos ||
         repetition.substr(0, end).find(' ') != std::string_view::npos;
}

/// HL7 table 0396 and French usage, without the names that are also clinical abbreviations (ACR).
bool is_coding_system(std::string_view name) {
  constexpr std::string_view names =
      "L LOCAL LOC LN LOINC SCT SCT2 SRT SNM SNM3 SNT DCM UCUM UMLS C4 C5 CPT CPT4 HCPCS I9 I9C "
      "I9CDX I10 I10C I10P I11 ICDO ICPC ICPC2 ATC WC NDC NDFRT RXNORM RXN UNII CVX MDDX FDDC "
      "MEDDRA MDR MESH RADLEX NCIT CCAM NGAP NABM CISP CISP2 DRC CIP CIP7 CIP13 CIS UCD UCD13 BDPM "
      "VIDAL THERIAQUE ADICAP LPP CLADIMED ORPHA SFMU expandedYes-NoIndicator";
  constexpr std::string_view families[] = {"99",   "HL7",  "CIM",  "ICD",  "SNOMED",
                                           "TLR ", "TRE ", "JDV ", "URN ", "HTTP"};
  const std::string words = capitals(name);
  const bool is_oid = std::count(name.begin(), name.end(), '.') >= 3 &&
                      name.find_first_not_of("0123456789.") == std::string_view::npos;
  return is_oid || is_one_of(name, names) || std::ranges::any_of(families, [&](auto family) {
           const std::size_t rest = words.find_first_not_of(' ', family.size());
           // CIM-10 is a system, and CIMETIDINE a drug.
           const bool is_numbered =
               rest == std::string::npos || (words[rest] >= '0' && words[rest] <= '9');
           return words.starts_with(family) &&
                  (is_numbered || (family != "CIM" && family != "ICD"));
         });
}

/// `code` is made of the beginnings of words of `text` ("AINS", "IOD"), or is up to three letters
/// of one word ("LTX").
bool abbreviates(std::string_view code, std::string_view text) {
  constexpr std::size_t words_max = 64, contraction_max = 3;
  const std::string words = capitals(text);
  std::string_view rest = code;
  for (const std::string_view word : split(words, ' ', words_max)) {
    std::size_t found = 0;
    for (const char c : word) found += found < code.size() && code[found] == c ? 1u : 0u;
    const bool is_contraction = code.size() <= contraction_max && found == code.size() &&
                                word.starts_with(code.substr(0, 1));
    if (is_contraction || word.starts_with(code)) return true;
    const auto common = std::ranges::mismatch(rest, word).in1 - rest.begin();
    rest.remove_prefix(static_cast<std::size_t>(common));
  }
  return rest.empty();
}

std::string clinical_meaning(const Message& message, std::string_view raw, WordCode shown) {
  const Coded value = coded_value(message, raw);
  const auto is_unknown = [](const std::string& name) {
    return !name.empty() && !is_coding_system(name);
  };
  if (is_unknown(value.scheme) || is_unknown(message.part(raw, 6, 0)) ||
      (value.meaning().empty() && is_unknown(message.part(raw, 3, 0)))) {
    return message.plain(raw.substr(0, raw.find_last_not_of(message.separators().component) + 1));
  }
  const std::string code = capitals(value.code);
  const bool is_word = code.size() > 1 && code.find_first_of("0123456789") == std::string::npos;
  const bool may_show =
      shown == WordCode::always || (shown == WordCode::without_system && value.scheme.empty());
  const bool adds = is_word && !value.text.empty() && !abbreviates(code, value.text);
  return may_show && adds ? value.code + ", " + value.text : value.meaning();
}

/// What stands in the place of the coding system gives the text a side: "RX^genou^gauche".
bool is_side_in_scheme(const Coded& value) {
  return !value.scheme.empty() && value.scheme != "L" && !is_coding_system(value.scheme) &&
         side_in_wording(value.text + ' ' + value.scheme) != side_in_wording(value.text);
}

/// Code and text are a part of the body and its side: "genou^gauche".
bool is_split_at_side(const Coded& value) {
  if (value.code.empty() || value.text.empty()) return false;
  const bool is_real_code =
      !value.scheme.empty() || value.code.find_first_of("0123456789") != std::string::npos;
  if (is_real_code) return false;
  if (side_alone(value.text) != Side::none) return true;
  // A short code such as "D" need not be a side.
  return value.code.size() > 2 && side_alone(value.code) != Side::none;
}

}  // namespace

std::string_view from_to(std::string_view first, std::string_view last) {
  return {first.data(), static_cast<std::size_t>(last.data() + last.size() - first.data())};
}

std::string as_label(std::string text) {
  for (std::size_t at = 0; (at = text.find(" :", at)) != std::string::npos; at += 2) {
    text[at + 1] = '-';
  }
  return text;
}

std::string whole_text(const Message& message, const Segment* segment, int field) {
  return segment == nullptr ? std::string{} : message.plain(segment->field(field));
}

Coded coded_value(const Message& message, std::string_view raw) {
  const char separator = message.separators().component;
  const auto parts = split(raw, separator, components_max);
  Coded out = triplet(message, parts, 0);
  // A code of several words and no coding system: this is text that holds the separator.
  if (out.code.contains(' ') && !out.text.empty() && out.scheme.empty()) {
    return {message.plain(raw.substr(0, raw.find_last_not_of(separator) + 1)), {}, {}};
  }
  Coded other = triplet(message, parts, 3);
  if (out.code.empty() && out.text.empty()) {
    return other;
  }
  if (out.text.empty()) {
    out.text = std::move(other.text);
  }
  return out;
}

Coded procedure_value(const Message& message, std::string_view raw) {
  Coded out = coded_value(message, raw);
  if (is_side_in_scheme(out)) out = {out.code, out.text + ' ' + out.scheme, "L"};
  if (is_split_at_side(out)) out = {{}, out.code + ' ' + out.text, "L"};
  // Except in ^text^L, a caret ends the name that lists and reports show.
  const bool is_free_text = out.code.empty() && out.scheme == "L";
  const bool has_caret = out.meaning().find('^') != std::string::npos;
  if (has_caret && !is_free_text && side_in_wording(out.meaning()) != Side::none) {
    std::ranges::replace(out.code, '^', ' ');
    std::ranges::replace(out.text, '^', ' ');
  }
  return out;
}

std::string_view procedure_text(std::string_view procedure) {
  if (procedure.starts_with('^')) {
    const std::string_view rest = procedure.substr(1);
    if (rest.ends_with("^L")) return rest.substr(0, rest.size() - 2);
    if (rest.ends_with("…")) return rest;
  }
  return piece(procedure, '^', 2);
}

std::string free_text_procedure(const std::string& typed) {
  return typed.contains('^') ? '^' + typed + "^L" : typed;
}

bool is_coded_procedure(std::string_view typed) {
  const auto part = [&](int number) { return std::string(piece(typed, '^', number)); };
  const Coded value{part(1), part(2), part(3)};
  if (is_side_in_scheme(value) || is_split_at_side(value)) return false;
  return value.scheme.empty() ? !value.code.contains(' ') : is_scheme(value.scheme, true);
}

std::string shortened(std::string_view text, std::size_t bytes_max) {
  constexpr std::string_view mark = "…";
  return text.size() <= bytes_max
             ? std::string(text)
             : std::string(truncate(text, bytes_max - mark.size())).append(mark);
}

std::vector<std::string_view> coded_repetitions(const Message& message, const Segment* segment,
                                                int field) {
  std::vector<std::string_view> values;
  for (const std::string_view one : message.repetitions(segment, field)) {
    if (!values.empty() && goes_on(one, message.separators().component)) {
      values.back() = from_to(values.back(), one);
    } else {
      values.push_back(one);
    }
  }
  return values;
}

std::vector<std::string> meanings(const Message& message, const Segment* segment, int field) {
  std::vector<std::string> out;
  for (const std::string_view value : coded_repetitions(message, segment, field)) {
    out.push_back(coded_value(message, value).meaning());
  }
  return out;
}

std::vector<std::string> clinical_meanings(const Message& message, const Segment* segment,
                                           int field, WordCode shown) {
  std::vector<std::string> out;
  for (const std::string_view value : coded_repetitions(message, segment, field)) {
    out.push_back(clinical_meaning(message, value, shown));
  }
  return out;
}

}  // namespace vigie::hl7
