// The commands and fields that level 12 adds to a frozen history (history.hpp).
#pragma once

#include "actors/core/room/rules/shared_readings.hpp"
#include "tests/actors/core/room/rules/frozen/exam_steps.hpp"

namespace vigie::room::test::frozen {

/// Current, outdated or not stated.
inline LogIndex shown_result(History& h, const Exam& e) {
  return h.one_of({h.state().scalars().index, h.item_of(e.timeline).index, LogIndex{}});
}

inline std::string any_instructions(History& h) {
  return h.one_of({"", "prone", "sans injection", "avec injection", "injecter sans attendre", "IV-",
                   "à blanc", "pas de sonde, injecter"});
}

inline void instruct_hospital(History& h, const Exam& e) {
  const PersonId reader = likely_reader(h, e), staff = h.one_of({p_regulator, p_head, reader});
  const std::uint32_t through = h.one_of({0u, 1u, h.item_of(e.to_hospital).number, 99u});
  h.send_one_of(
      {{h.one_of({p_requester, p_technologist}), AckInstructions{{e.id, {}}, through, h.one_in(2)}},
       {staff, RecordCall{e.id, h.any_reason(), through}},
       {staff, DeferWait{e.id, h.one_of({"scan", "scan", "reading", ""}),
                         h.one_of({0u, 30u, 30u, 31u, 60u, 61u, 240u, 241u, 1440u, 1441u}),
                         h.any_reason()}},
       {p_regulator, ReviseProtocol{e.id, any_protocol(h, e), "reason", any_instructions(h),
                                    shown_revision(h, e), any_checklist(h)}},
       is_in_hand(e.state) ? Step{reader, WantImages{e.id, e.epoch, "late phase"}}
                           : Step{a_node, AcquisitionStarted{{e.id, {}}}}});
}

inline void report_hazard(History& h, const Exam& e) {
  Amend change{e.request, h.numbered("M", 99), false, 0, any_assessment(h)};
  Assessment& stated = change.assessment;
  if (!h.one_in(4)) stated = {Impact::stop, Concerns::of(Concern::hazard)};
  stated.new_hazards = HazardTopics::of(h.up_to(HazardTopic::critical_analyte));
  if (h.one_in(4)) stated.lifted_hazards = e.hazards;
  stated.sets_vital_cue = h.one_in(3);
  stated.vital_cue = h.up_to(VitalCue::procedure);
  change.request.sealed += h.numbered("hazard=", 99) + '\n';
  h.send(a_node, change);
}

inline void settle_result(History& h, const Exam& e) {
  const PersonId sender = h.one_of({p_head, p_regulator, likely_reader(h, e)});
  const LogIndex seen = shown_result(h, e);
  const TaskKind task = h.one_in(4) ? TaskKind::critical_result : h.item_of(e.tasks).kind;
  h.send_one_of(
      {{sender, TellResult{e.id, "ward", "told", seen}},
       {p_requester, AckCritical{{e.id, {}}, seen}},
       {sender, CloseTask{e.id, task, "reason", shown_revision(h, e), h.one_in(8), seen}}});
}

/// A text that may edit the current one, which for a split exam has headings.
inline Sign any_shared_signature(History& h, const Exam& e) {
  const std::optional<Report> draft = draft_to_countersign(h.state(), e);
  Sign sign = any_signature(h, e);
  if (h.one_in(3)) {
    sign.text = draft ? draft->text : h.item_of(e.reports).text;
    sign.text += h.one_of({"", " Edited."});
  }
  if (h.one_in(8)) sign.critical = "AVC";
  sign.seen = shown_result(h, e);
  if (draft && !h.one_in(3)) sign.countersigns = draft->index;
  if (h.one_in(16)) sign.countersigns = LogIndex{1};
  return sign;
}

inline void read_together(History& h, const Exam& e) {
  using enum Purpose;
  if (is_open(e) && !is_in_hand(e.state)) return h.send_one_of({next_step(h, e)});
  const PersonId reader = likely_reader(h, e);
  const Sign sign = any_shared_signature(h, e);
  const ReviseReport revise{
      e.id,          sign.report,   h.one_of({ReportKind::addendum, ReportKind::correction}),
      sign.text,     sign.critical, h.one_in(4),
      sign.revision, sign.seen};
  const AskRead ask{e.id,      is_open(e) ? h.one_of({region, region, opinion}) : second_opinion,
                    {},        h.one_of({Region::head, Region::neck, Region::spine}),
                    {},        h.one_in(2),
                    "question"};
  if (!e.parent && h.one_in(2 + 3 * e.children.size()))
    return h.send_one_of({{is_open(e) ? reader : h.one_of({p_requester, p_head}), ask}});
  if (is_open(e) || h.one_in(4)) return h.send_one_of({{reader, sign}});
  h.send_one_of({{reader, revise}, {reader, revise}, {a_node, FileReport{reader, h.now, revise}}});
}

inline void take_level_12_step(History& h, const Exam& e) {
  h.one_of({instruct_hospital, instruct_hospital, is_open(e) ? report_hazard : settle_result,
            stage_of(e) < ExamState::ready ? report_hazard : settle_result})(h, e);
}

}  // namespace vigie::room::test::frozen
