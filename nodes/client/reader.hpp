// A reading client: takes a radiologist's offers and signs their reports
// (ops/docs/reading-clients.md).
//
// Calls block until a centre answers, or for their timeout. A thread of the library fails over
// between centres and renews the lease, so the caller's code may block for any time. All methods
// are thread-safe.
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
    /// The text went out as preliminary, and waits for a colleague. Go on with next_exam(), which
    /// returns this exam if it must be signed again.
    awaits_review,
    /// The exam is no longer this reader's. The room keeps a signed text as a late report.
    taken_away,
    /// Nothing was sent; `code`, `why` and `message` say why. After Why::side_unconfirmed, correct
    /// the text, or sign it again with its confirmed read-back.
    refused,
    /// Only with a timeout: the text is only on this workstation. Phone the hospital. The library
    /// goes on sending it, and a Notice gives the answer.
    queued
  };
  Kind kind = done;
  std::string message = {};  ///< for the radiologist; `done` can have a warning too
  Errc code = Errc::ok;
  std::shared_ptr<const ExamCard> request = {};  ///< with `changed`: as it is now
  Why why = Why::none;
};

/// A colleague's text, which the reader of a review can edit and sign.
struct Draft {
  LogIndex index;
  ReportKind kind = ReportKind::none;  ///< what it becomes: the report, an addendum or a correction
  std::string author, text, critical;
};

/// What the reader's page shows: also AI results, messages, and the colleagues' texts.
struct Details {
  std::string exam;                ///< its number, such as LYS-7K2Q
  std::string summary;             ///< all of it as plain text
  std::string json;                ///< the reply to QueryKind::exam
  std::string original_json = {};  ///< of a further reading, the same for the original exam
  std::optional<Draft> draft = {};
  ExamId id = {};
  std::uint32_t revision = 0;  ///< of the order that `summary` shows
  /// A signed text that was written for another patient, side or procedure. The hospital is not
  /// sent it until it is confirmed or corrected.
  std::string outdated_text = {};
};

/// Show it before a signature. A text with the question `opposite_side` is not sent without it.
struct ReadBack {
  struct Question {
    std::string code;  ///< `not_checked` if the read-back has failed
    std::string text;
  };
  ExamId exam;
  std::string text;  ///< as the hospital will decode it
  std::vector<Question> questions;
  LogIndex seen = {};       ///< for ReviseReport::seen
  std::uint64_t token = 0;  ///< for SideCheck::confirmed; it covers only this very text and side
};

struct ReadBackOptions {
  std::string critical = {};                ///< the mark that the text will have
  bool replaces = false;                    ///< it is a countersignature or a correction
  std::vector<std::string> templates = {};  ///< from which the text may have been begun
  Millis timeout = 5_s;
};

struct SignOptions {
  /// The read-back of this very text, which the radiologist has confirmed. Without it, a text that
  /// names only the other side is refused, and a colleague's answer counts as unread.
  std::optional<ReadBack> confirmed = {};
  Millis timeout = no_timeout;  ///< then the outcome is `queued`
};

/// An event of the room, or one of the library's own: TextQueued, TextStored, TextSent, TextRefused
/// and KeyExpiring.
struct Notice {
  std::string kind;
  std::string alert;      ///< empty, "notice", "chime", "ring" or "alarm"
  std::string said;       ///< for the radiologist
  std::string exam = {};  ///< its number if the library has learnt it, otherwise its id
  Event event = {};       ///< for the library's own: the kind `none`, `exam`, and `said` as `text`
  ReportId report = {};
  std::string report_text = {};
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
  /// Fetch them again after a notice about the exam. @errors unreachable, or the node's refusal.
  Result<Details> details(Millis timeout = 10_s) const;
  ReadBack read_back(const std::string& text, const ReadBackOptions& options = {}) const;

  /// Does nothing if the reader holds the exam already.
  Outcome accept();
  Outcome decline(DeclineReason reason);
  /// Gives an accepted exam back.
  Outcome release(std::string reason);
  /// The radiologist has seen `change.request`, which becomes request().
  void acknowledge(const Outcome& change);
  /// Signs `text` in place of the draft: it becomes the reviewed exam's report. If the draft has
  /// changed, the outcome is `refused`: show the details again.
  Outcome countersign(const Draft& draft, std::string text, std::string critical,
                      const SignOptions& options = {});
  /// Countersigns the draft unchanged, with its critical mark.
  Outcome approve(const Draft& draft, const SignOptions& options = {});
  /// On a review, the text is only an answer to the author, and approves nothing. The same text
  /// twice is signed once.
  /// @param critical The code of a critical finding; empty: none.
  Outcome sign(std::string text, std::string critical = {}, const SignOptions& options = {});
  Outcome send_preliminary(std::string text, std::string critical = {},
                           Millis timeout = no_timeout);
  Outcome send_preliminary(std::string text, std::string critical, const SignOptions& options);
  /// Returns once it is worth signing again, or another exam is offered.
  /// @return false: the timeout has passed.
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
  /// Has each signed text until the room has answered. Empty: $XDG_STATE_HOME/vigie.
  std::filesystem::path state_folder = {};
  Millis open_timeout = 30_s;
};

class Reader {
 public:
  /// Logs in, and sends the texts that an earlier run left unanswered. A reader whom the duty
  /// head has marked away stays so until set_mode().
  /// @errors bad_configuration, io_error, unreachable, or the room's refusal, such as site_full.
  static Result<Reader> open(ReaderOptions options);
  static Result<Reader> open(const std::filesystem::path& client_file);
  Reader(Reader&&) = default;
  Reader& operator=(Reader&&) = delete;
  ~Reader() { close(); }

  /// The exam that the reader holds; otherwise waits for an offer. The same exam is returned at
  /// most once a second, or after the timeout.
  /// @errors timeout. not_eligible: Vigie has taken the reader off duty; alert them, and call
  /// set_mode() when they answer. stopping: after close(). superseded: they logged in elsewhere.
  Result<Assignment> next_offer(Millis timeout = no_timeout);
  /// For a loop: as next_offer(), but an exam comes again only if its request has changed, a step
  /// has failed, or the calling thread has made a step and left it open.
  Result<Assignment> next_exam(Millis timeout = no_timeout);
  /// The library's notices, then the oldest unread of the room's last 1,000 events.
  /// @errors timeout, stopping, superseded.
  Result<Notice> next_notice(Millis timeout = no_timeout);
  /// The `event` of next_notice().
  Result<Event> next_event(Millis timeout = no_timeout);
  /// As in Assignment, also for an exam that the reader has signed.
  Result<Details> details(ExamId exam, Millis timeout = 10_s) const;
  ReadBack read_back(ExamId exam, const std::string& text,
                     const ReadBackOptions& options = {}) const;
  /// The reader's exams that have an `outdated_text`. Ask at the start, and after the notice
  /// ReportOutdated.
  Result<std::vector<Details>> outdated_reports(Millis timeout = 10_s) const;
  /// The outdated text holds for the order that `shown` has, and is sent for it. If the order has
  /// changed again, the outcome is `refused`: show the details again.
  Outcome confirm_report(const Details& shown, Millis timeout = no_timeout);
  /// An addendum, a correction or a withdrawal, for the order that `shown` has.
  Outcome revise(const Details& shown, ReportKind kind, std::string text, std::string critical = {},
                 const SignOptions& options = {});
  ReaderState state() const;
  /// How long the held exam is sure to go to no other reader.
  Millis lease_left() const;
  Result<void> set_mode(ReaderMode mode);
  /// Any other command of a reader, such as Suspend or ReviseReport. After the timeout the code
  /// is Errc::timeout, and the command is still sent: for a text, see Outcome::queued.
  [[nodiscard]] Answer send(const Command& command, Millis timeout = no_timeout);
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
