// The two things that the waiting room recognises in an exam's otherwise opaque patient payload
// (Request::sealed). The HL7 code writes the payload; see messages/hl7/payload/sealed.hpp.
#pragma once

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

}  // namespace vigie
