// Compares the order that an exam has in a local room with the one in the shared room.
#pragma once

#include "actors/core/room/rules/bases.hpp"

namespace vigie::room {

/// Two rooms have an exam under one order number. They are one order if they name the same patient,
/// or did before the hospital moved the order in either room.
bool is_same_patients_order(const State& state, const Exam& local, const Exam& shared);
/// The exam has another patient, side or procedure than `local`, its record in a local room.
bool differs_from_local(const State& state, const Exam& exam, const Exam& local);
/// In what it differs. From level 13 on.
Concerns differences_from_local(const State& state, const Exam& exam, const Exam& local);
/// Each room names a patient or a procedure by the first value that it saw. Where the two rooms'
/// orders agree, this gives the texts of `arriving` the names that the shared room uses.
/// @param arriving `local` itself, or one of its child exams.
void translate_bases(const State& state, Exam& arriving, const Exam& local, const Exam& shared);

}  // namespace vigie::room
