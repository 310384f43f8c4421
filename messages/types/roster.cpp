// The roster: sorted by when the shifts begin; none is longer than shift_max.
#include "messages/types/roster.hpp"

#include <algorithm>
#include <set>
#include <tuple>

#include "messages/types/base/limits.hpp"
#include "messages/types/directory.hpp"

namespace vigie {
namespace {

/// The first that may still be on at `when`.
auto first_at(const std::vector<Shift>& roster, UtcTime when) {
  return std::upper_bound(roster.begin(), roster.end(), when - shift_max,
                          [](UtcTime at, const Shift& s) { return at < s.from; });
}

Error bad(const Directory& d, const Shift& shift, Why why) {
  const Person* person = d.person(shift.person);
  const std::string name = person ? person->name : std::to_string(shift.person.value);
  return error_of(Errc::bad_value, why, {name});
}

Result<void> check(const Directory& d, const Shift& s) {
  const Person* person = d.person(s.person);
  if (!person || !person->roles.contains(Role::reader)) return bad(d, s, Why::not_a_reader);
  if (!d.site(s.site)) return bad(d, s, Why::shift_site);
  if (!s.from || !is_in_calendars(s.from) || !is_in_calendars(s.until)) {
    return bad(d, s, Why::shift_date);
  }
  if (s.until <= s.from) return bad(d, s, Why::shift_order);
  if (s.until - s.from > shift_max) return bad(d, s, Why::shift_long);
  return {};
}

}  // namespace

OnRoster on_roster(const std::vector<Shift>& roster, PersonId person, UtcTime when) {
  OnRoster found;
  for (auto at = first_at(roster, when); at != roster.end() && at->from <= when; ++at) {
    if (when >= at->until) continue;
    found.anybody = true;
    if (at->person != person) continue;
    found.own = &*at;
    break;
  }
  return found;
}

UtcTime roster_turn(const std::vector<Shift>& roster, UtcTime after, Millis no_show) {
  UtcTime next;
  const auto consider = [&](UtcTime turn) {
    if (turn > after && (!next || turn < next)) next = turn;
  };
  for (auto at = first_at(roster, after); at != roster.end(); ++at) {
    if (next && at->from >= next) break;  // so are all that follow
    consider(at->from);
    consider(at->until);
    if (at->from + no_show < at->until) consider(at->from + no_show);
  }
  return next;
}

Result<void> sort_roster(Directory& d) {
  if (d.roster.size() > limits::roster_count) {
    return error_of(Errc::bad_value, Why::roster_full, {std::to_string(limits::roster_count)});
  }
  auto& roster = d.roster;
  std::sort(roster.begin(), roster.end(), [](const Shift& a, const Shift& b) {
    return std::tie(a.from, a.person, a.until) < std::tie(b.from, b.person, b.until);
  });
  for (auto at = roster.begin(); at != roster.end(); ++at) {
    if (const auto fine = check(d, *at); !fine) return fine.error();
    for (auto other = at + 1; other != roster.end() && other->from < at->until; ++other) {
      if (other->person == at->person) return bad(d, *at, Why::shift_twice);
    }
  }
  return {};
}

void drop_finished_shifts(std::vector<Shift>& roster, UtcTime now, std::size_t spare) {
  if (roster.empty()) return;
  std::vector<Shift> by_end = roster;
  std::ranges::stable_sort(by_end, {}, &Shift::until);
  // A roster that has ended stops ageing, so that its end stays known.
  const UtcTime today = std::min(now, by_end.back().until);
  std::set<Shift> dropped;
  for (const Shift& shift : by_end) {
    const std::size_t size = roster.size() - dropped.size() + spare;
    const bool is_expired = today - shift.until > 24_h * limits::finished_shifts_days;
    // An exported directory must still fit once an administrator has added a month to it.
    const bool is_crowding = size + limits::published_shifts_count > limits::roster_count &&
                             now - shift.until > 24_h * 31;
    const bool is_excess = size > limits::roster_count && shift.until <= now;
    if (!is_expired && !is_crowding && !is_excess) break;
    dropped.insert(shift);
  }
  std::erase_if(roster, [&](const Shift& shift) { return dropped.contains(shift); });
}

Result<void> change_roster(Directory& directory, const Shift& before, const Shift& after) {
  if (before == after) return error_of(Errc::bad_value, Why::shift_same);
  if (before.person) {
    const auto at = std::find(directory.roster.begin(), directory.roster.end(), before);
    if (at == directory.roster.end()) return error_of(Errc::stale, Why::shift_gone);
    directory.roster.erase(at);
  }
  if (after.person) directory.roster.push_back(after);
  if (const auto sorted = sort_roster(directory); !sorted) return sorted.error();
  ++directory.version;
  return {};
}

}  // namespace vigie
