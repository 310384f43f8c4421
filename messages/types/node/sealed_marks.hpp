// What the waiting room recognises in an exam's otherwise opaque patient payload
// (Request::sealed). The HL7 code writes the payload; see messages/hl7/payload/sealed.hpp.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

namespace vigie {

/// The payload without its trailer: the last lines, from the first that begins with "sent.". They
/// say when and how the order was sent, so two orders that differ only there are the same order.
constexpr std::string_view without_trailer(std::string_view sealed) {
  const std::size_t at = sealed.find("\nsent.");
  return at == std::string_view::npos ? sealed : sealed.substr(0, at + 1);
}

/// True if the payload lists patient numbers that were merged away or replaced.
constexpr bool has_former_numbers(std::string_view sealed) {
  return sealed.find("\nid.former=") != std::string_view::npos;
}

/// True if the payload holds an identity that a regulator can confirm.
constexpr bool has_proposed_identity(std::string_view sealed) {
  return sealed.find("\nsent.proposed=") != std::string_view::npos;
}

inline constexpr std::string_view birth_date_mark = "\nid.birth_date=";
/// That mark and the day, YYYYMMDD; empty: the payload has none.
constexpr std::string_view birth_date_part(std::string_view sealed) {
  return sealed.substr(std::min(sealed.find(birth_date_mark), sealed.size()),
                       birth_date_mark.size() + 8);
}

/// A payload with only the lines that say who the patient is.
inline std::string identity_part(std::string_view sealed) {
  std::string part;
  while (!sealed.empty()) {
    const auto line = sealed.substr(0, std::min(sealed.find('\n'), sealed.size() - 1) + 1);
    const bool is_segment = line.starts_with("pid=") || line.starts_with("pv1=");
    if (part.empty() || is_segment || line.starts_with("id.")) part += line;
    sealed.remove_prefix(line.size());
  }
  return part;
}

}  // namespace vigie
