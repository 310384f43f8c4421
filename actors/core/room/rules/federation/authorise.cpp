// Who may send what (commands.inc), decided in apply against the directory at that index (design
// D10).
#include <algorithm>
#include <variant>
#include <vector>

#include "actors/core/room/rules/confinement.hpp"
#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/levels.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/state/blank.hpp"
#include "messages/types/base/holds.hpp"

namespace vigie::room {
namespace {

/// What only a leader proposes: a centre that was removed does it until another one leads.
bool is_leaders_duty(const Command& command) {
  return holds_any<Tick, ExpireSession, SiteContact, Checkpoint>(command);
}

/// Whether all that a command names is of one hospital. The command's own rule refuses what does
/// not exist. Commands are recognised by their members, so that a new one is confined too.
struct WithinHospital {
  const State& state;
  EstablishmentId hospital;

  bool has(const Exam* exam) const { return !exam || exam->request.establishment == hospital; }
  bool has(ExamId id) const { return has(state.exams().find(state.resolve(id))); }
  bool has(const OrderKey& key) const { return has(find_exam(state, {{}, key})); }
  bool has(const ExamRef& ref) const { return ref.id ? has(ref.id) : has(ref.key); }
  bool has(const Request& order) const { return order.establishment == hospital && has(order.key); }
  bool has(const MemoKey& key) const { return key.hospital == hospital; }
  bool has(const Bits128& key) const {
    const Unmatched* record = state.unmatched().find(key);
    return !record || record->hospital == hospital;
  }
  template <class Item>
  bool has(const std::vector<Item>& items) const {
    return std::ranges::all_of(items, [this](const Item& item) { return this->has(item); });
  }

  bool operator()(const Forget& c) const {
    return (!c.hospital || c.hospital == hospital) && has(c.memos) && has(c.unmatched) &&
           (c.exams.empty() || c.listed_under == hospital);
  }
  bool operator()(const SetObjection& c) const { return c.listed_under == hospital; }
  bool operator()(const Submit& c) const { return has(c.requests); }
  bool operator()(const Amend& c) const { return has(c.request); }
  bool operator()(const LinkOrder& c) const {
    const auto closed = trace_of(c.record);
    return has(c.exam) && has(c.same) && has(c.key) && (!closed || closed->hospital == hospital);
  }
  template <class C>
  bool operator()(const C& c) const {
    if constexpr (requires { c.exam; }) return has(c.exam);
    if constexpr (requires { EstablishmentId{c.hospital}; }) return c.hospital == hospital;
    return true;
  }
};

}  // namespace

EstablishmentId confined_to(const Directory& directory, PersonId person, Role role) {
  if (role != Role::assistant && role != Role::auditor) return {};
  const Person* found = directory.person(person);
  return found && found->roles.contains(role) ? found->establishment : EstablishmentId{};
}

Result<void> check_confinement(const State& state, PersonId person, Role role,
                               const Command& command) {
  const EstablishmentId own = confined_to(state.directory(), person, role);
  if (!own || !command_info(command.index()).is_for(role)) return {};
  if (std::visit(WithinHospital{state, own}, command)) return {};
  const Establishment* hospital = state.directory().establishment(own);
  return error_of(Errc::unauthorised, Why::another_hospital, {hospital ? hospital->name : ""});
}

bool may_send(const State& state, const Person& person, Role role, const Command& command) {
  if (!person.roles.contains(qualifying_role(state, person, role))) return false;
  // Of all who hold the role, one has the duty and its rights (R3).
  if (role == Role::duty_head && !holds_any<TakeDuty>(command) && !has_duty(state, person.id))
    role = Role::none;
  return command_info(command.index()).is_for(role);
}

Errc authorise(const State& state, const Proposal& proposal, const Session* session) {
  // A node brings the first level and directory from its own files: nobody could allow them yet.
  const bool founding =
      state.directory().version == 0 && holds_any<SetLevel, ApplyDirectory>(proposal.command);
  if (founding || founds_local_room(state, proposal.command)) return Errc::ok;
  const Key* key = state.directory().key(proposal.key);
  if (!key || !key->is_good(state.utc())) return Errc::unknown_key;
  Role role = Role::none;
  if (session) {
    if (session->key != proposal.key) return Errc::unauthorised;
    const Person* person = state.directory().person(session->person);
    if (!person) return Errc::unauthorised;
    const Role held = qualifying_role(state, *person, session->role);
    const bool is_limited = levels::limits_concentrators(state.scalars().level) &&
                            !roles_through(*key, *person).contains(held);
    const bool may = !is_limited && may_send(state, *person, session->role, proposal.command);
    return may ? Errc::ok : Errc::unauthorised;
  }
  if (key->node) {
    if (key->node != proposal.door) return Errc::unauthorised;
    const Site* site = state.directory().site(key->node);
    if (!site) return Errc::unauthorised;
    const bool is_gone = site->membership == Membership::removed;
    // Its local room must still rise, to sign and deliver the exams that it holds.
    const bool raises_local_room = state.local_room() && holds_any<SetLevel>(proposal.command);
    if (is_gone && !is_leaders_duty(proposal.command) && !raises_local_room)
      return Errc::unauthorised;
    const bool is_survivors = holds_any<ChangeSite>(proposal.command);
    if (is_survivors && !levels::accepts_survivor_recovery(state.scalars().level))
      return Errc::unauthorised;
    const bool is_hold = holds_any<Hold, Resume>(proposal.command);
    if (is_hold && !levels::lets_hospital_hold(state.scalars().level)) return Errc::unauthorised;
    const auto* reopen = std::get_if<Reopen>(&proposal.command);
    if (reopen && std::ranges::contains(exams_to_reopen(state), reopen->exam)) return Errc::ok;
    role = Role::node;
  }
  return command_info(proposal.command.index()).is_for(role) ? Errc::ok : Errc::unauthorised;
}

}  // namespace vigie::room
