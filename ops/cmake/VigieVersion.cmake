# Generates the one-line source behind ops/telemetry/version.hpp. Every build runs this file as a script, which
# rewrites that source only when the commit has changed. A new commit therefore recompiles nothing else.
#
# The commit comes from git. A tree made by `git archive` has it in ops/cmake/commit.txt (see .gitattributes). Any
# other tree builds without a commit.

if(NOT CMAKE_SCRIPT_MODE_FILE)
  set(version_source "${CMAKE_BINARY_DIR}/generated/version.cpp")
  set(write_version "${CMAKE_COMMAND}" "-DTREE=${CMAKE_SOURCE_DIR}" "-DRELEASE=${PROJECT_VERSION}"
                    "-DOUTPUT=${version_source}" -P "${CMAKE_CURRENT_LIST_FILE}")
  execute_process(COMMAND ${write_version} COMMAND_ERROR_IS_FATAL ANY)  # for tools that read sources before a build
  add_custom_target(vigie_version COMMAND ${write_version} BYPRODUCTS "${version_source}"
                    COMMENT "Checking the commit" VERBATIM)
  target_sources(vigie_ops_telemetry PRIVATE "${version_source}")
  set_source_files_properties("${version_source}" PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
  add_dependencies(vigie_ops_telemetry vigie_version)
  return()
endif()

cmake_policy(VERSION 4.4)
set(hash "")
if(EXISTS "${TREE}/.git")  # otherwise git could report the commit of an enclosing repository
  execute_process(COMMAND git -C "${TREE}" rev-parse HEAD OUTPUT_VARIABLE hash ERROR_QUIET)
elseif(EXISTS "${TREE}/ops/cmake/commit.txt")
  file(READ "${TREE}/ops/cmake/commit.txt" hash)
endif()
set(version "${RELEASE}")
if(hash MATCHES "^[0-9a-f]+\n?$")
  string(SUBSTRING "${hash}" 0 7 hash)
  string(APPEND version "+${hash}")
endif()
file(CONFIGURE OUTPUT "${OUTPUT}" @ONLY
     CONTENT "namespace vigie::telemetry { extern const char generated_version[] = \"@version@\"; }\n")
