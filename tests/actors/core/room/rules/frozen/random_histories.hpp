// Random histories (history.hpp). Between them they send every command that their level knows.
#pragma once

#include "actors/core/room/idle.hpp"
#include "tests/actors/core/room/rules/frozen/exam_steps.hpp"
#include "tests/actors/core/room/rules/frozen/federation_steps.hpp"
#include "tests/actors/core/room/rules/frozen/level_12_steps.hpp"
#include "tests/actors/core/room/rules/frozen/local_steps.hpp"

namespace vigie::room::test::frozen {

enum class Subject {
  work,
  steering,
  change,
  imaging,
  delivery,
  orders,
  archive,
  sessions,
  administration
};

inline void disturb(History& h, const Exam& e, Subject subject) {
  switch (subject) {
    case Subject::work:
      return stage_of(e) < ExamState::ready || h.one_in(8) ? regulate_or_scan(h, e)
                                                           : write_report(h, e);
    case Subject::steering:
      return steer_exam(h, e);
    case Subject::change:
      return change_order(h, e);
    case Subject::imaging:
      return report_imaging(h, e, {});
    case Subject::delivery:
      return e.deliveries.empty() || h.one_in(2) ? report_feed(h, e) : answer_delivery(h, e);
    case Subject::orders:
      return h.one_in(2) ? submit_order(h, e) : link_order(h, e, {});
    case Subject::archive:
      return revisit_closed_exam(h);
    case Subject::sessions:
      return change_session(h);
    case Subject::administration:
      return h.one_of({organise_duty, change_keys, change_directory})(h);
  }
}

inline void pass_time(History& h) {
  h.now = h.now + 1_s;
  if (!h.one_in(25)) return;
  h.now =
      h.now + (h.one_in(10) ? h.one_of({2_h, 13_h, 24_h * 8}) : h.one_of({40_s, 4_min, 21_min}));
  h.send(a_node, Tick{h.one_in(4)});
}

/// A split or reviewed reading needs many steps, spread over the exam and all its children.
inline void follow_family(History& h, ExamId id) {
  for (std::uint32_t left = 20 + h.below(40); left > 0; --left) {
    pass_time(h);
    const Exam* found = h.state().exams().find(id);
    if (found && !found->children.empty() && !h.one_in(3))
      found = h.state().exams().find(h.item_of(found->children));
    if (!found || (found->id == id && is_ended_unread(found->state))) return;
    const auto step = h.one_in(4)
                          ? h.one_of({take_level_12_step, settle_result, write_report, steer_exam})
                          : read_together;
    step(h, Exam(*found));
  }
}

/// Several steps with one exam and its children. Staying with one exam and one subject reaches
/// deeper states than uniform choices do.
inline void follow_exam(History& h, ExamId id, Subject favourite) {
  if (h.level >= Level{12} && h.one_in(6)) return follow_family(h, id);
  for (std::uint32_t left = 4 + h.below(20); left > 0; --left) {
    pass_time(h);
    const Exam* found = h.state().exams().find(id);
    if (found && !found->children.empty() && h.one_in(3))
      found = h.state().exams().find(found->children.back());
    if (!found) return;
    const Exam exam = *found;
    if (h.below(5) < 2) {
      advance_exam(h, exam);
    } else if (h.level >= Level{12} && h.one_in(4)) {
      take_level_12_step(h, exam);
    } else {
      disturb(h, exam, h.one_of({favourite, Subject::work, h.up_to(Subject::administration)}));
    }
    if (is_ended_unread(exam.state) && h.one_in(2)) return;
  }
}

inline ExamId choose_exam(History& h) {
  const bool is_new = h.state().exams().size() == 0 || h.one_in(3);
  if (is_new) submit_order(h, {});
  const std::vector<ExamId> ids = exam_ids(h.state());
  return is_new && !ids.empty() ? ids.back() : h.item_of(ids);
}

/// The local room works on a copy of that shared exam, or on an exam of its own.
inline void work_alone(History& h, ExamId shared, Subject favourite) {
  if (!h.local) open_local_room(h);
  copy_exam(h, shared);
  h.is_local = true;
  follow_exam(h, choose_exam(h), favourite);
  h.is_local = false;
}

inline void found_federation(History& h) {
  const Bits128 patient_secret{0, h.one_in(8) ? 7u : 0u};
  h.send(a_node, ApplyDirectory{varied(h, directory()), false, patient_secret});
  VIGIE_ASSERT(h.shared.level() == Level{10});
  h.send(p_head, TakeDuty{});
}

/// The rules ask whether an exam is idle only in rare cases, so the verdicts themselves are hashed.
inline void judge_idle_exams(History& h) {
  h.state().briefs().each([&](const ExamBrief& brief) {
    for (const Millis later : {0_ms, 24_h * 6, 24_h * 7})
      h.hash += static_cast<std::uint64_t>(idle_since(h.state(), brief, h.now + later).value);
  });
}

/// Some histories begin at level 10, because raising the level is a rule too.
inline std::uint64_t random_history(Level level, std::uint64_t seed) {
  History h(level, seed);
  found_federation(h);
  const Subject favourite = h.up_to(Subject::administration);
  const bool works_alone = h.one_in(3);
  const int upgrade_round = h.one_in(8) ? 8 : 0;
  for (int round = 0; round < 16; ++round) {
    if (round == upgrade_round) {
      if (level >= Level{12} && round > 0) h.now = h.now + h.one_of({0_ms, 23_h, 24_h});
      h.send(a_node, SetLevel{level});
      h.send(a_node, any_links(h));
    }
    const ExamId id = choose_exam(h);
    if (works_alone && round > 1) work_alone(h, id, favourite);
    follow_exam(h, id, favourite);
    if (h.local) return_exam(h, h.item_of(exam_ids(h.local->state())));
  }
  if (level >= Level{12}) judge_idle_exams(h);
  return h.hash;
}

}  // namespace vigie::room::test::frozen
