#include "nodes/pacs/tracker/tracker.hpp"

#include <algorithm>
#include <functional>

#include "messages/types/base/limits.hpp"

namespace vigie::imaging {
namespace {

std::string identity_in(const NoteStudy& note) {
  return note.accession + '\n' + note.sealed + '\n' + note.second + '\n' + note.date.substr(0, 8) +
         std::string(name_of(note.modality));
}

}  // namespace

void Tracker::Demand::add(const Demand& other) {
  is_wanted = is_wanted || other.is_wanted;
  is_open = is_open || other.is_open;
  is_hurried = is_hurried || other.is_hurried;
  if (other.is_open || modality == Modality::unknown) modality = other.modality;
  unlinked.insert(other.unlinked.begin(), other.unlinked.end());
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
  by_patient_.clear();
  auto accessions = std::exchange(accessions_, {}), patients = std::exchange(patients_, {});
  auto priors = std::exchange(priors_, {});
  for (std::size_t hospital = 0; hospital < worklists_.size(); ++hospital) {
    for (WantedExam& exam : worklists_[hospital].exams) {
      Demand demand{true, exam.is_open, exam.is_open && exam.is_hurried, exam.modality};
      if (exam.is_open && exam.linked.empty()) demand.unlinked = {exam.id};
      demand.skips_older = !exam.accessions.empty() && !exam.is_overdue;
      const auto seek = [&](auto& numbers, auto& before, const std::string& value, bool waits) {
        if (search_pattern(value).empty()) return;
        const auto [at, is_new] = numbers.try_emplace(value, std::move(before[value]));
        Number& number = at->second;
        if (is_new) number.is_open = number.is_awaited = number.is_hurried = false;
        number.is_open |= exam.is_open;
        number.is_awaited |= waits;
        number.is_hurried |= waits && (exam.is_hurried || exam.accessions.empty());
      };
      for (const std::string& uid : exam.studies) {
        if (is_uid(uid)) by_uid_[{hospital, uid}].add(demand);
      }
      for (const std::string& number : exam.accessions) {
        if (!number.empty()) by_accession_[{hospital, number}].add(demand);
        seek(accessions_, accessions, number, !demand.unlinked.empty());
      }
      if (!exam.is_open) continue;
      for (const std::string& number : exam.patient_numbers) {
        if (exam.waits) by_patient_.emplace(StudyKey{hospital, number}, demand);
        seek(patients_, patients, number, exam.waits);
      }
      for (const std::string& uid : exam.linked) {  // the order may have no patient number
        if (!studies_.contains({hospital, uid})) continue;
        exam.patient_numbers.push_back(studies_.at({hospital, uid}).row.patient_number);
        seek(patients_, patients, exam.patient_numbers.back(), false);
      }
      if (!exam.linked.empty()) priors_.emplace(exam.id, std::move(priors[exam.id]));
    }
  }
}

void Tracker::refresh_studies(LogIndex as_of) {
  for (const auto& entry : by_uid_) studies_.try_emplace(entry.first);
  for (std::size_t hospital = 0; hospital < worklists_.size(); ++hospital) {
    for (const auto& [uid, record] : worklists_[hospital].records) {
      if ((!record.is_finished || !is_sweep_whole_) && is_uid(uid))
        studies_.try_emplace({hospital, uid});
    }
  }
  for (auto& [key, study] : studies_) {
    const Demand before = std::exchange(study.demand, demand_for(key, study.row));
    study.is_ignored = study.is_ignored && !is_reportable(key, study);
    study.is_prior = false;
    // A note lets the room link a study that has an exam to a further order.
    if (!std::ranges::includes(before.unlinked, study.demand.unlinked))
      study.noted_identity.clear();
    if (as_of < study.record_as_of) continue;  // older than the answer to this gateway's own note
    const auto& records = worklists_[key.first].records;
    const auto found = records.find(key.second);
    // The room keeps no study without a hospital that fits no exam, so it is rarely sent again.
    const bool is_dropped = found == records.end() && study.record.lacks_hospital;
    if (is_dropped && answered_at_ < study.noted_at + policy_.sweep * 5) continue;
    const Record record = found == records.end() ? Record{} : found->second;
    // A finished record has no identity any more, and a new order may need it.
    if (record.is_finished && !study.record.is_finished) study.noted_identity.clear();
    study.record = record;
  }
  for (std::size_t hospital = 0; hospital < worklists_.size(); ++hospital) {
    for (const WantedExam& exam : worklists_[hospital].exams) note_priors(hospital, exam);
  }
  std::erase_if(studies_, [&](const auto& entry) {
    const Followed& study = entry.second;
    const bool has_record =
        study.record.state != StudyState::none && (!study.record.is_finished || !is_sweep_whole_);
    const bool is_recent =
        worklists_[entry.first.first].is_enabled && study.row.date >= days_.first;
    return !study.is_running && !study.is_noting && !study.demand.is_wanted && !has_record &&
           !is_recent && !study.is_prior;
  });
}

Tracker::Demand Tracker::demand_for(const StudyKey& key, const StudyRow& row) const {
  Demand demand;
  if (const auto at = by_uid_.find(key); at != by_uid_.end()) demand.add(at->second);
  if (const auto at = by_accession_.find({key.first, row.accession}); at != by_accession_.end()) {
    demand.add(at->second);
  }
  const auto& records = worklists_[key.first].records;
  const bool has_exam = records.contains(key.second) && records.at(key.second).is_linked;
  const bool is_recent = row.date.empty() || (days_.first <= row.date && row.date <= days_.last);
  if (demand.is_wanted || has_exam || !is_recent) return demand;
  // On a new study, another accession number may be a typing error. An older one is probably a
  // prior.
  const bool is_prior =
      !row.accession.empty() && row.date + (row.time.empty() ? "2359" : row.time) < days_.hours_ago;
  for (auto [at, end] = by_patient_.equal_range({key.first, row.patient_number}); at != end; ++at) {
    if (is_prior && at->second.skips_older) continue;
    if (may_have_modality(row, at->second.modality)) demand.add(at->second);
  }
  return demand;
}

/// The room's record keeps the decision, so neither a later series nor a restart changes it.
Tracker::Origin Tracker::origin_of(const StudyKey& key, const Followed& study) const {
  const Record& record = study.record;
  if (record.is_present() && !record.lacks_hospital) return Origin::own;
  const auto& rows = study.watch.rows();  // two patients' series cannot be told apart
  if (rows.size() > 1 && hospitals_of(policy_, rows[0]) == std::vector{key.first})
    return Origin::own;
  const auto series = study.series.value_or(std::vector<SeriesRow>{});
  const auto named = hospitals_of(policy_, study.row, series);
  if (named == std::vector{key.first}) return Origin::own;
  const bool may_be_own = named.empty()
                              ? !has_other_issuer(policy_.hospitals[key.first], study.row, series)
                              : std::ranges::contains(named, key.first);
  return may_be_own || (record.is_linked && record.is_present()) ? Origin::unknown
                                                                 : Origin::foreign;
}

bool Tracker::is_reportable(std::size_t hospital, const StudyRow& row, bool is_own) const {
  if (!worklists_[hospital].is_enabled) return false;
  if (worklists_[hospital].records.contains(row.uid)) return true;
  if (demand_for({hospital, row.uid}, row).is_wanted) return true;
  const HospitalPolicy& policy = policy_.hospitals[hospital];
  return is_own && policy.reports_unrequested && row.date >= days_.first &&
         row.date <= days_.last &&
         row.date + (row.time.empty() ? "2359" : row.time) >= policy.unrequested_from;
}

bool Tracker::is_reportable(const StudyKey& key, const Followed& study) const {
  const Origin origin = origin_of(key, study);
  if (origin == Origin::foreign) return study.record.is_present();
  return std::ranges::any_of(study.watch.rows(), [&](const StudyRow& row) {
    return is_reportable(key.first, row, origin == Origin::own);
  });
}

Millis Tracker::quiet_time(const StudyKey& key, const Followed& study) const {
  const HospitalPolicy& policy = policy_.hospitals[key.first];
  return study.demand.is_hurried ? policy.quiet_short : policy.quiet;
}

/// 0 also while nothing contradicts the room's "quiet", as after a restart or a failed search.
Millis Tracker::time_to_quiet(const StudyKey& key, const Followed& study) const {
  const bool is_settled = study.record.state == StudyState::quiet && study.record.images > 0 &&
                          (!study.watch.has_count() || study.watch.images() == study.record.images);
  return is_settled ? 0_ms : study.watch.time_to_quiet(quiet_time(key, study));
}

/// Each hospital that wants the study follows it. If none does and its row names none, any one
/// hospital lists its series. @param checks_again A row without a count may hide new images.
void Tracker::discover(const StudyRow& row, bool checks_again) {
  auto named = hospitals_of(policy_, row);
  bool is_followed = false;
  for (std::size_t hospital = 0; hospital < worklists_.size(); ++hospital) {
    const auto at = studies_.find({hospital, row.uid});
    if (at == studies_.end()) continue;
    is_followed = true;
    if (at->second.series) named = hospitals_of(policy_, row, *at->second.series);
  }
  for (std::size_t hospital = 0; hospital < worklists_.size(); ++hospital) {
    const StudyKey key{hospital, row.uid};
    const bool is_new = !studies_.contains(key);
    const bool may_be_own = named.size() == 1 ? named[0] == hospital : !is_followed;
    if (is_new && !is_reportable(hospital, row, may_be_own)) continue;
    is_followed = true;
    Followed& study = studies_[key];
    const auto& records = worklists_[hospital].records;
    if (is_new && records.contains(row.uid)) study.record = records.at(row.uid);
    if (study.watch.rows().size() < 2) study.row = row;
    study.is_unnamed = named.empty();
    study.demand = demand_for(key, study.row);
    const bool is_unchanged = (row.instances || study.demand.is_open || !checks_again) &&
                              std::ranges::contains(study.watch.rows(), row);
    if (!is_unchanged && !study.is_running && !study.watch.needs_count()) study.asked_at.reset();
  }
}

void Tracker::report(const StudyKey& key, BootTime now) {
  Followed& study = studies_.at(key);
  auto note = study.is_noting || now < study.refused_until ? std::nullopt : news_of(key, study);
  if (!note) return;
  note->command.seen = study.seen;
  study.is_noting = true;
  notes_.push_back(std::move(*note));
}

/// What the room does not know yet about the study.
std::optional<StudyNote> Tracker::news_of(const StudyKey& key, const Followed& study) const {
  const Record& record = study.record;
  const std::vector<StudyRow>& rows = study.watch.rows();
  const StudyState state = study.watch.state(quiet_time(key, study));
  const Origin origin = origin_of(key, study);
  if (origin == Origin::foreign && !study.series && state != StudyState::gone) return std::nullopt;
  // `gone` also withdraws an offer when a later series names another hospital.
  if (state == StudyState::gone || origin == Origin::foreign) {
    if (!record.is_present() || record.is_finished) return std::nullopt;
    return StudyNote{
        key.first, {}, {.establishment = {}, .study = key.second, .state = StudyState::gone}};
  }
  // A second patient is reported before the series are counted, which a PACS may then refuse.
  // So is a new study that cannot be counted, so that the room knows what its exam waits for.
  const bool is_counted = state != StudyState::none;
  const bool cannot_wait = rows.size() > 1 || (study.failures && record.state == StudyState::none);
  if (!is_counted && (!cannot_wait || study.watch.is_missing())) return std::nullopt;
  if (!is_reportable(key, study)) return std::nullopt;
  // A dose report often lacks the hospital that the images will name.
  const bool is_early = is_counted && study.watch.images() == 0 && !record.is_present();
  if (origin == Origin::unknown && is_early) return std::nullopt;
  StudyNote note = describe_study(key.first, rows, origin == Origin::unknown);
  NoteStudy& command = note.command;
  command.state = is_counted ? state : StudyState::growing;
  command.images = is_counted ? study.watch.images() : record.images;
  const Modality modality = study.contents.modality(study.demand.modality);
  if (modality != Modality::unknown) command.modality = modality;
  return is_news(command, study) ? std::optional(std::move(note)) : std::nullopt;
}

bool Tracker::is_news(const NoteStudy& command, const Followed& study) {
  const Record& record = study.record;
  const bool is_new_identity = identity_in(command) != study.noted_identity;
  if (record.is_finished) {
    return command.images > record.images || (study.demand.is_wanted && is_new_identity);
  }
  if (is_new_identity || command.images != record.images) return true;
  // The room lists a quiet study without images as growing.
  if (command.images == 0 && record.state == StudyState::growing)
    return command.state != study.noted_state;
  return command.state != record.state && record.state != StudyState::quiet;
}

void Tracker::on_answer(const StudyNote& note, Errc code, LogIndex index, BootTime now) {
  const NoteStudy& command = note.command;
  if (command.state == StudyState::prior) {
    // The order's identity may be corrected later, so even a declined prior is offered again.
    const Millis pause = (is_declined_prior(command, code) ? policy_.sweep : policy_.poll) * 5;
    if (code != Errc::ok) priors_[command.exam][command.study] = now + pause;
    return;
  }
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
  study.noted_state = command.state;
  study.record.images = command.images;
  study.record.lacks_hospital = command.sealed.ends_with(unknown_hospital_line);
  study.noted_at = now;
  study.record_as_of = index;
  study.noted_identity = identity_in(command);
}

/// Sends the newest studies that precede the exam's own. The room decides whose they are.
void Tracker::note_priors(std::size_t hospital, const WantedExam& exam) {
  std::string current;
  for (const std::string& uid : exam.linked) {
    const auto at = studies_.find({hospital, uid});
    if (at != studies_.end()) current = std::max(current, timestamp_of(at->second.row));
  }
  std::map<std::string, const StudyRow*, std::greater<>> older;
  for (const std::string& number : exam.patient_numbers) {
    if (!exam.is_open || current.empty() || !patients_.contains(number)) continue;
    for (const auto& rows : patients_.at(number).rows) {
      for (const StudyRow& row : rows) {
        const std::string at = timestamp_of(row);
        const bool is_own = std::ranges::count(exam.studies, row.uid) ||
                            std::ranges::count(exam.accessions, row.accession);
        if (!is_own && !at.empty() && at < current) older[at + ' ' + row.uid] = &row;
      }
    }
  }
  std::size_t kept = 0, refused = 0;
  for (const auto& [order, row] : older) {
    if (std::max(kept, refused) == limits::priors_count) return;
    const auto named = hospitals_of(policy_, *row);
    std::optional origin = named == std::vector{hospital} ? Origin::own : Origin::foreign;
    if (named.size() != 1) {
      Followed& study = studies_[{hospital, row->uid}];
      study.is_prior = true;
      origin = study.series ? std::optional(origin_of({hospital, row->uid}, study)) : std::nullopt;
    }
    const bool is_unknown = origin == Origin::unknown;
    if (origin == Origin::foreign) continue;
    auto& retry_at = priors_[exam.id].try_emplace(row->uid, BootTime{}).first->second;
    ++(retry_at > answered_at_ ? refused : kept);
    if (!origin || !retry_at || retry_at > answered_at_ ||
        std::ranges::count(exam.priors, row->uid))
      continue;
    retry_at.reset();
    NoteStudy& command = notes_.emplace_back(describe_study(hospital, {*row}, is_unknown)).command;
    command.state = StudyState::prior;
    command.exam = exam.id;
  }
}

}  // namespace vigie::imaging
