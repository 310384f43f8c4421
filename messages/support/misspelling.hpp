// Tells a misspelt name from an unrelated one, such as the field `urgancy` or the command `stauts`.
#pragma once

#include <string_view>

namespace vigie::support {

/// True if `typed` differs from `known` only in case, '_' and '-', and by few letters: none for a
/// name of up to two, one for up to five, and two otherwise (three in its ending, as in a plural).
bool is_misspelling(std::string_view typed, std::string_view known);

}  // namespace vigie::support
