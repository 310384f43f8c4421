// The rules about texts that only levels up to 12 use, and the migration of their records.
//
// Those levels did not store what a text was written for, so each rule inferred it from the exam's
// timeline or notes. Stored logs replay under them: **never change their results**. Today's rules
// are in rules/bases.hpp and rules/recalls.hpp.
#pragma once

#include <optional>

#include "actors/core/room/rules/context.hpp"

namespace vigie::room {
struct Arrival;
}

namespace vigie::room::replay {

// order_comparisons.cpp

/// The changes since `revision` that bear on a report, as Why::request_changed; nothing for 0.
std::optional<Reason> changes_since(Level level, const Exam& exam, std::uint32_t revision);
/// The order has changed since the late text's author took the exam, and they did not confirm it.
bool may_be_outdated(Level level, const Exam& exam, const Report& text);
/// The order changed after `report`, or before it and nobody had acknowledged that.
bool misses_change(const Exam& exam, const Report& report);
bool has_order_changed_since(const Exam& exam, const Report& text);
/// The order or the images have changed since the exam's reader submitted their text.
bool has_news_since_submission(const Exam& exam);
/// The region's heading needs a warning. False for a text with a basis.
bool is_outdated_region(const State& state, const Exam& exam, const RegionText& region);
/// The two name another patient, side, procedure or modality.
bool is_other_exam(const State& state, const Exam& exam, const Exam& local);
/// The two agree in all that the exam's stops are about.
bool has_same_values(const Exam& exam, const Exam& local);

// reviews.cpp

/// For a supervised reader's text: no review has covered it, whatever that review says.
bool lacks_review(const State& state, const Exam& exam, const Report& report);

// deliveries.cpp

/// If the patient is in doubt, notes that the report must be sent again later. False from level 13.
bool postpones_resend(Context& ctx, Exam& exam);
/// A task has closed: carries out a resend that waited for a decision about the patient.
void resume_resend(Context& ctx, Exam& exam);
/// The same at the rise, after which the report's basis decides whether it goes out.
void end_postponement(Context& ctx, const Exam& exam);
bool was_resent_in(const Exam& exam, LogIndex entry);
bool was_result_phoned(const Exam& exam);
LocalSending local_sending_of(const Exam& exam, const Report& report);

// imports.cpp

/// Makes each new report the exam's next version, or else a late report.
void merge_local_reports(Context& ctx, Exam& exam, const Arrival& arrival);

// migration.cpp

/// A text without a basis must not go out for the exam as it is now.
bool is_outdated(const Exam& exam, const Report& report);
/// Gives a basis to each text that has none. A text that was held or outdated stays so.
void infer_bases(Exam& exam);
/// For a copy in a local room that is below level 13, and would not keep them up to date.
void drop_bases(Exam& exam);
/// `local` comes from such a room, whose own comparison finds the two orders the same.
bool is_same_order_at_level_12(const State& state, const Exam& shared, const Exam& local);
void rise_to_level_13(Context& ctx);

}  // namespace vigie::room::replay
