#include "actors/core/search/workload/history_run.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <tuple>
#include <vector>

#include "actors/core/search/workload/collector.hpp"
#include "messages/replies/untrusted_json.hpp"

namespace vigie::workload {
namespace {

replies::IntegerRow waiting_row(const room::State& state, const Exam& exam) {
  const FedTime first_image_at = std::min(exam.first_image_at, exam.ready_at);
  return {state.utc(exam.ready_at).value / 1000, exam.request.establishment.value,
          static_cast<int>(exam.request.modality), static_cast<int>(exam.urgency),
          (exam.ready_at - first_image_at).value / 1000};
}

replies::IntegerRows waiting_rows(const room::State& state) {
  std::vector<std::tuple<Urgency, FedTime, ExamId>> waiting;
  state.briefs().each([&](const room::ExamBrief& brief) {
    if (brief.state != ExamState::ready) return;
    waiting.emplace_back(std::min(brief.urgency, Urgency::p2), brief.deadline, brief.id);
  });
  const auto end =
      waiting.begin() + static_cast<std::ptrdiff_t>(std::min(waiting.size(), waiting_rows_max));
  std::nth_element(waiting.begin(), end, waiting.end());
  replies::IntegerRows rows;
  for (auto at = waiting.begin(); at != end; ++at) {
    rows.push_back(waiting_row(state, *state.exams().find(std::get<ExamId>(*at))));
  }
  return rows;
}

replies::IntegerRow reader_row(const room::State& state, const room::Session& session,
                               const routing::ReaderView& reader, FedTime now) {
  const Person* person = state.directory().person(session.person);
  const Exam* exam = state.exams().find(session.exam);
  const std::vector<Holding> holdings = exam ? holdings_of(*exam) : std::vector<Holding>{};
  return {reader.site.value,
          reader.institution.value,
          person ? person->modalities().bits : 0,
          reader.skills.bits,
          reader.shift_until.value / 1000,
          exam ? static_cast<int>(exam->request.modality) : 0,
          exam ? static_cast<int>(exam->urgency) : 0,
          holdings.empty() ? -1 : (now - holdings.back().from).value / 1000};
}

/// The readers who will be offered exams.
replies::IntegerRows reader_rows(const room::State& state, FedTime now) {
  replies::IntegerRows rows;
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

UtcTime midnight_before(const room::State& state, FedTime at, std::int64_t days = 0) {
  constexpr std::int64_t day = (24_h).value;
  return {(state.utc(at).value / day - days) * day};
}

UtcTime start_of_period(const room::State& state, FedTime now, std::int64_t days) {
  const std::int64_t retention_days = state.directory().rules.keep_closed;
  return midnight_before(state, now,
                         retention_days > 0 ? std::min(days, retention_days - 1) : days);
}

}  // namespace

std::string present_json(const room::State& state, FedTime now) {
  return json_text(replies::PresentWorkload{state.utc(now).value / 1000,
                                            static_cast<std::int64_t>(state.waiting().size()),
                                            waiting_rows(state), reader_rows(state, now)});
}

Result<std::int64_t> parse_days(std::string_view argument) {
  const auto object = replies::parse_untrusted(argument);
  const auto days = object.find("days");
  if (object.size() == 1 && days != object.end() && days->is_number_integer()) {
    const auto count = days->get<std::int64_t>();
    if (count >= 0 && count <= history_days_max) return count;
  }
  return bad_value("the request must be {\"days\": N}, with N from 0 to " +
                   std::to_string(history_days_max));
}

HistoryRun::HistoryRun(const room::State& state, FedTime now, std::int64_t days)
    : collector_(now, state.dates()),
      period_{state.dates(), start_of_period(state, now, days)},
      from_(period_.dates.first_at(period_.from)),
      below_(state.fed(midnight_before(state, now) + 24_h)) {}

void HistoryRun::read_room(const room::State& state, std::size_t count_max) {
  if (!next_in_room_) return;
  const auto slots = state.exams().slots();
  auto at = slots.lower_bound(*next_in_room_);
  for (std::size_t count = 0; at != slots.end() && count < count_max; ++at, ++count) {
    const Exam& exam = (*at).second.record;
    in_room_.push_back(exam.id);
    if (period_.contains(exam.received_at)) collector_.add(exam);
  }
  next_in_room_ = at == slots.end() ? std::nullopt : std::optional((*at).first);
}

Result<void> HistoryRun::add_closed(search::Index& index, FedTime from) {
  std::vector<ExamId> closed;
  const search::Selection selection{
      .from = from, .below = search::Position{below_, {}}, .received = period_};
  const auto scanned = index.scan(selection, [&](const search::Row& row) {
    if (!std::ranges::binary_search(in_room_, row.exam)) closed.push_back(row.exam);
    return true;
  });
  if (!scanned) return scanned.error();
  for (const ExamId exam : closed) {
    const auto entry = index.entry(exam);
    if (!entry) return entry.error();
    collector_.add(entry->exam);
  }
  return {};
}

// The index is read last, so an exam that closes meanwhile is found in one or the other.
void HistoryRun::read_index(search::Index& index) {
  if (next_in_room_) return;
  const FedTime from = std::max(from_, below_ - 6_h);
  const bool was_read = static_cast<bool>(add_closed(index, from));
  is_complete_ = is_complete_ && was_read && index.progress().is_complete();
  below_ = from;
  const bool is_at_midnight = period_.dates.utc(from).value % (24_h).value == 0;
  if (from == from_ || (is_at_midnight && collector_.size() >= exams_max)) {
    reply_ = collector_.json(from, is_complete_);
  }
}

}  // namespace vigie::workload
