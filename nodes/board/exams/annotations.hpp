// Adds the results of messages/workflow (alerts, protocol suggestions) to the JSON that the
// board sends, so that the pages need no rules of their own.
#pragma once

#include <vector>

#include "messages/workflow/alerts.hpp"
#include "nodes/board/json/schema_json.hpp"

namespace vigie::board {

/// For one subscription.
class EventAnnotator {
 public:
  EventAnnotator(Role role, PersonId user) : role_(role), alerts_(role, user) {}

  /// Adds `alert` to the events, except in a view. For regulators and assistants, also adds `alert`
  /// and `protocols` to the card of each request in regulation.
  /// @param rows SchemaJson::events() of `events`.
  void annotate(Json& rows, const std::vector<Event>& events, bool is_view,
                const Directory& directory);

 private:
  Role role_;
  presentation::EventAlerts alerts_;
};

/// Adds the alerts of `role` and, for a regulator, `protocols`.
/// @param exam A reply to QueryKind::exam, with its patient payload still encoded.
void annotate_exam(Json& exam, Role role, const Directory& directory);

}  // namespace vigie::board
