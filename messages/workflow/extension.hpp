// Extends rows of the list of expiries, and finds what a file would take back.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "messages/types/directory.hpp"

namespace vigie::presentation {

inline constexpr int token_days_max = 731;

inline UtcTime midnight_before(UtcTime at) { return at - Millis{at.value % (24_h).value}; }
/// At noon UTC, so not during a night's duty. It is the same all day, so a repeat changes nothing.
inline UtcTime in_a_year(UtcTime now) { return midnight_before(now) + 24_h * 365 + 12_h; }

/// The next version of `directory`, in which the items with these Expiry::id end at `until`. Only
/// keys have a time of day: the others end at the midnight UTC before it.
/// @errors bad_value: an id is unknown, or the item cannot have that end.
Result<Directory> extend(Directory directory, std::set<std::string> ids, UtcTime until,
                         UtcTime now);

/// A dated item that a change would end sooner, as a file from before an extension does.
struct EarlierEnd {
  std::string what;  ///< in English
  UtcTime was, is;
};
std::vector<EarlierEnd> earlier_ends(const Person& live, const Person& wanted);
std::vector<EarlierEnd> earlier_ends(const Directory& live, const Directory& wanted);

}  // namespace vigie::presentation
