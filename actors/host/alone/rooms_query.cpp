// The part of Rooms that answers QueryKind::local: the state of the local room, and its
// confirmation. It is a query because nobody can open a session while the centre is cut off.
#include <map>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "actors/core/room/visibility.hpp"
#include "actors/core/views/queries.hpp"
#include "actors/host/alone/rooms.hpp"
#include "actors/host/lookups.hpp"
#include "actors/host/queries/node_status.hpp"
#include "messages/types/exam_number.hpp"

namespace vigie::actors {
namespace {

constexpr std::size_t confirmations_max = 64;
constexpr std::size_t stored_rows_max = 500;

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

Role leading_role(const Person& person, Set<Role> roles, SiteId centre) {
  if (roles.contains(Role::site_lead) && person.site == centre) return Role::site_lead;
  return roles.contains(Role::duty_head) ? Role::duty_head : Role::none;
}

/// The site leads of this centre and the duty heads who are connected to this node.
std::set<PersonId> connected_confirmers(const Host& shared) {
  std::set<PersonId> confirmers;
  for (const auto& [person, roles] : shared.connected_people()) {
    if (leading_role(*person, roles, shared.settings().self) == Role::none) continue;
    confirmers.insert(person->id);
  }
  return confirmers;
}

/// A reader may confirm if no lead is connected, or if they have left the question unanswered.
/// @return The role in which the viewer may confirm; Role::none if they may not.
Role confirming_role(const Host& shared, const Viewer& viewer, Millis awaited_for) {
  const Key* key = shared.directory().key(viewer.key);
  const Person* person = shared.directory().person(viewer.person);
  if (!key || !person) return Role::none;
  const Set<Role> roles = roles_through(*key, *person);
  const Role leading = leading_role(*person, roles, shared.settings().self);
  if (leading != Role::none || !roles.contains(Role::reader)) return leading;
  const bool is_left_to_readers =
      awaited_for >= Rooms::confirmer_timeout || connected_confirmers(shared).empty();
  return is_left_to_readers ? Role::reader : Role::none;
}

Result<Viewer> asker_of(const Host& shared, Now now, const AskedQuery& asked) {
  const views::View view{shared.room().state(), shared.directory(), shared.fed_now(now)};
  return views::viewer_of(view, asked.query, asked.key);
}

using ChangesByExam = std::map<ExamId, std::set<std::string_view>>;

/// What this centre knows about shared exams, and its copy of the shared room does not show.
ChangesByExam changes_since_cut(const Host& shared, const Host* local,
                                const std::vector<StoredChange>& stored) {
  constexpr const char* names[] = {"cancel", "side", "order", "patient"};
  ChangesByExam changes;
  for (const StoredChange& one : stored)
    changes[one.exam].insert(names[static_cast<std::size_t>(one.kind)]);
  for (const FileReport& kept : shared.kept_reports()) {
    if (std::holds_alternative<Sign>(kept.report)) changes[exam_of(kept)].insert("signed");
  }
  if (!local) return changes;
  for (const auto& [id, slot] : local->room().state().exams().slots()) {
    const Exam* original = shared.room().state().exams().find(slot.record.local.shared);
    if (!original) continue;
    changes[original->id].insert("copied");
    // In service, the original may be the newer of the two.
    if (!shared.is_in_service() && original->request.side != slot.record.request.side) {
      changes[original->id].insert("side");
    }
  }
  return changes;
}

/// For the exams of the shared copy that the viewer may list. It holds no patient data.
views::Json stored_json(const Host& shared, const ChangesByExam& changes, const Viewer& viewer) {
  const room::State& state = shared.room().state();
  views::Json rows = views::Json::array();
  if (!viewer.may_ask(QueryKind::exams)) return rows;
  for (const auto& [id, names] : changes) {
    const Exam* exam = state.exams().find(id);
    if (!exam || room::disclosure_of(viewer, *exam, state) == Disclosure::hidden) continue;
    const EstablishmentId hospital = viewer.only_hospital();
    if (hospital && exam->request.establishment != hospital) continue;
    if (rows.size() == stored_rows_max) break;
    rows.push_back({{"exam", exam_number(shared.directory(), id)}, {"changes", names}});
  }
  return rows;
}

void send_reply(Host& host, const AskedQuery& asked, Errc code, std::string json = {}) {
  host.tell(asked.connection,
            QueryReply{asked.query.query, code, host.room().applied(), true, std::move(json)});
}

}  // namespace

void Rooms::answer_local_query(Now now, Host& host, AskedQuery asked) {
  const Errc admitted = admit_query(shared_, asked.query, now, asked.key);
  if (admitted != Errc::ok) return send_reply(host, asked, admitted);
  const std::optional<bool> confirms = asks_to_confirm(asked.query.argument);
  if (!confirms) {
    return send_reply(host, asked, Errc::bad_value,
                      R"({"error":"the only key is confirm, with true or false"})");
  }
  const bool has_room = status().room != 0;
  if (!*confirms || has_room) return reply_to_local_query(now, asked);
  if (confirmations_.size() >= confirmations_max) return send_reply(host, asked, Errc::busy);
  if (mode_.state() != LocalState::open) {
    const Viewer viewer = *asker_of(shared_, now, asked);
    const bool is_awaited = mode_.state() == LocalState::awaiting;
    const Role role = confirming_role(shared_, viewer, now.boot - mode_.entered_at());
    const Errc code = !is_awaited          ? Errc::wrong_state
                      : role == Role::none ? Errc::unauthorised
                                           : Errc::ok;
    Accessor who = accessor_of(viewer);
    if (role != Role::none) who.role = role;
    shared_.audit().record(
        who, {.kind = AuditKind::command, .what = "confirm_local_room", .outcome = code});
    if (code != Errc::ok) return send_reply(host, asked, code);
    confirmed_by_ = viewer.person;
    mode_.confirm(now.boot);
  }
  confirmations_.push_back(std::move(asked));
}

void Rooms::reply_to_local_query(Now now, const AskedQuery& asked) {
  Host* const host = host_of(asked.connection);
  if (!host) return;
  const auto viewer = asker_of(shared_, now, asked);
  if (!viewer) return send_reply(*host, asked, viewer.error().code);
  const bool has_failed = status().room == 0 && asks_to_confirm(asked.query.argument) == true;
  if (has_failed) {
    return send_reply(*host, asked,
                      journal_error_ != Errc::ok ? journal_error_ : Errc::wrong_state);
  }
  const bool is_awaited = mode_.state() == LocalState::awaiting;
  const Millis awaited_for = now.boot - mode_.entered_at();
  views::Json reply = local_room_json(shared_);
  reply["may_confirm"] = is_awaited && confirming_role(shared_, *viewer, awaited_for) != Role::none;
  reply["confirmers"] = views::Json::array();
  for (const PersonId id : is_awaited ? connected_confirmers(shared_) : std::set<PersonId>{}) {
    reply["confirmers"].push_back(shared_.directory().person(id)->name);
  }
  const auto stored = setup_.ports ? setup_.ports->stored_changes() : std::vector<StoredChange>{};
  reply["stored"] = stored_json(shared_, changes_since_cut(shared_, local(), stored), *viewer);
  send_reply(*host, asked, Errc::ok,
             reply.dump(-1, ' ', false, views::Json::error_handler_t::replace));
}

}  // namespace vigie::actors
