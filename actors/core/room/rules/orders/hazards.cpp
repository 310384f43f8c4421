#include "actors/core/room/rules/hazards.hpp"

#include <limits>

#include "actors/core/room/rules/instructions.hpp"
#include "actors/core/room/rules/order_changes.hpp"

namespace vigie::room {
namespace {

constexpr Concerns hazard_concern = Concerns::of(Concern::hazard);
/// After such a change, the protocol may not say what the hospital will do.
constexpr Concerns changing_exposure = Concerns::of(Concern::injection, Concern::modality);
constexpr Concerns doubting_protocol =
    changing_exposure | Concerns::of(Concern::procedure, Concern::set_aside);

HazardTopics topics_with(Relevance wanted, HazardTopics topics, Exposure scan) {
  HazardTopics out;
  for (int bit = 0; bit < std::numeric_limits<decltype(topics.bits)>::digits; ++bit) {
    const auto topic = static_cast<HazardTopic>(bit);
    if (topics.contains(topic) && relevance_of(topic, scan) == wanted) out.add(topic);
  }
  return out;
}

bool stops_scan(HazardTopics topics, Exposure scan) {
  return !topics_with(Relevance::stops, topics, scan).empty();
}

HazardTopics affirmed_topics(const Checklist& checklist) {
  HazardTopics out;
  if (checklist.allergy == CheckAnswer::yes) out.add(HazardTopic::allergy);
  if (checklist.renal == CheckAnswer::yes) out.add(HazardTopic::renal);
  if (checklist.implant == CheckAnswer::yes) out.add(HazardTopic::implant);
  if (checklist.pregnancy == CheckAnswer::yes) out.add(HazardTopic::pregnancy);
  return out;
}

/// Includes an injection whose withdrawal the hospital has not received.
Exposure possible_exposure(const Context& ctx, const Exam& exam) {
  Exposure scan = exposure_of(ctx, exam);
  const Instruction* sent = find_instruction(exam, InstructionKind::protocol);
  const bool is_withdrawal_pending = sent && sent->is_pending() && sent->needs_person;
  if (is_withdrawal_pending) scan.may_inject = true;
  return scan;
}

void stop_if_relevant(Context& ctx, Exam& exam, HazardTopics topics) {
  if (!stops_scan(topics, exposure_of(ctx, exam))) return;
  stop_exam(ctx, exam, hazard_concern);
  announce_change(ctx, exam, {Impact::stop});
}

}  // namespace

Exposure exposure_of(const Context& ctx, const Exam& exam) {
  constexpr auto x_rays = Set<Modality>::of(Modality::cr, Modality::dx, Modality::mg);
  const Protocol* protocol = ctx.directory().protocol(exam.protocol);
  if (!protocol) return {.has_begun = has_begun(exam)};
  const bool takes_contrast = !x_rays.contains(protocol->modality);
  // Only the directory can rule out an injection. A regulator or a reader can add one in words.
  const bool is_planned = protocol->injection == Injection::unknown
                              ? takes_contrast
                              : protocol->injection == Injection::yes;
  const bool may_be_added =
      may_ask_injection(exam.instructions) ||
      (takes_contrast && find_instruction(exam, InstructionKind::more_images) != nullptr);
  return {is_planned || (may_be_added && levels::weighs_hazards(ctx.level())),
          protocol->modality == Modality::mr || exam.request.modality == Modality::mr,
          has_begun(exam)};
}

Assessment weigh_hazards(const Context& ctx, const Exam& exam, Assessment stated) {
  if (!levels::weighs_hazards(ctx.level()) || stated.impact != Impact::stop) return stated;
  const Exposure scan = exposure_of(ctx, exam);
  const HazardTopics only_shown =
      topics_with(Relevance::shown, exam.hazards.without(stated.lifted_hazards), scan);
  if (!(stated.concerns & changing_exposure).empty() && stops_scan(only_shown, {}))
    stated.concerns.add(Concern::hazard);
  const bool is_protocol_in_doubt =
      !((stated.concerns | exam.stops.all) & doubting_protocol).empty();
  const bool is_unnamed = stated.new_hazards.empty();
  if (is_protocol_in_doubt || is_unnamed ||
      stops_scan(stated.new_hazards, possible_exposure(ctx, exam)))
    return stated;
  if (stated.concerns == hazard_concern) {
    stated.impact = Impact::inform;
  } else {
    stated.concerns = stated.concerns.without(hazard_concern);
  }
  return stated;
}

void record_hazards(const Context& ctx, Exam& exam, const Assessment& assessment) {
  if (levels::weighs_hazards(ctx.level()))
    exam.hazards = exam.hazards.without(assessment.lifted_hazards) | assessment.new_hazards;
}

bool notifies_regulators(const Context& ctx, const Exam& exam, const Assessment& assessment) {
  if (!levels::weighs_hazards(ctx.level()) || assessment.new_hazards.empty()) return false;
  const Exposure scan = exposure_of(ctx, exam);
  return !has(exam.flags, ExamFlag::announced) &&
         !topics_with(Relevance::notified, assessment.new_hazards, scan).empty();
}

void reassess_for_protocol(Context& ctx, Exam& exam, Exposure before, const Checklist& given) {
  const HazardTopics unconfirmed = exam.hazards.without(affirmed_topics(given));
  stop_if_relevant(ctx, exam, topics_with(Relevance::shown, unconfirmed, before));
}

void reassess_for_more_images(Context& ctx, Exam& exam) {
  if (levels::weighs_hazards(ctx.level()))
    stop_if_relevant(ctx, exam, exam.hazards | affirmed_topics(exam.checklist));
}

void join_hazards(Context& ctx, Exam& exam, const Exam& shared, const Exam& local) {
  if (!levels::weighs_hazards(ctx.level())) return;
  exam.hazards = exam.hazards | local.hazards;
  if (stage_of(exam) >= ExamState::ready) return;
  stop_if_relevant(ctx, exam,
                   topics_with(Relevance::shown, local.hazards.without(shared.hazards),
                               exposure_of(ctx, local)));
}

}  // namespace vigie::room
