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
  return PageRequest{number, running.search.query(), running.is_probe};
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
  // After a start, the many studies of closed exams come last.
  if (!study.asked_at)
    return study.record.is_finished && !study.demand.is_wanted ? now : BootTime{};
  const Millis left = time_to_quiet(key, study);
  const bool has_record = study.record.state != StudyState::none && !study.record.is_finished;
  const bool is_recorded_present = has_record && study.record.state != StudyState::gone;
  const bool is_present = !study.watch.rows().empty();
  const bool is_moving =
      !study.record.is_finished && (is_present ? left > 0_ms : is_recorded_present);
  if (study.demand.is_open) {
    return *study.asked_at + (is_moving ? std::min(policy_.poll / 2, left) : policy_.poll);
  }
  if (is_moving) return *study.asked_at + policy_.poll;
  const bool needs_retry =
      *study.asked_at < study.refused_until || (study.failures && study.watch.rows().size() < 2);
  if (study.record.is_finished && !study.demand.is_wanted && !needs_retry) return std::nullopt;
  return *study.asked_at + policy_.sweep;
}

std::uint64_t Tracker::search_studies(Queue queue, BootTime now) {
  if (const auto number = queue == Queue::arriving ? search_institution(true, now) : 0)
    return number;
  std::vector<std::pair<BootTime, StudyKey>> listed, alone;
  for (const auto& [key, study] : studies_) {
    if (study.is_running || queue_of(key, study) != queue) continue;
    if (study.is_listing) return start(*study.contents.next_query(key.second), now, {key});
    if (study.watch.needs_count()) return start({SearchKind::series, {key.second}}, now, {key});
    const auto due = due_at(key, study, now);
    if (!due || *due > now + policy_.poll / 2) continue;
    // Until a study allows the probe, lists are used only for studies that were never seen.
    const bool was_present = !study.date.empty() || !study.watch.rows().empty() ||
                             study.record.state != StudyState::none;
    const bool is_alone = study.is_alone || (study.watch.is_missing() && was_present) ||
                          !lists(SearchKind::studies).works.value_or(!was_present);
    (is_alone ? alone : listed).emplace_back(*due, key);
  }
  auto keys = next_values(std::move(listed), alone, now);
  return keys.empty() ? 0 : start_for(std::move(keys), now);
}

std::uint64_t Tracker::search_accessions(BootTime now) {
  // When there are too many for the rate limit, a hurried exam is asked for four times as often.
  constexpr std::int64_t hurried_weight = 4;
  const bool has_lists =
      policy_.has_accession_lists.value_or(lists(SearchKind::accessions).works == true);
  std::vector<std::pair<BootTime, std::string>> listed, alone;
  for (const auto& [number, accession] : accessions_) {
    if (accession.is_running) continue;
    const Millis late = accession.asked_at ? now - *accession.asked_at - policy_.poll : 1_h;
    const bool is_weighted = accession.is_hurried && late > 0_ms;
    const BootTime due = now - late * (is_weighted ? hurried_weight : 1);
    (has_lists && !accession.is_alone ? listed : alone).emplace_back(due, number);
  }
  auto numbers = next_values(std::move(listed), alone, now);
  return numbers.empty() ? 0 : start({SearchKind::accessions, std::move(numbers)}, now);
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
  const Millis interval =
      sweep_.failures ? std::min(policy_.sweep, policy_.poll * 5) : policy_.sweep;
  if (!sweep_.is_running && (!sweep_.asked_at || *sweep_.asked_at + interval <= now)) {
    return start({SearchKind::dates, {days_.first, days_.last}}, now);
  }
  for (int tries = 0; tries < 3; ++tries) {
    const std::uint64_t turn = background_turn_++ % 3;
    const std::uint64_t number = turn == 0   ? search_priors(now)
                                 : turn == 1 ? search_institution(false, now)
                                             : search_studies(Queue::background, now);
    if (number != 0) return number;
  }
  return 0;
}

/// A hospital often sends priors after the current study, so the search repeats until the report.
/// All exams together repeat at most two in each polling interval.
std::uint64_t Tracker::search_priors(BootTime now) {
  const Millis interval = policy_.poll * std::max<std::int64_t>(5, std::ssize(priors_) / 2);
  std::vector<std::pair<BootTime, std::pair<ExamId, std::string>>> due;
  for (std::size_t hospital = 0; hospital < worklists_.size(); ++hospital) {
    for (const WantedExam& exam : worklists_[hospital].exams) {
      const StudyRow* row = exam.is_open ? linked_row(hospital, exam) : nullptr;
      if (!row || !is_searchable(row->patient_number)) continue;
      PriorSearch& search = priors_.at(exam.id);
      if (search.is_running) continue;
      if (search.study != row->uid) search = {{}, row->uid, {}};
      due.push_back({search.asked_at ? *search.asked_at + interval : BootTime{},
                     {exam.id, row->patient_number}});
    }
  }
  const auto next = next_values({}, due, now);
  return next.empty() ? 0 : start({SearchKind::patient, {next[0].second}}, now, {}, next[0].first);
}

std::uint64_t Tracker::search_institution(bool is_urgent, BootTime now) {
  for (auto& [uid, search] : institutions_) {
    if (!search.is_due || search.is_running || search.is_urgent != is_urgent) continue;
    search.is_due = false;
    return start({SearchKind::series, {uid}}, now);
  }
  return 0;
}

std::uint64_t Tracker::start(PageQuery query, BootTime now, std::vector<StudyKey> studies,
                             ExamId exam) {
  const bool continues_count = query.kind == SearchKind::instances;
  Running running{Search(std::move(query)), std::move(studies), exam};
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
