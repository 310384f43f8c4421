#include "nodes/pacs/tracker/tracker.hpp"

#include <algorithm>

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
  auto accessions = std::exchange(accessions_, {});
  auto priors = std::exchange(priors_, {});
  for (auto& entry : accessions) entry.second.is_hurried = entry.second.is_awaited = false;
  for (std::size_t hospital = 0; hospital < worklists_.size(); ++hospital) {
    for (const WantedExam& exam : worklists_[hospital].exams) {
      Demand demand{true, exam.is_open, exam.is_open && exam.is_hurried, exam.modality};
      if (exam.is_open && exam.linked.empty()) demand.unlinked = {exam.id};
      for (const std::string& uid : exam.studies) {
        if (is_uid(uid)) by_uid_[{hospital, uid}].add(demand);
      }
      for (const std::string& number : exam.accessions) {
        if (!number.empty()) by_accession_[{hospital, number}].add(demand);
        if (!exam.is_open || !is_searchable(number)) continue;
        Accession& accession = accessions_.try_emplace(number, accessions[number]).first->second;
        accession.is_awaited |= exam.linked.empty();
        accession.is_hurried |= exam.is_hurried && exam.linked.empty();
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
    const Demand before = std::exchange(study.demand, demand_for(key, study.accession));
    // A note lets the room link a study that has an exam to a further order.
    if (!std::ranges::includes(before.unlinked, study.demand.unlinked))
      study.noted_identity.clear();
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

/// 0 also while nothing contradicts the room's "quiet", as after a restart or a failed search.
Millis Tracker::time_to_quiet(const StudyKey& key, const Followed& study) const {
  const bool is_settled = study.record.state == StudyState::quiet && study.record.images > 0 &&
                          (!study.watch.has_count() || images_of(study) == study.record.images);
  return is_settled ? 0_ms : study.watch.time_to_quiet(quiet_time(key, study));
}

/// Keeps the figure that an older gateway has reported for the same contents. Another one would
/// announce late images after an upgrade, and two gateways would keep correcting each other.
std::uint32_t Tracker::images_of(const Followed& study) {
  const std::uint32_t recorded = study.record.images;
  const bool is_older_count =
      recorded > 0 && recorded == study.images_by_rows && recorded != study.noted.images;
  const bool would_complete_wrongly =
      study.watch.images() == 0 && study.record.state != StudyState::quiet;
  return is_older_count && !would_complete_wrongly ? recorded : study.watch.images();
}

void Tracker::discover(const std::vector<StudyRow>& rows) {
  for (const StudyRow& row : rows) {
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
    const bool is_unchanged =
        (row.instances || study.demand.is_open) && std::ranges::count(study.watch.rows(), row) > 0;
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
  if (state == StudyState::gone) {
    const bool is_recorded =
        record.state == StudyState::growing || record.state == StudyState::quiet;
    if (!is_recorded || record.is_finished) return std::nullopt;
    return StudyNote{
        key.first, {}, {.establishment = {}, .study = key.second, .state = StudyState::gone}};
  }
  // A second patient is reported before the series are counted, which a PACS may then refuse.
  // So is a new study that cannot be counted, so that the room knows what its exam waits for.
  const bool is_counted = state != StudyState::none;
  const bool cannot_wait = rows.size() > 1 || (study.failures && record.state == StudyState::none);
  if (!is_counted && (!cannot_wait || study.watch.is_missing())) return std::nullopt;
  const auto may_report = [&](const StudyRow& row) { return is_reportable(key.first, row); };
  if (std::ranges::none_of(rows, may_report)) return std::nullopt;
  StudyNote note = describe_study(key.first, rows);
  NoteStudy& command = note.command;
  command.state = is_counted ? state : StudyState::growing;
  command.images = is_counted ? images_of(study) : record.images;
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
    return command.state != study.noted.state;
  return command.state != record.state && record.state != StudyState::quiet;
}

void Tracker::on_answer(const StudyNote& note, Errc code, LogIndex index, BootTime now) {
  const NoteStudy& command = note.command;
  if (command.state == StudyState::prior) {
    const auto search = priors_.find(command.exam);
    if (code == Errc::ok || search == priors_.end()) return;
    search->second.noted.erase(command.study);
    // The order's identity may be corrected later, so even a declined prior is offered again.
    if (is_declined_prior(command, code))
      search->second.refused_until[command.study] = now + policy_.sweep * 5;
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
  study.noted.state = command.state;
  if (command.images == study.watch.images()) study.noted.images = command.images;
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

void Tracker::note_priors(ExamId id, const std::vector<StudyRow>& rows, BootTime now) {
  const auto search = priors_.find(id);
  if (search == priors_.end()) return;
  for (std::size_t hospital = 0; hospital < worklists_.size(); ++hospital) {
    const auto& exams = worklists_[hospital].exams;
    const auto exam = std::ranges::find(exams, id, &WantedExam::id);
    const StudyRow* row = exam == exams.end() ? nullptr : linked_row(hospital, *exam);
    if (!row || row->uid != search->second.study) continue;
    for (StudyNote& note : priors_of(policy_, hospital, *exam, *row, rows)) {
      if (now < search->second.refused_until[note.command.study]) continue;
      if (search->second.noted.insert(note.command.study).second) notes_.push_back(std::move(note));
    }
  }
}

}  // namespace vigie::imaging
