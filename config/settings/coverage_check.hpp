// Finds the kinds of exam that an agreement admits, and that its readers' privileges leave out.
#pragma once

#include "config/settings/problems.hpp"
#include "messages/types/directory.hpp"

namespace vigie::settings {

struct DirectorySource;

/// Agreements with the same groups and the same gap share one warning. A modality that no reader
/// has at all is left out, because check_directory() reports it as a problem.
/// @param source Its people, groups and agreements were read without a problem.
/// @param today 0: no privilege or agreement has ended.
void check_coverage(const DirectorySource& source, UtcTime today, Problems& warnings);

}  // namespace vigie::settings
