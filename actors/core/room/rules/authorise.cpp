// Who may send what (commands.inc), decided in apply against the directory at that index (design
// D10).
#include <algorithm>

#include "actors/core/room/context.hpp"
#include "actors/core/room/levels.hpp"
#include "actors/core/room/local_rules.hpp"
#include "messages/types/holds.hpp"

namespace vigie::room {
namespace {

/// What only a leader proposes: a centre that was removed does it until another one leads.
bool is_leaders_duty(const Command& command) {
  return holds_any<Tick, ExpireSession, SiteContact, Checkpoint>(command);
}

}  // namespace

Errc authorise(const State& state, const Proposal& proposal, const Session* session) {
  // The first directory is brought by a node's own file: there is nobody yet who could allow it.
  const bool founding =
      state.directory().version == 0 && holds_any<ApplyDirectory>(proposal.command);
  if (founding || founds_local_room(state, proposal.command)) return Errc::ok;
  const Key* key = state.directory().key(proposal.key);
  if (!key || !key->is_good(state.utc())) return Errc::unknown_key;
  Role role = Role::none;
  if (session) {
    if (session->key != proposal.key) return Errc::unauthorised;
    const Person* person = state.directory().person(session->person);
    if (!person) return Errc::unauthorised;
    const Role held = qualifying_role(state, *person, session->role);
    if (!person->roles.contains(held)) return Errc::unauthorised;
    const bool is_limited = levels::limits_concentrators(state.scalars().level) &&
                            !roles_through(*key, *person).contains(held);
    if (is_limited) return Errc::unauthorised;
    role = session->role;
    // Of all who hold the role, one has the duty and its rights (R3).
    const bool takes_it = holds_any<TakeDuty>(proposal.command);
    if (role == Role::duty_head && !takes_it && !has_duty(state, session->person))
      role = Role::none;
  } else if (key->node) {
    if (key->node != proposal.door) return Errc::unauthorised;
    const Site* site = state.directory().site(key->node);
    if (!site) return Errc::unauthorised;
    const bool is_gone = site->membership == Membership::removed;
    if (is_gone && !is_leaders_duty(proposal.command)) return Errc::unauthorised;
    const bool is_survivors = holds_any<ChangeSite>(proposal.command);
    if (is_survivors && !levels::hears_survivors(state.scalars().level)) return Errc::unauthorised;
    const bool is_hold = holds_any<Hold, Resume>(proposal.command);
    if (is_hold && !levels::lets_hospital_hold(state.scalars().level)) return Errc::unauthorised;
    const auto* reopen = std::get_if<Reopen>(&proposal.command);
    if (reopen && std::ranges::count(exams_to_reopen(state), reopen->exam) > 0) return Errc::ok;
    role = Role::node;
  }
  return command_info(proposal.command.index()).is_for(role) ? Errc::ok : Errc::unauthorised;
}

}  // namespace vigie::room
