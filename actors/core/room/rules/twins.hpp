// Twins are two exams, under two order keys, that may be one examination (level 10). Unless a
// person is told, the patient is scanned twice or the hospital gets two final reports.
//
// A phoned exam and its written order are always looked for. Around a cut a hospital tries every
// way that it has, so the calls and forms that repeat an order count too, and so do two orders that
// entered different rooms through different centres.
//
// The room compares numbers, modality, region and side. The entry node can also read names and
// wordings, and its verdicts (Submit::twins, ImportExams::twins) replace the room's.
#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <vector>

#include "actors/core/room/state/state.hpp"

namespace vigie::room {

struct Context;

struct TwinCandidate {
  ExamId exam;
  Likeness likeness = Likeness::none;
  std::string sealed = {};  ///< its patient payload; empty: the room no longer has it
};
/// The exams of `state`, closed ones too, with which a new exam must be compared. It may be of
/// another room (LocalFacts::room). Cost: then, or if it is entered by hand, linear in the exams.
std::vector<TwinCandidate> twin_candidates(const State& state, const Exam& exam);
/// All the likeliest of them, after the verdicts of `stated` that have this position.
std::vector<TwinCandidate> twins_of(const State& state, const Exam& exam,
                                    std::span<const Twin> stated = {}, std::size_t position = 0);
inline bool has_twin(const State& shared, const Exam& local) {
  return !twins_of(shared, local).empty();
}

/// Opens phoned_before on the exam that is not reported yet, or local_conflict if both are.
/// @return True if they are almost certainly the same.
bool report_twins(Context& ctx, Exam& exam, const std::vector<TwinCandidate>& twins);
/// It has the task phoned_before, and for more than a resemblance.
bool has_likely_twin(const Exam& exam);
/// The numbers of the exams for which it has the task phoned_before.
std::vector<std::string> suspected_twins(const Exam& exam);
/// Keeps what a comparison needs of a reported exam, if its twin may come after it has closed.
void remember_for_twins(Context& ctx, const Exam& exam);
/// The exam has its written order now, so no other exam is suspected of being that.
void forget_twins(Context& ctx, const Exam& exam);
/// Compares the calls and forms that may have arrived between the cut and its detection.
void note_start_of_cut(Context& ctx);
void note_end_of_cut(Context& ctx);

}  // namespace vigie::room
