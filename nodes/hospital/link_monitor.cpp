#include "nodes/hospital/link_monitor.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "messages/hl7/orders/fields.hpp"
#include "messages/support/text.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::hospital {
namespace {

constexpr Millis link_down_after = 10_s;        // longer than an election or a failover
constexpr Millis link_refresh = 10_min;         // of the time of the last message
constexpr Millis transient_retention = 10_min;  // longer than any pause between retries

/// The other faults are configuration errors, and remain when the sender gives up.
bool is_transient(LinkFault fault) { return fault >= LinkFault::not_accepted; }

/// What the settings and the directory decide.
LinkRecord configured_link(const settings::FeedSettings& feed, const std::string& only,
                           const Directory& directory, SiteId self) {
  LinkRecord record{feed.name};
  const Site* site = directory.site(self);
  if (feed.trial || !site || !is_door(feed, directory, site->name)) return record;
  for (const std::string& name : feed.establishments) {
    const Establishment* known = directory.establishment_named(name);
    if (known && (only.empty() || name == only)) record.hospitals.push_back(known->id);
  }
  record.takes_protocols = feed.results && feed.protocol_ack == settings::FeedProtocolAck::client;
  return record;
}

}  // namespace

Millis silence_allowed(const LiveFeed& feed, UtcTime now) {
  using settings::Band;
  const int hour = feed.clock.hour(now);
  const Band band = hour < 8 ? Band::night : hour < 18 ? Band::day : Band::evening;
  Millis otherwise;
  for (const settings::SilenceRule& rule : feed.settings.silent_after) {
    if (rule.band == band) return rule.after;
    if (rule.band == Band::always) otherwise = rule.after;
  }
  return otherwise;
}

void LinkMonitor::Failures::add(BootTime at) {
  *this = {count + 1, count > 0 ? std::min(first, at) : at, std::max(last, at)};
}

void LinkMonitor::Direction::note(const LinkEvent& event) {
  if (event.fault == LinkFault::none) {
    *this = {event.at, event.certificate_ends, fault, {}};
  } else {
    fault = event.fault;
    failures.add(event.at);
  }
}

bool LinkMonitor::Direction::is_down(BootTime now) const {
  const BootTime until = is_transient(fault) ? failures.last : now;
  return failures.count > 1 && until - failures.first >= link_down_after;
}

LinkMonitor::LinkMonitor(SiteId self, const std::vector<settings::FeedSettings>& feeds)
    : self_(self) {
  for (const settings::FeedSettings& feed : feeds) {
    links_[feed.name].settings = feed;
    if (feed.engine || feed.establishments.size() == 1) continue;
    for (const std::string& hospital : feed.establishments) {
      Link& link = links_[feed.name + '/' + hospital] = links_.at(feed.name);
      link.settings.name += '/' + hospital;
      link.settings.results.reset();
      link.hospital = hospital;
    }
  }
}

/// Null unless the hospital shares its feed. Its first alias is its name in the directory.
LinkMonitor::Link* LinkMonitor::link_of(const LiveFeed& live,
                                        const hl7::FeedEstablishment& hospital) {
  const auto at = links_.find(live.settings.name + '/' + hospital.aliases.front());
  return at == links_.end() ? nullptr : &at->second;
}

void LinkMonitor::note_sender(const LiveFeed& live, const LinkPeer& peer) {
  if (!live.feed) return;
  const std::lock_guard lock(mutex_);
  for (const hl7::FeedEstablishment& hospital : live.feed->establishments) {
    Link* link = hospital.id == peer.named ? link_of(live, hospital) : nullptr;
    if (!link) continue;
    link->inbound.note({});
    link->last_peer = peer;
  }
}

/// The failure is that of the one hospital that fits best, and otherwise the whole feed's.
void LinkMonitor::note_fault(const LiveFeed& live, LinkFault fault, const LinkPeer& peer) {
  if (fault == LinkFault::none || !live.feed) return;
  const std::lock_guard lock(mutex_);
  const auto labels = support::split(support::join(peer.certificate, "."), ".");
  Link* const whole = &links_.at(live.settings.name);
  // Without a certificate, an unknown sender's handshake may be a port scan.
  const bool may_be_scan =
      labels.empty() && (fault == LinkFault::certificate_refused || fault == LinkFault::tls_failed);
  Link* failing = may_be_scan ? nullptr : whole;
  std::array<bool, 4> best{};
  for (const hl7::FeedEstablishment& hospital : live.feed->establishments) {
    Link* link = link_of(live, hospital);
    if (!link) return whole->inbound.note({fault});
    const auto is_its_name = [&](const auto& label) { return hl7::answers_to(hospital, label); };
    const std::array clues{hospital.id == peer.named,  // the strongest first
                           !labels.empty() && link->last_peer.certificate == peer.certificate,
                           std::ranges::any_of(labels, is_its_name),
                           !peer.address.empty() && link->last_peer.address == peer.address};
    if (clues < best || !std::ranges::contains(clues, true)) continue;
    failing = std::exchange(best, clues) == clues ? whole : link;
  }
  if (failing) failing->inbound.note({fault});
}

void LinkMonitor::note_inbound(const std::string& feed, const LinkEvent& event) {
  const std::lock_guard lock(mutex_);
  Link& link = links_.at(feed);
  const Failures before = link.inbound.failures;
  link.inbound.note(event);
  std::erase_if(link.trying,
                [&](const auto& one) { return event.at - one.second.last > transient_retention; });
  if (event.fault != LinkFault::none) {
    if (event.sender) link.trying[*event.sender].add(event.at);
  } else if (event.sender) {
    link.trying.erase(*event.sender);
    link.trying.erase("");
  } else if (link.inbound.fault == LinkFault::not_accepted && !link.settings.engine) {
    link.inbound.failures = before;  // a message that did not need the room proves nothing
  }
}

void LinkMonitor::note_outbound(const std::string& feed, const LinkEvent& event) {
  const std::lock_guard lock(mutex_);
  links_.at(feed).outbound.note(event);
}

void LinkMonitor::follow(const LiveFeed& feed, telemetry::DoorMetrics& metrics) {
  const std::lock_guard lock(mutex_);
  const std::string& name = feed.settings.name;
  Link& link = links_.at(name);
  const bool is_active = feed.feed && feed.is_listening;
  if (!is_active || !link.active_since) link.active_since = is_active ? steady_now() : BootTime{};
  link.accepted = feed.hospitals;
  link.silence_max = is_active && !feed.settings.trial ? silence_allowed(feed, utc_now()) : 0_ms;
  const Millis quiet = steady_now() - feed.last_message;
  const bool is_silent = link.silence_max > 0_ms && quiet > link.silence_max;
  metrics.feed_silent.of(name).set(quiet.value / 1000);
  metrics.feed_late.of(name).set(is_silent ? 1 : 0);
  if (std::exchange(link.is_silent_here, is_silent) == is_silent) return;
  telemetry::log_warning(is_silent ? "feed_silent" : "feed_speaks",
                         {{"feed", name}, {"quiet", quiet}});
}

/// Starts from the stored record, so that the result differs only where that is worth a log entry.
LinkDirection LinkMonitor::judge(Direction& seen, LinkDirection LinkRecord::* way,
                                 const Recorded& recorded, Millis silence_max) const {
  LinkDirection out = recorded.own.*way;
  const FedTime message_at = recorded.fed(seen.message_at);
  const Millis refresh =
      silence_max > 0_ms ? std::min(link_refresh, silence_max / 2) : link_refresh;
  // Converting between the clocks is not exact, so a later message must be clearly later.
  bool is_wanted =
      (message_at > out.message_at + 1_s && recorded.now - out.message_at >= refresh) ||
      seen.certificate_ends != out.certificate_ends;
  for (const room::StoredLink* link : recorded.all) {
    const LinkDirection& other = link->record.*way;
    is_wanted |= other.failing_since && out.message_at <= other.failing_since &&
                 other.failing_since < message_at;
    if (link->site != self_ && other.message_at > recorded.fed(seen.failures.first))
      seen.failures = {};
  }
  if (message_at && is_wanted) {
    out.message_at = message_at;
    out.certificate_ends = seen.certificate_ends;
  }
  const bool lasts = seen.is_down(recorded.boot) && !is_transient(seen.fault);
  if (recorded.boot - seen.failures.last > (lasts ? 12_h : transient_retention)) seen.failures = {};
  const FedTime since = recorded.fed(seen.failures.first);
  if (!since || since > out.failing_since + 1_s) out.failing_since = since;
  if (since) out.fault = seen.fault;
  out.is_down = seen.is_down(recorded.boot);
  return out;
}

/// A feed is silent only if no centre has heard it, which only a centre in service can know.
void LinkMonitor::judge_silence(const Link& link, const Recorded& recorded,
                                LinkDirection& inbound) const {
  if (link.silence_max == 0_ms || !serving_since_ || inbound.is_down) return;
  const LinkDirection& stored = recorded.own.inbound;
  const bool was_silent = stored.is_down && stored.fault == LinkFault::silent;
  if (!was_silent && recorded.boot - serving_since_ < link_down_after) return;
  const BootTime begun = was_silent ? BootTime{} : link.active_since;  // a restart is no message
  FedTime last_message_at = recorded.fed(std::max(link.inbound.message_at, begun));
  for (const room::StoredLink* other : recorded.all)
    last_message_at = std::max(last_message_at, other->record.inbound.message_at);
  if (recorded.now - last_message_at <= link.silence_max) return;
  inbound.fault = LinkFault::silent;
  inbound.failing_since = was_silent ? stored.failing_since : recorded.now;
  inbound.is_down = true;
}

/// What failed while the centre was out of service says nothing about the hospitals.
void LinkMonitor::follow_service(bool is_in_service, BootTime now) {
  if (is_in_service == static_cast<bool>(serving_since_)) return;
  serving_since_ = is_in_service ? now : BootTime{};
  for (auto& [name, link] : links_) {
    for (Direction* way : {&link.inbound, &link.outbound}) {
      if (is_in_service && is_transient(way->fault)) way->failures = {};
    }
  }
}

NoteLinks LinkMonitor::changes(const room::State& state, FedTime now, bool is_in_service,
                               BootTime boot) {
  const std::lock_guard lock(mutex_);
  const bool is_shared = !state.local_room();
  if (is_shared) follow_service(is_in_service, boot);
  NoteLinks changed;
  for (auto& [name, link] : links_) {
    LinkRecord record = configured_link(link.settings, link.hospital, state.directory(), self_);
    const room::StoredLink* stored = state.links().find(room::link_key(name, self_));
    const Recorded recorded{room::links_of(state, name),
                            stored ? stored->record : LinkRecord{name, record.hospitals}, now,
                            boot};
    if (!stored && record.hospitals.empty()) continue;
    record.inbound = judge(link.inbound, &LinkRecord::inbound, recorded, link.silence_max);
    record.outbound = judge(link.outbound, &LinkRecord::outbound, recorded, 0_ms);
    if (is_shared) judge_silence(link, recorded, record.inbound);
    if (record != recorded.own) changed.links.push_back(std::move(record));
  }
  for (const auto& [key, slot] : state.links().slots()) {
    const std::string& name = slot.record.record.feed;
    if (slot.record.site == self_ && !links_.contains(name)) changed.links.push_back({name});
  }
  return changed;
}

std::vector<HospitalTrying> LinkMonitor::hospitals_trying(BootTime now) const {
  const std::lock_guard lock(mutex_);
  std::vector<HospitalTrying> rows;
  for (const auto& [feed, link] : links_) {
    for (const auto& [sender, tries] : link.trying) {
      if (now - tries.last <= transient_retention)
        rows.push_back({sender, feed, tries.count, now - tries.first, now - tries.last});
    }
  }
  std::ranges::stable_sort(rows, {}, &HospitalTrying::establishment);
  return rows;
}

std::string_view LinkMonitor::why_unready(const std::string& feed,
                                          const std::string& hospital) const {
  const std::lock_guard lock(mutex_);
  std::string_view why = "unknown_feed";
  for (const auto& [name, link] : links_) {
    if (feed.empty() ? link.settings.trial || link.settings.engine : name != feed) continue;
    if (!hospital.empty() && !std::ranges::contains(link.settings.establishments, hospital))
      continue;
    if (link.active_since && (hospital.empty() || link.accepted.contains(hospital))) return {};
    why = "feed_inactive";
  }
  return why;
}

}  // namespace vigie::hospital
