// The radiologist's console. It is offered one exam at a time, to accept, read and sign. If its
// centre fails, the session continues at another.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "messages/workflow/alerts.hpp"
#include "messages/workflow/report_review.hpp"
#include "nodes/vigie/console/desk.hpp"
#include "nodes/vigie/console/regulator_console.hpp"
#include "nodes/vigie/text/deferred_notices.hpp"

namespace vigie::cli {

/// The order of an exam, as a reader's console last saw it.
struct KnownOrder {
  std::string sealed;
  std::string name;
  std::vector<std::string> stop;  ///< what is new
  Modality modality = Modality::unknown;
  Side side = Side::none;
  std::string procedure;
  bool is_changed = false;        ///< after its protocol, and nobody has acknowledged that
  bool is_local = false;          ///< it is or was in a local room
  bool goes_preliminary = false;  ///< a signed report is sent as preliminary
  std::string phone = {};         ///< to call the hospital back
  std::uint32_t revision = 0;     ///< Stops::revision()
};

class ReaderConsole : public Console {
 public:
  ReaderConsole(const Globals& globals, const ConsoleFlags& flags, Place place)
      : Console(globals, flags, std::move(place)),
        news_({[this](QueryKind kind, const std::string& argument, auto then) {
                 ask_for_notices(kind, argument, then);
               },
               [this](const std::string& op, const Json& row, const std::string& text) {
                 print_updates(op, row, text);
               },
               place_.name, place_.client.person,
               [this](const std::string& exam) { return is_kept(exam); },
               [this](const auto& exam) { show_messages(exam, Role::reader); }}) {}

 private:
  /// The exam that commands act on. It outlasts the assignment while `signing` or `lost`.
  struct CurrentExam {
    ExamId exam;
    Epoch epoch;
    std::shared_ptr<const ExamCard> card = {};
    bool accepted = false;
    bool signing = false;
    bool lost = false;       ///< another may read it now; what he signs is kept as late
    bool is_chosen = false;  ///< `accepter` was typed for it
  };

  /// A signed text that waits, or has waited, for a colleague.
  struct SubmittedText {
    std::string number;
    Sign sign;
    bool is_latest = true;  ///< the console has shown no other exam since
    std::optional<std::pair<Json, std::string>> notice = {};  ///< see withholds_notice()
  };

  /// What a countersignature does with the critical mark.
  enum class Mark : std::uint8_t { kept, added, removed };

  /// An exam about which a text may be written.
  struct Watched {
    KnownOrder order;
    std::optional<KnownOrder> shown;  ///< as the last change was printed
    std::optional<KnownOrder> seen;   ///< as `vu` acknowledged it
    presentation::ReportFile file;    ///< as last fetched; `order` may be newer
    replies::ReportRow unsent;        ///< the reader's newest text that is held for a review
    std::uint32_t revision = 0;       ///< as printed before the text began, or acknowledged since
    /// For a program's text: as it accepted the exam or typed `vu`. With 0, the room decides.
    std::uint32_t known_revision = 0;
    std::optional<Command> unconfirmed;  ///< a program's text that the room holds for its side
    std::uint64_t confirmed = 0;         ///< the token of the text that `confirmer-cote` has sent
    std::string parent;
    Purpose purpose = Purpose::none;
    std::optional<replies::CountersignDraft> countersign;  ///< as last printed
    Draft returned;  ///< the reader's own text, if the exam has come back for another signature
  };

  std::string left_behind() const override;
  std::string told_of(ExamId exam) const override;
  std::string phone_of(ExamId exam) const override;
  bool is_waiting_to_type() const override { return !early_.empty(); }
  Result<void> begin() override;
  CommandTable commands() override;
  /// Prints an event. The state that results from it arrives afterwards.
  void happened(const Event& event);
  /// Prints a mode that the reader did not type, and rings if it takes them off duty.
  void show_mode(const ReaderState& state);
  void show_exam(const ReaderState& state);
  void emit_away(const std::string& text, Alert alert);
  void lease_is_over();
  /// Whoever has it now: it is kept, and counts unless another reads it.
  void write_late(const std::string& number, const std::string& begun,
                  const std::string& code_typed);
  /// As it was in hand when it was lost, or when its centre was cut off.
  CurrentExam held_now(const std::string& number) const;
  /// A text that was set aside stays the critical result that it was.
  std::string critical_of(const std::string& number, const std::string& begun,
                          const std::string& code_typed) const;
  void taken_away(const Event& event);
  /// What he can do about an exam that has left his hand.
  std::string what_now(const Event& event) const;
  /// Of his own exam, and of no other (F7).
  void handle_event(const Event& event);
  /// A colleague's text of the exam that waits beside it.
  void print_late_reports(const replies::ExamDetail& exam);
  /// The duty head has a P0 for him, who reads.
  void asked_aside(const Event& event);
  /// What is asked of a second reader, and about which exam; what was asked of the hospital.
  void print_question();
  void started();
  void work(BootTime now) override;
  /// Whoever reads is not interrupted: this is for between two exams.
  void refresh_notices(BootTime now);
  /// @param signed_now As it was in hand when its report was begun; it may be another's since.
  /// @param told Hears whether the text is safe: in the room, or kept by a centre.
  void sign(const CurrentExam& signed_now, const std::string& text,
            const std::string& critical = {}, const std::function<void(bool)>& callback = {},
            LogIndex countersigns = {});
  void finish(const Epoch& epoch);
  /// Stops the offers before a critical report is signed, so that none expires during the call.
  void begin_call(ExamId exam);
  /// Lets the offers come again, if begin_call() has stopped them for this exam.
  void end_call(ExamId exam);
  void on_signed(const Sign& command, const Answer& answer);
  void prompt_call(const Sign& command);
  /// Sends a command of the action table. @param is_critical Of an addendum or a correction.
  void send_action(Result<Command> command, bool is_critical = false);
  void type_early(BootTime now);
  /// Who has set an exam aside and is offered nothing must know what they wait for.
  void remind_of_aside(BootTime now);
  /// Whether a command may act on the offered or accepted exam. If not, prints why.
  bool check_exam(const TypedLine& line, bool needs_argument = false);
  /// The same, for a command that needs the exam to be accepted.
  bool check_reading(const TypedLine& line, bool needs_argument = false);
  void accept_offer(const TypedLine& line);
  void begin_report(const TypedLine& line, ReportKind kind, bool is_critical);
  /// A report was typed, and the console knows of no exam.
  void defer_or_refuse(const TypedLine& line);
  /// The exam whose report was begun, as it is in hand by then; or as it was, when it is another's.
  CurrentExam still(const CurrentExam& begun) const;
  /// @param is_critical `begun` may start with the finding's code.
  void write_preliminary(const CurrentExam& begun_in, const std::string& begun, bool is_critical);
  /// An addendum or correction is critical if its word says so, or if its draft was.
  void mark_critical(ReviseReport& revision, bool is_critical) const;
  void write_final(const std::string& begun, const std::string& critical);
  /// With --report: a file that nobody has written anew is not signed for the next exam, too.
  void sign_file();
  void decline(const TypedLine& line);
  /// Once it is done the exam is another's.
  void leave(const Command& command);
  void set_mode(ReaderMode mode);
  void end() override;
  /// ", RÉSULTAT CRITIQUE EP" and `end`; empty if there is no finding.
  static std::string critical_mark(const std::string& critical, const std::string& end = ",");
  /// For news that is printed from a query's reply, after its event.
  std::string bell_of(EventKind kind);
  void print_updates(const std::string& op, const Json& row, const std::string& text);

  // In reader_review.cpp. Exams are named by their numbers.
  void note_order(const Event& event);
  void note_texts(const replies::ExamDetail& exam);
  /// The `seen` of a text that is being sent. A program confirms no read-back, so it has none.
  LogIndex confirmed_answers(ExamId exam);
  void fetch_order(const std::string& number, const std::function<void()>& then);
  /// Prints the side, and a change that waits for `vu`.
  void print_order(const std::string& number);
  void print_order_change(const std::string& number);
  /// `vu [N]`. A change that this console has not printed yet is printed first.
  void type_seen(const std::string& rest);
  void acknowledge_change(const std::string& number);
  /// Adds the read-back at a terminal, and the warnings in a pipe.
  void write(Errand errand, const std::string& begun) override;
  /// @param word The console word that began the text.
  Review review(const std::string& number, const std::string& word, const std::string& text);
  /// @param lost From lost_before(), when the text was begun.
  void send_from_pipe(const Errand& errand, const std::string& lost, const std::string& text,
                      const std::function<void(bool)>& callback);
  void complete_revision(ReviseReport& revision) override;
  void refused(const Command& command, const Answer& answer) override;
  void warn_program(const Errand& errand, const std::string& text);

  // In reader_pipe.cpp.
  /// Takes `--examen N` off a command that begins a text.
  void begin_text(const TypedLine& line, const LineHandler& begin);
  void refuse_line(const std::string& why);
  void note_reading(const std::shared_ptr<const ExamCard>& card);
  static bool is_same_request(const ExamCard& one, const ExamCard& other);
  /// The reader has signed the exam or given it up, so no further text is expected for it.
  void note_finished(ExamId exam);
  /// Another exam, for which a program may have written this text; empty if there is none.
  std::string lost_before(const Errand& errand) const;
  void refuse_misdirected(const Errand& errand, const std::string& lost, const std::string& text);
  SideCheck side_check_of(ExamId exam, const std::string& text);
  void ask_about_side(const Command& held);
  void confirm_side(const TypedLine& line);

  // In reader_colleagues.cpp.
  /// Each answered question of `exam`, once.
  void print_opinions(const replies::ExamDetail& exam);
  void print_countersigned(const replies::ExamDetail& exam);
  void print_under_review(const replies::ExamDetail& review);
  void explain_missing_draft();
  void begin_countersign(const TypedLine& line, Mark mark);
  /// Where the text of `signer` goes; empty for an ordinary report.
  std::string destination_note(const std::string& number);

  // In reader_submissions.cpp.
  bool is_submission(const Answer& answer) const;
  SubmittedText* submission_of(const std::string& number);
  void forget_submission(ExamId exam);
  void on_submitted(const Sign& command, const Answer& answer);
  void note_next_exam(const ReaderState& state, bool is_new);
  void end_submission(const Event& event);
  /// Stores a program's `heard ChildRead` about a submitted exam until it has no other exam.
  bool withholds_notice(const Json& row, const std::string& text);
  void print_withheld_notices();
  /// A program's `signer` without an accepted exam.
  void write_again(const TypedLine& line, const std::string& begun, const std::string& code_typed);
  /// @return False if the text is for no submitted exam. Nothing is sent then.
  bool sign_again(const std::string& text, const std::string& critical,
                  const std::function<void(bool)>& callback);

  // In reader_local.cpp.
  CommandTable local_commands() override;
  void at_local(const LocalStatus& status) override;
  void ask_for_notices(QueryKind kind, const std::string& argument, const OnReply<Json>& then);
  bool open_regulation();
  /// Prints why if the centre does not work alone.
  bool check_alone(const TypedLine& line) const;
  void regulate(const TypedLine& line);
  void steer(const TypedLine& line);
  client::Session& steering_session();
  void report_stored_changes(BootTime now);
  /// Warns that a signed text will go out as preliminary; empty if it will not.
  std::string preliminary_note(const KnownOrder& order) const;
  void print_preliminary(const std::string& number);

  std::unique_ptr<RegulatorConsole> regulation_;  ///< in a local room
  client::Session* steering_ = nullptr;           ///< as the duty head of a local room
  BootTime ask_stored_at_;
  std::set<std::string> reported_changes_;  ///< exam and change
  std::optional<CurrentExam> current_exam_;
  /// The last accepted exam, until it is finished; and an earlier one that never was.
  std::shared_ptr<const ExamCard> unsigned_, lost_unsigned_;
  ReaderState shown_;              ///< has no session until the first state arrives
  std::optional<Epoch> finished_;  ///< signed or given up; the answer can precede the state
  ReaderMode announced_mode_ = ReaderMode::free;  ///< last typed or printed
  std::string away_reason_;                       ///< for the next show_mode()
  Sign last_signed_;
  bool was_attached_ = false;
  std::vector<TypedLine> early_;  ///< lines from a pipe, before it is known what is in hand
  BootTime early_until_;
  ExamId wanted_;  ///< a P0 for which he was asked to set his exam aside
  BootTime remind_at_;
  ExamId calling_about_;
  BootTime call_ends_at_;
  std::map<std::string, Watched> orders_;
  std::set<std::string> printed_opinions_;
  std::set<ReportId> printed_reports_;
  std::vector<SubmittedText> submissions_;  ///< oldest first
  presentation::EventAlerts alerts_{Role::reader, place_.client.person};
  DeferredNotices news_;
  BootTime refresh_notices_at_;
};

}  // namespace vigie::cli
