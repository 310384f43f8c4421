// Users who send any command about an exam in any state, as a faulty program may. Their revisions
// and epochs are current or stale, and their texts and report ids new or repeated.
#pragma once

#include "actors/core/room/state/state.hpp"
#include "tests/sim/chance.hpp"

namespace vigie::sim {

/// A command of the sender's role, whatever the exam's state.
Command any_command(Chance& chance, const room::State& state, const room::Session& sender,
                    const Exam& exam);
/// What takes this reader's exam, or the report that they signed, a step further.
Command next_reading_step(Chance& chance, const room::State& state, const room::Session& reader,
                          const Exam& exam);

/// Fills in what the reader's screen showed, which is sometimes stale. Half of the reviews become
/// countersignatures.
void add_shown_readings(Chance& chance, const room::State& state, Sign& sign);
/// The same each time, as a review requires, and unlike that of any other reader or exam.
std::string usual_text(PersonId reader, ExamId exam);

/// One person in four has a program that omits every optional argument.
Command as_sent_by(PersonId sender, Command command);

/// The exam has a change that is not acknowledged or reviewed, or a text that it has outdated.
bool awaits_answer_to_change(const Exam& exam);
/// An acknowledgement or a confirmation; from a reader also a correction or a withdrawal.
Command answer_to_change(Chance& chance, Role sender, const Exam& exam);

}  // namespace vigie::sim
