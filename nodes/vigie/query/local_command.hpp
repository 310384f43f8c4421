// vigie local: whether a centre works alone, and the confirmation that it may.
#pragma once

#include <string>

#include "messages/replies/local.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

void add_local(CLI::App& app, Globals& globals, int& code);

/// What `vigie local` prints. @param cut_off_since A local time; empty while in service.
std::string local_room_text(const std::string& site, const replies::LocalRoom& reply,
                            const std::string& cut_off_since = {});

}  // namespace vigie::cli
