// The warnings of `vigie doctor` about the protection of patient data. They never change its exit
// code, because an upgraded federation starts with all of these protections off.
#pragma once

#include <filesystem>
#include <optional>
#include <vector>

#include "messages/types/directory.hpp"
#include "nodes/vigie/query/encrypted_device.hpp"
#include "nodes/vigie/query/status_problems.hpp"

namespace vigie::cli {

/// One for each of need_to_know, keep_closed and second_factor that is not set.
std::vector<StatusProblem> privacy_rule_warnings(const Rules& rules);

std::optional<StatusProblem> encryption_warning(const std::filesystem::path& data_dir,
                                                DeviceEncryption encryption);

/// Warns unless the board of that settings file has a key with which it can replicate accounts.
/// @param directory nullptr: no centre has answered, and only the files are checked.
std::optional<StatusProblem> board_key_warning(const std::filesystem::path& board_file,
                                               const Directory* directory, UtcTime now);

}  // namespace vigie::cli
