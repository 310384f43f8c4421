#include "tests/sim/stopped_people.hpp"

#include <algorithm>
#include <cstdio>

#include "tests/sim/command_storm.hpp"
#include "tests/sim/escalation_check.hpp"

namespace vigie::sim {
namespace {

/// The first hospital has a feed, and the second only the board. Most have no calendar, because the
/// task at the end of a guard would bring every exam to the duty head.
Directory directory_with_default_rules(Chance& chance) {
  Directory directory = town_directory(3);
  directory.rules = {};
  directory.establishments[1].recipients.clear();
  for (Establishment& hospital : directory.establishments) {
    hospital.protocol_ack = chance.percent(30);
    if (chance.percent(85)) hospital.calendar = {};
    if (chance.percent(70)) hospital.doors = {{1}};  // its local reports are final
  }
  return directory;
}

class StoppedPeople {
 public:
  StoppedPeople(const Options& options, std::FILE* trace)
      : chance_(options.seed),
        world_(trace),
        shared_check_(findings_, outcome_.coverage, options.hidden_wait),
        local_check_(findings_, outcome_.coverage, options.hidden_wait),
        storm_(world_, findings_, chance_, directory_with_default_rules(chance_),
               mix_at(options.level)) {
    outcome_.seed = options.seed;
    storm_.on_entry = [this](const room::State& state, const room::Effects& effects) {
      ++outcome_.operations;
      check_of(state).follow(state, effects);
    };
  }

  Outcome run() {
    run_history();
    const std::string stopped = stop_people();
    world_.note("stopped " + stopped);
    run_without_them();
    leave_overnight();
    storm_.finish();
    ++outcome_.coverage["stopped." + stopped];
    outcome_.coverage["local_rooms"] += storm_.local() != nullptr;
    outcome_.measured = "stopped=" + stopped + " local_room=" + (storm_.local() ? "yes" : "no") +
                        " entries=" + std::to_string(outcome_.operations);
    outcome_.simulated = world_.now();
    outcome_.hash = world_.hash();
    outcome_.violations = findings_.all();
    return outcome_;
  }

 private:
  using Place = CommandStorm::Place;
  static constexpr std::uint32_t hospitals = 2;

  static CommandStorm::Mix mix_at(Level level) {
    return {.hospitals = hospitals,
            .order_percent = 6,
            .urgent_percent = 70,
            .first_level = level,
            .last_level = level};
  }

  void run_history() {
    const std::int64_t steps = chance_.between(100, 700);
    const std::int64_t cut_at = chance_.between(0, steps * 3 / 2);
    if (chance_.percent(50)) storm_.take_protocols(storm_.shared());
    for (std::int64_t n = 0; n < steps && !findings_.any(); ++n) {
      pass(Millis{chance_.between(1, 2000)});
      if (n == cut_at) storm_.open_local_room();
      act();
    }
    if (storm_.local() && chance_.percent(40)) interrupt_return(*storm_.local());
    if (!renews_claims_) return;
    for (const ExamId id : storm_.shared().recent)
      storm_.send(storm_.shared(), person_regulator, Claim{id});
  }

  /// The readers sign, and the centre is cut off again before any import. The room runs no timer
  /// for a moved exam.
  void interrupt_return(Place& local) {
    for (std::uint32_t person = person_reader; person < person_reader + CommandStorm::readers;
         ++person) {
      const Exam* exam =
          local.room.state().exams().find(CommandStorm::session(local, person)->exam);
      if (exam)
        storm_.send(local, person, Sign{exam->id, exam->epoch, {chance_.draw() | 1}, "normal"});
    }
    MoveExams move;
    for (const auto& [id, slot] : local.room.state().exams().slots()) move.exams.push_back(id);
    storm_.from_node(local, move);
    local.recent.clear();
  }

  std::string stop_people() {
    const auto& sessions = storm_.shared().room.state().sessions();
    std::vector<const room::Session*> all;
    for (const auto& [id, slot] : sessions.slots()) all.push_back(&slot.record);
    const room::Session& chosen = *chance_.one_of(all);
    const auto stop_if = [&](const char* name, auto stops) {
      for (const room::Session* one : all) {
        if (stops(*one)) storm_.stop(one->person.value);
      }
      return name;
    };
    const std::uint64_t roll = chance_.below(100);
    if (roll < 20) return stop_if("person", [&](auto& one) { return one.person == chosen.person; });
    if (roll < 45) return stop_if("role", [&](auto& one) { return one.role == chosen.role; });
    if (roll < 80) return stop_if("everybody", [](auto&) { return true; });
    const auto hospital = static_cast<std::uint32_t>(chance_.below(hospitals));
    for (const auto& [first, role] : CommandStorm::hospital_staff) storm_.stop(first + hospital);
    return "hospital";
  }

  void run_without_them() {
    const FedTime end = storm_.now() + EscalationCheck::routine_bound + 5_min;
    while (storm_.now() < end && !findings_.any()) {
      pass(Millis{chance_.between(10'000, 30'000)});
      act();
    }
  }

  /// Nobody acts any more, and the room's reminders run out.
  void leave_overnight() {
    if (findings_.any()) return;
    const FedTime end = storm_.now() + EscalationCheck::unopened_p3_bound;
    while (storm_.now() <= end) tick_after(20_min);
    for (const Place* place : {&storm_.shared(), storm_.local()}) {
      if (place) check_of(place->room.state()).poll_after_pause(place->room.state(), storm_.now());
    }
  }

  void tick_after(Millis span) {
    storm_.pass(span);
    world_.step(world_.now() + span.value * ms);
    for (Place* place : {&storm_.shared(), storm_.local()}) {
      const FedTime due = place ? place->room.next_due() : FedTime{};
      if (due && due <= storm_.now()) storm_.from_node(*place, Tick{});
    }
  }

  void pass(Millis span) {
    tick_after(span);
    const FedTime now = storm_.now();
    if (now < next_poll_) return;
    next_poll_ = now + 45_s;
    for (Place* place : {&storm_.shared(), storm_.local()}) {
      if (!place) continue;
      if (renews_claims_) renew_claims(*place);
      check_of(place->room.state()).poll(place->room.state(), now);
    }
  }

  /// As a screen does that was left open on a request.
  void renew_claims(Place& place) {
    std::vector<ExamId> claimed;
    for (const auto& [id, slot] : place.room.state().exams().slots()) {
      if (slot.record.state == ExamState::in_regulation) claimed.push_back(id);
    }
    for (const ExamId id : claimed) {
      if (const room::Session* regulator = CommandStorm::session(place, person_regulator))
        storm_.from_session(place, *regulator, Claim{id});
    }
  }

  void act() {
    if (chance_.percent(75)) return storm_.step();
    Place& place = storm_.some_place();
    std::vector<const Exam*> open;
    for (const auto& [id, slot] : place.room.state().exams().slots()) {
      if (vigie::is_open(slot.record)) open.push_back(&slot.record);
    }
    if (open.empty()) return;
    const Exam& exam = *chance_.one_of(open);
    const ExamId id = exam.id;
    if (chance_.percent(15)) return CommandStorm::watch(place, id);
    take_detour(place, exam);
    // Otherwise the call's own page would cover most of these steps.
    if (chance_.percent(70)) storm_.send(place, person_regulator, RecordCall{id, "scanner"});
  }

  /// Into the states that random commands seldom reach.
  void take_detour(Place& place, const Exam& exam) {
    const ExamId id = exam.id;
    const std::uint64_t roll = chance_.below(100);
    if (exam.state == ExamState::reading) {
      const Preliminary first{id, exam.epoch, {chance_.draw() | 1}, "first look"};
      storm_.send(place, exam.reader.value,
                  roll < 60 ? Command(first) : WantImages{id, exam.epoch, "angiogram"});
    } else if (roll >= 96) {
      storm_.send(place, person_regulator, Hold{id, "later"});
    } else if (roll >= 30) {
      return;
    } else if (exam.state == ExamState::requested) {
      storm_.send(place, person_regulator, Claim{id});
    } else if (exam.state == ExamState::in_regulation) {
      storm_.send(place, person_regulator, AskInfo{id, "creatinine?"});
    } else if (exam.state == ExamState::protocolled) {
      storm_.send(place, person_technologist + CommandStorm::hospital_of(exam),
                  AcquisitionStarted{{id, {}}});
    }
  }

  EscalationCheck& check_of(const room::State& state) {
    return state.local_room() ? local_check_ : shared_check_;
  }

  Chance chance_;
  World world_;
  Findings findings_{world_};
  Outcome outcome_;
  EscalationCheck shared_check_, local_check_;
  CommandStorm storm_;
  const bool renews_claims_ = chance_.percent(30);
  FedTime next_poll_;
};

}  // namespace

Outcome run_with_stopped_people(const Options& options) {
  std::FILE* trace = options.trace.empty() ? nullptr : std::fopen(options.trace.c_str(), "w");
  Outcome outcome = StoppedPeople(options, trace).run();
  if (trace) std::fclose(trace);
  return outcome;
}

}  // namespace vigie::sim
