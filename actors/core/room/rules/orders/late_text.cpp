#include "actors/core/room/rules/late_text.hpp"

#include <algorithm>
#include <utility>

#include "actors/core/room/rules/hazards.hpp"
#include "actors/core/room/rules/instructions.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/omitted_arguments.hpp"
#include "actors/core/room/rules/order_changes.hpp"
#include "messages/types/node/report_timeline.hpp"
#include "messages/types/node/sealed_marks.hpp"

namespace vigie::room {
namespace {

bool collects_text(const Context& ctx, const Exam& exam) {
  return levels::acknowledges_new_text(ctx.level()) && stage_of(exam) < ExamState::ready &&
         !exam.request.images_complete && !has(exam.flags, ExamFlag::announced);
}

bool is_injected_or_mr(const Context& ctx, const Exam& exam) {
  const Exposure scan = exposure_of(ctx, exam);
  return scan.may_inject || scan.may_be_mr;
}

std::vector<std::string> typed_texts(const Exam& exam) {
  std::vector<std::string> texts = exam.answers;
  for (const ExamMessage& message : exam.messages) {
    if (message.role == Role::requester) texts.push_back(message.text);
  }
  return texts;
}

bool is_late_text(const Exam& exam, const std::string& text) {
  return std::ranges::contains(exam.late_text.hashes, hash_of(text).low);
}

bool has_payload(const Exam& exam, const std::string& sealed) {
  return without_trailer(exam.request.sealed) == without_trailer(sealed);
}

bool is_technologist_for(const Exam& exam, const Person* person) {
  return person && person->roles.contains(Role::technologist) &&
         (!person->establishment || person->establishment == exam.request.establishment);
}

bool has_technologist_session(const Context& ctx, const Exam& exam) {
  for (const auto& [id, slot] : ctx.state.sessions().slots()) {
    const Session& session = slot.record;
    if (session.live && session.role == Role::technologist &&
        is_technologist_for(exam, ctx.directory().person(session.person)))
      return true;
  }
  return false;
}

/// A technologist of the directory gets time to log in.
Millis referral_delay(const Context& ctx, const Exam& exam) {
  const auto may_ack = [&](const Person& person) { return is_technologist_for(exam, &person); };
  return std::ranges::any_of(ctx.directory().people, may_ack) ? ctx.rules().protocol_ack : 1_s;
}

void refer_text(Context& ctx, Exam& exam) {
  exam.late_text.is_referred = true;
  // This event makes the task's event silent.
  mention(ctx, exam, EventKind::text_received, "referred");
  request_review(ctx, exam, ctx.rules().protocol_ack);
}

void end_referral(Context& ctx, Exam& exam) {
  const bool has_own_task = is_text_review(exam, TaskKind::review_change);
  exam.late_text.is_ack_requested = false;
  exam.late_text.refer_at = {};
  exam.late_text.is_referred = false;
  if (has_own_task) close_task(ctx, exam, TaskKind::review_change);
}

bool has_new_stop(const Context& ctx, const Exam& exam) {
  return std::ranges::any_of(
      exam.timeline, [&](const auto& item) { return item.index == ctx.index && is_stop(item); });
}

void require_text_ack(Context& ctx, Exam& exam) {
  const bool is_first = !has(exam.flags, ExamFlag::unacked_change);
  if (!is_first && has_new_stop(ctx, exam)) return;
  raise_revision(ctx, exam, RevisionCause::late_text);
  if (is_first) {
    set_flag(exam, ExamFlag::unacked_change, true);
    exam.stops.unacked = Concerns::of(Concern::other);
    exam.late_text.is_only_change = true;
  }
  record(ctx, exam, EventKind::text_received).card = card_of(exam);
}

void schedule_referral(Context& ctx, Exam& exam, bool has_more) {
  LateText& late = exam.late_text;
  if (late.is_ack_requested && !has_more) return;
  late.is_ack_requested = true;
  // The review of a stop shows the text that is pending with it.
  if (!late.is_only_change && has_new_stop(ctx, exam)) return;
  if (late.is_referred) return refer_text(ctx, exam);
  if (!late.refer_at) late.refer_at = ctx.at + referral_delay(ctx, exam);
}

/// An exam in one of two rooms. What its staff have seen counts if the protocol is theirs.
struct RoomCopy {
  const Exam& exam;
  bool counts;

  bool has_seen(const std::string& text) const {
    return counts && !is_late_text(exam, text) && std::ranges::contains(typed_texts(exam), text);
  }
  bool has_seen_order(const Exam& of) const {
    return counts && !exam.late_text.is_in_order && has_payload(exam, of.request.sealed);
  }
  bool adds_to_order() const {
    return exam.late_text.is_in_order || (!counts && was_amended(exam));
  }
  const std::string& seen_payload() const {
    return exam.late_text.is_in_order ? exam.late_text.former_payload : exam.request.sealed;
  }
};

}  // namespace

void add_order_text(Context& ctx, Exam& exam, const std::string& former_payload,
                    const Assessment& assessment) {
  const bool is_new = assessment.impact == Impact::unassessed ? !has_payload(exam, former_payload)
                                                              : assessment.has_new_text;
  if (!is_new || !collects_text(ctx, exam)) return;
  if (!exam.late_text.is_in_order) exam.late_text.former_payload = former_payload;
  exam.late_text.is_in_order = true;
  update_text_ack(ctx, exam, true);
  if (assessment.impact == Impact::quiet) announce_unacked(ctx, exam);
}

void add_typed_text(Context& ctx, Exam& exam, const std::string& text) {
  if (!collects_text(ctx, exam)) return;
  exam.late_text.hashes.push_back(hash_of(text).low);
  update_text_ack(ctx, exam, true);
  announce_unacked(ctx, exam);
}

void update_text_ack(Context& ctx, Exam& exam, bool has_more) {
  const LateText& late = exam.late_text;
  const bool is_due = (late.is_in_order || !late.hashes.empty()) && collects_text(ctx, exam) &&
                      stage_of(exam) >= ExamState::protocolled && is_injected_or_mr(ctx, exam);
  const bool is_flagged = has(exam.flags, ExamFlag::unacked_change);
  if (!is_due) end_referral(ctx, exam);
  if (!is_due && late.is_only_change) return clear_unacked(exam);
  if (is_flagged ? has_more : is_due) require_text_ack(ctx, exam);
  if (is_due) schedule_referral(ctx, exam, has_more);
}

void announce_unacked(Context& ctx, const Exam& exam) {
  if (collects_text(ctx, exam) && has(exam.flags, ExamFlag::unacked_change) &&
      exam.late_text != LateText{})
    mention(ctx, exam, EventKind::request_amended).card = card_of(exam);
}

void join_late_text(Context& ctx, Exam& exam, const Exam& shared, const Exam& local) {
  if (!collects_text(ctx, exam)) return;
  const RoomCopy there{local, !local.protocol.empty()};
  const RoomCopy here{shared, !shared.protocol.empty() || !there.counts};
  LateText& late = exam.late_text;
  late.hashes.clear();
  for (const std::string& text : typed_texts(exam)) {
    if (!here.has_seen(text) && !there.has_seen(text)) late.hashes.push_back(hash_of(text).low);
  }
  late.is_in_order = (here.adds_to_order() && !there.has_seen_order(exam)) ||
                     (there.adds_to_order() && !here.has_seen_order(local));
  late.former_payload = late.is_in_order ? (here.counts ? here : there).seen_payload() : "";
  const bool has_more = (late.is_in_order && !has_payload(exam, shared.request.sealed)) ||
                        (!late.hashes.empty() && typed_texts(exam) != typed_texts(shared));
  update_text_ack(ctx, exam, has_more);
}

void refer_if_unattended(Context& ctx, Exam& exam) {
  exam.late_text.refer_at = {};
  const bool is_extended = levels::weighs_hazards(ctx.level()) && awaits_more_images(exam);
  if (stage_of(exam) != ExamState::protocolled && !is_extended) return;
  if (!has_technologist_session(ctx, exam)) return refer_text(ctx, exam);
  exam.late_text.refer_at = ctx.at + ctx.rules().protocol_ack;
}

bool is_text_review(const Exam& exam, TaskKind task) {
  return task == TaskKind::review_change && exam.late_text.is_referred &&
         exam.stops.unreviewed.empty();
}

void ack_referred_text(Context& ctx, Exam& exam, std::uint32_t revision) {
  if (!std::exchange(exam.late_text.is_referred, false) || revision == 0) return;
  drop_late_text(ctx, exam);
  if (!has(exam.flags, ExamFlag::unacked_change))
    mention(ctx, exam, EventKind::change_acked).card = card_of(exam);
}

void drop_late_text(Context& ctx, Exam& exam) {
  end_referral(ctx, exam);
  if (exam.late_text.is_only_change) clear_unacked(exam);
  exam.late_text = {};
}

std::vector<std::string> late_typed_texts(const Exam& exam) {
  std::vector<std::string> texts = typed_texts(exam);
  std::erase_if(texts, [&](const std::string& text) { return !is_late_text(exam, text); });
  return texts;
}

}  // namespace vigie::room
