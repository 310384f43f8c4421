// Gives each local copy of a shared exam the stored messages about it, which the shared copy lacks:
// one may change the side or the patient. The local room records which copies have them, so the
// work that a crash interrupts is done after the restart.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "nodes/hospital/alone/message_replay.hpp"

namespace vigie::hospital {

/// On the listener's thread.
class CopyUpdater {
 public:
  using Done = std::function<void(Errc)>;

  CopyUpdater(OrderRun::Ports shared, LocalRoomPort& local, const MessageStore& store,
              std::string federation, MessageReplay::Parse parse);

  /// @param done Gets Errc::ok once no copy is outdated; else why one still is.
  void update(Done done);

 private:
  void update_next();
  void confirm(ExamId copy);
  void finish(Errc code);
  /// Runs the stored messages after `number` that concern `copy` against the local room.
  void apply_stored(const Exam& copy, std::uint64_t number);

  OrderRun::Ports shared_;
  LocalRoomPort& local_;
  const MessageStore& store_;
  std::string federation_;
  MessageReplay::Parse parse_;
  std::vector<Done> waiting_;  ///< not empty while an update is under way
};

}  // namespace vigie::hospital
