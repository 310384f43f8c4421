// The replies to QueryKind::readers and QueryKind::roster.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/reply.hpp"
#include "messages/types/base/time.hpp"
#include "messages/types/person.hpp"

namespace vigie::replies {

struct ReaderRow {
  DirectoryName reader;
  Role role = Role::none;
  std::string site;   ///< The centre of the reader's post.
  std::string door;   ///< The centre that carries the session.
  std::string state;  ///< `off`, `free`, `away`, `rest`, or the state of the reader's exam.
  ExamNumber exam;
  /// Minutes of work in this shift. @schema {"type": "integer"}
  std::int64_t units = 0;
  bool missed_offer = false;  ///< The reader is `away` because an offer expired. @sparse
  Extras extras = {};
};

/// The logged-in readers or, given a person's id, that person's sessions in any role.
struct ReaderList {
  LogIndex as_of;
  std::vector<ReaderRow> readers = {};
  std::optional<UtcTime> now = {};  ///< @board
  Extras extras = {};
};

enum class Attendance : std::uint8_t {
  unrecognised,
  present,
  absent,
  to_come,  ///< @key to come
};
std::string_view name_of(Attendance value);

struct ShiftRow {
  DirectoryName reader;
  PersonId reader_id;
  DirectoryName site;
  SiteId site_id;
  UtcTime from;
  UtcTime until;              ///< Excluded.
  std::int64_t from_ms = 0;   ///< Unix time.
  std::int64_t until_ms = 0;  ///< Unix time.
  Attendance state = Attendance::unrecognised;
  Extras extras = {};
};

/// @inline
struct UnderstaffedAgreement {
  std::string agreement;
  std::size_t readers_min = 0;  ///< Required.
  std::size_t readers = 0;      ///< On the roster now.
  Extras extras = {};
};

/// @name Roster
struct ShiftList {
  LogIndex as_of;
  UtcTime now;
  bool binds = false;  ///< A reader is on the roster now, so other readers get no offers.
  std::vector<UnderstaffedAgreement> understaffed;
  std::vector<ShiftRow> shifts = {};
  Extras extras = {};
};

}  // namespace vigie::replies
