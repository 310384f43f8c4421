// What the MLLP listener needs from the node while its centre works alone.
#pragma once

#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

#include "messages/types/command.hpp"
#include "messages/types/node/exam_lookup.hpp"
#include "messages/types/node/intake.hpp"

namespace vigie {

/// In settings::local_dir(): the HL7 messages that were acknowledged and wait for the shared room.
inline constexpr std::string_view stored_messages_folder = "stored-messages";

/// The local room of whichever opening is current. While there is none, propose() answers
/// Errc::no_leader and find() finds nothing. Any thread; callbacks run on any thread.
class LocalRoomPort : public Intake, public ExamLookup {
 public:
  enum class Phase : std::uint8_t { closed, awaiting_confirmation, open, returning };
  virtual Phase phase() const = 0;

  /// Creates a local exam from an exam of the shared copy that is not ready yet, with its order,
  /// protocol and stage. Idempotent.
  virtual void take_over(ExamId shared, std::function<void(const Answer&)> done) = 0;
  /// The reports on shared exams that are on this node's disk and not yet in the shared room.
  virtual void stored_reports(std::function<void(std::vector<FileReport>)> done) = 0;
};

}  // namespace vigie
