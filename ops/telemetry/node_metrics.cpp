#include "ops/telemetry/node_metrics.hpp"

#include <algorithm>
#include <cctype>

#include "messages/support/text.hpp"
#include "ops/telemetry/version.hpp"

namespace vigie::telemetry {
namespace {

using Names = std::vector<std::string>;

// From 0.1 ms, a synced write on a good disk, to a minute.
const Buckets short_times = {0.0001, 0.00025, 0.0005, 0.001, 0.0025, 0.005, 0.01,
                             0.025,  0.05,    0.1,    0.25,  0.5,    1,     5};
const Buckets canary_times = {0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30};
// From a second to three hours, with the four target times among them.
const Buckets waiting_times = {1, 5, 15, 30, 60, 180, 300, 600, 1200, 2700, 7200, 10800};

Labelled<Counter> counters(Metrics& metrics, const char* name, const char* help, const char* label,
                           Names values) {
  return {std::move(values), [=, &metrics](const std::string& value) -> Counter& {
            return metrics.counter(name, help, {{label, value}});
          }};
}
Labelled<Gauge> gauges(Metrics& metrics, const char* name, const char* help, const char* label,
                       Names values) {
  return {std::move(values), [=, &metrics](const std::string& value) -> Gauge& {
            if (value == "other") return no_metrics().gauge("", "");  // a 0 there would alarm
            return metrics.gauge(name, help, {{label, value}});
          }};
}
Labelled<Histogram> histograms(Metrics& metrics, const char* name, const char* help,
                               const Buckets& buckets, const char* label, Names values) {
  return {std::move(values), [=, &metrics](const std::string& value) -> Histogram& {
            return metrics.histogram(name, help, buckets, {{label, value}});
          }};
}
Labelled<Counter> rejected(Metrics& metrics, const char* door, Names reasons) {
  return {std::move(reasons), [=, &metrics](const std::string& reason) -> Counter& {
            return metrics.counter("vigie_messages_rejected_total",
                                   "Messages rejected before they became a command",
                                   {{"door", door}, {"reason", reason}});
          }};
}

Labelled<Gauge> certificate_ends(Metrics& metrics, const char* certificate, Names feeds) {
  return {std::move(feeds), [=, &metrics](const std::string& feed) -> Gauge& {
            if (feed == "other") return no_metrics().gauge("", "");
            return metrics.gauge("vigie_certificate_expiry_timestamp_seconds",
                                 "Expiry of a feed's certificate, in Unix time; 0 if it has none",
                                 {{"certificate", certificate}, {"feed", feed}});
          }};
}

Labelled<Counter> reported_from(Metrics& metrics, const std::string& origin, Names centres) {
  return {std::move(centres), [=, &metrics](const std::string& reading) -> Counter& {
            return metrics.counter("vigie_exams_reported_total",
                                   "Signed exams, by receiving centre and reading centre",
                                   {{"origin", origin}, {"reading", reading}});
          }};
}

Names local_state_names() {
  using enum LocalState;
  Names names;
  for (const LocalState state : {closed, awaiting, open, returning}) {
    names.emplace_back(name_of(state));
  }
  return names;
}

/// Of people.
Names role_names() {
  Names names;
  for (int r = 1; r < role_count; ++r) {
    const auto role = static_cast<Role>(r);
    if (role != Role::node) names.emplace_back(name_of(role));
  }
  return names;
}
Names state_names() {
  Names names;
  for (int i = 0; i < exam_state_count; ++i) {
    names.push_back(support::lower_case(name_of(static_cast<ExamState>(i))));
  }
  return names;
}
Names urgency_names() { return {"p0", "p1", "p2", "p3"}; }
Names decline_names() { return {"images", "skill", "conflict"}; }
Names mode_names() {
  Names names;
  for (int i = 0; i <= static_cast<int>(node_mode_last); ++i) {
    names.push_back(support::lower_case(name_of(static_cast<NodeMode>(i))));
  }
  return names;
}

Names command_names() {
  Names names;
  for (std::size_t i = 0; i < std::variant_size_v<Command>; ++i) {
    names.emplace_back(command_info(i).name);
  }
  return names;
}
Names event_names() {
  constexpr int highest = 255;
  const std::string_view unknown = name_of(static_cast<EventKind>(highest));
  Names names;
  for (int i = 1; i < highest; ++i) {
    const std::string_view name = name_of(static_cast<EventKind>(i));
    if (name != unknown && name != name_of(EventKind::none)) names.emplace_back(name);
  }
  return names;
}

Names with(Names names, const Names& more) {
  names.insert(names.end(), more.begin(), more.end());
  return names;
}

void set_one(const Labelled<Gauge>& set, std::size_t position) {
  for (std::size_t i = 0; i < set.size(); ++i) set.at(i).set(i == position ? 1 : 0);
}

constexpr std::pair<int, const char*> hl7_codes[] = {
    {100, "hl7_segment_sequence"}, {101, "hl7_required_field"}, {102, "hl7_data_type"},
    {103, "hl7_table_value"},      {200, "hl7_message_type"},   {201, "hl7_event_code"},
    {202, "hl7_processing_id"},    {203, "hl7_version_id"},     {204, "hl7_unknown_key"},
    {207, "hl7_application_error"}};

}  // namespace

std::vector<std::string> errc_names() {
  constexpr std::uint16_t beyond = 1000;  // "other" catches what a newer version adds above
  const std::string_view unknown = errc_name(static_cast<Errc>(0xffff));
  Names names;
  for (std::uint16_t i = 1; i < beyond; ++i) {
    const std::string_view name = errc_name(static_cast<Errc>(i));
    if (name != unknown) names.emplace_back(name);
  }
  return names;
}

std::vector<std::string> hl7_reasons() {
  Names names;
  for (const auto& [code, name] : hl7_codes) names.emplace_back(name);
  return names;
}

std::string hl7_reason(int code) {
  for (const auto& [known, name] : hl7_codes) {
    if (known == code) return name;
  }
  return "hl7_application_error";
}

ServiceMetrics::ServiceMetrics(Metrics& m)
    : in_service(m.gauge("vigie_in_service", "1 while this centre's own proposals commit")),
      site_in_service(m, "vigie_site_in_service",
                      "1 while a centre is in service; reliable if this node is in service"),
      problems(m, "vigie_service_problem", "1 for each centre that is out of service, by reason"),
      relayed(m, "vigie_peer_relayed", "1 for each peer that is reached only through a relay") {}

LocalRoomMetrics::LocalRoomMetrics(Metrics& m)
    : phase(gauges(m, "vigie_local_room_state", "1 for the current state of the local room",
                   "state", local_state_names())),
      exams_left(m.gauge("vigie_local_room_exams", "Exams that only this centre's local room has")),
      longest_wait(gauges(m, "vigie_local_room_oldest_wait_seconds",
                          "Longest wait for a regulator or a reader in the local room", "urgency",
                          urgency_names())),
      stored_messages(m.gauge("vigie_local_room_stored_messages",
                              "Acknowledged HL7 messages that wait for the shared room")),
      unusable(m.gauge("vigie_local_room_unusable",
                       "1 while the local room's journal cannot be opened")),
      imported(m.counter("vigie_local_room_imported_total",
                         "Exams of this centre's local room that the shared room imported")),
      failed_replays(m.counter("vigie_local_room_failed_replays_total",
                               "Stored HL7 messages that the shared room refused")) {}

RaftMetrics::RaftMetrics(Metrics& m, const NodeLabels& labels)
    : has_leader(m.gauge("vigie_raft_has_leader", "1 while this node knows a leader")),
      is_leader(m.gauge("vigie_raft_is_leader", "1 while this node is the leader")),
      role(gauges(m, "vigie_raft_role", "1 for the current role", "role",
                  {"follower", "pre_candidate", "candidate", "leader", "learner"})),
      term(m.gauge("vigie_raft_term", "Current term")),
      commit_index(m.gauge("vigie_raft_commit_index", "Highest index known to be committed")),
      applied_index(m.gauge("vigie_raft_applied_index", "Highest index applied to the room")),
      voters(m.gauge("vigie_raft_voters", "Voters of the current configuration")),
      leader_changes(
          m.counter("vigie_raft_leader_changes_total", "Times this node became the leader")),
      proposals_failed(counters(m, "vigie_raft_proposals_failed_total",
                                "Proposals that were not committed", "reason", errc_names())),
      commit_seconds(m.histogram("vigie_raft_commit_duration_seconds",
                                 "Time from append to commit, on the leader", short_times)),
      peer_lag(gauges(m, "vigie_raft_peer_lag_entries",
                      "Entries that a peer lacks; 0 unless this node is the leader", "peer",
                      labels.peers)),
      peer_last_contact(gauges(m, "vigie_raft_peer_last_contact_seconds",
                               "Time since the last message from a peer", "peer", labels.peers)),
      peer_up(gauges(m, "vigie_raft_peer_up", "1 while the link to a peer is up", "peer",
                     labels.peers)),
      clock_offset(gauges(m, "vigie_clock_offset_seconds",
                          "How far a peer's clock is ahead of this node's, less the network delay",
                          "peer", labels.peers)),
      time_ahead(m.gauge("vigie_federation_time_ahead_seconds",
                         "How far the federation's time is ahead of a majority of the clocks")),
      time_unconfirmed(m.gauge("vigie_federation_time_unconfirmed",
                               "1 while the clocks have disagreed since this node started")),
      retention_suspended(
          m.gauge("vigie_retention_suspended", "1 while no exam expires because of the clocks")) {
  for (const char* reason : {"duplicate", "forgot", "itself"}) {
    peer_quarantined.emplace_back(labels.peers, [&m, reason](const std::string& peer) -> Gauge& {
      if (peer == "other") return no_metrics().gauge("", "");
      return m.gauge("vigie_raft_peer_quarantined", "1 while a peer is quarantined",
                     {{"peer", peer}, {"reason", reason}});
    });
  }
}

void RaftMetrics::forget_peers() {
  for (const auto* row : {&peer_lag, &peer_last_contact, &peer_up, &clock_offset}) {
    for (std::size_t i = 0; i < row->size(); ++i) row->at(i).set(0);
  }
  for (const auto& row : peer_quarantined) {
    for (std::size_t i = 0; i < row.size(); ++i) row.at(i).set(0);
  }
}

void RaftMetrics::learn_peer(const std::string& name) {
  for (auto* row : {&peer_lag, &peer_last_contact, &peer_up, &clock_offset}) row->learn(name);
  for (auto& row : peer_quarantined) row.learn(name);
}

void RaftMetrics::set_role(std::size_t position) { set_one(role, position); }

StorageMetrics::StorageMetrics(Metrics& m)
    : sync_seconds(m.histogram("vigie_storage_sync_duration_seconds",
                               "Duration of a batched write and its sync", short_times)),
      synced_entries(m.counter("vigie_storage_synced_entries_total", "Log entries made durable")),
      free_bytes(
          m.gauge("vigie_storage_free_bytes", "Free space on the data directory's file system")),
      size_bytes(m.gauge("vigie_storage_size_bytes", "Size of the data directory's file system")),
      journal_bytes(m.gauge("vigie_storage_journal_bytes", "Bytes of the journal on disk")),
      intake_stopped(m.gauge("vigie_storage_intake_stopped",
                             "1 while requests are refused because the disk is full")),
      last_backup(m.gauge("vigie_storage_last_backup_timestamp_seconds",
                          "Time of this centre's last backup, in Unix time; 0 if there is none")),
      slow(m.gauge("vigie_storage_slow", "1 while syncs take more than a second")),
      checksum_errors(counters(m, "vigie_storage_checksum_errors_total",
                               "Stored records found to be damaged", "kind",
                               {"log", "snapshot", "node", "archive"})),
      scrubs(m.counter("vigie_storage_scrubs_total", "Completed checks of all stored data")),
      repaired(m.counter("vigie_archive_repaired_total",
                         "Damaged archive records repaired from a peer")),
      archive_damaged(m.gauge("vigie_archive_damaged_records",
                              "Damaged archive records for which no peer has an intact copy")),
      archive_file_damaged(m.gauge("vigie_archive_file_damaged",
                                   "1 if an archive file is damaged and the node must rejoin")),
      erasure_pending(m.gauge("vigie_storage_erasure_pending",
                              "1 until this node has completed the latest erasure")) {}

AuditMetrics::AuditMetrics(Metrics& m)
    : lines(m.counter("vigie_audit_lines_total", "Lines written to the audit trail")),
      failing(m.gauge("vigie_audit_failing", "1 while the audit trail cannot be written")),
      lost(m.counter("vigie_audit_lost_lines_total",
                     "Audit lines that were dropped or whose sync failed")),
      syslog_failing(
          m.gauge("vigie_audit_syslog_failing", "1 while syslog accepts no audit lines")),
      syslog_dropped(m.counter("vigie_audit_syslog_dropped_lines_total",
                               "Audit lines that were not copied to syslog")),
      factor_locks(m.counter("vigie_second_factor_locks_total",
                             "Locks after repeated wrong codes that boards reported")) {}

RoomMetrics::RoomMetrics(Metrics& m, const NodeLabels&)
    : digest(m.gauge("vigie_state_digest_low48", "Low 48 bits of the state's digest")),
      digest_index(m.gauge("vigie_state_digest_index", "Log index of state_digest_low48")),
      apply_halted(m.gauge("vigie_apply_halted", "1 while this node is halted at a log entry")),
      digest_mismatches(m.counter("vigie_state_digest_mismatches_total",
                                  "Times this node's state differed from the leader's")),
      archive_complete(
          m.gauge("vigie_archive_complete",
                  "1 if every closed exam is archived here; 0 while some are being fetched")),
      archives_refused(
          m.counter("vigie_archive_refused_total", "Archives from peers that failed verification")),
      level(m.gauge("vigie_state_level", "Feature level of the federation")),
      directory_version(m.gauge("vigie_state_directory_version", "Version of the directory")),
      calendar_horizon(
          m.gauge("vigie_calendar_horizon_seconds",
                  "Time until the first guard calendar ends; the leader extends them")),
      key_ends(gauges(
          m, "vigie_key_expiry_timestamp_seconds",
          "Earliest time at which a person in this role has no valid key, in Unix time; 0 if never",
          "role", role_names())),
      commands(counters(m, "vigie_commands_applied_total",
                        "Commands applied, including refused and repeated ones", "command",
                        command_names())),
      commands_refused(counters(m, "vigie_commands_refused_total",
                                "Commands that the state machine refused", "reason", errc_names())),
      duplicates(m.counter("vigie_commands_repeated_total",
                           "Repeated commands that were given their earlier reply")),
      events(counters(m, "vigie_events_total", "Events derived from applied entries", "event",
                      event_names())),
      oldest_wait(gauges(m, "vigie_exam_oldest_wait_seconds",
                         "Longest current wait of a ready exam for a reader", "urgency",
                         urgency_names())),
      oldest_request(gauges(m, "vigie_exam_oldest_request_seconds",
                            "Longest current wait of a request for a regulator", "urgency",
                            urgency_names())),
      wait_seconds(histograms(m, "vigie_exam_wait_seconds", "Time from READY to the first offer",
                              waiting_times, "urgency", urgency_names())),
      offers_open(m.gauge("vigie_offers_open", "Exams offered and not yet accepted")),
      offers(counters(m, "vigie_offers_total", "Offers, by outcome", "result",
                      {"accepted", "automatic", "declined", "expired", "withdrawn"})),
      readers(gauges(m, "vigie_readers", "Logged-in readers, by state", "state",
                     {"free", "offered", "reading", "away", "rest", "off"})),
      sessions(m.gauge("vigie_sessions", "Live client sessions on this node")),
      reports(counters(m, "vigie_reports_total", "Reports received", "kind",
                       {"preliminary", "final", "late"})),
      kept_reports(m.gauge("vigie_reports_kept",
                           "Reports stored on this node's disk and not yet forwarded")),
      undelivered(m.gauge("vigie_reports_undelivered", "Exams with a pending delivery")),
      oldest_undelivered(
          m.gauge("vigie_reports_oldest_undelivered_seconds",
                  "Age of the oldest undelivered report: pending, failed or stored here")),
      urgent_undelivered(m, "vigie_urgent_report_undelivered_seconds",
                         "Longest wait of a hospital for a signed P0 or P1 report, if over 30 s"),
      refused_orders(m, "vigie_orders_refused",
                     "Refused HL7 messages that have not got through and are not dismissed"),
      outstanding(
          m, "vigie_outstanding_seconds",
          "Age of the oldest waiting local exam, unacknowledged change of side or task to resend"),
      deliveries(counters(m, "vigie_deliveries_total", "Report deliveries, by outcome", "result",
                          {"acked", "failed"})),
      duty_number(m.gauge("vigie_duty_number",
                          "Sequence number of the duty; 0 before the first duty head")),
      duty_lost(m.gauge("vigie_duty_lost_seconds", "Time since the duty head became unreachable")),
      overflowing(
          m.gauge("vigie_groups_overflowing", "Groups whose overflow is open because of load")) {
  const Names states = state_names();
  const Names urgencies = urgency_names();
  for (std::size_t s = 0; s < states.size(); ++s) {
    for (std::size_t u = 0; u < urgencies.size(); ++u) {
      exams_[s][u] = s == 0 ? &no_metrics().gauge("", "")  // "none" is not a state to show
                            : &m.gauge("vigie_exams", "Exams in the waiting room",
                                       {{"state", states[s]}, {"urgency", urgencies[u]}});
    }
  }
}

void RoomMetrics::set_digest(LogIndex index, const Bits128& bits) {
  constexpr std::uint64_t low48 = (1ull << 48) - 1;
  digest.set(bits.low & low48);
  digest_index.set(index.value);
}

GuardMetrics::GuardMetrics(Metrics& m, const NodeLabels& labels)
    : request_to_report(histograms(m, "vigie_exam_request_to_report_seconds",
                                   "Time from request to delivered report", labels.spans, "urgency",
                                   urgency_names())),
      protocol_to_report(histograms(m, "vigie_exam_protocol_to_report_seconds",
                                    "Time from first protocol to delivered report", labels.spans,
                                    "urgency", urgency_names())),
      first_image_to_report(histograms(m, "vigie_exam_first_image_to_report_seconds",
                                       "Time from first image to delivered report", labels.spans,
                                       "urgency", urgency_names())),
      ready_to_report(histograms(m, "vigie_exam_ready_to_report_seconds",
                                 "Time from READY to delivered report", labels.spans, "urgency",
                                 urgency_names())),
      ready_to_signed(histograms(m, "vigie_exam_ready_to_signed_seconds",
                                 "Time from READY to signature", labels.spans, "urgency",
                                 urgency_names())),
      request_to_touch(histograms(m, "vigie_regulation_request_to_touch_seconds",
                                  "Time from request to a regulator's first claim", labels.spans,
                                  "urgency", urgency_names())),
      request_to_protocol(histograms(m, "vigie_regulation_request_to_protocol_seconds",
                                     "Time from request to the regulator's protocol", labels.spans,
                                     "urgency", urgency_names())),
      late(counters(m, "vigie_exams_late_total",
                    "Exams whose report missed the target for its urgency", "urgency",
                    urgency_names())),
      offers_made(m.counter("vigie_offers_made_total", "Offers that needed a reader's answer")),
      declines(counters(m, "vigie_offers_declined_total", "Offers declined, by the reader's reason",
                        "reason", decline_names())),
      reads(m.counter("vigie_reads_total", "Readings started")),
      interruptions(m.counter("vigie_read_interruptions_total",
                              "Events about another exam sent to a reader who is reading")),
      posts(gauges(m, "vigie_posts", "Reading posts of a centre", "centre", labels.centres)),
      posts_staffed(gauges(m, "vigie_posts_staffed", "Reading posts with a reader logged in",
                           "centre", labels.centres)),
      logged_seconds(counters(m, "vigie_reader_logged_seconds_total",
                              "Time that a centre's readers were logged in", "centre",
                              labels.centres)),
      busy_seconds(counters(m, "vigie_reader_busy_seconds_total",
                            "Time that a centre's readers spent reading", "centre",
                            labels.centres)),
      slow(gauges(m, "vigie_establishments_slow",
                  "Hospitals that wait over 1.5 times the mean for the urgency", "urgency",
                  urgency_names())),
      metrics_(m) {
  for (const std::string& origin : with(labels.centres, {"other"})) {
    reported_.emplace_back(origin, reported_from(m, origin, labels.centres));
  }
}

void GuardMetrics::learn_centre(const std::string& name) {
  for (auto* row : {&posts, &posts_staffed}) row->learn(name);
  for (auto* row : {&logged_seconds, &busy_seconds}) row->learn(name);
  const auto is_it = [&](const auto& cell) { return cell.first == name; };
  if (std::any_of(reported_.begin(), reported_.end(), is_it)) return;
  Names centres;
  for (auto& [origin, row] : reported_) {
    row.learn(name);
    centres.push_back(origin);
  }
  reported_.insert(reported_.end() - 1,
                   {name, reported_from(metrics_, name, with({name}, centres))});
}

Counter& GuardMetrics::reported(std::string_view origin, std::string_view reading) const {
  const auto row = std::find_if(reported_.begin(), reported_.end() - 1,
                                [&](const auto& cell) { return cell.first == origin; });
  return row->second.of(reading);
}

DoorMetrics::DoorMetrics(Metrics& m, const NodeLabels& labels)
    : connections(gauges(m, "vigie_connections", "Open connections", "role", {"peer", "mllp"})),
      refused_keys(counters(m, "vigie_handshakes_refused_total",
                            "Connections of clients and peers whose key was refused", "reason",
                            {"unknown_key", "revoked_key", "malformed"})),
      slowed_clients(counters(m, "vigie_client_slowed_total",
                              "Seconds in which a key exceeded its budget", "key", {})),
      rejected_client(rejected(m, "client", errc_names())),
      rejected_peer(rejected(m, "peer", errc_names())),
      rejected_mllp(rejected(m, "mllp", with(errc_names(), hl7_reasons()))),
      feed_messages(
          counters(m, "vigie_feed_messages_total", "HL7 messages received", "feed", labels.feeds)),
      feed_unconcerned(counters(m, "vigie_feed_unconcerned_total",
                                "Acknowledged HL7 messages that concern no known exam", "feed",
                                labels.feeds)),
      feed_slowed(counters(m, "vigie_feed_slowed_total",
                           "HL7 messages that waited because their feed had too many under way",
                           "feed", labels.feeds)),
      feed_silent(gauges(m, "vigie_feed_silent_seconds", "Time since a feed's last message", "feed",
                         labels.feeds)),
      feed_late(gauges(m, "vigie_feed_silent_alert",
                       "1 while a feed has been silent for longer than silent_after", "feed",
                       labels.feeds)),
      client_ca_ends(certificate_ends(m, "client_ca", labels.feeds)),
      server_cert_ends(certificate_ends(m, "server_cert", labels.feeds)),
      client_cert_ends(certificate_ends(m, "client_cert", labels.feeds)),
      canaries(counters(m, "vigie_canary_total",
                        "Synthetic exams submitted by this centre, by result", "result",
                        {"ok", "bad"})),
      canary_seconds(m.histogram("vigie_canary_duration_seconds", "Time to accept a synthetic exam",
                                 canary_times)),
      event_gaps(m.counter("vigie_notify_gaps_total",
                           "Subscriptions that missed events and had to reload")),
      answer_seconds(histograms(m, "vigie_feed_answer_duration_seconds",
                                "Time to acknowledge an HL7 message", short_times, "answer",
                                {"taken", "refused", "none"})),
      report_pdfs(counters(m, "vigie_report_pdfs_total",
                           "PDFs rendered for CDA documents, by result", "result",
                           {"ok", "failed"})) {}

NodeMetrics::NodeMetrics(Metrics& m, const NodeLabels& labels)
    : mode(gauges(m, "vigie_site_mode", "1 for the current mode", "mode", mode_names())),
      unreplicated(m.gauge("vigie_intake_unreplicated",
                           "Commands received here that are not yet committed")),
      build(m.gauge("vigie_build_info", "Always 1; the labels identify the build",
                    {{"commit", commit()},
                     {"level_max", std::to_string(level_max.value)},
                     {"version", labels.version}})),
      stall_seconds(m.histogram("vigie_event_loop_stall_seconds", "Delay of the main event loop",
                                short_times)),
      service(m),
      local_room(m),
      raft(m, labels),
      storage(m),
      audit(m),
      room(m, labels),
      guard(m, labels),
      door(m, labels) {
  build.set(1);
}

void NodeMetrics::set_mode(NodeMode now) { set_one(mode, static_cast<std::size_t>(now)); }

}  // namespace vigie::telemetry
