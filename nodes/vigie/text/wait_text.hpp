// The wording of waits, of instructions to a hospital and of critical results (ops/docs/waits.md).
// The node decides what is late, and messages/workflow/alerts.hpp how it sounds.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {

/// Chooses the waits that a console announces: each once per stage, and a call again when there is
/// more to say.
class DueWaits {
 public:
  struct Notice {
    const replies::ExamRow& exam;
    const replies::WaitRow& wait;
    Alert alert;
  };

  explicit DueWaits(Role role) : role_(role) {}
  Role role() const { return role_; }
  /// The console has announced this task from its event, so its wait need not sound as well.
  void note_task(ExamId exam, const std::string& task, Alert alert);
  /// @param rows The reply to the filter `due`. The result refers to them.
  std::vector<Notice> take(const std::vector<replies::ExamRow>& rows);

 private:
  using Key = std::pair<ExamId, std::string>;
  struct Announced {
    replies::WaitStage stage;
    std::uint32_t instruction = 0;  ///< the newest
    std::string last_to_say = {};
    UtcTime marked_at = {};  ///< of the newest critical mark
  };
  Alert alert_of_new_task(const Key& key, const replies::TaskRow& task, Alert alert) const;

  Role role_;
  std::map<Key, Announced> announced_;
  std::map<Key, Alert> opened_;  ///< since the last take()
};

/// The sound of the room's reminders while the console has no list of waits to give one.
/// @param alert What presentation::EventAlerts gives the event.
Alert alert_without_waits(const Event& event, Alert alert, Role role);

/// The exam, what it waits for, the number to call, and the commands that `role` has for it.
std::string due_wait_text(const replies::ExamRow& exam, const replies::WaitRow& wait, Role role);
/// A line of an exam's details.
std::string wait_line(const replies::WaitRow& wait, Language language);
/// The due and deferred waits of these rows, as a table in English.
std::string wait_table(const std::vector<replies::ExamRow>& rows);

/// Oldest first. @param addressee Role::none: those to anyone.
std::vector<replies::InstructionRow> pending_instructions(const replies::ExamRow& exam,
                                                          Role addressee = Role::none);
/// "Images à compléter : temps artériel"
std::string call_item_text(const replies::CallItem& item, Language language = Language::french);
/// With its author, its addressee and its receipt.
std::string instruction_line(const replies::InstructionRow& instruction, Language language);

/// The finding, the patient, the call-back number, and who was told by whom and when. Empty if the
/// exam has no `critical_result`.
std::string critical_line(const replies::ExamDetail& exam, Language language);
/// To append to it: a line for each mark, with its text if the report lacks it. Empty if the only
/// mark is the report's.
std::string marks_text(const replies::CriticalRow& result, Language language);

}  // namespace vigie::cli
