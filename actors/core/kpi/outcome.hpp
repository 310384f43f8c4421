// What the statistics count of one exam. It holds no name, number or text, and is small enough for
// a year of exams to be read in a fraction of a second.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string_view>

#include "actors/core/room/state/canonical.hpp"
#include "messages/types/base/set.hpp"
#include "messages/types/exam.hpp"
#include "messages/types/protocol/event.hpp"

namespace vigie::kpi {

// Reads an exam's timeline. A full timeline keeps its beginning and its end.

/// The first item of that kind; nullptr if there is none.
inline const TimelineItem* first_of(const Exam& exam, EventKind kind) {
  const auto at =
      std::ranges::find(exam.timeline, static_cast<std::uint8_t>(kind), &TimelineItem::event);
  return at == exam.timeline.end() ? nullptr : &*at;
}

/// Its time; 0 if there is none.
inline FedTime first_time_of(const Exam& exam, EventKind kind) {
  const TimelineItem* first = first_of(exam, kind);
  return first ? first->at : FedTime{};
}

// What went wrong for one exam, and what became of its critical result, read from its record.
// ops/docs/data-exports.md defines each case.

/// Numbers are stored in the search index.
enum class Incident : std::uint8_t {
  no_reader,        ///< it was ready, and no reader was available or accepted it
  reader_lost,      ///< its reader's connection was lost during the reading
  unregulated,      ///< the duty head sent it to the readers without a protocol
  worked_alone,     ///< its centre handled it while cut off from the others
  late_report,      ///< a report came from a reader who no longer held it
  corrected,        ///< its signed report was corrected
  withdrawn,        ///< its signed report was withdrawn
  delivery_failed,  ///< its hospital rejected a message
};
inline constexpr std::size_t incident_count = 8;
std::string_view name_of(Incident incident);

inline bool was_in_local_room(const Exam& exam) {
  return has(exam.flags, ExamFlag::local) || !exam.local.numbers.empty();
}

using Incidents = Set<Incident>;

struct CriticalResult {
  /// Of the exam's last critical result. Numbers are stored in the search index.
  enum class State : std::uint8_t {
    none,
    pending,
    acknowledged,  ///< by the hospital
    closed,        ///< a person closed its task instead, usually after a phone call
  };
  State state = State::none;
  /// From the first report with a critical result to the first acknowledgement; only if
  /// `acknowledged`.
  Millis wait;
  bool operator==(const CriticalResult&) const = default;
};
std::string_view name_of(CriticalResult::State state);

struct Outcome {
  /// Numbers are stored in the search index.
  enum class End : std::uint8_t { open, signed_, refused, cancelled };

  ExamId exam;
  EstablishmentId hospital;
  SiteId origin;   ///< the centre that received the order
  SiteId reading;  ///< the centre of the reader who signed
  Urgency urgency = Urgency::p2;
  End end = End::open;
  FedTime received_at, first_image_at, deadline, signed_at;
  FedTime delivered_at = {};  ///< the first time that every recipient had the report
  Modality modality = Modality::unknown;
  CriticalResult critical = {};
  Incidents incidents = {};
  bool operator==(const Outcome&) const = default;
};

constexpr Outcome::End last_of(Outcome::End) { return Outcome::End::cancelled; }
constexpr CriticalResult::State last_of(CriticalResult::State) {
  return CriticalResult::State::closed;
}
template <class F, room::Is<Outcome> T>
void fields(F&& f, T& x) {
  f(x.exam, x.hospital, x.origin, x.reading, x.urgency, x.end, x.received_at, x.first_image_at,
    x.deadline, x.signed_at, x.delivered_at, x.modality, x.critical.state, x.critical.wait,
    x.incidents.bits);
}

/// Nothing for an exam that stands for no patient of its own: a synthetic exam, a child exam, or an
/// order that was joined to its phoned request.
std::optional<Outcome> outcome_of(const Exam& exam);

}  // namespace vigie::kpi
