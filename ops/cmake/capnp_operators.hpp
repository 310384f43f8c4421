// Cap'n Proto 0.9 (Debian 12) hides these operators from C++20, but its own headers still use them.
// They compile only if this file comes first (VigieSchema.cmake).
#pragma once

#include <capnp/common.h>

#if CAPNP_VERSION_MAJOR == 0
namespace kj {
inline bool operator==(const char* a, const StringPtr& b) { return b.operator==(StringPtr(a)); }
inline bool operator!=(const char* a, const StringPtr& b) { return !b.operator==(StringPtr(a)); }
}  // namespace kj
#endif
