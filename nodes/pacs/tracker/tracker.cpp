#include "nodes/pacs/tracker/tracker.hpp"

#include <algorithm>

namespace vigie::imaging {
namespace {

std::string identity_in(const NoteStudy& note) {
  return note.accession + '\n' + note.sealed + '\n' + note.second;
}

}  // namespace

void Tracker::Demand::add(const Demand& other) {
  is_wanted = is_wanted || other.is_wanted;
  is_open = is_open || other.is_open;
  is_hurried = is_hurried || other.is_hurried;
}

void Tracker::set_worklists(std::vector<Worklist> worklists, LogIndex as_of, Days days) {
  VIGIE_ASSERT(worklists.size() == policy_.hospitals.size());
  worklists_ = std::move(worklists);
  days_ = std::move(days);
  seen_ = as_of;
  index_demands();
  refresh_studies(as_of);
}

void Tracker::index_demands() {
  by_uid_.clear();
  by_accession_.clear();
  auto accessions = std::exchange(accessions_, {});
  auto priors = std::exchange(priors_, {});
  for (auto& entry : accessions) entry.second.is_hurried = false;
  for (std::size_t hospital = 0; hospital < worklists_.size(); ++hospital) {
    for (const WantedExam& exam : worklists_[hospital].exams) {
      const Demand demand{true, exam.is_open, exam.is_hurried};
      for (const std::string& uid : exam.studies) {
        if (is_uid(uid)) by_uid_[{hospital, uid}].add(demand);
      }
      for (const std::string& number : exam.accessions) {
        if (!number.empty()) by_accession_[{hospital, number}].add(demand);
        if (!exam.is_open || !is_searchable(number)) continue;
        Accession& accession = accessions_.try_emplace(number, accessions[number]).first->second;
        accession.is_hurried = accession.is_hurried || (exam.is_hurried && exam.linked.empty());
      }
      if (exam.is_open && !exam.linked.empty()) priors_.emplace(exam.id, priors[exam.id]);
    }
  }
}

void Tracker::refresh_studies(LogIndex as_of) {
  for (const auto& entry : by_uid_) studies_.try_emplace(entry.first);
  for (std::size_t hospital = 0; hospital < worklists_.size(); ++hospital) {
    for (const auto& [uid, record] : worklists_[hospital].records) {
      if (!record.is_finished && is_uid(uid)) studies_.try_emplace({hospital, uid});
    }
  }
  for (auto& [key, study] : studies_) {
    study.demand = demand_for(key, study.accession);
    if (as_of < study.record_as_of) continue;  // older than the answer to this gateway's own note
    const auto& records = worklists_[key.first].records;
    const auto found = records.find(key.second);
    const Record record = found == records.end() ? Record{} : found->second;
    // A finished record has no identity any more, and a new order may need it.
    if (record.is_finished && !study.record.is_finished) study.noted_identity.clear();
    study.record = record;
  }
  std::erase_if(studies_, [&](const auto& entry) {
    const Followed& study = entry.second;
    const bool has_record = study.record.state != StudyState::none && !study.record.is_finished;
    const bool is_recent = worklists_[entry.first.first].is_enabled && study.date >= days_.first;
    return !study.is_running && !study.is_noting && !study.demand.is_wanted && !has_record &&
           !is_recent;
  });
}

Tracker::Demand Tracker::demand_for(const StudyKey& key, const std::string& accession) const {
  Demand demand;
  if (const auto at = by_uid_.find(key); at != by_uid_.end()) demand.add(at->second);
  if (const auto at = by_accession_.find({key.first, accession}); at != by_accession_.end()) {
    demand.add(at->second);
  }
  return demand;
}

bool Tracker::is_reportable(std::size_t hospital, const StudyRow& row) const {
  if (!worklists_[hospital].is_enabled) return false;
  if (worklists_[hospital].records.contains(row.uid)) return true;
  if (demand_for({hospital, row.uid}, row.accession).is_wanted) return true;
  const HospitalPolicy& policy = policy_.hospitals[hospital];
  return policy.reports_unrequested && row.date >= days_.first && row.date <= days_.last &&
         row.date + (row.time.empty() ? "2359" : row.time) >= policy.unrequested_from;
}

Millis Tracker::quiet_time(const StudyKey& key, const Followed& study) const {
  const HospitalPolicy& policy = policy_.hospitals[key.first];
  return study.demand.is_hurried ? policy.quiet_short : policy.quiet;
}

Result<void> Tracker::on_page(std::uint64_t number, Page page, BootTime now) {
  Running& running = running_.at(number);
  running.is_sent = false;
  const Search::Progress progress = running.search.take(std::move(page));
  if (progress == Search::Progress::too_long) {
    on_failure(number);
    return Error{Errc::too_large, "a search has more than " + std::to_string(Search::pages_max) +
                                      " pages: the PACS may ignore its filter"};
  }
  if (progress == Search::Progress::complete) {
    release(running);
    if (number == probe_.search) probe_.has_passed = !running.search.studies().empty();
    complete(running, now);
    running_.erase(number);
  }
  return {};
}

void Tracker::on_failure(std::uint64_t number) {
  const Running& running = running_.at(number);
  release(running);
  for (const StudyKey& key : running.studies) studies_.at(key).watch.on_failure();
  running_.erase(number);
}

void Tracker::release(const Running& running) {
  for (const StudyKey& key : running.studies) studies_.at(key).is_running = false;
  if (running.search.kind() == SearchKind::dates) sweep_.is_running = false;
  if (const auto at = priors_.find(running.exam); at != priors_.end())
    at->second.is_running = false;
  if (running.search.kind() != SearchKind::accessions) return;
  for (const std::string& number : running.search.values()) {
    if (const auto at = accessions_.find(number); at != accessions_.end()) {
      at->second.is_running = false;
    }
  }
}

void Tracker::complete(const Running& running, BootTime now) {
  const Search& search = running.search;
  for (const StudyKey& key : running.studies) observe(key, running, now);
  if (search.kind() == SearchKind::patient) note_priors(running);
  if (search.kind() == SearchKind::accessions || search.kind() == SearchKind::dates) {
    discover(search.studies());
  }
  if (search.kind() != SearchKind::dates) return;
  unknown_senders_.clear();
  for (const StudyRow& row : search.studies()) {
    if (!hospital_of(policy_, row)) ++unknown_senders_[{row.issuer, row.institution}];
  }
}

void Tracker::discover(const std::vector<StudyRow>& rows) {
  for (const StudyRow& row : rows) {
    if (is_searchable(row.accession)) probe_.accession = row.accession;
    const auto hospital = hospital_of(policy_, row);
    if (!hospital || !is_reportable(*hospital, row)) continue;
    const StudyKey key{*hospital, row.uid};
    const auto [at, is_new] = studies_.try_emplace(key);
    Followed& study = at->second;
    const auto& records = worklists_[*hospital].records;
    if (is_new && records.contains(row.uid)) study.record = records.at(row.uid);
    study.accession = row.accession;
    study.date = row.date;
    study.demand = demand_for(key, row.accession);
    const bool is_unchanged = row.instances && std::ranges::count(study.watch.rows(), row) > 0;
    if (!is_unchanged && !study.is_running) study.asked_at.reset();
  }
}

void Tracker::observe(const StudyKey& key, const Running& running, BootTime now) {
  const Search& search = running.search;
  Followed& study = studies_.at(key);
  if (search.kind() == SearchKind::series) {
    const ImageCount count = count_images(search.series(), total_of(study.watch.rows()).value_or(0),
                                          policy_.hospitals[key.first].counts_captures);
    study.watch.on_counted(count, search.started(), now, policy_.poll);
  } else if (auto rows = rows_for(policy_, key.first, key.second, search.studies()); rows.empty()) {
    study.watch.on_missing();
  } else {
    // A note has one accession number. Of two patients' rows it must be the one that an exam has.
    const auto ordered = std::ranges::find_if(rows, [&](const StudyRow& row) {
      return hospital_of(policy_, row) == key.first &&
             by_accession_.contains({key.first, row.accession});
    });
    if (ordered != rows.end()) std::iter_swap(rows.begin(), ordered);
    study.accession = rows.front().accession;
    study.date = rows.front().date;
    study.watch.on_found(std::move(rows), search.started(), policy_.poll);
  }
  auto note = study.is_noting || now < study.refused_until ? std::nullopt : news_of(key, study);
  if (!note) return;
  note->command.seen = running.seen;
  study.is_noting = true;
  notes_.push_back(std::move(*note));
}

/// What the room does not know yet about the study.
std::optional<StudyNote> Tracker::news_of(const StudyKey& key, const Followed& study) const {
  const Record& record = study.record;
  const std::vector<StudyRow>& rows = study.watch.rows();
  const StudyState state = study.watch.state(quiet_time(key, study));
  if (state == StudyState::gone) {
    const bool is_recorded =
        record.state == StudyState::growing || record.state == StudyState::quiet;
    if (!is_recorded || record.is_finished) return std::nullopt;
    return StudyNote{key.first, {}, {.study = key.second, .state = StudyState::gone}};
  }
  // A second patient is reported before the series are counted, which a PACS may then refuse.
  const bool is_counted = state != StudyState::none;
  if (!is_counted && (rows.size() < 2 || study.watch.is_missing())) return std::nullopt;
  const auto may_report = [&](const StudyRow& row) { return is_reportable(key.first, row); };
  if (std::ranges::none_of(rows, may_report)) return std::nullopt;
  StudyNote note = describe_study(key.first, rows);
  NoteStudy& command = note.command;
  command.state = is_counted ? state : StudyState::growing;
  command.images = is_counted ? study.watch.images() : record.images;
  const bool is_new_identity = identity_in(command) != study.noted_identity;
  const bool is_news =
      record.is_finished
          ? command.images > record.images || (study.demand.is_wanted && is_new_identity)
          : is_new_identity || command.images != record.images ||
                (command.state != record.state && record.state != StudyState::quiet);
  return is_news ? std::optional(std::move(note)) : std::nullopt;
}

void Tracker::on_answer(const StudyNote& note, Errc code, LogIndex index, BootTime now) {
  const NoteStudy& command = note.command;
  if (command.state == StudyState::prior) return;
  Followed& study = studies_.at({note.hospital, command.study});
  study.is_noting = false;
  if (code != Errc::ok) {
    if (code != Errc::stale) study.refused_until = now + policy_.sweep;
    return;
  }
  seen_ = std::max(seen_, index);
  const bool stays_quiet = study.record.state == StudyState::quiet &&
                           command.state == StudyState::growing &&
                           command.images == study.record.images;
  if (!stays_quiet) study.record.state = command.state;
  study.record.images = command.images;
  study.record_as_of = index;
  study.noted_identity = identity_in(command);
}

/// The row of the exam's first linked study that has one patient.
const StudyRow* Tracker::linked_row(std::size_t hospital, const WantedExam& exam) const {
  for (const std::string& uid : exam.linked) {
    const auto at = studies_.find({hospital, uid});
    if (at != studies_.end() && at->second.watch.rows().size() == 1) {
      return &at->second.watch.rows().front();
    }
  }
  return nullptr;
}

void Tracker::note_priors(const Running& running) {
  const auto search = priors_.find(running.exam);
  if (search == priors_.end()) return;
  for (std::size_t hospital = 0; hospital < worklists_.size(); ++hospital) {
    const auto& exams = worklists_[hospital].exams;
    const auto exam = std::ranges::find(exams, running.exam, &WantedExam::id);
    const StudyRow* row = exam == exams.end() ? nullptr : linked_row(hospital, *exam);
    if (!row || row->uid != search->second.study) continue;
    search->second.is_done = true;
    for (StudyNote& note : priors_of(policy_, hospital, *exam, *row, running.search.studies())) {
      notes_.push_back(std::move(note));
    }
  }
}

}  // namespace vigie::imaging
