#include "nodes/audit/line.hpp"

#include <sodium.h>

#include <algorithm>
#include <charconv>
#include <fstream>

#include "messages/calendar/civil.hpp"
#include "messages/encoding/encoding.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/utf8.hpp"

namespace vigie::audit {
namespace {

constexpr std::size_t timestamp_bytes = 24;
constexpr std::size_t field_count = 16;
constexpr std::size_t name_digits = 12;

/// Unlike support::from_hex(), it refuses upper case: verification must notice any changed byte.
int hex_value(char c) {
  if (c >= '0' && c <= '9') return c - '0';
  return c >= 'a' && c <= 'f' ? c - 'a' + 10 : -1;
}

/// The byte that two lower-case digits stand for, or -1.
int byte_at(std::string_view text, std::size_t at) {
  if (at + 2 > text.size()) return -1;
  const int high = hex_value(text[at]);
  const int low = hex_value(text[at + 1]);
  return high < 0 || low < 0 ? -1 : high * 16 + low;
}

Hash hash_after(const Hash& previous, std::string_view text) {
  Hash hash{};
  crypto_generichash_state state;
  crypto_generichash_init(&state, nullptr, 0, hash.size());
  crypto_generichash_update(&state, previous.data(), previous.size());
  crypto_generichash_update(&state, reinterpret_cast<const unsigned char*>(text.data()),
                            text.size());
  crypto_generichash_final(&state, hash.data(), hash.size());
  return hash;
}

/// 0 is written as an empty field.
void append_number(std::string& out, std::uint64_t number) {
  if (number != 0) {
    std::array<char, 20> digits{};
    const char* end = std::to_chars(digits.begin(), digits.end(), number).ptr;
    out.append(digits.data(), static_cast<std::size_t>(end - digits.data()));
  }
  out += '|';
}

bool is_plain(char c) { return c >= ' ' && c < 0x7f && c != '|' && c != '%'; }

void append_escaped(std::string& out, std::string_view text, std::string_view also = {}) {
  const bool keeps_high_bytes = is_utf8(text);
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if ((is_plain(c) && !also.contains(c)) || (byte >= 0x80 && keeps_high_bytes)) {
      out += c;
    } else {
      out += '%' + support::to_hex({&c, 1});
    }
  }
}

void append_text(std::string& out, std::string_view text) {
  text = encoding::truncate(text, field_bytes_max);
  if (!std::ranges::all_of(text, is_plain)) {
    append_escaped(out, text);
  } else if (!text.empty()) {
    out += text;
  }
  out += '|';
}

constexpr std::string_view names_item = "names=";

/// Extends the field that `out` ends with.
void append_names(std::string& out, const Names& names) {
  if (names.person.empty() && names.hospital.empty() && names.code.empty()) return;
  out.pop_back();
  if (out.back() != '|') out += ' ';
  out += names_item;
  for (const std::string_view name : {names.person, names.hospital, names.code}) {
    append_escaped(out, name, " ;");
    out += ';';
  }
  out.back() = '|';
}

/// Removes them from `detail`.
Names take_names(std::string_view& detail) {
  const std::size_t start = detail.rfind(' ') + 1;
  if (!detail.substr(start).starts_with(names_item)) return {};
  std::string_view rest = detail.substr(start + names_item.size());
  detail = detail.substr(0, start == 0 ? 0 : start - 1);
  Names names;
  for (std::string_view* name : {&names.person, &names.hospital, &names.code}) {
    *name = rest.substr(0, rest.find(';'));
    rest.remove_prefix(std::min(rest.size(), name->size() + 1));
  }
  return names;
}

template <class Id>
bool read_id(std::string_view digits, Id& id) {
  const auto number = digits.empty() ? 0 : number_in(digits);
  if (number) id.value = static_cast<typename Id::rep>(*number);
  return number && id.value == *number;
}

bool read_hash(std::string_view digits, Hash& hash) {
  for (std::size_t i = 0; i < hash.size(); ++i) {
    const int byte = byte_at(digits, 2 * i);
    if (byte < 0) return false;
    hash[i] = static_cast<std::uint8_t>(byte);
  }
  return digits.size() == 2 * hash.size();
}

}  // namespace

std::string timestamp(UtcTime at) {
  const calendar::CivilTime t = calendar::civil_time(at);
  std::string text = "0000-00-00T00:00:00.000Z";
  const auto put = [&](std::size_t last, int value) {
    for (; value > 0; value /= 10) text[last--] = static_cast<char>('0' + value % 10);
  };
  put(3, t.year % 10'000);
  put(6, t.month);
  put(9, t.day);
  put(12, t.hour);
  put(15, t.minute);
  put(18, t.second);
  put(22, t.ms);
  return text;
}

std::string_view name_of(AuditKind kind) {
  constexpr std::string_view names[] = {"read",  "command", "attach",  "delivery",
                                        "login", "audit",   "witness", "trail"};
  return names[static_cast<std::size_t>(kind)];
}

std::optional<std::uint64_t> number_in(std::string_view digits) {
  return support::parse_number<std::uint64_t>(digits);
}

void append_body(std::string& out, std::string_view time, const Accessor& who, const Access& access,
                 const AuditedExam& exam, const Names& names) {
  out.append(time) += '|';
  out.append(name_of(access.kind)) += '|';
  append_text(out, access.what);
  append_text(out, access.outcome_text.empty() ? errc_name(access.outcome) : access.outcome_text);
  append_number(out, who.person.value);
  append_number(out, who.key.value);
  if (who.role != Role::none) out += vigie::name_of(who.role);
  out += '|';
  append_text(out, who.post);
  append_number(out, exam.exam.value);
  append_number(out, exam.hospital.value);
  append_text(out, exam.order);
  append_number(out, access.entry.value);
  append_text(out, access.reason);
  append_text(out, access.detail);
  append_names(out, names);
  out += '\n';
}

void append_line(std::string& out, AuditHead& head, std::string_view body) {
  const std::size_t start = out.size();
  append_number(out, ++head.sequence);
  out += body;
  head.hash = hash_after(head.hash, std::string_view(out).substr(start));
  out += support::to_hex(head.hash);
  out += '\n';
}

bool Line::follows(const Hash& previous) const { return hash_after(previous, hashed) == hash; }

std::string_view Line::detail_of(std::string_view name) const {
  for (std::string_view rest = detail; !rest.empty();) {
    const std::string_view word = rest.substr(0, rest.find(' '));
    if (word.starts_with(name) && word.substr(name.size()).starts_with('=')) {
      return word.substr(name.size() + 1);
    }
    rest.remove_prefix(std::min(rest.size(), word.size() + 1));
  }
  return {};
}

std::optional<Line> parse_line(std::string_view text) {
  std::array<std::string_view, field_count> fields;
  std::size_t at = 0;
  for (std::size_t i = 0; i + 1 < field_count; ++i) {
    const std::size_t end = text.find('|', at);
    if (end == std::string_view::npos) return std::nullopt;
    fields[i] = text.substr(at, end - at);
    at = end + 1;
  }
  Line line;
  line.sequence = number_in(fields[0]).value_or(0);
  line.time = fields[1];
  line.kind = fields[2];
  line.what = fields[3];
  line.outcome = fields[4];
  line.role = fields[7];
  line.post = fields[8];
  line.order = fields[11];
  line.reason = fields[13];
  line.detail = fields[14];
  line.names = take_names(line.detail);
  line.hashed = text.substr(0, at);
  const bool is_valid = line.sequence != 0 && line.time.size() == timestamp_bytes &&
                        read_id(fields[5], line.person) && read_id(fields[6], line.key) &&
                        read_id(fields[9], line.exam) && read_id(fields[10], line.hospital) &&
                        read_id(fields[12], line.entry) && read_hash(text.substr(at), line.hash);
  return is_valid ? std::optional(line) : std::nullopt;
}

std::string unescaped(std::string_view field) {
  std::string text;
  for (std::size_t at = 0; at < field.size(); ++at) {
    const int byte = field[at] == '%' ? byte_at(field, at + 1) : -1;
    text += byte < 0 ? field[at] : static_cast<char>(byte);
    if (byte >= 0) at += 2;
  }
  return is_utf8(text) ? text : std::string(field);
}

std::string TrailFile::name() const {
  return calendar::digits(static_cast<std::int64_t>(first), name_digits) + '-' + day + ".log";
}

Result<std::vector<TrailFile>> list_files(const std::filesystem::path& folder) {
  std::vector<TrailFile> files;
  std::error_code error;
  for (std::filesystem::directory_iterator at(folder, error), end; !error && at != end;
       at.increment(error)) {
    const std::string name = at->path().filename().string();
    if (name.size() <= name_digits) continue;
    TrailFile file{number_in(std::string_view(name).substr(0, name_digits)).value_or(0),
                   name.substr(name_digits + 1, day_bytes)};
    if (file.first != 0 && file.name() == name) files.push_back(std::move(file));
  }
  if (error) return Error{Errc::io_error, folder.string() + ": " + error.message()};
  std::sort(files.begin(), files.end());
  return files;
}

Result<std::string> read_part(const std::filesystem::path& file, std::uint64_t offset,
                              std::uint64_t size) {
  std::ifstream in(file, std::ios::binary | std::ios::ate);
  const std::streamoff end = in.tellg();
  if (end < 0) return Error{Errc::io_error, file.string() + " cannot be opened"};
  offset = std::min(offset, static_cast<std::uint64_t>(end));
  std::string bytes(std::min(size, static_cast<std::uint64_t>(end) - offset), '\0');
  in.seekg(static_cast<std::streamoff>(offset));
  in.read(bytes.data(), static_cast<std::streamsize>(bytes.size()));
  if (in.bad()) return Error{Errc::io_error, file.string() + " cannot be read"};
  bytes.resize(static_cast<std::size_t>(in.gcount()));
  return bytes;
}

}  // namespace vigie::audit
