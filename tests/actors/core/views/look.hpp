// Runs a query on a room as a node does, with its access check and its audit record.
#pragma once

#include "actors/host/queries/query_runner.hpp"

namespace vigie::views {

inline Result<Json> look(const View& view, const Query& query, const PublicKey& key,
                         AuditRecorder& audit = no_audit()) {
  const auto answer = std::get<actors::QueryAnswer>(actors::start_query({view, query, key, audit}));
  if (answer.code != Errc::ok) return Error{answer.code, answer.text};
  return Json::parse(answer.text);
}

}  // namespace vigie::views
