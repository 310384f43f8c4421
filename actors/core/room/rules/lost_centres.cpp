#include "actors/core/room/lost_centres.hpp"

#include <algorithm>

namespace vigie::room {
namespace {

/// After this long without a call the duty head is alerted. The regulators may be at the lost
/// centre.
constexpr Millis phone_call_max = 2_min;

bool lists_site(const std::vector<SiteId>& sites, SiteId site) {
  return std::ranges::find(sites, site) != sites.end();
}

}  // namespace

bool is_stranded(const State& state, const Exam& exam) {
  const std::vector<SiteId>& lost = state.scalars().unreachable;
  if (lost.empty() || !is_urgent_without_images(exam.state, exam.urgency)) return false;
  if (lists_site(lost, exam.origin_site)) return true;
  const Establishment* hospital = state.directory().establishment(exam.request.establishment);
  if (!hospital || hospital->doors.empty()) return false;
  // An order that came through one of the hospital's centres shows which one it uses now. After a
  // phone call, or an order entered elsewhere, its images are expected at its home centre.
  const bool shows_route =
      !has(exam.flags, ExamFlag::phoned) && lists_site(hospital->doors, exam.origin_site);
  return !shows_route && lists_site(lost, hospital->doors.front());
}

void update_phone_task(Context& ctx, const Exam& found) {
  const bool is_needed = is_stranded(ctx.state, found);
  if (is_needed == has(found.flags, ExamFlag::centre_lost)) return;
  Exam& exam = ctx.state.edit_exam(found.id);
  set_flag(exam, ExamFlag::centre_lost, is_needed);
  if (is_needed) {
    open_task(ctx, exam, TaskKind::phone_hospital, phone_call_max);
  } else {
    close_task(ctx, exam, TaskKind::phone_hospital);
  }
}

}  // namespace vigie::room
