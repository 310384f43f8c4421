// The console of a regulator or an assistant, who claims requests and gives them a protocol and an
// urgency.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "nodes/vigie/console/desk.hpp"
#include "nodes/vigie/text/hospital_text.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {

class RegulatorConsole : public Console {
 public:
  using Console::Console;

 private:
  Result<void> begin() override;
  CommandTable commands() override;
  void happened(const Event& event);
  void print_request(const ExamCard& card, const std::string& heading);
  /// Once all that came at once is in: a request whose protocol came with it waits for nobody.
  void print_updates();
  /// What somebody of the pair has to do or waits for, and what they need not do any more.
  void print_pair_notice(const Event& event, bool is_given);
  void print_alert(const Event& event, Alert alert);
  /// Its hospital may ask for more meanwhile: what is accepted is as urgent as it is by then.
  void refresh_claimed(const Event& event);
  void print_new_texts(ExamId id);
  /// A request that others, or time, took off the list or out of these hands. @return is it one?
  bool print_if_removed(const Event& event, bool is_given);
  /// It rings nobody: some hospitals tell of every examination of the house.
  bool is_announced(const Event& event);
  void list_announced();
  void take_announced(const std::string& number);
  std::string text_of(const ExamCard& card) const;
  /// Somebody has it: he who claimed it, and who makes a pair with him.
  void left_waiting(const Event& event);
  void work(BootTime now) override;
  bool run_command(const TypedLine& line) override;
  /// Sends a command of the action table.
  void send_action(const TypedLine& line, Result<Command> command);
  /// Whether a command may act on the claimed request. If not, prints why.
  /// @param argument The French name of the command's argument, if it needs one.
  bool check_claim(const TypedLine& line, const std::string& argument = {}) const;
  void release_claim(const TypedLine& line);
  void list_protocols() const;
  /// Two exams become one: what each of them is comes first.
  void show_link(const std::string& line, const LinkOrder& link);
  void show_other(const std::string& line, const LinkOrder& link, const std::string& first,
                  const std::string& other);
  void offer_link(const std::string& line, const LinkOrder& link, const std::string& first,
                  const std::string& other);
  /// A hospital has cancelled it under a name that was not its exam's by then.
  bool wants_its_end(ExamId exam) const;
  /// Whatever ends one of the two ends the exam that they are.
  void join(const LinkOrder& link);
  std::set<std::string> hospitals_of(LegalEntityId entity) const;
  void list_tasks();
  /// Prints the refused HL7 messages. @param is_asked Also those printed before.
  void list_refused(bool is_asked);
  void dismiss_refused(const std::string& hospital);
  void list();
  /// What waits; or what the other of the pair has, to go on with it.
  void claim(const std::string& number);
  void send_claim(ExamId exam);
  /// @param is_changed Since the user typed the command.
  void take_claimed(const ExamCard& card, bool is_changed);
  /// A node sends only the most urgent requests of a longer queue than this.
  bool may_lack_requests() const { return waiting_.size() > 200; }
  std::shared_ptr<const ExamCard> card_of(ExamId exam) const;
  /// The most urgent first.
  std::vector<std::shared_ptr<const ExamCard>> cards_waiting() const;
  /// By its hospital's order number, which may look like another's own; else by its own.
  std::vector<std::shared_ptr<const ExamCard>> cards_named(const std::string& typed) const;
  std::string told_of(ExamId exam) const override;
  bool is_waiting_to_type() const override { return !early_.empty() || joining_; }
  /// Fetches the details first if the risks depend on them.
  void begin_accept(const TypedLine& line);
  /// @param details Of the claimed request; empty if they are not needed or not available.
  void accept_typed(std::string code, const replies::ExamDetail& details);
  void confirm_revision(const ReviseProtocol& revision, const Protocol& protocol);
  /// True if there is no warning, or the same were just printed for this exam and protocol.
  /// Otherwise prints them.
  bool is_confirmed(ExamId exam, const Protocol& protocol,
                    const std::vector<std::string>& warnings);
  /// About the request that is claimed, which is over with it.
  void act(const Command& command);
  /// What was claimed since stays.
  void be_done_with(ExamId exam);
  std::string left_behind() const override;

  Role role_ = place_.client.role == Role::assistant ? Role::assistant : Role::regulator;
  std::map<ExamId, std::shared_ptr<const ExamCard>> waiting_;
  std::map<ExamId, std::shared_ptr<const ExamCard>> at_work_;  ///< claimed by somebody
  std::map<ExamId, std::shared_ptr<const ExamCard>> announced_;
  std::optional<ExamCard> claimed_;
  ExamId awaited_card_;              ///< claimed by its number, from the back of a long queue
  bool is_claimed_changed_ = false;  ///< by the hospital, other than quietly
  std::map<ExamId, Event> news_;     ///< what is to be told of requests, if they wait still
  std::map<ExamId, std::uint32_t> reviews_;  ///< the revision printed with each review_change task
  presentation::EventAlerts alerts_{role_, place_.client.person};
  DayService day_service_;
  std::set<std::string> refused_shown_;
  LogIndex refused_as_of_;        ///< of that list
  bool has_view_ = false;         ///< it is known what waits
  std::vector<TypedLine> early_;  ///< lines from a pipe, before that
  BootTime early_until_;
  bool joining_ = false;  ///< what follows from it is still to be said
  std::string shown_;     ///< a line whose effect was shown, and which is done when it comes again
};

}  // namespace vigie::cli
