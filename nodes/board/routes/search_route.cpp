// POST search. The criteria are in the body, because proxies log URLs and browsers remember them.
#include "messages/support/timestamps.hpp"
#include "nodes/board/routes/route.hpp"

namespace vigie::board {
namespace {

/// The node takes milliseconds where the API takes a timestamp.
Result<void> convert_timestamp(Json& criteria, const std::string& key) {
  const auto at = criteria.find(key);
  if (at == criteria.end()) return {};
  const auto moment =
      at->is_string() ? support::parse_timestamp(at->get<std::string>()) : std::nullopt;
  if (!moment) return bad_value(key + ": must be a timestamp such as 2026-11-23T00:00+01:00");
  if (*moment) {
    *at = moment->value;
  } else {
    criteria.erase(at);
  }
  return {};
}

Result<Query> search_query(Json criteria) {
  Query query;
  query.kind = QueryKind::search;
  if (const auto reason = criteria.find("reason"); reason != criteria.end()) {
    if (reason->is_string()) query.reason = reason->get<std::string>();
    if (!reason->is_string() || query.reason.size() > limits::query_reason_bytes) {
      return bad_value("reason: must be a text of at most " +
                       std::to_string(limits::query_reason_bytes) + " bytes");
    }
    criteria.erase(reason);
  }
  for (const char* key : {"from", "until"}) {
    if (auto converted = convert_timestamp(criteria, key); !converted) return converted.error();
  }
  query.argument = dumped(criteria);
  if (query.argument.size() > limits::query_object_bytes) {
    return Error{Errc::too_large,
                 "the criteria exceed " + std::to_string(limits::query_object_bytes) + " bytes"};
  }
  return query;
}

void search_exams(const Call& call) {
  const auto query = search_query(call.body);
  if (!query) return call.refuse(query.error());
  call.ask_raw(*query, [](const Call& resumed, const QueryReply& found) {
    if (found.code != Errc::ok) return resumed.refuse({found.code, found.json});
    resumed.answer_text(found.json);
  });
}

}  // namespace

void add_search_route(Routes& routes, Services&) { routes.add("POST", "search", search_exams); }

}  // namespace vigie::board
