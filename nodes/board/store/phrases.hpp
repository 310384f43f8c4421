// The limits of a radiologist's personal phrases and report templates. PhraseFiles stores them.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

#include "nodes/board/json/schema_json.hpp"
#include "nodes/board/store/drafts.hpp"

namespace vigie::board {

inline const DraftKey phrases_key{"phrases"};

inline constexpr std::size_t phrases_count_max = 500, templates_count_max = 100;
inline constexpr std::size_t abbreviation_bytes_max = 32, phrase_bytes_max = 4096;
inline constexpr std::size_t template_name_bytes_max = 128, template_bytes_max = 32 * 1024;
/// As JSON.
inline constexpr std::size_t phrases_bytes_max = 500 * 1024;

struct PhrasesFault {
  std::string english, french;
};

/// Checks `{phrases: [{abbreviation, text}], templates: [{name, protocol, text}]}`.
/// @return The first fault, which names its entry; nothing if the content may be stored.
std::optional<PhrasesFault> fault_in_phrases(const Json& content);

}  // namespace vigie::board
