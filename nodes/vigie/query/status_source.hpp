// Chooses the centre that answers `status`, `incidents` and `doctor`. A centre that is out of
// service has an outdated view, so these commands prefer one that is in service. They then give
// the same answer whichever centre is first in the client file.
#pragma once

#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "messages/replies/status.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// A connected centre and its reply to a query.
struct CentreReply {
  std::unique_ptr<client::Client> client;
  Json json;
};

struct StatusSource {
  std::unique_ptr<client::Client> client;
  replies::Status status;
};

/// Asks the first centre that answers for its status. If that centre is out of service, or too old
/// to say, asks the others and returns the best reply.
/// @param centre Ask only this centre; empty: any.
/// @errors bad_value: `centre` is not in the client file. Otherwise as connect() and ask().
Result<StatusSource> ask_status(const Globals& globals, Place place, const std::string& centre);

/// A centre does not know whether the others have a local room. This asks each that is in service,
/// and adds `local_room` to its row. A centre that does not answer within two seconds is left out.
void add_local_rooms(const Globals& globals, const Place& place, replies::Status& status);

/// Asks those of `centres` that are in the client file, in parallel, and tries each once.
/// @return The replies that came; a centre that is down or refuses the query has none.
std::vector<CentreReply> ask_each(const Globals& globals, const Place& place,
                                  const std::vector<std::string>& centres, QueryKind kind);

}  // namespace vigie::cli
