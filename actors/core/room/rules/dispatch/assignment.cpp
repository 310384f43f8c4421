// Who reads what: decided inside the entry that made it possible (design D4, domain §5.5).
#include <algorithm>

#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/local_room.hpp"

namespace vigie::room {
namespace {

using routing::ExamView;
using routing::ReaderView;

/// Who has, or just had, another exam of this patient (continuity). P0 goes to whoever is best.
PersonId same_patient(const Context& ctx, const Exam& exam) {
  if (!exam.request.patient_key || exam.urgency == Urgency::p0) return {};
  for (ExamId id : ctx.state.exams_of(exam.request.patient_key)) {
    const Exam* other = ctx.state.exams().find(id);
    if (!other || other->id == exam.id || !other->reader) continue;
    const bool in_hand = is_in_hand(other->state) || other->state == ExamState::offered;
    if (in_hand || (other->signed_at && other->signed_at + ctx.rules().bundle >= ctx.at)) {
      return other->reader;
    }
  }
  return {};
}

ExamView view_of(const Context& ctx, const Exam& exam) {
  return {&exam, ctx.directory().place(exam.request.establishment).areas, same_patient(ctx, exam)};
}

Decision decision_for(const Context& ctx, const Exam& exam) {
  Decision decision;
  decision.index = ctx.index;
  decision.directory_version = ctx.directory().version;
  decision.relax_step = exam.relax_step;
  decision.waiting = static_cast<std::uint32_t>(ctx.state.waiting().size());
  return decision;
}

/// Who could take an exam now: the longest idle, as many as a decision looks at.
std::vector<ReaderView> free_now(const Context& ctx) {
  return ctx.state.free_now(limits::free_readers_count);
}

/// Those at a desk who are not free: they read, or are away.
void note_busy(const Context& ctx, Decision& decision) {
  const std::size_t busy = ctx.state.reader_count() - ctx.state.free_readers().size();
  decision.removed[static_cast<std::size_t>(Filter::not_free)] += static_cast<std::uint16_t>(busy);
  const bool names_all = levels::records_every_busy_reader(ctx.level());
  const std::size_t unnamed = names_all ? 0 : ctx.state.reading_count();
  auto& named = decision.removals;
  const std::size_t more = std::min(busy - unnamed, limits::removals_recorded - named.size());
  named.reserve(named.size() + more);
  for (const PersonId reader : ctx.state.busy_readers(more, names_all)) {
    named.push_back({reader, Filter::not_free});
  }
}

/// T39: its reader has accepted it in a local room, so it needs no offer and precedes any other.
bool awaits_interrupted_reader(const Exam& exam) {
  return exam.interrupted_epoch != Epoch{} && exam.reserved_for == exam.last_reader;
}

/// The exam that `reader` is to get next.
std::optional<routing::Rank> first_for(const State& state, const ReaderView& reader) {
  const Directory& directory = state.directory();
  const auto best = [&](bool only_interrupted) {
    return state.waiting().best(
        [&](const routing::QueueKey& key) {
          if (only_interrupted && key.reserved != reader.person) return false;
          return routing::filter_for(directory, key, reader) == Filter::eligible;
        },
        [&](const routing::Rank& rank) {
          const Exam* exam = state.exams().find(rank.exam);
          if (!exam || (only_interrupted && !awaits_interrupted_reader(*exam))) return false;
          return routing::filter_for(directory, *exam, reader) == Filter::eligible;
        });
  };
  const auto interrupted = best(true);
  return interrupted ? interrupted : best(false);
}

/// T11, T12: into the reader's hand. A reader who asked for the next has consented: READING at
/// once.
void give(Context& ctx, Exam& exam, Session& session, Decision decision) {
  const bool continues = awaits_interrupted_reader(exam);
  if (!continues) exam.interrupted_epoch = {};
  decision.reader = session.person;
  exam.decisions.assign(1, std::move(decision));
  exam.epoch = ctx.epoch();
  exam.reader = session.person;
  exam.reader_session = session.id;
  exam.reading_site = session.site;
  exam.reserved_for = {};
  exam.reserved_until = {};
  session.exam = exam.id;
  session.submitted = {};
  const bool at_once = continues || session.accept == AcceptMode::automatic;
  enter(ctx, exam, at_once ? ExamState::reading : ExamState::offered);
  if (at_once && !continues) note_accepted(ctx, exam);
  if (!at_once) {
    const Rules& rules = ctx.rules();
    exam.offered_until =
        ctx.at + (exam.urgency == Urgency::p0 ? rules.offer_timeout_p0 : rules.offer_timeout);
  }
  Event& event = record(ctx, exam, at_once ? EventKind::read_accepted : EventKind::read_offered);
  event.session = session.id;
  event.by = session.person;
  event.site = session.site;
  event.card = card_of(exam);
  exam.timeline.back().by = session.person;
  exam.timeline.back().site = session.site;
  ctx.state.reindex(exam);
  ctx.state.reindex(session);
  if (at_once && levels::closes_call_reader_task(ctx.level())) {
    close_task(ctx, exam, TaskKind::call_reader);
  }
  if (at_once) invite_colleague(ctx, exam.id);
}

/// Gives `exam` (READY) to the best free reader, if there is one who may have it.
void assign_exam(Context& ctx, Exam& exam) {
  std::vector<ReaderView> readers = free_now(ctx);
  if (readers.empty()) return;
  Decision decision = decision_for(ctx, exam);
  const auto best =
      routing::choose_reader(ctx.directory(), view_of(ctx, exam), readers, ctx.at, decision);
  if (!best) return;
  note_busy(ctx, decision);
  give(ctx, exam, ctx.state.edit_session(readers[*best].session), std::move(decision));
}

}  // namespace

void set_deadline(const Directory& directory, Exam& exam) {
  const FedTime from = exam.first_image_at ? exam.first_image_at : exam.ready_at;
  exam.deadline = from + directory.target(exam);
}

void make_ready(Context& ctx, Exam& exam) {
  exam.ready_at = ctx.at;
  exam.scan.has_paused = false;
  if (!exam.first_image_at) exam.first_image_at = ctx.at;
  exam.relax_step = exam.urgency == Urgency::p0 ? 2 : 0;
  if (is_overflowing(ctx.state, exam.group)) set_flag(exam, ExamFlag::overflow, true);
  enter(ctx, exam, ExamState::ready);
  set_deadline(ctx.directory(), exam);
  const bool has_reader = exam.reserved_for && !is_claimed_locally(exam);
  if (has_reader) reserve(ctx, exam, exam.reserved_for);
  const bool is_vital = has_reader && exam.reserved_for && exam.urgency == Urgency::p0;
  if (is_vital && levels::reserves_p0_only_if_free(ctx.level())) {
    const Session* his = ctx.state.session_of(exam.reserved_for, Role::reader);
    const bool is_there = his && ctx.state.view_of(*his).free && ctx.state.view_of(*his).reachable;
    if (!is_there) {
      exam.reserved_for = {};
      exam.reserved_until = {};
    }
  }
  record(ctx, exam, EventKind::exam_ready);
  ctx.to_give.push_back(exam.id);
}

void miss_offer(Context& ctx, Exam& exam) {
  const bool counts = levels::alerts_for_unread_p0(ctx.level()) && exam.urgency == Urgency::p0;
  if (!counts || ++exam.declines % 2 != 0) return;
  record_leaving(ctx, exam, EventKind::exam_without_reader, ExamState::ready, "missed").card =
      card_of(exam);
}

void withdraw_offer(Context& ctx, SessionId reader, const char* why) {
  const Exam* offered = ctx.state.exams().find(ctx.state.sessions().find(reader)->exam);
  if (!offered || offered->state != ExamState::offered) return;
  Exam& exam = ctx.state.edit_exam(offered->id);
  record_leaving(ctx, exam, EventKind::offer_withdrawn, ExamState::ready, why).session = reader;
  take_from_reader(ctx, exam);
  return_to_waiting(ctx, exam);
}

bool is_reading(const State& state, const Session* reader) {
  const Exam* his = reader && reader->live ? state.exams().find(reader->exam) : nullptr;
  return his && is_in_hand(his->state);
}

void reserve(Context& ctx, Exam& exam, PersonId reader) {
  const Session* session = ctx.state.session_of(reader, Role::reader);
  const bool waits = exam.urgency == Urgency::p0 && exam.state == ExamState::ready;
  if (waits && levels::asks_to_set_aside(ctx.level()) && is_reading(ctx.state, session)) {
    exam.reserved_for = {};
    exam.reserved_until = {};
    (void)ask_to_set_aside(ctx, exam, *session);
    return;
  }
  const bool urgent = exam.urgency <= Urgency::p1;
  exam.reserved_for = reader;
  exam.reserved_until = ctx.at + (urgent ? ctx.rules().relax_any : ctx.rules().reserve);
}

void wake(Context& ctx, SessionId id) {
  Session& session = ctx.state.edit_session(id);
  if (session.mode != ReaderMode::rest && session.mode != ReaderMode::away) return;
  session.accept = AcceptMode::manual;
  set_mode(ctx, session, ReaderMode::free);
  ctx.state.reindex(session);
}

void return_to_waiting(Context& ctx, Exam& exam) {
  exam.epoch = ctx.epoch();
  exam.interrupted_epoch = {};
  exam.reader = {};
  exam.reader_session = {};
  exam.offered_until = {};
  enter(ctx, exam, ExamState::ready);
  ctx.to_give.push_back(exam.id);
}

namespace {

/// A P0 that nobody can be offered: somebody must be fetched, now.
void call_for_reader(Context& ctx, ExamId id) {
  const Exam* found = ctx.state.exams().find(id);
  const bool waits = found && found->state == ExamState::ready && found->urgency == Urgency::p0 &&
                     !found->reserved_for && found->reminders == 0;
  if (!waits || !levels::alerts_for_unread_p0(ctx.level())) return;
  Exam& exam = ctx.state.edit_exam(id);
  exam.reminders = 1;
  record(ctx, exam, EventKind::exam_without_reader, "nobody free").card = card_of(exam);
}

void give_once(Context& ctx) {
  std::vector<routing::Rank> ranks;
  ranks.reserve(ctx.to_give.size());
  for (const ExamId id : ctx.to_give) {
    const Exam* exam = ctx.state.exams().find(id);
    if (!exam || exam->state != ExamState::ready) continue;
    ctx.state.reindex(*exam);
    ranks.push_back(routing::rank_of(*exam));
  }
  ctx.to_give.clear();
  std::sort(ranks.begin(), ranks.end());
  ranks.erase(std::unique(ranks.begin(), ranks.end()), ranks.end());  // twice in one entry
  const auto comes_first = [&](const routing::Rank& rank) {
    return awaits_interrupted_reader(*ctx.state.exams().find(rank.exam));
  };
  if (ranks.size() > 1) std::stable_partition(ranks.begin(), ranks.end(), comes_first);
  for (const routing::Rank& rank : ranks) {
    assign_exam(ctx, ctx.state.edit_exam(rank.exam));
    call_for_reader(ctx, rank.exam);
  }
}

}  // namespace

void give_waiting(Context& ctx) {
  while (!ctx.to_give.empty()) give_once(ctx);  // what is given may ask for a colleague
}

void give_to_free(Context& ctx) {
  std::vector<SessionId> free;
  for (const auto& [place, view] : ctx.state.free_readers()) free.push_back(view->session);
  for (const SessionId id : free) assign_reader(ctx, id);
}

void assign_reader(Context& ctx, SessionId id) {
  const Session* session = ctx.state.sessions().find(id);
  if (!session) return;
  ctx.state.reindex(*session);
  const ReaderView reader = ctx.state.view_of(*session);
  if (!reader.free || !reader.reachable || ctx.state.waiting().size() == 0) return;
  const Directory& directory = ctx.directory();
  const auto first = first_for(ctx.state, reader);
  if (!first) return;
  Exam& exam = ctx.state.edit_exam(first->exam);
  Decision decision = decision_for(ctx, exam);
  decision.by_reader = true;
  for (const ReaderView& other : free_now(ctx)) {
    routing::note(decision, other.person, routing::filter_for(directory, exam, other));
  }
  note_busy(ctx, decision);
  decision.candidates.push_back(routing::score(view_of(ctx, exam), reader, ctx.at));
  give(ctx, exam, ctx.state.edit_session(id), std::move(decision));
}

void next_for(Context& ctx, SessionId id) {
  const Session* session = ctx.state.sessions().find(id);
  if (!session || session->exam || !session->live) return;
  if (!session->suspended) return assign_reader(ctx, id);
  const bool is_off = session->mode != ReaderMode::free;
  if (is_off && levels::releases_exams_on_pause(ctx.level())) return return_set_aside(ctx, id);
  bring_back(ctx, ctx.state.edit_exam(session->suspended));
}

void take_from_reader(Context& ctx, Exam& exam) {
  const Session* holder = ctx.state.sessions().find(exam.reader_session);
  exam.submission = {};
  if (holder && holder->submitted == exam.id) ctx.state.edit_session(holder->id).submitted = {};
  if (holder && holder->suspended == exam.id) {
    ctx.state.edit_session(holder->id).suspended = {};
    ctx.state.reindex(*holder);
    return;
  }
  if (!holder || holder->exam != exam.id) return;
  const bool was_accepted = !exam.offered_until;
  if (was_accepted) ctx.out.shorter_leases.push_back({holder->id, exam.urgency});
  Session& session = ctx.state.edit_session(holder->id);
  session.exam = {};
  session.idle_since = ctx.at;
  ctx.state.reindex(session);
}

}  // namespace vigie::room
