// The local room's folder, and what runs while it is open: a disk thread, a query thread and the
// supervised actors. The link, the MLLP thread and the audit trail are the node's.
#pragma once

#include <atomic>
#include <caf/fwd.hpp>
#include <filesystem>
#include <memory>
#include <thread>

#include "actors/host/actor/room_actor.hpp"
#include "actors/host/alone/local_ports.hpp"
#include "messages/types/node/local_room_port.hpp"
#include "nodes/site/site_ports.hpp"

namespace vigie::site {

/// The way from the MLLP listener and the local delivery actor to the local room of whichever
/// opening is current. Everything is carried out on the room actor's thread.
class LocalAccess final : public LocalRoomPort {
 public:
  explicit LocalAccess(actors::RoomHandle& room) : room_(room) {}

  void set_state(LocalState state) { state_ = state; }
  void set_frozen(bool is_frozen) { is_frozen_ = is_frozen; }

  Phase phase() const override;
  bool is_frozen() const override { return is_frozen_; }
  void propose(Command command, std::function<void(const Answer&)> done) override;
  void take_over(ExamId shared, std::function<void(const Answer&)> done) override;
  void find(std::vector<ExamQuery> queries,
            std::function<void(std::vector<std::vector<Exam>>)> done) override;
  void recall(std::vector<MemoKey> keys, std::function<void(std::vector<Memo>)> done) override;
  void catch_up(std::function<void(Errc)> done) override;
  void outdated_copies(std::function<void(std::vector<Exam>)> done) override;
  void confirm_copy(ExamId copy, std::function<void(const Answer&)> done) override;
  void stored_reports(std::function<void(std::vector<FileReport>)> done) override;

 private:
  actors::RoomHandle& room_;
  std::atomic<LocalState> state_{LocalState::closed};
  std::atomic<bool> is_frozen_{false};
};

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
  bool expedite_messages(const OrderKey& key, const PatientKey& patient) override {
    return node_.hospitals.expedite_messages(key, patient);
  }
  void freeze() override { node_.access.set_frozen(true); }
  void forget(Connection connection) override;
  void status_changed(const LocalStatus& status) override {
    node_.access.set_state(status.state);
    node_.hospitals.resume_replay();
  }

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
