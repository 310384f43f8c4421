// Tests which alternative a variant holds.
#pragma once

#include <variant>

namespace vigie {

/// As std::holds_alternative, for any of several types. With this standard library and Clang, that
/// function searches the list of alternatives at each call, which is slow for a Command.
template <class... Types, class Variant>
constexpr bool holds_any(const Variant& variant) {
  return ((std::get_if<Types>(&variant) != nullptr) || ...);
}

}  // namespace vigie
