#include "actors/core/room/rules/bases.hpp"

#include <algorithm>
#include <ranges>

#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "messages/identity/identity.hpp"

namespace vigie::room {
namespace {

constexpr std::size_t order_revisions_max = 16, shown_orders_max = 16;

/// A hospital can also put another person under the same number, or under none.
PatientKey new_patient(const Request& before, const Request& now) {
  if (now.patient_key && now.patient_key != before.patient_key) return now.patient_key;
  const Bits128 hash = person_hash(now);
  return {hash.high, hash.low};
}

/// The attributes whose new value is another examination, and not another name for the same one.
Concerns replaced_attributes(const Assessment& assessment, const Request& before,
                             const Request& now) {
  if (assessment.impact == Impact::stop) return assessment.concerns & bearing_on_report;
  if (assessment.impact != Impact::unassessed) return {};
  // Nothing says that another number is the same person's.
  if (is_another(before.patient_key, now.patient_key)) return bearing_on_report;
  return bearing_on_report.without(Concerns::of(Concern::patient));
}

/// What the clinical question named before this change; Side::none if nothing says so.
Side former_question_side(const Exam& exam, const Assessment& change) {
  const Side recorded = current_order(exam).question_side;
  if (recorded != Side::none) return recorded;
  // An exam of level 12 has no record, but only a reversed question stops an order without a side.
  const bool is_reversed = change.impact == Impact::stop &&
                           change.concerns.contains(Concern::side) &&
                           !change.concerns.contains(Concern::set_aside);
  if (!is_reversed) return change.question_side;
  return change.question_side == Side::left ? Side::right : Side::left;
}

/// The question turns to the other side. What is older than its record counts as written for
/// `side`.
void fill_question_side(Exam& exam, Side side) {
  const auto fill = [&](OrderBasis& order) {
    if (order.question_side == Side::none) order.question_side = side;
  };
  for (OrderRevision& one : exam.orders) fill(one.order);
  for (ShownOrder& one : exam.shown) fill(one.order);
  for_each_text(exam, [&](Report& text) { fill(text.basis.order); });
  if (exam.unlisted_result.is_set) fill(exam.unlisted_result.order);
}

/// The hospital has changed back. Its readers may have written for the order in between, so they
/// must acknowledge this change like any other.
void doubt_shown_orders(Exam& exam, Concerns changes) {
  for (const PersonId reader : {exam.reader, exam.last_reader}) {
    if (reader) set_shown(exam, reader, order_shown_to(exam, reader));
  }
  for (ShownOrder& one : exam.shown) {
    if (differences(one.order, exam).empty()) one.order.unknown = changes;
  }
}

void add_order(Exam& exam, OrderBasis order) {
  if (exam.orders.empty()) exam.orders.push_back({1, current_order(exam)});
  const OrderBasis before = exam.orders.back().order;
  if (order == before) return;
  if (are_opposite(before.question_side, order.question_side))
    fill_question_side(exam, before.question_side);
  // Nobody can have written for an order that no reader was offered, and that no revision names.
  const bool was_never_shown = exam.decisions.empty() && exam.shown.empty() && !exam.last_reader &&
                               exam.orders.back().revision == exam.stops.revision();
  if (was_never_shown) exam.orders.pop_back();
  if (exam.orders.size() == order_revisions_max) exam.orders.erase(exam.orders.begin());
  exam.orders.push_back({exam.stops.revision(), std::move(order)});
  const Concerns changes = outdated_by(before, exam);
  if (changes.empty()) return;
  doubt_shown_orders(exam, changes);
  for (CriticalMark& mark : exam.critical_marks) mark.revision = 0;
}

/// A revision that the exam has never had, or no longer lists, fits nothing.
OrderBasis order_at(const Exam& exam, std::uint32_t revision) {
  if (revision <= exam.stops.revision()) {
    if (exam.orders.empty() || exam.orders.back().revision <= revision) return current_order(exam);
    for (const OrderRevision& one : exam.orders | std::views::reverse) {
      if (one.revision <= revision) return one.order;
    }
  }
  OrderBasis unknown = current_order(exam);
  unknown.unknown.add(Concern::other);
  return unknown;
}

const ShownOrder* shown_order(const Exam& exam, PersonId reader) {
  const auto found = std::ranges::find(exam.shown, reader, &ShownOrder::reader);
  return found == exam.shown.end() ? nullptr : &*found;
}

OrderBasis order_written_for(const State& state, const Exam& exam, const Report& text,
                             std::uint32_t revision) {
  // Each room numbers its own revisions, and the import has recorded what its readers saw.
  const bool is_from_other_room = text.epoch != Epoch{} && text.epoch.origin != state.local_room();
  // A change that no node could assess may have left the revision as it was.
  const bool is_ambiguous = std::ranges::any_of(exam.orders, [&](const OrderRevision& one) {
    return one.revision == revision && one.order == order_shown_to(exam, text.author);
  });
  if (revision == 0 || is_ambiguous || (is_from_other_room && shown_order(exam, text.author)))
    return order_shown_to(exam, text.author);
  return order_at(exam, revision);
}

/// When the author was last known to have the exam's news. 0: not known.
std::uint32_t images_known_to(const Exam& exam, PersonId author) {
  std::uint32_t images = exam.images_at_acceptance;
  for_each_text(exam, [&](const Report& text) {
    if (text.author == author) images = std::max(images, text.basis.images.remaining());
  });
  return images;
}

/// The images that the text of the entry was written for.
ImagesRead images_covered(const Context& ctx, const Exam& exam, PersonId author, bool is_queued) {
  std::uint32_t images = ctx.written_images > 0 ? ctx.written_images : exam.images;
  if (const std::uint32_t known = is_queued ? images_known_to(exam, author) : 0)
    images = std::min(images, known);
  // Only closing the task images_after_report says that the later images have been read.
  const Report* before = is_final(exam.state) ? current_report(exam) : nullptr;
  if (before && lacks_images(*before, exam)) return fewer({images}, before->basis.images);
  return {images};
}

}  // namespace

Bits128 person_hash(const Request& request) {
  const identity::Identity who = identity::patient_of({}, request.sealed).who;
  return hash_canonical(request.patient_key, who.birth_name, who.usual_name, who.given,
                        who.birth_date, who.ins);
}

OrderChange::OrderChange(const Context& ctx, Exam& exam) {
  if (!levels::binds_texts(ctx.level())) return;
  exam_ = &exam;
  before_ = exam.request;
  if (exam.orders.empty()) exam.orders.push_back({1, current_order(exam)});
  exam.orders.back().order.modality = exam.request.modality;
}

void OrderChange::record(const Assessment& assessment) {
  if (!exam_) return;
  const Request& now = exam_->request;
  const Concerns replaced = replaced_attributes(assessment, before_, now);
  const bool has_question_side = now.side == Side::none && assessment.question_side != Side::none;
  if (has_question_side)
    exam_->orders.back().order.question_side = former_question_side(*exam_, assessment);
  OrderBasis order = current_order(*exam_);
  if (has_question_side) order.question_side = assessment.question_side;
  if (replaced.contains(Concern::patient) && person_hash(before_) != person_hash(now))
    order.patient = new_patient(before_, now);
  if (replaced.contains(Concern::side) && before_.side != now.side) order.side = now.side;
  if (!replaced.without(Concerns::of(Concern::patient, Concern::side)).empty()) {
    if (before_.procedure != now.procedure) {
      order.procedure = now.procedure;
      order.region = Region::unknown;
    } else if (before_.region != now.region && before_.region != Region::unknown) {
      order.region = now.region;
    }
  }
  // For example, a message that was set aside, or a question that names the other side.
  const bool is_only_questioned =
      assessment.impact == Impact::stop && !replaced.empty() && order == exam_->orders.back().order;
  if (is_only_questioned) ++order.doubts;
  add_order(*exam_, std::move(order));
}

void record_first_order(const Context& ctx, Exam& exam, const Assessment& assessment) {
  if (exam.request.side == Side::none && assessment.question_side != Side::none)
    OrderChange(ctx, exam).record(
        {.impact = Impact::quiet, .question_side = assessment.question_side});
}

void follow_order(const Context& ctx, Exam& exam, const Exam& source) {
  if (!levels::binds_texts(ctx.level()) || (exam.orders.empty() && source.orders.empty())) return;
  if (exam.orders.empty()) exam.orders.push_back({1, current_order(exam)});
  Side& question_side = exam.orders.back().order.question_side;
  for (const OrderRevision& one : source.orders) {
    if (question_side == Side::none) question_side = one.order.question_side;
  }
  add_order(exam, current_order(source));
}

void doubt_order(const Context& ctx, Exam& exam, Concerns concerns) {
  if (!levels::binds_texts(ctx.level()) || (concerns & bearing_on_report).empty()) return;
  OrderBasis order = current_order(exam);
  ++order.doubts;
  add_order(exam, std::move(order));
}

void set_shown(Exam& exam, PersonId reader, const OrderBasis& order) {
  ShownOrder item{reader, order};  // `order` may be that of an item
  std::erase_if(exam.shown, [&](const ShownOrder& one) { return one.reader == reader; });
  if (exam.shown.size() == shown_orders_max) exam.shown.erase(exam.shown.begin());
  exam.shown.push_back(std::move(item));
}

void note_shown(const Context& ctx, Exam& exam, PersonId reader) {
  if (levels::binds_texts(ctx.level()) && !(exam.orders.empty() && exam.shown.empty()))
    set_shown(exam, reader, current_order(exam));
}

void note_written(const Context& ctx, Exam& exam) {
  note_shown(ctx, exam, ctx.by);
  // The reader of a region or a review can later add to the parent's report.
  if (levels::binds_texts(ctx.level()) && ctx.state.exams().find(exam.parent) &&
      !exam.orders.empty())
    set_shown(ctx.state.edit_exam(exam.parent), ctx.by, current_order(exam));
}

void note_accepted(const Context& ctx, Exam& exam) {
  if (!levels::binds_texts(ctx.level())) return;
  exam.images_at_acceptance = exam.images;
  const bool has_missed_change =
      exam.last_reader == exam.reader && has(exam.flags, ExamFlag::unacked_change);
  if (has_missed_change || (exam.orders.empty() && exam.shown.empty())) return;
  // Only the offer has a card, so its acceptance says nothing about a change in between.
  const bool is_offered_now = exam.epoch == ctx.epoch();
  set_shown(
      exam, exam.reader,
      is_offered_now ? current_order(exam) : order_at(exam, std::max(exam.revisions.offered, 1u)));
}

OrderBasis order_shown_to(const Exam& exam, PersonId reader) {
  if (const ShownOrder* shown = shown_order(exam, reader)) return shown->order;
  const bool has_first = exam.orders.size() > 1 && exam.orders.front().revision == 1;
  return has_first ? exam.orders.front().order : order_at(exam, 1);
}

std::uint32_t revision_shown_to(const Exam& exam, PersonId reader) {
  const OrderBasis shown = order_shown_to(exam, reader);
  if (differences(shown, exam).empty()) return exam.stops.revision();
  const auto found = std::ranges::find(exam.orders, shown, &OrderRevision::order);
  return found == exam.orders.end() ? ~std::uint32_t{0} : found->revision;
}

void bind_text(const State& state, const Exam& exam, Report& text, std::uint32_t revision) {
  if (!levels::binds_texts(state.scalars().level)) return;
  text.basis = {.is_set = true,
                .order = order_written_for(state, exam, text, revision),
                .images = {exam.images},
                .handed_over = regions_handed_over(state, exam)};
  text.text = with_quoted_headings(state, exam, std::move(text.text));
}

void bind_text(const Context& ctx, const Exam& exam, Report& text, std::uint32_t revision,
               bool is_queued) {
  // Its author may have acknowledged a change since they wrote it.
  const bool is_undated = ctx.written && revision == 0;
  bind_text(ctx.state, exam, text, is_undated ? 1 : revision);
  // They may also have been shown a later order, from which the hospital has changed back.
  const bool is_ambiguous =
      is_undated && text.basis.is_set &&
      (exam.orders.size() > 2 || order_shown_to(exam, text.author) != text.basis.order);
  if (is_ambiguous) text.basis.order.unknown.add(Concern::other);
  if (text.basis.is_set) text.basis.images = images_covered(ctx, exam, text.author, is_queued);
}

std::string concern_names(Concerns concerns) {
  std::string names;
  for (const Concern concern : list_of(concerns))
    (names += names.empty() ? "" : ",") += name_of(concern);
  return names;
}

std::optional<Reason> unseen_changes(Level level, const Exam& exam, const Report& text,
                                     std::uint32_t revision) {
  if (!levels::binds_texts(level)) return replay::changes_since(level, exam, revision);
  const OrderBasis& written = text.basis.order;
  const Concerns unseen = text.basis.is_set ? differences(written, exam) : Concerns{};
  if (unseen.empty()) return std::nullopt;
  // A session remembers its answers, so they hold no free text of an order.
  std::string details;
  const auto add_values = [&](auto before, auto now) {
    if (before != now)
      details += ": " + std::string(name_of(before)) + " -> " + std::string(name_of(now));
  };
  for (const Concern concern : list_of(unseen)) {
    (details += details.empty() ? "" : "; ") += name_of(concern);
    if (concern == Concern::side) add_values(written.side, exam.request.side);
    if (concern == Concern::modality) add_values(written.modality, exam.request.modality);
  }
  return Reason{Why::request_changed, {concern_names(unseen), details}};
}

}  // namespace vigie::room
