// Changes of an order that arrive after its protocol. The newest version always applies. Staff may
// already have acted on the previous one, so a regulator reviews the change, and the technologist
// or reader who has the exam acknowledges it.
#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "actors/core/room/context.hpp"

namespace vigie::room {
namespace {

struct ChangedValue {
  std::string_view attribute;
  std::string before, after;
};

template <class Value>
void change_value(std::string_view attribute, Value& current, Value newer,
                  std::vector<ChangedValue>& changes) {
  if (current == newer) return;
  changes.push_back({attribute, std::string(name_of(current)), std::string(name_of(newer))});
  current = newer;
}

std::vector<ChangedValue> change_values(Request& current, const Request& newer,
                                        bool is_side_final) {
  std::vector<ChangedValue> changes;
  if (newer.side != Side::none || is_side_final) {
    change_value("side", current.side, newer.side, changes);
  }
  if (!newer.procedure.empty() && newer.procedure != current.procedure) {
    changes.push_back({"procedure", current.procedure, newer.procedure});
    current.procedure = newer.procedure;
  }
  if (newer.modality == Modality::us) {
    // No reader is routed an ultrasound. The exam keeps the modality of the images that it has.
    changes.push_back({"modality", std::string(name_of(current.modality)), "US"});
  } else if (newer.modality != Modality::unknown) {
    change_value("modality", current.modality, newer.modality, changes);
  }
  if (newer.region != Region::unknown) {
    change_value("region", current.region, newer.region, changes);
  }
  return changes;
}

void require_acknowledgement(Context& ctx, Exam& exam, const std::vector<ChangedValue>& changes) {
  std::string attributes;
  for (const ChangedValue& change : changes) {
    const std::string attribute(change.attribute);
    note(ctx, exam, EventKind::procedure_changed,
         attribute + ": " + change.before + " -> " + change.after);
    attributes += (attributes.empty() ? "" : ",") + attribute;
  }
  set_flag(exam, ExamFlag::unacked_change, true);
  Event& event = record(ctx, exam, EventKind::procedure_changed, std::move(attributes));
  event.card = card_of(exam);
  event.session = responsible_reader(ctx.state, exam);
  if (is_final(exam.state)) open_task(ctx, exam, TaskKind::ack_change, ctx.rules().task);
  // With another modality or region, other readers may be eligible.
  if (exam.state == ExamState::ready) ctx.to_give.push_back(exam.id);
}

/// The technologist has the exam until its images are complete; from then on a reader has it.
bool has_exam(const Context& ctx, const Exam& exam) {
  if (ctx.role != Role::reader) return stage_of(exam) <= ExamState::acquiring;
  if (!is_final(exam.state)) {
    return is_being_read(exam) && exam.reader_session == ctx.proposal.session;
  }
  return std::ranges::any_of(exam.reports, [&](const Report& report) {
    return is_version(report.kind) && report.author == ctx.by;
  });
}

}  // namespace

void apply_late_change(Context& ctx, Exam& exam, const Request& newer, bool is_side_final) {
  const auto changes = change_values(exam.request, newer, is_side_final);
  if (changes.empty()) return;
  require_acknowledgement(ctx, exam, changes);
  open_task(ctx, exam, TaskKind::review_change, ctx.rules().task);
}

void update_children(Context& ctx, const Exam& parent) {
  for (const ExamId id : parent.children) {
    const Exam* found = ctx.state.exams().find(id);
    if (!found || !is_open(*found)) continue;
    Exam& child = ctx.state.edit_exam(id);
    Request newer = parent.request;
    if (child.purpose == Purpose::region) newer.region = child.request.region;
    child.request.sealed = newer.sealed;
    child.request.callback_phone = newer.callback_phone;
    child.request.studies = newer.studies;
    if (newer.patient_key != child.request.patient_key) child.imaging.priors.clear();
    if (newer.patient_key) ctx.state.set_patient(id, newer.patient_key);
    const auto changes = change_values(child.request, newer, true);
    if (!changes.empty()) require_acknowledgement(ctx, child, changes);
    Event& event = record(ctx, child, EventKind::request_amended);
    event.card = card_of(child);
    event.session = in_hand_of(child);
  }
}

Answer on_ack_change(Context& ctx, const AckChange& command) {
  const Exam* found = ctx.exam;
  const Request& current = found->request;
  if (command.modality != current.modality || command.side != current.side ||
      command.procedure != current.procedure) {
    return refuse(Errc::stale, Why::changed_again);
  }
  if (!has(found->flags, ExamFlag::unacked_change)) return done_again(*found);
  if (!has_exam(ctx, *found)) return with_state(refuse(Errc::not_holder), *found);
  Exam& exam = ctx.state.edit_exam(found->id);
  set_flag(exam, ExamFlag::unacked_change, false);
  Event& event = record(ctx, exam, EventKind::change_acked);
  event.card = card_of(exam);
  event.session = responsible_reader(ctx.state, exam);
  close_task(ctx, exam, TaskKind::ack_change);
  return done(exam);
}

}  // namespace vigie::room
