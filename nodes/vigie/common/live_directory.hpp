// The directory that the federation has: fetched, compared, replaced by an administrator's.
#pragma once

#include <string>

#include "config/settings/directory_diff.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// The directory of now, and whom it was asked by.
struct Live : Connection {
  Directory directory;
};
/// @param linearizable What was acknowledged before to anybody is in it.
Result<Live> ask_for_directory(const Globals& globals, bool linearizable);
/// The same again.
Result<Directory> fetch_directory(const Globals& globals, client::Client& client,
                                  bool linearizable);

/// As open_place(), for a subcommand that acts as a person. Without a directory.toml beside the
/// client file, the federation supplies the directory and the key's owner.
Result<Place> open_place_with_directory(const Globals& globals);

Json diff_row(const settings::DirectoryDiff& diff);
/// "no difference", or a line for each.
std::string diff_text(const settings::DirectoryDiff& diff);

/// The size of the request that applies `directory`.
std::size_t request_bytes(const Directory& directory);
/// Can `wanted` replace a federation's directory? @param what Begins the error.
Result<void> may_be_sent(const Directory& wanted, const std::string& what);

/// Sends one command in a session of its own. A refusal is an Answer, not an error.
Result<Answer> send_as_administrator(const Globals& globals, const Place& place,
                                     client::Client& client, Command command);

/// Sends it as the administrator of `place`. @errors The federation's refusal, in its words; busy:
/// somebody else was quicker, and nothing was done.
Result<Answer> send_directory(const Globals& globals, const Place& place, client::Client& client,
                              const Directory& directory);

}  // namespace vigie::cli
