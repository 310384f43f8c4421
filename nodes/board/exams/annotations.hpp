// Adds the results of messages/workflow (actions, alerts, risks) to what the
// board sends, so that the pages need no rules of their own.
#pragma once

#include <string>
#include <vector>

#include "messages/replies/exam.hpp"
#include "messages/workflow/alerts.hpp"
#include "nodes/board/json/schema_json.hpp"

namespace vigie::board {

/// For one subscription.
class EventAnnotator {
 public:
  EventAnnotator(Role role, PersonId user) : role_(role), alerts_(role, user) {}

  /// Adds `alert` to the events, except in a view, and `name`, `order` and `cautions` to their
  /// cards. For regulators and assistants, also adds `alert` and `protocols` to the card of each
  /// request in regulation.
  /// @param rows SchemaJson::events() of `events`.
  void annotate(Json& rows, const std::vector<Event>& events, bool is_view,
                const Directory& directory);

 private:
  Role role_;
  presentation::EventAlerts alerts_;
};

/// With its card as in an event.
Json reader_json(const SchemaJson& schema, const ReaderState& state);

/// For one request. Sets the members of an exam that are marked @board, except `now`.
struct ExamAnnotator {
  const Directory& directory;
  std::string user;        ///< person_label()
  Set<Role> roles;         ///< for `allows`
  Role role = Role::none;  ///< for actions and alerts; none: they are left out
  bool has_local_room = false;

  void annotate(replies::ExamRow& row) const;
  void annotate(replies::ExamDetail& exam) const;
};

}  // namespace vigie::board
