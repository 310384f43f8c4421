// Turns what happens on this node's HL7 connections into link records
// (messages/types/protocol/link.hpp).
//
// A first failure is recorded, but is no incident. A centre that sees it and has had a later
// message records that message, which ends the failures. So a hospital that fails over raises no
// alarm. If hospitals share a feed, each also has a record "FEED/HOSPITAL" for its TLS, framing and
// address failures, which the others' messages do not end.
#pragma once

#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "actors/core/room/rules/links.hpp"
#include "messages/types/node/hospital_trying.hpp"
#include "nodes/hospital/live_feed.hpp"
#include "ops/telemetry/node_metrics.hpp"

namespace vigie::hospital {

/// How long the feed may be quiet at this time of its hospital's day; 0: for ever.
Millis silence_allowed(const LiveFeed& feed, UtcTime now);

/// A message that got through, or a failure.
struct LinkEvent {
  LinkFault fault = LinkFault::none;
  UtcTime certificate_ends = {};
  /// The hospital whose order the room took or could not take; "": one of several.
  std::optional<std::string> sender = {};
  BootTime at = steady_now();
};

/// What a connection shows of its sender. Any part may be missing.
struct LinkPeer {
  EstablishmentId named;  ///< in its bytes
  std::string address = {};
  std::vector<std::string> certificate = {};  ///< the names in it
};

/// Any thread.
class LinkMonitor {
 public:
  LinkMonitor(SiteId self, const std::vector<settings::FeedSettings>& feeds);

  void note_inbound(const std::string& feed, const LinkEvent& event);
  /// A well-framed message has arrived.
  void note_sender(const LiveFeed& live, const LinkPeer& peer);
  /// A connection has failed before a message arrived.
  void note_fault(const LiveFeed& live, LinkFault fault, const LinkPeer& peer);
  void note_outbound(const std::string& feed, const LinkEvent& event);
  /// Follows the feed's state and sets its gauges. Call each second, and after mapping it.
  void follow(const LiveFeed& feed, telemetry::DoorMetrics& metrics);

  /// This centre's records that differ from the room's in a way that matters.
  NoteLinks changes(const room::State& state, FedTime now, bool is_in_service,
                    BootTime boot = steady_now());
  std::vector<HospitalTrying> hospitals_trying(BootTime now = steady_now()) const;
  /// Why this node has no active feed with that name and hospital; empty: it has one. An empty
  /// argument matches any, but a trial's or an engine's feed must be named.
  std::string_view why_unready(const std::string& feed, const std::string& hospital) const;

 private:
  struct Failures {
    std::uint32_t count = 0;
    BootTime first = {}, last = {};
    void add(BootTime at);
  };
  struct Direction {
    BootTime message_at;
    UtcTime certificate_ends;
    LinkFault fault = LinkFault::none;
    Failures failures;
    void note(const LinkEvent& event);
    bool is_down(BootTime now) const;
  };
  struct Link {
    settings::FeedSettings settings;
    std::string hospital;  ///< empty: the whole feed's link
    LinkPeer last_peer;
    Direction inbound, outbound;
    std::map<std::string, Failures> trying;  ///< by LinkEvent::sender
    BootTime active_since;                   ///< 0: the feed is inactive
    std::set<std::string> accepted;          ///< its hospitals that the directory has
    Millis silence_max;
    bool is_silent_here = false;
  };
  /// One room's records of a feed, and the present on its clock and on this node's.
  struct Recorded {
    std::vector<const room::StoredLink*> all;
    LinkRecord own;
    FedTime now;
    BootTime boot;
    FedTime fed(BootTime at) const { return at ? now - (boot - at) : FedTime{}; }
  };
  Link* link_of(const LiveFeed& live, const hl7::FeedEstablishment& hospital);
  LinkDirection judge(Direction& seen, LinkDirection LinkRecord::* way, const Recorded& recorded,
                      Millis silence_max) const;
  void judge_silence(const Link& link, const Recorded& recorded, LinkDirection& inbound) const;
  void follow_service(bool is_in_service, BootTime now);

  SiteId self_;
  mutable std::mutex mutex_;
  std::map<std::string, Link> links_;
  BootTime serving_since_;  ///< 0: the centre is out of service
};

}  // namespace vigie::hospital
