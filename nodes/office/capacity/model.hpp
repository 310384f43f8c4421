// What the history says about the load, in a form from which new days can be drawn. Nothing is
// assumed about the distribution of reading times: a simulated exam takes those of a measured one.
#pragma once

#include <array>
#include <cmath>
#include <map>
#include <vector>

#include "messages/replies/capacity.hpp"
#include "nodes/office/capacity/demand.hpp"
#include "nodes/office/capacity/replay/random.hpp"
#include "nodes/office/capacity/replay/replay.hpp"

namespace vigie::capacity {

inline constexpr std::size_t modality_count = static_cast<std::size_t>(Modality::other) + 1;

inline double tenths(double value) { return std::round(value * 10) / 10; }

/// How much history there is.
struct Evidence {
  static constexpr int days_min = 7, days_good = 21;
  static constexpr std::size_t readings_min = 200, readings_good = 1000;
  /// With fewer, a modality takes the reading times of all modalities.
  static constexpr std::size_t modality_readings_min = 10;

  UtcTime from, until;
  std::size_t exams = 0, readings = 0;
  std::array<std::size_t, urgency_count> exams_by_urgency{};
  bool is_complete = true;
  double turnaround_minutes = 0;                  ///< the mean
  std::vector<replies::ReadingTimes> modalities;  ///< rounded to tenths

  int days() const;
  bool is_enough() const { return days() >= days_min && readings >= readings_min; }
  bool is_good() const { return days() >= days_good && readings >= readings_good && is_complete; }
};

class Model {
 public:
  /// Ignores the exams of hospitals that `directory` no longer has.
  Model(const Directory& directory, History history, LocalClock clock);

  const LocalClock& clock() const { return clock_; }
  const Evidence& evidence() const { return evidence_; }
  const Demand& demand() const { return demand_; }
  /// The mean over the exams that arrive in that hour.
  double reading_minutes(std::size_t hour_of_week) const;
  /// The mean number of readers at work in that hour, without those of the centre `except`.
  double usual_readers(std::size_t hour_of_week, SiteId except) const;

  void scale_volume(double factor);
  /// Adds the load of another hospital like this one. False: it has no exams in the history.
  bool add_hospital_like(EstablishmentId hospital);

  // These need at least one reading in the history.

  /// One possible future, in order. Volume and speed are drawn within their standard errors.
  std::vector<Arrival> draw(UtcTime from, UtcTime until, Random& random) const;
  /// Gives a known exam a region, an age class and a reading time.
  Arrival complete(const MeasuredExam& exam, Random& random) const;
  /// How much longer a reading takes that has lasted `elapsed`.
  Millis sample_remaining(Modality modality, Urgency urgency, Millis elapsed, Random& random) const;

 private:
  struct Times {
    Millis reading, transfer;
  };
  struct Sample {
    std::vector<Times> times;
    double mean_minutes = 0;
  };
  struct Source {
    EstablishmentId hospital;
    Modality modality = Modality::ct;
    Urgency urgency = Urgency::p2;
  };
  /// By the hour of the day, for weekdays and then for weekends; the last has all exams.
  static constexpr std::size_t source_lists = 49;

  void add_exam(const MeasuredExam& exam);
  void add_readers(const History& history);
  void describe_times();
  const Sample& sample_of(Modality modality, Urgency urgency) const;
  const std::vector<Source>& sources_of(std::size_t hour_of_week) const;
  Arrival sample_exam(const Source& source, Random& random) const;

  LocalClock clock_;
  Evidence evidence_;
  Demand demand_;
  std::array<std::vector<Source>, source_lists> sources_;
  Sample all_times_;
  std::array<Sample, modality_count> by_modality_;
  std::array<std::array<Sample, urgency_count>, modality_count> by_urgency_;
  double speed_variation_ = 0;  ///< the relative standard error of the mean reading time
  std::array<std::vector<History::Kind>, modality_count> mix_;
  ByHour<std::map<SiteId, double>> usual_readers_;
};

}  // namespace vigie::capacity
