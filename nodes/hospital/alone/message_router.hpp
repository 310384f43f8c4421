// Runs an HL7 message while the centre works alone, returns, or still has stored messages.
//
//   BothRooms -> choose_rooms -> take over -> local room -> MessageStore -> acknowledgement
//
// MLLP is sequential, so every message is acknowledged: a stroke must not wait behind another one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "nodes/hospital/alone/both_rooms.hpp"
#include "nodes/hospital/alone/message_replay.hpp"

namespace vigie::hospital {

/// On the listener's thread, unless stated.
class MessageRouter final : public Router {
 public:
  using Done = std::function<void(Verdict)>;

  /// @param local Outlives it. @param folder Of the stored messages.
  MessageRouter(SiteId self, const OrderRun::Ports& shared, LocalRoomPort& local,
                std::filesystem::path folder, std::string federation, MessageReplay::Parse parse,
                MessageReplay::Tell tell);

  /// Reads the messages that an earlier process stored. Before the listener's thread starts.
  void load() { replay_.count_failures(store_.load()); }
  bool is_needed() const override;
  void run(Received message, std::string content, Done done) override;
  /// A shared exam was copied to the local room. It gets the stored messages about it.
  void on_read_here();
  void second_passed() { resume_replay(); }

  /// Any thread.
  std::size_t stored_messages() const { return store_.count(); }
  std::vector<StoredChange> stored_changes() const { return store_.changes(); }
  std::uint64_t failed_replays() const { return replay_.failures(); }

 private:
  struct Job {
    Received message;
    std::string content;
    Done done;
    RoomChoice choice = {};
  };
  using JobPtr = std::shared_ptr<Job>;

  void route(const JobPtr& job);
  void run_engine_results(const JobPtr& job);
  void take_over_next(const JobPtr& job);
  void run_locally(const JobPtr& job);
  void store_and_answer(const JobPtr& job, Verdict verdict);
  void resume_replay();

  OrderRun::Ports shared_;
  LocalRoomPort& local_room_;
  OrderRun::Ports local_;
  std::string federation_;
  MessageStore store_;
  CopyUpdater copies_;
  MessageReplay replay_;
};

}  // namespace vigie::hospital
