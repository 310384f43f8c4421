#include "tests/sim/administrator.hpp"

#include <cstring>

#include "actors/core/room/rules/invitations.hpp"
#include "messages/types/node/site_change.hpp"

namespace vigie::sim {
namespace {

constexpr std::uint32_t look = 0, gone = 1;
/// So long it may try to take part with what it has left.
constexpr Time noticed_after = 8 * second;
constexpr SiteId rotated_site{1};

/// Nobody else's.
PublicKey key_drawn(std::uint32_t number) {
  PublicKey key{0xff, 0xff};
  std::memcpy(key.data() + 2, &number, sizeof number);
  return key;
}

}  // namespace

Administrator::Administrator(Town& town)
    : town_(town),
      caller_(town.world, town.network, town.records, "administrator", {1},
              doors_from({1}, town.sites), key_of({person_administrator}), town.fork()) {
  town.world.join(*this);
  client::SessionWish wish;
  wish.role = Role::administrator;
  caller_.open(std::move(wish), {});
  town.world.at(town.world.now() + 2 * second, *this, look);
}

void Administrator::on_event(std::uint32_t kind, std::uint64_t value) {
  if (kind == gone) {
    Centre& centre = town_.centre({static_cast<std::uint16_t>(value)});
    // The order is given; but while it alone reaches a majority, nobody else can lead and remove
    // it. A voter's machine is not taken away.
    if (!is_no_member(centre.site)) {
      return town_.world.at(town_.world.now() + 2 * second, *this, gone, value);
    }
    centre.crash(-1);
    centre.stay_down(true);
    stages_[centre.site] = Stage::none;
    centre.lose_local_data();
    return centre.lose_data();
  }
  for (const auto& centre : town_.centres) {
    if (centre) look_after(centre->site);
  }
  ++looks_;
  if (caller_.session().unanswered() == 0) {
    if (looks_ % 5 == 0) change_key();
    if (looks_ % 10 == 2) change_person_key();
    if (looks_ == 12)
      caller_.send(ChangeKey{room::invitation_key(invitation_secret), {person_assistant}, {}, {}});
    if (looks_ % 20 == 8) move_site();
    if (looks_ % 20 == 18) caller_.send(RetirePerson{{person_leaver + looks_ / 20 % leavers}});
  }
  town_.world.at(town_.world.now() + 2 * second, *this, look);
}

void Administrator::look_after(SiteId site) {
  Centre& centre = town_.centre(site);
  Stage& stage = stages_[site];
  Time& since = out_since_[site];
  if (!centre.is_out()) since = town_.world.now();
  const bool noticed = town_.world.now() - since >= noticed_after;
  if (stage == Stage::none && noticed) {
    centre.take_out();
    return order(SiteChange::rejoin, site, Stage::joining);
  }
  if (stage == Stage::joining && !centre.is_out()) {
    return order(SiteChange::promote, site, Stage::promoting);
  }
  if (stage == Stage::promoting && is_voter(site)) stage = Stage::none;
}

/// The first centre's, over and over: another comes beside it, then the older one is over.
void Administrator::change_key() {
  for (const auto& centre : town_.centres) {
    const actors::Host* host = centre ? centre->host() : nullptr;
    if (!host || !host->replica().is_settled_leader() || host->room().level() < Level{7}) continue;
    const Directory& directory = host->directory();
    const auto keys = directory.node_keys(rotated_site);
    if (keys.empty()) return;
    RotateKey change{directory.key_with(keys.front())->id, {}, {}};
    if (keys.size() == 1) change.next = key_drawn(looks_);
    return caller_.send(change, [](const Answer&) {});
  }
}

/// Confirms a second key for the assistant, and revokes it the next time.
void Administrator::change_person_key() {
  ChangeKey change;
  change.person = {person_assistant};
  change.revoke = second_key_.has_value();
  change.key = second_key_.value_or(key_drawn(looks_));
  second_key_ = change.revoke ? std::nullopt : std::optional(change.key);
  caller_.send(change, [](const Answer&) {});
}

/// The simulated network ignores addresses, so only the directory changes.
void Administrator::move_site() {
  const std::string name = site_named({2}).name;
  caller_.send(MoveSite{name, name + ":" + std::to_string(7000 + looks_ % 1000)},
               [](const Answer&) {});
}

void Administrator::order(SiteChange what, SiteId site, Stage then) {
  stages_[site] = Stage::ordered;
  ChangeSite change;
  change.what = what;
  change.site = site_named(site);
  // Its first key may have been revoked. Rotations take the low numbers.
  if (site == rotated_site) change.site.node_key = key_drawn(~looks_);
  town_.world.note("site order", static_cast<std::uint64_t>(what), site.value);
  caller_.send(change, [this, site, then](const Answer& answer) { ordered(site, then, answer); });
}

void Administrator::ordered(SiteId site, Stage then, const Answer& answer) {
  town_.world.note("site ordered", site.value, static_cast<std::uint64_t>(answer.code));
  // A new voter waits for those who are away; everything else is ordered anew.
  const bool refused = answer.code != Errc::ok && then != Stage::promoting;
  stages_[site] = refused ? Stage::none : then;
  if (refused) return;
  Centre& centre = town_.centre(site);
  if (then == Stage::joining) {
    centre.lose_data();
    if (town_.chance.percent(30)) centre.lose_local_data();
    centre.stay_down(false);
    centre.start();
  } else if (then == Stage::leaving) {
    town_.world.at(town_.world.now() + 15 * second, *this, gone, site.value);
  }
}

/// Null while nobody leads, or while a change of the members is under way.
const std::vector<Member>* Administrator::members() const {
  for (const auto& centre : town_.centres) {
    const actors::Host* host = centre ? centre->host() : nullptr;
    if (!host || !host->replica().is_settled_leader()) continue;
    const replica::Replica& leader = host->replica();
    return leader.members_since() <= leader.commit() ? &leader.members() : nullptr;
  }
  return nullptr;
}

bool Administrator::is_voter(SiteId site) const {
  const std::vector<Member>* all = members();
  const Member* member = all ? replica::find_member(*all, site) : nullptr;
  return member && member->voter;
}

bool Administrator::is_no_member(SiteId site) const {
  const std::vector<Member>* all = members();
  return all && !replica::find_member(*all, site);
}

bool Administrator::grow() {
  if (!is_settled() || town_.centres.size() <= static_cast<std::size_t>(town_.sites) + 1) {
    return false;
  }
  Centre& spare = *town_.centres.back();
  if (spare.is_up() || !is_no_member(spare.site)) return false;
  order(SiteChange::add, spare.site, Stage::joining);
  return true;
}

bool Administrator::shrink() {
  Centre& spare = *town_.centres.back();
  const bool there = spare.site.value > town_.sites && is_settled() && is_voter(spare.site);
  if (there) order(SiteChange::remove, spare.site, Stage::leaving);
  return there;
}

bool Administrator::is_settled() const {
  for (const auto& [site, stage] : stages_) {
    if (stage != Stage::none) return false;
  }
  for (const auto& centre : town_.centres) {
    if (centre && centre->is_out()) return false;
  }
  return true;
}

}  // namespace vigie::sim
