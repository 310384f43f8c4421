// What exactly was refused or went wrong, beyond its Errc: a code with its arguments, and the one
// catalogue of its words in each language. Numbers are stable on the wire and never reused.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace vigie {

enum class Language : std::uint8_t { english, french };

enum class Why : std::uint16_t {
  none = 0,
#define REASON(number, name, ...) name = number,
#include "messages/types/base/reasons.inc"
#undef REASON
};

struct Reason {
  Why why = Why::none;
  std::vector<std::string> about = {};  ///< what the words are filled with
  bool operator==(const Reason&) const = default;
};

/// Stable, for JSON ("off_duty"); empty: none, or of a newer version.
std::string_view name_of(Why why);
/// Empty: there is nothing to add to what its code says, or it is of a newer version.
std::string text_of(const Reason& reason, Language language);
/// The English text for Answer::text, which the room stores. It never changes between releases.
std::string stored_text_of(const Reason& reason);

}  // namespace vigie
