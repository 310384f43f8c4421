#include "actors/host/queries/audit_queries.hpp"

#include <algorithm>
#include <utility>

#include "actors/core/views/view.hpp"
#include "actors/host/queries/node_view.hpp"
#include "actors/host/queries/query_call.hpp"
#include "messages/replies/untrusted_json.hpp"
#include "messages/support/timestamps.hpp"

namespace vigie::actors {
namespace {

constexpr std::size_t login_events_max = 8;
constexpr std::size_t login_code_bytes = 32;
constexpr std::size_t login_text_bytes = 64;
constexpr std::uint64_t login_time_max = 253'402'300'799'999;  // the end of the year 9999

/// Reads the members of one event, and remembers the first that is invalid.
struct LoginMembers {
  const views::Json& event;
  std::string invalid = {};

  void refuse(const char* name) {
    if (invalid.empty()) invalid = name;
  }
  std::uint64_t number(const char* name, std::uint64_t max) {
    const auto at = event.find(name);
    if (at == event.end()) return 0;
    if (at->is_number_unsigned() && at->get<std::uint64_t>() <= max)
      return at->get<std::uint64_t>();
    refuse(name);
    return 0;
  }
  /// Without spaces, which separate the items of a line's detail.
  std::string text(const char* name) {
    const auto at = event.find(name);
    if (at == event.end()) return {};
    std::string value = at->is_string() ? at->get<std::string>() : std::string();
    if (!at->is_string() || value.size() > login_text_bytes) refuse(name);
    std::ranges::replace(value, ' ', '_');
    return value;
  }
  std::string code(const char* name) {
    std::string value = text(name);
    const bool is_code =
        value.find_first_not_of("abcdefghijklmnopqrstuvwxyz_") == std::string::npos;
    if (value.empty() || value.size() > login_code_bytes || !is_code) refuse(name);
    return value;
  }
};

Result<LoginEvent> parse_login_event(const views::Json& json, KeyId sender) {
  LoginMembers members{json};
  LoginEvent event;
  event.what = members.code("event");
  event.outcome = members.code("outcome");
  event.who.person.value = static_cast<PersonId::rep>(members.number("person", UINT32_MAX));
  event.who.key.value = static_cast<KeyId::rep>(members.number("key", UINT32_MAX));
  event.detail = "board_key=" + std::to_string(sender.value);
  const auto add = [&](const char* name, const std::string& value) {
    if (!value.empty()) event.detail += std::string(" ") + name + '=' + value;
  };
  add("at", support::iso_utc({static_cast<std::int64_t>(members.number("at", login_time_max))}));
  add("address", members.text("address"));
  add("board", members.text("board"));
  add("note", members.text("detail"));
  if (members.invalid.empty()) return event;
  return bad_value("a login event has no valid \"" + members.invalid + '"');
}

}  // namespace

Result<std::vector<LoginEvent>> parse_login_events(std::string_view text, KeyId sender) {
  const views::Json json = replies::parse_untrusted(text);
  const auto list = json.find("events");
  if (list == json.end() || !list->is_array() || list->empty() || list->size() > login_events_max) {
    return bad_value("\"events\" must list 1 to " + std::to_string(login_events_max) + " events");
  }
  std::vector<LoginEvent> events;
  for (const views::Json& item : *list) {
    auto event = parse_login_event(item, sender);
    if (!event) return event.error();
    events.push_back(std::move(*event));
  }
  return events;
}

QueryOutcome answer_record(const QueryCall& call) {
  const auto board = call.node->shell.good_key(call.key);
  if (!board) return QueryAnswer{board.error().code};
  const auto events = parse_login_events(call.query.argument, (*board)->id);
  if (!events) return call.refuse(events.error());
  for (const LoginEvent& event : *events) {
    if (event.what == "second_factor_lock") call.node->shell.metrics.audit.factor_locks.add();
    call.audit.record(event.who, {.kind = AuditKind::login,
                                  .what = event.what,
                                  .detail = event.detail,
                                  .outcome_text = event.outcome});
  }
  return call.reply(replies::Json::object());
}

/// The trail itself records the auditor's query, with its filters.
QueryOutcome answer_audit(const QueryCall& call) {
  const auto key = call.node->shell.good_key(call.key);
  if (!key) return QueryAnswer{key.error().code};
  const Accessor auditor{(*key)->person, (*key)->id, Role::auditor, {}, call.viewer.hospital};
  return QueryWork{[&trail = call.audit, auditor, request = call.query.argument](QuerySources&) {
    auto page = trail.answer(auditor, request);
    if (!page) return QueryAnswer{page.error().code, error_json(page.error().what)};
    return QueryAnswer{Errc::ok, std::move(*page)};
  }};
}

}  // namespace vigie::actors
