// Compares the keys in a centre's files with those in the journal that it is recovered from. They
// differ when a key was rotated between the backup and the archive of the settings, and a node with
// the wrong key leads alone while every other centre refuses it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "nodes/vigie/journal/centre_keys.hpp"

namespace vigie::cli {

struct LocalKeys {
  std::vector<CentreKey> listed;    ///< as keys_in(); empty if no settings were found
  std::string key_file;             ///< for messages
  std::optional<PublicKey> wanted;  ///< of --node-key
};

struct RecoveryKeys {
  std::optional<PublicKey> new_key;   ///< to be registered for the centre
  std::vector<std::string> warnings;  ///< each with its remedy
};

/// A node key that the journal does not know is registered: it is newer than the journal.
/// @errors Errc::bad_configuration: the node key is revoked. The message gives the remedy.
Result<RecoveryKeys> check_recovery_keys(const Directory& directory, const std::string& site,
                                         const LocalKeys& local);

}  // namespace vigie::cli
