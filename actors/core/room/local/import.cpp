// The shared room takes the exams of a local room (T40). It finds the exam that has the same order:
//
//   none, or one that had ended before this order came   the exam is created under its local id
//   an exam in the room                                  the two are joined (joining.cpp)
//   a closed exam                                        new reports are parked, with a task
//   an erased exam                                       everything is dropped
#include <algorithm>
#include <utility>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/bases.hpp"
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/rules/local_orders.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/notices.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "actors/core/room/rules/twins.hpp"

namespace vigie::room {
namespace {

/// Would the shared room have taken it for a new order under a used number, had it come there?
bool is_new_order(const Context& ctx, const OrderRecord& known, const OrderRecord& order,
                  const Exam& local) {
  const Exam* exam = ctx.state.exams().find(known.exam);
  if (exam && !is_ended_unread(exam->state)) return false;
  const bool is_unread = exam || known.unread;
  const bool is_repeat =
      known.content == order.content && (!is_unread || known.message_hash == order.message_hash);
  if (is_repeat) return false;
  const FedTime unread_since = exam ? exam->state_since : known.closed_at - ctx.rules().close_after;
  const FedTime ended_at = is_unread ? unread_since : known.closed_at;
  return local.generation > known.generation || ended_at < local.received_at;
}

/// One number, two patients. A report can be kept as late if a change of identity explains that.
/// A waiting order gets its own exam in any case, so that no patient is lost.
bool is_other_patients(const State& state, const Exam& shared, const Arrival& arrival) {
  if (arrival.is_order_of(state, shared)) return false;
  return !is_final(arrival.exam.state) || (!was_amended(shared) && !was_amended(arrival.exam));
}

/// A copy whose original has closed unread becomes a new exam, which takes over the order's number.
/// If a restored local room returns the copy again, that exam is its original. A new order of the
/// hospital under that number is not: the copy could cancel it or change its side.
ExamId shared_original(const Context& ctx, const Exam& local, const OrderRecord* known) {
  if (!local.local.shared || !levels::joins_restored_copy(ctx.level())) return local.local.shared;
  const ImportRecord* earlier = ctx.state.imports().find(local.id);
  if (!earlier || !known || earlier->exam != known->exam) return local.local.shared;
  // A restored room gives its ids again, so the earlier import can be of another order.
  const bool is_same_order =
      earlier->order == local.local.shared_order || earlier->order == order_version(local.request);
  return is_same_order ? known->exam : local.local.shared;
}

/// The shared exam, open or closed, that has the same order; 0: none.
ExamId same_exam(const Context& ctx, const Arrival& arrival, const OrderRecord& order) {
  const Exam& local = arrival.exam;
  if (arrival.before) return arrival.before->exam;
  if (local.parent) return {};
  const OrderRecord* known = ctx.state.order_of(order_hash(local.request.key));
  // After `vigie recover` the shared room may no longer know the original of a copy.
  const ExamId original = shared_original(ctx, local, known);
  if (original && (known || ctx.state.orders().find(original))) return original;
  if (!known || !order.exam || is_new_order(ctx, *known, order, local)) return {};
  const Exam* shared = ctx.state.exams().find(known->exam);
  return shared && is_other_patients(ctx.state, *shared, arrival) ? ExamId{} : known->exam;
}

bool was_erased(const State& state, ExamId exam, EstablishmentId hospital) {
  const Forgotten& forgotten = state.forgotten();
  const OrderRecord* order = state.orders().find(exam);
  const auto covers = [&](const ForgottenHospital& one) {
    return one.hospital == hospital && order && order->archived_at <= one.through;
  };
  return !state.exams().find(exam) &&
         (forgotten.listed_through(exam) || std::ranges::any_of(forgotten.hospitals, covers));
}

/// Where an open exam or a later order has its number, it gets a key of its own.
void register_order(Context& ctx, Exam& exam, const OrderRecord& order) {
  const OrderRecord* known = ctx.state.order_of(order_hash(exam.request.key));
  const Exam* rival = known ? ctx.state.exams().find(known->exam) : nullptr;
  const bool is_taken = rival && !is_ended_unread(rival->state);
  if (is_taken || !order.exam) {
    exam.request.key.authority = "local " + std::to_string(exam.id.value);
    if (order.exam && !is_ended_unread(exam.state)) set_flag(exam, ExamFlag::other_patient, true);
  } else if (known) {
    exam.generation = static_cast<std::uint16_t>(known->generation + 1);
    set_flag(exam, ExamFlag::reused_number, true);
  }
  register_arrived_order(ctx, exam, order);
}

/// The shared room sends whatever the hospital has not acknowledged as final.
void queue_unsettled_deliveries(Context& ctx, Exam& exam, const Arrival& arrival) {
  const Establishment* hospital = ctx.directory().establishment(exam.request.establishment);
  exam.deliveries.clear();
  for (const Delivery& line : arrival.exam.deliveries) {
    // A report follows whatever is sent again, so that the newest version arrives last.
    const bool must_follow = line.issued && line.has_report() &&
                             first_pending(exam, line.recipient) &&
                             (!chart_of(exam, line) || chart_of(exam, line)->has_report);
    if (arrival.is_settled(line) && !must_follow) {
      exam.deliveries.push_back(line);
      if (line.issued) exam.deliveries.back().issued = ctx.index;
      continue;
    }
    if (is_awaited(line) && is_final(exam.state)) enter(ctx, exam, ExamState::validated);
    if (is_awaited(line)) exam.delivered_at = {};
    if (line.issued && is_ended_unread(exam.state)) exam.reminders = 0;
    if (hospital && (line.recipient < hospital->recipients.size() || !line.feed.empty())) {
      owe_delivery(ctx, exam, *hospital, line);
    } else if (is_awaited(line)) {
      set_flag(exam, ExamFlag::undelivered, true);
    }
  }
}

/// A local room that was restored from an older copy gives its numbers again.
bool is_id_taken(const State& state, ExamId id) {
  return state.exams().find(id) || state.orders().find(id) || state.imports().find(id);
}

/// The exam is counted when it is created, which may never happen.
ExamId reserve_exam_id(Context& ctx) {
  const ExamId id = next_exam_id(ctx);
  --ctx.state.edit_scalars().submitted;
  return id;
}

/// Each region must name the shared exam of its reading. Under its local id, the text of another
/// reading could replace it. @param family The parent, then its children.
void renumber_regions(Context& ctx, std::span<Arrival> family) {
  for (RegionText& region : family.front().exam.regions) {
    const auto child =
        std::ranges::find(family, region.reading, [](const Arrival& one) { return one.exam.id; });
    if (child == family.end()) continue;
    const ImportRecord* known = ctx.state.imports().find(region.reading);
    if (known && known->room == child->exam.local.room) {
      region.reading = known->exam;
    } else if (is_id_taken(ctx.state, region.reading)) {
      region.reading = child->reserved_id = reserve_exam_id(ctx);
    }
  }
}

ExamId create_imported(Context& ctx, const Arrival& arrival, const OrderRecord& order) {
  const auto twins = twins_of(ctx.state, arrival.exam, arrival.twins, arrival.position);
  Exam copy = arrival.exam;
  copy.unlinked_studies.clear();
  if (arrival.reserved_id) {
    copy.id = arrival.reserved_id;
  } else if (is_id_taken(ctx.state, copy.id)) {
    copy.id = reserve_exam_id(ctx);
  }
  ++ctx.state.edit_scalars().submitted;
  detach_from_room(ctx, copy);
  set_flag(copy, ExamFlag::goes_preliminary, false);
  if (!copy.parent) register_order(ctx, copy, order);
  Exam& exam = insert_arrived(ctx, std::move(copy));
  end_move(ctx, exam);
  keep_for_reader(ctx, exam, arrival.exam);
  exam.local = {};
  if (exam.id != arrival.exam.id) exam.local.numbers = {arrival.exam.id};
  queue_unsettled_deliveries(ctx, exam, arrival);
  announce_arrival(ctx, exam, EventKind::exam_imported);
  if (!exam.parent) report_twins(ctx, exam, twins);
  remember_for_twins(ctx, exam);
  if (has(exam.flags, ExamFlag::reader_regulated)) ask_review(ctx, exam);
  if (exam.request.key != arrival.exam.request.key && has(exam.flags, ExamFlag::other_patient)) {
    open_task(ctx, exam, TaskKind::identity, ctx.rules().task);
  }
  return exam.id;
}

/// How much it matters that the shared exam's order differs from that of its local copy.
Assessment assess_shared_order(const State& state, const Exam& exam, const Exam& local) {
  if (!differs_from_local(state, exam, local) && exam.stops.count <= local.stops.count)
    return {was_amended(exam) ? Impact::inform : Impact::quiet};
  Assessment stop{Impact::stop, exam.stops.all};
  if (are_two_patients(state, exam.request, local.request)) stop.concerns.add(Concern::patient);
  if (exam.request.side != local.request.side) stop.concerns.add(Concern::side);
  if (stop.concerns.empty()) stop.concerns.add(Concern::other);
  return stop;
}

/// A child exam from a local room has missed the changes of its parent's order in the shared room.
/// An open one gets them now. A signed one cannot, so the duty head must look at its text.
void follow_shared_order(Context& ctx, Exam& child, const Exam& local_parent) {
  Exam& parent = ctx.state.edit_exam(child.parent);
  if (order_version(parent.request) == order_version(local_parent.request)) return;
  if (is_open(child))
    return update_child(ctx, child, parent, assess_shared_order(ctx.state, parent, local_parent));
  if (!answer_of(child) || !differs_from_local(ctx.state, parent, local_parent)) return;
  // The parent has an outdated region's text, and its author has the task.
  if (child.purpose == Purpose::region && is_outdated(*answer_of(child), parent)) return;
  keep_region_late(ctx, parent, child);
  open_other_exam_conflict(ctx, parent);
}

/// An open child exam ends if its parent no longer needs it.
ExamId create_child(Context& ctx, const Arrival& arrival) {
  const Exam* parent = ctx.state.exams().find(arrival.exam.parent);
  const ExamId id = create_imported(ctx, arrival, {});
  if (parent) translate_bases(ctx.state, ctx.state.edit_exam(id), *arrival.parent, *parent);
  const bool is_listed = parent && parent->children.size() < children_limit(ctx.level());
  const bool is_replacement = arrival.exam.purpose == Purpose::replacement;
  const bool is_needed = is_listed && !is_ended_unread(parent->state) &&
                         (!is_replacement || needs_replacement(ctx.state, *parent));
  if (is_listed) ctx.state.edit_exam(parent->id).children.push_back(id);
  Exam& child = ctx.state.edit_exam(id);
  if (is_open(child) && !is_needed) cancel_exam(ctx, child, "parent");
  if (is_listed && levels::checks_imported_order(ctx.level()))
    follow_shared_order(ctx, child, *arrival.parent);
  if (!is_listed && !child.reports.empty() && levels::tracks_answers(ctx.level())) {
    child.is_answer_unread = false;
    open_conflict(ctx, child, "lecture rendue en autonomie, absente de l'examen d'origine");
  }
  return id;
}

/// Only a parked text gives a closed exam a task, so each unsettled mark needs one.
void add_open_marks(const Exam& local, std::vector<Report>& texts) {
  for (const CriticalMark& mark : local.critical_marks) {
    if (is_settled(local, mark)) continue;
    const auto marked = std::ranges::find_if(texts, [&](const Report& text) {
      return text.critical == mark.finding && hash_of(text.text) == mark.text;
    });
    if (marked != texts.end() && marked->kind != ReportKind::preliminary && !marked->settled)
      continue;
    Report report;
    report.id = {hash_canonical(local.id, mark.text, mark.finding).low | 1};
    report.kind = ReportKind::late;
    report.author = mark.author;
    report.at = mark.at;
    report.text = marked == texts.end() ? mark.finding : marked->text;
    report.critical = mark.finding;
    texts.push_back(std::move(report));
  }
}

void park_new_reports(Context& ctx, ExamId closed, const Arrival& arrival) {
  std::vector<Report> texts = arrival.exam.reports;
  for (const Report& held : arrival.exam.held_texts)
    texts.emplace_back(held).kind = ReportKind::late;
  add_open_marks(arrival.exam, texts);
  for (Report& report : texts) {
    const bool is_signed = report.kind != ReportKind::preliminary && !report.settled;
    if (!is_signed || arrival.has_brought(report.id)) continue;
    const Session* author = ctx.state.session_of(report.author, Role::reader);
    Event& event = announce(ctx, EventKind::read_twice);
    event.exam = closed;
    event.state = ExamState::closed;
    event.by = report.author;
    event.session = author ? author->id : SessionId{};
    report.version = {};
    report.index = ctx.index;
    report.id = id_to_store(ctx, nullptr, report);
    park_report(ctx, closed, std::move(report));
  }
}

/// @return The shared exam that stands for it from now on.
ExamId place_arrival(Context& ctx, const Arrival& arrival, const OrderRecord& order) {
  const Exam& local = arrival.exam;
  const ExamId same = same_exam(ctx, arrival, order);
  const ExamId subject = local.parent ? local.parent : same;
  if (subject && was_erased(ctx.state, subject, local.request.establishment)) {
    mark_entry_for_erasure(ctx);
    return subject;
  }
  if (!same)
    return local.parent ? create_child(ctx, arrival) : create_imported(ctx, arrival, order);
  if (ctx.state.exams().find(same)) {
    join_exam(ctx, ctx.state.edit_exam(same), arrival);
    return same;
  }
  const OrderRecord* closed = ctx.state.orders().find(same);
  if (is_open(local) && !arrival.before && (!closed || closed->unread)) {
    const ExamId id = create_imported(ctx, arrival, order);
    open_conflict(ctx, ctx.state.edit_exam(id), "demande déjà close dans la salle commune");
    return id;
  }
  park_new_reports(ctx, same, arrival);
  keep_unlinked_for_reopening(ctx, same, arrival);
  return same;
}

void store_import(Context& ctx, ImportRecord record) {
  raise_local_sequence(ctx.state, door_of(record.local),
                       sequence_of(record.local) & ~local_sequence_bit);
  ctx.state.put_import(std::move(record));
  if (ctx.state.imports().size() <= limits::import_records_count) return;
  std::pair<LogIndex, ExamId> oldest{next(ctx.index), {}};
  for (const auto& [id, slot] : ctx.state.imports().slots()) {
    oldest = std::min(oldest, {slot.record.index, id});
  }
  ctx.state.erase_import(oldest.second);
}

/// A local clock can be fast by up to a minute without a correction. An instruction is dropped if
/// the exam's progress is newer (T57), so neither may be dated in the future.
void limit_to_present(const Context& ctx, Exam& exam) {
  if (!levels::tracks_instructions(ctx.level())) return;
  const auto limit = [&ctx](FedTime& at) { at = std::min(at, ctx.at); };
  limit(exam.state_since);
  limit(exam.cancel_asked_at);
  limit(exam.first_image_at);
  limit(exam.ready_at);
  for (Instruction& instruction : exam.to_hospital) limit(instruction.at);
  // The reason for a revised protocol is the note that has the instruction's timestamp.
  for (Note& one : exam.notes) {
    if (static_cast<EventKind>(one.event) == EventKind::protocol_revised) limit(one.at);
  }
}

/// A room below level 13 keeps no former patient, so only the message can show that an order which
/// it has moved to another patient is the shared room's.
ExamId exam_of_same_message(const Context& ctx, const OrderRecord& order) {
  const OrderRecord* known = order.exam ? ctx.state.order_of(order.key) : nullptr;
  const bool is_same = known && known->content == order.content && levels::binds_texts(ctx.level());
  return is_same ? known->exam : ExamId{};
}

/// @return false: this revision, or a newer one, was imported before.
bool import_exam(Context& ctx, Arrival arrival, const ExamTransfer& transfer) {
  Exam& exam = arrival.exam;
  ImportRecord record{exam.id,
                      {},
                      exam.local.room,
                      transfer.revision,
                      hash_canonical(exam),
                      order_version(exam.request),
                      {},
                      ctx.index};
  for (const Report& report : exam.reports) {
    if (is_version(report.kind)) record.reports.push_back(report.id);
  }
  if (const ImportRecord* parent = ctx.state.imports().find(exam.parent))
    exam.parent = parent->exam;
  const ImportRecord* known = ctx.state.imports().find(record.local);
  if (known && known->room == record.room) {
    if (known->revision >= record.revision || known->content == record.content) return false;
    arrival.before = *known;
  }
  limit_to_present(ctx, exam);
  if (levels::binds_texts(ctx.level())) replay::infer_bases(exam);
  arrival.same_message = exam_of_same_message(ctx, transfer.order);
  record.exam = place_arrival(ctx, arrival, transfer.order);
  store_import(ctx, std::move(record));
  note_end_of_cut(ctx);
  return true;
}

bool is_importable(const ExamTransfer& transfer) {
  const Exam& first = transfer.exams.front();
  return std::ranges::all_of(transfer.exams, [&](const Exam& exam) {
    const bool is_at_rest = exam.state == ExamState::held || !is_open(exam);
    return is_local_exam(exam.id) && is_moved(exam) && is_at_rest &&
           exam.parent == (&exam == &first ? ExamId{} : first.id);
  });
}

}  // namespace

bool has_event(const Exam& exam, EventKind kind, LogIndex after) {
  return std::ranges::any_of(exam.timeline, [&](const TimelineItem& item) {
    return item.index > after && is_event(item, kind);
  });
}

bool Arrival::is_order_of(const State& state, const Exam& shared) const {
  return same_message == shared.id || is_same_patients_order(state, exam, shared);
}

bool Arrival::has_new(EventKind kind) const {
  return has_event(exam, kind, before ? before->revision : LogIndex{});
}

bool Arrival::has_brought(ReportId report) const {
  return before && std::ranges::contains(before->reports, report);
}

bool Arrival::is_settled(const Delivery& delivery) const {
  if (delivery.kind() != DeliveryKind::report || delivery.chart)
    return delivery.state == DeliveryState::acked;
  return delivery.state == DeliveryState::acked && delivery.version <= exam.local.final_through;
}

void ask_review(Context& ctx, Exam& exam) {
  set_flag(exam, ExamFlag::reader_regulated, true);
  open_task(ctx, exam, TaskKind::review_local, ctx.rules().task);
}

Exam& insert_arrived(Context& ctx, Exam exam) {
  Exam& stored = ctx.state.insert_exam(std::move(exam));
  for (const Study& study : stored.imaging.studies) {
    drop_unmatched(ctx, study_key(stored.request.establishment, study.uid));
  }
  return stored;
}

void announce_arrival(Context& ctx, Exam& exam, EventKind kind) {
  // Older consoles skip the newer event, and must still show what waits for a regulator.
  if (stage_of(exam) < ExamState::protocolled) {
    mention(ctx, exam, EventKind::request_submitted).card = card_of(exam);
  }
  record(ctx, exam, kind).card = card_of(exam);
  ctx.state.reindex(exam);
}

std::optional<Command> with_resolved_exam(const State& state, const Command& command) {
  if (state.imports().size() == 0) return std::nullopt;
  const auto* forwarded = std::get_if<FileReport>(&command);
  const ExamId named = forwarded ? exam_of(*forwarded) : exam_of(command);
  const ExamId shared = state.resolve(named);
  if (shared == named) return std::nullopt;
  const auto rename = [shared](auto& one) {
    if constexpr (requires { one.exam.id; }) {
      one.exam.id = shared;
    } else if constexpr (requires { ExamId{one.exam}; }) {
      one.exam = shared;
    }
  };
  std::optional<Command> resolved = command;
  forwarded ? std::visit(rename, std::get<FileReport>(*resolved).report)
            : std::visit(rename, *resolved);
  return resolved;
}

Answer on_import_exams(Context& ctx, const ImportExams& command) {
  if (const auto claims =
          command.records.size() == 1 ? read_claims(command.records.front()) : std::nullopt) {
    apply_claims(ctx, *claims);
    return {};
  }
  std::vector<ExamTransfer> transfers;
  for (const std::string& record : command.records) {
    auto transfer = read_transfer(record);
    if (!transfer || !is_importable(*transfer)) {
      return refuse(Errc::bad_value, Why::field_bad, {"records"});
    }
    transfers.push_back(std::move(*transfer));
  }
  Answer answer;
  answer.duplicate = true;
  for (std::size_t i = 0; i < transfers.size(); ++i) {
    std::vector<Arrival> family;
    for (Exam& exam : transfers[i].exams) {
      // The shared room may have been restored from a backup that is older than the rise.
      if (!levels::binds_texts(ctx.level())) replay::drop_bases(exam);
      family.push_back({std::move(exam), command.twins, i});
    }
    renumber_regions(ctx, family);
    for (Arrival& arrival : family) {
      if (arrival.exam.parent) arrival.parent = &family.front().exam;
      if (import_exam(ctx, arrival, transfers[i])) answer.duplicate = false;
    }
  }
  return answer;
}

}  // namespace vigie::room
