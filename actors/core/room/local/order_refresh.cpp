// The order of a local exam is compared three ways, as at its import (joining.cpp): as the rooms
// last agreed on it, and as each has it now. Wherever the import would keep the shared order, the
// local exam gets that order now, and the import then finds the two equal.
#include "actors/core/room/rules/order_refresh.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/local_orders.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "actors/core/room/rules/twins.hpp"

namespace vigie::room {
namespace {

/// ReadHere::reason. It is stored, so its wording is frozen.
constexpr std::string_view refresh_reason = "shared order";
constexpr Millis paused_reader_wait = 90_s;

enum class Refresh : std::uint8_t {
  none,
  agreement,      ///< both rooms have the same order, which later changes are compared with
  shared_change,  ///< the shared order is the newer one
  conflict  ///< both have changed: the shared one stands, and a person must phone the hospital
};

/// Two orders with one number can be those of two patients, or an order and its replacement.
bool is_same_order(const State& state, const Exam& local, const Exam& shared) {
  const bool was_replaced = is_ended_unread(shared.state) && shared.state_since < local.received_at;
  return !was_replaced && local.generation <= shared.generation &&
         is_same_patients_order(state, local, shared);
}

/// nullptr: the shared room does not have the order, or has closed its exam.
const Exam* shared_exam_of(const State& shared, const Exam& local, const ImportRecord* imported) {
  if (imported) return shared.exams().find(imported->exam);
  if (local.local.shared) return shared.exams().find(local.local.shared);
  const Exam* same = find_exam(shared, {{}, local.request.key});
  return same && is_same_order(shared, local, *same) ? same : nullptr;
}

bool has_new_doubt(const Exam& local, const Exam& shared) {
  return current_order(shared).doubts > current_order(local).doubts;
}

/// @param imported The order at the exam's last import, on which the rooms agreed too; 0: none.
Refresh refresh_of(const State& state, const Exam& local, const Exam& shared, Bits128 imported) {
  if (is_ended_unread(shared.state)) return Refresh::none;
  const Bits128 agreed = local.local.shared_order;
  if (order_version(local.request) == order_version(shared.request)) {
    if (has_new_doubt(local, shared)) return Refresh::shared_change;
    return agreed == order_version(shared.request) ? Refresh::none : Refresh::agreement;
  }
  const auto has_changed = [&](const Exam& exam) {
    const Bits128 version = order_version(exam.request);
    return agreed || imported ? version != agreed && version != imported : was_amended(exam);
  };
  const bool is_other = differs_from_local(state, shared, local);
  if (!has_changed(shared)) {
    const bool began_differently = !agreed && !imported && !has_changed(local) && is_other;
    return began_differently ? Refresh::conflict : Refresh::none;
  }
  // A quiet change gives way.
  if (!has_changed(local) || !was_amended(local)) return Refresh::shared_change;
  // Without a stop in the shared room, the reader loses less by keeping the local change.
  return shared.stops.all.empty() ? Refresh::none : Refresh::conflict;
}

/// The reader is asked once.
bool lacks_cancellation(const Exam& local, const Exam& shared) {
  const bool is_cancelled = shared.state == ExamState::cancelled && shared.reason != joined_reason;
  return (is_cancelled || has(shared.flags, ExamFlag::cancel_asked)) && is_open(local) &&
         !has_event(local, EventKind::cancel_asked);
}

/// The reader has signed for the former order and asked for a pause, and has not answered the
/// refusal. They may have left, and no other centre could read the exam while it stays here.
bool is_abandoned(const State& state, const Exam& exam, FedTime now) {
  if (!is_in_hand(exam.state) || is_submitted(exam)) return false;
  const Session* reader = state.sessions().find(exam.reader_session);
  if (!reader || reader->mode == ReaderMode::free) return false;
  if (!has(exam.flags, ExamFlag::unacked_change) || exam.held_texts.empty()) return false;
  const Report& text = exam.held_texts.back();
  return text.author == exam.reader && text.kind == ReportKind::final_ && is_outdated(text, exam) &&
         text.at + paused_reader_wait <= now;
}

void release_for_move(Context& ctx, Exam& exam) {
  record_leaving(ctx, exam, EventKind::read_released, ExamState::ready, "moved").session =
      exam.reader_session;
  const SessionId reader = leave_hand(ctx, exam);
  return_to_waiting(ctx, exam);
  next_for(ctx, reader);
}

/// An exam without images has no reader, and a signed one that can move needs none.
bool may_have_reader(const State& state, const Exam& exam) {
  if (exam.parent || is_moved(exam) || is_ended_unread(exam.state)) return false;
  if (is_open(exam)) return stage_of(exam) >= ExamState::ready;
  return return_step(state, exam) == ReturnStep::stay;
}

/// The shared exam without its texts. Its `local.shared_order` carries `imported`.
std::string refresh_record(const State& state, Exam shared, Bits128 imported) {
  shared.reports.clear();
  shared.held_texts.clear();
  shared.regions.clear();
  shared.countersignatures.clear();
  shared.local.shared_order = imported;
  return transfer_bytes({state.scalars().index, {}, {std::move(shared)}});
}

/// Each room names a patient or a procedure by the first value that it saw.
void take_shared_names(Context& ctx, Exam& exam, const Exam& shared) {
  // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): the loop edits `exam`
  const Exam before = exam;
  for (const Exam* one : family_of(ctx.state, exam))
    translate_bases(ctx.state, ctx.state.edit_exam(one->id), before, shared);
}

/// Why the local reader must be stopped. The shared exam does not record which of its stops are
/// new, so beside the values that differ this can name the subject of an older one.
Concerns unseen_concerns(const Exam& local, const Exam& shared) {
  using enum Concern;
  const Concerns values = outdated_by(current_order(local), shared);
  const Concerns stops = shared.stops.all.without(Concerns::of(patient, urgency));
  if (has_new_doubt(local, shared)) return values | stops;
  const bool has_new_stop =
      shared.stops.count > local.stops.count || !shared.hazards.without(local.hazards).empty();
  return has_new_stop ? values | stops.without(Concerns::of(side, procedure, modality, region))
                      : values;
}

void take_shared_order(Context& ctx, Exam& exam, const Exam& shared, Concerns concerns) {
  Assessment assessment{was_amended(shared) ? Impact::inform : Impact::quiet};
  if (!concerns.empty()) {
    assessment = {Impact::stop, concerns};
    // The stop below then has at least the shared revision, and the next one is recognised.
    exam.stops.count = std::max(exam.stops.count + 1, shared.stops.count) - 1;
  }
  const bool has_own_doubt = has_new_doubt(shared, exam);
  apply_changed_order(ctx, exam, shared.request, assessment);
  exam.hazards = exam.hazards | shared.hazards;
  follow_order(ctx, exam, shared);
  if (has_own_doubt) doubt_order(ctx, exam, bearing_on_report);
  for (const Exam* child : open_children(ctx.state, exam))
    follow_order(ctx, ctx.state.edit_exam(child->id), exam);
}

/// The import carries the review to the shared room.
void ask_regulators(Context& ctx, Exam& exam, Concerns concerns) {
  if (concerns.empty()) return;
  exam.stops.unreviewed = exam.stops.unreviewed | concerns;
  request_review(ctx, exam, ctx.rules().task);
}

void apply_refresh(Context& ctx, Exam& exam, const Exam& shared, Refresh refresh) {
  take_shared_names(ctx, exam, shared);
  exam.local.shared_order = order_version(shared.request);
  if (refresh == Refresh::agreement) return;
  const Concerns unseen = unseen_concerns(exam, shared);
  if (refresh == Refresh::shared_change) {
    take_shared_order(ctx, exam, shared, unseen);
    // The shared room has not asked for a review, because the only protocol is the local one.
    if (stage_of(shared) < ExamState::protocolled) ask_regulators(ctx, exam, unseen);
    return;
  }
  const Concerns in_doubt = unseen | exam.stops.all | Concerns::of(Concern::set_aside);
  take_shared_order(ctx, exam, shared, unseen | in_doubt.without(Concerns::of(Concern::patient)));
  open_conflict(ctx, exam, "la demande diffère de celle reçue en autonomie : appeler l'hôpital");
  ask_regulators(ctx, exam, in_doubt);
}

}  // namespace

std::vector<OrderRefresh> order_refreshes(const State& local, const State& shared, FedTime now) {
  std::vector<OrderRefresh> all;
  if (!levels::refreshes_copies(local.scalars().level)) return all;
  local.briefs().each([&](const ExamBrief& brief) {
    const Exam& exam = *local.exams().find(brief.id);
    const ImportRecord* import = shared.imports().find(exam.id);
    if (import && import->room != exam.local.room) import = nullptr;
    const Exam* source = shared_exam_of(shared, exam, import);
    if (!source || !may_have_reader(local, exam)) return;
    const Bits128 imported = import ? import->order : Bits128{};
    const Refresh refresh = refresh_of(local, exam, *source, imported);
    if (refresh == Refresh::none && !lacks_cancellation(exam, *source) &&
        !is_abandoned(local, exam, now))
      return;
    all.push_back(
        {{exam.id, std::string(refresh_reason), refresh_record(shared, *source, imported)},
         refresh == Refresh::conflict});
  });
  return all;
}

bool is_order_refresh(const Attempt& ctx, const Command& command) {
  const auto* read_here = std::get_if<ReadHere>(&command);
  return read_here && read_here->reason == refresh_reason && ctx.role == Role::node &&
         levels::refreshes_copies(ctx.level());
}

Answer refresh_order(Context& ctx, const ReadHere& command) {
  const Exam* found = ctx.state.exams().find(command.exam);
  const auto transfer = read_transfer(command.record);
  if (!found || !transfer) return refuse(Errc::unknown_exam, Why::not_readable_here);
  if (!may_have_reader(ctx.state, *found)) return done_again(*found);
  const Exam& shared = transfer->exams.front();
  const Refresh refresh = refresh_of(ctx.state, *found, shared, shared.local.shared_order);
  const bool is_cancelled = lacks_cancellation(*found, shared);
  const bool is_left = is_abandoned(ctx.state, *found, ctx.at);
  if (refresh == Refresh::none && !is_cancelled && !is_left) return done_again(*found);
  Exam& exam = ctx.state.edit_exam(found->id);
  if (refresh != Refresh::none) apply_refresh(ctx, exam, shared, refresh);
  if (is_cancelled) ask_cancel(ctx, exam, "demandée dans la salle commune");
  if (is_left) release_for_move(ctx, exam);
  return done(exam);
}

}  // namespace vigie::room
