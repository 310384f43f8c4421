// The lines of an audit trail and the names of its files (ops/docs/audit.md#format).
//
//   sequence|time|kind|what|outcome|person|key|role|post|exam|hospital|order|entry|reason|detail|hash
//
// The members from `time` to `detail` are the line's body. The hash is BLAKE2b-256 of the previous
// line's hash followed by this line up to its last '|'.
#pragma once

#include <array>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/protocol/audit.hpp"

namespace vigie::audit {

using Hash = std::array<std::uint8_t, 32>;

/// A longer text is cut.
inline constexpr std::size_t field_bytes_max = 256;
/// "2026-11-23": the start of a timestamp.
inline constexpr std::size_t day_bytes = 10;

/// "2026-11-23T17:00:07.123Z". Timestamps compare as texts.
std::string timestamp(UtcTime at);
std::string_view name_of(AuditKind kind);
std::optional<std::uint64_t> number_in(std::string_view digits);

/// What a line's ids stood for when it was written. They end its detail, as "names=A;B;C".
struct Names {
  std::string_view person = {}, hospital = {};
  std::string_view code = {};  ///< the letters that begin the exam's number
};

/// Appends a body and a newline. Access::reason is written as it is, and Access::exams is ignored.
void append_body(std::string& out, std::string_view time, const Accessor& who, const Access& access,
                 const AuditedExam& exam, const Names& names = {});
/// Appends the line that follows `head`, with its newline, and advances `head` to it.
void append_line(std::string& out, AuditHead& head, std::string_view body);

/// A parsed line. The views point into its text, and texts are still escaped.
struct Line {
  std::uint64_t sequence = 0;
  std::string_view time, kind, what, outcome;
  PersonId person;
  KeyId key;
  std::string_view role, post;
  ExamId exam;
  EstablishmentId hospital;
  std::string_view order;
  LogIndex entry;
  std::string_view reason, detail;
  Names names;  ///< not part of `detail`; empty in the lines of earlier releases
  Hash hash{};
  std::string_view hashed;  ///< all that precedes the hash

  bool follows(const Hash& previous) const;
  bool is_trail(std::string_view event) const { return kind == "trail" && what == event; }
  /// Empty for the reasons of clinical commands, which earlier releases recorded.
  std::string_view access_reason() const {
    return kind != "command" || what == "forget" || what == "set_objection" ? reason : "";
  }
  bool is_of_rights() const { return kind == "command" && what.starts_with("right_"); }
  /// The value of `name` in a detail of the form "name=value name=value"; empty if it is absent.
  std::string_view detail_of(std::string_view name) const;
};
/// @param text Without the newline.
std::optional<Line> parse_line(std::string_view text);
std::string unescaped(std::string_view field);

/// "000000000001-2026-11-23.log": the first line's sequence number, and the UTC day of all lines.
struct TrailFile {
  std::uint64_t first = 0;
  std::string day;
  std::string name() const;
  auto operator<=>(const TrailFile&) const = default;
};
/// In order of their lines. Files with other names are ignored. @errors io_error
Result<std::vector<TrailFile>> list_files(const std::filesystem::path& folder);
/// Up to `size` bytes from `offset` on. @errors io_error
Result<std::string> read_part(const std::filesystem::path& file, std::uint64_t offset,
                              std::uint64_t size);

}  // namespace vigie::audit
