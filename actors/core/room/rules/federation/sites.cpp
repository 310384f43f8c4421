// Centres: lost and back, and how they work by the word of their site lead (domain R4).
#include <algorithm>

#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/lost_centres.hpp"
#include "actors/core/room/rules/twins.hpp"

namespace vigie::room {

bool may_steer(const Context& ctx, SiteId site) {
  if (ctx.role == Role::duty_head) return true;
  const Person* person = ctx.directory().person(ctx.by);
  return person && person->site == site;
}

void site_is_back(Context& ctx, SiteId site) {
  if (std::erase(ctx.state.edit_scalars().unreachable, site) == 0) return;
  note_end_of_cut(ctx);
  end_planned_stops(ctx, site);
  ctx.concerns_all_exams = true;
  Event& event = announce(ctx, EventKind::site_reachable);
  event.site = site;
  std::vector<SessionId> waiting;
  for (const auto& [place, view] : ctx.state.free_readers()) {
    if (view->door == site) waiting.push_back(view->session);
  }
  for (SessionId id : waiting) assign_reader(ctx, id);
}

void leave_door(Context& ctx, SiteId door) {
  std::vector<ExamId> unaccepted;
  for (const auto& [id, slot] : ctx.state.sessions().slots()) {
    const Session& s = slot.record;
    if (!s.exam || s.door != door) continue;
    const Exam* exam = ctx.state.exams().find(s.exam);
    if (exam && exam->state == ExamState::offered) unaccepted.push_back(exam->id);
  }
  for (ExamId id : unaccepted) {  // they return at once; what is being read waits for its lease
    Exam& exam = ctx.state.edit_exam(id);
    record_leaving(ctx, exam, EventKind::offer_withdrawn, ExamState::ready, "site").session =
        exam.reader_session;
    miss_offer(ctx, exam);
    take_from_reader(ctx, exam);
    return_to_waiting(ctx, exam);
  }
  std::vector<ExamId> owed;
  const auto& all = ctx.state.owed();
  for (auto at = all.lower_bound({door, ExamId{}});
       at != all.end() && at->first == door && owed.size() < limits::deadlines_per_entry; ++at) {
    owed.push_back(at->second);
  }
  for (ExamId id : owed) rename_owners(ctx, ctx.state.edit_exam(id), ctx.at, door);
}

Answer on_site_contact(Context& ctx, const SiteContact& command) {
  if (!ctx.directory().site(command.site)) return refuse(Errc::bad_value, Why::centre_unknown);
  if (command.reachable) {
    site_is_back(ctx, command.site);
    return {};
  }
  auto& lost = ctx.state.edit_scalars().unreachable;
  if (std::ranges::contains(lost, command.site)) return {};
  lost.push_back(command.site);
  std::sort(lost.begin(), lost.end());
  ctx.concerns_all_exams = true;
  Event& event = announce(ctx, EventKind::site_unreachable);
  event.site = command.site;
  leave_door(ctx, command.site);
  if (lost.size() == 1) note_start_of_cut(ctx);
  return {};
}

Answer on_set_site(Context& ctx, const SetSite& command) {
  const Site* site = ctx.directory().site(command.site);
  if (!site) return refuse(Errc::bad_value, Why::centre_unknown);
  if (!may_steer(ctx, command.site)) return refuse(Errc::unauthorised, Why::another_centre);
  if (!is_reason(command.reason)) return refuse_reason();
  if (command.closed_posts > site->posts) {
    return refuse(Errc::bad_value, Why::posts_fewer, {std::to_string(site->posts)});
  }
  auto& all = ctx.state.edit_scalars().site_work;
  std::erase_if(all, [&](const SiteWork& work) { return work.site == command.site; });
  if (command.closed_posts > 0 || command.degraded) {
    all.push_back({command.site, command.closed_posts, command.degraded});
    std::sort(all.begin(), all.end(),
              [](const SiteWork& a, const SiteWork& b) { return a.site < b.site; });
  }
  announce(ctx, EventKind::site_set, command.reason).site = command.site;
  return {};
}

Answer on_set_away(Context& ctx, const SetAway& command) {
  const Session* found = ctx.state.session_of(command.reader, Role::reader);
  if (!found || !found->live) return refuse(Errc::not_found, Why::not_at_post);
  if (!may_steer(ctx, found->site)) return refuse(Errc::unauthorised, Why::another_centre);
  if (!is_reason(command.reason)) return refuse_reason();
  const Exam* given = ctx.state.exams().find(found->exam);
  // A reader is not interrupted (F7); who left while he read is taken over, or his lease ends.
  if (given && is_in_hand(given->state)) return refuse(Errc::busy_reader, Why::he_reads);
  Session& session = ctx.state.edit_session(found->id);
  session.accept = AcceptMode::manual;
  set_mode(ctx, session, ReaderMode::away, command.reason);
  session.is_set_away = levels::keeps_reader_mode(ctx.level());
  ctx.state.reindex(session);
  withdraw_offer(ctx, session.id, "away");
  return_set_aside(ctx, session.id);
  return {};
}

}  // namespace vigie::room
