# Builds the clinical lexicon into the programs. An edit of it assembles one file again, and compiles nothing.
set(lexicon "${CMAKE_SOURCE_DIR}/messages/clinical/lexicon.txt")
set(lexicon_source "${CMAKE_BINARY_DIR}/generated/lexicon.S")
file(CONFIGURE OUTPUT "${lexicon_source}" @ONLY CONTENT [[
.section .rodata
.global vigie_lexicon
vigie_lexicon: .incbin "@lexicon@"
.byte 0
.section .note.GNU-stack,"",%progbits
]])
set_source_files_properties("${lexicon_source}" PROPERTIES OBJECT_DEPENDS "${lexicon}" LANGUAGE ASM)
target_sources(vigie_messages_clinical PRIVATE "${lexicon_source}")
