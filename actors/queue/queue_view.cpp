#include "actors/queue/queue_view.hpp"

#include <algorithm>
#include <array>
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

std::vector<ExamId> QueueView::most_urgent(std::optional<subscription::Topic> hospital) const {
  std::array<std::vector<std::pair<Urgency, ExamId>>, exam_state_count> by_state;
  for (const auto& [id, exam] : exams_) {
    if (hospital && exam.hospital.value != *hospital) continue;
    by_state[static_cast<std::size_t>(exam.state)].emplace_back(exam.urgency, id);
  }
  std::vector<ExamId> shown;
  for (auto& ranks : by_state) {
    if (ranks.size() > shown_per_state_max) {
      std::ranges::nth_element(ranks, ranks.begin() + shown_per_state_max);
      ranks.resize(shown_per_state_max);
    }
    for (const auto& [urgency, id] : ranks) shown.push_back(id);
  }
  std::ranges::sort(shown);
  return shown;
}

void QueueView::show(const subscription::Subscriber& subscriber, FedTime at, Gap& gap) const {
  // Clients of the first release name no session, and would take a view for new events.
  if (!subscriber.session) return;
  for (const ExamId id : most_urgent(topic_of(subscriber))) {
    const OpenExam& exam = exams_.at(id);
    Event event;
    event.kind = EventKind::request_submitted;
    event.urgency = exam.urgency;
    event.state = exam.state;
    event.index = gap.to;
    event.at = at;
    event.exam = id;
    event.epoch = exam.epoch;
    event.hospital = exam.hospital;
    gap.view.push_back(std::move(event));
  }
}

}  // namespace vigie::actors
