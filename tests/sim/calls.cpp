// What the simulated staff do about instructions to a hospital (T57) and long waits (T58). They
// look at their centre's room, which may be behind.
#include <algorithm>

#include "tests/sim/town.hpp"

namespace vigie::sim {

void attend_to_calls(Town& town, Chance& chance, Caller& caller, EstablishmentId hospital) {
  const actors::Host* host = town.centre(caller.door()).host();
  if (!host || host->room().level() < Level{12} || caller.session().wish().role == Role::site_lead)
    return;
  std::vector<const Exam*> waiting;
  for (const auto& [id, slot] : host->room().state().exams().slots()) {
    const Exam& exam = slot.record;
    const bool is_theirs =
        hospital ? exam.request.establishment == hospital &&
                       std::ranges::any_of(exam.to_hospital, &Instruction::is_pending)
                 : std::ranges::count(exam.tasks, TaskKind::call_technologist, &Task::kind) > 0;
    if (is_theirs) waiting.push_back(&exam);
  }
  if (waiting.empty()) return;
  const Exam& exam = *chance.one_of(waiting);
  const std::uint32_t shown =
      exam.to_hospital.empty() ? before_first_instruction : exam.to_hospital.back().number;
  if (hospital) return caller.send(AckInstructions{{exam.id, {}}, shown, chance.percent(50)});
  if (chance.percent(60)) return caller.send(RecordCall{exam.id, "scanner", shown});
  caller.send(DeferWait{exam.id, std::string(name_of(chance.one_of(exam.tasks).kind)), 1, "busy"});
}

}  // namespace vigie::sim
