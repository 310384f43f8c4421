#include "nodes/vigied/free_memory.hpp"

#ifdef VIGIE_TCMALLOC
#include <gperftools/malloc_extension.h>
#endif

#include <cstddef>

namespace vigie {

void give_back_free_memory() {
#ifdef VIGIE_TCMALLOC
  constexpr std::size_t mebibyte = std::size_t{1} << 20U;
  MallocExtension::instance()->ReleaseToSystem(8 * mebibyte);
#endif
}

}  // namespace vigie
