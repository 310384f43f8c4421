// What alerts each role, and how strongly. The consoles turn the result into a line and a bell; the
// board sends it to browsers under the key `alert`.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "messages/replies/exam.hpp"
#include "messages/types/person.hpp"
#include "messages/types/protocol/event.hpp"
#include "messages/workflow/labels.hpp"

namespace vigie::presentation {

/// In ascending order of strength.
enum class Alert : std::uint8_t {
  none,
  notice,  ///< shown, silently
  chime,   ///< one sound
  ring,    ///< repeats until the user reacts
  alarm,   ///< repeats, with the sound that is reserved for a life at risk
};
std::string_view name_of(Alert alert);

/// The alerts of one subscription. Technologists get them only for messages, and otherwise
/// follow exam_alert().
class EventAlerts {
 public:
  /// @param self The user, whose own actions on an exam make no sound.
  EventAlerts(Role role, PersonId self) : role_(role), self_(self) {}
  /// Call for every event, in order.
  Alert take(const Event& event);

 private:
  bool answers_cancel_request(const Event& event);
  bool is_repeated(const Event& event);
  bool follows_referral(const Event& event);

  Role role_;
  PersonId self_;
  std::set<ExamId> cancel_requests_;
  std::pair<ExamId, LogIndex> last_unread_;
  std::optional<std::pair<ExamId, LogIndex>> referral_, last_mark_;
};

/// P0 for a request that names a vital procedure and is not on hold (T68); else the row's urgency.
Urgency waiting_urgency(const replies::ExamRow& exam);

/// For an open task of an exam of that urgency.
Alert task_alert(TaskKind task, Urgency urgency, bool is_overdue, Role role);
/// A task of a newer release is a notice.
Alert task_alert(const replies::TaskRow& task, Urgency urgency, Role role);
/// For one of the exam's waits. Alert::none before it has reached that role.
Alert wait_alert(const replies::ExamRow& exam, const replies::WaitRow& wait, Role role);
/// For a request that waits for a regulator.
Alert request_alert(const ExamCard& request);
/// For an exam that needs the role's attention: its strongest wait for the duty screens, one with
/// news for its requester, one to perform for the technologist.
Alert exam_alert(const replies::ExamRow& exam, Role role);
/// The details also show a corrected report and a question that the exam has moved past.
Alert exam_alert(const replies::ExamDetail& exam, Role role);
/// How many of the exam's messages to that role are unread.
std::uint32_t unread_count(const replies::ExamRow& exam, Role role);

/// A hospital asked for P0, which only a regulator may grant. The exam is a P1 meanwhile.
bool asks_vital(const Event& event);
/// Some hospitals announce all their exams. Such an exam starts on hold and ends by itself.
bool is_only_announced(const Event& event);

/// What has become of the scan, for a person who phones an instruction to its technologist.
/// @return A name of Group::code; nothing if the scan is still to be done.
std::optional<std::string> call_warning(const replies::ExamRow& exam);

}  // namespace vigie::presentation
