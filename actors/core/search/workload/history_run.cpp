#include "actors/core/search/workload/history_run.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

namespace vigie::workload {
namespace {

FedTime midnight_before(const room::State& state, FedTime at) {
  constexpr std::int64_t day = (24_h).value;
  return state.fed({state.utc(at).value / day * day});
}

FedTime start_of_period(const room::State& state, FedTime now, std::int64_t days) {
  const std::int64_t kept_days = state.directory().rules.keep_closed;
  return midnight_before(state, now) -
         24_h * (kept_days > 0 ? std::min(days, kept_days - 1) : days);
}

}  // namespace

Result<std::int64_t> parse_days(std::string_view argument) {
  const auto object = nlohmann::ordered_json::parse(argument, nullptr, false);
  const auto days = object.find("days");
  if (object.size() == 1 && days != object.end() && days->is_number_integer()) {
    const auto count = days->get<std::int64_t>();
    if (count >= 0 && count <= history_days_max) return count;
  }
  return bad_value("the request must be {\"days\": N}, with N from 0 to " +
                   std::to_string(history_days_max));
}

HistoryRun::HistoryRun(const room::State& state, FedTime now, std::int64_t days)
    : collector_(now, state.scalars().utc_offset),
      from_(start_of_period(state, now, days)),
      below_(midnight_before(state, now) + 24_h) {}

void HistoryRun::read_room(const room::State& state, std::size_t count_max) {
  if (!next_in_room_) return;
  const auto slots = state.exams().slots();
  auto at = slots.lower_bound(*next_in_room_);
  for (std::size_t count = 0; at != slots.end() && count < count_max; ++at, ++count) {
    const Exam& exam = (*at).second.record;
    in_room_.push_back(exam.id);
    if (exam.received_at >= from_) collector_.add(exam);
  }
  next_in_room_ = at == slots.end() ? std::nullopt : std::optional((*at).first);
}

Result<void> HistoryRun::add_closed(search::Index& index, FedTime from) {
  std::vector<ExamId> closed;
  const search::Selection selection{.from = from, .below = search::Position{below_, {}}};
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
  const bool is_at_midnight = (from - from_).value % (24_h).value == 0;
  if (from == from_ || (is_at_midnight && collector_.size() >= exams_max)) {
    reply_ = collector_.json(from, is_complete_);
  }
}

}  // namespace vigie::workload
