// Cap'n Proto 0.9 (Debian 12) hides these operators from C++20, but its own headers still name
// them. Those headers compile only if this file comes first (VigieSchema.cmake). The operators are
// not defined: write `text == "literal"`, because the reverse order does not link.
#pragma once

namespace kj {
class StringPtr;
bool operator==(const char*, const StringPtr&);
bool operator!=(const char*, const StringPtr&);
}  // namespace kj
