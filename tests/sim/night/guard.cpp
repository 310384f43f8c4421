#include "tests/sim/night/guard.hpp"

#include <algorithm>
#include <array>

#include "nodes/office/capacity/replay/replay.hpp"
#include "tests/sim/night/federation.hpp"

namespace vigie::night {
namespace {

constexpr std::array<std::string_view, 5> names{"guard", "fifo", "strict", "deadline", "vital"};

/// How much earlier than it is ready an exam's first image is said to come, so that the targets
/// of P3 order it by its own.
Millis first_image_ahead(Discipline discipline, Urgency urgency) {
  const bool by_deadline = discipline == Discipline::deadline ||
                           (discipline == Discipline::vital && urgency != Urgency::p0);
  if (!by_deadline) return {};
  const Rules rules = rules_for(Discipline::guard);
  return target_of(rules, Urgency::p3) - target_of(rules, urgency);
}

Urgency sent_as(Discipline discipline, Urgency urgency) {
  switch (discipline) {
    case Discipline::guard:
    case Discipline::strict:
      return urgency;
    case Discipline::fifo:
      return Urgency::p2;
    case Discipline::deadline:
      return Urgency::p3;
    case Discipline::vital:
      return urgency == Urgency::p0 ? Urgency::p0 : Urgency::p3;
  }
  return urgency;
}

capacity::Arrival as_replayed(const Arrival& arrival, Discipline discipline) {
  const Kind& kind = kinds[arrival.kind];
  return {start + arrival.at, first_image_ahead(discipline, arrival.urgency),
          arrival.read,       hospital_of(arrival.hospital),
          kind.modality,      kind.region,
          AgeClass::adult,    sent_as(discipline, arrival.urgency)};
}

/// Enough to read the whole load even if no reading began before the last arrival.
std::int64_t days_to_read(const std::vector<Arrival>& load, const Staffing& staffing) {
  Millis last, work;
  for (const Arrival& arrival : load) {
    last = std::max(last, arrival.at);
    work = work + arrival.read;
  }
  const auto per_day = static_cast<std::int64_t>(staffing.reader_hours_per_day());
  return (last + work * 24 / std::max<std::int64_t>(per_day, 1)).value / (24_h).value + 2;
}

capacity::Staff staff_for(const Staffing& staffing, std::int64_t days) {
  capacity::Staff staff;
  for (std::uint16_t centre = 0; centre < staffing.centres.size(); ++centre) {
    std::vector<int> counts;
    for (std::int64_t hour = 0; hour < 24 * days; ++hour) {
      counts.push_back(staffing.readers[static_cast<std::size_t>(hour % 24)][centre]);
    }
    capacity::add_hourly_readers(staff, site_of(centre), start, counts);
  }
  return staff;
}

}  // namespace

std::string_view name_of(Discipline discipline) {
  return names[static_cast<std::size_t>(discipline)];
}

bool discipline_of(std::string_view name, Discipline& out) {
  const auto at = std::find(names.begin(), names.end(), name);
  if (at == names.end()) return false;
  out = static_cast<Discipline>(at - names.begin());
  return true;
}

Result<GuardResult> run_guard(const std::vector<Arrival>& load, const Staffing& staffing,
                              Discipline discipline) {
  if (!load.empty() && staffing.reader_hours_per_day() == 0) {
    return Error{Errc::bad_value, "nobody reads at any hour"};
  }
  std::vector<capacity::Arrival> arrivals;
  arrivals.reserve(load.size());
  for (const Arrival& arrival : load) arrivals.push_back(as_replayed(arrival, discipline));
  const std::int64_t days = days_to_read(load, staffing);
  auto replayed = capacity::replay(make_federation(staffing.centres, rules_for(discipline)),
                                   staff_for(staffing, days), arrivals, start + 24_h * days);
  if (!replayed) return replayed.error();
  GuardResult result{{}, replayed->entries, std::move(replayed->digest)};
  for (const std::uint32_t i : replayed->order) {
    const capacity::Reading& reading = replayed->readings[i];
    result.reads.push_back({i, centre_of(reading.site), reading.started_at - arrivals[i].ready_at});
  }
  VIGIE_ASSERT(result.reads.size() == load.size());
  return result;
}

Result<GuardResult> run_isolated(const std::vector<Arrival>& load, const Staffing& staffing,
                                 Discipline discipline) {
  const auto home = homes(staffing.centres);
  GuardResult all;
  for (std::uint16_t centre = 0; centre < staffing.centres.size(); ++centre) {
    std::vector<Arrival> own;
    std::vector<std::uint32_t> positions;
    for (std::uint32_t i = 0; i < load.size(); ++i) {
      if (home[load[i].hospital] != centre) continue;
      own.push_back(load[i]);
      positions.push_back(i);
    }
    Staffing staff{{staffing.centres[centre]}, {}};
    for (std::size_t hour = 0; hour < 24; ++hour) {
      staff.readers[hour] = {staffing.readers[hour][centre]};
    }
    auto part = run_guard(own, staff, discipline);
    if (!part)
      return Error{Errc::bad_value, staffing.centres[centre].name + ": " + part.error().what};
    for (Read& read : part->reads)
      all.reads.push_back({positions[read.arrival], centre, read.wait});
    all.entries += part->entries;
    all.digest += part->digest;
  }
  return all;
}

}  // namespace vigie::night
