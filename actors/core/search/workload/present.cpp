#include "actors/core/search/workload/present.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <tuple>
#include <vector>

#include "actors/core/search/workload/collector.hpp"

namespace vigie::workload {
namespace {

using Json = nlohmann::ordered_json;

Json waiting_row(const room::State& state, const Exam& exam) {
  const FedTime first_image_at = std::min(exam.first_image_at, exam.ready_at);
  return Json::array({state.utc(exam.ready_at).value / 1000, exam.request.establishment.value,
                      static_cast<int>(exam.request.modality), static_cast<int>(exam.urgency),
                      (exam.ready_at - first_image_at).value / 1000});
}

Json waiting_rows(const room::State& state) {
  std::vector<std::tuple<Urgency, FedTime, ExamId>> waiting;
  state.briefs().each([&](const room::ExamBrief& brief) {
    if (brief.state != ExamState::ready) return;
    waiting.emplace_back(std::min(brief.urgency, Urgency::p2), brief.deadline, brief.id);
  });
  const auto end =
      waiting.begin() + static_cast<std::ptrdiff_t>(std::min(waiting.size(), waiting_rows_max));
  std::nth_element(waiting.begin(), end, waiting.end());
  Json rows = Json::array();
  for (auto at = waiting.begin(); at != end; ++at) {
    rows.push_back(waiting_row(state, *state.exams().find(std::get<ExamId>(*at))));
  }
  return rows;
}

Json reader_row(const room::State& state, const room::Session& session,
                const routing::ReaderView& reader, FedTime now) {
  const Person* person = state.directory().person(session.person);
  const Exam* exam = state.exams().find(session.exam);
  const std::vector<Holding> holdings = exam ? holdings_of(*exam) : std::vector<Holding>{};
  return Json::array({reader.site.value, reader.institution.value,
                      person ? person->modalities().bits : 0, reader.skills.bits,
                      reader.shift_until.value / 1000,
                      exam ? static_cast<int>(exam->request.modality) : 0,
                      exam ? static_cast<int>(exam->urgency) : 0,
                      holdings.empty() ? -1 : (now - holdings.back().from).value / 1000});
}

/// The readers who will be offered exams.
Json reader_rows(const room::State& state, FedTime now) {
  Json rows = Json::array();
  for (const auto& [id, slot] : state.sessions().slots()) {
    const room::Session& session = slot.record;
    if (!session.live || session.role != Role::reader || session.mode != ReaderMode::free) continue;
    const routing::ReaderView reader = state.view_of(session);
    if (reader.reachable && !reader.off_roster) {
      rows.push_back(reader_row(state, session, reader, now));
    }
  }
  return rows;
}

}  // namespace

std::string present_json(const room::State& state, FedTime now) {
  const Json reply = {{"now", state.utc(now).value / 1000},
                      {"waiting_count", state.waiting().size()},
                      {"waiting", waiting_rows(state)},
                      {"readers", reader_rows(state, now)}};
  return reply.dump();
}

}  // namespace vigie::workload
