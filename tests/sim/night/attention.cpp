#include "tests/sim/night/attention.hpp"

#include <algorithm>
#include <vector>

#include "actors/core/views/exam_view.hpp"
#include "actors/core/views/waits.hpp"

namespace vigie::night {
namespace {

using presentation::Alert;

bool is_alerted(const replies::ExamRow& row, const replies::WaitRow& wait, Role role) {
  const Alert alert = presentation::wait_alert(row, wait, role);
  if (role == Role::duty_head) return alert >= Alert::chime;
  // A reader's VitalHabit decides about a P0's target.
  if (role == Role::reader && row.urgency == Urgency::p0 && wait.wait == "report") return false;
  return alert >= Alert::notice && wait.wait != "regulator";  // that is their ordinary queue
}

/// The regulators know their own delays, and phone the hospital about any other.
bool needs_call(const std::string& wait) {
  return wait != "protocol" && wait != "hold" && wait != "message";
}

std::string cause_of(Urgency urgency, const std::string& what) {
  return std::string(name_of(urgency)) + " " + what;
}

}  // namespace

replies::ExamRow Attention::row() const {
  return views::exam_row({room_.state(), room_.state().directory(), room_.now()}, exam());
}

void Attention::take(const Event& event, Alert for_duty_head) {
  if (for_duty_head >= Alert::chime) {
    count_sound(cause_of(event.urgency, "event " + std::string(name_of(event.kind))));
    alert(Role::duty_head);
  }
  if (watches_.insert(room_.now()).second) room_.at(room_.now(), [this] { watch(); });
}

/// Runs at each change of stage, so it also counts what would fall between two polls of a screen.
void Attention::watch() {
  watches_.erase(room_.now());
  if (!room_.state().exams().find(id_)) return;
  bool is_due = false;
  FedTime next_stage;
  for (const views::Wait& wait : views::waits_of(exam(), room_.state().directory().rules)) {
    is_due |= wait.due_at <= room_.now();
    for (const FedTime stage : {wait.due_at, wait.duty_head_at, wait.pager_at}) {
      if (stage > room_.now() && (!next_stage || stage < next_stage)) next_stage = stage;
    }
  }
  if (next_stage && watches_.insert(next_stage).second) room_.at(next_stage, [this] { watch(); });
  if (!is_due) return;
  const replies::ExamRow shown = row();
  count(shown);
  for (const replies::WaitRow& wait : shown.waits) {
    for (const Role role : {Role::regulator, Role::reader, Role::duty_head}) {
      if (is_alerted(shown, wait, role)) alert(role);
    }
  }
}

void Attention::count(const replies::ExamRow& shown) {
  for (const replies::WaitRow& wait : shown.waits) {
    const std::string cause = cause_of(shown.urgency, wait.wait);
    if (wait.stage == replies::WaitStage::pager) counts_.add(Counted::pages, cause, cohort_, id_);
    if (is_alerted(shown, wait, Role::duty_head)) count_sound(cause);
    if (is_alerted(shown, wait, Role::regulator))
      counts_.add(Counted::questions, wait.wait, cohort_, id_, {wait.due_at.value});
  }
}

void Attention::count_sound(const std::string& cause) {
  counts_.add(Counted::duty_head, cause, cohort_, id_);
  if (cause != "p0 report") counts_.add(Counted::duty_head_other, {}, cohort_, id_);
}

void Attention::alert(Role role) {
  if (!reacting_.insert(role).second) return;
  room_.at(room_.now() + draw_delay(random_, assumed::reaction), [this, role] { react(role); });
}

/// One call covers all that the role is shown when it begins.
void Attention::react(Role role) {
  if (role == Role::duty_head) direct();
  const replies::ExamRow shown = row();
  std::vector<std::string> waits;
  for (const replies::WaitRow& wait : shown.waits) {
    // Deferring an exam that no person has would only hide a shortage of staff.
    const bool is_queued = wait.wait == "reader" || wait.wait == "regulator";
    if (is_alerted(shown, wait, role) && !is_queued) waits.push_back(wait.wait);
  }
  const auto subject = std::ranges::find_if(waits, needs_call);
  const bool calls = role != Role::reader && subject != waits.end();
  if (calls && role == Role::regulator)
    counts_.add(Counted::calls, *subject, cohort_, id_, room_.now());
  const std::uint32_t through = before_first_instruction + exam().instructions_issued;
  room_.at(room_.now() + (calls ? draw_delay(random_, assumed::call) : 0_ms),
           [this, role, waits, through] {
             for (const std::string& wait : waits) settle(role, wait, through);
             reacting_.erase(role);
             watch();
           });
}

void Attention::settle(Role role, const std::string& wait, std::uint32_t through) {
  const auto waits = views::waits_of(exam(), room_.state().directory().rules);
  const auto found = std::ranges::find(waits, wait, &views::Wait::name);
  if (found == waits.end() || found->due_at > room_.now()) return;
  const PersonId person = role == Role::reader      ? exam().reader
                          : role == Role::regulator ? StaffedRoom::regulator
                                                    : StaffedRoom::duty_head;
  switch (found->kind) {
    case views::WaitKind::instruction:
    case views::WaitKind::call_technologist:
      room_.send(person, RecordCall{id_, "technologist", through});
      break;
    case views::WaitKind::critical_result:
    case views::WaitKind::call_hospital:
      room_.send(person, TellResult{id_, "doctor", "result"});
      break;
    case views::WaitKind::find_patient:
      room_.send(person, CloseTask{id_, TaskKind::find_patient, "on the way"});
      break;
    default:
      defer(person, wait);
  }
}

void Attention::defer(PersonId person, const std::string& wait) {
  const auto is_repeat = [&](const Deferral& one) { return one.wait == wait && one.by == person; };
  if (person == exam().reader && std::ranges::any_of(exam().deferrals, is_repeat)) return;
  const Urgency urgency = exam().urgency;
  if (person == exam().reader)
    counts_.add(Counted::reader_actions, cause_of(urgency, "deferral"), cohort_, id_, room_.now());
  room_.send(person, DeferWait{id_, wait, assumed::deferral_minutes[urgency], "under way"});
}

/// Gives a waiting P0 to a reader who can set their exam aside.
void Attention::direct() {
  const auto is_waiting = [this] {
    return exam().urgency == Urgency::p0 && exam().state == ExamState::ready;
  };
  const auto can_set_aside = [this](const room::Session& reader) {
    const Exam* current = room_.state().exams().find(reader.exam);
    return current && current->urgency > Urgency::p1 && !reader.suspended &&
           reader.mode == ReaderMode::free;
  };
  if (!is_waiting()) return;
  for (const auto& [id, slot] : room_.state().sessions().slots()) {
    if (!can_set_aside(slot.record)) continue;
    const PersonId person = slot.record.person;
    room_.send(StaffedRoom::duty_head, Direct{id_, person, "vital"});
    return room_.at(room_.now() + draw_delay(random_, assumed::reaction), [=, this] {
      const room::Session& reader = *room_.state().session_of(person, Role::reader);
      if (is_waiting() && can_set_aside(reader))
        room_.send(person, Suspend{reader.exam, room_.state().exams().find(reader.exam)->epoch});
    });
  }
}

}  // namespace vigie::night
