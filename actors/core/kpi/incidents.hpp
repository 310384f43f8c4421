// What went wrong for one exam, and what became of its critical result, read from its record.
// ops/docs/data-exports.md defines each case.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "messages/types/exam.hpp"
#include "messages/types/set.hpp"

namespace vigie::kpi {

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
Incidents incidents_of(const Exam& exam);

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
CriticalResult critical_result_of(const Exam& exam);

}  // namespace vigie::kpi
