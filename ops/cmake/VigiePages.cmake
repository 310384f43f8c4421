# vigie_pages(TARGET FOLDER FILE...): compiles the TypeScript pages in FOLDER into the build's `pages` folder,
# and embeds the result and the other files in TARGET. nodes/board/pages.cpp finds them through the generated
# "pages.inc".
set(VIGIE_PAGES "" CACHE PATH "Pages that nodes/board/pages/compile has built, for a build without npm")

function(vigie_pages target folder)
  set(folder "${CMAKE_SOURCE_DIR}/${folder}")
  set(pages index.html app.js app.css worker.js vigie.svg inter.ttf)
  set(outputs ${pages} licenses.md)  # ops/package adds it to the copyright file
  if(VIGIE_PAGES)
    list(TRANSFORM outputs PREPEND "${VIGIE_PAGES}/" OUTPUT_VARIABLE sources)
    set(command "${CMAKE_COMMAND}" -E copy ${sources})
  else()
    file(GLOB_RECURSE sources CONFIGURE_DEPENDS "${folder}/*.html" "${folder}/*.css" "${folder}/*.ts" "${folder}/*.tsx"
         "${folder}/*.svg")
    list(APPEND sources "${folder}/compile" "${folder}/tsconfig.json" "${CMAKE_SOURCE_DIR}/package-lock.json")
    set(command "${folder}/compile")
  endif()
  list(TRANSFORM pages PREPEND "${CMAKE_BINARY_DIR}/pages/")
  list(TRANSFORM outputs PREPEND "${CMAKE_BINARY_DIR}/pages/")
  file(MAKE_DIRECTORY "${CMAKE_BINARY_DIR}/pages")
  add_custom_command(OUTPUT ${outputs} DEPENDS ${sources} VERBATIM COMMENT "Compiling the pages"
                     COMMAND ${command} "${CMAKE_BINARY_DIR}/pages")
  set(out "${CMAKE_BINARY_DIR}/generated/pages")
  set(assembler "")
  set(list "")
  set(number 0)
  foreach(file IN LISTS pages ARGN)
    get_filename_component(name "${file}" NAME)
    string(APPEND assembler ".global vigie_page_${number}, vigie_page_end_${number}\n"
           "vigie_page_${number}: .incbin \"${file}\"\nvigie_page_end_${number}: .byte 0\n")
    string(APPEND list "PAGE(${number}, \"${name}\")\n")
    math(EXPR number "${number} + 1")
  endforeach()
  file(CONFIGURE OUTPUT "${out}/pages.S" @ONLY
       CONTENT ".section .rodata\n${assembler}.section .note.GNU-stack,\"\",%progbits\n")
  file(CONFIGURE OUTPUT "${out}/pages.inc" CONTENT "${list}" @ONLY)
  set_source_files_properties("${out}/pages.S" PROPERTIES OBJECT_DEPENDS "${pages};${ARGN}" LANGUAGE ASM)
  target_sources(${target} PRIVATE "${out}/pages.S")
  target_include_directories(${target} PRIVATE "${out}")
endfunction()

# vigie_api_description(FOLDER FILE): builds the OpenAPI document FILE from the fragments in FOLDER and the protocol.
function(vigie_api_description folder output)
  set(folder "${CMAKE_SOURCE_DIR}/${folder}")
  file(GLOB sources CONFIGURE_DEPENDS "${folder}/*.yaml" "${folder}/*.py")
  add_custom_command(OUTPUT "${output}" VERBATIM COMMENT "Building the API description"
                     DEPENDS ${sources} ${VIGIE_REPLY_INPUTS} messages/schema/vigie.capnp messages/types/protocol/commands.inc
                     COMMAND "${folder}/generate.py" --openapi "${output}")
endfunction()
