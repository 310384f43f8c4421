// Splits a file's bytes into HL7 messages, whether they are in MLLP frames or bare. It finds the
// same messages as the MLLP listener would. No I/O.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/types/result.hpp"

namespace vigie::hl7 {

struct MessageFile {
  std::vector<std::string> messages;
  std::string left_out;  ///< what of the file is in no message, for people; empty: nothing
};

/// Framed or bare messages, alone or in batches, segments ended by CR, LF or both. Byte order
/// marks, blanks and NUL around a message say nothing and are not left out.
/// @errors malformed: no message in it; too_large: a frame beyond what a door takes.
Result<MessageFile> split_file(std::string_view bytes);

}  // namespace vigie::hl7
