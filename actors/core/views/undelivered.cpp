#include "actors/core/views/undelivered.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <tuple>

namespace vigie::views {

std::set<ExamId> undelivered_exams(const room::State& state) {
  const auto& counts = state.counts()[static_cast<std::size_t>(ExamState::validated)];
  std::size_t validated = std::accumulate(counts.begin(), counts.end(), std::size_t{0});
  const auto is_validated = [&](ExamId id) {
    return state.exams().find(id)->state == ExamState::validated;
  };
  std::set<ExamId> exams;
  for (const auto& [owner, id] : state.owed()) {
    if (exams.insert(id).second && is_validated(id)) --validated;
  }
  // Failed deliveries have no index, but their exams stay VALIDATED.
  const auto& reported = state.reported();
  for (auto id = reported.rbegin(); validated > 0 && id != reported.rend(); ++id) {
    if (is_validated(*id) && exams.insert(*id).second) --validated;
  }
  return exams;
}

std::uint32_t pending_result_count(const room::State& state, SiteId owner) {
  std::uint32_t count = 0;
  state.briefs().each([&](const room::ExamBrief& exam) {
    if (exam.has_pending_result && (!owner || state.owed().contains({owner, exam.id}))) ++count;
  });
  return count;
}

std::vector<Undelivered> undelivered(const room::State& state, const std::set<ExamId>& exams) {
  std::vector<Undelivered> all;
  for (const ExamId id : exams) {
    const Exam& exam = *state.exams().find(id);
    for (const Delivery& delivery : exam.deliveries) {
      const bool is_closed = delivery.state == DeliveryState::failed && !is_awaited(delivery) &&
                             !room::has_task(exam, TaskKind::undelivered);
      if (delivery.state == DeliveryState::acked || is_closed) continue;
      all.push_back({&exam, &delivery, room::owed_since(exam, delivery)});
    }
  }
  std::stable_sort(all.begin(), all.end(), [](const Undelivered& a, const Undelivered& b) {
    return std::tuple(!a.is_urgent(), a.exam->urgency, a.since) <
           std::tuple(!b.is_urgent(), b.exam->urgency, b.since);
  });
  return all;
}

std::vector<UrgentWait> urgent_waits(const View& v, const std::vector<Undelivered>& pending) {
  std::map<std::tuple<EstablishmentId, Urgency, bool>, Millis> longest;
  const auto add = [&](const Exam& exam, FedTime since, bool is_stored) {
    if (exam.urgency > Urgency::p1 || v.now - since <= urgent_report_wait_max) return;
    Millis& wait = longest[{exam.request.establishment, exam.urgency, is_stored}];
    wait = std::max(wait, v.now - since);
  };
  for (const Undelivered& one : pending) {
    if (one.is_report()) add(*one.exam, one.since, false);
  }
  for (const FileReport& stored : v.kept) {
    if (const Exam* exam = v.state.exams().find(exam_of(stored))) add(*exam, stored.written, true);
  }
  std::vector<UrgentWait> waits;
  for (const auto& [key, wait] : longest) {
    waits.push_back({std::get<0>(key), std::get<1>(key), std::get<2>(key), wait});
  }
  std::stable_sort(waits.begin(), waits.end(), [](const UrgentWait& a, const UrgentWait& b) {
    return a.urgency != b.urgency ? a.urgency < b.urgency : a.wait > b.wait;
  });
  if (waits.size() > urgent_waits_max) waits.resize(urgent_waits_max);
  return waits;
}

}  // namespace vigie::views
