# Chooses each target's optimisation and precompiled header. Together they halve the time of a clean build.
#
# With VIGIE_OPTIMISE, the node and the board are optimised. The command line and the tests never are, because
# they take far longer to compile than to run. Precompiled headers need Clang and a unity build.
option(VIGIE_OPTIMISE "Optimise the node, the board and the simulator" OFF)

if(CMAKE_CXX_COMPILER_ID STREQUAL Clang AND CMAKE_UNITY_BUILD AND NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
  set(_vigie_precompiles TRUE)
endif()

# _vigie_precompiled(KIND HEADER... [EXTERNAL target...]): the target vigie_precompiled_KIND. Unless KIND is
# `optimised`, it is also a library with the code of the header's inline functions and template instances,
# which the units then need not generate.
function(_vigie_precompiled kind)
  cmake_parse_arguments(P "" "" "EXTERNAL" ${ARGN})
  set(target vigie_precompiled_${kind})
  set(empty "${CMAKE_BINARY_DIR}/generated/${target}.cpp")
  file(CONFIGURE OUTPUT "${empty}" CONTENT "")
  add_library(${target} OBJECT EXCLUDE_FROM_ALL "${empty}")
  set_target_properties(${target} PROPERTIES UNITY_BUILD OFF)
  target_precompile_headers(${target} PRIVATE "${CMAKE_SOURCE_DIR}/ops/cmake/precompiled.hpp" ${P_UNPARSED_ARGUMENTS})
  target_include_directories(${target} PRIVATE "${CMAKE_BINARY_DIR}/stage/vigie_messages_types")
  target_link_libraries(${target} PRIVATE vigie_flags ${P_EXTERNAL})
  target_compile_options(${target} PRIVATE "SHELL:-Xclang -fno-pch-timestamp")  # for ccache
  if(kind STREQUAL optimised)
    target_compile_options(${target} PRIVATE -O2)
    return()
  endif()
  target_compile_options(${target} PRIVATE -fpch-codegen)
  set(header "${CMAKE_BINARY_DIR}/CMakeFiles/${target}.dir/cmake_pch.hxx.pch")
  set(object "${CMAKE_BINARY_DIR}/generated/${target}.o")
  add_custom_command(OUTPUT "${object}" DEPENDS ${target} "${header}" VERBATIM
                     COMMAND "${CMAKE_CXX_COMPILER}" ${VIGIE_SANITIZER_FLAGS} -fno-omit-frame-pointer
                             -ffunction-sections -fdata-sections -c "${header}" -o "${object}")
  add_library(${target}_code STATIC EXCLUDE_FROM_ALL "${object}")
  set_target_properties(${target}_code PROPERTIES LINKER_LANGUAGE CXX)
  target_link_libraries(${target}_code INTERFACE vigie_messages_types ${P_EXTERNAL})
  target_link_options(${target}_code INTERFACE LINKER:--gc-sections)
endfunction()

# vigie_compile(HOT target... COMMAND_LINE regex UNOPTIMISED target...): call it after all targets are declared.
# HOT targets get -O2. Tests, UNOPTIMISED and COMMAND_LINE targets get -O0, and the rest -O1.
function(vigie_compile)
  cmake_parse_arguments(C "" "COMMAND_LINE" "HOT;UNOPTIMISED" ${ARGN})
  get_property(targets GLOBAL PROPERTY VIGIE_COMPILED)
  if(_vigie_precompiles)
    _vigie_precompiled(optimised)
    _vigie_precompiled(plain)
    _vigie_precompiled(command_line <CLI/CLI.hpp>)
    _vigie_precompiled(tests <gtest/gtest.h> EXTERNAL GTest::gtest)
  endif()
  foreach(target IN LISTS targets)
    if(target MATCHES "_test$" AND NOT target MATCHES "^fuzz_")
      set(kind tests)
    elseif(target MATCHES "${C_COMMAND_LINE}")
      set(kind command_line)
    elseif(NOT VIGIE_OPTIMISE OR target IN_LIST C_UNOPTIMISED OR target MATCHES "_test$")
      set(kind plain)
    else()
      set(kind optimised)
      set(level -O1)
      if(target IN_LIST C_HOT)
        set(level -O2)
      endif()
      target_compile_options(${target} PRIVATE ${level} -g1 -gz)
    endif()
    # The header's code depends on messages/types, so that module cannot depend on the code.
    if(_vigie_precompiles AND NOT target STREQUAL vigie_messages_types)
      target_precompile_headers(${target} REUSE_FROM vigie_precompiled_${kind})
      if(NOT kind STREQUAL optimised)
        target_link_libraries(${target} PRIVATE vigie_precompiled_${kind}_code)
      endif()
    endif()
  endforeach()
endfunction()
