// Runs the Tracker of one PACS: sends its requests, hands it the replies, and passes its notes to
// the waiting room. It logs names from the settings, and nothing that identifies a patient or a
// study.
//
// While the centre works alone, a second Tracker serves the local room and the shared exams that
// await images. The shared room's Tracker pauses, and catches up after the return.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include "config/settings/pacs/pacs_file.hpp"
#include "nodes/pacs/room_link.hpp"
#include "nodes/pacs/tracker/tracker.hpp"
#include "ops/telemetry/log_limit.hpp"
#include "ops/telemetry/metrics.hpp"

namespace vigie::pacs {

/// The metrics of vigie-pacs. Labels are names from its settings, never from a study.
struct ServerMetrics {
  ServerMetrics(telemetry::Metrics& metrics, const std::string& pacs);

  telemetry::Counter &requests_ok, &requests_failed;
  telemetry::Histogram& request_seconds;
  telemetry::Counter &notes_ok, &notes_stale, &notes_refused;
  telemetry::Gauge& failing_seconds;
  telemetry::Gauge& worklist_age_seconds;
  telemetry::Gauge& open_exams;
  telemetry::Gauge& unknown_studies;
  telemetry::Gauge &disabled_hospitals, &result_cap, &sweep_cut;
  std::map<imaging::SearchKind, telemetry::Gauge*> search_failing_seconds;
};

class Poller {
 public:
  /// The references must outlive it.
  Poller(const settings::PacsSettings& settings, std::unique_ptr<imaging::Source> source,
         RoomLink& room, telemetry::Metrics& metrics);

  void set_worklists(const Worklists& worklists, const imaging::Days& days);
  /// Does what is due, without waiting.
  void run();
  bool has_requests() const { return !sent_.empty(); }
  /// Nothing while the first requests have neither succeeded nor failed for long.
  std::optional<replies::HealthFinding> health() const;

 private:
  using SharedTracker = std::shared_ptr<imaging::Tracker>;
  struct Sent {
    SharedTracker tracker;
    imaging::PageRequest request;
    BootTime at;
  };

  void take_reply(imaging::PageReply& reply, BootTime now);
  Result<void> take_page(imaging::PageReply& reply, const Sent& sent, BootTime now);
  void send_note(std::uint64_t room, const SharedTracker& tracker, const imaging::StudyNote& note);
  void report_unknown_senders(const imaging::Tracker& tracker);

  const settings::PacsSettings& settings_;
  RoomLink& room_;
  ServerMetrics metrics_;
  std::map<std::uint64_t, SharedTracker> trackers_;  ///< by Worklists::room
  std::unique_ptr<imaging::Source> source_;
  BootTime paused_until_;  ///< as the PACS has asked
  std::map<std::uint64_t, Sent> sent_;
  std::uint64_t next_request_ = 1;
  BootTime worklists_at_ = client::boot_now();
  std::optional<BootTime> failing_since_;
  std::size_t result_cap_ = 0;
  bool has_answered_ = false;
  std::set<std::string> disabled_;
  std::map<imaging::Sender, std::uint32_t> unknown_senders_;
  telemetry::LogLimit log_limit_;
};

}  // namespace vigie::pacs
