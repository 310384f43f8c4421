// Studies and AI results, as lines of text.
#pragma once

#include <string>
#include <vector>

#include "messages/replies/exam.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// Name, birth date and number of the patient in a payload.
std::string identity_text(const std::string& sealed, Language language);
/// A study without an exam, and its patient in the PACS.
std::string study_line(const replies::UnmatchedStudy& study, Language language);
/// What a regulator types to decide on an unmatched study.
std::string study_commands(const replies::UnmatchedStudy& study);
/// The exam's linked studies, those in doubt with both identities, and its priors.
std::vector<std::string> study_lines(const replies::ExamDetail& exam, Language language);
/// Only a negative result reads "nothing found".
std::string finding_text(const replies::FindingRow& finding, Language language);

}  // namespace vigie::cli
