// Sessions belong to the federation: opened and taken over from any centre, ended by the log alone
// (design D7, D8).
#include <algorithm>

#include "actors/core/room/reader_sessions.hpp"
#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "messages/types/protocol/session_roles.hpp"

namespace vigie::room {
namespace {

/// Whose session this key may open.
Result<PersonId> person_for(const Context& ctx, const Attach& command) {
  const Key* key = ctx.directory().key(ctx.proposal.key);
  if (!key || !key->is_good(ctx.utc())) return Error{Errc::unknown_key, {}};
  const Person* owner = ctx.directory().person(key->person);
  if (!owner) return error_of(Errc::unauthorised, Why::key_of_node);
  const PersonId wanted = command.person ? command.person : owner->id;
  const Person* person = ctx.directory().person(wanted);
  if (!person) return Error{Errc::unknown_person, {}};
  if (wanted != owner->id && !(key->concentrator && owner->site == person->site)) {
    return error_of(Errc::unauthorised, Why::key_of_another);
  }
  const Role held = qualifying_role(ctx.state, *person, command.role);
  const bool is_known = command.role <= Role::agency || levels::knows_privacy_rules(ctx.level());
  if (command.role == Role::none || command.role == Role::node || !is_known ||
      !person->roles.contains(held)) {
    return error_of(Errc::unauthorised, Why::role_not_held);
  }
  if (key->role != Role::none && key->role != command.role) {
    return error_of(Errc::unauthorised, Why::key_limited, {std::string(name_of(key->role))});
  }
  const bool is_carried = roles_through(*key, *person).contains(held);
  if (!is_carried && levels::limits_concentrators(ctx.level())) {
    return error_of(Errc::unauthorised, Why::role_not_carried,
                    {std::string(name_of(command.role))});
  }
  return wanted;
}

bool has_free_post(const Context& ctx, SiteId site, SessionId own) {
  const Site* found = ctx.directory().site(site);
  if (!found) return false;
  std::size_t taken = 0;
  for (const auto& [id, slot] : ctx.state.sessions().slots()) {
    const Session& s = slot.record;
    if (s.live && s.role == Role::reader && s.site == site && id != own) ++taken;
  }
  const std::size_t closed = ctx.state.work_of(site).closed_posts;
  return taken + closed < found->posts;
}

/// Where a centre's posts have names, a reader sits at one of them, and nobody else does (R7).
Answer take_post(const Context& ctx, SiteId site, const std::string& post, SessionId own) {
  const Site* found = ctx.directory().site(site);
  if (!found || found->enrolled.empty()) return {};
  const auto& enrolled = found->enrolled;
  if (!std::ranges::contains(enrolled, post, &Post::name)) {
    return refuse(Errc::unauthorised, Why::not_a_post, {found->name});
  }
  for (const auto& [id, slot] : ctx.state.sessions().slots()) {
    const Session& s = slot.record;
    const bool sits_there = s.live && s.role == Role::reader && s.site == site && s.post == post;
    if (sits_there && id != own) return refuse(Errc::site_full, Why::post_taken);
  }
  return {};
}

/// Room for one more: the oldest ended session is forgotten.
bool make_room(Context& ctx) {
  const auto& sessions = ctx.state.sessions();
  if (sessions.size() < limits::sessions_count) return true;
  const Session* oldest = nullptr;
  for (const auto& [id, slot] : sessions.slots()) {
    const Session& s = slot.record;
    if (!s.live && (!oldest || s.ended_at < oldest->ended_at)) oldest = &s;
  }
  if (!oldest) return false;
  ctx.state.erase_session(oldest->id);
  return true;
}

Answer attached(const Session& session, bool duplicate) {
  Answer answer;
  answer.session = session.id;
  answer.incarnation = session.incarnation;
  answer.exam = session.exam;
  answer.next = next(session.last_request);
  answer.duplicate = duplicate;
  return answer;
}

Answer open_session(Context& ctx, const Attach& command, PersonId person) {
  if (command.incarnation.value != 1) return refuse(Errc::no_session);
  if (!make_room(ctx)) return refuse(Errc::limit_reached, Why::sessions_full);
  Session session;
  session.id = command.session;
  session.incarnation = command.incarnation;
  session.live = true;
  session.key = ctx.proposal.key;
  session.person = person;
  session.role = command.role;
  session.site = command.site;
  session.door = ctx.proposal.door;
  session.post = command.post;
  session.accept = command.accept;
  session.mode = command.accept == AcceptMode::automatic ? ReaderMode::free : ReaderMode::off;
  session.idle_since = session.shift_start = ctx.at;
  return attached(ctx.state.insert_session(std::move(session)), false);
}

/// The chain of answers starts from this value after a take-over. Until the first request, it
/// therefore identifies the login and its entry node, which may propose the Attach twice.
Bits128 login_mark(const Context& ctx, const Attach& command) {
  return {command.session.value, ctx.proposal.door.value};
}

bool is_repeated(const Context& ctx, const Attach& command, const Session& known) {
  if (!known.live || known.key != ctx.proposal.key || known.door != ctx.proposal.door) return false;
  if (known.id == command.session) return known.incarnation == command.incarnation;
  return levels::repeats_take_over(ctx.level()) && known.answers_hash == login_mark(ctx, command);
}

void revive(const Context& ctx, const Attach& command, Session& session) {
  const bool is_automatic = command.accept == AcceptMode::automatic;
  const bool asks_for_work = is_automatic && session.id != command.session;  // a new login
  // Such a client may not answer offers. It finds itself off duty, and declares its mode again.
  const bool drops_automatic =
      session.accept == AcceptMode::automatic && !is_automatic && session.mode == ReaderMode::free;
  session.live = true;
  session.accept = command.accept;
  session.idle_since = ctx.at;
  if (keeps_mode(session, ctx.at) && !asks_for_work && !drops_automatic) return;
  session.mode = is_automatic ? ReaderMode::free : ReaderMode::off;
  session.missed_offer = session.is_set_away = false;
  session.shift_start = ctx.at;
  session.units = 0;
}

/// A reader who is out of contact and has no exam loses their post to a colleague who needs it.
void vacate_post(Context& ctx, SiteId site, const std::string& post, SessionId own) {
  const Site* centre = ctx.directory().site(site);
  if (!centre || (centre->enrolled.empty() && has_free_post(ctx, site, own))) return;
  if (!centre->enrolled.empty() && !std::ranges::contains(centre->enrolled, post, &Post::name))
    return;
  std::vector<SessionId> absent;
  for (const auto& [id, slot] : ctx.state.sessions().slots()) {
    const Session& s = slot.record;
    if (!s.live || s.role != Role::reader || s.site != site || id == own) continue;
    if (s.door || s.exam || s.suspended) continue;
    absent.insert(s.post == post ? absent.begin() : absent.end(), id);
  }
  if (absent.empty()) return;
  const bool is_same_post = ctx.state.sessions().find(absent[0])->post == post;
  if (is_same_post || !has_free_post(ctx, site, own)) {
    end_session(ctx, absent[0], EventKind::lease_expired);
  }
}

Answer take_over(Context& ctx, const Attach& command, SessionId id) {
  Session& session = ctx.state.edit_session(id);
  session.incarnation = next(session.incarnation);
  // Of another login: one is left out, so that the console that was taken over, which does not know
  // and asks for the next, is not taken for this one.
  if (id != command.session) session.incarnation = next(session.incarnation);
  session.key = ctx.proposal.key;
  session.door = ctx.proposal.door;
  session.last_request = {};
  session.answers.clear();
  if (levels::repeats_take_over(ctx.level())) session.answers_hash = login_mark(ctx, command);
  if (command.site) session.site = command.site;
  if (!command.post.empty()) session.post = command.post;
  if (!session.live) revive(ctx, command, session);
  return attached(session, false);
}

/// T14: its reader is gone; his report stays welcome.
void lose(Context& ctx, Exam& exam, EventKind why) {
  const bool offered = exam.state == ExamState::offered;
  record_leaving(ctx, exam, offered ? EventKind::offer_withdrawn : why, ExamState::ready, "session")
      .session = exam.reader_session;
  leave_hand(ctx, exam);
  const bool call = why == EventKind::lease_expired && exam.urgency <= Urgency::p1;
  if (call && !offered) open_task(ctx, exam, TaskKind::call_reader, ctx.rules().task);
  return_to_waiting(ctx, exam);
}

}  // namespace

void end_session(Context& ctx, SessionId id, EventKind why) {
  release_claims(ctx, id);
  Session& session = ctx.state.edit_session(id);
  session.live = false;
  const bool may_return = why == EventKind::lease_expired && session.role == Role::reader;
  if (!may_return || !levels::keeps_reader_mode(ctx.level())) {
    session.mode = ReaderMode::off;
    session.missed_offer = session.is_set_away = false;
  }
  session.ended_at = ctx.at;
  const ExamId in_hand = session.exam, set_aside = session.suspended;
  ctx.state.reindex(session);
  for (const ExamId mine : {in_hand, set_aside}) {
    if (mine) lose(ctx, ctx.state.edit_exam(mine), why);
  }
  Event& event = announce(ctx, EventKind::session_ended);
  event.session = id;
}

Answer on_attach(Context& ctx, const Attach& command) {
  const auto person = person_for(ctx, command);
  if (!person) return refuse(person.error());
  if (!command.session || !command.incarnation || command.post.size() > limits::name_bytes) {
    return refuse(Errc::bad_value, Why::session_numbers);
  }
  const Session* known = ctx.state.sessions().find(command.session);
  if (!known && has_single_session(command.role))
    known = ctx.state.session_of(*person, command.role);
  if (known) {
    if (known->person != *person || known->role != command.role) return refuse(Errc::unauthorised);
    if (is_repeated(ctx, command, *known)) return attached(*known, true);
    if (known->id == command.session && command.incarnation <= known->incarnation) {
      Answer older = refuse(Errc::superseded);
      older.session = known->id;
      older.incarnation = known->incarnation;
      return older;
    }
  }
  if (command.role == Role::reader) {
    const SiteId site = command.site ? command.site : (known ? known->site : SiteId{});
    const SessionId own = known ? known->id : SessionId{};
    const bool stays =
        command.post.empty() && known && (!command.site || command.site == known->site);
    const std::string name = stays ? known->post : command.post;
    if (levels::keeps_reader_mode(ctx.level())) vacate_post(ctx, site, name, own);
    if (!has_free_post(ctx, site, own)) return refuse(Errc::site_full);
    const Answer post = take_post(ctx, site, name, own);
    if (post.code != Errc::ok) return post;
  }
  Answer answer = known ? take_over(ctx, command, known->id) : open_session(ctx, command, *person);
  if (answer.code != Errc::ok) return answer;
  Event& event = announce(ctx, EventKind::session_attached);
  event.session = answer.session;
  event.by = *person;
  event.mode = ctx.state.sessions().find(answer.session)->mode;
  event.missed_offer = ctx.state.sessions().find(answer.session)->missed_offer;
  site_is_back(ctx, ctx.proposal.door);  // whose node has just spoken
  if (command.role == Role::reader) assign_reader(ctx, answer.session);
  answer.exam = ctx.state.sessions().find(answer.session)->exam;
  return answer;
}

Answer on_detach(Context& ctx, const Detach&) {
  if (!ctx.state.sessions().find(ctx.proposal.session)) return refuse(Errc::no_session);
  end_session(ctx, ctx.proposal.session, EventKind::read_released);
  return {};
}

Answer on_expire_session(Context& ctx, const ExpireSession& command) {
  const Session* session = ctx.state.sessions().find(command.session);
  if (!session || !session->live) return refuse(Errc::no_session);
  if (session->incarnation != command.incarnation) return refuse(Errc::superseded);
  end_session(ctx, session->id, EventKind::lease_expired);
  return {};
}

}  // namespace vigie::room
