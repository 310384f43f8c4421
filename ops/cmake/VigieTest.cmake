# Registers tests with ctest. ops/check.d/suite reads their labels, and builds their REQUIRED_FILES before it runs them.

# _vigie_add_test(NAME LABEL TIMEOUT [NEEDS target...] COMMAND ...)
# ctest gets seven slots for two processors. A test takes two, which leaves one for a test that waits. The tests with
# the longest timeouts start first, so that short ones fill the slots at the end.
function(_vigie_add_test name label timeout)
  cmake_parse_arguments(A "" "" "NEEDS;COMMAND" ${ARGN})
  list(TRANSFORM A_NEEDS REPLACE ".+" "$<TARGET_FILE:\\0>")
  math(EXPR limit "2 * ${timeout}")  # `timeout` is for an idle machine, and other tests run beside this one
  add_test(NAME ${name} COMMAND ${A_COMMAND} WORKING_DIRECTORY "${CMAKE_SOURCE_DIR}")
  set_tests_properties(${name} PROPERTIES LABELS "${label}" TIMEOUT ${limit} COST ${timeout} PROCESSORS 2
                       REQUIRED_FILES "${A_NEEDS}")
  set_property(GLOBAL PROPERTY VIGIE_COMMAND_${name} ${A_COMMAND})
endfunction()

# vigie_short_test(NAME ARGUMENT...): the test NAME/short runs NAME with these further arguments, and replaces it in
# ops/test. NAME gets the label extended, so `ops/test --ci` still runs it whole. Only `ctest -C short` knows
# NAME/short, so that plain ctest runs no case twice.
function(vigie_short_test name)
  get_property(command GLOBAL PROPERTY VIGIE_COMMAND_${name})
  add_test(NAME ${name}/short CONFIGURATIONS short COMMAND ${command} ${ARGN})
  foreach(property LABELS TIMEOUT COST PROCESSORS REQUIRED_FILES WORKING_DIRECTORY ENVIRONMENT)
    get_property(value TEST ${name} PROPERTY ${property})
    set_property(TEST ${name}/short PROPERTY ${property} "${value}")
  endforeach()
  set_property(TEST ${name}/short APPEND PROPERTY LABELS short)
  set_property(TEST ${name} APPEND PROPERTY LABELS extended)
endfunction()

# vigie_leave_to_ci(NAME PATTERN...): NAME/short is the GoogleTest test NAME without these cases.
function(vigie_leave_to_ci name)
  get_property(command GLOBAL PROPERTY VIGIE_COMMAND_${name})
  list(GET command -1 negative_filter)
  string(JOIN ":" filter ${negative_filter} ${ARGN})
  vigie_short_test(${name} "${filter}")
endfunction()

# The sources under these folders of tests/ that no earlier program has. They are sorted by file name, so that moving
# one to a subfolder does not regroup the unity build.
function(_vigie_test_sources out)
  list(TRANSFORM ARGN REPLACE ".+" "${CMAKE_SOURCE_DIR}/tests/\\0/*.cpp" OUTPUT_VARIABLE patterns)
  file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${patterns})
  get_property(taken GLOBAL PROPERTY VIGIE_TEST_SOURCES)
  list(REMOVE_ITEM sources ${taken} "")
  list(SORT sources COMPARE FILE_BASENAME)
  set_property(GLOBAL APPEND PROPERTY VIGIE_TEST_SOURCES ${sources})
  set(${out} "${sources}" PARENT_SCOPE)
endfunction()

# vigie_test(FOLDER [LABEL unit|sim] [SIM filter] [SLOW filter] [TIMEOUT s] [RUNS program...] [WORDS_OF FOLDER...]
#            [WITH FOLDER...] [DEPS ...] [EXTERNAL ...]): the sources under tests/FOLDER as one GoogleTest program, and
# the test FOLDER. The folders in WITH share the program, which saves build time, and become labels of the test.
# Cases that match SIM run as FOLDER/sim, with the label sim. Cases that match SLOW take seconds without optimisation,
# and run as FOLDER/slow. WORDS_OF names other folders of tests whose headers it includes.
function(vigie_test folder)
  cmake_parse_arguments(T "" "LABEL;TIMEOUT;SIM;SLOW" "WITH;WORDS_OF;RUNS;DEPS;EXTERNAL" ${ARGN})
  _vigie_test_sources(sources ${folder} ${T_WITH})
  if(NOT T_LABEL)
    set(T_LABEL unit)
  endif()
  if(NOT T_TIMEOUT)
    set(T_TIMEOUT 120)
  endif()
  if(VIGIE_SANITIZE)  # everything takes some ten times as long
    math(EXPR T_TIMEOUT "20 * ${T_TIMEOUT}")
  endif()
  _vigie_resolve("tests/${folder}" deps ${T_DEPS})
  string(REPLACE "/" "_" name "${folder}_test")
  add_executable(${name} ${sources})
  set_property(GLOBAL APPEND PROPERTY VIGIE_COMPILED ${name})
  foreach(included ${folder} ${T_WITH} ${T_WORDS_OF})
    _vigie_stage("tests/${included}" stage)
    target_include_directories(${name} PRIVATE "${stage}")
  endforeach()
  target_link_libraries(${name} PRIVATE vigie_flags ${VIGIE_SUPPORT} ${deps} ${T_EXTERNAL} GTest::gtest_main)
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/tests"
                        UNITY_BUILD_BATCH_SIZE 16)
  set(labels ${T_LABEL} ${T_WITH})
  set(run ${T_TIMEOUT} NEEDS ${name} ${T_RUNS} COMMAND ${name})
  if(T_SIM)
    _vigie_add_test(${folder}/sim sim ${run} "--gtest_filter=${T_SIM}")
  endif()
  if(T_SLOW)
    _vigie_add_test(${folder}/slow "${labels}" ${run} "--gtest_filter=${T_SLOW}")
  endif()
  string(JOIN ":" apart ${T_SIM} ${T_SLOW})
  _vigie_add_test(${folder} "${labels}" ${run} "--gtest_filter=-${apart}")
endfunction()

# vigie_script_test(NAME SCRIPT LABEL TIMEOUT [RUNS program...]): a script in tests/. One that runs programs gets the
# build folder as its argument.
function(vigie_script_test name script label timeout)
  cmake_parse_arguments(S "" "" "RUNS" ${ARGN})
  set(command "${CMAKE_SOURCE_DIR}/tests/${script}")
  if(S_RUNS)
    list(APPEND command "${CMAKE_BINARY_DIR}")
  endif()
  _vigie_add_test(${name} ${label} ${timeout} NEEDS ${S_RUNS} COMMAND ${command})
endfunction()

# vigie_pytest(NAME FILE program...): a file of end-to-end tests. Its markers (tests/pytest.ini) decide its tier.
function(vigie_pytest name file)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS "${file}")
  file(STRINGS "${file}" markers REGEX "pytest\\.mark\\.")
  _vigie_add_test(${name} e2e 600 NEEDS ${ARGN} COMMAND /usr/bin/pytest -v "${file}")
  set_tests_properties(${name} PROPERTIES ENVIRONMENT "VIGIE_BIN=${CMAKE_BINARY_DIR}/bin" COST 240)
  if(markers MATCHES "mark\\.waits")
    set_tests_properties(${name} PROPERTIES PROCESSORS 1 COST 600)
  endif()
  if(markers MATCHES "mark\\.long")
    set_property(TEST ${name} APPEND PROPERTY LABELS long)
  elseif(markers MATCHES "mark\\.short")
    vigie_short_test(${name} -m short)
  elseif(markers MATCHES "mark\\.represented_by")
    set_property(TEST ${name} APPEND PROPERTY LABELS extended)
  endif()
endfunction()
