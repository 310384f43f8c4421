// What all desks share: what is typed at them, texts that must not be lost, words about what
// happened.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "nodes/vigie/common/directory_updates.hpp"
#include "nodes/vigie/console/command_table.hpp"
#include "nodes/vigie/console/unsent_input.hpp"
#include "nodes/vigie/console/worker.hpp"
#include "nodes/vigie/terminal/console_input.hpp"
#include "nodes/vigie/text/stored_reports.hpp"
#include "nodes/vigie/text/wait_text.hpp"

namespace vigie::cli {

inline constexpr std::string_view messages_help = "les messages non lus qui vous sont adressés";
inline constexpr std::string_view studies_help =
    "les images du PACS qui ne sont rattachées à aucun examen";

class Console : public Worker {
 public:
  using Worker::Worker;

  int run() override;

  /// Runs this console's session inside `host`, on its connection and terminal, in the local room
  /// only. Does nothing if that session is open.
  Result<void> open_within(Console& host);
  void type_within(const std::string& line);
  void work_within(BootTime now) { poll_waits(), work(now); }

 protected:
  /// The role's own commands, in the order of `aide`.
  virtual CommandTable commands() = 0;
  /// Runs one of commands(). @return False if the command is unknown.
  virtual bool run_command(const TypedLine& line);
  /// The work that quitting would leave unfinished. Unless empty, `quitter` must be typed twice.
  virtual std::string left_behind() const { return {}; }
  /// What this desk was shown of an exam that it has before it, for `voir`; empty: nothing.
  virtual std::string told_of(ExamId) const { return {}; }
  /// `voir` has printed the exam.
  virtual void on_shown(const replies::ExamDetail&) {}
  /// Adds what the console knows of the exam to an addendum or a correction.
  virtual void complete_revision(ReviseReport&) {}
  /// Whom to call about an exam that this desk has before it; empty: it is not known.
  virtual std::string phone_of(ExamId) const { return {}; }
  /// A word was typed that waits for something else: `quitter` from a pipe waits for it.
  virtual bool is_waiting_to_type() const { return false; }
  /// The role's commands of the action table, sent as they are typed.
  CommandTable plain_actions(Role role);

  void at_local(const LocalStatus& status) override;
  /// The commands that are listed only while the centre is cut off.
  virtual CommandTable local_commands();
  /// Asks the centre's copy of the shared room. A refusal is not printed.
  void query_shared_room(QueryKind kind, const std::string& argument, OnReply<Json> then) const;
  template <class Reply>
  void query_shared_room(const std::string& argument, OnReply<Reply> then) const {
    query_shared_room(query_kind<Reply>, argument, read_then(std::move(then)));
  }
  void emit_shared_age() const;
  /// Whether this console runs inside another.
  bool is_hosted() const { return host_ != nullptr; }

  void emit(const std::string& op, Json more, const std::string& text) const override;
  /// What was typed is not done, and what would be.
  void emit_usage(const std::string& text) const { emit("usage", {{"text", text}}, text); }
  void refused(const Command& command, const Answer& answer) override;
  /// Prints the names of all commands, after a complaint about `unknown` if that is given.
  void emit_commands(const std::string& unknown = {});
  void emit_help(const CommandTable& table, const std::string& prefix = {}) const;
  /// @param otherwise Hears what went wrong, in words; without it that is told.
  void query(QueryKind kind, const std::string& argument, OnReply<Json> then,
             OnReply<std::string> otherwise = {});
  template <class Reply>
  void query(const std::string& argument, OnReply<Reply> then,
             OnReply<std::string> otherwise = {}) {
    query(query_kind<Reply>, argument, read_then(std::move(then)), std::move(otherwise));
  }
  /// If the query fails, `then` gets an empty exam.
  void query_exam_or_empty(const std::string& number, const OnReply<replies::ExamDetail>& then);
  /// If `event` opens a task to phone a hospital, prints the exam and the number.
  void emit_number_to_call(const Event& event, Role role) const;
  /// If `event` is a message to `role`, prints it. @return Whether it is about messages at all.
  bool take_message_event(const Event& event, Role role);
  /// Prints each unread message to `role` once.
  void show_messages(const replies::ExamDetail& exam, Role role, const std::string& bell = {});
  /// Prints the unread messages of all exams. @param is_asked Also those printed before.
  void list_messages(Role role, bool is_asked);
  /// Prints the studies that have no exam.
  void list_studies();

  /// What was asked of its hospital, and the cause of an open task unapproved_scan.
  void tell_questions(const replies::ExamDetail& exam) const;
  /// A centre keeps a signed report of theirs about it, which is on its way.
  bool is_kept(const std::string& exam) const { return kept_.has_signed(exam); }
  bool has_kept() const { return kept_.any(); }
  /// Nobody leads: what this centre shows is of before.
  bool is_cut_off() const {
    return !service_.cut_off_since().empty() && !client_->news().has_leader &&
           !client_->works_alone();
  }
  /// Prints a list of exams, most urgent first.
  void emit_exams(const replies::ExamList& list) const;
  /// Prints a note if `reply`, a list of exams, leaves some out.
  void emit_if_truncated(const replies::ExamList& reply) const;
  /// What is shown next is of before, in a cut.
  void emit_staleness() const;
  /// Sends what was typed: as long as it has no answer it is told, and `quitter` says that it is
  /// not done. `done` hears the answer; refused() tells it, `kept` too.
  void send(client::Session& session, Command command, client::Done done);
  /// Sends it and says what became of it; `then` hears whether it was done.
  void send_and_report(client::Session& session, Command command,
                       std::function<void(bool done)> then = {});
  /// The late report of exam `number` counts from now on, or is only kept (T16b).
  void settle_late(const std::string& number, bool adopt, std::function<void(bool done)> then = {});
  /// Sends what was typed, once its text is written, or tells what is wrong with it.
  void execute(client::Session& session, Result<Command> typed,
               std::function<void(bool done)> then = {});
  std::string kept_critical(const std::string& exam) const {
    return typing_ ? typing_->entry().kept_critical(exam) : std::string();
  }
  /// Drops the exam's draft if the room has that text, and otherwise reminds the user of it.
  void look_at_text(const replies::ExamDetail& exam, const std::string& number);
  /// A text for `errand`: `begun` and what follows it, or "--report FILE".
  virtual void write(Errand errand, const std::string& begun);
  /// Somebody types at a terminal, and can be asked what they mean.
  bool is_interactive() const {
    return host_ ? host_->is_interactive() : typing_ && typing_->is_interactive();
  }
  client::SessionHandler handler() override;

  // In follow_up.cpp. `addressee` is a hospital's role, or Role::none for a caller.
  /// From now on, announces the waits that reach `role`.
  void watch_waits(Role role) { waits_.emplace(role); }
  /// `retards`. Only after watch_waits().
  TableRow waits_command();
  /// Call with each event's alert, so that a delay sounds once, by its event or by its wait.
  Alert with_waits(const Event& event, Alert alert);
  /// Prints the pending instructions. @param is_asked Also those printed before.
  void show_instructions(const replies::ExamRow& exam, Role addressee, bool is_asked = false);
  /// The pending instructions were printed in another way, such as in their task.
  void note_printed(const replies::ExamRow& exam, Role addressee = Role::none);
  /// Likewise a result to phone.
  void note_result(const replies::ExamRow& exam);
  /// The exam's critical marks have been printed for the hospital, which acknowledges the newest.
  void note_marks(const replies::ExamRow& exam);
  /// The colleagues' answers on this exam have been printed.
  void note_answers(const replies::ExamDetail& exam);
  /// Records that a person has displayed them with `voir`.
  void open_instructions(const replies::ExamDetail& exam, Role addressee);
  /// `vu`. @return False if they were only printed, and the user must type it again.
  bool confirm_instructions(const replies::ExamDetail& exam, Role addressee);
  /// Prints the exam's critical result and its marks, if it has one.
  void show_critical(const replies::ExamDetail& exam) const;
  void show_critical(ExamId exam) const;

  bool is_typed_ = true;  ///< somebody types here, or a program does in his place
  bool quit_ = false;
  DirectoryUpdates directory_updates_;
  int exit_code_ = Exit::ok;  ///< when all went well but for what was typed

 private:
  void open_input();
  std::string texts_file() const;
  void execute_line(const TypedLine& line);
  /// The commands that every console has.
  CommandTable common_commands();
  /// The listed commands of all three tables.
  CommandTable all_commands();
  void explain_commands();
  /// `voir` and `pourquoi`, followed by "N" or "N --reason MOTIF".
  void look_up(QueryKind kind, const TypedLine& line);
  /// Asks the waiting room, then the archive.
  void query_open_or_closed(Query query, OnReply<Json> then);
  void show(const replies::ExamDetail& exam);
  /// Instead of confirming what this console has not printed. @param what "l'identité"
  void show_first(ExamId id, const std::string& what, const std::function<void(bool)>& then);
  /// Asks first about a text that contradicts the order's side.
  void confirm_report(client::Session& session, const ConfirmReport& command,
                      const std::function<void(bool)>& then);
  /// Adds the revision or the message that was printed to a command that has none.
  /// @return `then`, after forgetting what a successful command has used.
  std::function<void(bool)> add_printed(Command& command, std::function<void(bool)> then);
  /// Asks this centre what it keeps of theirs, and tells.
  void look_at_kept();
  void tell_filed(const replies::KeptReport& report, const replies::ExamDetail& exam, Json row);
  void look_elsewhere(const std::string& site);
  /// Texts that a desk before this one kept: those that arrived are dropped, the others told.
  void look_at_texts();
  void leave();
  /// @param is_asked Prints who may confirm even if that has not changed.
  void ask_about_confirmation(bool is_asked);
  void steer_local_room(bool opens);
  /// If the query fails, `then` gets no changes and a warning follows.
  void query_stored_changes(const OnReply<replies::LocalRoom>& then);
  void list_shared_room();
  void show_with_stored_changes(const replies::ExamDetail& exam);
  void count_shared_room();
  void read_here(const std::string& typed);

  UnsentInput::Item unsent_text(const Command& report) const;
  int give_back_texts(int code) const;
  void tell_done(const Command& command, const Answer& answer) const;
  void at_connection(const client::ConnectionNews& news) override;
  /// Reports that no centre answers or, at a cut-off centre, the hospitals that try to send.
  void report_outage();
  /// At the start, and whenever the warning's text changes.
  void warn_of_key_expiry();

  void poll_waits();
  void announce_waits(const replies::ExamList& list);
  void list_waits(const QueryReply& reply);
  void emit_wait(const replies::ExamRow& exam, const replies::WaitRow& wait, Alert alert);
  /// The `through` of a command. If the user may have missed an instruction, it prints them all,
  /// and returns nothing at a terminal.
  std::optional<std::uint32_t> instructions_seen(const replies::ExamDetail& exam, Role addressee);
  void record_call(client::Session& session, const RecordCall& typed,
                   const std::function<void(bool)>& then);
  void tell_result(client::Session& session, TellResult call,
                   const std::function<void(bool)>& then);
  void show_newer_result(ExamId exam);

  struct PrintedInstructions {
    std::uint32_t through = 0;
    bool has_grown = false;  ///< since the first of them were printed
  };
  std::map<ExamId, PrintedInstructions> printed_instructions_;
  std::map<ExamId, LogIndex> printed_results_;                     ///< for TellResult::seen
  std::map<std::pair<ExamId, TaskKind>, LogIndex> printed_items_;  ///< for CloseTask::seen
  std::map<ExamId, std::uint32_t> printed_revisions_;              ///< by `voir`, for `identifier`
  std::map<ExamId, std::uint32_t> printed_changes_;    ///< the revision of an unsettled change
  std::map<ExamId, std::uint32_t> asked_to_repeat_;    ///< the revision that was then printed
  std::map<std::string, MessageId> printed_messages_;  ///< the newest, for ReadMessages::through
  std::optional<DueWaits> waits_;
  BootTime ask_waits_at_, waits_rest_until_;
  bool is_asking_waits_ = false;
  bool has_waits_ = false;  ///< the node gave the list when it was last asked
  UnsentInput unsent_;
  bool leaves_when_safe_ = false;  ///< input has ended: quit once no text is unsent
  Console* host_ = nullptr;
  std::string confirmation_text_;  ///< as last printed
  BootTime ask_confirmation_at_;
  std::string key_warning_;                  ///< as last printed
  std::vector<std::string> right_warnings_;  ///< likewise
  BootTime ask_key_at_;
  BootTime ask_status_at_;
  bool is_asking_status_ = false;
  StoredReports kept_;
  std::set<std::pair<std::string, MessageId>> shown_messages_;
  BootTime look_at_kept_;                 ///< again
  std::unique_ptr<ConsoleInput> typing_;  ///< null: nobody types
  bool is_leaving_ = false;               ///< he was told what he leaves behind
};

}  // namespace vigie::cli
