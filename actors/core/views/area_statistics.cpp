#include "actors/core/views/area_statistics.hpp"

#include <algorithm>
#include <array>

namespace vigie::views {
namespace {

/// Of one urgency.
struct Counts {
  std::uint32_t requests = 0, open = 0, reported = 0, refused = 0, cancelled = 0, read_in_area = 0;
  std::int64_t minutes = 0;  ///< from ready to report, of all that were reported

  void add(const room::ExamBrief& e) {
    ++requests;
    if (e.is_open) ++open;
    if (e.state == ExamState::refused) ++refused;
    if (e.state == ExamState::cancelled) ++cancelled;
  }
  void add_report(const Exam& e, bool read_there) {
    if (!e.signed_at) return;
    ++reported;
    if (read_there) ++read_in_area;
    minutes += (e.signed_at - e.ready_at).value / (1_min).value;
  }
};

replies::MaskedCount masked(std::uint32_t count) {
  if (is_small_count(count)) return "<" + std::to_string(unmasked_count_min);
  return count;
}

replies::AreaCounts counts_row(const Counts& f) {
  const bool enough = f.reported >= unmasked_count_min;
  return {.requests = masked(f.requests),
          .open = masked(f.open),
          .reported = masked(f.reported),
          .refused = masked(f.refused),
          .cancelled = masked(f.cancelled),
          .read_in_area = masked(f.read_in_area),
          .mean_minutes = enough ? std::optional(f.minutes / f.reported) : std::nullopt};
}

Result<AreaId> area_of(const Directory& directory, const Viewer& viewer, const std::string& name) {
  if (!viewer.may_ask(QueryKind::exams)) return directory.person(viewer.person)->area;
  if (name.empty()) return AreaId{};
  for (const Area& area : directory.areas) {
    if (area.name == name || std::to_string(area.id.value) == name) return area.id;
  }
  return Error{Errc::not_found, {}};
}

}  // namespace

Result<replies::AreaFigures> figures(const View& v, const Viewer& viewer, const std::string& name) {
  const Directory& d = v.directory;
  const auto found = area_of(d, viewer, name);
  if (!found) return found.error();
  const AreaId area = *found;
  const auto is_there = [&](AreaId smallest) { return !area || d.path_of(smallest).has(area); };
  const bool is_confined = viewer.only_hospital() && viewer.roles.contains(Role::assistant);
  const auto is_counted = [&](const Establishment& hospital) {
    return is_there(hospital.area) && (!is_confined || hospital.id == viewer.hospital);
  };
  std::array<Counts, urgency_count> all;
  v.state.briefs().each([&](const room::ExamBrief& brief) {
    const Establishment* from = d.establishment(brief.hospital);
    if (brief.has_parent || !from || !is_counted(*from)) return;
    Counts& counts = all[static_cast<std::size_t>(brief.urgency)];
    counts.add(brief);
    if (brief.is_open && !brief.has_had_reader) return;
    const Exam& exam = *v.state.exams().find(brief.id);
    const Site* by = d.site(exam.reading_site);
    counts.add_report(exam, by && is_there(by->area));
  });
  replies::AreaFigures reply;
  reply.as_of = v.as_of();
  if (const Area* named = d.area(area)) reply.area = named->name;
  reply.establishments = std::ranges::count_if(d.establishments, is_counted);
  for (std::size_t u = 0; u < all.size(); ++u) {
    reply.classes[static_cast<Urgency>(u)] = counts_row(all[u]);
  }
  return reply;
}

}  // namespace vigie::views
