#include "messages/hl7/syntax/message.hpp"

#include <algorithm>
#include <map>

#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::size_t repetitions_max = 64;

bool is_letter(char c) { return support::is_upper(c) || support::is_lower(c); }
bool is_blank(char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n'; }

constexpr std::string_view line_ends = "\r\n";
constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";

/// Can separate: a printable ASCII sign that no text is made of.
bool is_separator(char c) { return c > ' ' && c < 0x7F && !support::is_digit(c) && !is_letter(c); }

/// "MSH|^~\&" and the like. MSH-2 may be shorter than four signs: the usual ones fill it up.
std::optional<Separators> read_separators(std::string_view text) {
  if (text.size() < 5 || text.substr(0, 3) != "MSH") {
    return std::nullopt;
  }
  Separators out;
  out.field = text[3];
  const std::string_view encoding = text.substr(4, text.find(text[3], 4) - 4);
  char* const places[] = {&out.component, &out.repetition, &out.escape, &out.subcomponent};
  for (std::size_t i = 0; i < std::min<std::size_t>(4, encoding.size()); ++i) {
    *places[i] = encoding[i];
  }
  const char all[] = {out.field, out.component, out.repetition, out.escape, out.subcomponent};
  for (std::size_t i = 0; i < 5; ++i) {
    if (!is_separator(all[i]) || std::count(std::begin(all), std::end(all), all[i]) != 1) {
      return std::nullopt;
    }
  }
  return out;
}

/// The message in a frame: without byte order marks and blanks around it, nor the NUL or 1C that
/// some senders count as part of it.
std::string_view content_of(std::string_view frame) {
  while (!frame.empty() && (is_blank(frame.front()) || frame.starts_with(byte_order_mark))) {
    frame.remove_prefix(is_blank(frame.front()) ? 1 : byte_order_mark.size());
  }
  const auto is_end = [](char c) { return is_blank(c) || c == '\0' || c == '\x1C'; };
  while (!frame.empty() && is_end(frame.back())) {
    frame.remove_suffix(1);
  }
  return frame;
}

/// Decodes by MSH-18, which is ASCII in every set that Vigie reads.
Decoded decode_frame(std::string_view frame, const Separators& separators,
                     std::optional<Charset> of_feed) {
  const std::string_view msh = frame.substr(0, frame.find_first_of(line_ends));
  return decode_message(frame, piece(msh, separators.field, 18), separators.repetition, of_feed);
}

/// Segments that some systems send without any field.
constexpr std::string_view bare_segments[] = {"EVN", "PID", "PD1", "PV1", "PV2", "AL1",
                                              "DG1", "ORC", "TQ1", "OBR", "OBX", "NTE",
                                              "IPC", "ZDS", "MRG", "ADD"};

/// Three signs and the separator. Small letters count, so that "orc|" is refused, not lost in the
/// text before it.
bool begins_segment(std::string_view text, char field) {
  const std::string_view name = text.substr(0, 3);
  const auto name_sign = [](char c) { return is_letter(c) || support::is_digit(c); };
  if (name.size() < 3 || !is_letter(name[0]) || !name_sign(name[1]) || !name_sign(name[2])) {
    return false;
  }
  if (text.size() == 3 || line_ends.contains(text[3])) {
    return std::find(std::begin(bare_segments), std::end(bare_segments), name) !=
           std::end(bare_segments);
  }
  return text[3] == field;
}

/// Where the first segment of `text` ends. Typed and pasted text has line ends that nobody escaped:
/// a line that begins no segment goes on with the one before. Only a header and a bare name have no
/// such text.
std::size_t segment_end(std::string_view text, char field) {
  std::size_t end = text.find_first_of(line_ends);
  while (end != std::string_view::npos && end > 3 && !text.starts_with("MSH")) {
    const std::size_t next = text.find_first_not_of(" \t\r\n", end);
    if (next == std::string_view::npos || begins_segment(text.substr(next), field)) {
      break;
    }
    end = text.find_first_of(line_ends, next);
  }
  return std::min(end, text.size());
}

Segment make_segment(std::string_view line, char field) {
  Segment out;
  out.name = line.substr(0, 3);
  out.raw = line;
  out.fields = split(line, field, fields_per_segment + 1);
  if (out.name == "MSH") {
    out.fields.insert(out.fields.begin() + 1, line.substr(3, 1));  // MSH-1 is the separator itself
  }
  return out;
}

Refusal malformed(std::string segment, int occurrence, std::string text) {
  return {ErrorCode::segment_sequence, {std::move(segment), occurrence}, std::move(text)};
}

/// Appends each ADD segment to the segment that it continues. One that follows the header continues
/// another message, and stays a segment.
std::string with_continuations(std::string text, char field) {
  const std::string start = {'A', 'D', 'D', field};
  if (!text.contains("ADD")) {
    return text;
  }
  std::string out;
  bool can_continue = false;
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view line = rest.substr(0, segment_end(rest, field));
    if (can_continue && (line.starts_with(start) || line == "ADD")) {
      out += line.substr(std::min(start.size(), line.size()));
    } else {
      can_continue = !out.empty();
      out.append(out.empty() ? "" : "\r").append(line);
    }
    rest.remove_prefix(std::min(rest.find_first_not_of(" \t\r\n", line.size()), rest.size()));
  }
  return out;
}

}  // namespace

std::string_view piece(std::string_view text, char separator, int index) {
  for (int i = 1; i < index; ++i) {
    const std::size_t at = text.find(separator);
    if (at == std::string_view::npos) {
      return {};
    }
    text.remove_prefix(at + 1);
  }
  return text.substr(0, text.find(separator));
}

std::vector<std::string_view> split(std::string_view text, char separator, std::size_t count_max) {
  std::vector<std::string_view> out;
  while (out.size() + 1 < count_max) {
    const std::size_t at = text.find(separator);
    if (at == std::string_view::npos) {
      break;
    }
    out.push_back(text.substr(0, at));
    text.remove_prefix(at + 1);
  }
  out.push_back(text);
  return out;
}

Checked<Message> Message::parse(std::string_view frame, std::optional<Charset> of_feed) {
  frame = content_of(frame);
  const auto separators = read_separators(frame);
  if (!separators) {
    return malformed("MSH", 1, "Le message ne commence pas par un segment MSH lisible");
  }
  Decoded decoded = decode_frame(frame, *separators, of_feed);
  Message out;
  out.separators_ = *separators;
  out.charset_ = decoded.charset;
  out.bad_charset_ = decoded.bad;
  out.beyond_ascii_ = !encoding::is_ascii(decoded.text);
  out.buffer_ = std::make_unique<const std::string>(
      with_continuations(std::move(decoded.text), separators->field));
  std::string_view rest = *out.buffer_;
  while (!rest.empty()) {
    const std::size_t end = segment_end(rest, separators->field);
    if (auto refusal = out.add(rest.substr(0, end))) {
      return *std::move(refusal);
    }
    rest.remove_prefix(std::min(rest.find_first_not_of(" \t\r\n", end), rest.size()));
  }
  std::map<std::string_view, int> counts;
  for (Segment& segment : out.segments_) segment.occurrence = ++counts[segment.name];
  return out;
}

std::optional<Refusal> Message::add(std::string_view line) {
  const std::string_view name = line.substr(0, 3);
  if (!begins_segment(line, separators_.field) ||
      !std::none_of(name.begin(), name.end(), support::is_lower)) {
    return malformed(
        {}, 1, "Ligne " + std::to_string(segments_.size() + 1) + " : ce n'est pas un segment");
  }
  if (segments_.size() == segments_per_message) {
    return malformed(std::string(name), 1, "Trop de segments");
  }
  Segment segment = make_segment(line, separators_.field);
  if (segment.fields.size() > fields_per_segment) {
    return malformed(std::string(name), 1, "Trop de champs dans le segment");
  }
  if (name == "MSH" && !segments_.empty()) {
    return malformed("MSH", 2, "Plusieurs segments MSH dans un message");
  }
  segments_.push_back(std::move(segment));
  return std::nullopt;
}

const Segment* Message::find(std::string_view name, int occurrence) const {
  for (const Segment& segment : segments_) {
    if (segment.name == name && segment.occurrence == occurrence) {
      return &segment;
    }
  }
  return nullptr;
}

std::string_view Message::raw(const Segment* segment, int field, int component, int sub,
                              int repetition) const {
  if (segment == nullptr) {
    return {};
  }
  std::string_view value = piece(segment->field(field), separators_.repetition, repetition);
  if (component > 0) {
    value = piece(value, separators_.component, component);
    if (sub > 0) {
      value = piece(value, separators_.subcomponent, sub);
    }
  }
  return value;
}

std::string Message::text(const Segment* segment, int field, int component, int sub,
                          int repetition) const {
  return plain(raw(segment, field, component, sub, repetition));
}

std::string Message::plain(std::string_view raw) const {
  const std::string value = unescape(raw, separators_, charset_);
  const std::string_view trimmed = support::trim(value);
  return trimmed == "\"\"" ? std::string{} : std::string(trimmed);
}

std::vector<std::string_view> Message::repetitions(const Segment* segment, int field) const {
  const std::string_view value = segment == nullptr ? std::string_view{} : segment->field(field);
  return value.empty() ? std::vector<std::string_view>{}
                       : split(value, separators_.repetition, repetitions_max);
}

std::string Message::part(std::string_view repetition, int component, int sub) const {
  const std::string_view whole = piece(repetition, separators_.component, component);
  return plain(sub > 0 ? piece(whole, separators_.subcomponent, sub) : whole);
}

Header read_header(std::string_view frame, std::optional<Charset> of_feed) {
  Header out;
  frame = content_of(frame);
  if (frame.substr(0, 3) != "MSH") {
    return out;
  }
  out.found = true;
  out.separators = read_separators(frame).value_or(Separators{});
  const Decoded decoded = decode_frame(frame, out.separators, of_feed);
  const std::string_view text = decoded.text;
  const std::string_view msh = text.substr(0, text.find_first_of(line_ends));
  const auto field = [&](int n) { return std::string(piece(msh, out.separators.field, n)); };
  out.sending_application = field(3);
  out.sending_facility = field(4);
  out.receiving_application = field(5);
  out.receiving_facility = field(6);
  out.type = piece(field(9), out.separators.component, 1);
  out.trigger = piece(field(9), out.separators.component, 2);
  out.control_id = field(10);
  out.processing_id = field(11);
  out.version = field(12);
  out.accept_ack = field(15);
  out.application_ack = field(16);
  out.charset_name = field(18);
  out.charset =
      charset_named(out.charset_name, out.separators.repetition).value_or(decoded.charset);
  out.profile = field(21);
  return out;
}

}  // namespace vigie::hl7
