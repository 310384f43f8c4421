// The hospital side of a node: HL7 v2 over MLLP, in and out, on one thread of its own.
//
//   hospital -> MllpServer -> orders -> Intake (the room)      answered once it is committed
//   delivery actor -> ReportSender -> MllpClient -> hospital   until it is acknowledged
//
// It knows the feeds of the settings, the directory as last told, and two ports into the room. It
// decides nothing about an exam. While the centre works alone, nodes/hospital/alone chooses the
// room.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "config/settings/settings.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/node/exam_lookup.hpp"
#include "messages/types/node/intake.hpp"
#include "messages/types/node/local_room_port.hpp"
#include "messages/types/node/report_sender.hpp"
#include "messages/types/node/time_scale.hpp"
#include "messages/types/protocol/audit.hpp"
#include "nodes/dns/name_resolver.hpp"
#include "nodes/hospital/archive_reader.hpp"
#include "nodes/hospital/link_monitor.hpp"
#include "nodes/mllp/door_times.hpp"
#include "nodes/pdf/renderer.hpp"
#include "ops/telemetry/node_metrics.hpp"

namespace vigie::door {

struct DoorSettings {
  SiteId self;
  std::string site;  ///< its name, as feeds' `doors` write it
  std::string federation;
  FederationMode mode = FederationMode::production;
  std::vector<settings::FeedSettings> feeds;
  DoorTimes times;
  std::filesystem::path data_dir = {};  ///< for FeedFiles; empty: nothing is stored
  dns::NameResolver::Lookup name_lookup = dns::NameResolver::system_lookup;
  AuditRecorder* audit = &no_audit();  ///< must outlive the door
  pdf::Renderer render_pdf = pdf::render;
  LocalRoomPort* local_room =
      nullptr;  ///< must outlive the door; null: the centre never works alone
  std::filesystem::path stored_messages = {};  ///< their folder; required with `local_room`
  hospital::ArchiveReader* archive = nullptr;  ///< must outlive the listener
};
/// The part of a site's settings that the door needs.
DoorSettings door_settings(const settings::SiteSettings& site, AuditRecorder& audit = no_audit());

class MllpDoor : public ReportSender {
 public:
  /// `intake`, `lookup` and `metrics` must outlive it.
  MllpDoor(DoorSettings settings, Intake& intake, ExamLookup& lookup,
           telemetry::DoorMetrics& metrics);
  ~MllpDoor() override;
  MllpDoor(const MllpDoor&) = delete;
  MllpDoor& operator=(const MllpDoor&) = delete;

  /// Binds every listener of feeds whose `doors` name this site, and starts the thread. Until the
  /// first directory arrives nothing is taken: connections are closed at their first message.
  /// @errors Errc::port_in_use, Errc::bad_configuration (an address or a certificate);
  ///   Errc::unreachable: this machine does not have a listen address, perhaps not yet.
  Result<void> start();
  /// Closes everything and ends the thread. Nobody is called back afterwards.
  void stop();
  /// Feeds are mapped anew. Any thread.
  void directory_changed(std::shared_ptr<const Directory> directory);
  /// From federation time to UTC, as of now: what hospitals are told has its time from it. Any
  /// thread.
  void clock_is(const TimeScale& dates);
  /// Brings the gauges of silent feeds up to date; call about once a second. Any thread.
  void second_passed();
  /// Reads the certificates again whose files have changed, or all of them: for new connections.
  /// Waits for disks. From the thread that starts and stops this.
  void look_after_certificates(UtcTime now, bool is_asked);
  /// What became of the last messages of feeds in trial, a line each. Any thread.
  std::string trials() const;
  hospital::LinkMonitor& links();
  /// The hospitals whose feeds had a backlog at the last second_passed(). Any thread.
  std::vector<EstablishmentId> backlogged_hospitals() const;
  /// The port that `feed` listens on; 0: it does not. For settings with port 0. After start().
  std::uint16_t port_of(std::string_view feed) const;

  /// For the local room's delivery actor. Only with DoorSettings::local_room.
  ReportSender& local_sender();
  /// Acknowledged messages that wait for the shared room. Any thread.
  std::size_t stored_messages() const;
  std::vector<StoredChange> stored_changes() const;
  /// See actors::LocalRoomPorts.
  bool expedite_messages(const OrderKey& key, const PatientKey& patient);
  void resume_replay();
  /// Those that the shared room then refused, or that were unreadable. Any thread.
  std::uint64_t failed_replays() const;

  void send(std::shared_ptr<const DeliveryJob> job,
            std::function<void(SendOutcome, std::string)> done) override;
  void withdraw(ExamId exam, ReportVersion version, std::uint8_t recipient) override;

 private:
  struct Implementation;
  std::unique_ptr<Implementation> implementation_;
};

}  // namespace vigie::door
