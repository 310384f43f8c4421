#include "actors/host/event_counts.hpp"

namespace vigie::actors {

EventCounts::EventCounts(telemetry::RoomMetrics& metrics) : metrics_(metrics) {
  for (std::size_t kind = 0; kind < counters_.size(); ++kind) {
    counters_[kind] = &metrics_.events.of(name_of(static_cast<EventKind>(kind)));
  }
}

void EventCounts::count(const std::vector<Event>& events) {
  for (const Event& event : events) {
    counters_[static_cast<std::size_t>(event.kind)]->add();
    switch (event.kind) {
      case EventKind::report_preliminary:
        metrics_.reports.of("preliminary").add();
        break;
      case EventKind::report_validated:
        metrics_.reports.of("final").add();
        break;
      case EventKind::report_late:
        metrics_.reports.of("late").add();
        break;
      case EventKind::delivery_acked:
        metrics_.deliveries.of("acked").add();
        break;
      case EventKind::delivery_failed:
        metrics_.deliveries.of("failed").add();
        break;
      default:
        break;
    }
    const bool offered = event.kind == EventKind::read_offered ||
                         (event.kind == EventKind::read_accepted && event.text != "resumed");
    if (!event.card || !offered) continue;
    const Millis waited = event.at - event.card->ready_at;
    metrics_.wait_seconds.at(static_cast<std::size_t>(event.urgency))
        .observe(static_cast<double>(waited.value) / 1000);
  }
}

}  // namespace vigie::actors
