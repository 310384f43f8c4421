// What a user can do with an exam, and should know first. The node runs the room's checks, and
// messages/workflow adds the forms.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/replies/reply.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::replies {

/// A command, or one use of a command that has several. @name ActionName
enum class ActionName : std::uint8_t {
  unrecognised,
  accept,
  accept_offer,
  ack_change,
  ack_critical,
  ack_protocol,
  acquisition_complete,
  acquisition_partial,
  acquisition_started,
  adopt_late,
  ask_cancel,
  ask_info,
  ask_read,
  bypass,
  cancel,
  claim,
  close_task,
  decline_offer,
  direct,
  give,
  grant_cancel,
  hold,
  images_progress,
  join_exams,
  keep,
  keep_late,
  link_order,
  link_study,
  other_patient,
  pin,
  post_message,
  preliminary,
  provide_info,
  read_here,
  read_messages,
  record_dose,
  refuse,
  refuse_cancel,
  release,
  release_claim,
  reopen,
  resend_report,
  resume,
  revise_protocol,
  revise_report,
  set_urgency,
  sign,
  suspend,
  take_over,
  tell_result,
  unlink_study,
  unpin,
  want_images,
  ack_instructions,
  defer_wait,
  record_call,
  same_patient,
  confirm_report
};
std::string_view name_of(ActionName value);

/// An action whose check passes. @inline
struct CheckedAction {
  ActionName name = ActionName::unrecognised;
  /// If its first field is a choice that the room restricts: the values that pass. @sparse
  std::vector<std::string> options = {};
  Extras extras = {};
};

/// @inline
struct CheckedActions {
  std::uint32_t level = 0;  ///< The room's feature level.
  std::vector<CheckedAction> actions;
  std::uint32_t deferral_minutes_max = 0;  ///< The limit of `defer_wait`. @sparse
  Extras extras = {};
};

enum class FieldKind : std::uint8_t {
  unrecognised,
  text,
  long_text,
  number,
  choice,
  reader,
  protocol
};
std::string_view name_of(FieldKind value);

/// @inline
struct FieldValue {
  std::string key;
  std::string value;
};

/// A value that the user supplies.
struct ActionField {
  std::string key;  ///< The command's field.
  FieldKind kind = FieldKind::unrecognised;
  std::size_t max_bytes = 0;  ///< @sparse
  bool optional = false;      ///< @sparse
  /// The values that are valid now. A list's rows do not name the readers. Any protocol of the
  /// directory is valid.
  std::optional<std::vector<std::string>> options = {};
  std::optional<std::string> value = {};  ///< The text to start from.
  std::optional<FieldValue> when = {};    ///< It applies only if that field has that value.
};

/// Send `command` with `exam`, `fixed` and the values of `fields`; add the `epoch` that you hold,
/// and a new `report` or `message` id, if the command has one.
struct Action {
  ActionName name = ActionName::unrecognised;
  std::string command;
  /// @sparse @schema {"type": "object", "additionalProperties": true}
  Json fixed = {};
  std::vector<ActionField> fields = {};
  bool dangerous = false;  ///< It cannot be undone. @sparse
};

/// A statement of the hospital to check before a scan or an injection.
struct Risk {
  std::string code;  ///< A label of the group `context`, such as `allergy` or `answer`.
  std::string text;
  std::string text_english = {};  ///< With Vigie's own words in English. @sparse
};

/// A question to the hospital, and its answer.
struct Exchange {
  UtcTime at;
  std::string question;  ///< Empty if it is no longer stored.
  std::string answer;    ///< Empty if there is none yet.
};

}  // namespace vigie::replies
