// HL7 messages that were acknowledged while the centre worked alone, and wait for the shared room.
//
// Each is one file, named by its number, and synced before the hospital is answered. The files are
// written on a thread of their own, so that a slow disk does not stall the other feeds.
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <filesystem>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/result.hpp"
#include "messages/types/node/local_room_port.hpp"
#include "nodes/hospital/inbox.hpp"

namespace vigie::hospital {

/// A hash of an order number, a patient number or an engine's feed. Messages with a common subject
/// must reach the shared room in the order in which they came.
using Subject = std::uint64_t;

struct StoredMessage {
  std::string feed;
  std::vector<std::size_t> positions;  ///< of the orders to replay; empty for AI results
  std::vector<Subject> subjects;
  LogIndex seen;        ///< of the last change to its exams that the shared copy had
  std::string content;  ///< as received
  std::vector<StoredChange> changes = {};
  bool operator==(const StoredMessage&) const = default;
};

inline constexpr std::size_t stored_bytes_max = std::size_t{64} * 1024 * 1024;

/// On the listener's thread, unless stated.
class MessageStore {
 public:
  using Messages = std::map<std::uint64_t, StoredMessage>;

  MessageStore(std::filesystem::path folder, std::shared_ptr<Inbox> inbox,
               std::size_t bytes_max = stored_bytes_max);
  /// Finishes the writes that are queued.
  ~MessageStore();
  MessageStore(const MessageStore&) = delete;
  MessageStore& operator=(const MessageStore&) = delete;

  /// Reads what an earlier process stored. A damaged file is logged and renamed to NUMBER.damaged.
  /// @return How many were damaged.
  std::size_t load();

  /// @param done Gets Errc::ok once the message is synced, else limit_reached or io_error.
  void add(StoredMessage message, std::function<void(Errc)> done);
  void remove(std::uint64_t number);

  /// By number, so the oldest first. Includes those that are still being written.
  const Messages& all() const { return messages_; }
  bool is_synced(std::uint64_t number) const { return !unsynced_.contains(number); }
  bool has_any(const std::vector<Subject>& subjects) const;
  /// The message to replay now: one that changes an exam, else an expedited one, else the oldest;
  /// but before it, the older ones that share a subject with it. The store must not be empty.
  std::uint64_t next() const;
  /// Any thread. @return false: no message has any of these subjects.
  bool expedite(const std::vector<Subject>& subjects);
  bool is_half_full() const { return bytes_ > bytes_max_ / 2; }
  /// Any thread.
  std::size_t count() const { return count_; }
  /// Of all the messages: sorted, and each once. Any thread.
  std::vector<StoredChange> changes() const;

 private:
  void insert(std::uint64_t number, StoredMessage message);
  void run_on_writer(std::function<void()> job);
  void write_until_stopped();

  std::filesystem::path folder_;
  std::shared_ptr<Inbox> inbox_;
  std::size_t bytes_max_, bytes_ = 0;
  Messages messages_;
  std::set<std::uint64_t> unsynced_;
  std::uint64_t last_number_ = 0;
  std::atomic<std::size_t> count_ = 0;

  mutable std::mutex mutex_;                             ///< of the members below
  std::map<Subject, std::set<std::uint64_t>> subjects_;  ///< with their messages
  std::set<std::uint64_t> changing_, expedited_;
  std::multiset<StoredChange> changes_;
  std::condition_variable has_job_;
  std::deque<std::function<void()>> jobs_;
  bool is_stopping_ = false;
  std::thread writer_;  ///< started by the first write
};

}  // namespace vigie::hospital
