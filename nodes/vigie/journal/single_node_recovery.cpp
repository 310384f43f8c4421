#include "nodes/vigie/journal/single_node_recovery.hpp"

#include <algorithm>

#include "actors/core/replica/members.hpp"
#include "actors/core/room/levels.hpp"
#include "messages/codec/proposal_codec.hpp"
#include "messages/types/node/site_change.hpp"

namespace vigie::cli {

std::vector<std::string> other_centres(const Directory& directory, const std::string& site) {
  std::vector<std::string> names;
  for (const Site& other : directory.sites) {
    if (other.name != site && other.membership != Membership::removed) names.push_back(other.name);
  }
  return names;
}

SingleNodeRecovery::SingleNodeRecovery(const storage::Recovered& found, room::Room room,
                                       Term newest)
    : found_(found), room_(std::move(room)), term_(next(std::max(found.hard.term, newest))) {
  const Site* self = room_.directory().site_named(found_.identity.site);
  if (self && self->membership != Membership::removed) self_ = self->id;
}

Result<storage::WriteBatch> SingleNodeRecovery::go_on(Generation newest_known, std::uint32_t drawn,
                                                      const std::optional<PublicKey>& key) {
  const std::string& name = found_.identity.site;
  if (!self_) return Error{Errc::not_found, "its federation has no centre " + name};
  const std::uint32_t number = number_of(std::max(newest_known, found_.identity.generation)) + 1;
  if (number > 0xff) return Error{Errc::limit_reached, "a federation has 255 generations"};
  storage::WriteBatch batch;
  batch.generation = Generation{number << 24 | (drawn & 0xffffffu)};
  batch.hard = HardState{term_, self_};
  if (!room::levels::hears_survivors(room_.level())) {
    if (auto said = say(SetLevel{room::levels::of_survivors}); !said) return said.error();
  }
  Site self;
  self.name = name;
  if (key) {  // while the others still count: the last voter cannot rejoin
    self.node_key = *key;
    if (auto said = order(SiteChange::rejoin, self); !said) return said.error();
  }
  const Membership is = room_.directory().site(self_)->membership;
  if (is == Membership::learner) {
    if (auto said = order(SiteChange::promote, self); !said) return said.error();
  }
  for (const std::string& other : other_centres(room_.directory(), name)) {
    Site lost;
    lost.name = other;
    if (auto said = order(SiteChange::rejoin, lost); !said) return said.error();
  }
  const Member* was = replica::find_member(room_.state().scalars().members, self_);
  const Site& site = *room_.directory().site(self_);
  const Member alone{self_, true, was ? was->priority : site.priority, site.generation};
  const LogIndex index = next(room_.applied());
  entries_.push_back({index, term_, EntryKind::configuration, replica::encode_members({alone})});
  batch.entries = std::move(entries_);
  batch.values.emplace_back("recovered", std::to_string(found_.identity.boot.value));
  batch.values.emplace_back("superseded", "");
  return batch;
}

Result<void> SingleNodeRecovery::order(SiteChange what, Site site) {
  return say(ChangeSite{what, std::move(site)});
}

/// As this centre's own node, to whose word the others' later join.
Result<void> SingleNodeRecovery::say(Command command) {
  Proposal proposal;
  for (const Key& key : room_.directory().keys) {
    if (key.node == self_ && !key.revoked) proposal.key = key.id;
  }
  proposal.door = self_;
  proposal.command = std::move(command);
  const LogIndex index = next(room_.applied());
  const FedTime at = room_.now();
  room::Effects effects;
  const Answer answer = room_.apply(index, at, proposal, effects);
  if (answer.code != Errc::ok) {
    const std::string why =
        answer.text.empty() ? std::string(errc_info(answer.code).text) : answer.text;
    return Error{Errc::bad_value, std::string(name_of(proposal.command)) + ": " + why};
  }
  entries_.push_back({index, term_, EntryKind::command,
                      Payload(codec::make_entry_payload(at, codec::encode_proposal(proposal)))});
  return {};
}

}  // namespace vigie::cli
