// What the subcommands of `vigie patient` share: the auditor's connection, and the exams that the
// command line selects.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "messages/replies/patient.hpp"
#include "nodes/vigie/common/live_directory.hpp"

namespace vigie::cli {

struct PatientSelection {
  std::string hospital, number, reason;
  std::vector<std::string> exams;
  bool is_whole_hospital = false;
};

/// Connects as the owner of a personal client file, else as the first auditor in people/.
Result<Live> connect_as_auditor(const Globals& globals);

/// @errors Errc::bad_value: the directory has no such hospital.
Result<EstablishmentId> selected_hospital(const Live& live, const PatientSelection& selection);

/// Calls `visit` with each selected exam, open ones first. An exam that closes or reopens meanwhile
/// comes twice. @param is_export Whole records instead of rows.
/// @param others Gets the memos, and the studies and AI results that have no exam.
/// @return the log index at which the listing began.
Result<LogIndex> visit_patient_exams(const Globals& globals, Live& live,
                                     const PatientSelection& selection, bool is_export,
                                     const std::function<void(replies::PatientExam exam)>& visit,
                                     replies::PatientExams& others);

/// "DUPONT Marie, born 19800131", of a row's patient; empty for an erased exam.
std::string patient_text(const replies::PatientExam& exam, const std::string& born);
/// True if two of the rows have identities that cannot be one person's.
bool are_several_people(const std::vector<replies::PatientExam>& exams,
                        const std::vector<replies::PatientMemo>& memos);
/// A line for each memo, followed by its content if it comes from an export.
std::string memos_text(const std::vector<replies::PatientMemo>& memos, Language language);

}  // namespace vigie::cli
