#include "messages/hl7/syntax/message_file.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "messages/hl7/syntax/batch.hpp"
#include "messages/hl7/syntax/mllp.hpp"
#include "messages/types/limits.hpp"

namespace vigie::hl7 {
namespace {

/// Bytes outside of frames that say something.
std::size_t outside_frames(std::string_view bytes) {
  std::size_t count = 0;
  while (!bytes.empty()) {
    const std::size_t begin = std::min(bytes.find('\x0B'), bytes.size());
    const bool says = bytes.substr(0, begin).find_first_not_of(says_nothing) != bytes.npos;
    count += says ? begin : 0;
    bytes.remove_prefix(begin);
    const std::size_t end = bytes.find('\x1C');
    bytes.remove_prefix(end == bytes.npos ? bytes.size() : end + 1);
  }
  return count;
}

Result<MessageFile> split_framed(std::string_view bytes) {
  MessageFile file;
  MllpReader reader;
  std::vector<std::string> frames;
  if (const auto read = reader.feed(bytes, frames); !read) {
    return Error{read.error().code, "an MLLP frame of more than " +
                                        std::to_string(limits::mllp_frame_bytes) + " bytes"};
  }
  for (std::string& frame : frames) {
    Batch batch = split_batch(frame);
    if (!batch.is_batch()) batch.messages = {std::move(frame)};
    for (std::string& message : batch.messages) file.messages.push_back(std::move(message));
  }
  if (reader.in_frame()) {
    file.left_out = "the last MLLP frame has no end";
  } else if (const std::size_t count = outside_frames(bytes); count > 0) {
    file.left_out = std::to_string(count) + " bytes outside of MLLP frames";
  }
  return file;
}

MessageFile split_bare(std::string_view bytes) {
  Batch batch = split_batch(bytes);
  MessageFile file{std::move(batch.messages), {}};
  if (batch.stray_bytes > 0) {
    file.left_out = std::to_string(batch.stray_bytes) + " bytes " +
                    (batch.is_stray_first ? "before the first MSH" : "outside of any message");
  }
  return file;
}

}  // namespace

Result<MessageFile> split_file(std::string_view bytes) {
  // A vertical tab after the first header is pasted text, not a frame.
  const bool framed = bytes.find('\x0B') < bytes.find("MSH");
  auto file = framed ? split_framed(bytes) : Result<MessageFile>(split_bare(bytes));
  if (file && file->messages.empty()) {
    return Error{Errc::malformed, "no HL7 v2 message: none begins with MSH" +
                                      (file->left_out.empty() ? "" : "; " + file->left_out)};
  }
  return file;
}

}  // namespace vigie::hl7
