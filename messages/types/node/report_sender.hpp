// Where reports leave for hospitals: what the delivery actor asks of the door.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>

#include "messages/types/node/applied.hpp"

namespace vigie {

enum class SendOutcome : std::uint8_t {
  delivered,             ///< the hospital acknowledged it
  failed,                ///< it was acknowledged with an error, or cannot be built: no retry helps
  unknown_feed,          ///< no such feed here, or it has no results address: another door's turn
  withdrawn,             ///< taken back before it was sent
  unwanted,              ///< the feed takes no preliminary reports, or the next version contains it
  outdated,              ///< the room no longer wants this centre to send it
  refused_after_commit,  ///< it can be tried again only under a new MSH-10
  unanswered,            ///< the sender goes on trying
  refused,               ///< likewise
  abandoned,             ///< precedes `withdrawn` or `outdated` if a try may have arrived
};
constexpr bool is_last(SendOutcome outcome) { return outcome < SendOutcome::unanswered; }

class ReportSender {
 public:
  virtual ~ReportSender() = default;
  /// Sends the job's report to its feed until the hospital has answered: the same bytes at every
  /// try, for as long as it takes. `done` is called on the sender's thread with each outcome
  /// and what the hospital said (at most limits::name_bytes); never after the sender has stopped.
  /// Any thread.
  virtual void send(std::shared_ptr<const DeliveryJob> job,
                    std::function<void(SendOutcome, std::string)> done) = 0;
  /// Takes a job back, unless its answer is being waited for: then its outcome comes as usual.
  /// Any thread.
  virtual void withdraw(ExamId exam, ReportVersion version, std::uint8_t recipient) = 0;
  /// An exam was copied to the local room. Any thread.
  virtual void exam_copied() {}
};

}  // namespace vigie
