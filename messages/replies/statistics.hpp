// The replies to QueryKind::aggregates, QueryKind::statistics and QueryKind::research.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "messages/replies/reply.hpp"
#include "messages/types/exam.hpp"

namespace vigie::replies {

/// A count, or `<5` for 1 to 4.
/// @name MaskedCount @schema {"oneOf": [{"type": "integer"}, {"type": "string"}]}
using MaskedCount = Json;

/// @inline
struct AreaCounts {
  MaskedCount requests;
  MaskedCount open;
  MaskedCount reported;
  MaskedCount refused;
  MaskedCount cancelled;
  MaskedCount read_in_area;
  /// From ready to report; null if there are too few. @schema {"type": "integer", "nullable": true}
  Nullable<std::int64_t> mean_minutes;
  Extras extras = {};
};

/// @name Figures
struct AreaFigures {
  LogIndex as_of;
  std::string area;  ///< Empty for all areas.
  /// The number of its hospitals. @schema {"type": "integer"}
  std::int64_t establishments = 0;
  std::map<Urgency, AreaCounts> classes;  ///< By urgency.
  std::optional<UtcTime> now;             ///< @board
  Extras extras = {};
};

struct Turnaround {
  Nullable<std::uint32_t> requests;
  Nullable<std::uint32_t> open;
  Nullable<std::uint32_t> overdue;  ///< Open exams that are past their target.
  Nullable<std::uint32_t> refused;
  Nullable<std::uint32_t> cancelled;
  Nullable<std::uint32_t> reported;  ///< Signed exams.
  Nullable<std::uint32_t> late;      ///< Exams signed after their target.
  /// From first image to signature. Null, like the next two, if `reported` is 0 or masked.
  Nullable<std::uint32_t> median_seconds = {};
  Nullable<std::uint32_t> p90_seconds = {};
  Nullable<std::uint32_t> within_target_percent = {};  ///< Of `reported`, rounded down.
  Extras extras = {};
};

struct UrgencyTarget {
  Urgency urgency = Urgency::p2;
  /// The default target. `late` uses each exam's own, which its agreement may set.
  std::int64_t target_seconds = 0;  ///< @schema {"type": "integer"}
};

struct UrgencyTurnaround : UrgencyTarget, Turnaround {};

/// P0 to P3. Left out where counts are masked. @name RequestsByUrgency
using RequestsByUrgency = std::array<std::uint32_t, 4>;

/// @inline
struct HourVolume {
  std::size_t hour = 0;  ///< @schema {"minimum": 0, "maximum": 23}
  Nullable<std::uint32_t> requests;
  std::optional<RequestsByUrgency> by_urgency;
  Extras extras = {};
};

/// @inline
struct DayVolume {
  std::string date;  ///< @schema {"format": "date"}
  Nullable<std::uint32_t> requests;
  std::optional<RequestsByUrgency> by_urgency;
  Extras extras = {};
};

/// @inline
struct CountedScope {
  std::string kind;  ///< @values federation area hospital
  std::string name;
  std::string label;
  Extras extras = {};
};

/// @inline
struct CentreLabel {
  std::string site;
  std::string label;
  Extras extras = {};
};

/// @inline
struct SignedFlow {
  std::string origin;
  std::string reading;
  Nullable<std::uint32_t> exams;
  Extras extras = {};
};

struct ModalityVolume {
  Modality modality = Modality::unknown;
  std::uint32_t requests = 0;
  Extras extras = {};
};

struct CriticalCounts {
  std::uint32_t exams = 0;  ///< The sum of the four outcomes.
  std::int64_t target_seconds = 0;
  std::uint32_t acknowledged_in_time = 0;
  std::uint32_t acknowledged_late = 0;
  std::uint32_t closed = 0;  ///< The task was closed without an acknowledgement.
  std::uint32_t pending = 0;
  Extras extras = {};
};

/// The further figures of a monthly service report.
struct ServiceFigures {
  std::uint32_t erased = 0;  ///< Exams of the period that were erased, and so are not counted.
  std::vector<ModalityVolume> modalities;
  CriticalCounts critical;
  std::uint32_t with_incident = 0;
  std::int64_t delivery_target_seconds = 0;
  Pairs<std::string, std::uint32_t> incidents;  ///< Exams by kind of incident.
  Extras extras = {};
};

/// A count is null where it is masked (see `masked_below`). @name StatisticsReply
struct Statistics {
  LogIndex as_of;
  std::string from;    ///< @schema {"format": "date"}
  std::string to;      ///< @schema {"format": "date"}
  CountedScope scope;  ///< Whose exams are counted.
  /// False while the node builds its search index: closed exams are missing.
  bool complete = false;
  /// Counts above 0 and below this are null; 0 if none is masked.
  std::uint32_t masked_below = 0;
  /// Closed exams are erased after so many days, and are then not counted; 0 if they are kept.
  std::uint32_t retention_days = 0;
  Turnaround all;
  std::vector<UrgencyTurnaround> urgencies;  ///< One row for each urgency, P0 first.
  std::vector<HourVolume> hours;  ///< Requests by local hour of the day, over the whole period.
  std::vector<DayVolume> days;
  std::vector<CentreLabel> centres;
  /// Signed exams, by the centre that received the order and the reader's centre.
  std::vector<SignedFlow> flows;
  std::optional<ServiceFigures> service;  ///< If the request asks for it. @no_api
  std::optional<std::string> zone;        ///< @board
  Extras extras = {};
};

/// One page of a pseudonymised export.
struct ResearchRows {
  LogIndex as_of;
  Json next;               ///< The request's `page` for the next page; null on the last.
  std::size_t erased = 0;  ///< Exams that are left out, like `objected`.
  std::size_t objected = 0;
  std::vector<std::string> columns;
  std::vector<std::vector<std::string>> rows;
  Extras extras = {};
};

}  // namespace vigie::replies
