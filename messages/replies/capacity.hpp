// Capacity studies and forecasts (ops/docs/capacity.md), for `vigie capacity` and the board.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/reply.hpp"
#include "messages/types/exam.hpp"

namespace vigie::replies {

/// The mean of the simulated outcomes, and the interval that holds 8 in 10 of them.
struct CapacityRange {
  double low = 0;
  double mean = 0;
  double high = 0;
};

/// @inline
struct ReadingTimes {
  Modality modality = Modality::unknown;  ///< @schema {"type": "string"}
  std::size_t readings = 0;
  bool too_few = false;  ///< The simulation uses the times of all modalities instead.
  double mean_minutes = 0;
  double p10_minutes = 0;
  double median_minutes = 0;
  double p90_minutes = 0;
};

enum class HistoryQuality : std::uint8_t { unrecognised, insufficient, limited, good };
std::string_view name_of(HistoryQuality value);

struct CapacityHistory {
  /// A study has no `plan` if it is insufficient, and a rough one if it is limited.
  HistoryQuality quality = HistoryQuality::unrecognised;
  bool complete = false;  ///< False while the node builds its search index: exams are missing.
  int days = 0;
  std::size_t exams = 0;
  std::array<std::size_t, 4> exams_by_urgency{};  ///< P0 to P3.
  std::size_t readings = 0;                       ///< Signed exams whose reading time is known.
  int days_wanted = 0;  ///< For the next better `quality`, like `readings_wanted`.
  std::size_t readings_wanted = 0;
  double turnaround_minutes = 0;         ///< The measured mean, from first image to signature.
  std::vector<ReadingTimes> modalities;  ///< Reading times, from the offer to the signature.
};

/// What a set of exams can expect. Times and percentages are 0 if there are no exams.
struct CapacityService {
  CapacityRange exams;
  CapacityRange unread;              ///< Still waiting when the simulation ended.
  CapacityRange wait_minutes;        ///< The mean wait for a reader.
  CapacityRange turnaround_minutes;  ///< The mean from first image to signature.
  CapacityRange on_time_percent;
  /// Late for lack of a reader: signed after the target, having waited more than a minute.
  CapacityRange delayed_percent;
  double reachable_percent = 0;  ///< Would be on time if no exam waited.
};

/// @inline
struct CapacityUrgency {
  Urgency urgency = Urgency::p2;
  double target_minutes = 0;  ///< The default target. An agreement may set its own.
  CapacityService service;
};

enum class NightVerdict : std::uint8_t {
  unrecognised,
  sufficient,
  borderline,
  understaffed,
  no_roster
};
std::string_view name_of(NightVerdict value);

struct CapacityNight {
  std::string date;  ///< Of its evening. @schema {"format": "date"}
  /// `no_roster`: no simulated night has a shift, so the figures are those of the usual readers.
  NightVerdict verdict = NightVerdict::unrecognised;
  int readers_min = 0;
  int readers_max = 0;
  double missing_reader_hours = 0;  ///< Against the readers needed in each hour.
  Nullable<int> shortest_hour;      ///< The local hour that lacks most readers.
  /// `p0` to `p3`; null if each has too few exams. @schema {"type": "string", "nullable": true}
  Nullable<Urgency> worst_urgency;
  CapacityRange worst_delayed_percent;  ///< `delayed_percent` of that urgency.
  CapacityService service;
};

struct CapacityHour {
  std::size_t weekday = 0;  ///< 1 is Monday. @schema {"minimum": 1, "maximum": 7}
  std::size_t hour = 0;     ///< @schema {"minimum": 0, "maximum": 23}
  double arrivals = 0;      ///< Exams that become ready.
  int readers = 0;          ///< Needed for all urgencies, if each may read every exam.
  int low = 0;              ///< Needed at the lower bound of the arrivals' 80 % interval.
  int high = 0;
  /// Needed for the target of P0 alone, then of P1, P2 and P3. Null if the history has no such
  /// exam.
  std::array<Nullable<int>, 4> by_urgency{};
  Nullable<double> staffed = {};  ///< The mean in the simulated days; null if none has this hour.
};

/// An hour of the day in which one urgency misses the tolerance, over all days of the week. @inline
struct CapacityMiss {
  std::size_t hour = 0;  ///< Local, in which the exams become ready.
  Urgency urgency = Urgency::p2;
  double delayed_percent = 0;  ///< Late for lack of a reader.
};

enum class Staffing : std::uint8_t { unrecognised, roster, history };
std::string_view name_of(Staffing value);

struct CapacityPlan {
  std::string from;  ///< The first simulated day. @schema {"format": "date"}
  std::string to;    ///< The last one; its night is included. @schema {"format": "date"}
  /// `history`: these days have no roster, so the usual number of readers works.
  Staffing staffing = Staffing::unrecognised;
  /// The roster's last night, if that is after `to`. @schema {"format": "date"}
  Nullable<std::string> roster_continues_to;
  std::size_t runs = 0;  ///< How many times the days were simulated.
  double exams_per_day = 0;
  int reader_hours_per_week = 0;  ///< The sum of `readers` in `hours`.
  int readers_peak = 0;
  int posts = 0;             ///< Of the centres that are open.
  bool targets_met = false;  ///< False if even `hours` missed the tolerance in the simulation.
  CapacityService service;
  std::vector<CapacityUrgency> urgencies;
  std::vector<CapacityNight> nights;
  std::vector<CapacityHour> hours;  ///< The 168 local hours of the week, from Monday 00:00.
  /// With the readers of `hours`, which meet the tolerance only over the whole week.
  std::vector<CapacityMiss> missed_hours;
};

/// @inline
struct CapacityScenario {
  int growth_percent = 0;      ///< Applies last. @key growth
  int join_exams_per_day = 0;  ///< @key join
  std::string join_like;       ///< A hospital's name: another one with its load joins.
  std::string close;           ///< A centre's name.
  bool operator==(const CapacityScenario&) const = default;
};

struct CapacityStudy {
  /// The end of the history. @schema {"type": "string", "format": "date-time"}
  UtcTime at;
  std::string zone;
  int tolerance_percent = 0;
  CapacityScenario scenario;  ///< The parameters of the same names; 0 or empty if absent.
  CapacityHistory history;
  std::optional<CapacityPlan> plan = {};
  /// Added by `vigie` if there is a scenario: the plan without it. @no_api
  std::optional<CapacityPlan> baseline = {};
};

/// Of the exams that wait now or arrive within the hour, at its end.
struct CapacityOutcome {
  CapacityRange waiting;
  CapacityRange delayed;  ///< Late for lack of a reader, or certain to be.
  CapacityRange longest_wait_minutes;
};

/// @inline
struct CapacityOutcomes {
  CapacityRange arrivals;
  CapacityOutcome as_staffed;
  CapacityOutcome with_extra_reader;
};

struct CapacityForecast {
  UtcTime at;  ///< @schema {"type": "string", "format": "date-time"}
  CapacityHistory history;
  std::size_t readers = 0;  ///< Who read or are free now.
  std::size_t waiting = 0;
  std::size_t omitted = 0;  ///< Exams beyond the 500 most urgent. They count only as waiting.
  /// Until the extra reader begins. @schema {"type": "integer"}
  std::int64_t call_in_minutes = 0;
  /// Absent with fewer than 30 readings in the history.
  std::optional<CapacityOutcomes> next_hour = {};
};

}  // namespace vigie::replies
