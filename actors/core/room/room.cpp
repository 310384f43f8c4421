#include "actors/core/room/room.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "actors/core/room/exam_lookup.hpp"
#include "actors/core/room/replay/below_level_12.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/confinement.hpp"
#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/lost_centres.hpp"
#include "actors/core/room/state/patient_keys.hpp"
#include "messages/types/base/holds.hpp"
#include "messages/types/node/identities.hpp"
#include "messages/types/node/key_change.hpp"
#include "messages/types/node/site_change.hpp"

namespace vigie::room {
namespace {

/// The year 10000: no clock of a federation shows more, and times can be added to it.
constexpr FedTime stamp_max{253'402'300'800'000};

/// A new leader restarts the offers before anything fires: nobody could accept while there was none
/// (design D8).
bool begins_term(const State& state, const Proposal& proposal) {
  const Tick* tick = std::get_if<Tick>(&proposal.command);
  return tick && tick->new_leader && !proposal.session &&
         authorise(state, proposal, nullptr) == Errc::ok;
}

/// What a row of commands.inc wants found.
enum class Needs { nothing, exam, exam_reason, own_exam, own_exam_reason };

/// Sets `ctx.exam`, then runs the checks of the command's row and of its rule.
template <Needs needs, class C>
Refusal find_and_check(Attempt& ctx, const C& command) {
  constexpr bool is_own = needs == Needs::own_exam || needs == Needs::own_exam_reason;
  if constexpr (is_own) {
    ctx.exam = find_exam(ctx.state, command.exam);
  } else if constexpr (needs != Needs::nothing) {
    ctx.exam = ctx.state.exams().find(command.exam);
  }
  if constexpr (requires { check_closed(ctx, command); }) {
    if (!ctx.exam) return check_closed(ctx, command);
  }
  if (needs != Needs::nothing && !ctx.exam) return refuse(Errc::unknown_exam);
  if (is_own && !may_speak_for(ctx, ctx.exam->request.establishment)) {
    return refuse(Errc::unauthorised);
  }
  if constexpr (needs == Needs::exam_reason || needs == Needs::own_exam_reason) {
    if (!is_reason(command.reason)) return refuse_reason();
  }
  if constexpr (requires { check(ctx, command); }) return check(ctx, command);
  return {};
}

template <Needs needs, class C>
Answer check_and_apply(Context& ctx, const C& command, Answer (*effect)(Context&, const C&)) {
  Attempt attempt = ctx;
  if (Refusal no = find_and_check<needs>(attempt, command)) return std::move(*no);
  ctx.exam = attempt.exam;
  if constexpr (requires { obey_without_exam(ctx, command); }) {
    if (!ctx.exam) return obey_without_exam(ctx, command);
  }
  return effect(ctx, command);
}

/// As a node of before it would.
Answer obey(Context&, const UnknownCommand& command) {
  return refuse(Errc::unknown_command, Why::command_number, {std::to_string(command.number)});
}

/// From the edited records and not from events, so that no rule can forget to notify a reader.
void note_edited_readers(const State& state, Effects& out) {
  for (const SessionId id : state.sessions().edited()) {
    const Session* session = state.sessions().find(id);
    if (session && session->role == Role::reader) out.readers.push_back(id);
  }
  for (const ExamId id : state.exams().edited()) {
    const Exam* exam = state.exams().find(id);
    const Exam* parent = exam && exam->parent ? state.exams().find(exam->parent) : nullptr;
    for (const Exam* one : {exam, parent}) {
      if (one && one->reader_session && is_open(*one)) out.readers.push_back(one->reader_session);
    }
  }
}

/// Releases up to 0.4.0 set no level before the first directory, whose fields then decided it.
Level level_implied_by(const Directory& first) {
  if (needs_level_11(first)) return Level{11};
  if (needs_level_10(first)) return Level{10};
  return needs_level_9(first) ? Level{9} : Level{1};
}

void remember(Session& session, std::uint64_t content_hash, const Answer& answer, Level level) {
  session.last_request = answer.request;
  Remembered kept{answer.request, content_hash, answer};
  std::string text;
  if (!levels::compares_texts(level)) std::swap(text, kept.answer.text);
  session.answers_hash = hash_canonical(session.answers_hash, kept);
  if (!levels::compares_texts(level)) std::swap(text, kept.answer.text);
  if (session.answers.size() < limits::answers_remembered) {
    session.answers.push_back(std::move(kept));
  } else {
    session.answers[(answer.request.value - 1) % limits::answers_remembered] = std::move(kept);
  }
}

}  // namespace

Answer on_set_level(Context& ctx, const SetLevel& command) {
  Scalars& scalars = ctx.state.edit_scalars();
  if (command.level < scalars.level || command.level > level_max) return refuse(Errc::bad_value);
  const Level before = std::exchange(scalars.level, command.level);
  announce(ctx, EventKind::level_set, std::to_string(command.level.value));
  ctx.concerns_all_exams = true;
  replay::migrate_records(ctx, before);
  return {};
}

Answer on_apply_directory(Context& ctx, const ApplyDirectory& command) {
  const std::uint32_t expected = ctx.directory().version + 1;
  if (command.directory.version != expected) {
    return refuse(Errc::bad_value, Why::directory_version, {std::to_string(expected)});
  }
  Directory wanted = command.directory;
  const bool is_first = expected == 1;
  const Level level = is_first ? std::max(ctx.level(), level_implied_by(wanted)) : ctx.level();
  const bool takes_secret = is_first && (ctx.level() >= level_min || needs_level_9(wanted));
  if (level < levels::of_injections || command.omits_injection)
    inherit_injections(ctx.directory(), wanted);
  if (!levels::keeps_protocol_details(level) || command.omits_procedure_codes)
    inherit_procedure_codes(ctx.directory(), wanted);
  if (!levels::keeps_dates_and_viewers(level)) drop_dates_and_viewers(wanted);
  if (!levels::knows_privacy_rules(level)) drop_level_9_fields(wanted);
  if (command.is_from_older_client) inherit_level_9_fields(ctx.directory(), wanted);
  auto directory = replace_directory(ctx.directory(), std::move(wanted));
  if (!directory) return refuse(directory.error());
  if (const auto fine = directory->normalise(); !fine) {
    return refuse(fine.error());
  }
  if (const auto horizon = directory->horizon(); horizon && *horizon <= ctx.utc()) {
    return refuse(Errc::bad_value, Why::calendar_short);
  }
  if (levels::keeps_hospitals_served(level)) {
    if (const auto served = unlist_removed_centres(ctx.directory(), *directory); !served)
      return refuse(served.error());
  }
  directory->former.clear();
  if (const auto kept = keep_history(ctx.directory(), *directory, level, ctx.utc()); !kept)
    return refuse(kept.error());
  directory->swaps = ctx.directory().swaps;
  trim_roster(ctx, *directory);
  drop_undone_swaps(*directory);
  if (level > ctx.level()) on_set_level(ctx, {level});
  if (takes_secret) ctx.state.set_patient_secret(command.patient_secret);
  if (levels::keeps_hospitals_served(level)) ask_moved_hospitals_to_resend(ctx, *directory);
  take_directory(ctx, std::move(*directory));
  return {};
}

Answer on_change_site(Context& ctx, const ChangeSite& command) {
  Directory directory = ctx.directory();
  ChangeSite change = command;
  if (!levels::keeps_added_texts(ctx.level())) {
    change.site.display_name.clear();
    change.site.works_alone = WorksAlone::confirm;
  }
  const Key* key = directory.key_with(command.site.node_key);
  const bool gives_key = (command.what == SiteChange::add || command.what == SiteChange::rejoin) &&
                         command.site.node_key != PublicKey{};
  if (gives_key && key && key->revoked && levels::keeps_revocations(ctx.level()))
    return refuse(bad_value("this key is permanently revoked: generate a new key for the centre"));
  const auto said = change_site(directory, change);
  if (!said) return refuse(said.error());
  if (command.what == SiteChange::add) {
    if (const auto kept = keep_history(ctx.directory(), directory, ctx.level(), ctx.utc()); !kept)
      return refuse(kept.error());
  }
  const bool unlists =
      command.what == SiteChange::remove && levels::keeps_hospitals_served(ctx.level());
  if (unlists) {
    if (const auto served = unlist_removed_centres(ctx.directory(), directory); !served)
      return refuse(served.error());
    // Only the directory before the change still says which hospitals used the centre.
    ask_for_resends(ctx, directory.site_named(command.site.name)->id, command.what);
  }
  take_directory(ctx, std::move(directory));
  for (const Site& site : ctx.directory().sites) {
    if (site.name != command.site.name) continue;
    if (!unlists) ask_for_resends(ctx, site.id, command.what);
    if (command.what == SiteChange::remove) leave_door(ctx, site.id);
  }
  Answer answer;
  answer.text = *said;
  return answer;
}

Answer on_rotate_key(Context& ctx, const RotateKey& command) {
  RotateKey change = command;
  if (!change.key) change.key = ctx.proposal.key;
  const Key* old = ctx.directory().key(change.key);
  if (ctx.role != Role::administrator) {
    // A concentrator's carries sessions of others, too.
    const bool is_own = old && change.key == ctx.proposal.key && old->person == ctx.by;
    if (!is_own) return refuse(Errc::unauthorised);
    const bool is_again = std::ranges::any_of(ctx.directory().keys, [&](const Key& key) {
      return key.person == ctx.by && key.key != change.next && key.from > ctx.utc() - 24_h;
    });
    if (is_again) return refuse(Error{Errc::limit_reached, "one new key a day"});
  }
  Directory directory = ctx.directory();
  const auto key = rotate_key(directory, change, ctx.utc());
  if (!key) return refuse(key.error());
  if (directory == ctx.directory()) return {};
  if (levels::limits_keys(ctx.level()) && directory.keys.size() > ctx.directory().keys.size()) {
    if (const auto fits = check_key_count(directory); !fits) return refuse(fits.error());
  }
  ++directory.version;
  if (const auto fine = directory.normalise(); !fine) return refuse(fine.error());
  take_directory(ctx, std::move(directory));
  return {};
}

Answer on_tick(Context&, const Tick&) { return {}; }              // has fired what was due
Answer on_checkpoint(Context&, const Checkpoint&) { return {}; }  // compared by the shell

/// Each node's host writes the head into its own audit trail.
Answer on_witness_audit(Context& ctx, const WitnessAudit& command) {
  if (command.site != ctx.proposal.door) return refuse(Errc::unauthorised, Why::another_centre);
  return {};
}

#define COMMAND(Type, name, needs, ...)                            \
  Refusal check_command(Attempt ctx, const Type& command) {        \
    return find_and_check<Needs::needs>(ctx, command);             \
  }                                                                \
  Answer obey(Context& ctx, const Type& command) {                 \
    return check_and_apply<Needs::needs>(ctx, command, on_##name); \
  }
#include "messages/types/protocol/commands.inc"
#undef COMMAND

void take_directory(Context& ctx, Directory directory) {
  ctx.state.set_directory(std::move(directory));
  give_to_free(ctx);
  if (levels::keeps_identities(ctx.level())) release_retired(ctx);
  ctx.concerns_all_exams = true;
  ctx.out.directory_changed = true;
  announce(ctx, EventKind::directory_applied, std::to_string(ctx.directory().version));
}

Answer execute(Context& ctx) {
  const Session* session = ctx.state.sessions().find(ctx.proposal.session);
  const bool opens = holds_any<Attach>(ctx.proposal.command);
  if (opens) session = nullptr;
  if (const Errc code = authorise(ctx.state, ctx.proposal, session); code != Errc::ok) {
    const Key* key = ctx.directory().key(ctx.proposal.key);
    const Why dates = key ? why_not_now(*key, ctx.utc()) : Why::none;
    if (dates != Why::none) return refuse(code, dates);
    const bool off_duty =
        session && session->role == Role::duty_head && !has_duty(ctx.state, session->person);
    return refuse(code, off_duty ? Why::off_duty : Why::command,
                  {std::string(name_of(ctx.proposal.command))});
  }
  if (session) {
    ctx.by = session->person;
    ctx.role = session->role;
  } else if (!opens) {
    ctx.role = Role::node;
  }
  if (levels::confines_to_hospital(ctx.level())) {
    const auto allowed = check_confinement(ctx.state, ctx.by, ctx.role, ctx.proposal.command);
    if (!allowed) return refuse(allowed.error());
  }
  if (is_refused_in_local_room(ctx)) {
    return refuse(Errc::wrong_state, Why::not_in_local_room,
                  {std::string(name_of(ctx.proposal.command))});
  }
  const bool was_lost = session && !session->door && ctx.proposal.door;
  if (was_lost) set_entry_node(ctx, session->id);
  auto converted = with_stored_patient_keys(ctx.state, ctx.proposal.command);
  if (!converted) converted = with_resolved_exam(ctx.state, ctx.proposal.command);
  Answer answer = std::visit([&ctx](const auto& command) { return obey(ctx, command); },
                             converted ? *converted : ctx.proposal.command);
  if (ctx.state.local_room()) finish_local_command(ctx, answer);
  if (was_lost) assign_reader(ctx, ctx.proposal.session);
  return answer;
}

/// D6: numbers apply strictly in order, each once; what was answered is answered the same again.
Answer Room::answer_request(Context& ctx) {
  const Proposal& p = ctx.proposal;
  const bool numbered = p.session && !holds_any<Attach>(p.command);
  if (!numbered) return execute(ctx);
  const Session* session = ctx.state.sessions().find(p.session);
  if (!session) return refuse(Errc::no_session);
  if (p.incarnation < session->incarnation) return refuse(Errc::superseded);
  if (!session->live || p.incarnation != session->incarnation) return refuse(Errc::no_session);
  if (p.request <= session->last_request) {
    for (const Remembered& r : session->answers) {
      if (r.request != p.request) continue;
      if (r.content_hash != p.content_hash) return refuse(Errc::request_reused);
      Answer again = r.answer;
      again.duplicate = true;
      return again;
    }
    return refuse(Errc::old_request);
  }
  if (p.request != next(session->last_request)) {
    Answer retry = refuse(Errc::retry_from);
    retry.next = next(session->last_request);
    return retry;
  }
  const bool knows_follow_up = levels::keeps_memos(ctx.level());
  if (knows_follow_up && !is_current(ctx.state, p.follow_up)) {
    // The order was completed from an outdated copy. Its entry node has caught up once it answers.
    Answer retry = refuse(Errc::retry_from);
    retry.next = p.request;
    return retry;
  }
  Answer answer = execute(ctx);
  if (knows_follow_up && answer.code == Errc::ok && !answer.duplicate) apply_follow_up(ctx);
  answer.request = p.request;
  if (!answer.index) answer.index = ctx.index;
  remember(ctx.state.edit_session(p.session), p.content_hash, answer, ctx.level());
  return answer;
}

/// Takes what left the room with this entry into the archive's rolling hash.
void Room::count_archived(Effects& out, std::size_t from) {
  const auto first = out.archive.begin() + static_cast<std::ptrdiff_t>(from);
  std::sort(first, out.archive.end(),
            [](const ArchivedExam& a, const ArchivedExam& b) { return a.exam < b.exam; });
  Scalars& scalars = state_.edit_scalars();
  ArchiveEnd end{scalars.archived, scalars.archive_hash};
  for (auto at = first; at != out.archive.end(); ++at) end.add(at->index, at->exam, at->bytes);
  scalars.archived = end.count;
  scalars.archive_hash = end.hash;
}

Answer Room::apply(LogIndex index, FedTime at, const Proposal& proposal, Effects& out) {
  VIGIE_ASSERT(index == next(applied()));
  const std::uint16_t number = levels::unknown_before(level(), proposal.command);
  if (number && !founds_local_room(state_, proposal.command)) {
    Proposal unknown = proposal;
    unknown.command = UnknownCommand{number};
    return apply(index, at, unknown, out);
  }
  const std::size_t archived_before = out.archive.size();
  Scalars& scalars = state_.edit_scalars();
  scalars.index = index;
  const FedTime before = scalars.at;
  if (at > scalars.at && at <= stamp_max) scalars.at = at;
  Context ctx{state_, index, scalars.at, proposal, {}, Role::none, out};
  if (begins_term(state_, proposal)) restart_offers(ctx);
  fire_deadlines(ctx, watch_roster(ctx));
  fire_unmatched(ctx);
  expire_memos(ctx);
  end_planned_stops(ctx);
  review_stale_exams(ctx, before);
  // What the last entry left of it, followed when its time has come.
  if (scalars.duty.lost_since) follow_duty(ctx);
  ctx.door = proposal.door;
  Answer answer = answer_request(ctx);
  match_changed_exams(ctx);
  update_families(ctx);
  give_waiting(ctx);
  follow_duty(ctx);
  update_derived_tasks(ctx);
  follow_contacts(ctx);
  answer.request = proposal.request;
  if (!answer.index) answer.index = index;
  count_archived(out, archived_before);
  state_.prune_orders(scalars.at);
  note_edited_readers(state_, out);
  state_.settle();
  if (watch_overflow(ctx)) {
    give_waiting(ctx);
    note_edited_readers(state_, out);
    state_.settle();
  }
  return answer;
}

void Room::skip(LogIndex index) {
  VIGIE_ASSERT(index == next(applied()));
  state_.edit_scalars().index = index;
}

void Room::apply_members(LogIndex index, std::vector<Member> members) {
  skip(index);
  state_.edit_scalars().members = std::move(members);
}

void Room::apply_undecodable(LogIndex index, FedTime at, Effects& out) {
  Proposal nothing;
  nothing.command = UnknownCommand{};
  (void)apply(index, at, nothing, out);
}

FedTime Room::next_due() const {
  const auto& due = state_.due();
  const FedTime exam = due.empty() ? FedTime{} : due.begin()->first;
  const auto earlier = [](FedTime a, FedTime b) { return !a || (b && b < a) ? b : a; };
  const auto& unmatched = state_.unmatched_due();
  const FedTime study = unmatched.empty() ? FedTime{} : unmatched.begin()->first;
  const auto& stops = state_.scalars().planned_stops;
  const FedTime other = earlier(study, stops.empty() ? FedTime{} : stops.front().until);
  return earlier(earlier(exam, duty_due(state_)), earlier(roster_due(state_), other));
}

}  // namespace vigie::room
