// What is text: UTF-8, as every text of the protocol is.
#pragma once

#include <string_view>

namespace vigie {

/// Well-formed (Unicode, table 3-7): no overlong sign, no half of a pair.
bool is_utf8(std::string_view text);

}  // namespace vigie
