#include "nodes/board/exams/annotations.hpp"

#include "messages/workflow/protocols.hpp"

namespace vigie::board {

void EventAnnotator::annotate(Json& rows, const std::vector<Event>& events, bool is_view,
                              const Directory& directory) {
  using presentation::Alert;
  const bool regulates = role_ == Role::regulator || role_ == Role::assistant;
  for (std::size_t i = 0; i < events.size(); ++i) {
    const Event& event = events[i];
    const Alert alert = is_view ? Alert::none : alerts_.take(event);
    if (alert != Alert::none) rows[i]["alert"] = name_of(alert);
    // A held request comes back with the card that it was last sent with.
    const bool is_regulated =
        event.state <= ExamState::needs_info || event.state == ExamState::held;
    if (!regulates || !event.card || !is_regulated) continue;
    Json& card = rows[i]["card"];
    card["alert"] = name_of(presentation::request_alert(*event.card));
    card["protocols"] = presentation::protocols_json(directory, *event.card);
  }
}

void annotate_exam(Json& exam, Role role, const Directory& directory) {
  presentation::add_alerts(exam, role);
  if (role != Role::regulator) return;
  Json protocols = presentation::protocols_json(directory, presentation::request_of_exam(exam));
  exam["protocols"] = std::move(protocols);
}

}  // namespace vigie::board
