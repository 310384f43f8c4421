#include "messages/hl7/terms/coded_text.hpp"

#include <algorithm>
#include <cstddef>
#include <string_view>

#include "messages/hl7/terms/codes.hpp"
#include "messages/hl7/terms/field_values.hpp"
#include "messages/hl7/terms/free_text.hpp"

namespace vigie::hl7 {
namespace {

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

}  // namespace

std::vector<std::string> clinical_meanings(const Message& message, const Segment* segment,
                                           int field, WordCode shown) {
  std::vector<std::string> out;
  for (const std::string_view value : coded_repetitions(message, segment, field)) {
    out.push_back(clinical_meaning(message, value, shown));
  }
  return out;
}

}  // namespace vigie::hl7
