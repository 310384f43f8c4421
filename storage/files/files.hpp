// Small files in the board's data folder. Each is readable by its owner only, is replaced
// atomically, and is durable when the function returns. @errors io_error.
#pragma once

#include <filesystem>
#include <optional>
#include <string>

#include "messages/types/result.hpp"

namespace vigie::board {

/// Writes PATH.new first, which a crash may leave behind.
Result<void> write_whole(const std::filesystem::path& path, const std::string& text);
/// Nothing: the file cannot be opened.
std::optional<std::string> read_whole(const std::filesystem::path& path);
Result<void> remove_file(const std::filesystem::path& path);
Result<void> make_folder(const std::filesystem::path& folder);

}  // namespace vigie::board
