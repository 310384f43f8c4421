// How Marseille works alone in a frozen history (history.hpp), and hands its exams back.
#pragma once

#include "actors/core/room/rules/local_room.hpp"
#include "tests/actors/core/room/rules/frozen/history.hpp"

namespace vigie::room::test::frozen {

inline std::vector<ExamId> exam_ids(const State& state) {
  std::vector<ExamId> ids;
  state.briefs().each([&](const ExamBrief& brief) { ids.push_back(brief.id); });
  std::ranges::sort(ids);
  return ids;
}

inline void send_to_local(History& h, PersonId sender, Command command) {
  h.is_local = true;
  h.send(sender, std::move(command));
  h.is_local = false;
}

inline void open_local_room(History& h) {
  h.send(a_node, SiteContact{marseille, {1}, false});
  h.local.emplace();
  const auto id = static_cast<std::uint64_t>(h.now.value);
  send_to_local(h, a_node, local_founding(h.shared.state(), marseille, id));
}

inline void copy_exam(History& h, ExamId id) {
  const std::string record = record_for_local(h.shared.state(), id);
  const bool is_by_node = h.one_in(4);
  send_to_local(h, is_by_node ? a_node : p_regulator,
                ReadHere{id, is_by_node ? "" : "reason", record});
}

/// The return may be interrupted, so that the exam is taken back or imported twice.
inline void return_exam(History& h, ExamId id) {
  const State& local = h.local->state();
  if (h.one_in(4)) h.send(a_node, claim_command(claims_of(local)));
  send_to_local(h, a_node, MoveExams{{id}});
  const Exam* exam = local.exams().find(id);
  if (!exam || return_step(local, *exam) != ReturnStep::import) return;
  const ExportedExam exported = export_exam(local, id);
  h.send(a_node, ImportExams{{exported.record}});
  if (h.one_in(4)) {
    const PersonId sender = h.one_of({a_node, p_regulator});
    return send_to_local(h, sender, ReadHere{id, h.one_of({"", "reason"})});
  }
  send_to_local(h, a_node, RemoveExams{{{id, exported.hash}}});
}

}  // namespace vigie::room::test::frozen
