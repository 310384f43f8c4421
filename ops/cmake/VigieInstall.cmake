# cmake --install. The component `vigie` is for a centre's machine, and `vigie-dev` and `python3-vigie` are for
# writing clients. No test is installed.
#
# share/doc/vigie mirrors the source tree, so that links and the paths that programs print
# ("config/samples/site.toml") are valid there. tests/e2e/cluster/installed_test.py checks this.
include(GNUInstallDirs)
set(doc "${CMAKE_INSTALL_DATAROOTDIR}/doc/vigie")
set(packaging "${CMAKE_SOURCE_DIR}/ops/packaging")

install(TARGETS vigied vigie vigie-data vigie-board vigie-pacs vigie-pdf RUNTIME COMPONENT vigie)
install(FILES "${VIGIE_CXX_RUNTIME}" DESTINATION lib/vigie RENAME libstdc++.so.6 COMPONENT vigie)
install(FILES "${packaging}/vigied.service" "${packaging}/vigie-board.service" "${packaging}/vigie-pacs.service"
              "${packaging}/vigie-backup.service" "${packaging}/vigie-backup.timer"
        DESTINATION lib/systemd/system COMPONENT vigie)
install(FILES "${packaging}/sysusers.conf" DESTINATION lib/sysusers.d RENAME vigie.conf COMPONENT vigie)
install(FILES "${packaging}/tmpfiles.conf" DESTINATION lib/tmpfiles.d RENAME vigie.conf COMPONENT vigie)
# Units name programs by their whole path, which is known when they are installed.
install(CODE [[
  foreach(unit vigied vigie-board vigie-pacs vigie-backup)
    set(file "$ENV{DESTDIR}${CMAKE_INSTALL_PREFIX}/lib/systemd/system/${unit}.service")
    file(READ "${file}" text)
    string(REPLACE "=/usr/bin/" "=${CMAKE_INSTALL_PREFIX}/bin/" text "${text}")
    file(WRITE "${file}" "${text}")
  endforeach()
]] COMPONENT vigie)

# The manual, with every page that it links to.
install(FILES messages/clinical/lexicon.txt DESTINATION "${doc}/messages/clinical" COMPONENT vigie)
install(DIRECTORY ops/docs DESTINATION "${doc}/ops" COMPONENT vigie)
file(GLOB_RECURSE pages RELATIVE "${CMAKE_SOURCE_DIR}" actors/README.md messages/README.md nodes/README.md
     tests/README.md)
foreach(page IN LISTS pages ITEMS README.md ARCHITECTURE.md CHANGELOG.md messages/schema/vigie.capnp)
  get_filename_component(folder "${page}" DIRECTORY)
  install(FILES "${page}" DESTINATION "${doc}/${folder}" COMPONENT vigie)
endforeach()
install(DIRECTORY config/samples DESTINATION "${doc}/config" COMPONENT vigie)

# Alert rules, sample settings for Prometheus and Alertmanager, and dashboards.
install(DIRECTORY ops/alerts/ DESTINATION "${CMAKE_INSTALL_DATAROOTDIR}/vigie/monitoring" COMPONENT vigie
        PATTERN "cases*" EXCLUDE)

# `vigie install` and `vigie join`. Links give the build directory the installed layout.
install(PROGRAMS ops/installer/vigie-install TYPE BIN COMPONENT vigie)
install(DIRECTORY ops/installer DESTINATION share/vigie COMPONENT vigie
        FILES_MATCHING PATTERN "*.py" PATTERN __pycache__ EXCLUDE)
configure_file(ops/installer/vigie-install bin/vigie-install COPYONLY)
file(MAKE_DIRECTORY "${CMAKE_BINARY_DIR}/share/vigie")
file(CREATE_LINK "${CMAKE_SOURCE_DIR}/ops/installer" "${CMAKE_BINARY_DIR}/share/vigie/installer" SYMBOLIC)
file(CREATE_LINK "${CMAKE_SOURCE_DIR}/ops/alerts" "${CMAKE_BINARY_DIR}/share/vigie/monitoring" SYMBOLIC)

# The scripts of `vigie demo --stay`.
install(DIRECTORY ops/story ops/federation ops/hospitals DESTINATION share/vigie/demo COMPONENT vigie
        FILES_MATCHING PATTERN "*.py" PATTERN viewer EXCLUDE PATTERN __pycache__ EXCLUDE)

# Shell completion. `vigie` prints its own; for the daemons, bash-completion reads --help.
set(completions "${CMAKE_BINARY_DIR}/generated/completions")
install(CODE "
  execute_process(COMMAND \"$<TARGET_FILE:vigie>\" completion bash OUTPUT_FILE \"${completions}/vigie\"
                  COMMAND_ERROR_IS_FATAL ANY)
  execute_process(COMMAND \"$<TARGET_FILE:vigie>\" completion zsh OUTPUT_FILE \"${completions}/_vigie\"
                  COMMAND_ERROR_IS_FATAL ANY)
" COMPONENT vigie)
foreach(program vigied vigie-board vigie-pacs)
  file(CONFIGURE OUTPUT "${completions}/${program}" CONTENT "complete -F _longopt ${program}\n")
endforeach()
install(FILES "${completions}/vigie" "${completions}/vigied" "${completions}/vigie-board" "${completions}/vigie-pacs"
        DESTINATION "${CMAKE_INSTALL_DATAROOTDIR}/bash-completion/completions" COMPONENT vigie)
install(FILES "${completions}/_vigie" DESTINATION "${CMAKE_INSTALL_DATAROOTDIR}/zsh/vendor-completions"
        COMPONENT vigie)

# The client SDK: one static library of nodes/client and all that it is made of, and the headers that its own
# include. What it links to, pkg-config knows; find_package(Vigie) asks it.
function(_vigie_parts target out)
  set(parts "${${out}}")
  get_target_property(type ${target} TYPE)
  if(NOT target IN_LIST parts AND NOT type STREQUAL INTERFACE_LIBRARY)
    list(APPEND parts ${target})
    get_target_property(links ${target} LINK_LIBRARIES)
    foreach(link IN LISTS links)
      if(link MATCHES "^vigie_" AND NOT link STREQUAL vigie_flags)
        _vigie_parts(${link} parts)
      endif()
    endforeach()
  endif()
  set(${out} "${parts}" PARENT_SCOPE)
endfunction()
function(_vigie_headers file out)
  set(headers "${${out}}")
  if(NOT file IN_LIST headers)
    list(APPEND headers "${file}")
    file(STRINGS "${CMAKE_SOURCE_DIR}/${file}" includes REGEX "^ *# *include \"")
    foreach(include IN LISTS includes)
      string(REGEX REPLACE "^[^\"]*\"([^\"]+)\".*" "\\1" include "${include}")
      _vigie_headers("${include}" headers)
    endforeach()
  endif()
  set(${out} "${headers}" PARENT_SCOPE)
endfunction()

set(parts "")
_vigie_parts(vigie_nodes_client parts)
list(TRANSFORM parts REPLACE "(.+)" "$<TARGET_OBJECTS:\\1>")
add_library(vigie-client STATIC ${parts})
set_target_properties(vigie-client PROPERTIES LINKER_LANGUAGE CXX)
if(_vigie_shares_code AND NOT VIGIE_OPTIMISE)  # unoptimised modules lack the precompiled header's code
  target_sources(vigie-client PRIVATE "${CMAKE_BINARY_DIR}/generated/vigie_precompiled_plain.o")
endif()
install(TARGETS vigie-client ARCHIVE COMPONENT vigie-dev)

set(headers "")
file(GLOB client CONFIGURE_DEPENDS RELATIVE "${CMAKE_SOURCE_DIR}" "${CMAKE_SOURCE_DIR}/nodes/client/*.hpp")
# Only the library's own sources include these.
list(FILTER client EXCLUDE REGEX "/(local_link|merged_lists|reader_[a-z]+|room_choice|session_pair|signed_texts)\\.hpp$")
foreach(header IN LISTS client)
  _vigie_headers("${header}" headers)
endforeach()
foreach(header IN LISTS headers)
  get_filename_component(folder "${header}" DIRECTORY)
  install(FILES "${header}" DESTINATION "${CMAKE_INSTALL_INCLUDEDIR}/vigie/${folder}" COMPONENT vigie-dev)
endforeach()
set(found "${CMAKE_BINARY_DIR}/generated/found")
file(RELATIVE_PATH up "/${CMAKE_INSTALL_LIBDIR}/pkgconfig" /)
string(REGEX REPLACE "/$" "" up "${up}")
configure_file("${packaging}/vigie.pc.in" "${found}/vigie.pc" @ONLY)
include(CMakePackageConfigHelpers)
write_basic_package_version_file("${found}/VigieConfigVersion.cmake" COMPATIBILITY SameMajorVersion)
install(FILES "${found}/vigie.pc" DESTINATION "${CMAKE_INSTALL_LIBDIR}/pkgconfig" COMPONENT vigie-dev)
install(FILES "${packaging}/VigieConfig.cmake" "${found}/VigieConfigVersion.cmake"
        DESTINATION "${CMAKE_INSTALL_LIBDIR}/cmake/Vigie" COMPONENT vigie-dev)
install(DIRECTORY ops/packaging/example/ DESTINATION "${CMAKE_INSTALL_DATAROOTDIR}/doc/vigie-dev/examples"
        COMPONENT vigie-dev PATTERN "*.py" EXCLUDE PATTERN __pycache__ EXCLUDE)
# Here only so that it is looked at like the rest: ops/check package builds it as others do.
vigie_program(vigie-example ops/packaging/example DEPS nodes/client)
set_target_properties(vigie-example PROPERTIES EXCLUDE_FROM_ALL ON)
vigie_program(vigie-example-reader ops/packaging/example/reader DEPS nodes/client)

install(DIRECTORY nodes/client/python/vigie DESTINATION lib/python3/dist-packages COMPONENT python3-vigie
        PATTERN __pycache__ EXCLUDE)
install(PROGRAMS "${packaging}/example/reader.py" DESTINATION "${CMAKE_INSTALL_DATAROOTDIR}/doc/python3-vigie/examples"
        COMPONENT python3-vigie)
