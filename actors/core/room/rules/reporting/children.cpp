// Readings once more: a colleague's opinion, a subspecialty's recourse, a second opinion, a
// supervised read, a region of a polytrauma (domain §5.2; F8, F13, O16, R13). Each is an exam of
// its own, child of the one it is about: offered, read and signed like any other, and delivered to
// its parent instead of a hospital. shared_readings.hpp says what then becomes of its text.
#include <algorithm>

#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/shared_readings.hpp"

namespace vigie::room {
namespace {

/// Who asks for what, when (domain §5.2). A reader asks about what he holds or wrote.
Errc may_ask(const Attempt& ctx, const Exam& exam, Purpose purpose) {
  if (exam.parent) return Errc::wrong_state;  // a child has no children
  const bool finished = purpose == Purpose::second_opinion;
  const bool in_time =
      finished ? exam.state == ExamState::validated || exam.state == ExamState::delivered
               : exam.state >= ExamState::ready && exam.state <= ExamState::preliminary;
  if (ctx.role == Role::requester) {
    if (!finished || !may_speak_for(ctx, exam.request.establishment)) return Errc::unauthorised;
  } else if (ctx.role == Role::reader) {
    const bool his = finished ? std::ranges::contains(exam.reports, ctx.by, &Report::author) ||
                                    is_author(exam, ctx.by)
                              : exam.reader_session == ctx.session && is_in_hand(exam.state);
    if (in_time && !his) return Errc::not_holder;
  }
  return in_time ? Errc::ok : Errc::wrong_state;
}

Exam child_of(const Context& ctx, const Exam& parent, const AskRead& command) {
  Exam child;
  child.parent = parent.id;
  child.purpose = command.purpose;
  if (command.purpose == Purpose::second_opinion && levels::tracks_answers(ctx.level()))
    child.answer_for = ctx.role;
  child.is_mandatory = command.is_mandatory || command.purpose == Purpose::region ||
                       command.purpose == Purpose::supervision;
  child.request = parent.request;
  child.request.key = {};
  if (!parent.orders.empty()) child.orders = {{1, current_order(parent)}};
  child.answers = parent.answers;
  child.origin_site = ctx.proposal.door;
  const bool follows = levels::follows_parent(ctx.level());
  child.urgency = follows ? derived_urgency(child, parent) : parent.urgency;
  set_flag(child, ExamFlag::pinned,
           follows && blocks_parent(child, parent) && has(parent.flags, ExamFlag::pinned));
  child.skill = command.skill != Skill::general ? command.skill : parent.skill;
  if (command.purpose == Purpose::region) child.request.region = command.region;
  child.agreement = parent.agreement;
  child.group = parent.group;
  child.overflow_group = parent.overflow_group;
  child.protocol = parent.protocol;
  child.protocol_version = child.protocol_acked = parent.protocol_version;
  set_flag(child, ExamFlag::bypassed, has(parent.flags, ExamFlag::bypassed));
  child.images = parent.images;
  child.scan.is_running = parent.scan.is_running;
  child.instructions = parent.instructions;
  child.checklist = parent.checklist;
  child.imaging.priors = parent.imaging.priors;
  child.received_at = child.images_at = child.first_image_at = ctx.at;
  // Any autonomous reader can review a split report, also one who has read another region.
  if (command.purpose == Purpose::supervision && is_split(ctx.state, parent)) return child;
  // Not by who read it already; of a split he may take a part. For a signed exam's next version,
  // one of its authors may be the only autonomous reader on duty.
  if (command.purpose != Purpose::region && (is_open(parent) || !blocks_parent(child, parent))) {
    if (parent.reader) exclude(child, parent.reader);
    for (const Report& r : parent.reports) exclude(child, r.author);
  }
  return child;
}

/// After a countersignature the reviewer is the responsible reader, but the news is for the author.
SessionId answered_reader(const Context& ctx, const Exam& parent, const Exam& child) {
  if (!levels::notifies_author(ctx.level())) return in_hand_of(parent);
  PersonId author;
  if (child.purpose == Purpose::supervision && !parent.countersignatures.empty())
    author = parent.countersignatures.back().draft.author;
  if (child.answer_for == Role::reader) author = child.timeline.front().by;  // who asked
  const Session* session = ctx.state.session_of(author, Role::reader);
  return session ? session->id : responsible_reader(ctx.state, parent);
}

Exam& add_child(Context& ctx, const AskRead& command) {
  Exam& parent = ctx.state.edit_exam(command.exam);
  Exam child = child_of(ctx, parent, command);
  child.id = next_exam_id(ctx);
  mark_if_local(ctx, child);
  parent.children.push_back(child.id);
  note(ctx, parent, EventKind::read_asked, command.question);
  record(ctx, parent, EventKind::read_asked, std::string(name_of(command.purpose)));
  Exam& kept = ctx.state.insert_exam(std::move(child));
  note(ctx, kept, EventKind::read_asked, command.question);
  if (command.reader) reserve(ctx, kept, command.reader);
  record(ctx, kept, EventKind::read_asked, std::string(name_of(command.purpose)));
  make_ready(ctx, kept);
  if (is_open(parent) && !parent.late_text.is_only_change)
    stop_exam(ctx, kept, parent.stops.unacked);
  return kept;
}

}  // namespace

std::vector<const Exam*> open_children(const State& state, const Exam& parent) {
  std::vector<const Exam*> open;
  for (const ExamId id : parent.children) {
    const Exam* child = state.exams().find(id);
    if (child && is_open(*child)) open.push_back(child);
  }
  return open;
}

bool has_open_mandatory(const State& state, const Exam& exam) {
  return std::ranges::any_of(open_children(state, exam), &Exam::is_mandatory);
}

ExamId open_child(const State& state, const Exam& parent, Purpose purpose) {
  const auto open = open_children(state, parent);
  const auto found = std::ranges::find(open, purpose, &Exam::purpose);
  return found == open.end() ? ExamId{} : (*found)->id;
}

std::size_t children_limit(Level level) {
  return levels::reviews_each_text(level) ? limits::children_max : limits::children_count;
}

bool require_reading(Context& ctx, const Exam& parent, Purpose purpose) {
  const bool replaces = purpose == Purpose::replacement;
  const bool is_full = replaces && parent.reports.size() >= limits::reports_per_exam &&
                       !levels::insists_on_replacement(ctx.level());
  if (open_child(ctx.state, parent, purpose)) return true;
  if (parent.parent || is_full || parent.children.size() >= children_limit(ctx.level()))
    return false;
  add_child(ctx, {parent.id, purpose, {}, {}, {}, false, replaces ? "withdrawn" : "supervised"});
  return true;
}

void invite_colleague(Context& ctx, ExamId id) {
  const Exam* exam = ctx.state.exams().find(id);
  const Protocol* protocol = exam ? ctx.directory().protocol(exam->protocol) : nullptr;
  if (!protocol || !protocol->collegial || exam->parent) return;
  // Once: whoever reads it after him finds the colleague's opinion.
  if (!exam->children.empty()) return;
  AskRead command;
  command.exam = id;
  command.purpose = Purpose::opinion;
  command.question = "protocol";
  (void)add_child(ctx, command);
}

void child_was_read(Context& ctx, Exam& child) {
  enter(ctx, child, ExamState::delivered);
  child.delivered_at = ctx.at;
  record(ctx, child, EventKind::exam_delivered, "parent");
  if (!ctx.state.exams().find(child.parent)) return;
  Exam& parent = ctx.state.edit_exam(child.parent);
  record(ctx, parent, EventKind::child_read, std::string(name_of(child.purpose))).session =
      answered_reader(ctx, parent, child);
  // A text that arrived during this review needs the next one.
  const auto is_unreviewed = [&](const Report& held) {
    // After an answer that approves nothing, it is for the author to send the text again.
    const bool was_shown =
        levels::requires_countersignature(ctx.level()) &&
        (held.index.value <= child.epoch.index || held.kind == ReportKind::withdrawal);
    return !held.settled && !was_shown && needs_supervision(ctx.state, parent, held.author, held);
  };
  if (child.purpose == Purpose::supervision && is_final(parent.state) &&
      std::ranges::any_of(parent.held_texts, is_unreviewed))
    require_reading(ctx, parent, Purpose::supervision);
  if (child.purpose == Purpose::region) return deliver_region(ctx, child, child.reports.back());
  if (child.purpose != Purpose::replacement) return deliver_answer(ctx, parent, child);
  Report report = child.reports.back();
  report.kind = ReportKind::correction;
  add_version(ctx, parent, std::move(report), WrittenFor::child_exam);
}

bool needs_replacement(const State& state, const Exam& parent) {
  const bool lacks_report = levels::insists_on_replacement(state.scalars().level)
                                ? is_withdrawn(parent)
                                : has_task(parent, TaskKind::new_report);
  return lacks_report && !open_child(state, parent, Purpose::replacement);
}

void cancel_child(Context& ctx, const Exam& parent, Purpose purpose) {
  const ExamId id = open_child(ctx.state, parent, purpose);
  if (id) cancel_exam(ctx, ctx.state.edit_exam(id), "parent");
}

Refusal check(const Attempt& ctx, const AskRead& command) {
  const Exam* found = ctx.exam;
  if (command.purpose == Purpose::none || command.purpose == Purpose::replacement)
    return refuse(Errc::bad_value, Why::purpose);
  if (command.question.empty() || command.question.size() > paragraph_bytes_max(ctx)) {
    return refuse_paragraph(ctx, Why::reason_size);
  }
  const bool without_region =
      command.purpose == Purpose::region && command.region == Region::unknown;
  if (without_region) return refuse(Errc::bad_value, Why::region_missing);
  if (const Errc code = may_ask(ctx, *found, command.purpose); code != Errc::ok) {
    return refuse(in_state(code, *found));
  }
  if (found->children.size() >= limits::children_count) return refuse(Errc::limit_reached);
  if (command.reader && !ctx.directory().person(command.reader)) {
    return refuse(Errc::unknown_person);
  }
  const bool himself = command.reader && command.reader == found->reader;
  if (himself) return refuse(Errc::not_eligible, Why::reads_it);
  return {};
}

Answer on_ask_read(Context& ctx, const AskRead& command) { return done(add_child(ctx, command)); }

}  // namespace vigie::room
