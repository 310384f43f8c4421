#include "actors/host/alone/arrived_studies.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "actors/core/room/imaging.hpp"

namespace vigie::actors {
namespace {

bool awaits_images_uncopied(const Exam& exam, const room::State& local) {
  return is_open(exam) && !exam.parent && stage_of(exam) < ExamState::ready &&
         !local.order_of(room::order_hash(exam.request.key));
}

/// Those that have the study's number; failing that, those of its patient, to which the room would
/// offer it.
void add_exams_of_study(const room::Unmatched& record, const room::State& shared,
                        const room::State& local, std::set<ExamId>& exams) {
  const Study& study = record.study;
  std::vector<ExamId> ids = shared.exams_numbered(record.hospital, study.accession, study.uid);
  const bool is_numbered = !ids.empty();
  if (!is_numbered && study.patient) ids = shared.exams_of(study.patient);
  for (const ExamId id : ids) {
    const Exam* exam = shared.exams().find(id);
    if (!exam || exam->request.establishment != record.hospital) continue;
    if (!is_numbered && has(exam->flags, ExamFlag::announced)) continue;
    if (awaits_images_uncopied(*exam, local)) exams.insert(id);
  }
}

}  // namespace

std::vector<ExamId> ArrivedStudies::take_exams(const room::State& shared, const room::State& local,
                                               LogIndex applied) {
  if (std::exchange(searched_, applied) == applied) return {};
  std::set<ExamId> found;
  for (const auto& [key, slot] : local.unmatched().slots()) {
    const room::Unmatched& record = slot.record;
    const bool has_no_exam =
        record.status == room::UnmatchedStatus::unrequested || room::is_candidate(record);
    if (has_no_exam) add_exams_of_study(record, shared, local, found);
  }
  std::vector<ExamId> fresh;
  std::ranges::set_difference(found, uncopied_, std::back_inserter(fresh));
  uncopied_ = std::move(found);
  return fresh;
}

}  // namespace vigie::actors
