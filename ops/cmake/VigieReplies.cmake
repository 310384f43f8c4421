# Adds the generated JSON writers and readers to messages/replies: one source for each header.
file(GLOB _reply_headers CONFIGURE_DEPENDS "${CMAKE_SOURCE_DIR}/messages/replies/*.hpp")
file(GLOB _reply_generator "${CMAKE_SOURCE_DIR}/messages/replies/generator/*.py")
set(VIGIE_REPLY_INPUTS ${_reply_headers} ${_reply_generator})
set(_reply_out "${CMAKE_BINARY_DIR}/generated/replies")
list(TRANSFORM _reply_headers REPLACE "^.*/(.*)\\.hpp$" "${_reply_out}/\\1_json.cpp" OUTPUT_VARIABLE _reply_sources)
add_custom_command(OUTPUT ${_reply_sources} DEPENDS ${VIGIE_REPLY_INPUTS} VERBATIM COMMENT "Generating the replies' JSON"
                   COMMAND "${CMAKE_SOURCE_DIR}/messages/replies/generator/reply_sources.py" "${_reply_out}")
target_sources(vigie_messages_replies PRIVATE ${_reply_sources})
