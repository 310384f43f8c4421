// Reduces exams to what capacity planning needs: when each became ready, how long it occupied a
// reader, and how many readers were at work. ops/docs/capacity.md describes the JSON.
//
// A row has only tracking data (visibility.hpp), without the exam's number or its reader. Regions
// and age classes are clinical data, so they leave only as counts over whole days.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "messages/replies/workload.hpp"
#include "messages/types/exam.hpp"
#include "messages/types/node/time_scale.hpp"

namespace vigie::workload {

/// A time during which an exam was offered to a reader or held by them.
struct Holding {
  FedTime from, until;  ///< `until` is 0 while it lasts
  PersonId reader;
  SiteId site;
};
/// From the exam's timeline, in order.
std::vector<Holding> holdings_of(const Exam& exam);
/// When the exam first waited for a reader; 0: not yet.
FedTime first_ready_at(const Exam& exam);

class Collector {
 public:
  /// A reader counts as being at work between two exams that are at most this far apart.
  static constexpr Millis idle_max = 2_h;

  Collector(FedTime now, const TimeScale& dates) : now_(now), dates_(dates) {}

  /// Ignores a synthetic exam, one that was never ready, and one that was refused or cancelled.
  /// @param exam A whole exam, or its search::summary_of().
  void add(const Exam& exam);
  std::size_t size() const { return rows_.size(); }

  /// @param from All exams received since then were added.
  /// @param is_complete False if closed exams may be missing.
  std::string json(FedTime from, bool is_complete) const;

 private:
  struct Row {
    FedTime ready_at;
    EstablishmentId hospital;
    Modality modality = Modality::unknown;
    Urgency urgency = Urgency::p2;
    std::int64_t transfer_s = 0, reading_s = -1, turnaround_s = -1;
    auto operator<=>(const Row&) const = default;
  };
  using Kind = std::tuple<Modality, Region, AgeClass>;

  std::int64_t utc_s(FedTime at) const { return dates_.utc(at).value / 1000; }
  replies::IntegerRows exam_rows() const;
  replies::IntegerRows mix_rows() const;
  replies::IntegerRows reader_rows() const;

  FedTime now_;
  TimeScale dates_;
  std::vector<Row> rows_;
  std::map<Kind, std::uint32_t> mix_;
  std::vector<Holding> holdings_;
};

}  // namespace vigie::workload
