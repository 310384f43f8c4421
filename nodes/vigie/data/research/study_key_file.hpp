// The file that holds a study's key:
//
//   study stroke-2027
//   secret 64-HEXADECIMAL-DIGITS
#pragma once

#include <filesystem>
#include <string>

#include "actors/core/search/research/study_key.hpp"

namespace vigie::cli {

/// Generates a secret and writes it with mode 0600.
/// @errors bad_value: the study's name. As files::NewFile: an existing file is never replaced.
Result<search::StudyKey> create_study_key(const std::filesystem::path& file,
                                          const std::string& study);

/// @errors not_found. bad_value: the file is malformed, other users can read it, or its secret is
/// weak.
Result<search::StudyKey> read_study_key(const std::filesystem::path& file);

}  // namespace vigie::cli
