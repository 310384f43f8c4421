#include "actors/core/search/workload/collector.hpp"

#include <algorithm>
#include <utility>

#include "actors/core/views/area_statistics.hpp"
#include "messages/types/protocol/event.hpp"

namespace vigie::workload {
namespace {

constexpr std::int64_t seconds_per_hour = 3600, seconds_per_day = 86'400;

bool frees_reader(EventKind kind) {
  constexpr EventKind kinds[] = {
      EventKind::report_validated, EventKind::read_declined,   EventKind::offer_expired,
      EventKind::offer_withdrawn,  EventKind::read_released,   EventKind::lease_expired,
      EventKind::read_suspended,   EventKind::read_taken_over, EventKind::exam_held,
      EventKind::images_wanted,    EventKind::exam_cancelled};
  return std::ranges::contains(kinds, kind);
}

/// Joins each reader's holdings into stretches of work.
std::vector<Holding> stretches_of(std::vector<Holding> holdings) {
  std::ranges::sort(holdings, {}, [](const Holding& h) { return std::pair(h.reader, h.from); });
  std::vector<Holding> stretches;
  for (const Holding& next : holdings) {
    Holding* const last = stretches.empty() ? nullptr : &stretches.back();
    if (last && last->reader == next.reader && next.from <= last->until + Collector::idle_max) {
      last->until = std::max(last->until, next.until);
    } else {
      stretches.push_back(next);
    }
  }
  return stretches;
}

}  // namespace

std::vector<Holding> holdings_of(const Exam& exam) {
  std::vector<Holding> holdings;
  for (const TimelineItem& item : exam.timeline) {
    const auto kind = static_cast<EventKind>(item.event);
    const bool is_held = !holdings.empty() && !holdings.back().until;
    if (is_held && frees_reader(kind)) holdings.back().until = item.at;
    if (!is_held && (kind == EventKind::read_offered || kind == EventKind::read_accepted)) {
      holdings.push_back({item.at, {}, item.by, item.site});
    }
  }
  return holdings;
}

FedTime first_ready_at(const Exam& exam) {
  const auto ready = std::ranges::find(
      exam.timeline, static_cast<std::uint8_t>(EventKind::exam_ready), &TimelineItem::event);
  return ready == exam.timeline.end() ? FedTime{} : ready->at;
}

void Collector::add(const Exam& exam) {
  const FedTime ready_at = first_ready_at(exam);
  if (!ready_at || is_ended_unread(exam.state) || has(exam.flags, ExamFlag::canary)) return;
  const Request& request = exam.request;
  const FedTime first_image_at =
      exam.first_image_at ? std::min(exam.first_image_at, ready_at) : ready_at;
  Row row{ready_at, request.establishment, request.modality, exam.urgency,
          (ready_at - first_image_at).value / 1000};
  Millis held;
  std::vector<Holding> holdings = holdings_of(exam);
  for (Holding& holding : holdings) {
    if (!holding.until) holding.until = exam.signed_at ? exam.signed_at : now_;
    held = held + std::max(holding.until - holding.from, Millis{});
    holdings_.push_back(holding);
  }
  if (exam.signed_at && !holdings.empty()) {
    row.reading_s = (held.value + 500) / 1000;
    row.turnaround_s = ((exam.signed_at - first_image_at).value + 500) / 1000;
  }
  rows_.push_back(row);
  // Without today, so that two replies do not differ by one exam.
  if (utc_s(exam.received_at) / seconds_per_day < utc_s(now_) / seconds_per_day) {
    ++mix_[{request.modality, request.region, request.age_class}];
  }
}

replies::IntegerRows Collector::exam_rows() const {
  std::vector<Row> sorted = rows_;
  std::sort(sorted.begin(), sorted.end());
  replies::IntegerRows rows;
  for (const Row& row : sorted) {
    rows.push_back({utc_s(row.ready_at), row.hospital.value,
                    static_cast<std::int64_t>(row.modality), static_cast<std::int64_t>(row.urgency),
                    row.transfer_s, row.reading_s, row.turnaround_s});
  }
  return rows;
}

replies::IntegerRows Collector::mix_rows() const {
  replies::IntegerRows rows;
  for (const auto& [kind, count] : mix_) {
    if (views::is_small_count(count)) continue;
    const auto [modality, region, age] = kind;
    rows.push_back({static_cast<std::int64_t>(modality), static_cast<std::int64_t>(region),
                    static_cast<std::int64_t>(age), count});
  }
  return rows;
}

// A reader counts for each hour in whose middle they were at work.
replies::IntegerRows Collector::reader_rows() const {
  std::map<std::pair<std::int64_t, SiteId>, std::uint32_t> counts;
  for (const Holding& stretch : stretches_of(holdings_)) {
    std::int64_t hour = (utc_s(stretch.from) + seconds_per_hour / 2) / seconds_per_hour;
    for (; hour * seconds_per_hour + seconds_per_hour / 2 < utc_s(stretch.until); ++hour) {
      ++counts[{hour * seconds_per_hour, stretch.site}];
    }
  }
  replies::IntegerRows rows;
  for (const auto& [place, count] : counts)
    rows.push_back({place.first, place.second.value, count});
  return rows;
}

std::string Collector::json(FedTime from, bool is_complete) const {
  return json_text(replies::WorkloadHistory{utc_s(now_), utc_s(from), is_complete, exam_rows(),
                                            mix_rows(), reader_rows()});
}

}  // namespace vigie::workload
