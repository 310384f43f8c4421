// vigie local: whether a centre works alone, and the confirmation that it may.
#pragma once

#include <string>

#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

void add_local(CLI::App& app, Globals& globals, int& code);

/// What `vigie local` prints. @param reply To QueryKind::local, with `cut_off_since`.
std::string local_room_text(const std::string& site, const Json& reply);

}  // namespace vigie::cli
