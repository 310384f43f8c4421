# Compiler flags for every line of Vigie, and the imported targets that Debian's packages lack.

add_library(vigie_flags INTERFACE)
target_compile_options(vigie_flags INTERFACE
  -Wall -Wextra -Wconversion -Wshadow -Wnon-virtual-dtor -fno-omit-frame-pointer -pthread)
if(CMAKE_UNITY_BUILD AND CMAKE_CXX_COMPILER_ID STREQUAL GNU)
  # Of what a source keeps to itself its neighbours know nothing: these two would have them care. The
  # preset dev, where each source is a unit of its own, has them on.
  target_compile_options(vigie_flags INTERFACE -Wno-subobject-linkage -Wno-shadow -Wshadow=local)
endif()

# Debian's Abseil includes <ciso646>, for which the standard library prints a #warning.
target_compile_options(vigie_flags INTERFACE -Wno-cpp)

# Debian's hardening flags (dpkg-buildflags with hardening=+all), in every preset so that the tests run with them.
# _FORTIFY_SOURCE works only in optimised code, so VigieCompile.cmake adds it together with -O.
set(VIGIE_HARDENING_FLAGS -fPIE -fstack-protector-strong -Wformat -Werror=format-security)
target_compile_options(vigie_flags INTERFACE ${VIGIE_HARDENING_FLAGS})
add_link_options(-pie LINKER:-z,relro,-z,now,-z,noexecstack)

# The debug packages find a program's symbols by its build id, which conda-forge's GCC does not add by default.
add_link_options(LINKER:--build-id)

# With -z now, all symbols are bound at start-up, so the PLT would only add a jump to each call into a library.
target_compile_options(vigie_flags INTERFACE -fno-plt)

if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  # GCC's -Wconversion leaves sign conversions out, and both compilers must accept the same code.
  target_compile_options(vigie_flags INTERFACE -Wno-sign-conversion)
  if(CMAKE_UNITY_BUILD)
    target_compile_options(vigie_flags INTERFACE -Wno-shadow)
  endif()
endif()

if(VIGIE_SANITIZE)
  # CAF 0.17 binds references to null in its own headers on every spawn: not ours to report.
  set(VIGIE_SANITIZER_FLAGS -fsanitize=${VIGIE_SANITIZE} -fno-sanitize-recover=all)
  if(VIGIE_SANITIZE MATCHES undefined)
    list(APPEND VIGIE_SANITIZER_FLAGS -fno-sanitize=null,vptr)
  endif()
  add_compile_options(${VIGIE_SANITIZER_FLAGS})
  add_link_options(-fsanitize=${VIGIE_SANITIZE})
  add_compile_definitions(VIGIE_SANITIZED)
endif()

find_program(VIGIE_CCACHE ccache)
if(VIGIE_CCACHE)
  # In depend mode, a cache miss does not run the preprocessor before the compiler.
  set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_DEPEND=1 CCACHE_SLOPPINESS=locale,pch_defines,time_macros "${VIGIE_CCACHE}")
endif()
find_program(VIGIE_MOLD mold)
if(VIGIE_MOLD)
  add_link_options(-fuse-ld=mold)
endif()

# CAF 0.17 ships neither a CMake config nor a .pc file.
find_library(CAF_CORE_LIBRARY caf_core REQUIRED)
find_path(CAF_INCLUDE_DIR caf/actor_system.hpp REQUIRED)
add_library(caf_core SHARED IMPORTED)
set_target_properties(caf_core PROPERTIES
  IMPORTED_LOCATION "${CAF_CORE_LIBRARY}"
  INTERFACE_SYSTEM_INCLUDE_DIRECTORIES "${CAF_INCLUDE_DIR}")
