// What this centre owes to hospitals and has in hand: the mind of the delivery actor.
//
//   AppliedBatch -> Ledger -> {Send, Withdraw} to the door, {Propose} to the room
//
// Everything here is derived from the room (design D14) and forgotten with the process: after a
// restart the room says again what is owed, and the same bytes are sent again. Within a process a
// report that was acknowledged is never sent twice, unless the room asks for that. Pure: no clock,
// no socket.
#pragma once

#include <algorithm>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "messages/types/base/result.hpp"
#include "messages/types/exam.hpp"
#include "messages/types/node/applied.hpp"
#include "messages/types/node/report_sender.hpp"
#include "messages/types/protocol/command.hpp"
#include "messages/types/protocol/event.hpp"

namespace vigie::delivery {

/// When the exam's messages were last made pending again; 0: never. It is read from the record,
/// not from the event, so that a node that catches up by snapshot knows it too.
inline FedTime resend_asked_at(const Exam& exam) {
  FedTime last;
  for (const Note& note : exam.notes) {
    const bool is_request = note.event == static_cast<std::uint8_t>(EventKind::resend_asked);
    if (is_request) last = std::max(last, note.at);
  }
  return last;
}

/// One line of the room's delivery ledger.
struct DeliveryKey {
  ExamId exam;
  ReportVersion version;
  std::uint8_t recipient = 0;
  auto operator<=>(const DeliveryKey&) const = default;
};

struct Send {
  DeliveryKey key;
  std::shared_ptr<const DeliveryJob> job;
};
struct Withdraw {
  DeliveryKey key;
};
struct Propose {
  DeliveryKey key;
  DeliveryResult result;
  bool later = false;        ///< an earlier try was answered "not now": wait a little first
  bool needs_answer = true;  ///< false: the sender goes on, and reports again
};
using Effect = std::variant<Send, Withdraw, Propose>;
using Effects = std::vector<Effect>;

/// How many acknowledged reports are remembered: only until their exam is delivered.
inline constexpr std::size_t acknowledged_count_max = 65'536;

class Ledger {
 public:
  explicit Ledger(SiteId self) : self_(self) {}

  /// What the batch makes owed here, what it takes away. A fresh batch is the whole truth; what is
  /// in hand and still owed goes on undisturbed.
  void applied(const AppliedBatch& batch, Effects& out);
  /// The sender has an outcome for `key`.
  /// @param job That of the Send. The outcome of one that a resend has replaced is ignored.
  void sent(DeliveryKey key, SendOutcome outcome, std::string detail, Effects& out,
            const DeliveryJob* job = nullptr);
  /// The room answered a Propose.
  void answered(DeliveryKey key, Errc code, Effects& out);

  /// Reports in hand: being sent, or being told to the room.
  std::size_t outstanding() const { return entries_.size(); }

 private:
  struct Entry {
    std::shared_ptr<const DeliveryJob> job;
    LogIndex since;          ///< when it became ours, last
    bool withdrawn = false;  ///< no longer ours; the sender has not yet let go of it
    bool proposing = false;
    DeliveryResult result;  ///< once proposing
  };
  /// Rises when a key gets a new message.
  using Issue = std::pair<FedTime, LogIndex>;
  struct Acknowledged {
    DeliveryResult result;
    Issue issue;  ///< of the job that was acknowledged
  };
  using Entries = std::map<DeliveryKey, Entry>;

  void owe(const std::shared_ptr<const DeliveryJob>& job, LogIndex at, Effects& out);
  static Issue issue_of(const DeliveryJob& job);
  void forget_replaced(const DeliveryJob& job, Effects& out);
  void take_away(DeliveryKey key, Entry& entry, Effects& out);
  void forget_exam(ExamId exam, Effects& out);
  void remember(DeliveryKey key, const Entry& entry);

  SiteId self_;
  Entries entries_;
  std::map<DeliveryKey, Acknowledged> acknowledged_;
  std::deque<DeliveryKey> acknowledged_order_;
};

/// The proposal was not accepted, or its outcome is unknown, so it may be made again.
bool is_not_now(Errc code);

}  // namespace vigie::delivery
