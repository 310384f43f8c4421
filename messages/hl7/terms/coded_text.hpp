// Coded fields into which a hospital may put free text with unescaped separators: "AVC^HTA^AVK" has
// the form of code^text^system, and is three findings. Internal to the mapping.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "messages/hl7/syntax/message.hpp"

namespace vigie::hl7 {

/// When a code of letters alone that does not abbreviate its text is shown before that text.
enum class WordCode : std::uint8_t { never, without_system, always };

/// As meanings(), but a value whose coding system is not a known one is shown whole.
std::vector<std::string> clinical_meanings(const Message& message, const Segment* segment,
                                           int field, WordCode shown = WordCode::without_system);

}  // namespace vigie::hl7
