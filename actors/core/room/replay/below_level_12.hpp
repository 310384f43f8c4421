// The long rules that only levels below 12 use, and the migration of records when the level rises.
//
// No node serves at those levels, but stored logs replay under them: **never change their
// results**. Short differences between levels are in the rules themselves (rules/levels.hpp).
#pragma once

#include <string_view>

#include "actors/core/room/rules/context.hpp"

namespace vigie::room::replay {

// patient_comparisons.cpp

/// Both payloads have a complete birth date, and it is the same.
bool is_same_birth_date(std::string_view one, std::string_view other);
/// The study's patient number is one of the exam's, and the birth dates do not differ. A number
/// that is not the exam's main one counts only with the same birth date.
bool is_patient_of(std::string_view exam_payload, std::string_view study_payload);

// memo_eviction.cpp

/// Evicts the memos that exceed the limits now that `written` is stored.
void evict_memos(Context& ctx, const MemoKey& written);

// level_rises.cpp

/// Updates the records for each rule that begins above `before`, up to the room's new level.
void migrate_records(Context& ctx, Level before);

}  // namespace vigie::room::replay
