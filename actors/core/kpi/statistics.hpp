// Turnaround, volume and flows of the exams received in a period of whole local days.
// ops/docs/measures.md defines each figure.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "actors/core/kpi/figures.hpp"
#include "actors/core/kpi/outcome.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/node/time_scale.hpp"

namespace vigie::kpi {

/// From `from` on, local time is UTC + `ahead`.
struct ZoneOffset {
  UtcTime from;
  Millis ahead;
};

struct Period {
  static constexpr std::size_t days_max = 366;
  static constexpr Millis ahead_max = 15_h;

  std::int64_t first_day = 0;  ///< days since 1970-01-01
  std::size_t days = 1;
  /// Ascending. The first also holds before its `from`. Empty: UTC.
  std::vector<ZoneOffset> offsets = {};

  Millis ahead_at(UtcTime at) const;
  /// Bounds that contain the period in any time zone; `latest` is excluded.
  UtcTime earliest() const { return UtcTime{} + 24_h * first_day - ahead_max; }
  UtcTime latest() const {
    return UtcTime{} + 24_h * (first_day + static_cast<std::int64_t>(days)) + ahead_max;
  }
};

/// From first image to report, for exams whose agreement sets no target of its own.
Millis default_target(const Rules& rules, Urgency urgency);

/// The exams of one urgency, or of all.
struct Turnaround {
  std::uint32_t requests = 0;
  std::uint32_t open = 0, overdue = 0;  ///< `overdue`: open, and past their deadline
  std::uint32_t refused = 0, cancelled = 0;
  std::uint32_t reported = 0, late = 0;  ///< `late`: signed after their deadline
  /// From first image to signature, by nearest rank. 0 if none was signed.
  std::uint32_t median_seconds = 0, p90_seconds = 0;
  bool operator==(const Turnaround&) const = default;
};

using UrgencyCounts = std::array<std::uint32_t, urgency_count>;

struct Statistics {
  Turnaround all;
  std::array<Turnaround, urgency_count> by_urgency{};
  std::array<UrgencyCounts, 24> by_hour{};  ///< requests, by local hour of the day
  std::vector<UrgencyCounts> by_day;        ///< requests, for each day of the period
  std::map<Flow, std::uint32_t> flows;      ///< signed exams
  bool operator==(const Statistics&) const = default;
};

/// Memory: four bytes for each signed exam.
class StatisticsCounter {
 public:
  StatisticsCounter(Period period, const TimeScale& dates, FedTime now);

  bool is_in_period(FedTime received_at) const { return hour_of(received_at).has_value(); }
  /// Ignores an exam that was received outside the period.
  void add(const Outcome& outcome);
  /// Cost: linear in the signed exams.
  Statistics result() const;
  const Period& period() const { return period_; }

 private:
  /// Local hours since the period began. Nothing: outside the period.
  std::optional<std::size_t> hour_of(FedTime at) const;
  void count_end(Turnaround& row, const Outcome& outcome) const;

  Period period_;
  TimeScale dates_;
  FedTime now_;
  Statistics counted_;
  std::array<std::vector<std::uint32_t>, urgency_count> seconds_;
};

// What a hospital's monthly service report counts in addition to the statistics.

/// Every count is of exams, however often something happened to one of them.
struct ServiceCounts {
  std::map<Modality, std::uint32_t> requests;

  std::uint32_t critical = 0;  ///< the sum of the next four
  std::uint32_t acknowledged_in_time = 0, acknowledged_late = 0, closed = 0, pending = 0;

  std::uint32_t with_incident = 0;
  std::array<std::uint32_t, incident_count> incidents{};
  std::uint32_t delivery_delayed = 0;  ///< counts as an incident too

  /// @param rules Their `critical_ack` and `undelivered` say what is late.
  void add(const Outcome& outcome, const Rules& rules, FedTime now);
};

}  // namespace vigie::kpi
