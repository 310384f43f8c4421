// Checks of `vigie doctor` on a centre's own files. Each returns the fault as a sentence, or an
// empty string if there is none. They change nothing.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "messages/types/wire.hpp"

namespace vigie::cli {

/// Why the node could not write to `folder`. The caller may be root, whom permissions do not stop,
/// so they are read and not only tried.
/// @param key_file The node's key. Only its owner can read it, so that is the node's user.
std::string write_fault(const std::filesystem::path& folder, const std::filesystem::path& key_file);

/// Why the other centres would refuse a node of `site` that has the key `own`.
/// @param centres The valid node keys of each centre, as a node's Welcome lists them.
std::string node_key_fault(const std::string& site, const PublicKey& own,
                           const std::vector<CentreKeys>& centres);

}  // namespace vigie::cli
