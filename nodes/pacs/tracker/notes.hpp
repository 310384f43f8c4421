// Turns what a PACS holds into NoteStudy commands. The room finds each study's exam.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "messages/types/ids.hpp"
#include "messages/types/imaging_command.hpp"
#include "messages/types/node/pacs_policy.hpp"
#include "messages/types/study.hpp"
#include "nodes/pacs/tracker/source.hpp"

namespace vigie::imaging {

// What the waiting room wants from a PACS, and what it has recorded, for one hospital.

struct WantedExam {
  ExamId id;
  bool is_open = true;      ///< it has no report yet
  bool is_hurried = false;  ///< a p0, or the hospital has reported it as done
  std::vector<std::string> accessions;
  std::vector<std::string> studies;  ///< named by its order, or linked
  std::vector<std::string> linked;
  std::vector<std::string> priors;
  Modality modality{};
};

struct Record {
  StudyState state = StudyState::none;  ///< none: the room has no record
  std::uint32_t images = 0;
  bool is_finished = false;  ///< its exam is closed, or a regulator has dismissed it
};

struct Worklist {
  /// False until the directory lists the hospital with `images_from_pacs`. Nothing is reported.
  bool is_enabled = false;
  std::vector<WantedExam> exams;
  std::map<std::string, Record> records;  ///< by study UID
};

/// The position in Policy::hospitals; nothing if no hospital fits, or more than one.
std::optional<std::size_t> hospital_of(const Policy& policy, const StudyRow& row);

/// The row has no InstitutionName, and its hospital depends on one.
bool lacks_institution(const Policy& policy, const StudyRow& row);

/// The InstitutionName of a study's series, for its row. One that fits a hospital is preferred,
/// because an AI engine's series has its own. Names of two hospitals are joined, and then fit none.
std::string institution_in(const Policy& policy, StudyRow row,
                           const std::vector<SeriesRow>& series);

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

/// The room has judged that this prior does not suit its exam, which is no fault.
bool is_declined_prior(const NoteStudy& command, Errc answer);

}  // namespace vigie::imaging
