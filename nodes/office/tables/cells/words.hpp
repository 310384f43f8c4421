// Text as people type it into cells: stray spaces, any case, with or without accents.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "nodes/office/sheets/problem.hpp"

namespace vigie::tables {

using sheets::Message, support::bilingual;

/// In Unicode's composed form, on one line, with single spaces and without invisible characters.
std::string tidied(std::string_view text);
/// For comparisons: "Hôpital  Saint-Éloi" gives "hopital saint eloi".
std::string folded(std::string_view text);
/// The parts between any of `separators`, trimmed; empty ones are left out.
std::vector<std::string> split(std::string_view text, std::string_view separators);
/// Whether `word` is among the words of `list`, which "|" separates.
bool is_listed(std::string_view word, std::string_view list);

/// "1 shift" or "2 shifts".
std::string counted(std::size_t count, std::string_view one, std::string_view several);
/// The beginning of a cell's text, for a message.
std::string excerpt(std::string_view text);

}  // namespace vigie::tables
