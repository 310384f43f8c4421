// Tracker's choice of the next request. The queues take turns within the rate limit. A PACS may
// serve one request at a time, so the other queues keep few searches running: a study that is
// arriving must not wait behind them.
//
// Strict priority would starve the searches that discover studies, so each queue has fixed turns,
// and an unused turn goes to the most urgent queue with work. Studies that are almost due join a
// search that is due, which saves requests. A study that vanishes from such a list is asked for
// alone before it counts as gone, because a PACS may mishandle lists.
#include <algorithm>

#include "nodes/pacs/tracker/tracker.hpp"

namespace vigie::imaging {
namespace {

constexpr std::size_t values_per_search = 25;         // 25 UIDs keep the URL under 2 KiB
constexpr std::size_t searches_max[] = {3, 1, 1, 2};  // running at once, by Queue
constexpr std::int64_t burst_requests = 3;

/// The first `count` values of `candidates`, the earliest first.
template <class Value>
std::vector<Value> earliest(std::vector<std::pair<BootTime, Value>> candidates, std::size_t count) {
  std::ranges::sort(candidates);
  std::vector<Value> values;
  for (auto& candidate : candidates) {
    if (values.size() < count) values.push_back(std::move(candidate.second));
  }
  return values;
}

}  // namespace

std::optional<PageRequest> Tracker::next_request(BootTime now) {
  const Millis spacing{(1000 + policy_.requests_per_second - 1) / policy_.requests_per_second};
  if (worklists_.empty() || now + spacing * burst_requests < paid_until_) return std::nullopt;
  std::uint64_t number = next_page(false);
  if (number == 0) number = next_search(now);
  if (number == 0) return std::nullopt;
  paid_until_ = std::max(paid_until_, now) + spacing;
  Running& running = running_.at(number);
  running.is_sent = true;
  return PageRequest{number, running.search.kind(), running.search.target()};
}

/// A search that waits for its next page; 0: none.
std::uint64_t Tracker::next_page(bool is_background) const {
  for (const auto& [number, running] : running_) {
    if (!running.is_sent && (running.queue == Queue::background) == is_background) return number;
  }
  return 0;
}

std::uint64_t Tracker::next_search(BootTime now) {
  using enum Queue;
  constexpr Queue turns[] = {arriving, open, accessions, arriving, open, background};
  for (const Queue queue :
       {turns[turn_ % std::size(turns)], arriving, open, accessions, background}) {
    if (const std::uint64_t number = search_in(queue, now)) {
      ++turn_;
      return number;
    }
  }
  return 0;
}

std::uint64_t Tracker::search_in(Queue queue, BootTime now) {
  if (const std::uint64_t number = queue == Queue::background ? next_page(true) : 0) return number;
  const auto count =
      std::ranges::count(running_, queue, [](const auto& entry) { return entry.second.queue; });
  if (static_cast<std::size_t>(count) >= searches_max[static_cast<std::size_t>(queue)]) return 0;
  const std::uint64_t number = queue == Queue::accessions   ? search_accessions(now)
                               : queue == Queue::background ? search_background(now)
                                                            : search_studies(queue, now);
  if (number != 0) running_.at(number).queue = queue;
  return number;
}

Tracker::Queue Tracker::queue_of(const StudyKey& key, const Followed& study) const {
  if (!study.demand.is_open) return Queue::background;
  const bool is_growing =
      !study.watch.rows().empty() && study.watch.time_to_quiet(quiet_time(key, study)) > 0_ms;
  return !study.asked_at || is_growing || study.watch.needs_series() ? Queue::arriving
                                                                     : Queue::open;
}

/// Nothing: only a sweep that finds it changed makes it due.
std::optional<BootTime> Tracker::due_at(const StudyKey& key, const Followed& study) const {
  if (!study.asked_at || study.watch.needs_series()) return BootTime{};
  const Millis left = study.watch.time_to_quiet(quiet_time(key, study));
  const bool has_record = study.record.state != StudyState::none && !study.record.is_finished;
  const bool is_recorded_present = has_record && study.record.state != StudyState::gone;
  const bool is_present = !study.watch.rows().empty();
  const bool is_moving =
      !study.record.is_finished && (is_present ? left > 0_ms : is_recorded_present);
  if (study.demand.is_open) {
    return *study.asked_at + (is_moving ? std::min(policy_.poll / 2, left) : policy_.poll);
  }
  if (is_moving) return *study.asked_at + policy_.poll;
  if (study.record.is_finished && !study.demand.is_wanted) return std::nullopt;
  return *study.asked_at + policy_.sweep;
}

std::uint64_t Tracker::search_studies(Queue queue, BootTime now) {
  std::vector<std::pair<BootTime, StudyKey>> candidates;
  bool is_due = false;
  for (const auto& [key, study] : studies_) {
    if (study.is_running || queue_of(key, study) != queue) continue;
    if (study.watch.needs_series()) return start_for(SearchKind::series, {key}, now);
    const auto due = due_at(key, study);
    if (!due || *due > now + policy_.poll / 2) continue;
    const bool was_present = !study.watch.rows().empty() || study.record.state != StudyState::none;
    if (study.watch.is_missing() && was_present) {
      if (*due <= now) return start_for(SearchKind::studies, {key}, now);
      continue;
    }
    is_due = is_due || *due <= now;
    candidates.emplace_back(*due, key);
  }
  if (!is_due) return 0;
  return start_for(SearchKind::studies, earliest(std::move(candidates), values_per_search), now);
}

std::uint64_t Tracker::search_accessions(BootTime now) {
  // When there are too many for the rate limit, a hurried exam is asked for four times as often.
  constexpr std::int64_t hurried_weight = 4;
  const bool has_lists = policy_.has_accession_lists.value_or(probe_.has_passed);
  std::vector<std::pair<BootTime, std::string>> candidates;
  bool is_due = false;
  for (const auto& [number, accession] : accessions_) {
    const Millis late = accession.asked_at ? now - *accession.asked_at - policy_.poll : 1_h;
    if (accession.is_running || (late < 0_ms && !has_lists)) continue;
    is_due = is_due || late >= 0_ms;
    const bool is_weighted = accession.is_hurried && late > 0_ms;
    candidates.emplace_back(now - late * (is_weighted ? hurried_weight : 1), number);
  }
  if (!is_due) return 0;
  auto numbers = earliest(std::move(candidates), has_lists ? values_per_search : 1);
  for (const std::string& number : numbers) {
    accessions_.at(number).asked_at = now;
    accessions_.at(number).is_running = true;
  }
  return start(SearchKind::accessions, std::move(numbers), now);
}

/// The known number stands in the middle, because a PACS may read only one end of a list.
std::uint64_t Tracker::probe_lists(BootTime now) {
  constexpr Millis retry_after = 1_h;
  const bool is_settled = policy_.has_accession_lists.has_value() || probe_.has_passed;
  const bool is_due = !probe_.asked_at || *probe_.asked_at + retry_after <= now;
  if (is_settled || !is_due || probe_.accession.empty()) return 0;
  probe_.asked_at = now;
  probe_.search = start(SearchKind::accessions, {"VIGIE-1", probe_.accession, "VIGIE-2"}, now);
  return probe_.search;
}

std::uint64_t Tracker::search_background(BootTime now) {
  std::uint64_t number = probe_lists(now);
  if (number == 0) number = search_priors(now);
  const bool is_sweep_due = !sweep_.asked_at || *sweep_.asked_at + policy_.sweep <= now;
  if (number == 0 && is_sweep_due && !sweep_.is_running) {
    sweep_ = {now, true};
    number = start(SearchKind::dates, {days_.first, days_.last}, now);
  }
  return number != 0 ? number : search_studies(Queue::background, now);
}

std::uint64_t Tracker::search_priors(BootTime now) {
  for (std::size_t hospital = 0; hospital < worklists_.size(); ++hospital) {
    for (const WantedExam& exam : worklists_[hospital].exams) {
      const StudyRow* row = exam.is_open ? linked_row(hospital, exam) : nullptr;
      if (!row || !is_searchable(row->patient_number)) continue;
      PriorSearch& search = priors_.at(exam.id);
      if (search.is_running) continue;
      if (search.study != row->uid) search = {{}, row->uid};
      if (search.is_done || (search.asked_at && now < *search.asked_at + policy_.poll * 5))
        continue;
      search.asked_at = now;
      search.is_running = true;
      const std::uint64_t number = start(SearchKind::patient, {row->patient_number}, now);
      running_.at(number).exam = exam.id;
      return number;
    }
  }
  return 0;
}

std::uint64_t Tracker::start(SearchKind kind, std::vector<std::string> values, BootTime now) {
  running_.emplace(++searches_, Running{Search(kind, std::move(values), now), seen_});
  return searches_;
}

std::uint64_t Tracker::start_for(SearchKind kind, std::vector<StudyKey> studies, BootTime now) {
  std::vector<std::string> uids;
  for (const StudyKey& key : studies) {
    Followed& study = studies_.at(key);
    study.asked_at = now;
    study.is_running = true;
    if (std::ranges::count(uids, key.second) == 0) uids.push_back(key.second);
  }
  const std::uint64_t number = start(kind, std::move(uids), now);
  running_.at(number).studies = std::move(studies);
  return number;
}

}  // namespace vigie::imaging
