#include "actors/core/routing/readers.hpp"

#include <algorithm>
#include <array>

#include "messages/types/base/limits.hpp"

namespace vigie::routing {
namespace {

/// Has he one in force of which `is_right` is true?
template <class Is>
bool any_privilege(const ReaderView& reader, const Is& is_right) {
  return reader.privileges &&
         std::any_of(reader.privileges->begin(), reader.privileges->end(),
                     [&](const Privilege& p) { return p.holds(reader.utc) && is_right(p); });
}

template <class Id>
bool has(const std::vector<Id>& ids, Id id) {
  return std::ranges::contains(ids, id);
}

/// "Subsidiarity from near to far" (G4 charter): territory, then region, then anywhere. A GHT
/// counts for its territory, or stands for one where there is none around it.
std::int32_t farness(const AreaPath& a, const AreaPath& b) {
  const auto territory = [](const AreaPath& path) {
    return path.territory ? path.territory : path.ght;
  };
  if (territory(a) == territory(b) && a.region == b.region) return 0;
  return a.region && a.region == b.region ? weight::region : weight::territory;
}

std::int32_t fatigue(Millis on_shift) {
  if (on_shift >= 10_h) return weight::fatigue_10h;
  return on_shift >= 8_h ? weight::fatigue_8h : 0;
}

/// Where a reader stands among those who may have the exam.
struct Place {
  std::int32_t total = 0;
  PersonId reader;
  std::size_t position = 0;
};
bool better(const Place& a, const Place& b) {
  return a.total != b.total ? a.total < b.total : a.reader < b.reader;
}

}  // namespace

namespace {

bool is_in(const ProviderGroup* group, const ReaderView& reader) {
  return group && (has(group->sites, reader.site) ||
                   (reader.institution && has(group->establishments, reader.institution)));
}

/// A queue, with what its key means.
struct Queue {
  Queue(const Directory& directory, const QueueKey& by)
      : key(by),
        group(directory.group(by.group)),
        overflow(by.overflow ? directory.group(by.overflow) : nullptr) {}
  QueueKey key;
  const ProviderGroup* group;
  const ProviderGroup* overflow;
};

Filter filter_for(const Queue& queue, const ReaderView& reader) {
  const QueueKey& key = queue.key;
  if (!reader.free) return Filter::not_free;
  if (!reader.reachable) return Filter::site_unreachable;
  if (!any_privilege(reader,
                     [&](const Privilege& p) { return p.modalities.contains(key.modality); })) {
    return Filter::modality;
  }
  const bool lacks_paediatrics = key.child && !reader.skills.contains(Skill::paediatric);
  if (lacks_paediatrics && !reader.may_read_children) return Filter::age;
  if (key.reserved) return key.reserved == reader.person ? Filter::eligible : Filter::reserved;
  if (reader.off_roster) return Filter::roster;
  if (lacks_paediatrics && !key.any_skill) return Filter::skill;
  if (!key.any_skill && key.skill != Skill::general && !reader.skills.contains(key.skill)) {
    return Filter::skill;
  }
  const bool everywhere = !key.group;
  const bool may = everywhere || is_in(queue.group, reader) || is_in(queue.overflow, reader);
  return may ? Filter::eligible : Filter::group;
}

/// Would he be done when his shift ends? At the last step it is read by whoever is there.
bool ends_in_time(const Directory& directory, const Exam& exam, const ReaderView& reader) {
  constexpr Millis longest = 1_min * 240;
  const bool at_any_hour = !reader.shift_until || exam.relax_step >= 2 || exam.reserved_for;
  if (at_any_hour || reader.shift_until - reader.utc >= longest) return true;
  const Protocol* protocol = directory.protocol(exam.protocol);
  const std::uint16_t minutes = protocol ? protocol->expected_minutes : mean_read_minutes;
  return reader.utc + 1_min * minutes <= reader.shift_until;
}

Filter filter_for(const Directory& directory, const Queue& queue, const Exam& exam,
                  const ReaderView& reader) {
  const Filter filter = filter_for(queue, reader);
  if (filter != Filter::eligible) return filter;
  const Request& asked = exam.request;
  // A child exam is never supervised itself, and these two decide what the hospital receives.
  const bool supervises =
      exam.purpose == Purpose::supervision || exam.purpose == Purpose::replacement;
  const bool may_read = any_privilege(reader, [&](const Privilege& p) {
    return p.covers(asked.modality, asked.region, asked.age_class) &&
           (!supervises || p.status == PrivilegeStatus::autonomous);
  });
  if (!may_read) return Filter::privileges;
  if (reader.only_vital && exam.urgency != Urgency::p0) return Filter::not_free;
  const auto& excluded = exam.excluded;
  const bool is_excluded = std::ranges::contains(excluded, reader.person);
  if (is_excluded) return Filter::excluded;
  const bool has_given_it_away =
      exam.purpose == Purpose::region && reader.submitted && exam.parent == reader.submitted;
  if (has_given_it_away && !exam.reserved_for) return Filter::excluded;
  return ends_in_time(directory, exam, reader) ? Filter::eligible : Filter::shift_end;
}

}  // namespace

bool in_group(const Directory& directory, GroupId group, const ReaderView& reader) {
  return is_in(directory.group(group), reader);
}

Filter filter_for(const Directory& directory, const QueueKey& key, const ReaderView& reader) {
  return filter_for(Queue(directory, key), reader);
}

Filter filter_for(const Directory& directory, const Exam& exam, const ReaderView& reader) {
  return filter_for(directory, Queue(directory, queue_key_of(exam)), exam, reader);
}

Candidate score(const ExamView& view, const ReaderView& reader, FedTime now) {
  Candidate c;
  c.reader = reader.person;
  c.site = reader.site;
  const std::int64_t idle = (now - reader.idle_since).value / weight::idle_point_ms;
  c.idle = -static_cast<std::int32_t>(std::clamp<std::int64_t>(idle, 0, weight::idle_max));
  const Skill skill = view.exam->skill;
  if (skill != Skill::general && reader.skills.contains(skill)) c.skill = -weight::skill;
  const bool is_paediatric_match = reader.may_read_children && skill != Skill::paediatric &&
                                   reader.skills.contains(Skill::paediatric) &&
                                   queue_key_of(*view.exam).child;
  if (is_paediatric_match) c.skill -= weight::skill;
  c.territory = farness(reader.areas, view.areas);
  if (view.same_patient && view.same_patient == reader.person) c.continuity = -weight::continuity;
  c.fairness = std::min(static_cast<std::int32_t>(reader.units) / weight::units_per_point,
                        weight::fairness_max);
  c.fatigue = fatigue(now - reader.shift_start);
  c.balance = weight::balance_max * reader.site_busy_percent / 100;
  if (reader.site_degraded) c.balance += weight::degraded;
  return c;
}

void note(Decision& decision, PersonId reader, Filter filter) {
  if (decision.removed.empty()) decision.removed.resize(filter_count);
  ++decision.removed[static_cast<std::size_t>(filter)];
  const bool is_named =
      filter != Filter::eligible && decision.removals.size() < limits::removals_recorded;
  if (is_named) decision.removals.push_back({reader, filter});
}

std::optional<std::size_t> choose_reader(const Directory& directory, const ExamView& exam,
                                         const std::vector<ReaderView>& readers, FedTime now,
                                         Decision& decision) {
  const Queue queue(directory, queue_key_of(*exam.exam));
  std::array<Place, limits::candidates_recorded + 1> best;
  std::size_t count = 0;
  for (std::size_t i = 0; i < readers.size(); ++i) {
    const Filter filter = filter_for(directory, queue, *exam.exam, readers[i]);
    note(decision, readers[i].person, filter);
    if (filter != Filter::eligible) continue;
    const Place place{score(exam, readers[i], now).total(), readers[i].person, i};
    if (count == limits::candidates_recorded && !better(place, best[count - 1])) continue;
    const auto end = best.begin() + static_cast<std::ptrdiff_t>(count);
    const auto at = std::upper_bound(best.begin(), end, place, better);
    std::move_backward(at, end, end + 1);
    *at = place;
    count = std::min(count + 1, limits::candidates_recorded);
  }
  decision.candidates.reserve(count);
  for (std::size_t i = 0; i < count; ++i) {
    decision.candidates.push_back(score(exam, readers[best[i].position], now));
  }
  return count > 0 ? std::optional(best.front().position) : std::nullopt;
}

}  // namespace vigie::routing
