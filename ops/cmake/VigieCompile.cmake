# Chooses each target's optimisation and precompiled header. Together they halve the time of a clean build.
#
# Optimised code takes four times as long to compile. The command line and the tests are never optimised, because
# they take far longer to compile than to run. Precompiled headers need a unity build.
option(VIGIE_OPTIMISE "Optimise the node, the board and the simulator, as the packages ship them" OFF)
option(VIGIE_OPTIMISE_TESTED "Optimise only the modules in which the tests spend their time" OFF)

set(_vigie_optimised O1 O2)
if(CMAKE_CXX_COMPILER_ID STREQUAL GNU AND CMAKE_BUILD_TYPE MATCHES "Rel")
  set(CMAKE_DISABLE_PRECOMPILE_HEADERS ON)  # the headers would be optimised, and the command line is not
endif()
if(CMAKE_UNITY_BUILD AND NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
  set(_vigie_precompiles TRUE)
  # Only Clang can also instantiate the header's templates and generate their code once for all units.
  string(COMPARE EQUAL "${CMAKE_CXX_COMPILER_ID}" Clang _vigie_shares_code)
endif()

# _vigie_optimise(TARGET KIND): KIND is O1 or O2. GCC refuses a header that was precompiled with other options.
function(_vigie_optimise target kind)
  if(VIGIE_SANITIZE)  # -O2 compiles much longer, and the fortified functions bypass the sanitizers' checks
    target_compile_options(${target} PRIVATE -O1)
    return()
  endif()
  target_compile_options(${target} PRIVATE -${kind} -D_FORTIFY_SOURCE=2 "$<$<BOOL:${VIGIE_OPTIMISE}>:-g1;-gz>")
endfunction()

# _vigie_precompiled(KIND HEADER... [EXTERNAL target...]): the target vigie_precompiled_KIND. With Clang, unless
# KIND is O1 or O2, vigie_precompiled_KIND_code is a library with the code of the header's inline functions and
# template instances, which the units then need not generate.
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
  target_compile_options(${target} PRIVATE "$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>")  # for ccache
  if(kind IN_LIST _vigie_optimised)
    _vigie_optimise(${target} ${kind})
  endif()
  if(kind IN_LIST _vigie_optimised OR NOT _vigie_shares_code)
    return()
  endif()
  target_compile_options(${target} PRIVATE -fpch-codegen)
  set(header "${CMAKE_BINARY_DIR}/CMakeFiles/${target}.dir/cmake_pch.hxx.pch")
  set(object "${CMAKE_BINARY_DIR}/generated/${target}.o")
  add_custom_command(OUTPUT "${object}" DEPENDS ${target} "${header}" VERBATIM
                     COMMAND "${CMAKE_CXX_COMPILER}" ${VIGIE_SANITIZER_FLAGS} ${VIGIE_HARDENING_FLAGS}
                             -fno-omit-frame-pointer -ffunction-sections -fdata-sections
                             -c "${header}" -o "${object}")
  add_library(${target}_code STATIC EXCLUDE_FROM_ALL "${object}")
  set_target_properties(${target}_code PROPERTIES LINKER_LANGUAGE CXX)
  target_link_libraries(${target}_code INTERFACE vigie_messages_types ${P_EXTERNAL})
  target_link_options(${target}_code INTERFACE LINKER:--gc-sections)
endfunction()

# The library vigie_templates: optimised instances of the templates in which unoptimised programs spend most time.
function(_vigie_templates)
  set(source "${CMAKE_BINARY_DIR}/generated/vigie_templates.cpp")
  file(CONFIGURE OUTPUT "${source}" CONTENT [[
template class std::basic_string<char>;
template class std::basic_string_view<char>;
template class std::vector<std::string>;
template std::string vigie::precompiled::use_json<nlohmann::json>(const std::string&);
template std::string vigie::precompiled::use_json<nlohmann::ordered_json>(const std::string&);
]])
  add_library(vigie_templates STATIC EXCLUDE_FROM_ALL "${source}")
  set_target_properties(vigie_templates PROPERTIES UNITY_BUILD OFF)
  target_link_libraries(vigie_templates PRIVATE vigie_flags vigie_messages_types)
  _vigie_optimise(vigie_templates O2)
  target_precompile_headers(vigie_templates REUSE_FROM vigie_precompiled_O2)
endfunction()

# _vigie_link_first(PROGRAM module...): the linker keeps the first copy of an inline function or template instance.
# Naming the optimised modules before an unoptimised program's own code makes it use their faster copies.
function(_vigie_link_first program)
  set(linked "")
  set(pending ${program})
  while(pending)
    list(POP_FRONT pending target)
    foreach(property LINK_LIBRARIES INTERFACE_LINK_LIBRARIES)
      get_target_property(links ${target} ${property})
      list(FILTER links INCLUDE REGEX "^vigie_")
      list(REMOVE_ITEM links ${linked} "")
      list(APPEND linked ${links})
      list(APPEND pending ${links})
    endforeach()
  endwhile()
  foreach(module IN LISTS ARGN)
    if(module IN_LIST linked)
      target_link_options(${program} PRIVATE $<TARGET_FILE:${module}>)
    endif()
  endforeach()
endfunction()

# vigie_compile(TESTED target... HOT target... UNOPTIMISED regex): call it after all targets are declared.
# With VIGIE_OPTIMISE, TESTED and HOT targets get -O2, tests and UNOPTIMISED targets -O0, and the rest -O1.
# With VIGIE_OPTIMISE_TESTED, TESTED targets get -O2 and the rest -O0.
function(vigie_compile)
  cmake_parse_arguments(C "" "UNOPTIMISED" "TESTED;HOT" ${ARGN})
  get_property(targets GLOBAL PROPERTY VIGIE_COMPILED)
  if(_vigie_precompiles)
    _vigie_precompiled(O1)
    _vigie_precompiled(O2)
    _vigie_precompiled(plain <CLI/CLI.hpp>)
    if(BUILD_TESTING)
      _vigie_precompiled(tests <gtest/gtest.h> EXTERNAL GTest::gtest)
    endif()
  endif()
  set(fastest_first "")
  set(unoptimised_programs "")
  foreach(target IN LISTS targets)
    if(CMAKE_BUILD_TYPE MATCHES "Rel" AND target MATCHES "_test$|${C_UNOPTIMISED}")
      target_compile_options(${target} PRIVATE -O0)
    endif()
    set(kind plain)
    if(target MATCHES "_test$" AND NOT target MATCHES "^fuzz_")
      set(kind tests)
    elseif((VIGIE_OPTIMISE AND NOT target MATCHES "^fuzz_|${C_UNOPTIMISED}")
           OR (VIGIE_OPTIMISE_TESTED AND target IN_LIST C_TESTED))
      # Optimised code is not split for quick edits: inlining needs the whole module.
      set_target_properties(${target} PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
      if(target IN_LIST C_TESTED OR target IN_LIST C_HOT)
        set(kind O2)
        list(PREPEND fastest_first ${target})
      else()
        set(kind O1)
        list(APPEND fastest_first ${target})
      endif()
      _vigie_optimise(${target} ${kind})
    endif()
    get_target_property(type ${target} TYPE)
    if(type STREQUAL EXECUTABLE AND NOT kind IN_LIST _vigie_optimised)
      list(APPEND unoptimised_programs ${target})
    endif()
    # An unoptimised header's code depends on messages/types, so that module cannot depend on the code.
    if(_vigie_precompiles AND (kind IN_LIST _vigie_optimised OR NOT target STREQUAL vigie_messages_types))
      target_precompile_headers(${target} REUSE_FROM vigie_precompiled_${kind})
      if(_vigie_shares_code AND NOT kind IN_LIST _vigie_optimised)
        set(scope INTERFACE)  # so that a module compiles without waiting for that code
        if(type STREQUAL EXECUTABLE)
          set(scope PRIVATE)
        endif()
        target_link_libraries(${target} ${scope} vigie_precompiled_${kind}_code)
      endif()
    endif()
  endforeach()
  if(_vigie_shares_code AND VIGIE_OPTIMISE_TESTED)
    _vigie_templates()
    list(PREPEND fastest_first vigie_templates)
    foreach(program IN LISTS unoptimised_programs)
      target_link_libraries(${program} PRIVATE vigie_templates)
    endforeach()
  endif()
  foreach(program IN LISTS unoptimised_programs)
    _vigie_link_first(${program} ${fastest_first})
  endforeach()
endfunction()
