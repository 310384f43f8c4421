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

constexpr std::size_t values_per_search = 25;            // 25 UIDs keep the URL under 2 KiB
constexpr std::size_t searches_max[] = {3, 1, 1, 1, 2};  // running at once, by Queue
constexpr std::int64_t burst_requests = 3;

/// The value that has been due for longest, with the next ones if it is among the `listed`.
template <class Value>
std::vector<Value> next_values(std::vector<std::pair<BootTime, Value>> listed,
                               const std::vector<std::pair<BootTime, Value>>& alone, BootTime now) {
  std::ranges::sort(listed);
  const auto first = std::ranges::min_element(alone);
  if (first != alone.end() && (listed.empty() || *first < listed.front())) listed = {*first};
  std::vector<Value> values;
  if (listed.empty() || listed.front().first > now) return values;
  for (auto& one : listed) {
    if (values.size() < values_per_search) values.push_back(std::move(one.second));
  }
  return values;
}

}  // namespace

Millis Tracker::spacing() const {
  return {(1000 + policy_.requests_per_second - 1) / policy_.requests_per_second};
}

std::optional<PageRequest> Tracker::next_request(BootTime now) {
  if (worklists_.empty() || now + spacing() * burst_requests < paid_until_) return std::nullopt;
  std::uint64_t number = next_page(false);
  if (number == 0) number = next_search(now);
  if (number == 0) return std::nullopt;
  paid_until_ = std::max(paid_until_, now) + spacing();
  Running& running = running_.at(number);
  running.is_sent = true;
  PageRequest request{number, running.search.query(), running.is_probe};
  for (std::string& value : request.query.values) value = search_pattern(value);
  return request;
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
  constexpr Queue turns[] = {arriving, open, accessions, arriving,
                             patients, open, arriving,   background};
  const Queue numbers = turn_ % 2 == 0 ? accessions : patients;
  for (const Queue queue : {turns[turn_ % std::size(turns)], arriving, open, numbers, accessions,
                            patients, background}) {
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
  const std::uint64_t number = queue <= Queue::open         ? search_studies(queue, now)
                               : queue == Queue::background ? search_background(now)
                                                            : search_numbers(queue, now);
  if (number != 0) running_.at(number).queue = queue;
  return number;
}

Tracker::Queue Tracker::queue_of(const StudyKey& key, const Followed& study) const {
  if (!study.demand.is_open || (study.is_ignored && study.asked_at)) return Queue::background;
  const StudyWatch& watch = study.watch;
  const bool is_new =
      !study.asked_at && (watch.has_count() || study.record.state != StudyState::quiet);
  const bool is_growing = !watch.rows().empty() && time_to_quiet(key, study) > 0_ms;
  const bool has_changed = watch.has_count() && watch.needs_count() && total_of(watch.rows());
  return is_new || is_growing || has_changed ? Queue::arriving : Queue::open;
}

/// Without counts, only listing every instance shows whether a series grows. The studies of a queue
/// share a tenth of the rate limit for that. One more listing confirms the end of the quiet time.
bool Tracker::is_relisting_due(const StudyKey& key, const Followed& study, BootTime now) const {
  constexpr std::int64_t rows_per_spacing = 20;
  if (study.contents.relisting_rows() == 0) return true;
  if (time_to_quiet(key, study) > 0_ms && study.watch.needs_current_count(quiet_time(key, study)))
    return true;
  const Queue queue = queue_of(key, study);
  std::int64_t rows = 0;
  for (const auto& [other_key, other] : studies_) {
    if (queue_of(other_key, other) == queue) rows += other.contents.relisting_rows();
  }
  return study.listed_at + spacing() * rows / rows_per_spacing <= now;
}

/// Nothing: only a sweep that finds it changed makes it due.
std::optional<BootTime> Tracker::due_at(const StudyKey& key, const Followed& study,
                                        BootTime now) const {
  // After a start, the many studies of closed exams and of unknown senders come last.
  if (!study.asked_at) {
    const bool can_wait = study.record.is_finished || study.is_unnamed;
    return can_wait && !study.demand.is_wanted && !study.is_prior ? now : BootTime{};
  }
  if (study.is_ignored)
    return study.demand.is_open || study.failures ? std::optional(*study.asked_at + policy_.sweep)
                                                  : std::nullopt;
  const Millis left = time_to_quiet(key, study);
  const bool is_present = !study.watch.rows().empty();
  const bool is_moving =
      !study.record.is_finished && (is_present ? left > 0_ms : study.record.is_present());
  if (study.demand.is_open) {
    return *study.asked_at + (is_moving ? std::min(policy_.poll / 2, left) : policy_.poll);
  }
  if (is_moving) return *study.asked_at + policy_.poll;
  const bool needs_retry =
      *study.asked_at < study.refused_until || (study.failures && study.watch.rows().size() < 2);
  const bool is_left_to_sweep = is_sweep_whole_ && !study.demand.is_wanted && !needs_retry;
  if (study.record.is_finished && is_left_to_sweep) return std::nullopt;
  return *study.asked_at + policy_.sweep;
}

std::uint64_t Tracker::search_studies(Queue queue, BootTime now) {
  std::vector<std::pair<BootTime, StudyKey>> listed, alone;
  for (const auto& [key, study] : studies_) {
    if (study.is_running || queue_of(key, study) != queue) continue;
    if (study.is_listing) return start(*study.contents.next_query(key.second), now, {key});
    if (study.watch.needs_count()) return start({SearchKind::series, {key.second}}, now, {key});
    const auto due = due_at(key, study, now);
    if (!due || *due > now + policy_.poll / 2) continue;
    // Until a study allows the probe, lists are used only for studies that were never seen.
    const bool was_present = !study.row.date.empty() || !study.watch.rows().empty() ||
                             study.record.state != StudyState::none;
    const bool is_alone = study.is_alone || (study.watch.is_missing() && was_present) ||
                          !lists(SearchKind::studies).works.value_or(!was_present);
    (is_alone ? alone : listed).emplace_back(*due, key);
  }
  auto keys = next_values(std::move(listed), alone, now);
  return keys.empty() ? 0 : start_for(std::move(keys), now);
}

/// A hospital often sends priors after the current study, so the background repeats a patient's
/// search until the report, for at most two patients in each polling interval.
std::uint64_t Tracker::search_numbers(Queue queue, BootTime now) {
  // When there are too many for the rate limit, a hurried exam is asked for four times as often.
  constexpr std::int64_t hurried_weight = 4;
  const bool by_patient = queue != Queue::accessions;
  const bool has_lists = !by_patient && policy_.has_accession_lists.value_or(
                                            lists(SearchKind::accessions).works == true);
  const std::int64_t patients = by_patient ? std::ssize(patients_) : 0;
  std::vector<std::pair<BootTime, std::string>> listed, alone;
  for (const auto& [value, number] : by_patient ? patients_ : accessions_) {
    if (number.is_running || (!number.is_open && is_sweep_whole_)) continue;
    if (by_patient && number.is_awaited != (queue == Queue::patients)) continue;
    const Millis interval = !number.is_open                          ? policy_.sweep
                            : number.is_hurried || number.period > 0 ? policy_.poll
                            : queue == Queue::background
                                ? policy_.poll * std::max<std::int64_t>(5, patients / 2)
                                : std::max(policy_.poll, spacing() * patients * 2);
    const Millis late = number.asked_at  ? now - *number.asked_at - interval
                        : number.is_open ? 1_h
                                         : 0_ms;
    const BootTime due = now - late * (number.is_hurried && late > 0_ms ? hurried_weight : 1);
    (has_lists && !number.is_alone && is_searchable(value) ? listed : alone)
        .emplace_back(due, value);
  }
  PageQuery query{by_patient ? SearchKind::patient : SearchKind::accessions,
                  next_values(std::move(listed), alone, now)};
  if (query.values.empty()) return 0;
  if (const std::size_t period = by_patient ? patients_.at(query.values[0]).period : 0) {
    const std::string last_year = std::to_string(std::stoi(days_.first) / 10'000 - 1) + "0101";
    query.dates = (period == 1 ? last_year : days_.first) + '-' + days_.last;
  }
  return start(std::move(query), now);
}

std::uint64_t Tracker::probe_lists(SearchKind kind, BootTime now) {
  constexpr Millis retry_after = 10_min;
  ListSupport& support = lists(kind);
  const bool is_set = kind == SearchKind::accessions && policy_.has_accession_lists.has_value();
  if (is_set || support.works == true || support.known.empty() || now < support.probe_at) return 0;
  support.probe_at = now + retry_after;
  running_.emplace(++searches_,
                   Running{.search = Search(list_probe(kind, support.known)), .is_probe = true});
  return searches_;
}

std::uint64_t Tracker::search_background(BootTime now) {
  for (const SearchKind kind : {SearchKind::studies, SearchKind::accessions}) {
    if (const std::uint64_t number = probe_lists(kind, now)) return number;
  }
  // If no study without a request is wanted, one page shows that the PACS answers, and its cap.
  PageQuery sweep{SearchKind::dates, {days_.first, days_.last}};
  sweep.is_sample = std::ranges::none_of(policy_.hospitals, &HospitalPolicy::reports_unrequested);
  const Millis interval = sweep_.failures && !sweep.is_sample
                              ? std::min(policy_.sweep, policy_.poll * 5)
                              : policy_.sweep;
  if (!sweep_.is_running && (!sweep_.asked_at || *sweep_.asked_at + interval <= now))
    return start(std::move(sweep), now);
  for (int tries = 0; tries < 2; ++tries) {
    const std::uint64_t number = background_turn_++ % 2 == 0
                                     ? search_numbers(Queue::background, now)
                                     : search_studies(Queue::background, now);
    if (number != 0) return number;
  }
  return 0;
}

std::uint64_t Tracker::start(PageQuery query, BootTime now, std::vector<StudyKey> studies) {
  const bool continues_count = query.kind == SearchKind::instances;
  Running running{Search(std::move(query)), std::move(studies)};
  for (Lookup* lookup : lookups_of(running)) {
    lookup->is_running = true;
    if (continues_count) continue;
    lookup->asked_at = now;
    lookup->seen = seen_;
  }
  running_.emplace(++searches_, std::move(running));
  return searches_;
}

std::uint64_t Tracker::start_for(std::vector<StudyKey> studies, BootTime now) {
  std::set<std::string> uids;
  for (const StudyKey& key : studies) uids.insert(key.second);
  return start({SearchKind::studies, {uids.begin(), uids.end()}}, now, std::move(studies));
}

}  // namespace vigie::imaging
