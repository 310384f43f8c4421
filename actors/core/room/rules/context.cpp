#include "actors/core/room/rules/context.hpp"

#include <algorithm>

#include "actors/core/room/rules/late_text.hpp"
#include "actors/core/room/state/patient_keys.hpp"

namespace vigie::room {

Event& announce(Context& ctx, EventKind kind, std::string text) {
  Event& event = ctx.out.events.emplace_back();
  event.kind = kind;
  event.index = ctx.index;
  event.at = ctx.at;
  event.by = ctx.by;
  event.site = ctx.door;
  event.by_time = !ctx.door;
  event.text = std::move(text);
  return event;
}

Event& mention(Context& ctx, const Exam& exam, EventKind kind, std::string text) {
  Event& event = announce(ctx, kind, std::move(text));
  event.exam = exam.id;
  event.state = exam.state;
  event.urgency = exam.urgency;
  event.epoch = exam.epoch;
  event.hospital = exam.request.establishment;
  return event;
}

void add_to_timeline(Exam& exam, const TimelineItem& item) {
  constexpr std::ptrdiff_t beginning = limits::timeline_count / 4;
  auto& timeline = exam.timeline;
  if (timeline.size() == limits::timeline_count) timeline.erase(timeline.begin() + beginning);
  constexpr std::size_t usual_min = 8;
  timeline.reserve(usual_min);
  timeline.push_back(item);
}

Event& record(Context& ctx, Exam& exam, EventKind kind, std::string text) {
  add_to_timeline(exam, {ctx.index, ctx.at, ctx.by, ctx.door, static_cast<std::uint8_t>(kind)});
  return mention(ctx, exam, kind, std::move(text));
}

Event& record_leaving(Context& ctx, Exam& exam, EventKind kind, ExamState after, std::string text) {
  Event& event = record(ctx, exam, kind, std::move(text));
  if (levels::events_show_new_state(ctx.level())) event.state = after;
  return event;
}

Event& set_mode(Context& ctx, Session& session, ReaderMode mode, std::string text) {
  session.mode = mode;
  session.missed_offer = session.is_set_away = false;
  Event& event = announce(ctx, EventKind::reader_changed, std::move(text));
  event.session = session.id;
  event.mode = session.mode;
  return event;
}

std::shared_ptr<const ExamCard> card_of(const Exam& exam) {
  auto card = std::make_shared<ExamCard>();
  card->exam = exam.id;
  card->epoch = exam.epoch;
  card->state = exam.state;
  card->urgency = exam.urgency;
  card->modality = exam.request.modality;
  card->region = exam.request.region;
  card->age_class = exam.request.age_class;
  card->flags = exam.flags;
  card->establishment = exam.request.establishment;
  card->placer_order = exam.request.key.number;
  card->procedure = exam.request.procedure;
  card->protocol = exam.protocol;
  card->studies = exam.request.studies;
  card->priors = prior_uids(exam);
  card->images = exam.images;
  card->received_at = exam.received_at;
  card->ready_at = exam.ready_at;
  card->deadline = exam.deadline;
  card->offered_until = exam.offered_until;
  card->callback_phone = exam.request.callback_phone;
  card->sealed = exam.request.sealed;
  card->answers = exam.answers;
  card->parent = exam.parent;
  card->purpose = exam.purpose;
  card->side = exam.request.side;
  card->instructions = exam.instructions;
  card->revision = exam.stops.revision();
  card->unacked = exam.stops.unacked;
  card->vital_cue = pending_cue(exam);
  card->in_progress = is_read_during_scan(exam);
  return card;
}

SessionId responsible_reader(const State& state, const Exam& exam) {
  if (exam.state == ExamState::suspended) return exam.reader_session;
  if (!is_final(exam.state)) return in_hand_of(exam);
  const auto newest = std::find_if(exam.reports.rbegin(), exam.reports.rend(), [](const Report& r) {
    return is_version(r.kind) && r.kind != ReportKind::withdrawal;
  });
  const PersonId author = newest == exam.reports.rend() ? exam.reader : newest->author;
  const Session* session = state.session_of(author, Role::reader);
  return session ? session->id : SessionId{};
}

void enter(Context& ctx, Exam& exam, ExamState state) {
  if (state != ExamState::held && state >= ExamState::ready) drop_late_text(ctx, exam);
  exam.state = state;
  if (state != ExamState::held) exam.held_from = ExamState::none;
  exam.state_since = ctx.at;
  exam.reminders = 0;
}

bool may_speak_for(const Attempt& ctx, EstablishmentId establishment) {
  const Person* person = ctx.directory().person(ctx.by);
  return !person || !person->establishment || person->establishment == establishment;
}

namespace {

/// Agreements whose quota of this guard is used up (domain O22).
std::vector<std::string> full_agreements(const Context& ctx) {
  std::vector<std::string> full;
  for (const GuardCount& c : ctx.state.scalars().guard_counts) {
    const Agreement* at = ctx.directory().agreement_named(c.agreement);
    const bool limited = at && at->quota > 0;
    if (limited && c.until > ctx.at && c.count >= at->quota) full.push_back(c.agreement);
  }
  return full;
}

void count_guard(const Context& ctx, const Agreement& agreement, EstablishmentId establishment) {
  auto& counts = ctx.state.edit_scalars().guard_counts;
  std::erase_if(counts, [&](const GuardCount& c) { return c.until <= ctx.at; });
  auto at = std::ranges::find(counts, agreement.name, &GuardCount::agreement);
  if (at == counts.end()) {
    const UtcTime end = ctx.directory().shift_end(establishment, ctx.utc());
    const FedTime until = end ? ctx.fed(end) : ctx.at + 24_h;
    at = counts.insert(counts.end(), {agreement.name, until, 0});
  }
  ++at->count;
}

}  // namespace

const Agreement* set_agreement(const Context& ctx, Exam& exam) {
  const std::vector<std::string> full = full_agreements(ctx);
  // When it came; what is known of it only now, or accepted after six, is under what holds now.
  const Agreement* agreement = nullptr;
  for (const FedTime at : {exam.received_at, ctx.at}) {
    agreement = ctx.directory().agreement(exam.request.establishment, exam.request.modality,
                                          ctx.state.utc(at), full);
    if (agreement) break;
  }
  const bool is_new = agreement && agreement->name != exam.agreement;
  if (is_new && agreement->quota > 0) count_guard(ctx, *agreement, exam.request.establishment);
  const bool is_full = !agreement && !full.empty() &&
                       ctx.directory().agreement(exam.request.establishment, exam.request.modality,
                                                 ctx.utc()) != nullptr;
  set_flag(exam, ExamFlag::over_quota, is_full);
  exam.agreement = agreement ? agreement->name : std::string();
  exam.group = agreement ? agreement->group : GroupId{};
  exam.overflow_group = agreement ? agreement->overflow : GroupId{};
  set_flag(exam, ExamFlag::no_agreement, !agreement);
  const Establishment* e = ctx.directory().establishment(exam.request.establishment);
  const Modality modality = exam.request.modality;
  const bool is_authorised = modality == Modality::unknown || !e || e->is_authorised(modality);
  set_flag(exam, ExamFlag::unauthorised_modality, !is_authorised);
  if (!is_authorised && exam.reason.empty() && levels::stores_refusal_text(ctx.level())) {
    exam.reason = reason_of(exam, ctx.directory());
  }
  return agreement;
}

const Exam* find_exam(const State& state, const ExamRef& ref) {
  if (ref.id) return state.exams().find(ref.id);
  const OrderRecord* order = state.order_of(order_hash(ref.key));
  const Exam* exam = order && !order->closed_at ? state.exams().find(order->exam) : nullptr;
  const bool is_his =
      !exam || !levels::checks_order_patient(state.scalars().level) ||
      !is_another(exam->request.patient_key, stored_patient_key(state, ref.patient));
  return is_his ? exam : nullptr;
}

}  // namespace vigie::room
