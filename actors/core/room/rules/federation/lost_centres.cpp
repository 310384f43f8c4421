#include "actors/core/room/rules/lost_centres.hpp"
#include "actors/core/room/idle.hpp"

#include <algorithm>

namespace vigie::room {
namespace {

/// After this long without a call the duty head is alerted. The regulators may be at the lost
/// centre.
constexpr Millis phone_call_max = 2_min;
/// After this long in service a centre has handed over its local room.
constexpr Millis return_max = 1_h;
constexpr Millis planned_stop_max = 2_min;
/// This soon after its return or the last import, a centre may still be handing over exams.
constexpr Millis hand_over_max = 2_min;

bool lists_site(const std::vector<SiteId>& sites, SiteId site) {
  return std::ranges::contains(sites, site);
}

void announce_resend(Context& ctx, EventKind kind, EstablishmentId id) {
  const Establishment* hospital = ctx.directory().establishment(id);
  announce(ctx, kind, hospital ? hospital->name : "").hospital = id;
}

void open_resend(Context& ctx, ResendTask task) {
  auto& tasks = ctx.state.edit_scalars().resends;
  const auto open = std::ranges::find_if(tasks, [&](const ResendTask& other) {
    return other.hospital == task.hospital && other.site == task.site;
  });
  if (open != tasks.end()) {
    task.from = open->from;
    tasks.erase(open);
  }
  tasks.push_back(task);
  announce_resend(ctx, EventKind::resend_needed, task.hospital);
}

/// A node that has announced its stop, or has not joined yet, acknowledges no order.
bool is_known_stopped(const Context& ctx, const CentreContact& contact) {
  if (!levels::keeps_hospitals_served(ctx.level()) || contact.cut_at) return false;
  const Site* site = ctx.directory().site(contact.site);
  return std::ranges::contains(ctx.state.scalars().planned_stops, contact.site,
                               &PlannedStop::site) ||
         (site && site->membership == Membership::learner && !contact.back_at);
}

bool may_hold_orders(const Context& ctx, const CentreContact& contact) {
  if (!levels::keeps_hospitals_served(ctx.level())) return true;
  if (lists_site(ctx.state.scalars().unreachable, contact.site))
    return !is_known_stopped(ctx, contact);
  const FedTime ended = ctx.state.scalars().cut_ended_at;
  return contact.cut_at && ended >= contact.cut_at && ctx.at - ended < hand_over_max;
}

}  // namespace

bool is_stranded(const State& state, const Exam& exam) {
  std::vector<SiteId> lost = state.scalars().unreachable;
  for (const PlannedStop& stop : state.scalars().planned_stops) std::erase(lost, stop.site);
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
  if (is_needed && levels::knows_idle_exams(ctx.level()) &&
      idle_since(ctx.state, ctx.directory(), found, ctx.at))
    return;
  Exam& exam = ctx.state.edit_exam(found.id);
  set_flag(exam, ExamFlag::centre_lost, is_needed);
  if (is_needed) {
    open_task(ctx, exam, TaskKind::phone_hospital, phone_call_max);
  } else {
    close_task(ctx, exam, TaskKind::phone_hospital);
  }
}

void plan_stop(Context& ctx, SiteId site) {
  if (!ctx.state.is_reachable(site)) return;
  end_planned_stops(ctx, site);
  ctx.state.edit_scalars().planned_stops.push_back({site, ctx.at + planned_stop_max});
}

void end_planned_stops(Context& ctx, SiteId back) {
  const auto is_over = [&](const PlannedStop& stop) {
    return stop.site == back || stop.until <= ctx.at;
  };
  if (std::erase_if(ctx.state.edit_scalars().planned_stops, is_over) > 0)
    ctx.concerns_all_exams = true;
}

/// A cut is dated by the centre's last entry, because without a quorum nobody records its start.
void follow_contacts(Context& ctx) {
  if (!levels::asks_for_resends(ctx.level()) || ctx.state.local_room()) return;
  auto& contacts = ctx.state.edit_scalars().contacts;
  if (contacts.size() < ctx.directory().sites.size()) {
    for (const Site& site : ctx.directory().sites) {
      if (!std::ranges::contains(contacts, site.id, &CentreContact::site))
        contacts.push_back({site.id, ctx.at, {}, {}});
    }
  }
  for (CentreContact& contact : contacts) {
    if (!ctx.state.is_reachable(contact.site)) {
      if (is_known_stopped(ctx, contact)) continue;
      if (!contact.cut_at) contact.cut_at = contact.heard_at;
      contact.back_at = {};
    } else if (contact.site == ctx.proposal.door) {
      contact.heard_at = ctx.at;
      if (!contact.back_at) contact.back_at = ctx.at;
      if (ctx.at - contact.back_at >= return_max) contact.cut_at = {};
    }
  }
}

void ask_for_resends(Context& ctx, SiteId site, SiteChange change) {
  auto& contacts = ctx.state.edit_scalars().contacts;
  const auto contact = std::ranges::find(contacts, site, &CentreContact::site);
  if (contact == contacts.end()) return;
  // `vigie recover` writes its entries offline: no loss is recorded, and their time is the past.
  const bool is_recovery = ctx.role == Role::node;
  const bool may_have_lost = change == SiteChange::rejoin
                                 ? is_recovery || contact->cut_at
                                 : change == SiteChange::remove && may_hold_orders(ctx, *contact);
  if (!may_have_lost) return;
  const FedTime from = contact->cut_at ? contact->cut_at : contact->heard_at;
  *contact = {site, ctx.at, {}, {}};
  for (const Establishment& hospital : ctx.directory().establishments) {
    if (!lists_site(hospital.doors, site)) continue;
    open_resend(ctx, {hospital.id, site, from, is_recovery ? FedTime{} : ctx.at, ctx.index});
  }
}

void ask_moved_hospitals_to_resend(Context& ctx, const Directory& wanted) {
  for (const CentreContact& contact : ctx.state.scalars().contacts) {
    if (!contact.cut_at || !lists_site(ctx.state.scalars().unreachable, contact.site)) continue;
    if (wanted.site(contact.site)->membership == Membership::removed) continue;
    for (const Establishment& hospital : ctx.directory().establishments) {
      const Establishment* next = wanted.establishment(hospital.id);
      if (next && lists_site(hospital.doors, contact.site) &&
          !lists_site(next->doors, contact.site))
        open_resend(ctx, {hospital.id, contact.site, contact.cut_at, ctx.at, ctx.index});
    }
  }
}

Answer on_confirm_resend(Context& ctx, const ConfirmResend& command) {
  const auto closed = std::erase_if(ctx.state.edit_scalars().resends, [&](const ResendTask& task) {
    return task.hospital == command.hospital && task.index <= command.through;
  });
  if (closed == 0) return refuse(Errc::wrong_state, Why::no_task);
  announce_resend(ctx, EventKind::resend_confirmed, command.hospital);
  return {};
}

}  // namespace vigie::room
