// Studies and AI results, as lines of text.
#pragma once

#include <string>
#include <vector>

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// Name, birth date and number of the patient in a payload.
std::string identity_text(const std::string& sealed, Language language);
/// A linked or unmatched study. The second kind also names its patient in the PACS.
std::string study_line(const Json& study, Language language);
/// What a regulator types to decide on an unmatched study.
std::string study_commands(const Json& study);
/// The exam's linked studies, those in doubt with both identities, and its priors.
/// @param exam A reply to QueryKind::exam.
std::vector<std::string> study_lines(const Json& exam, Language language);
/// Only a negative result reads "nothing found". @param finding An item of `findings`.
std::string finding_text(const Json& finding, Language language);

}  // namespace vigie::cli
