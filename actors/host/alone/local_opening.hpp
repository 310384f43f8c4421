// One opening of the local room, from its journal to its deletion: the second Host, the record that
// survives a restart, and the return.
#pragma once

#include <cstdint>

#include "actors/host/alone/hazard_sharing.hpp"
#include "actors/host/alone/local_ports.hpp"
#include "actors/host/alone/local_record.hpp"
#include "actors/host/alone/local_return.hpp"
#include "actors/host/alone/order_sharing.hpp"
#include "actors/host/host.hpp"

namespace vigie::actors {

class LocalOpening {
 public:
  /// @param record That of `journal`; for a new journal, pass it to store() before pump().
  LocalOpening(Host& shared, LocalRoomPorts& node, LocalJournal journal, const LocalRecord& record,
               Now now);
  LocalOpening(const LocalOpening&) = delete;
  LocalOpening& operator=(const LocalOpening&) = delete;

  /// Writes it ahead of every later entry of the local log.
  void store(LocalRecord record);
  /// Founds the room, keeps its directory up to date, and pumps its Host. @return as Host::pump()
  bool pump(Now now);

  Host& host() { return host_; }
  const Host& host() const { return host_; }
  LocalReturn& handover() { return return_; }
  HazardSharing& hazards() { return hazards_; }
  OrderSharing& orders() { return orders_; }
  const LocalRecord& record() const { return record_; }
  /// The room is founded, and would be after a crash too: clients and hospitals may use it.
  bool is_ready() const { return is_ready_; }
  /// The record is on the disk.
  bool is_stored() const { return synced_no_ == record_no_; }

 private:
  bool is_founded() const { return host_.room().directory().version > 0; }
  bool follow_directory(Now now);
  bool await_record(Now now);

  Host& shared_;
  Ports& ports_;
  telemetry::NodeMetrics metrics_;  ///< not exported: they would be taken for the shared room's
  Host host_;
  LocalRecord record_;
  LocalReturn return_;
  HazardSharing hazards_;
  OrderSharing orders_;
  std::uint64_t record_no_ = 0, synced_no_ = 0;  ///< writes of the record
  bool is_resumed_;                              ///< until the first pump()
  bool is_ready_ = false;
  bool is_proposing_ = false;
  BootTime found_at_, tick_at_;  ///< after a failure, these are not proposed again before
};

}  // namespace vigie::actors
