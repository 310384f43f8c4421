// A reading client: takes a radiologist's offers and signs their reports
// (ops/docs/reading-clients.md).
//
// Calls block until a centre answers. A thread of the library fails over between centres and renews
// the lease, so the caller's code may block for any time. All methods are thread-safe.
#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "nodes/client/client.hpp"

namespace vigie::client {

class ReaderLink;
struct AssignmentRecord;

inline constexpr Millis no_timeout = 24_h * 36'500;

/// What became of a step of a reading.
struct [[nodiscard]] Outcome {
  enum Kind {
    done,
    /// A centre without a quorum has the text on its disk, and forwards it later. Phone the
    /// hospital.
    stored,
    /// The request has changed, and the text was not delivered. Show `request`, then acknowledge().
    changed,
    /// The text is preliminary until a colleague has read the exam. wait_for_review(), sign again.
    awaits_review,
    /// The exam is no longer this reader's. The room keeps a signed text as a late report.
    taken_away,
    /// Nothing was done; `code` and `message` say why.
    refused
  };
  Kind kind = done;
  std::string message = {};  ///< for the radiologist; `done` can have a warning too
  Errc code = Errc::ok;
  std::shared_ptr<const ExamCard> request = {};  ///< with `changed`: as it is now
};

/// An offered or held exam. Copies refer to the same assignment.
class Assignment {
 public:
  /// As it was offered or last acknowledged. A text is signed for this revision.
  ExamCard request() const;
  /// False for an exam that the reader holds already, as after a restart.
  bool is_offer() const;
  /// False once an outcome has ended the assignment.
  bool is_open() const;
  /// The last text for this exam that was signed and not accepted, also before a restart.
  std::string unsent_text() const;
  /// Without waiting: `changed`, `taken_away`, or `done` if neither has happened.
  Outcome check() const;

  /// Does nothing if the reader holds the exam already.
  Outcome accept();
  Outcome decline(DeclineReason reason);
  /// Gives an accepted exam back.
  Outcome release(std::string reason);
  /// The radiologist has seen `change.request`, which becomes request().
  void acknowledge(const Outcome& change);
  /// @param critical The code of a critical finding; empty: none.
  Outcome sign(std::string text, std::string critical = {});
  Outcome send_preliminary(std::string text, std::string critical = {});
  /// Returns once it is worth signing again. @return false: the timeout has passed.
  bool wait_for_review(Millis timeout = no_timeout);

 private:
  friend class Reader;
  Assignment(std::shared_ptr<ReaderLink> link, std::shared_ptr<AssignmentRecord> record)
      : link_(std::move(link)), record_(std::move(record)) {}

  std::shared_ptr<ReaderLink> link_;
  std::shared_ptr<AssignmentRecord> record_;
};

struct ReaderOptions {
  ClientOptions client;
  std::string post = {};               ///< needed where the centre names its posts
  ReaderMode mode = ReaderMode::free;  ///< at the start
  /// Has each signed text until a centre has it. Empty: $XDG_STATE_HOME/vigie.
  std::filesystem::path state_folder = {};
  Millis open_timeout = 30_s;
};

class Reader {
 public:
  /// Logs in, and sends the texts that an earlier run left unanswered.
  /// @errors bad_configuration, io_error, unreachable, or the room's refusal, such as site_full.
  static Result<Reader> open(ReaderOptions options);
  static Result<Reader> open(const std::filesystem::path& client_file);
  Reader(Reader&&) = default;
  Reader& operator=(Reader&&) = delete;
  ~Reader() { close(); }

  /// The exam that the reader holds; otherwise waits for an offer.
  /// @errors timeout. not_eligible: Vigie has taken the reader off duty; alert them, and call
  /// set_mode() when they answer. stopping: after close(). superseded: they logged in elsewhere.
  Result<Assignment> next_offer(Millis timeout = no_timeout);
  /// The oldest unread event of the last 1,000, for alerts. @errors timeout, stopping, superseded.
  Result<Event> next_event(Millis timeout = no_timeout);
  ReaderState state() const;
  /// How long the held exam is sure to go to no other reader.
  Millis lease_left() const;
  Result<void> set_mode(ReaderMode mode);
  /// Any other command of a reader, such as Suspend or ReviseReport.
  [[nodiscard]] Answer send(const Command& command);
  /// Goes off duty, and ends the blocked calls. A held exam waits for a restart until its lease
  /// ends.
  void close();

 private:
  explicit Reader(std::shared_ptr<ReaderLink> link) : link_(std::move(link)) {}

  std::shared_ptr<ReaderLink> link_;
};

/// The values of one key of the patient payload (messages/README.md).
std::vector<std::string> payload_values(const ExamCard& request, std::string_view key);

}  // namespace vigie::client
