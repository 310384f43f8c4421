// A client's report that it has read its frames. It is written as the end of a subscription that
// cannot exist.
#pragma once

#include <cstdint>
#include <variant>

#include "messages/types/protocol/wire.hpp"

namespace vigie::codec {

inline constexpr Subscribe read_receipt{UINT32_MAX, Desk::none, SessionId{UINT64_MAX}, {}};
/// A client sends one receipt after the Welcome, and one after each further this many frames.
inline constexpr std::int64_t frames_per_read_receipt = 1000;

inline bool is_read_receipt(const ClientMessage& message) {
  const auto* subscribe = std::get_if<Subscribe>(&message);
  return subscribe && *subscribe == read_receipt;
}

}  // namespace vigie::codec
