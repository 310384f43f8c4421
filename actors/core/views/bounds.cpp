#include "actors/core/views/bounds.hpp"

#include <algorithm>

#include "messages/types/base/limits.hpp"

namespace vigie::views {
namespace {

namespace size_of {

std::size_t hospitals(const View& v) { return v.directory.establishments.size(); }
std::size_t people(const View& v) { return v.directory.people.size(); }
std::size_t keys(const View& v) { return v.directory.keys.size(); }
std::size_t former_names(const View& v) { return encoded_bytes(v.directory.former); }
std::size_t centres(const View& v) { return v.directory.sites.size(); }
std::size_t erased_exams(const View& v) { return v.state.forgotten().exams.size(); }
std::size_t erased_hospitals(const View& v) { return v.state.forgotten().hospitals.size(); }
std::size_t objections(const View& v) { return v.state.objections().size(); }
std::size_t clock_corrections(const View& v) { return v.state.scalars().clock_steps.size(); }
std::size_t studies(const View& v) { return v.state.unmatched().size(); }

/// A negative result gives way to any other, so it takes no space from them.
std::size_t hospital_studies(const View& v) {
  std::size_t most = 0;
  for (const Establishment& hospital : v.directory.establishments) {
    std::size_t unrequested = 0, results = 0;
    for (const Bits128& key : v.state.unmatched_of(hospital.id)) {
      const room::Unmatched& one = *v.state.unmatched().find(key);
      unrequested += one.status == room::UnmatchedStatus::unrequested;
      results +=
          one.status == room::UnmatchedStatus::result && one.finding.verdict != Verdict::negative;
    }
    most = std::max({most, unrequested, results});
  }
  return most;
}

std::size_t roster(const View& v) {
  const auto is_unfinished = [now = v.utc(v.now)](const Shift& shift) { return shift.until > now; };
  return static_cast<std::size_t>(std::ranges::count_if(v.directory.roster, is_unfinished));
}

std::size_t sessions(const View& v) {
  std::size_t live = 0;
  for (const auto& [id, slot] : v.state.sessions().slots()) live += slot.record.live;
  return live;
}

}  // namespace size_of

struct WatchedTable {
  const char* name;
  std::size_t (*size)(const View&);
  std::size_t limit, problem_percent;
};

constexpr WatchedTable watched_tables[] = {
#define WATCHED(bound, table, percent, ...) {#table, size_of::table, limits::bound, percent},
#define DROPS(...)
#define REFUSES(...)
#define PACES(...)
#include "actors/core/views/bounds.inc"
#undef WATCHED
#undef DROPS
#undef REFUSES
#undef PACES
};

}  // namespace

std::vector<replies::TableUse> table_uses(const View& v) {
  std::vector<replies::TableUse> rows;
  for (const WatchedTable& table : watched_tables)
    rows.push_back({table.name, table.size(v), table.limit});
  return rows;
}

std::vector<replies::TableUse> filling_tables(const View& v) {
  std::vector<replies::TableUse> rows;
  for (const WatchedTable& table : watched_tables) {
    const std::size_t used = table.size(v);
    if (used * 100 >= table.limit * table.problem_percent)
      rows.push_back({table.name, used, table.limit});
  }
  return rows;
}

}  // namespace vigie::views
