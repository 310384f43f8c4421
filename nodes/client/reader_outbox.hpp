// The only way in which a Reader sends a signed text. The text stays here, and in the workstation's
// folder, until the room has answered. An answer for which no call is waiting becomes a notice.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <vector>

#include "nodes/client/client.hpp"
#include "nodes/client/signed_texts.hpp"

namespace vigie::client {

struct OutgoingText {
  enum class Stage : std::uint8_t {
    in_doubt,  ///< the room may have it already
    looking_up,
    ready,
    sent
  };
  Command command;
  Stage stage = Stage::ready;
  std::optional<Answer> answer = {};  ///< Errc::kept is followed by another
  int waiting_calls = 0;
  bool was_queued = false;  ///< its author was told that the library goes on sending it
  BootTime retry_at = {};
  std::string exam_number = {};  ///< if it was looked up
};
using OutgoingPtr = std::shared_ptr<OutgoingText>;

class ReaderOutbox {
 public:
  /// @param on_answer Called for each new answer, before the text's file is deleted.
  ReaderOutbox(const SignedTexts& texts, std::function<void(const OutgoingText&)> on_answer)
      : texts_(texts), on_answer_(std::move(on_answer)) {}

  /// Returns the earlier text if the same one is still waiting.
  OutgoingPtr add(const Command& command);
  /// For a text that an earlier run left in the folder.
  OutgoingPtr resume(const Command& command);
  /// Sends what is due, in the order of signature.
  void drain(Client& client, Session& session);
  void on_stored(ReportId report);

  bool is_empty() const { return pending_.empty(); }
  bool has_signature(ExamId exam) const;

 private:
  void look_up(Client& client, const OutgoingPtr& text);
  void send(Client& client, Session& session, const OutgoingPtr& text);
  void take_answer(const OutgoingPtr& text, Answer answer);

  const SignedTexts& texts_;
  std::function<void(const OutgoingText&)> on_answer_;
  std::vector<OutgoingPtr> pending_;
};

/// Whether the room has the text as the report, or as a late one that a person will see.
bool is_forwarded(const Answer& answer);
/// The same signature, whatever its report id.
bool is_same_text(const Command& one, const Command& other);
/// Also finds a closed exam.
void query_exam(Client& client, const std::string& number,
                std::function<void(const QueryReply&)> done);

}  // namespace vigie::client
