// Gathers the status that `status`, `incidents` and `doctor` print. Only a cut-off centre knows its
// local work, and only the others know the shared room, so both are asked and their replies merged.
#pragma once

#include <memory>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "messages/replies/incidents.hpp"
#include "messages/replies/status.hpp"
#include "nodes/vigie/common/cli.hpp"

namespace vigie::cli {

/// A connected centre and its reply to a query.
struct CentreReply {
  std::unique_ptr<client::Client> client;
  Json json;
};

struct CentreSource {
  std::unique_ptr<client::Client> client;
  replies::Status status;
};

/// The centre that answers. Its status includes what the others have said about themselves.
struct StatusSource : CentreSource {
  std::vector<CentreSource> others = {};

  /// A centre in service, if one has answered; otherwise this one.
  const CentreSource& freshest() const;
};

/// How long a command waits for a centre that may be down, once another has answered.
inline constexpr int other_centres_timeout_s = 2;

/// Answers for the first centre of the client file if that is cut off or has local work, and
/// otherwise for one in service.
/// @param centre Ask only this centre; empty: any.
/// @errors bad_value: `centre` is not in the client file. Otherwise as connect() and ask().
Result<StatusSource> ask_status(const Globals& globals, Place place, const std::string& centre,
                                int others_timeout_s = other_centres_timeout_s);

/// Asks the same centres for their incidents, and sets `status.problems` even if that fails.
Result<replies::Incidents> add_problems(const Globals& globals, StatusSource& source);

/// Leaves only `centre` in the client file. @errors bad_value: it is not there.
Result<void> keep_only(Place& place, const std::string& centre);

/// Asks those of `centres` that are in the client file, in parallel, and tries each once.
/// @return The replies that came; a centre that is down or refuses the query has none.
std::vector<CentreReply> ask_each(const Globals& globals, const Place& place,
                                  const std::vector<std::string>& centres, QueryKind kind);

}  // namespace vigie::cli
