#include "nodes/client/archive_lookup.hpp"

#include <nlohmann/json.hpp>
#include <string>

namespace vigie::client {

bool may_be_archived(Errc code, std::string_view json) {
  if (code != Errc::ok) return code == Errc::unknown_exam || code == Errc::reason_required;
  const std::string closed = R"("state":")" + std::string(vigie::name_of(ExamState::closed)) + '"';
  return json.contains(closed);
}

Query archive_query(const Query& query) {
  nlohmann::json argument;
  argument[query.kind == QueryKind::why ? "why" : "exam"] = query.argument;
  Query lookup = query;
  lookup.kind = QueryKind::search;
  lookup.argument = argument.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
  return lookup;
}

bool is_archive_reply_better(Errc first, Errc second) {
  const bool ignorable_bytes = second == Errc::unknown_exam || second == Errc::bad_value;
  return second == Errc::ok || (first == Errc::unknown_exam && !ignorable_bytes);
}

}  // namespace vigie::client
