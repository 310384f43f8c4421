# The architecture, as functions: vigie_module declares one folder as one library, vigie_program one
# folder as one executable, vigie_test one folder of tests as one test program.
#
# What makes it bite: a module sees only the folders of the modules it declares. Each folder is
# exposed through its own staged include root (build/<preset>/stage/<module>/<folder> is a link to
# the folder), so an include of an undeclared module does not compile. A dependency must have been
# declared above, so the list in the top CMakeLists.txt is a topological order.

function(_vigie_target folder out)
  string(REPLACE "/" "_" name "${folder}")
  set(${out} "vigie_${name}" PARENT_SCOPE)
endfunction()

function(_vigie_resolve folder out)
  set(targets "")
  foreach(dep IN LISTS ARGN)
    _vigie_target("${dep}" dep_target)
    if(NOT TARGET ${dep_target})
      message(FATAL_ERROR "${folder} depends on ${dep}, which is not declared above it")
    endif()
    list(APPEND targets ${dep_target})
  endforeach()
  set(${out} "${targets}" PARENT_SCOPE)
endfunction()

function(_vigie_stage folder out)
  _vigie_target("${folder}" target)
  set(root "${CMAKE_BINARY_DIR}/stage/${target}")
  get_filename_component(parent "${root}/${folder}" DIRECTORY)
  file(MAKE_DIRECTORY "${parent}")
  if(NOT EXISTS "${root}/${folder}")
    file(CREATE_LINK "${CMAKE_SOURCE_DIR}/${folder}" "${root}/${folder}" SYMBOLIC)
  endif()
  set(${out} "${root}" PARENT_SCOPE)
endfunction()

# vigie_module(FOLDER [FOLDERS subfolder...] [DEPS module...] [PRIVATE_DEPS module...]
#              [EXTERNAL target...] [PUBLIC_EXTERNAL target...])
# FOLDERS are compiled into the same library; `ops/check layers` refuses include cycles between them.
# DEPS appear in the module's headers, PRIVATE_DEPS only in its sources. EXTERNAL libraries are
# private too; a module that must show one in its headers says PUBLIC_EXTERNAL.
function(vigie_module folder)
  cmake_parse_arguments(M "" "" "FOLDERS;DEPS;PRIVATE_DEPS;EXTERNAL;PUBLIC_EXTERNAL" ${ARGN})
  _vigie_target("${folder}" target)
  _vigie_stage("${folder}" stage)
  list(TRANSFORM M_FOLDERS PREPEND "${folder}/")
  set(headers "")
  set(sources "")
  foreach(part IN LISTS M_FOLDERS folder)
    file(GLOB found CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/${part}/*.hpp")
    list(APPEND headers ${found})
    file(GLOB found CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/${part}/*.cpp")
    list(APPEND sources ${found})
  endforeach()
  list(FILTER sources EXCLUDE REGEX "/main\\.cpp$")
  if(NOT headers AND NOT sources)
    return()
  endif()
  _vigie_resolve("${folder}" deps ${M_DEPS})
  _vigie_resolve("${folder}" private_deps ${M_PRIVATE_DEPS})
  set(kind STATIC)
  set(scope PUBLIC)
  if(NOT sources)
    set(kind INTERFACE)
    set(scope INTERFACE)
  endif()
  add_library(${target} ${kind} ${sources})
  target_include_directories(${target} ${scope} "${stage}")
  target_link_libraries(${target} ${scope} ${deps} ${M_PUBLIC_EXTERNAL})
  if(sources)
    target_link_libraries(${target} PRIVATE vigie_flags ${private_deps} ${M_EXTERNAL})
    set_property(GLOBAL APPEND PROPERTY VIGIE_COMPILED ${target})
  elseif(private_deps OR M_EXTERNAL)
    target_link_libraries(${target} INTERFACE ${private_deps} ${M_EXTERNAL})
  endif()
  set_property(GLOBAL APPEND PROPERTY VIGIE_MODULES "${folder}")
endfunction()

# vigie_program(NAME FOLDER [FOLDERS subfolder...] [DEPS ...] [EXTERNAL ...]): FOLDER/main.cpp and its
# neighbours, as build/<preset>/bin/NAME.
function(vigie_program name folder)
  cmake_parse_arguments(M "" "" "FOLDERS;DEPS;EXTERNAL" ${ARGN})
  list(TRANSFORM M_FOLDERS REPLACE ".+" "${CMAKE_SOURCE_DIR}/${folder}/\\0/*.cpp")
  file(GLOB sources CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/${folder}/*.cpp" ${M_FOLDERS})
  if(NOT sources)
    return()
  endif()
  _vigie_resolve("${folder}" deps ${M_DEPS})
  _vigie_stage("${folder}" stage)
  add_executable(${name} ${sources})
  target_include_directories(${name} PRIVATE "${stage}")
  target_link_libraries(${name} PRIVATE vigie_flags ${deps} ${M_EXTERNAL})
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")
  set_property(GLOBAL APPEND PROPERTY VIGIE_COMPILED ${name})
endfunction()

# What may take longest begins first, so that short ones fill the other processors until it ends.
# ctest is given five slots for two processors (ops/test). A test takes two, which leaves one for a test that waits.
function(_vigie_run_test name label timeout)
  math(EXPR limit "2 * ${timeout}")  # `timeout` is for an idle machine, and CI runs lint beside the tests
  set_tests_properties(${name} PROPERTIES LABELS ${label} TIMEOUT ${limit} COST ${timeout} PROCESSORS 2)
endfunction()

# vigie_tests_that_wait(NAME...): they compute for less than half of their time, so two share a processor.
function(vigie_tests_that_wait)
  set_tests_properties(${ARGN} PROPERTIES PROCESSORS 1)
endfunction()

# vigie_test(FOLDER [LABEL unit|scenario|sim|e2e] [SIM pattern] [TIMEOUT s] [DEPS ...] [EXTERNAL ...]
#            [WORDS_OF FOLDER]):
# the *_test.cpp of tests/FOLDER as one GoogleTest program, run by ctest as FOLDER. Tests that match
# SIM (a --gtest_filter) take seconds: they run apart, as FOLDER/sim, with the label sim. WORDS_OF:
# sees the headers of that folder of tests, too.
function(vigie_test folder)
  cmake_parse_arguments(T "" "LABEL;TIMEOUT;SIM;WORDS_OF" "DEPS;EXTERNAL" ${ARGN})
  file(GLOB sources CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/tests/${folder}/*.cpp")
  if(NOT sources)
    return()
  endif()
  if(NOT T_LABEL)
    set(T_LABEL unit)
  endif()
  if(NOT T_TIMEOUT)
    set(T_TIMEOUT 180)
  endif()
  if(VIGIE_SANITIZE)  # everything takes some ten times as long
    math(EXPR T_TIMEOUT "15 * ${T_TIMEOUT}")
  endif()
  _vigie_resolve("tests/${folder}" deps ${T_DEPS})
  string(REPLACE "/" "_" name "${folder}_test")
  _vigie_stage("tests/${folder}" stage)
  add_executable(${name} ${sources})
  set_property(GLOBAL APPEND PROPERTY VIGIE_COMPILED ${name})
  target_include_directories(${name} PRIVATE "${stage}")
  if(T_WORDS_OF)
    _vigie_stage("tests/${T_WORDS_OF}" words)
    target_include_directories(${name} PRIVATE "${words}")
  endif()
  target_link_libraries(${name} PRIVATE vigie_flags ${deps} ${T_EXTERNAL} GTest::gtest_main)
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests")
  set(quick "")
  if(T_SIM)
    set(quick "--gtest_filter=-${T_SIM}")
    add_test(NAME ${folder}/sim COMMAND ${name} "--gtest_filter=${T_SIM}"
             WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
    _vigie_run_test(${folder}/sim sim ${T_TIMEOUT})
  endif()
  add_test(NAME ${folder} COMMAND ${name} ${quick} WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
  _vigie_run_test(${folder} ${T_LABEL} ${T_TIMEOUT})
endfunction()

# vigie_script_test(NAME SCRIPT [LABEL unit|e2e] [TIMEOUT s] [ALONE] [ARGS ...]): a test that is a program
# of its own in tests/. ALONE: it judges how fast or how large something is, so nothing runs beside it.
function(vigie_script_test name script)
  cmake_parse_arguments(S "ALONE" "LABEL;TIMEOUT" "ARGS" ${ARGN})
  if(NOT S_LABEL)
    set(S_LABEL e2e)
  endif()
  if(NOT S_TIMEOUT)
    set(S_TIMEOUT 60)
  endif()
  add_test(NAME ${name} COMMAND "${CMAKE_SOURCE_DIR}/${script}" ${S_ARGS})
  _vigie_run_test(${name} ${S_LABEL} ${S_TIMEOUT})
  set_tests_properties(${name} PROPERTIES RUN_SERIAL ${S_ALONE})
endfunction()
