// What the tests of nodes/office/capacity share.
#pragma once

#include <gtest/gtest.h>
#include <cmath>
#include <random>

#include "nodes/office/capacity/forecast.hpp"
#include "nodes/office/capacity/study.hpp"
#include "tests/sim/night/federation.hpp"

namespace vigie::night::rig {

/// Monday 2027-01-04, 00:00 in Paris. The clocks change twelve weeks later.
inline constexpr UtcTime monday{1'799'017'200'000};

inline Directory federation(const std::vector<Centre>& centres = {{"lyon", 30}, {"nice", 20}}) {
  Directory directory = make_federation(centres, {});
  EXPECT_TRUE(directory.normalise());
  return directory;
}

/// Erlang C, in its textbook form: the probability that an arrival waits.
inline double erlang_c(int servers, double load) {
  double term = 1, below = 0;
  for (int k = 0; k < servers; ++k) {
    below += term;
    term *= load / (k + 1);
  }
  const double queueing = term * servers / (servers - load);
  return queueing / (below + queueing);
}

/// Poisson arrivals of P2 exams from `monday` on, with exponential reading times.
inline capacity::History markov_history(double per_hour, double reading_minutes, int days,
                                        std::uint64_t seed = 1) {
  std::mt19937_64 random(seed);
  std::exponential_distribution<double> gap(per_hour / 3'600'000), reading(1 / reading_minutes);
  capacity::History history;
  history.from = monday;
  history.now = monday + 24_h * days;
  for (UtcTime at = monday; (at = at + Millis{std::llround(gap(random))}) < history.now;) {
    const Millis time{std::llround(60'000 * reading(random))};
    history.exams.push_back({at, hospital_of(history.exams.size() % 4 == 0 ? 0 : 1), Modality::ct,
                             Urgency::p2, 0_ms, time, time});
  }
  return history;
}

/// Adds `readers` at `site`, and shifts for them from `from` until `until`.
inline void add_shifts(Directory& directory, int readers, SiteId site, UtcTime from, UtcTime until,
                       Set<Modality> modalities = Set<Modality>::of(Modality::ct)) {
  for (int i = 0; i < readers; ++i) {
    Person& person = directory.people.emplace_back();
    person.id = {static_cast<std::uint32_t>(directory.people.size())};
    person.rpps = "1";
    person.roles.add(Role::reader);
    person.privileges = {{modalities}};
    for (UtcTime at = from; at < until; at = at + 24_h) {
      directory.roster.push_back({person.id, site, at, std::min(at + 24_h, until)});
    }
  }
  EXPECT_TRUE(directory.normalise());
}

}  // namespace vigie::night::rig
