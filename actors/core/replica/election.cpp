// Elections: pre-vote, vote, stickiness, handing over (Ongaro 2014,
// sections 3.4, 4.2.3, 9.6, 3.10).
#include <algorithm>
#include <tuple>

#include "actors/core/replica/replica.hpp"
#include "messages/types/base/assert.hpp"

namespace vigie::replica {

namespace {

constexpr Millis quiet_max = 12_s;

}  // namespace

void Replica::arm_election() {
  election_at_ = std::max(now_, quiet_until_) + random(config_.election_min, config_.election_max);
}

// Requests and votes leave only now, so the election timeout starts now. The other voters' disks
// may be as slow as this one: they get that time too. On a fast disk this changes nothing.
void Replica::hard_persisted() {
  // An election that had a winner is over, even if that leader has failed since.
  const bool is_decided = leader_ || leader_heard_in_ == hard_.term;
  if (is_decided || !hard_.vote || candidate_lost_in_ == hard_.term) return;
  quiet_until_ = now_ + std::min((now_ - hard_posted_) * 3 / 2, quiet_max);
  arm_election();
}

// The candidate has probably failed, so waiting for its election would only delay the next.
void Replica::stop_awaiting_candidate() {
  candidate_lost_in_ = hard_.term;
  if (now_ >= quiet_until_) return;
  quiet_until_ = {};
  arm_election();
}

// Pre-votes need no disk. Granted during a slow election, they would start the next one too early.
bool Replica::is_awaiting_election() const { return !is_hard_durable() || now_ < quiet_until_; }

// Somebody leads, or did a moment ago: no reason for an election (check-quorum's other half).
bool Replica::is_sticky() const {
  return is_leader() || (leader_ && now_ - leader_contact_ < config_.election_min);
}

bool Replica::can_campaign() const { return members_.is_voter(config_.self) && !installing_; }

void Replica::become_follower(Term term, SiteId leader) {
  VIGIE_ASSERT(term >= hard_.term);
  if (is_leader()) {
    refuse_reads();
    transfer_.reset();
  }
  if (term > hard_.term) hard_ = {term, {}};
  role_ = Role::follower;
  is_standing_ = false;
  leader_ = leader;
  if (leader) quiet_until_ = {};
  arm_election();
}

void Replica::campaign(bool pre, bool transfer) {
  role_ = pre ? Role::pre_candidate : Role::candidate;
  if (!pre) hard_ = {next(hard_.term), config_.self};
  is_standing_ |= !pre;
  forget_leaving();
  own_vote_ = pre;  // a real one counts once it is synced: persisted()
  leader_ = {};
  if (pre) campaign_began_ = now_;
  arm_election();
  const Term term = pre ? next(hard_.term) : hard_.term;
  for (Progress& peer : peers_) {
    peer.vote.reset();
    peer.has_voted &= pre;
    if (!peer.member.voter) continue;
    const VoteRequest request{pre, transfer, log_.last_index(), log_.last_term()};
    if (pre) {
      say(peer.member.site, term, request);
    } else {
      say_after_write(peer.member.site, request);
    }
  }
  tally();
}

void Replica::tally() {
  std::size_t granted = own_vote_ && is_voter() ? 1 : 0;
  std::size_t refused = 0;
  for (const Progress& peer : peers_) {
    if (!peer.member.voter || !peer.vote) continue;
    ++(*peer.vote ? granted : refused);
  }
  if (refused >= quorum()) return become_follower(hard_.term, {});
  if (granted < quorum() || !own_vote_) return;  // persisted() counts again
  if (role_ == Role::pre_candidate) return campaign(false, false);
  become_leader();
}

void Replica::become_leader() {
  VIGIE_ASSERT(role_ == Role::candidate && own_vote_);
  role_ = Role::leader;
  is_standing_ = false;
  quiet_until_ = {};
  leader_ = config_.self;
  for (Progress& peer : peers_) peer.restart(log_.last_index(), now_);
  log_.append({next(log_.last_index()), hard_.term, EntryKind::noop, {}});
  term_start_ = log_.last_index();
  shown_ = {};
  prefer_at_ = now_ + config_.election_max * 2;
  heartbeat_at_ = now_ + config_.heartbeat;
  for (Progress& peer : peers_) send_entries(peer, false);
}

// Two with equal logs ask at the same moment: the lower number goes first, or both would lose a
// whole timeout. A moment is a heartbeat, for requests that cross are a round trip apart; not
// longer, so that one who cannot win stands in nobody's way.
bool Replica::goes_first(SiteId other, const VoteRequest& request) const {
  return request.pre && role_ == Role::pre_candidate && config_.self < other &&
         now_ - campaign_began_ < config_.heartbeat && can_campaign() &&
         request.last_index == log_.last_index() && request.last_term == log_.last_term();
}

void Replica::on(SiteId from, Term term, VoteRequest& request) {
  if (request.pre && is_awaiting_election()) return;
  const bool is_free =
      hard_.vote == from || (!hard_.vote && !leader_) || (request.pre && term > hard_.term);
  const bool is_up_to_date = std::tie(request.last_term, request.last_index) >=
                             std::make_tuple(log_.last_term(), log_.last_index());
  const bool has_commit = request.last_index >= commit_seen_;
  // Whoever is asked votes: only voters are, by the list of who asks, and ours may be behind.
  const bool granted = is_free && is_up_to_date && has_commit && !goes_first(from, request);
  const VoteAnswer answer{request.pre, granted};
  if (request.pre) return say(from, granted ? term : hard_.term, answer);
  if (!granted) return say(from, answer);
  hard_.vote = from;
  arm_election();
  say_after_write(from, answer);
}

void Replica::on(SiteId from, Term term, VoteAnswer& answer) {
  if (is_standing_ && !answer.pre && answer.granted && term == hard_.term) count_late_vote(from);
  const Role asking = answer.pre ? Role::pre_candidate : Role::candidate;
  const Term asked = answer.pre && answer.granted ? next(hard_.term) : hard_.term;
  if (role_ != asking || term != asked) return;
  find(from)->vote = answer.granted;
  tally();
}

// A candidate that timed out and asks for pre-votes has changed neither its term, its vote nor its
// log. Votes that slow disks release only now are therefore as valid as they would have been
// before.
void Replica::count_late_vote(SiteId from) {
  find(from)->has_voted = true;
  if (role_ != Role::pre_candidate) return;
  const auto votes = std::ranges::count_if(
      peers_, [](const Progress& peer) { return peer.member.voter && peer.has_voted; });
  if (static_cast<std::size_t>(votes) + (is_voter() ? 1 : 0) < quorum()) return;
  VIGIE_ASSERT(hard_.vote == config_.self && is_hard_durable());  // see tick()
  role_ = Role::candidate;
  become_leader();
}

void Replica::on(SiteId, Term, TimeoutNow&) {
  if (!is_leader() && can_campaign()) campaign(false, true);
}

}  // namespace vigie::replica
