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
  if (query.kind == SearchKind::patient) add(priors_, running.exam);
  for (const std::string& value : query.values) {
    if (query.kind == SearchKind::accessions) add(accessions_, value);
    if (query.kind == SearchKind::series) add(institutions_, value);
  }
  return lookups;
}

Result<void> Tracker::on_page(std::uint64_t number, Page page, BootTime now) {
  Running& running = running_.at(number);
  running.is_sent = false;
  running.throttled_at.reset();
  answered_at_ = now;
  // A reply without paging costs as much as its pages would.
  if (page.is_last)
    paid_until_ =
        paid_until_ + spacing() * static_cast<std::int64_t>(page.size / PageQuery{}.limit);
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
  for (const auto& [exam, one] : priors_) add(one, true);
  for (const auto& [uid, one] : institutions_) add(one, one.is_urgent && now < one.used_at + 1_min);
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
  } else if (running.studies.empty()) {
    take_institution(search);
  } else {
    take_contents(running.studies.front(), search, now);
  }
}

void Tracker::take_studies(const Running& running, BootTime now) {
  const PageQuery& query = running.search.query();
  std::vector<StudyRow> rows = running.search.found().studies;
  for (const StudyRow& row : rows) {
    lists(SearchKind::studies).known = row.uid;
    if (is_searchable(row.accession)) lists(SearchKind::accessions).known = row.accession;
  }
  const auto undecided = add_institutions(rows, running.queue != Queue::background, now);
  for (const StudyKey& key : running.studies) {
    if (undecided.contains(key.second)) continue;
    observe(key, rows_for(policy_, key.first, key.second, rows), query.values.size() > 1, now);
  }
  if (query.kind == SearchKind::patient) note_priors(running.exam, rows, now);
  if (query.kind == SearchKind::accessions || query.kind == SearchKind::dates) discover(rows);
  if (query.kind != SearchKind::dates) return;
  std::erase_if(institutions_, [&](const auto& entry) {
    return !entry.second.is_running && entry.second.used_at + 1_h < now;
  });
  unknown_senders_.clear();
  for (const StudyRow& row : rows) {
    if (!hospital_of(policy_, row)) ++unknown_senders_[{row.issuer, row.institution}];
  }
}

/// Removes the rows whose institution must be searched for first. @return Their UIDs.
std::set<std::string> Tracker::add_institutions(std::vector<StudyRow>& rows, bool is_urgent,
                                                BootTime now) {
  std::set<std::string> undecided;
  for (StudyRow& row : rows) {
    if (!lacks_institution(policy_, row)) continue;
    InstitutionSearch& search = institutions_[row.uid];
    const bool has_changed = std::exchange(search.row, row) != row;
    const bool is_old = search.asked_at < now - (is_urgent ? policy_.poll : policy_.sweep) * 5;
    search.used_at = now;
    search.is_urgent |= is_urgent;
    row.institution = search.name.value_or("");
    // A later series may have the name that the first one lacked.
    search.is_due |= !hospital_of(policy_, row) && (has_changed || is_old || search.failures);
    if (!search.name) undecided.insert(row.uid);
  }
  std::erase_if(rows, [&](const StudyRow& row) { return undecided.contains(row.uid); });
  return undecided;
}

void Tracker::take_institution(const Search& search) {
  InstitutionSearch& found = institutions_.at(search.query().values.front());
  StudyRow row = found.row;
  found.name = row.institution = institution_in(policy_, row, search.found().series);
  discover({row});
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
    if (!study.watch.is_missing()) study.contents = {};
  } else {
    // A note has one accession number. Of two patients' rows it must be the one that an exam has.
    const auto ordered = std::ranges::find_if(rows, [&](const StudyRow& row) {
      return hospital_of(policy_, row) == key.first &&
             by_accession_.contains({key.first, row.accession});
    });
    if (ordered != rows.end()) std::iter_swap(rows.begin(), ordered);
    study.accession = rows.front().accession;
    study.date = rows.front().date;
    study.watch.on_found(std::move(rows), *study.asked_at, policy_.poll);
  }
  if (!study.watch.needs_count() ||
      (study.failures && study.failures->kind == SearchKind::studies)) {
    study.failures.reset();
  }
  report(key, now);
}

void Tracker::take_contents(const StudyKey& key, const Search& search, BootTime now) {
  Followed& study = studies_.at(key);
  if (search.query().kind == SearchKind::series) {
    study.contents.on_series(search.found().series, policy_.hospitals[key.first].counts_captures,
                             is_relisting_due(key, study, now));
  } else {
    study.contents.on_instances(search.query().values.back(), search.found().instances);
  }
  end_count_if_listed(study, now);
  report(key, now);
}

void Tracker::end_count_if_listed(Followed& study, BootTime now) {
  const StudyContents& contents = study.contents;
  study.is_listing = contents.next_query({}).has_value();
  if (study.is_listing) return;
  study.failures.reset();
  study.images_by_rows = contents.images_by_rows();
  if (contents.is_current()) study.listed_at = now;
  study.watch.on_counted(contents.count(total_of(study.watch.rows()).value_or(0)),
                         contents.is_current(), *study.asked_at, now, policy_.poll);
}

}  // namespace vigie::imaging
