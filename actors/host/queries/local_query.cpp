#include "actors/host/queries/local_query.hpp"

#include <map>

#include "actors/core/room/visibility.hpp"
#include "messages/types/exam_number.hpp"

namespace vigie::actors {
namespace {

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
  for (const FileReport& kept : shared.store_and_forward.reports()) {
    if (std::holds_alternative<Sign>(kept.report)) changes[exam_of(kept)].insert(signed_);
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

}  // namespace

replies::LocalRoom local_room_status(const NodeView& node) {
  const LocalRoomView& view = node.shell.local_room;
  const Person* confirmer = node.shell.directory().person(view.confirmed_by);
  return {.state = view.status.state,
          .since = view.status.since,
          .shared_as_of = view.status.shared_as_of,
          .exams = view.exams,
          .stored_messages = view.stored_messages,
          .confirmed_by = confirmer ? confirmer->name : std::string{},
          .unavailable = std::string(view.unavailable)};
}

std::set<PersonId> connected_confirmers(const NodeView& shared) {
  std::set<PersonId> confirmers;
  for (const auto& [person, roles] : shared.presence.connected_people()) {
    if (leading_role(*person, roles, shared.shell.settings.self) == Role::none) continue;
    confirmers.insert(person->id);
  }
  return confirmers;
}

Role confirming_role(const NodeView& shared, const Viewer& viewer, bool is_overdue) {
  const Key* key = shared.shell.directory().key(viewer.key);
  const Person* person = shared.shell.directory().person(viewer.person);
  if (!key || !person) return Role::none;
  const Set<Role> roles = roles_through(*key, *person);
  const Role leading = leading_role(*person, roles, shared.shell.settings.self);
  if (leading != Role::none || !roles.contains(Role::reader)) return leading;
  const bool is_left_to_readers = is_overdue || connected_confirmers(shared).empty();
  return is_left_to_readers ? Role::reader : Role::none;
}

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

}  // namespace vigie::actors
