// Studies and AI results that belong to no exam in the room (level 9). A study is either linked to
// exams, and is then part of their records, or has one record here. From level 10 on, a linked
// study also has a record for each further exam to which it is offered.
#pragma once

#include <string>
#include <string_view>

#include "actors/core/room/state/canonical.hpp"

namespace vigie::room {

/// Numbers are stable.
enum class UnmatchedStatus : std::uint8_t {
  unrequested,  ///< a study that matches no exam
  doubt,        ///< it has the number of `exam`, but not clearly its patient
  offered,      ///< it may be that of `exam`, and only a regulator links it
  dismissed,    ///< by a regulator
  closed,       ///< its `exam` has left the room; only the UID and the count remain
  result,       ///< an AI result that waits for its exam
};
constexpr UnmatchedStatus last_of(UnmatchedStatus) { return UnmatchedStatus::result; }
constexpr std::string_view name_of(UnmatchedStatus status) {
  constexpr std::string_view names[] = {"unrequested", "doubt",  "offered",
                                        "dismissed",   "closed", "result"};
  return names[static_cast<std::size_t>(status)];
}

struct Unmatched {
  Bits128 key;  ///< study_key(), or the hash of a result or of a shared offer
  EstablishmentId hospital;
  UnmatchedStatus status = UnmatchedStatus::unrequested;
  Study study = {};      ///< of a result: its numbers and patient; `changed` from level 11 on
  Finding finding = {};  ///< of a result
  ExamId exam = {};
  FedTime since = {};  ///< when it got this status
  bool is_alerted = false;
  PersonId dismissed_by = {};  ///< once set, no match links it without a regulator
  std::string reason = {};     ///< of the dismissal
  bool operator==(const Unmatched&) const = default;
};
template <class F, Is<Unmatched> T>
void fields(F&& f, T& x) {
  f(x.key, x.hospital, x.status, x.study, x.finding, x.finding.verdict, x.finding.subject,
    x.finding.value, x.exam, x.since, x.is_alerted, x.dismissed_by, x.reason);
}

inline Bits128 study_key(EstablishmentId hospital, const std::string& uid) {
  return hash_canonical(hospital, uid);
}

/// True for the offer of a study that another exam has.
inline bool is_shared(const Unmatched& record) {
  return record.status == UnmatchedStatus::offered &&
         record.key != study_key(record.hospital, record.study.uid);
}

/// An order often follows its images by a moment.
inline constexpr Millis unrequested_alert_after = 2_min;
/// Longer than a gateway lists a study as one of yesterday or today.
inline constexpr Millis unmatched_study_retention = 72_h;
inline constexpr Millis unmatched_result_retention = 24_h;

/// True for a result that needs a person, and that no exam shows.
constexpr bool is_stray_result(const Unmatched& record) {
  return record.status == UnmatchedStatus::result && record.study.changed && !record.exam &&
         record.finding.verdict != Verdict::negative;
}
constexpr bool awaits_alert(const Unmatched& record) {
  return (record.status == UnmatchedStatus::unrequested || is_stray_result(record)) &&
         !record.is_alerted;
}
/// True while it is a regulator's task on `exam`.
constexpr bool is_candidate(const Unmatched& record) {
  return record.status == UnmatchedStatus::doubt || record.status == UnmatchedStatus::offered;
}
/// When it alerts or expires; 0: it stays until a regulator decides or its exam ends.
constexpr FedTime due_of(const Unmatched& record) {
  if (is_candidate(record)) return {};
  if (awaits_alert(record)) return record.since + unrequested_alert_after;
  const bool is_result = record.status == UnmatchedStatus::result;
  return record.since + (is_result ? unmatched_result_retention : unmatched_study_retention);
}

}  // namespace vigie::room
