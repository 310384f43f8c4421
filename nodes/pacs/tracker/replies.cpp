// What Tracker does with a page or a failure, including its fallbacks for what a PACS lacks.
#include <algorithm>

#include "nodes/pacs/tracker/tracker.hpp"

namespace vigie::imaging {

std::vector<Tracker::Lookup*> Tracker::lookups_of(const Running& running) {
  std::vector<Lookup*> lookups;
  const auto add = [&](auto& table, const auto& key) {
    if (const auto at = table.find(key); at != table.end()) lookups.push_back(&at->second);
  };
  for (const StudyKey& key : running.studies) add(studies_, key);
  if (running.is_probe || !lookups.empty()) return lookups;
  const PageQuery& query = running.search.query();
  if (query.kind == SearchKind::dates) return {&sweep_};
  for (const std::string& value : query.values)
    add(query.kind == SearchKind::patient ? patients_ : accessions_, value);
  return lookups;
}

Result<void> Tracker::on_page(std::uint64_t number, Page page, BootTime now) {
  Running& running = running_.at(number);
  running.is_sent = false;
  running.throttled_at.reset();
  answered_at_ = now;
  // A reply without paging costs as much as its pages would.
  if (page.is_last) charge(static_cast<std::int64_t>(page.size / PageQuery{}.limit));
  const Result<bool> is_complete = running.search.take(std::move(page));
  if (!is_complete) {
    on_failure(number, is_complete.error().code, now);
    return is_complete.error();
  }
  if (*is_complete) complete(running_.extract(number).mapped(), now);
  return {};
}

void Tracker::on_failure(std::uint64_t number, Errc code, BootTime now) {
  if (Running& running = running_.at(number); code == Errc::busy) {
    running.is_sent = false;
    running.throttled_at = running.throttled_at.value_or(now);
    return;
  }
  const Running running = std::move(running_.extract(number).mapped());
  const PageQuery& query = running.search.query();
  const bool is_list = query.kind <= SearchKind::accessions && query.values.size() > 1;
  if (is_list) lists(query.kind).works = lists(query.kind).works.value_or(false);
  for (Lookup* lookup : lookups_of(running)) {
    const Failures before = lookup->failures.value_or(Failures{query.kind, now, now});
    lookup->failures = {query.kind, before.first, now,
                        before.kind == query.kind ? before.count + 1 : 1};
    lookup->is_running = false;
    lookup->is_alone |= code == Errc::bad_value || answered_at_ > before.last;
  }
  if (query.kind == SearchKind::dates) is_sweep_whole_ = false;
  if (query.kind == SearchKind::patient) take_patient(running.search, true);
  if (running.studies.empty()) {
    for (const StudyRow& row : running.search.found().studies) discover(row, false);
  }
  if (is_list && code == Errc::bad_value) return;  // that says nothing about its studies
  for (const StudyKey& key : running.studies) fail_count(key, query.is_sample, now);
}

/// @param is_optional The search was for the instances of a series that has a count.
void Tracker::fail_count(const StudyKey& key, bool is_optional, BootTime now) {
  constexpr int tries_max = 3;
  Followed& study = studies_.at(key);
  if (is_optional && study.failures->count >= tries_max) {
    study.contents.skip_listings();
    end_count_if_listed(study, now);
    return report(key, now);
  }
  study.is_listing = false;
  study.watch.on_failure();
}

Millis Tracker::failing_for(SearchKind kind, BootTime now) const {
  Millis longest;
  const auto add = [&](const Lookup& lookup, bool is_needed) {
    if (!is_needed || !lookup.failures || lookup.failures->kind != kind) return;
    longest = std::max(longest, lookup.failures->last - lookup.failures->first);
  };
  add(sweep_, true);
  // A PACS may refuse the series of a UID with two patients, for which the regulator has a task.
  for (const auto& [key, one] : studies_)
    add(one, one.demand.is_open && one.watch.rows().size() < 2);
  for (const auto& [number, one] : accessions_) add(one, one.is_awaited);
  for (const auto& [number, one] : patients_) add(one, one.is_awaited && !is_sweep_whole_);
  for (const auto& [number, one] : running_) {
    if (one.search.query().kind == kind)
      longest = std::max(longest, now - one.throttled_at.value_or(now));
  }
  return longest;
}

void Tracker::complete(const Running& running, BootTime now) {
  const Search& search = running.search;
  for (Lookup* lookup : lookups_of(running)) {
    lookup->is_running = false;
    // A study keeps its failures until it is counted. It also stays out of lists, because each list
    // that fails would restart its quiet time.
    if (!running.studies.empty()) continue;
    lookup->is_alone = false;
    lookup->failures.reset();
  }
  if (running.is_probe) {
    lists(search.query().kind).works = search.is_exact();
  } else if (search.query().kind < SearchKind::series) {
    take_studies(running, now);
  } else {
    take_contents(running.studies.front(), search, now);
  }
}

void Tracker::take_studies(const Running& running, BootTime now) {
  const PageQuery& query = running.search.query();
  const std::vector<StudyRow>& rows = running.search.found().studies;
  for (const StudyRow& row : rows) {
    lists(SearchKind::studies).known = row.uid;
    if (is_searchable(row.accession)) lists(SearchKind::accessions).known = row.accession;
    if (running.studies.empty()) discover(row, query.kind != SearchKind::patient);
  }
  if (query.kind == SearchKind::dates) return take_sweep(running.search);
  const bool is_cut = cap_.take(running.search), is_list = query.values.size() > 1;
  for (Lookup* lookup : lookups_of(running)) lookup->is_alone |= is_cut;
  if (query.kind == SearchKind::patient)
    take_patient(running.search, is_cut || (rows.size() > 1 && cap_.is_longest(running.search)));
  for (const StudyKey& key : running.studies) {
    auto own = rows_for(policy_, key.first, key.second, rows);
    if (!is_cut || (!is_list && !own.empty())) observe(key, std::move(own), is_list, now);
  }
}

void Tracker::take_patient(const Search& search, bool may_be_cut) {
  const auto at = patients_.find(search.query().values.front());
  if (at == patients_.end()) return;
  Number& patient = at->second;
  patient.rows[patient.period] = search.found().studies;
  while (++patient.period < patient.rows.size() && !may_be_cut)
    patient.rows[patient.period].clear();
  patient.period %= patient.rows.size();
}

/// A recent study that two sweeps lack proves a cap. One sweep may have raced with its arrival.
void Tracker::take_sweep(const Search& search) {
  std::set<std::string> swept;
  for (const StudyRow& row : search.found().studies) swept.insert(row.uid);
  bool lacks_row = false;
  for (auto& [key, study] : studies_) {
    const bool is_expected =
        study.demand.is_open && study.watch.has_count() && search.matches(study.row);
    study.sweeps_missed = is_expected && !swept.contains(key.second) ? study.sweeps_missed + 1 : 0;
    lacks_row |= study.sweeps_missed > 1 && !study.watch.is_missing();
  }
  const bool is_cut = cap_.take(search, lacks_row);
  is_sweep_cut_ = is_cut && !search.query().is_sample;
  is_sweep_whole_ = !is_cut && search.found().is_last;
  unknown_senders_.clear();
  for (const auto& [key, study] : studies_) {
    if (worklists_[key.first].records.contains(key.second)) swept.erase(key.second);
  }
  for (const auto& [key, study] : studies_) {
    if (study.series && hospitals_of(policy_, study.row, *study.series).size() != 1 &&
        swept.erase(key.second))
      ++unknown_senders_[sender_of(study.row, *study.series)];
  }
}

/// @param rows From rows_for(), after a search by UID.
void Tracker::observe(const StudyKey& key, std::vector<StudyRow> rows, bool is_list, BootTime now) {
  Followed& study = studies_.at(key);
  const bool is_missed = is_list && rows.empty() && !study.watch.rows().empty();
  if (std::exchange(study.was_missed_in_list, is_missed) && !rows.empty()) {
    lists(SearchKind::studies).works = false;  // it passed the probe, but lists lose studies
  }
  if (rows.empty()) {
    study.watch.on_missing();
    if (!study.watch.is_missing()) {
      study.contents = {};
      study.series.reset();
    }
  } else {
    // A note has one accession number. Of two patients' rows it must be the one that an exam has.
    const auto ordered = std::ranges::find_if(rows, [&](const StudyRow& row) {
      return hospitals_of(policy_, row) == hospitals_of(policy_, rows.front()) &&
             by_accession_.contains({key.first, row.accession});
    });
    if (ordered != rows.end()) std::iter_swap(rows.begin(), ordered);
    study.row = rows.front();
    const bool stays_ignored =
        study.is_ignored && !study.failures && total_of(rows) && rows == study.watch.rows();
    study.watch.on_found(std::move(rows), *study.asked_at, policy_.poll);
    if (stays_ignored) study.watch.on_failure();  // it needs no count
  }
  if (!study.watch.needs_count() ||
      (study.failures && study.failures->kind == SearchKind::studies)) {
    study.failures.reset();
  }
  report(key, now);
}

void Tracker::take_contents(const StudyKey& key, const Search& search, BootTime now) {
  Followed& study = studies_.at(key);
  const bool is_cut = cap_.take(search);
  if (search.query().kind == SearchKind::series) {
    study.series = search.found().series;
    discover(study.row, false);
    study.is_ignored = !is_reportable(key, study);
    if (study.is_ignored) {
      study.failures.reset();
      return study.watch.on_failure();
    }
    study.contents.on_series(*study.series, policy_.hospitals[key.first].counts_captures,
                             is_relisting_due(key, study, now), is_cut);
  } else {
    study.contents.on_instances(search.query().values.back(), search.found().instances, is_cut);
  }
  end_count_if_listed(study, now);
  report(key, now);
}

void Tracker::end_count_if_listed(Followed& study, BootTime now) {
  const StudyContents& contents = study.contents;
  study.is_listing = contents.next_query({}).has_value();
  if (study.is_listing) return;
  study.failures.reset();
  if (contents.is_current()) study.listed_at = now;
  // Growth would go unseen, so the study never becomes quiet, and the room asks a regulator.
  if (contents.is_cut() && !total_of(study.watch.rows())) study.watch.on_failure();
  study.watch.on_counted(contents.count(total_of(study.watch.rows()).value_or(0)),
                         contents.is_current(), *study.asked_at, now, policy_.poll);
}

}  // namespace vigie::imaging
