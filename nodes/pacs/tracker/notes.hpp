// Turns what a PACS holds into NoteStudy commands. The room finds each study's exam.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "messages/types/imaging_command.hpp"
#include "messages/types/node/pacs_policy.hpp"
#include "nodes/pacs/tracker/rows.hpp"
#include "nodes/pacs/tracker/worklist.hpp"

namespace vigie::imaging {

/// The position in Policy::hospitals; nothing if no hospital fits, or more than one.
std::optional<std::size_t> hospital_of(const Policy& policy, const StudyRow& row);

/// The sender fills in the command's `establishment` and `patient` from the directory.
struct StudyNote {
  std::size_t hospital = 0;  ///< position in Policy::hospitals
  std::string patient_number;
  NoteStudy command;
};

/// The rows of one UID that count for `hospital`: none unless one is that hospital's. Its own come
/// first, in an order that is the same at every gateway.
std::vector<StudyRow> rows_for(const Policy& policy, std::size_t hospital, const std::string& uid,
                               const std::vector<StudyRow>& found);

/// Without state and count. @param rows From rows_for(), not empty.
StudyNote describe_study(std::size_t hospital, const std::vector<StudyRow>& rows);

/// The newest limits::priors_count studies in `found` that have the hospital, patient number and
/// birth date of `current` and are older, except those that the exam has already.
std::vector<StudyNote> priors_of(const Policy& policy, std::size_t hospital, const WantedExam& exam,
                                 const StudyRow& current, std::vector<StudyRow> found);

}  // namespace vigie::imaging
