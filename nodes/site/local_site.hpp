// The local room's folder, and what runs while it is open: a disk thread, a query thread and the
// supervised actors. The link, the MLLP thread and the audit trail are the node's.
#pragma once

#include <atomic>
#include <caf/fwd.hpp>
#include <filesystem>
#include <memory>
#include <thread>

#include "actors/host/alone/local_ports.hpp"
#include "nodes/site/local_access.hpp"
#include "nodes/site/site_ports.hpp"

namespace vigie::site {

class LocalSite final : public actors::LocalRoomPorts {
 public:
  /// All must outlive stop().
  struct Node {
    const settings::SiteSettings& settings;
    caf::actor_system& system;
    actors::RoomHandle& room;
    LocalAccess& access;
    SitePorts& ports;
    door::MllpDoor& hospitals;
    AuditRecorder& trail;
  };

  explicit LocalSite(const Node& node);
  /// stop().
  ~LocalSite() override;
  LocalSite(const LocalSite&) = delete;
  LocalSite& operator=(const LocalSite&) = delete;

  bool exists() const override;
  Result<actors::LocalJournal> open() override;
  void remove() override;
  std::size_t stored_messages() const override { return node_.hospitals.stored_messages(); }
  std::vector<StoredChange> stored_changes() const override {
    return node_.hospitals.stored_changes();
  }
  void forget(Connection connection) override;
  void status_changed(const LocalStatus& status) override { node_.access.set_state(status.state); }

  /// After the room actor has ended. The journal stays. Idempotent.
  void stop();

 private:
  class Running;

  void delete_folder() const;

  const Node node_;
  const std::filesystem::path folder_, discarded_;
  std::unique_ptr<Running> running_;
  std::thread remover_;  ///< stopping and deleting would hold up the shared room
  std::atomic<bool> is_removing_{false};
};

}  // namespace vigie::site
