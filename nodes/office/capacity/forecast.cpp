#include "nodes/office/capacity/forecast.hpp"

#include <algorithm>
#include <array>

namespace vigie::capacity {
namespace {

struct HourResult {
  double waiting = 0, delayed = 0, longest_wait_minutes = 0;
};

struct HourRun {
  double arrivals = 0;
  HourResult as_staffed, with_extra_reader;
};

/// The shifts that begin within the hour.
Staff coming_readers(const Directory& directory, UtcTime now) {
  Staff staff;
  for (const Shift& shift : directory.roster) {
    const Person* person = directory.person(shift.person);
    if (shift.from <= now || shift.from >= now + Forecast::span || !person) continue;
    staff.shifts.push_back(shift);
    if (!std::ranges::contains(staff.readers, person->id, &Person::id)) {
      staff.readers.push_back(*person);
    }
  }
  return staff;
}

/// A reader who holds an exam starts once it is signed.
Staff staff_of_hour(const Directory& directory, const Model& model, const Present& present,
                    Random& random) {
  Staff staff = coming_readers(directory, present.now);
  // Once the roster has a shift, readers who are not on it are offered nothing.
  const UtcTime unrostered_until =
      staff.shifts.empty() ? present.now + Forecast::span : staff.shifts.front().from;
  for (const Present::Reader& reader : present.readers) {
    Person& person = add_generalist(staff);
    person.privileges = {{reader.modalities}};
    person.skills = reader.skills;
    if (directory.establishment(reader.institution)) person.institution = reader.institution;
    const Millis busy = reader.busy_for ? model.sample_remaining(reader.modality, reader.urgency,
                                                                 *reader.busy_for, random)
                                        : 0_ms;
    staff.shifts.push_back({person.id, directory.site(reader.site) ? reader.site : SiteId{},
                            present.now + busy,
                            reader.shift_until ? reader.shift_until : unrostered_until});
  }
  return staff;
}

Result<HourResult> replay_hour(const Directory& directory, const Staff& staff,
                               const std::vector<Arrival>& exams, UtcTime until,
                               const Effort& effort) {
  const auto replayed = replay(directory, staff, exams, until, effort.is_cancelled);
  if (!replayed) return replayed.error();
  HourResult result;
  for (std::size_t i = 0; i < exams.size(); ++i) {
    Score score;
    score.add(exams[i], replayed->readings[i], until);
    result.waiting += score.unread;
    result.delayed += score.delayed;
    result.longest_wait_minutes = std::max(result.longest_wait_minutes, score.wait_minutes);
  }
  return result;
}

Result<void> simulate_hour(const Directory& directory, const Model& model, const Present& present,
                           const Effort& effort, Random& random, HourRun& run) {
  const UtcTime until = present.now + Forecast::span;
  std::vector<Arrival> exams = model.draw(present.now, until, random);
  run.arrivals = static_cast<double>(exams.size());
  for (const MeasuredExam& exam : present.waiting) {
    if (directory.establishment(exam.hospital)) exams.push_back(model.complete(exam, random));
  }
  Staff staff = staff_of_hour(directory, model, present, random);
  const auto as_staffed = replay_hour(directory, staff, exams, until, effort);
  if (!as_staffed) return as_staffed.error();
  staff.shifts.push_back(
      {add_generalist(staff).id, {}, present.now + Forecast::call_in_time, until});
  const auto with_extra_reader = replay_hour(directory, staff, exams, until, effort);
  if (!with_extra_reader) return with_extra_reader.error();
  run.as_staffed = *as_staffed;
  run.with_extra_reader = *with_extra_reader;
  return {};
}

replies::CapacityOutcome outcome_of(const std::vector<HourRun>& runs, HourResult HourRun::* variant,
                                    std::size_t omitted) {
  std::array<std::vector<double>, 3> values;
  for (const HourRun& run : runs) {
    values[0].push_back((run.*variant).waiting + static_cast<double>(omitted));
    values[1].push_back((run.*variant).delayed);
    values[2].push_back((run.*variant).longest_wait_minutes);
  }
  return {range_of(values[0]), range_of(values[1]), range_of(values[2])};
}

}  // namespace

Result<Forecast> forecast_of(const Directory& directory, const Model& model, const Present& present,
                             const Effort& effort) {
  Forecast forecast{present.now,
                    model.evidence(),
                    present.readers.size(),
                    present.waiting_count,
                    present.waiting_count - std::min(present.waiting.size(), present.waiting_count),
                    std::nullopt};
  if (forecast.evidence.readings < Forecast::readings_min) return forecast;
  const double exams = static_cast<double>(present.waiting.size()) +
                       model.demand().rate[model.clock().hour_of_week(present.now)];
  std::vector<HourRun> runs(runs_for(2 * exams, effort));
  const auto done = for_each_run(runs.size(), effort, [&](std::size_t run, Random& random) {
    return simulate_hour(directory, model, present, effort, random, runs[run]);
  });
  if (!done) return done.error();
  std::vector<double> arrivals;
  arrivals.reserve(runs.size());
  for (const HourRun& run : runs) arrivals.push_back(run.arrivals);
  forecast.outcomes = {range_of(arrivals), outcome_of(runs, &HourRun::as_staffed, forecast.omitted),
                       outcome_of(runs, &HourRun::with_extra_reader, forecast.omitted)};
  return forecast;
}

}  // namespace vigie::capacity
