#include "actors/core/views/area_statistics.hpp"

#include <algorithm>
#include <array>

namespace vigie::views {
namespace {

/// Of one urgency.
struct Counts {
  std::uint32_t requests = 0, open = 0, reported = 0, refused = 0, cancelled = 0, read_in_area = 0;
  std::int64_t minutes = 0;  ///< from ready to report, of all that were reported

  void add(const Exam& e, bool read_there) {
    ++requests;
    if (is_open(e)) ++open;
    if (e.state == ExamState::refused) ++refused;
    if (e.state == ExamState::cancelled) ++cancelled;
    if (!e.signed_at) return;
    ++reported;
    if (read_there) ++read_in_area;
    minutes += (e.signed_at - e.ready_at).value / (1_min).value;
  }
};

/// Who knows one patient of a small number could learn of him.
Json told(std::uint32_t count) {
  if (is_small_count(count)) return "<" + std::to_string(figures_least);
  return count;
}

Json counts_row(const Counts& f) {
  const bool enough = f.reported >= figures_least;
  return {{"requests", told(f.requests)},
          {"open", told(f.open)},
          {"reported", told(f.reported)},
          {"refused", told(f.refused)},
          {"cancelled", told(f.cancelled)},
          {"read_in_area", told(f.read_in_area)},
          {"mean_minutes", enough ? Json(f.minutes / f.reported) : Json(nullptr)}};
}

}  // namespace

Json figures(const View& v, AreaId area) {
  const Directory& d = v.directory;
  const auto is_there = [&](AreaId smallest) { return !area || d.path_of(smallest).has(area); };
  std::array<Counts, urgency_count> all;
  for (const auto& [id, slot] : v.state.exams().slots()) {
    const Exam& e = slot.record;
    const Establishment* from = d.establishment(e.request.establishment);
    if (e.parent || !from || !is_there(from->area)) continue;
    const Site* by = d.site(e.reading_site);
    all[static_cast<std::size_t>(e.urgency)].add(e, by && is_there(by->area));
  }
  Json classes;
  for (std::size_t u = 0; u < all.size(); ++u) {
    classes[std::string(name_of(static_cast<Urgency>(u)))] = counts_row(all[u]);
  }
  const Area* named = d.area(area);
  const auto hospitals = std::count_if(d.establishments.begin(), d.establishments.end(),
                                       [&](const Establishment& e) { return is_there(e.area); });
  return {{"as_of", v.as_of().value},
          {"area", named ? named->name : std::string()},
          {"establishments", hospitals},
          {"classes", std::move(classes)}};
}

}  // namespace vigie::views
