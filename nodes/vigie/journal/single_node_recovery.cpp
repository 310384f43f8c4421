#include "nodes/vigie/journal/single_node_recovery.hpp"

#include <algorithm>

#include "actors/core/replica/members.hpp"
#include "messages/codec/proposal_codec.hpp"
#include "messages/types/node/site_change.hpp"
#include "messages/types/protocol/command.hpp"
#include "messages/types/protocol/wire.hpp"

namespace vigie::cli {
namespace {

/// 2026-01-01T00:00Z, before the first federation. Never change it: earlier recoveries used it.
constexpr UtcTime numbering_origin{1'767'225'600'000};
constexpr Millis clock_tolerance = 5_min;
/// Stands in for the time since the journal's last entry when the clock is wrong.
constexpr Millis assumed_outage = 24_h * 30;

std::uint64_t numbers_in(Millis span) {
  if (span <= 0_ms) return 0;
  return static_cast<std::uint64_t>(span.value) * exam_numbers_per_second / 1000;
}

/// False for a time that only an unset or wrong clock can have put into a journal.
bool is_plausible(UtcTime time) {
  return time >= numbering_origin &&
         numbers_in(time + assumed_outage - numbering_origin) <= skipped_sequence_max;
}

}  // namespace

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

Result<storage::WriteBatch> SingleNodeRecovery::go_on(Generation newest_known,
                                                      std::uint32_t random_bits, UtcTime now,
                                                      const std::optional<PublicKey>& key) {
  const std::string& name = found_.identity.site;
  if (!self_) return Error{Errc::not_found, "the journal's directory has no centre " + name};
  const std::uint32_t number = number_of(std::max(newest_known, found_.identity.generation)) + 1;
  if (number > 0xff)
    return Error{Errc::limit_reached, "a federation can be recovered at most 255 times"};
  storage::WriteBatch batch;
  batch.generation = Generation{number << 24 | (random_bits & 0xffffffu)};
  batch.hard = HardState{term_, self_};
  // The node would raise the level by itself as soon as it is the only member.
  if (room_.level() < level_min) {
    if (auto appended = append_command(SetLevel{level_min}); !appended) return appended.error();
  }
  if (auto skipped = skip_exam_numbers(now); !skipped) return skipped.error();
  if (key) {
    if (auto replaced = replace_own_key(*key); !replaced) return replaced.error();
  }
  Site self;
  self.name = name;
  const Membership is = room_.directory().site(self_)->membership;
  if (is == Membership::learner) {
    if (auto appended = order(SiteChange::promote, self); !appended) return appended.error();
  }
  for (const std::string& other : other_centres(room_.directory(), name)) {
    Site lost;
    lost.name = other;
    if (auto appended = order(SiteChange::rejoin, lost); !appended) return appended.error();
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

Result<void> SingleNodeRecovery::skip_exam_numbers(UtcTime now) {
  std::uint64_t highest = 0;
  for (const room::DoorCounter& counter : room_.state().scalars().doors) {
    highest = std::max(highest, counter.last);
  }
  const std::uint64_t through = last_skipped_sequence(highest, room_.state().utc(), now);
  if (through > skipped_sequence_max) {
    return bad_value("no exam numbers are left for today's date; check this machine's clock");
  }
  return append_command(SkipExamNumbers{through});
}

/// A centre gets a new key by rejoining, which the last voter cannot do. If an earlier recovery
/// left this one the last, a lost centre is a voter for the next few entries.
Result<void> SingleNodeRecovery::replace_own_key(const PublicKey& key) {
  Site self;
  self.name = found_.identity.site;
  self.node_key = key;
  const std::vector<std::string> others = other_centres(room_.directory(), self.name);
  const bool is_voter = room_.directory().site(self_)->membership != Membership::learner;
  if (is_voter && wanted_voters(room_.directory()) == 1 && !others.empty()) {
    Site other;
    other.name = others.front();
    if (auto appended = order(SiteChange::promote, other); !appended) return appended;
  }
  return order(SiteChange::rejoin, self);
}

Result<void> SingleNodeRecovery::order(SiteChange what, Site site) {
  return append_command(ChangeSite{what, std::move(site)});
}

/// As this centre's own node, to whose word the others' later join.
Result<void> SingleNodeRecovery::append_command(Command command) {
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

bool is_clock_behind(UtcTime journal_time, UtcTime now) {
  return now + clock_tolerance < journal_time;
}

std::uint64_t last_skipped_sequence(std::uint64_t highest, UtcTime journal_time, UtcTime now) {
  const bool is_dated = is_plausible(journal_time);
  if (is_dated && is_clock_behind(journal_time, now)) now = journal_time + assumed_outage;
  const std::uint64_t by_clock = numbers_in(now - numbering_origin);
  if (highest < by_clock) return by_clock;
  // An earlier recovery ran on a machine whose clock was ahead.
  const Millis outage = is_dated ? now - journal_time : assumed_outage;
  return highest + numbers_in(outage + clock_tolerance);
}

}  // namespace vigie::cli
