// The part of Rooms that answers QueryKind::local: the state of the local room, and a
// person's decision to open or close it. It is a query because nobody can open a session while the
// centre is cut off. It is admitted like any query, but a QueryRunner serves one room, and this
// reply concerns both and may have to wait until the local room has opened.
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "actors/core/room/visibility.hpp"
#include "actors/host/alone/rooms.hpp"
#include "actors/host/queries/node_view.hpp"
#include "actors/host/queries/outstanding.hpp"
#include "actors/host/queries/query_runner.hpp"
#include "messages/replies/local.hpp"
#include "messages/replies/untrusted_json.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/node/local_room_port.hpp"

namespace vigie::actors {
namespace {

constexpr std::size_t confirmations_max = 64;
constexpr std::size_t stored_rows_max = 500;

Role leading_role(const Person& person, Set<Role> roles, SiteId centre) {
  if (roles.contains(Role::site_lead) && person.site == centre) return Role::site_lead;
  return roles.contains(Role::duty_head) ? Role::duty_head : Role::none;
}

using ChangesByExam = std::map<ExamId, std::set<replies::LocalChange>>;

ChangesByExam changes_since_cut(const NodeView& shared, const room::State* local,
                                const std::vector<StoredChange>& stored) {
  using enum replies::LocalChange;
  constexpr replies::LocalChange by_kind[] = {cancel, side, order, patient};
  ChangesByExam changes;
  for (const StoredChange& one : stored)
    changes[one.exam].insert(by_kind[static_cast<std::size_t>(one.kind)]);
  for (const FileReport& unforwarded : shared.store_and_forward.reports()) {
    if (std::holds_alternative<Sign>(unforwarded.report))
      changes[exam_of(unforwarded)].insert(signed_);
  }
  if (!local) return changes;
  for (const auto& [id, slot] : local->exams().slots()) {
    const Exam* original = shared.shell.room.state().exams().find(slot.record.local.shared);
    if (!original) continue;
    changes[original->id].insert(copied);
    // In service, the original may be the newer of the two.
    if (shared.service.problem() != ServiceProblem::none &&
        original->request.side != slot.record.request.side) {
      changes[original->id].insert(side);
    }
  }
  return changes;
}

/// The site leads of this centre and the duty heads who are connected to this node.
std::set<PersonId> connected_confirmers(const NodeView& shared) {
  std::set<PersonId> confirmers;
  for (const auto& [person, roles] : shared.presence.connected_people()) {
    if (leading_role(*person, roles, shared.shell.settings.self) == Role::none) continue;
    confirmers.insert(person->id);
  }
  return confirmers;
}

/// A reader may confirm if no lead is connected, or if they have left the question unanswered.
/// @return The role in which the viewer may confirm; Role::none if they may not.
Role confirming_role(const NodeView& shared, const Viewer& viewer, Millis awaited_for) {
  const Key* key = shared.shell.directory().key(viewer.key);
  const Person* person = shared.shell.directory().person(viewer.person);
  if (!key || !person) return Role::none;
  const Set<Role> roles = roles_through(*key, *person);
  const Role leading = leading_role(*person, roles, shared.shell.settings.self);
  if (leading != Role::none || !roles.contains(Role::reader)) return leading;
  const bool is_left_to_readers =
      awaited_for >= Rooms::confirmer_timeout || connected_confirmers(shared).empty();
  return is_left_to_readers ? Role::reader : Role::none;
}

/// What this centre knows about the shared exams that the viewer may list, and its copy of the
/// shared room does not show. @param local The local room; null if there is none.
std::vector<replies::ChangedExam> changed_exams(const NodeView& shared, const room::State* local,
                                                const std::vector<StoredChange>& stored,
                                                const Viewer& viewer) {
  const room::State& state = shared.shell.room.state();
  std::vector<replies::ChangedExam> rows;
  if (!viewer.may_ask(QueryKind::exams)) return rows;
  for (const auto& [id, changes] : changes_since_cut(shared, local, stored)) {
    const Exam* exam = state.exams().find(id);
    if (!exam || room::disclosure_of(viewer, *exam, state) == Disclosure::hidden) continue;
    const EstablishmentId hospital = viewer.only_hospital();
    if (hospital && exam->request.establishment != hospital) continue;
    if (rows.size() == stored_rows_max) break;
    rows.push_back({exam_number(shared.shell.directory(), id), {changes.begin(), changes.end()}});
  }
  return rows;
}

enum class LocalAction { show, confirm, ask_return };

/// Nothing: the argument is not {}, {"confirm": BOOLEAN} or {"return": BOOLEAN}.
std::optional<LocalAction> local_action(const std::string& argument) {
  if (argument.empty()) return LocalAction::show;
  const auto json = replies::parse_untrusted(argument);
  if (!json.is_object()) return std::nullopt;
  if (json.empty()) return LocalAction::show;
  const bool confirms = json.contains("confirm");
  if (json.size() != 1 || !json.front().is_boolean() || !(confirms || json.contains("return")))
    return std::nullopt;
  if (!json.front().get<bool>()) return LocalAction::show;
  return confirms ? LocalAction::confirm : LocalAction::ask_return;
}

/// Records the attempt in the audit trail. @param role As of confirming_role().
Errc admit_local_action(const Host& shared, const Viewer& viewer, Role role, bool is_possible,
                        const char* what) {
  const Errc code = !is_possible         ? Errc::wrong_state
                    : role == Role::none ? Errc::unauthorised
                                         : Errc::ok;
  Accessor who = accessor_of(viewer);
  if (role != Role::none) who.role = role;
  shared.audit().record(who, {.kind = AuditKind::command, .what = what, .outcome = code});
  return code;
}

Result<Viewer> admit_local_query(const Host& shared, Now now, const AskedQuery& asked) {
  return admit_query({shared.node().room_view(now), asked.query, asked.key, shared.audit()});
}

void send_reply(Host& host, const AskedQuery& asked, Errc code, std::string json = {}) {
  host.tell(asked.connection,
            QueryReply{asked.query.query, code, host.room().applied(), true, std::move(json)});
}

}  // namespace

void Rooms::list_local_exams(codec::LocalSummary& summary) {
  summarise_local_work(shared_.room().state(), local() ? &local()->room().state() : nullptr,
                       setup_.ports->stored_changes(), summary);
}

void Rooms::answer_local_query(Now now, Host& host, AskedQuery asked) {
  const auto viewer = admit_local_query(shared_, now, asked);
  if (!viewer) return send_reply(host, asked, viewer.error().code);
  const auto action = local_action(asked.query.argument);
  if (!action) {
    return send_reply(host, asked, Errc::bad_value,
                      error_json("the only key is confirm or return, with true or false"));
  }
  const Role role = confirming_role(shared_.node(), *viewer, mode_.awaited_for(now.boot));
  if (action == LocalAction::ask_return) {
    const Errc code =
        admit_local_action(shared_, *viewer, role, mode_.may_ask_return(), "return_local_room");
    if (code != Errc::ok) return send_reply(host, asked, code);
    mode_.ask_return();
  }
  if (action != LocalAction::confirm || status().room != 0) return reply_to_local_query(now, asked);
  if (confirmations_.size() >= confirmations_max) return send_reply(host, asked, Errc::busy);
  if (mode_.state() != LocalState::open) {
    const Errc code =
        admit_local_action(shared_, *viewer, role, mode_.may_confirm(), "confirm_local_room");
    if (code != Errc::ok) return send_reply(host, asked, code);
    confirmed_by_ = viewer->person;
    mode_.confirm();
  }
  confirmations_.push_back(std::move(asked));
}

void Rooms::reply_to_local_query(Now now, const AskedQuery& asked) {
  Host* const host = host_of(asked.connection);
  if (!host) return;
  const auto viewer = admit_local_query(shared_, now, asked);
  if (!viewer) return send_reply(*host, asked, viewer.error().code);
  const bool has_failed =
      status().room == 0 && local_action(asked.query.argument) == LocalAction::confirm;
  if (has_failed) {
    return send_reply(*host, asked,
                      journal_error_ != Errc::ok ? journal_error_ : Errc::wrong_state);
  }
  const bool is_awaited = mode_.may_confirm();
  const Millis awaited_for = mode_.awaited_for(now.boot);
  const NodeView& node = shared_.node();
  replies::LocalRoom reply = local_room_status(node);
  const bool may_decide = confirming_role(node, *viewer, awaited_for) != Role::none;
  reply.may_confirm = may_decide && is_awaited;
  reply.may_return = may_decide && mode_.may_ask_return();
  if (reply.steady_in_ms) reply.steady_in_ms = mode_.steady_in(now.boot);
  reply.outstanding = outstanding(node, now, *viewer);
  std::erase_if(*reply.outstanding, [&](const replies::Outstanding& row) {
    return !row.exam || row.site != shared_.settings().site_name;
  });
  reply.confirmers.emplace();
  for (const PersonId id : is_awaited ? connected_confirmers(node) : std::set<PersonId>{}) {
    reply.confirmers->push_back(shared_.directory().person(id)->name);
  }
  const auto stored = setup_.ports ? setup_.ports->stored_changes() : std::vector<StoredChange>{};
  reply.stored = changed_exams(node, local() ? &local()->room().state() : nullptr, stored, *viewer);
  send_reply(*host, asked, Errc::ok, replies::json_text(reply));
}

}  // namespace vigie::actors
