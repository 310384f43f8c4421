// How long a search takes among a year of closed exams. It runs the node's own code for a search on
// a real archive and index, in this process: the round trip to a client is not included.
#pragma once

#include <filesystem>
#include <nlohmann/json.hpp>

#include "messages/types/base/result.hpp"

namespace vigie::bench {

/// Archives `exams` made-up exams in a new folder under `dir`, builds the index, times `rounds`
/// searches of each kind, erases a tenth of the exams, and removes the folder.
Result<nlohmann::ordered_json> measure_search(const std::filesystem::path& dir, int exams,
                                              int rounds);

}  // namespace vigie::bench
