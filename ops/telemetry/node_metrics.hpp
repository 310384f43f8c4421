// Every metric of a node, in one place: the list that alerts, dashboards and runbooks are written
// to.
//
// Names are vigie_<noun>_<unit>[_total]; all carry the label `site`, none a patient, exam or
// person. All but the GaugeSets exist at 0 from the start. Times are seconds. Shells get a
// reference to this struct and touch their part; what is a mere picture of the state (gauges) is
// set once per applied batch or per scrape.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/exam.hpp"
#include "messages/types/protocol/event.hpp"
#include "messages/types/protocol/wire.hpp"
#include "ops/telemetry/labelled.hpp"
#include "ops/telemetry/metrics.hpp"
#include "ops/telemetry/version.hpp"

namespace vigie::telemetry {

/// Label values that only the settings know.
struct NodeLabels {
  std::string version;                    ///< of the program
  std::vector<std::string> peers;         ///< names of the other centres
  std::vector<std::string> feeds;         ///< names of the [[feed]]s
  std::vector<std::string> centres = {};  ///< names of all centres, this one too
  /// Of the measures of the guard, ascending; the last bucket (+Inf) is added.
  Buckets spans = {};
};

/// Names of all codes of the catalogue but ok, in ascending number.
std::vector<std::string> errc_names();
/// errc_names(), then HL7 table 0357: hl7_segment_sequence, hl7_required_field, ...
std::vector<std::string> mllp_reasons();
/// The reason for an HL7 error code (100 .. 204); "hl7_application_error" for any other.
std::string hl7_reason(int code);

/// What the groups below declare their metrics with.
class MetricGroup {
 public:
  explicit MetricGroup(Metrics& metrics, NodeLabels labels = {})
      : metrics_(metrics), labels_(std::move(labels)) {}

 protected:
  using Names = std::vector<std::string>;

  Counter& counter(const char* name, const char* help) { return metrics_.counter(name, help); }
  Gauge& gauge(const char* name, const char* help) { return metrics_.gauge(name, help); }
  Labelled<Counter> counters(const char* name, const char* help, const char* label, Names values);
  Labelled<Gauge> gauges(const char* name, const char* help, const char* label, Names values);
  Labelled<Histogram> histograms(const char* name, const char* help, const Buckets& buckets,
                                 const char* label, Names values);

  static Names local_state_names();
  static Names role_names();  ///< of people
  static Names urgency_names() { return {"p0", "p1", "p2", "p3"}; }
  static Names decline_names() { return {"images", "skill", "conflict"}; }
  static Names mode_names();
  static Names command_names();
  static Names event_names();

  static const Buckets short_times, canary_times, waiting_times;

  Metrics& metrics_;
  NodeLabels labels_;
};

/// Which centres are in service: those whose own proposals commit.
struct ServiceMetrics : MetricGroup {
  using MetricGroup::MetricGroup;
  Gauge& in_service = gauge("vigie_in_service", "1 while this centre's own proposals commit");
  /// By centre.
  GaugeSet site_in_service{metrics_, "vigie_site_in_service",
                           "1 while a centre is in service; reliable if this node is in service"};
  /// By centre and reason.
  GaugeSet problems{metrics_, "vigie_service_problem",
                    "1 for each centre that is out of service, by reason"};
  /// By centre, kind, phone, reason, role, scope, severity, subject and urgency.
  GaugeSet listed{metrics_, "vigie_problem", "Age of each problem in seconds; 0 if it is unknown"};
  /// By scope.
  GaugeSet known{metrics_, "vigie_problems_known",
                 "1 if a problem of this scope that this node does not list is repaired"};
  /// By peer and via.
  GaugeSet relayed{metrics_, "vigie_peer_relayed",
                   "1 for each peer that is reached only through a relay"};
};

/// local_room_*: the room of a centre that works alone. Of the other metrics, only
/// RoomMetrics::urgent_undelivered and RoomMetrics::waits_due count its exams.
struct LocalRoomMetrics : MetricGroup {
  using MetricGroup::MetricGroup;
  Labelled<Gauge> phase =
      gauges("vigie_local_room_state", "1 for the current state of the local room", "state",
             local_state_names());
  Gauge& exams_left =
      gauge("vigie_local_room_exams", "Exams that only this centre's local room has");
  Labelled<Gauge> longest_wait = gauges(
      "vigie_local_room_oldest_wait_seconds",
      "Longest wait for a regulator or a reader in the local room", "urgency", urgency_names());
  Gauge& stored_messages = gauge("vigie_local_room_stored_messages",
                                 "Acknowledged HL7 messages that wait for the shared room");
  Gauge& unusable =
      gauge("vigie_local_room_unusable", "1 while the local room's journal cannot be opened");
  /// An exam that has changed counts again.
  Counter& imported = counter("vigie_local_room_imported_total",
                              "Exams of this centre's local room that the shared room imported");
  Counter& failed_replays = counter("vigie_local_room_failed_replays_total",
                                    "Stored HL7 messages that the shared room refused");
};

/// raft_*: the replicated log, as this node sees it. `role` is in the order of replica::Role,
/// learner last.
struct RaftMetrics : MetricGroup {
  RaftMetrics(Metrics& metrics, const NodeLabels& labels);
  /// Sets 1 for `position` (as replica::Role; 4 = learner) and 0 for the rest.
  void set_role(std::size_t position);
  /// Sets what is said of peers to 0: some may have left the federation since.
  void forget_peers();
  /// A centre that has joined since. On the thread that sets what is said of peers.
  void learn_peer(const std::string& name);
  Gauge& has_leader = gauge("vigie_raft_has_leader", "1 while this node knows a leader");
  Gauge& is_leader = gauge("vigie_raft_is_leader", "1 while this node is the leader");
  Labelled<Gauge> role = gauges("vigie_raft_role", "1 for the current role", "role",
                                {"follower", "pre_candidate", "candidate", "leader", "learner"});
  Gauge& term = gauge("vigie_raft_term", "Current term");
  Gauge& commit_index = gauge("vigie_raft_commit_index", "Highest index known to be committed");
  Gauge& applied_index = gauge("vigie_raft_applied_index", "Highest index applied to the room");
  Gauge& voters = gauge("vigie_raft_voters", "Voters of the current configuration");
  Counter& leader_changes =
      counter("vigie_raft_leader_changes_total", "Times this node became the leader");
  Labelled<Counter> proposals_failed =
      counters("vigie_raft_proposals_failed_total", "Proposals that were not committed", "reason",
               errc_names());
  Histogram& commit_seconds =
      metrics_.histogram("vigie_raft_commit_duration_seconds",
                         "Time from append to commit, on the leader", short_times);
  Labelled<Gauge> peer_lag =
      gauges("vigie_raft_peer_lag_entries",
             "Entries that a peer lacks; 0 unless this node is the leader", "peer", labels_.peers);
  Labelled<Gauge> peer_last_contact =
      gauges("vigie_raft_peer_last_contact_seconds", "Time since the last message from a peer",
             "peer", labels_.peers);
  Labelled<Gauge> peer_up =
      gauges("vigie_raft_peer_up", "1 while the link to a peer is up", "peer", labels_.peers);
  Labelled<Gauge> clock_offset =
      gauges("vigie_clock_offset_seconds",
             "How far a peer's clock is ahead of this node's, less the network delay", "peer",
             labels_.peers);
  Gauge& time_ahead = gauge("vigie_federation_time_ahead_seconds",
                            "How far the federation's time is ahead of a majority of the clocks");
  Gauge& time_unconfirmed = gauge("vigie_federation_time_unconfirmed",
                                  "1 while the clocks have disagreed since this node started");
  Gauge& retention_suspended =
      gauge("vigie_retention_suspended", "1 while no exam expires because of the clocks");
  /// raft_peer_quarantined{peer,reason}: duplicate, forgot, itself; in that order.
  std::vector<Labelled<Gauge>> peer_quarantined;
};

/// storage_*: the disk.
struct StorageMetrics : MetricGroup {
  using MetricGroup::MetricGroup;
  Histogram& sync_seconds =
      metrics_.histogram("vigie_storage_sync_duration_seconds",
                         "Duration of a batched write and its sync", short_times);
  Counter& synced_entries =
      counter("vigie_storage_synced_entries_total", "Log entries made durable");
  Gauge& free_bytes =
      gauge("vigie_storage_free_bytes", "Free space on the data directory's file system");
  Gauge& size_bytes = gauge("vigie_storage_size_bytes", "Size of the data directory's file system");
  Gauge& backup_free_bytes =
      gauge("vigie_storage_backup_free_bytes", "Free space on the last backup's file system");
  Gauge& backup_size_bytes = gauge("vigie_storage_backup_size_bytes",
                                   "Size of the last backup's file system; 0 if unknown");
  Gauge& audit_free_bytes =
      gauge("vigie_storage_audit_free_bytes", "Free space on the audit trail's file system");
  Gauge& audit_size_bytes =
      gauge("vigie_storage_audit_size_bytes", "Size of the audit trail's file system");
  Gauge& journal_bytes = gauge("vigie_storage_journal_bytes", "Bytes of the journal on disk");
  Gauge& intake_stopped = gauge("vigie_storage_intake_stopped",
                                "1 while requests are refused because the disk is full");
  Gauge& last_backup = gauge("vigie_storage_last_backup_timestamp_seconds",
                             "Time of this centre's last backup, in Unix time; 0 if there is none");
  Gauge& slow = gauge("vigie_storage_slow", "1 while syncs take more than a second");
  /// Each kind but "archive" ends the process.
  Labelled<Counter> checksum_errors =
      counters("vigie_storage_checksum_errors_total", "Stored records found to be damaged", "kind",
               {"log", "snapshot", "node", "archive"});
  Counter& scrubs = counter("vigie_storage_scrubs_total", "Completed checks of all stored data");
  Counter& repaired =
      counter("vigie_archive_repaired_total", "Damaged archive records repaired from a peer");
  Gauge& archive_damaged = gauge("vigie_archive_damaged_records",
                                 "Damaged archive records for which no peer has an intact copy");
  Gauge& archive_file_damaged = gauge("vigie_archive_file_damaged",
                                      "1 if an archive file is damaged and the node must rejoin");
  Gauge& erasure_pending =
      gauge("vigie_storage_erasure_pending", "1 until this node has completed the latest erasure");
};

/// audit_*: the node's audit trail.
struct AuditMetrics : MetricGroup {
  using MetricGroup::MetricGroup;
  Counter& lines = counter("vigie_audit_lines_total", "Lines written to the audit trail");
  Gauge& failing = gauge("vigie_audit_failing", "1 while the audit trail cannot be written");
  Counter& lost =
      counter("vigie_audit_lost_lines_total", "Audit lines that were dropped or whose sync failed");
  Gauge& syslog_failing =
      gauge("vigie_audit_syslog_failing", "1 while syslog accepts no audit lines");
  Counter& syslog_dropped = counter("vigie_audit_syslog_dropped_lines_total",
                                    "Audit lines that were not copied to syslog");
  Counter& factor_locks = counter("vigie_second_factor_locks_total",
                                  "Locks after repeated wrong codes that boards reported");
};

/// The replicated state: room, queue, readers, reports.
struct RoomMetrics : MetricGroup {
  RoomMetrics(Metrics& metrics, const NodeLabels& labels);
  Gauge& exams(ExamState state, Urgency urgency) const {
    return *exams_[static_cast<std::size_t>(state)][static_cast<std::size_t>(urgency)];
  }
  /// The digest's low 48 bits (design D1), which a double holds exactly: compare sites only where
  /// state_digest_index is equal. No label carries it, as each value would be a new series.
  void set_digest(LogIndex index, const Bits128& digest);
  Gauge& digest = gauge("vigie_state_digest_low48", "Low 48 bits of the state's digest");
  Gauge& digest_index = gauge("vigie_state_digest_index", "Log index of state_digest_low48");
  Gauge& apply_halted = gauge("vigie_apply_halted", "1 while this node is halted at a log entry");
  Counter& digest_mismatches = counter("vigie_state_digest_mismatches_total",
                                       "Times this node's state differed from the leader's");
  Gauge& archive_complete =
      gauge("vigie_archive_complete",
            "1 if every closed exam is archived here; 0 while some are being fetched");
  Counter& archives_refused =
      counter("vigie_archive_refused_total", "Archives from peers that failed verification");
  Gauge& level = gauge("vigie_state_level", "Feature level of the federation");
  Gauge& directory_version = gauge("vigie_state_directory_version", "Version of the directory");
  /// +Inf without calendars.
  Gauge& calendar_horizon =
      gauge("vigie_calendar_horizon_seconds",
            "Time until the first guard calendar ends; the leader extends them");
  Labelled<Gauge> key_ends = gauges(
      "vigie_key_expiry_timestamp_seconds",
      "Earliest time at which a person in this role has no valid key, in Unix time; 0 if never",
      "role", role_names());
  Labelled<Counter> commands =
      counters("vigie_commands_applied_total",
               "Commands applied, including refused and repeated ones", "command", command_names());
  Labelled<Counter> commands_refused =
      counters("vigie_commands_refused_total", "Commands that the state machine refused", "reason",
               errc_names());
  Counter& duplicates = counter("vigie_commands_repeated_total",
                                "Repeated commands that were given their earlier reply");
  Labelled<Counter> events =
      counters("vigie_events_total", "Events derived from applied entries", "event", event_names());
  Labelled<Gauge> oldest_wait =
      gauges("vigie_exam_oldest_wait_seconds", "Longest current wait of a ready exam for a reader",
             "urgency", urgency_names());
  Labelled<Gauge> oldest_request =
      gauges("vigie_exam_oldest_request_seconds",
             "Longest current wait of a request for a regulator", "urgency", urgency_names());
  Labelled<Histogram> wait_seconds =
      histograms("vigie_exam_wait_seconds", "Time from READY to the first offer", waiting_times,
                 "urgency", urgency_names());
  Gauge& offers_open = gauge("vigie_offers_open", "Exams offered and not yet accepted");
  Labelled<Counter> offers =
      counters("vigie_offers_total", "Offers, by outcome", "result",
               {"accepted", "automatic", "declined", "expired", "withdrawn"});
  Labelled<Gauge> readers = gauges("vigie_readers", "Logged-in readers, by state", "state",
                                   {"free", "offered", "reading", "away", "rest", "off"});
  Gauge& sessions = gauge("vigie_sessions", "Live client sessions on this node");
  Labelled<Counter> reports =
      counters("vigie_reports_total", "Reports received", "kind", {"preliminary", "final", "late"});
  Gauge& kept_reports =
      gauge("vigie_reports_kept", "Reports stored on this node's disk and not yet forwarded");
  Gauge& undelivered = gauge("vigie_reports_undelivered", "Exams with a pending delivery");
  Gauge& oldest_undelivered =
      gauge("vigie_reports_oldest_undelivered_seconds",
            "Age of the oldest undelivered report: pending, failed or stored here");
  /// By establishment, phone, urgency and stage: see views::urgent_waits.
  GaugeSet urgent_undelivered{
      metrics_, "vigie_urgent_report_undelivered_seconds",
      "Longest wait of a hospital for a signed P0 or P1 report, if over 30 s"};
  /// By establishment and phone.
  GaugeSet refused_orders{metrics_, "vigie_orders_refused",
                          "Refused HL7 messages that have not got through and are not dismissed"};
  /// By establishment, feed, phone and reason.
  GaugeSet link_incidents{metrics_, "vigie_hospital_link_incident",
                          "1 while an HL7 link fails, or its hospital's certificate expires soon"};
  /// By room, stage, urgency and wait.
  GaugeSet waits_due{metrics_, "vigie_waits_due", "Waits that are due and not deferred"};
  Gauge& exams_idle = gauge("vigie_exams_idle", "Exams to which nothing has happened for a week");
  /// By table.
  GaugeSet table_used{metrics_, "vigie_table_used_ratio",
                      "How full a table is that refuses new rows at its bound"};
  /// By centre, establishment, kind, phone and urgency.
  GaugeSet outstanding{
      metrics_, "vigie_outstanding_seconds",
      "Age of the oldest waiting local exam, unacknowledged change of side or task to resend"};
  Labelled<Counter> deliveries = counters("vigie_deliveries_total", "Report deliveries, by outcome",
                                          "result", {"acked", "failed"});
  Gauge& duty_number =
      gauge("vigie_duty_number", "Sequence number of the duty; 0 before the first duty head");
  Gauge& duty_lost =
      gauge("vigie_duty_lost_seconds", "Time since the duty head became unreachable");
  Gauge& overflowing =
      gauge("vigie_groups_overflowing", "Groups whose overflow is open because of load");

 private:
  std::array<std::array<Gauge*, urgency_count>, exam_state_count> exams_;
};

/// The measures of the guard (ops/docs/measures.md): counted by actors/core/kpi, shown when
/// somebody scrapes. Histograms by urgency; "report" is the moment when it is available to the
/// hospital.
struct GuardMetrics : MetricGroup {
  GuardMetrics(Metrics& metrics, const NodeLabels& labels);
  /// exams_reported_total{origin,reading}: by the centre whose door took the request, and the
  /// centre whose reader signed.
  Counter& reported(std::string_view origin, std::string_view reading) const;
  /// A centre that has joined since. On the thread that shows these figures.
  void learn_centre(const std::string& name);
  Labelled<Histogram> request_to_report =
      histograms("vigie_exam_request_to_report_seconds", "Time from request to delivered report",
                 labels_.spans, "urgency", urgency_names());
  Labelled<Histogram> protocol_to_report = histograms(
      "vigie_exam_protocol_to_report_seconds", "Time from first protocol to delivered report",
      labels_.spans, "urgency", urgency_names());
  Labelled<Histogram> first_image_to_report = histograms(
      "vigie_exam_first_image_to_report_seconds", "Time from first image to delivered report",
      labels_.spans, "urgency", urgency_names());
  Labelled<Histogram> ready_to_report =
      histograms("vigie_exam_ready_to_report_seconds", "Time from READY to delivered report",
                 labels_.spans, "urgency", urgency_names());
  Labelled<Histogram> ready_to_signed =
      histograms("vigie_exam_ready_to_signed_seconds", "Time from READY to signature",
                 labels_.spans, "urgency", urgency_names());
  Labelled<Histogram> request_to_touch = histograms(
      "vigie_regulation_request_to_touch_seconds", "Time from request to a regulator's first claim",
      labels_.spans, "urgency", urgency_names());
  Labelled<Histogram> request_to_protocol = histograms(
      "vigie_regulation_request_to_protocol_seconds",
      "Time from request to the regulator's protocol", labels_.spans, "urgency", urgency_names());
  Labelled<Counter> late =
      counters("vigie_exams_late_total", "Exams whose report missed the target for its urgency",
               "urgency", urgency_names());
  Counter& offers_made = counter("vigie_offers_made_total", "Offers that needed a reader's answer");
  Labelled<Counter> declines =
      counters("vigie_offers_declined_total", "Offers declined, by the reader's reason", "reason",
               decline_names());
  Counter& reads = counter("vigie_reads_total", "Readings started");
  Counter& interruptions = counter("vigie_read_interruptions_total",
                                   "Events about another exam sent to a reader who is reading");
  Labelled<Gauge> posts =
      gauges("vigie_posts", "Reading posts of a centre", "centre", labels_.centres);
  Labelled<Gauge> posts_staffed = gauges(
      "vigie_posts_staffed", "Reading posts with a reader logged in", "centre", labels_.centres);
  Labelled<Counter> logged_seconds =
      counters("vigie_reader_logged_seconds_total", "Time that a centre's readers were logged in",
               "centre", labels_.centres);
  Labelled<Counter> busy_seconds =
      counters("vigie_reader_busy_seconds_total", "Time that a centre's readers spent reading",
               "centre", labels_.centres);
  Labelled<Gauge> slow = gauges("vigie_establishments_slow",
                                "Hospitals that wait over 1.5 times the mean for the urgency",
                                "urgency", urgency_names());

 private:
  std::vector<std::pair<std::string, Labelled<Counter>>> reported_;  ///< by origin; "other" last
};

/// What comes in and goes out.
struct DoorMetrics : MetricGroup {
  using MetricGroup::MetricGroup;
  /// "peer" counts those that this node made.
  Labelled<Gauge> connections =
      gauges("vigie_connections", "Open connections", "role", {"peer", "mllp"});
  Labelled<Counter> refused_keys =
      counters("vigie_handshakes_refused_total", "Connections of clients whose key was refused",
               "reason", {"unknown_key", "revoked_key", "malformed"});
  Counter& refused_peers =
      counter("vigie_peer_handshakes_refused_total", "Connections of peers whose key was refused");
  /// On the room's thread only.
  Labelled<Counter> slowed_clients = counters(
      "vigie_client_slowed_total", "Seconds in which a key exceeded its budget", "key", {});
  Labelled<Counter> rejected_client = rejected("client", errc_names());
  Labelled<Counter> rejected_peer = rejected("peer", errc_names());
  Labelled<Counter> rejected_mllp = rejected("mllp", mllp_reasons());
  Labelled<Counter> feed_messages =
      counters("vigie_feed_messages_total", "HL7 messages received", "feed", labels_.feeds);
  Labelled<Counter> feed_unconcerned =
      counters("vigie_feed_unconcerned_total",
               "Acknowledged HL7 messages that concern no known exam", "feed", labels_.feeds);
  Labelled<Counter> text_acknowledgements =
      counters("vigie_feed_text_acknowledgements_total",
               "Acknowledgements asked for only because of new text in an HL7 message", "feed",
               labels_.feeds);
  Labelled<Counter> feed_slowed = counters(
      "vigie_feed_slowed_total",
      "HL7 messages that waited because their feed had too many under way", "feed", labels_.feeds);
  Labelled<Gauge> feed_silent = gauges("vigie_feed_silent_seconds",
                                       "Time since a feed's last message", "feed", labels_.feeds);
  Labelled<Gauge> feed_late =
      gauges("vigie_feed_silent_alert",
             "1 while a feed has been silent for longer than silent_after", "feed", labels_.feeds);
  Labelled<Gauge> client_ca_ends = certificate_ends("client_ca", labels_.feeds);
  Labelled<Gauge> server_cert_ends = certificate_ends("server_cert", labels_.feeds);
  Labelled<Gauge> client_cert_ends = certificate_ends("client_cert", labels_.feeds);
  Labelled<Counter> canaries =
      counters("vigie_canary_total", "Synthetic exams submitted by this centre, by result",
               "result", {"ok", "bad"});
  Histogram& canary_seconds = metrics_.histogram("vigie_canary_duration_seconds",
                                                 "Time to accept a synthetic exam", canary_times);
  Counter& event_gaps =
      counter("vigie_notify_gaps_total", "Subscriptions that missed events and had to reload");
  Labelled<Histogram> answer_seconds =
      histograms("vigie_feed_answer_duration_seconds", "Time to acknowledge an HL7 message",
                 short_times, "answer", {"taken", "refused", "none"});
  Labelled<Counter> report_pdfs =
      counters("vigie_report_pdfs_total", "PDFs rendered for CDA documents, by result", "result",
               {"ok", "failed"});

 private:
  Labelled<Counter> rejected(const char* door, Names reasons);
  Labelled<Gauge> certificate_ends(const char* certificate, Names feeds);
};

struct NodeMetrics : MetricGroup {
  NodeMetrics(Metrics& metrics, const NodeLabels& labels);
  /// Sets 1 for `mode`, 0 for the others.
  void set_mode(NodeMode mode);
  Labelled<Gauge> mode = gauges("vigie_site_mode", "1 for the current mode", "mode", mode_names());
  Gauge& unreplicated =
      gauge("vigie_intake_unreplicated", "Commands received here that are not yet committed");
  Gauge& build = metrics_.gauge("vigie_build_info", "Always 1; the labels identify the build",
                                {{"commit", commit()},
                                 {"level_max", std::to_string(level_max.value)},
                                 {"version", labels_.version}});
  Histogram& stall_seconds = metrics_.histogram("vigie_event_loop_stall_seconds",
                                                "Delay of the main event loop", short_times);
  ServiceMetrics service{metrics_};
  LocalRoomMetrics local_room{metrics_};
  RaftMetrics raft{metrics_, labels_};
  StorageMetrics storage{metrics_};
  AuditMetrics audit{metrics_};
  RoomMetrics room{metrics_, labels_};
  GuardMetrics guard{metrics_, labels_};
  DoorMetrics door{metrics_, labels_};
};

}  // namespace vigie::telemetry
