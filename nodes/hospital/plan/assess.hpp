// Assesses a change of an exam, whichever message, form or link brings it. It finds the
// differences; the table in messages/clinical says how much each matters.
#pragma once

#include "messages/types/assessment.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/exam.hpp"

namespace vigie::hospital {

/// Never Impact::unassessed.
/// @param newer The request that is to replace the exam's, already merged with it.
Assessment assess(const Exam& exam, const Request& newer, const Directory& directory);

/// Of a new order: its hazards, with a stop for those that bear on its standing protocol, and what
/// was set aside.
Assessment assess_new(const Request& request, const Directory& directory);

}  // namespace vigie::hospital
