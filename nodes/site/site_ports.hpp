// What the room's shell asks for, carried to those who do it: link, disk, supervised actors,
// door, guard file.
#pragma once

#include <atomic>
#include <cstdlib>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "actors/host/disk.hpp"
#include "actors/host/host.hpp"
#include "actors/supervisor/supervised_actors.hpp"
#include "config/settings/settings.hpp"
#include "nodes/link/link.hpp"
#include "nodes/mllp/mllp_door.hpp"
#include "nodes/site/commit_times.hpp"
#include "nodes/site/disk_reserve.hpp"
#include "nodes/site/guard_file.hpp"
#include "nodes/site/query_thread.hpp"
#include "ops/telemetry/node_metrics.hpp"

namespace vigie::site {

/// For the audit trail: this machine's clock, unless the federation knows better. Any thread.
class CheckedClock {
 public:
  void expect(UtcTime time);
  UtcTime now() const;

 private:
  std::atomic<std::int64_t> booted_utc_ms_{0};  ///< 0: nothing is expected yet
};

class SitePorts final : public actors::Ports {
 public:
  SitePorts(const settings::SiteSettings& settings, actors::SupervisedActors& supervised,
            telemetry::NodeMetrics& metrics, AuditRecorder& audit);

  // Before the room starts.
  void connect(actors::Disk& disk) { disk_ = &disk; }
  void connect(CheckedClock& clock) { clock_ = &clock; }
  void connect(QueryThread& queries) { queries_ = &queries; }
  /// A quarantined node's guard file stays as it is.
  void connect(GuardKeeper& keeper) { keeper_ = &keeper; }
  void connect(door::MllpDoor& door) { door_ = &door; }
  /// Before the room starts; then the room's thread alone looks.
  DiskReserve& reserve() { return reserve_; }

  /// Who may connect is said by one thread only, the room's: nobody else has a Host. So what the
  /// link hears last is what holds.
  /// @param own The key with which this node comes.
  void connect(link::Link& link, const PublicKey& own, const actors::Host& host);
  void disconnect_link() { link_.store(nullptr); }

  void send_peers(std::vector<std::pair<SiteId, std::string>> frames) override;
  void send_clients(std::vector<std::pair<Connection, NodeMessage>> messages) override;
  void write(actors::DiskJob job) override;
  void await_write(bool is_awaited) override;
  /// Any thread.
  const std::atomic<bool>& awaits_write() const { return awaits_write_; }
  std::int64_t thread_time_us() const override;
  bool has_query_thread() const override { return true; }
  void run_query(actors::QueryJob job) override;
  bool is_index_erased(const room::Forgotten& erased) override {
    return queries_->erased() >= erased.changed;
  }
  void publish(AppliedBatchPtr batch) override;
  void subscribe(Connection connection, Subscribe wish, const Viewer& viewer) override;
  void directory_changed(std::shared_ptr<const Directory> directory) override;
  void members_changed() override;
  void keys_turned() override;
  bool intake_open() override { return reserve_.intake_open(); }
  std::vector<HospitalTrying> hospitals_trying() const override {
    return door_ ? door_->links().hospitals_trying() : std::vector<HospitalTrying>{};
  }
  std::vector<EstablishmentId> backlogged_hospitals() const override {
    return door_ ? door_->backlogged_hospitals() : std::vector<EstablishmentId>{};
  }
  NoteLinks link_changes(const room::State& state, FedTime now, bool is_in_service) override {
    return door_ ? door_->links().changes(state, now, is_in_service) : NoteLinks{};
  }
  void second_passed() override;
  [[noreturn]] void leave(int code) override { std::_Exit(code); }

 private:
  void say(std::vector<std::pair<Connection, NodeMessage>> messages);
  void watch_own_key();
  void update_index_target();
  std::vector<link::PeerAddress> current_peers() const;

  const settings::SiteSettings& settings_;
  actors::SupervisedActors& supervised_;
  telemetry::NodeMetrics& metrics_;
  AuditRecorder& audit_;
  CommitTimes commit_times_;
  DiskReserve reserve_;
  door::MllpDoor* door_ = nullptr;
  actors::Disk* disk_ = nullptr;
  CheckedClock* clock_ = nullptr;
  QueryThread* queries_ = nullptr;
  search::IndexTarget index_target_;  ///< as last sent to the query thread
  GuardKeeper* keeper_ = nullptr;
  const actors::Host* host_ = nullptr;  ///< once the link is there; its thread only
  PublicKey own_key_{};
  bool is_own_key_good_ = true;
  bool has_served_ = false;  ///< since this start; until then the directory may be an old one
  std::vector<std::pair<Connection, NodeMessage>> said_;  ///< in this round, by the link's thread
  std::atomic<link::Link*> link_{nullptr};
  std::atomic<bool> awaits_write_{true};
};

/// What the supervised actors of both rooms have in common. The caller adds `post_to_room` and
/// `audit`.
actors::SupervisedActors::Setup supervised_setup(const settings::SiteSettings& settings,
                                                 SitePorts& ports, Intake& intake,
                                                 ReportSender& sender);

}  // namespace vigie::site
