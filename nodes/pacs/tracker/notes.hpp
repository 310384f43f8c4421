// Turns what a PACS holds into NoteStudy commands. The room finds each study's exam.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/node/pacs_policy.hpp"
#include "messages/types/protocol/imaging_command.hpp"
#include "messages/types/study.hpp"
#include "nodes/pacs/tracker/source.hpp"

namespace vigie::imaging {

// What the waiting room wants from a PACS, and what it has recorded, for one hospital.

struct WantedExam {
  ExamId id;
  bool is_open = true;      ///< it has no report yet
  bool is_hurried = false;  ///< a p0, or the hospital has reported it as done
  std::vector<std::string> accessions{};
  std::vector<std::string> studies{};  ///< named by its order, or linked
  std::vector<std::string> linked{};
  std::vector<std::string> priors{};
  Modality modality{};
  std::vector<std::string> patient_numbers = {};  ///< current and former
  bool waits = true;                              ///< for its images
  bool is_overdue = false;                        ///< it still has none
};

struct Record {
  StudyState state = StudyState::none;  ///< none: the room has no record
  std::uint32_t images = 0;
  bool is_finished = false;  ///< its exam is closed, or a regulator has dismissed it
  bool lacks_hospital = false;
  bool is_linked = false;  ///< also to a closed exam
  bool is_present() const { return state == StudyState::growing || state == StudyState::quiet; }
};

struct Worklist {
  /// False until the directory lists the hospital with `images_from_pacs`. Nothing is reported.
  bool is_enabled = false;
  std::vector<WantedExam> exams;
  std::map<std::string, Record> records;  ///< by study UID
};

/// The positions in Policy::hospitals that a study's row or its series name. A PACS may fill the
/// row from any instance, such as a dose report without an issuer, or an AI engine's capture.
std::vector<std::size_t> hospitals_of(const Policy& policy, const StudyRow& row,
                                      const std::vector<SeriesRow>& series = {});

/// The largest series states an issuer that the hospital does not list, so its patient number is
/// another authority's. The row counts if no series has an issuer.
bool has_other_issuer(const HospitalPolicy& hospital, const StudyRow& row,
                      const std::vector<SeriesRow>& series);

/// IssuerOfPatientID and InstitutionName. Different values are joined by " and ".
using Sender = std::pair<std::string, std::string>;
Sender sender_of(const StudyRow& row, const std::vector<SeriesRow>& series);

/// As in Study::date.
std::string timestamp_of(const StudyRow& row);
/// False if the room would not offer this study to an exam of that modality.
bool may_have_modality(const StudyRow& row, Modality ordered);

/// The sender fills in the command's `establishment` and `patient` from the directory.
struct StudyNote {
  std::size_t hospital = 0;  ///< position in Policy::hospitals
  std::string patient_number;
  NoteStudy command;
};

/// The rows of one UID, the hospital's own first, in an order that is the same at every gateway.
std::vector<StudyRow> rows_for(const Policy& policy, std::size_t hospital, const std::string& uid,
                               const std::vector<StudyRow>& found);

/// Without state and count. @param rows From rows_for(), not empty.
StudyNote describe_study(std::size_t hospital, const std::vector<StudyRow>& rows,
                         bool lacks_hospital = false);

/// The room has judged that this prior does not suit its exam, which is no fault.
bool is_declined_prior(const NoteStudy& command, Errc answer);

}  // namespace vigie::imaging
