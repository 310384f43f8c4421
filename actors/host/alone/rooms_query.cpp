// The part of Rooms that answers QueryKind::local: the state of the local room, and its
// confirmation. It is a query because nobody can open a session while the centre is cut off.
#include <optional>
#include <set>
#include <utility>

#include "actors/host/alone/rooms.hpp"
#include "actors/host/queries/local_query.hpp"
#include "actors/host/queries/query_runner.hpp"

namespace vigie::actors {
namespace {

constexpr std::size_t confirmations_max = 64;

/// Nothing: the argument is neither {} nor {"confirm": BOOLEAN}.
std::optional<bool> asks_to_confirm(const std::string& argument) {
  if (argument.empty()) return false;
  const auto json = views::Json::parse(argument, nullptr, false);
  if (!json.is_object()) return std::nullopt;
  if (json.empty()) return false;
  const auto confirm = json.find("confirm");
  if (json.size() != 1 || confirm == json.end() || !confirm->is_boolean()) return std::nullopt;
  return confirm->get<bool>();
}

Result<Viewer> admit_local_query(const Host& shared, Now now, const AskedQuery& asked) {
  return admit_query({shared.node().room_view(now), asked.query, asked.key, shared.audit()});
}

void send_reply(Host& host, const AskedQuery& asked, Errc code, std::string json = {}) {
  host.tell(asked.connection,
            QueryReply{asked.query.query, code, host.room().applied(), true, std::move(json)});
}

}  // namespace

void Rooms::answer_local_query(Now now, Host& host, AskedQuery asked) {
  const auto viewer = admit_local_query(shared_, now, asked);
  if (!viewer) return send_reply(host, asked, viewer.error().code);
  const std::optional<bool> confirms = asks_to_confirm(asked.query.argument);
  if (!confirms) {
    return send_reply(host, asked, Errc::bad_value,
                      error_json("the only key is confirm, with true or false"));
  }
  const bool has_room = status().room != 0;
  if (!*confirms || has_room) return reply_to_local_query(now, asked);
  if (confirmations_.size() >= confirmations_max) return send_reply(host, asked, Errc::busy);
  if (mode_.state() != LocalState::open) {
    const bool is_awaited = mode_.state() == LocalState::awaiting;
    const bool is_overdue = now.boot - mode_.entered_at() >= confirmer_timeout;
    const Role role = confirming_role(shared_.node(), *viewer, is_overdue);
    const Errc code = !is_awaited          ? Errc::wrong_state
                      : role == Role::none ? Errc::unauthorised
                                           : Errc::ok;
    Accessor who = accessor_of(*viewer);
    if (role != Role::none) who.role = role;
    shared_.audit().record(
        who, {.kind = AuditKind::command, .what = "confirm_local_room", .outcome = code});
    if (code != Errc::ok) return send_reply(host, asked, code);
    confirmed_by_ = viewer->person;
    mode_.confirm(now.boot);
  }
  confirmations_.push_back(std::move(asked));
}

void Rooms::reply_to_local_query(Now now, const AskedQuery& asked) {
  Host* const host = host_of(asked.connection);
  if (!host) return;
  const auto viewer = admit_local_query(shared_, now, asked);
  if (!viewer) return send_reply(*host, asked, viewer.error().code);
  const bool has_failed = status().room == 0 && asks_to_confirm(asked.query.argument) == true;
  if (has_failed) {
    return send_reply(*host, asked,
                      journal_error_ != Errc::ok ? journal_error_ : Errc::wrong_state);
  }
  const bool is_awaited = mode_.state() == LocalState::awaiting;
  const bool is_overdue = now.boot - mode_.entered_at() >= confirmer_timeout;
  const NodeView& node = shared_.node();
  replies::LocalRoom reply = local_room_status(node);
  reply.may_confirm = is_awaited && confirming_role(node, *viewer, is_overdue) != Role::none;
  reply.confirmers.emplace();
  for (const PersonId id : is_awaited ? connected_confirmers(node) : std::set<PersonId>{}) {
    reply.confirmers->push_back(shared_.directory().person(id)->name);
  }
  const auto stored = setup_.ports ? setup_.ports->stored_changes() : std::vector<StoredChange>{};
  reply.stored = changed_exams(node, local() ? &local()->room().state() : nullptr, stored, *viewer);
  send_reply(*host, asked, Errc::ok, replies::json_text(reply));
}

}  // namespace vigie::actors
