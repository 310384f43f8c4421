// Asks a node what its matching rules would do with a study. The gateway cannot work that out
// itself, because its key may not read an exam's patient.
#pragma once

#include <string>

#include "messages/types/base/result.hpp"
#include "nodes/client/client.hpp"
#include "nodes/pacs/tracker/notes.hpp"

namespace vigie::pacs {

/// Waits for the reply, and opens no session. @return A sentence for the administrator.
Result<std::string> preview_match(client::Client& room, const std::string& hospital,
                                  const imaging::StudyNote& note);

}  // namespace vigie::pacs
