// What the MLLP listener needs from the node while its centre works alone.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

#include "messages/types/node/exam_lookup.hpp"
#include "messages/types/node/intake.hpp"
#include "messages/types/protocol/command.hpp"

namespace vigie {

/// In settings::local_dir(): the HL7 messages that were acknowledged and wait for the shared room.
inline constexpr std::string_view stored_messages_folder = "stored-messages";

/// What a stored HL7 message will change in an exam of the shared room.
struct StoredChange {
  /// Numbers are stable on disk. `side`: the message names another side than the shared copy.
  enum class Kind : std::uint8_t { cancel, side, order, patient };
  ExamId exam;
  Kind kind = Kind::order;
  auto operator<=>(const StoredChange&) const = default;
};

/// The local room of whichever opening is current. While there is none, propose() answers
/// Errc::no_leader and find() finds nothing. Any thread; callbacks run on any thread.
class LocalRoomPort : public Intake, public ExamLookup {
 public:
  enum class Phase : std::uint8_t { closed, awaiting_confirmation, open, returning };
  virtual Phase phase() const = 0;
  /// By a quarantine. The room and the stored messages may be a restored, outdated copy.
  virtual bool is_frozen() const { return false; }

  /// Creates a local exam from an exam of the shared copy that is not ready yet, with its order,
  /// protocol and stage. Idempotent.
  virtual void take_over(ExamId shared, std::function<void(const Answer&)> done) = 0;
  /// The copies of shared exams that may lack what the stored messages say about them.
  virtual void outdated_copies(std::function<void(std::vector<Exam>)> done) = 0;
  /// Records in the local room that `copy` is no longer one of those.
  virtual void confirm_copy(ExamId copy, std::function<void(const Answer&)> done) = 0;
  /// The reports on shared exams that are on this node's disk and not yet in the shared room.
  virtual void stored_reports(std::function<void(std::vector<FileReport>)> done) = 0;
};

}  // namespace vigie
