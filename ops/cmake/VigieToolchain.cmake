# Every build uses the C++ standard library of GCC 16 or later, whether GCC or Clang compiles it.
# Debian's own library is older, so the installed programs carry a copy: VIGIE_CXX_RUNTIME.
set(gcc "${CMAKE_CXX_COMPILER}")
if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  if(CMAKE_CXX_COMPILER_VERSION VERSION_LESS 22)
    message(FATAL_ERROR "Vigie needs Clang 22 or later, and ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_VERSION}")
  endif()
  find_program(VIGIE_GCC g++ REQUIRED DOC "The GCC whose standard library Clang uses")
  set(gcc "${VIGIE_GCC}")
endif()

function(_vigie_ask_gcc option out)
  execute_process(COMMAND "${gcc}" ${option} OUTPUT_VARIABLE ${out} OUTPUT_STRIP_TRAILING_WHITESPACE
                  COMMAND_ERROR_IS_FATAL ANY)
  return(PROPAGATE ${out})
endfunction()

_vigie_ask_gcc(-dumpversion gcc_version)
if(gcc_version VERSION_LESS 16)
  message(FATAL_ERROR "Vigie needs GCC 16 or later, and ${gcc} is ${gcc_version}")
endif()

if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  _vigie_ask_gcc(-print-libgcc-file-name libgcc)
  cmake_path(GET libgcc PARENT_PATH gcc_folder)
  cmake_path(NORMAL_PATH gcc_folder)
  add_compile_options($<$<COMPILE_LANGUAGE:CXX>:--gcc-install-dir=${gcc_folder}>)
  add_link_options(--gcc-install-dir=${gcc_folder})
endif()

# A GCC that was built for an old glibc, such as conda-forge's, times a condition variable by the wall clock.
# A step back of that clock would then stall the audit trail's syncs and a Reader's timeouts. Debian's glibc has
# the monotonic call. The test e2e/audit_growth fails without this.
add_compile_definitions(_GLIBCXX_USE_PTHREAD_COND_CLOCKWAIT=1)

# Programs look for libstdc++ in lib/vigie beside their own folder, both when installed and in the build folder.
# The name is the linker's: for libstdc++.so.6, GCC can find Debian's older library first.
_vigie_ask_gcc(-print-file-name=libstdc++.so runtime)
file(REAL_PATH "${runtime}" VIGIE_CXX_RUNTIME)
file(MAKE_DIRECTORY "${CMAKE_BINARY_DIR}/lib/vigie")
file(CREATE_LINK "${VIGIE_CXX_RUNTIME}" "${CMAKE_BINARY_DIR}/lib/vigie/libstdc++.so.6" SYMBOLIC)
set(CMAKE_INSTALL_RPATH "$ORIGIN/../lib/vigie")
set(CMAKE_BUILD_WITH_INSTALL_RPATH ON)
