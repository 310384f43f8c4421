#include "nodes/office/capacity/model.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace vigie::capacity {
namespace {

/// An exam that was left open overnight must not stand for a usual one.
constexpr Millis reading_max = 3_h, transfer_max = 12_h;

template <class Enum>
std::size_t position_of(Enum value) {
  return static_cast<std::size_t>(value);
}

std::size_t source_list_of(std::size_t hour_of_week) {
  return hour_of_week % 24 + (is_weekend(hour_of_week) ? 24 : 0);
}

Millis scaled(Millis time, double factor) {
  return {std::llround(static_cast<double>(time.value) * factor)};
}

}  // namespace

int Evidence::days() const {
  return static_cast<int>((std::max(until - from, 0_ms) + 12_h).value / (24_h).value);
}

Model::Model(const Directory& directory, History history, LocalClock clock)
    : clock_(std::move(clock)) {
  std::erase_if(history.exams, [&](const MeasuredExam& exam) {
    return exam.ready_at < history.from || !directory.establishment(exam.hospital);
  });
  evidence_.is_complete = history.is_complete;
  evidence_.until = start_of_hour(history.now);
  evidence_.from =
      history.exams.empty() ? evidence_.until : start_of_hour(history.exams.front().ready_at);
  demand_ = fit_demand(history.exams, evidence_.from, evidence_.until, clock_);
  for (const MeasuredExam& exam : history.exams) add_exam(exam);
  for (const History::Kind& kind : history.mix) mix_[position_of(kind.modality)].push_back(kind);
  add_readers(history);
  describe_times();
}

void Model::add_exam(const MeasuredExam& exam) {
  ++evidence_.exams;
  ++evidence_.exams_by_urgency[position_of(exam.urgency)];
  const Source source{exam.hospital, exam.modality, exam.urgency};
  sources_[source_list_of(clock_.hour_of_week(exam.ready_at))].push_back(source);
  sources_.back().push_back(source);
  if (!exam.reading) return;
  const Times times{std::min(*exam.reading, reading_max), std::min(exam.transfer, transfer_max)};
  const std::size_t modality = position_of(exam.modality);
  for (Sample* sample :
       {&all_times_, &by_modality_[modality], &by_urgency_[modality][position_of(exam.urgency)]}) {
    sample->times.push_back(times);
    sample->mean_minutes += (minutes_of(times.reading) - sample->mean_minutes) /
                            static_cast<double>(sample->times.size());
  }
  evidence_.turnaround_minutes +=
      (minutes_of(exam.turnaround.value_or(0_ms)) - evidence_.turnaround_minutes) /
      static_cast<double>(++evidence_.readings);
}

void Model::add_readers(const History& history) {
  ByHour<double> weeks{};
  for (UtcTime at = evidence_.from; at < evidence_.until; at = at + 1_h) {
    ++weeks[clock_.hour_of_week(at)];
  }
  for (const History::Readers& readers : history.readers) {
    if (readers.hour < evidence_.from || readers.hour >= evidence_.until) continue;
    const std::size_t hour = clock_.hour_of_week(readers.hour);
    usual_readers_[hour][readers.site] += readers.count / std::max(weeks[hour], 1.0);
  }
}

void Model::describe_times() {
  for (std::size_t modality = 0; modality < modality_count; ++modality) {
    Sample& sample = by_modality_[modality];
    const std::size_t count = sample.times.size();
    if (count == 0) continue;
    std::ranges::stable_sort(sample.times, {}, &Times::reading);
    const auto percentile = [&](std::size_t percent) {
      return tenths(minutes_of(sample.times[(count * percent + 99) / 100 - 1].reading));
    };
    evidence_.modalities.push_back(
        {static_cast<Modality>(modality), count, count < Evidence::modality_readings_min,
         tenths(sample.mean_minutes), percentile(10), percentile(50), percentile(90)});
  }
  double squares = 0;
  for (const Times& times : all_times_.times) {
    squares += std::pow(minutes_of(times.reading) - all_times_.mean_minutes, 2);
  }
  const double total = all_times_.mean_minutes * static_cast<double>(all_times_.times.size());
  if (total > 0) speed_variation_ = std::sqrt(squares) / total;
}

const Model::Sample& Model::sample_of(Modality modality, Urgency urgency) const {
  constexpr std::size_t urgency_readings_min = 30;
  const Sample& exact = by_urgency_[position_of(modality)][position_of(urgency)];
  if (exact.times.size() >= urgency_readings_min) return exact;
  const Sample& similar = by_modality_[position_of(modality)];
  return similar.times.size() >= Evidence::modality_readings_min ? similar : all_times_;
}

const std::vector<Model::Source>& Model::sources_of(std::size_t hour_of_week) const {
  const std::vector<Source>& own = sources_[source_list_of(hour_of_week)];
  return own.empty() ? sources_.back() : own;
}

double Model::reading_minutes(std::size_t hour_of_week) const {
  const std::vector<Source>& sources = sources_of(hour_of_week);
  double sum = 0;
  for (const Source& source : sources)
    sum += sample_of(source.modality, source.urgency).mean_minutes;
  return sources.empty() ? 0 : sum / static_cast<double>(sources.size());
}

double Model::usual_readers(std::size_t hour_of_week, SiteId except) const {
  double sum = 0;
  for (const auto& [site, mean] : usual_readers_[hour_of_week]) {
    if (!except || site != except) sum += mean;
  }
  return sum;
}

void Model::scale_volume(double factor) {
  for (double& rate : demand_.rate) rate *= factor;
}

bool Model::add_hospital_like(EstablishmentId hospital) {
  const auto count_in = [&](const std::vector<Source>& sources) {
    return static_cast<double>(std::ranges::count(sources, hospital, &Source::hospital));
  };
  if (count_in(sources_.back()) == 0) return false;
  for (std::size_t hour = 0; hour < hours_per_week; ++hour) {
    const std::vector<Source>& sources = sources_of(hour);
    demand_.rate[hour] *= 1 + count_in(sources) / static_cast<double>(sources.size());
  }
  for (std::vector<Source>& sources : sources_) {
    for (std::size_t i = sources.size(); i-- > 0;) {
      const Source source = sources[i];
      if (source.hospital == hospital) sources.push_back(source);
    }
  }
  return true;
}

Arrival Model::sample_exam(const Source& source, Random& random) const {
  const Times& times = random.one_of(sample_of(source.modality, source.urgency).times);
  Arrival arrival{{}, times.transfer, times.reading, source.hospital, source.modality};
  arrival.urgency = source.urgency;
  const std::vector<History::Kind>& mix = mix_[position_of(source.modality)];
  if (mix.empty()) return arrival;
  double total = 0;
  for (const History::Kind& kind : mix) total += kind.count;
  const History::Kind& kind =
      mix[random.pick(mix.size(), [&](std::size_t i) { return mix[i].count / total; })];
  arrival.region = kind.region;
  arrival.age = kind.age;
  return arrival;
}

std::vector<Arrival> Model::draw(UtcTime from, UtcTime until, Random& random) const {
  const double volume = random.lognormal(1, demand_.volume_variation);
  const double slowness = random.lognormal(1, speed_variation_);
  std::vector<Arrival> arrivals;
  std::int64_t day = -1;
  double day_factor = 1;
  for (UtcTime hour = start_of_hour(from); hour < until; hour = hour + 1_h) {
    const std::int64_t its_day = clock_.service_day(hour);
    if (std::exchange(day, its_day) != its_day) {
      day_factor = random.lognormal(1, demand_.day_variation);
    }
    const std::size_t of_week = clock_.hour_of_week(hour);
    const double mean = demand_.rate[of_week] * volume * day_factor;
    if (mean <= 0) continue;
    const double gap = 1 / random.lognormal(mean, std::sqrt((demand_.dispersion - 1) / mean));
    for (double part = random.exponential(gap); part < 1; part += random.exponential(gap)) {
      Arrival arrival = sample_exam(random.one_of(sources_of(of_week)), random);
      arrival.ready_at = hour + scaled(1_h, part);
      arrival.reading = scaled(arrival.reading, slowness);
      if (arrival.ready_at >= from && arrival.ready_at < until) arrivals.push_back(arrival);
    }
  }
  return arrivals;
}

Arrival Model::complete(const MeasuredExam& exam, Random& random) const {
  Arrival arrival = sample_exam({exam.hospital, exam.modality, exam.urgency}, random);
  arrival.ready_at = exam.ready_at;
  arrival.transfer = exam.transfer;
  return arrival;
}

// A reading that has outlasted nearly all measured ones is given the time of a whole new one.
Millis Model::sample_remaining(Modality modality, Urgency urgency, Millis elapsed,
                               Random& random) const {
  constexpr int attempts_max = 200;
  const std::vector<Times>& times = sample_of(modality, urgency).times;
  for (int attempt = 0; attempt < attempts_max; ++attempt) {
    const Millis reading = random.one_of(times).reading;
    if (reading > elapsed) return reading - elapsed;
  }
  return random.one_of(times).reading;
}

}  // namespace vigie::capacity
