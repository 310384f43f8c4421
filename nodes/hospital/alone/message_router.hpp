// Runs an HL7 message while the centre works alone, returns, or still has stored messages.
//
//   BothRooms -> choose_rooms -> take over -> local room -> MessageStore -> acknowledgement
//
// MLLP is sequential, so every message is acknowledged: a stroke must not wait behind another one.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/node/local_room_port.hpp"
#include "nodes/hospital/alone/both_rooms.hpp"
#include "nodes/hospital/intake/received.hpp"

namespace vigie::hospital {

// Replays the stored messages against the shared room, one at a time (MessageStore::next()),
// whenever the local room is not open. A message is deleted once the shared room has accepted or
// refused it.

/// On the listener's thread, except failures().
class MessageReplay {
 public:
  /// The stored orders of a message. @errors Errc::busy: not yet; any other: never.
  using Parse = std::function<Result<Received>(const StoredMessage&)>;
  /// Shows the regulators a message that was given up after an exception.
  using ListLost = std::function<void(const StoredMessage&)>;

  /// A message that the shared room cannot take is then refused, so that the return goes on.
  static constexpr int tries_max = 30;

  MessageReplay(SiteId self, OrderRun::Ports shared, LocalRoomPort& local, MessageStore& store,
                Parse parse, ListLost list_lost);

  /// Goes on unless a message is under way. Call once a second, which also paces the retries.
  void resume();
  void count_failures(std::uint64_t count) { failures_ += count; }
  /// Acknowledged messages that were refused or unreadable, since the process started. Any thread.
  std::uint64_t failures() const { return failures_; }

 private:
  void on_found(const Received& message, const BothRooms* rooms);
  void give_up();
  void run(const Received& message, const std::vector<ExamId>& exams);
  void report_refusal(const Received& message, const hl7::Refusal& refusal,
                      std::vector<ExamId> exams);
  void log_failure(std::string_view control_id, std::string_view why);
  void finish();

  SiteId self_;
  OrderRun::Ports shared_;
  LocalRoomPort& local_;
  MessageStore& store_;
  Parse parse_;
  ListLost list_lost_;
  std::uint64_t under_way_ = 0;  ///< the message's number; 0: none
  int tries_ = 0;                ///< since a message was last finished
  std::atomic<std::uint64_t> failures_ = 0;
};

/// Gives each local copy of a shared exam the stored messages about it, which the shared copy
/// lacks: one may change the side or the patient. The local room records which copies have them, so
/// the work that a crash interrupts is done after the restart. On the listener's thread.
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
  void report_unapplied(const Exam& copy, std::uint64_t number);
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

/// On the listener's thread, unless stated.
class MessageRouter final : public Router {
 public:
  using Done = std::function<void(Verdict)>;

  /// @param local Outlives it. @param folder Of the stored messages.
  MessageRouter(SiteId self, const OrderRun::Ports& shared, LocalRoomPort& local,
                std::filesystem::path folder, std::string federation, MessageReplay::Parse parse,
                MessageReplay::ListLost list_lost);

  /// Reads the messages that an earlier process stored. Before the listener's thread starts.
  void load() { replay_.count_failures(store_.load()); }
  bool is_needed() const override;
  void run(Received message, std::string content, Done done) override;
  /// A shared exam was copied to the local room. It gets the stored messages about it.
  void on_read_here();
  /// Call once a second, and when the phase changes.
  void resume_replay();

  /// Any thread.
  std::size_t stored_messages() const { return store_.count(); }
  std::vector<StoredChange> stored_changes() const { return store_.changes(); }
  bool expedite(const OrderKey& key, const PatientKey& patient) {
    return store_.expedite(subjects_of(key, patient, federation_));
  }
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

  OrderRun::Ports shared_;
  LocalRoomPort& local_room_;
  OrderRun::Ports local_;
  std::string federation_;
  MessageStore store_;
  CopyUpdater copies_;
  MessageReplay replay_;
};

}  // namespace vigie::hospital
