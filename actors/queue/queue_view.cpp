#include "actors/queue/queue_view.hpp"

#include <utility>

namespace vigie::actors {

subscription::Replacement QueueView::update(const Event& event) {
  if (!event.exam) return {};
  const bool is_over = event.state == ExamState::cancelled || event.state == ExamState::refused ||
                       is_final(event.state);
  if (is_over) {
    exams_.erase(event.exam);
  } else {
    exams_.insert_or_assign(exams_.end(), event.exam,
                            OpenExam{event.state, event.urgency, event.hospital, event.epoch});
  }
  return {};
}

void QueueView::show(const subscription::Subscriber& subscriber, FedTime at, Gap& gap) const {
  // A subscriber asks for the view by naming any session.
  if (!subscriber.session) return;
  if (!topic_of(subscriber)) gap.view.reserve(exams_.size());
  for (const auto& [id, exam] : exams_) {
    Event event;
    event.kind = EventKind::request_submitted;
    event.urgency = exam.urgency;
    event.state = exam.state;
    event.index = gap.to;
    event.at = at;
    event.exam = id;
    event.epoch = exam.epoch;
    event.hospital = exam.hospital;
    if (is_for(subscriber, event)) gap.view.push_back(std::move(event));
  }
}

}  // namespace vigie::actors
