// The file of one stored message: six lines, then the message as it was received.
//
//   vigie stored message 1 / checksum of the rest / feed / positions / subjects / seen / content
#pragma once

#include <filesystem>
#include <optional>

#include "nodes/hospital/alone/message_store.hpp"

namespace vigie::hospital {

/// Creates its folder and that folder's parent if needed, and returns once the file and its name
/// are synced.
Result<void> write_message_file(const std::filesystem::path& file, const StoredMessage& message);
/// Nothing if the file cannot be read or is damaged.
std::optional<StoredMessage> read_message_file(const std::filesystem::path& file);

}  // namespace vigie::hospital
