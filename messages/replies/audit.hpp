// A line of an audit trail as an auditor reads it. A node replies to QueryKind::audit with the
// lines as they are stored (nodes/audit/pages.hpp).
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "messages/replies/reply.hpp"
#include "messages/types/ids.hpp"

namespace vigie::replies {

struct AuditRecord {
  std::string time;  ///< @ref Timestamp
  std::string centre;
  std::uint64_t sequence = 0;  ///< The line's number in that centre's trail.
  std::string kind;            ///< @ref AuditKind
  std::string what;            ///< The name of the query, command or event.
  std::string outcome;
  Nullable<PersonId> person;
  std::string name;  ///< The person's name in today's directory.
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
