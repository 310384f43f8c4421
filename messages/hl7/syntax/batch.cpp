#include "messages/hl7/syntax/batch.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/syntax/mllp.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::string_view batch_line_ends = "\r\n\x1C";

bool is_separator_sign(char c) { return c > ' ' && !support::is_alphanumeric(c); }

/// Text may hold line ends, so "BTS, option ..." must not pass for a trailer.
bool is_envelope(std::string_view line, char separator) {
  const std::string_view name = line.substr(0, 3);
  if (name == "FHS" || name == "BHS") {
    return line.size() > 4 && is_separator_sign(line[3]) && is_separator_sign(line[4]);
  }
  return (name == "BTS" || name == "FTS") && (line.size() == 3 || line[3] == separator);
}

/// Sender and receiver change places; field 12 names the batch that is answered.
std::string turned_round(std::string_view header) {
  if (header.empty()) return {};
  const char separator = header[3];
  std::string out(header.substr(0, 3));
  for (const int field : {2, 5, 6, 3, 4, 0, 0, 0, 0, 0, 11}) {
    out.append(1, separator)
        .append(field == 0 ? std::string_view() : piece(header, separator, field));
  }
  return out.substr(0, out.find_last_not_of(separator) + 1) + '\r';
}

/// Bytes outside of frames that say something.
std::size_t outside_frames(std::string_view bytes) {
  std::size_t count = 0;
  while (!bytes.empty()) {
    const std::size_t begin = std::min(bytes.find('\x0B'), bytes.size());
    const bool has_content =
        bytes.substr(0, begin).find_first_not_of(ignorable_bytes) != bytes.npos;
    count += has_content ? begin : 0;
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

Batch split_batch(std::string_view bytes) {
  Batch out;
  bool is_in_message = false;
  char separator = '|';
  while (!bytes.empty()) {
    const std::size_t end = std::min(bytes.find_first_of(batch_line_ends), bytes.size());
    const std::string_view whole = bytes.substr(0, end + 1);
    const std::size_t begin =
        std::min(bytes.substr(0, end).find_first_not_of(ignorable_bytes), end);
    const std::string_view line = bytes.substr(begin, end - begin);
    bytes.remove_prefix(whole.size());
    if (line.size() > 3 && line.starts_with("MSH") && is_separator_sign(line[3])) {
      out.messages.emplace_back(whole);
      is_in_message = true;
      separator = line[3];
    } else if (is_envelope(line, separator)) {
      std::string& header = line[0] == 'F' ? out.file_header : out.batch_header;
      if (line[1] == 'H' && header.empty()) header = line;
      if (line[1] == 'H') separator = line[3];
      is_in_message = false;
    } else if (is_in_message) {
      out.messages.back() += whole;
    } else if (!line.empty()) {
      out.stray_bytes += whole.size();
      out.is_stray_first = out.is_stray_first || out.messages.empty();
    }
  }
  return out;
}

std::string answer_opening(const Batch& batch) {
  return turned_round(batch.file_header) + turned_round(batch.batch_header);
}

std::string answer_closing(const Batch& batch, std::size_t acknowledgements) {
  const auto trailer = [](const char* name, const std::string& header, std::size_t count) {
    return header.empty() ? std::string() : name + (header[3] + std::to_string(count)) + '\r';
  };
  return trailer("BTS", batch.batch_header, acknowledgements) +
         trailer("FTS", batch.file_header, 1);
}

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
