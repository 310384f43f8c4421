// HL7 batches: several messages in one frame or file, between BHS and BTS, which FHS and FTS may
// surround. Each message is taken by itself; the answer is a batch of their acknowledgements.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/base/result.hpp"

namespace vigie::hl7 {

/// Blanks, NUL, and the three bytes of a byte order mark.
inline constexpr std::string_view ignorable_bytes{" \t\r\n\0\xEF\xBB\xBF", 8};

/// Of one frame; a longer batch is refused as too large.
inline constexpr std::size_t batch_messages_max = 1000;

struct Batch {
  std::vector<std::string> messages;
  std::string file_header, batch_header;  ///< the first FHS and BHS as sent; empty: none
  std::size_t stray_bytes = 0;            ///< in no message and in no header or trailer
  bool is_stray_first = false;            ///< some of them stand before the first message
  /// It has an envelope or several messages, and nothing else. Anything else is one message, to be
  /// taken or refused as it stands.
  bool is_batch() const {
    const bool has_envelope = !file_header.empty() || !batch_header.empty();
    return stray_bytes == 0 && (has_envelope || messages.size() > 1);
  }
};

/// Total. A message begins at a line that begins with "MSH" and a separator.
Batch split_batch(std::string_view bytes);

/// What stands before and after the acknowledgements of a batch: the headers that it came with,
/// turned round, and their trailers.
std::string answer_opening(const Batch& batch);
std::string answer_closing(const Batch& batch, std::size_t acknowledgements);

// Splits a file's bytes into HL7 messages, whether they are in MLLP frames or bare. It finds the
// same messages as the MLLP listener would. No I/O.

struct MessageFile {
  std::vector<std::string> messages;
  std::string left_out;  ///< what of the file is in no message, for people; empty: nothing
};

/// Framed or bare messages, alone or in batches, segments ended by CR, LF or both. Byte order
/// marks, blanks and NUL around a message say nothing and are not left out.
/// @errors malformed: no message in it; too_large: a frame beyond what a door takes.
Result<MessageFile> split_file(std::string_view bytes);

}  // namespace vigie::hl7
