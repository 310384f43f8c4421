# The architecture, as functions: vigie_module declares one folder as one library, vigie_program one
# folder as one executable.
#
# What makes it bite: a module sees only the folders of the modules it declares. Each folder is
# exposed through its own staged include root (build/<preset>/stage/<module>/<folder> is a link to
# the folder), so an include of an undeclared module does not compile. A dependency must have been
# declared above, so the list in the top CMakeLists.txt is a topological order. Every target
# declared after messages/support may use that module without declaring it.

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
    target_link_libraries(${target} PRIVATE vigie_flags ${VIGIE_SUPPORT} ${private_deps} ${M_EXTERNAL})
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
  target_link_libraries(${name} PRIVATE vigie_flags ${VIGIE_SUPPORT} ${deps} ${M_EXTERNAL})
  set_target_properties(${name} PROPERTIES RUNTIME_OUTPUT_DIRECTORY "${CMAKE_BINARY_DIR}/bin")
  set_property(GLOBAL APPEND PROPERTY VIGIE_COMPILED ${name})
endfunction()
