// The centres' keys as the operator's own files list them. `backup` signs with the node's key,
// `restore` checks the signer against these files, and `recover` compares them with the journal.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "config/settings/settings.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/directory.hpp"

namespace vigie::cli {

/// Where the package expects a node's settings.
inline constexpr const char* packaged_site_file = "/etc/vigie/site.toml";

struct CentreKey {
  std::string site;  ///< empty for a key from the command line
  PublicKey key{};
};

/// The valid settings whose `data_dir` is `data`: `site.toml` beside it, or the packaged file.
std::optional<settings::SiteSettings> settings_of_data(const std::filesystem::path& data);

/// The node's own key first, then its peers'. @errors as link::read_public_key_file().
Result<std::vector<CentreKey>> keys_in(const settings::SiteSettings& site);

/// How a directory treats a centre that presents a key.
enum class KeyStanding : std::uint8_t { valid, revoked, unknown };
/// Another owner's key counts as revoked: the centre can never use it.
KeyStanding standing_of(const Directory& directory, const CentreKey& presented);

// Decides whether `vigie restore` accepts a backup, given who signed it. A forged backup can
// contain any keys, so its own content is never a source of trust.

struct SignerPolicy {
  std::vector<CentreKey> trusted;  ///< empty: the operator named no key
  std::string source;              ///< where `trusted` comes from, for messages
  bool is_required = false;
};

struct SignerVerdict {
  bool is_verified = false;
  std::string text;  ///< one sentence; a warning unless `is_verified`
};

/// @param signer Nothing for an unsigned backup.
/// @errors Errc::unauthorised: signed by a key that is not trusted, or not verifiable although the
/// policy requires it. The message gives the remedy.
Result<SignerVerdict> check_signer(const std::optional<PublicKey>& signer,
                                   const SignerPolicy& policy);

// Compares the keys in a centre's files with those in the journal that it is recovered from. They
// differ when a key was rotated between the backup and the archive of the settings, and a node with
// the wrong key leads alone while every other centre refuses it.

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
