#include "messages/hl7/reports/filing.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/syntax/message.hpp"

namespace vigie::hl7 {
namespace {

/// Without its authority and leading zeros, which a hospital's systems write differently.
std::string filing_number(std::string_view field, std::string_view fallback) {
  const std::string_view number = piece(field.empty() ? fallback : field, '^', 1);
  return std::string(number.substr(std::min(number.find_first_not_of('0'), number.size())));
}

std::array<std::string, 5> filing_values(const Request& request, const Sealed& sealed) {
  return {filing_number(sealed.identity.ipp, ins_number(sealed)),
          filing_number(sealed.orc2, sealed.obr2), filing_number(sealed.orc3, sealed.obr3),
          filing_number(sealed.obr18, request.accessions.empty() ? "" : request.accessions.front()),
          sealed.identity.birth_date.substr(0, 8)};
}

}  // namespace

bool changes_filing(const Request& before, const Request& after) {
  const Sealed known = unsealed(before.sealed), newer = unsealed(after.sealed);
  if (has_real_name(newer.identity) && !is_name_unchanged(known.identity, newer.identity)) {
    return true;
  }
  // The room appends accession numbers, and a report has the first.
  const Request& numbered = before.accessions.empty() ? after : before;
  return !std::ranges::equal(
      filing_values(before, known), filing_values(numbered, newer),
      [](const std::string& old, const std::string& now) { return now.empty() || now == old; });
}

}  // namespace vigie::hl7
