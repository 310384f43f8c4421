#include "messages/hl7/syntax/batch.hpp"

#include <algorithm>

#include "messages/hl7/syntax/message.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::string_view batch_line_ends = "\r\n\x1C";

bool is_separator_sign(char c) {
  const bool is_alphanumeric =
      (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z');
  return c > ' ' && !is_alphanumeric;
}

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

}  // namespace

Batch split_batch(std::string_view bytes) {
  Batch out;
  bool is_in_message = false;
  char separator = '|';
  while (!bytes.empty()) {
    const std::size_t end = std::min(bytes.find_first_of(batch_line_ends), bytes.size());
    const std::string_view whole = bytes.substr(0, end + 1);
    const std::size_t begin = std::min(bytes.substr(0, end).find_first_not_of(says_nothing), end);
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

}  // namespace vigie::hl7
