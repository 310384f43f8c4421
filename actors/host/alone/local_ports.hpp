// What the local waiting room needs from outside the room actor: a journal of its own, with the
// threads and actors that serve it. nodes/site, the simulator and the test rig implement it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/core/room/room.hpp"
#include "actors/host/alone/local_mode.hpp"
#include "actors/host/base/ports.hpp"
#include "messages/types/node/local_room_port.hpp"
#include "messages/types/protocol/audit.hpp"

namespace vigie::actors {

/// The local room writes to the node's one audit trail. Its lines carry "room=local", and its log
/// indexes stay out of the trail, where they would be taken for the shared room's.
class LocalAudit final : public AuditRecorder {
 public:
  /// @param recorded The local entries up to it were applied by an earlier process. The few after
  /// it may get a second line.
  LocalAudit(AuditRecorder& trail, LogIndex recorded) : trail_(trail), recorded_(recorded) {}

  void record(const Accessor& who, const Access& access) override {
    std::string detail = "room=local";
    if (!access.detail.empty()) (detail += ' ') += access.detail;
    Access marked = access;
    marked.detail = detail;
    marked.entry = {};
    trail_.record(who, marked);
  }
  void flush() override { trail_.flush(); }
  LogIndex last_entry() const override { return recorded_; }
  bool is_failing() const override { return trail_.is_failing(); }
  /// No other centre could witness it.
  std::optional<AuditHead> synced_head() const override { return std::nullopt; }
  Result<std::string> answer(const Accessor& auditor, std::string_view request) override {
    return trail_.answer(auditor, request);
  }

 private:
  AuditRecorder& trail_;
  const LogIndex recorded_;
};

/// Name of the value in the local room's journal that holds its LocalRecord.
inline constexpr const char* local_record_value = "local";

/// The local room's journal as it was found; all but the identity is empty in a new one.
struct LocalJournal {
  replica::Start start;
  room::Room room;
  InstanceId instance;
  BootCount boot;
  std::string record;      ///< local_record_value
  std::string clock_mark;  ///< clock_value
  std::string kept_mark;   ///< codec::stored_reports_key
  /// Of the local Host, with role actors and a delivery actor of its own. Valid until remove().
  /// Its send_peers() is never called. Results of its disk go to Rooms::local().
  Ports* ports = nullptr;
  BlackBox* black_box = nullptr;       ///< valid until remove(); may be null
  AuditRecorder* audit = &no_audit();  ///< a LocalAudit, valid until remove()
};

/// Called on the room actor's thread only.
class LocalRoomPorts {
 public:
  virtual ~LocalRoomPorts() = default;
  /// True if an earlier process left a journal.
  virtual bool exists() const = 0;
  /// Opens the journal, or creates it.
  /// @errors Those of the storage; busy while remove() is under way. The caller tries again later.
  virtual Result<LocalJournal> open() = 0;
  /// Stops what open() started, and deletes the journal. It may finish later: a crash must leave
  /// the journal either whole or absent. Nothing of this opening may reach Rooms::local() any more.
  virtual void remove() = 0;
  /// Acknowledged HL7 messages that wait to be replayed.
  virtual std::size_t stored_messages() const { return 0; }
  /// Has those about this order or patient (public key) replayed ahead of the others. They are
  /// older than what the local room knows, so the exam waits for them. @return false: there are
  /// none.
  virtual bool expedite_messages(const OrderKey&, const PatientKey&) {
    return stored_messages() > 0;
  }
  /// What those messages will change, by exam.
  virtual std::vector<StoredChange> stored_changes() const { return {}; }
  /// A connection to the local room has closed: its role actors drop its subscriptions.
  virtual void forget(Connection) {}
  /// See LocalRoomPort::is_frozen(). It lasts until remove().
  virtual void freeze() {}
  /// Called at each change, before clients are notified.
  virtual void status_changed(const LocalStatus&) {}
};

struct LocalRoomSetup {
  LocalTiming timing;
  LocalRoomPorts* ports = nullptr;  ///< must outlive the room actor; null: it never works alone
};

}  // namespace vigie::actors
