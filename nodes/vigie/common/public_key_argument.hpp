// A public key on the command line.
#pragma once

#include <string>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/result.hpp"

namespace vigie::cli {

/// Reads a key's 40 characters, its whole line `public = "..."`, or a file that has that line.
/// @param flag Precedes the argument in an error; may be empty.
/// @errors Errc::bad_value: none of these. As link::read_public_key_file().
Result<PublicKey> public_key_argument(const std::string& flag, const std::string& typed);

}  // namespace vigie::cli
