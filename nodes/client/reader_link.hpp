// The thread behind a Reader. It polls the Client, so that leases and failover go on while the
// caller's code blocks. One mutex guards the Client and all that is below.
#pragma once

#include <condition_variable>
#include <map>
#include <mutex>
#include <thread>

#include "nodes/client/reader.hpp"
#include "nodes/client/reader_notices.hpp"
#include "nodes/client/reader_outbox.hpp"

namespace vigie::client {

/// What the caller knows of an assignment, as opposed to what the room knows.
struct AssignmentRecord {
  std::shared_ptr<const ExamCard> seen;
  Epoch epoch;
  bool is_accepted = false;
  bool is_acknowledged = false;  ///< the changes in `seen`
  bool is_sending = false;
  bool is_open = true;
  bool has_waited = false;  ///< in wait_for_review()
  EventKind lost_by = EventKind::none;
  OutgoingPtr signature = {};  ///< the last

  /// When the caller was last given it.
  struct HandOver {
    std::thread::id thread;
    BootTime at;
    std::uint32_t revision = 0;
    bool is_due_again = false;
  } given = {};
  void note_own_step() { given.is_due_again |= given.thread == std::this_thread::get_id(); }
  void note_refusal() { given.is_due_again = true; }
};

class ReaderLink {
 public:
  using Lock = std::unique_lock<std::mutex>;

  ReaderLink(std::unique_ptr<Client> client, PersonId person, const std::string& post,
             SignedTexts texts);
  ReaderLink(const ReaderLink&) = delete;
  ReaderLink& operator=(const ReaderLink&) = delete;
  ~ReaderLink();
  void close();

  /// The methods below need it.
  Lock lock() { return Lock(mutex_); }
  /// @errors timeout, or why the link has ended.
  Result<void> wait(Lock& lock, Millis timeout, const std::function<bool()>& is_ready);
  /// Until the first state has arrived.
  Result<void> wait_for_login(Lock& lock, Millis timeout);
  /// Does not wait for the answer.
  void post(Command command, Done done = {});
  /// Also returns, with Errc::kept, once a centre has stored a report.
  Answer send(Lock& lock, const Command& command, Millis timeout);
  /// The two halves of send() for a report.
  OutgoingPtr add_text(const Command& command);
  Answer wait_for_answer(Lock& lock, const OutgoingPtr& text, Millis timeout);
  /// Sends the texts of an earlier run. Their answers are notices.
  void resume_texts(Lock& lock, const std::vector<Command>& commands, Millis timeout);
  /// @return The reply's JSON.
  Result<std::string> query(Lock& lock, QueryKind kind, const std::string& argument,
                            Millis timeout);
  Result<void> set_mode(Lock& lock, ReaderMode mode);
  /// @param repeats Whether an exam comes again although nothing has happened to it.
  Result<std::shared_ptr<AssignmentRecord>> next_offer(Lock& lock, Millis timeout, bool repeats);
  Result<Notice> next_notice(Lock& lock, Millis timeout);
  /// The state shows this exam, whose signed text waits for a colleague.
  bool awaits_colleague(ExamId exam) const;
  /// The room has ended this assignment, although the state may not say so yet.
  void finish(ExamId exam, const Epoch& epoch) { finished_ = {exam, epoch}; }

  const ReaderState& state() const { return state_; }
  const std::optional<Error>& end() const { return end_; }
  const SignedTexts& texts() const { return texts_; }
  ReaderNotices& notices() { return notices_; }
  Millis lease_left() const;

 private:
  void run();
  void take_event(const Event& event);
  void take_answer(const OutgoingText& text);
  bool is_submitted() const;
  bool has_exam() const;
  bool shows_current() const;
  bool is_due(bool repeats) const;
  void follow_submitted();
  void follow_current();
  void pause_if_unattended();

  std::mutex mutex_;
  std::condition_variable changed_;
  std::unique_ptr<Client> client_;  ///< null once the link has ended
  Session* session_ = nullptr;
  SignedTexts texts_;
  ReaderState state_;
  std::optional<Error> end_;
  ReaderNotices notices_;
  ReaderOutbox outbox_;
  /// Exams whose signed text waits for a colleague, with its entry until the state includes that.
  std::map<ExamId, LogIndex> submitted_;
  std::shared_ptr<AssignmentRecord> current_;  ///< the last that the caller was given
  std::pair<ExamId, Epoch> finished_;
  BootTime unattended_since_;
  bool is_paused_ = false;  ///< by pause_if_unattended()
  int wake_up_;             ///< an eventfd
  std::thread thread_;
};

bool is_same_request(const ExamCard& one, const ExamCard& other);

}  // namespace vigie::client
