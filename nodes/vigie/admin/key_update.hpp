// Sends the change of one key to the federation.
#pragma once

#include <set>

#include "nodes/vigie/common/live_directory.hpp"

namespace vigie::cli {

/// The result of a key change.
struct KeyOutcome {
  Directory directory;  ///< the one that was fetched, with the change
  KeyId key;
  LogIndex index;  ///< 0: nothing changed
};

Result<KeyOutcome> apply_key_change(const Globals& globals, const Live& live,
                                    const ChangeKey& change);

/// The keys of `live` that are board accounts. @errors busy: the directory has changed meanwhile.
Result<std::set<KeyId>> account_keys(const Globals& globals, const Live& live);
/// The id, the name, and the hospital or centre, between tabs: a line for `vigie invite --list`.
std::string person_line(const Directory& directory, const Person& person);
/// `vigie key revoke --accounts`. @return The exit code.
int revoke_accounts(const Globals& globals);

/// The person of that name or id. @errors bad_value.
Result<PersonId> key_owner(const Directory& directory, const std::string& typed);

}  // namespace vigie::cli
