// The reply to QueryKind::audit, and a line of an audit trail as an auditor reads it.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "messages/replies/reply.hpp"
#include "messages/types/base/ids.hpp"

namespace vigie::replies {

/// A checkpoint line: the trail's own, or one that it witnessed of the centre `site`. @array
struct AuditCheckpoint {
  SiteId site;
  std::uint64_t trail = 0;  ///< Of a witnessed one.
  std::uint64_t sequence = 0;
  std::string hash;
  std::string time;  ///< Of the line in this trail.
};

/// A list fills `lines` and `damaged`; a verification fills the members after them.
struct TrailPage {
  std::uint64_t file = 0;  ///< With `offset`, where the next page begins.
  std::uint64_t offset = 0;
  bool is_last = false;            ///< The next page then has the lines that are written later.
  std::vector<std::string> lines;  ///< As they are stored.
  std::uint64_t damaged = 0;       ///< Lines that cannot be parsed.
  std::vector<std::string> problems;
  std::uint64_t trail = 0;  ///< 0 if no line of this page names it.
  std::uint64_t first = 0;
  std::uint64_t last = 0;
  std::string first_time;
  std::uint64_t expired_through = 0;
  std::vector<AuditCheckpoint> own;
  std::vector<AuditCheckpoint> witnessed;
};

struct AuditRecord {
  std::string time;  ///< @ref Timestamp
  std::string centre;
  std::uint64_t sequence = 0;  ///< The line's number in that centre's trail.
  std::string kind;            ///< @ref AuditKind
  std::string what;            ///< The name of the query, command or event.
  std::string outcome;
  Nullable<PersonId> person;
  std::string name;  ///< The person's name when the line was written.
  Nullable<KeyId> key;
  std::string role;
  std::string post;
  ExamNumber exam;
  std::string hospital;
  std::string order;
  std::string reason;
  std::string detail;
  /// In French, for most commands; otherwise empty. @board
  std::optional<std::string> what_text = {};
  /// If the outcome is an error code, its text. @board
  std::optional<std::string> outcome_text = {};
};

}  // namespace vigie::replies
