#include "actors/host/cluster/membership.hpp"

#include <algorithm>

#include "ops/telemetry/log.hpp"

namespace vigie::actors {

using What = replica::MemberChange::What;

namespace {

const char* name_of(What what) {
  static constexpr const char* names[] = {"add_learner", "promote", "remove"};
  return names[static_cast<std::size_t>(what)];
}

}  // namespace

/// What the directory wants of `site` next and the members are not.
std::optional<replica::MemberChange> MembershipChanges::pending_change_for(const Site& site) const {
  const Member* is = replica::find_member(replica_.members(), site.id);
  if (site.membership == Membership::removed) {
    return is ? std::optional(replica::MemberChange{What::remove, *is}) : std::nullopt;
  }
  if (site.membership == Membership::founding) return std::nullopt;
  // It lost its data since: the one that forgot goes before the one that begins anew comes.
  if (is && is->generation != site.generation) return replica::MemberChange{What::remove, *is};
  if (!is) {
    const Member wanted{site.id, false, site.priority, site.generation};
    return replica::MemberChange{What::add_learner, wanted};
  }
  if (site.membership == Membership::voter && !is->voter && may_vote(site.id)) {
    return replica::MemberChange{What::promote, *is};
  }
  return std::nullopt;
}

/// All of it, this node's own removal last: it sees to the others before it goes.
std::vector<replica::MemberChange> MembershipChanges::pending_changes() const {
  std::vector<replica::MemberChange> pending_changes;
  for (const Site& site : room_.directory().sites) {
    if (auto change = pending_change_for(site)) pending_changes.push_back(*change);
  }
  const auto is_other = [&](const auto& change) { return change.member.site != settings_.self; };
  std::stable_partition(pending_changes.begin(), pending_changes.end(), is_other);
  return pending_changes;
}

/// Does every voter have the log in which `change` begins? One that was away when a new site came
/// to vote does not know it, and would not vote for it: it may be the only one that holds the
/// newest entry.
bool MembershipChanges::is_known_to_all(const replica::MemberChange& change) const {
  const bool is_new =
      change.what == What::promote && !leadership_transfer_.is_listed(change.member.site);
  const auto knows_change = [&](const Member& member) {
    return !member.voter || member.site == settings_.self || replica_.is_caught_up(member.site);
  };
  return !is_new || std::all_of(replica_.members().begin(), replica_.members().end(), knows_change);
}

/// Are enough of the voters that `change` leaves up and level with the log? It is in force from the
/// append on: without them it could never be committed, and nothing after it either. And is there
/// one left whom everybody knows?
bool MembershipChanges::leaves_enough(Now now, const replica::MemberChange& change) const {
  const auto members = replica::changed(replica_.members(), change);
  if (!members) return false;
  const auto is_up = [&](const Member& member) {
    if (!member.voter || member.site == settings_.self) return member.voter;
    const auto peer = peers_.all().find(member.site);
    return peer != peers_.all().end() && quarantine_of(peer->second).empty() &&
           replica_.is_caught_up(member.site);
  };
  const auto up = std::count_if(members->begin(), members->end(), is_up);
  if (static_cast<std::size_t>(up) <= replica::voters(*members) / 2) return false;
  // Who is away may know nobody but the voters of its site file: one of them is to lead it in.
  const auto is_known = [&](const Member& member) {
    return leadership_transfer_.is_listed(member.site) && is_up(member);
  };
  const auto& all = peers_.all();
  const bool is_away = std::any_of(all.begin(), all.end(), [&](const auto& peer) {
    return peer.first != change.member.site && peers_.is_silent(now, peer.second);
  });
  return !is_away || !leadership_transfer_.is_listed(change.member.site) ||
         std::any_of(members->begin(), members->end(), is_known);
}

/// A learner votes only with the log, and with all its exams (design D13).
bool MembershipChanges::may_vote(SiteId site) const {
  const auto peer = peers_.all().find(site);
  if (peer == peers_.all().end() || !peer->second.status) return false;
  const codec::SiteStatus& status = *peer->second.status;
  return replica_.is_caught_up(site) && status.archive_complete && status.archive_checked;
}

std::vector<SiteId> MembershipChanges::missing_voters() const {
  std::vector<SiteId> missing;
  for (const Member& m : replica_.members()) {
    const bool is_there = m.site == settings_.self || replica_.is_caught_up(m.site);
    if (m.voter && !is_there) missing.push_back(m.site);
  }
  return missing;
}

void MembershipChanges::order(Now now) {
  if (!shell_.leads || replica_.members_since() > replica_.commit()) return;
  if (settings_.local_room) return;  // its directory describes the shared room's members
  std::string waits;
  for (const replica::MemberChange& change : pending_changes()) {
    if (leaves_enough(now, change) && is_known_to_all(change)) {
      make(now, change);
      break;
    }
    waits += (waits.empty() ? "" : ", ") + describe_change(change);
  }
  if (waits == waits_) return;
  waits_ = std::move(waits);
  if (waits_.empty()) return;
  telemetry::log_warning(
      "members_wait",
      {{"what", waits_},
       {"why",
        "the change would leave too few running voters, or none that an absent centre knows"},
       {"advice", "see ops/docs/runbook-rejoin.md"}});
}

void MembershipChanges::make(Now now, const replica::MemberChange& change) {
  if (change.member.site == settings_.self) {  // another one leads, and removes it
    static_cast<void>(leadership_transfer_.hand_over(now, true));
    return;
  }
  const auto index = replica_.change(now.boot, change);
  if (!index) return;  // not now: asked again within a second
  telemetry::log_info(
      "members_change",
      {{"what", name_of(change.what)}, {"member", change.member.site}, {"index", *index}});
}

/// For people: "remove lyon".
std::string MembershipChanges::describe_change(const replica::MemberChange& change) const {
  const Site* site = room_.directory().site(change.member.site);
  return std::string(name_of(change.what)) + " " + (site ? site->name : "?");
}

}  // namespace vigie::actors
