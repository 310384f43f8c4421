// Which exam a study belongs to, within its hospital (T33):
//
//   the exam's accession number or UID, and its patient    linked
//   the same, with another date or modality or no hospital offered: task study_offered
//   such a number, but not surely its patient alone        doubt: task study_identity
//   no such number, but possibly a waiting exam's patient  offered: task study_offered
//   none of these                                          unrequested: an alert after two minutes
#include <algorithm>
#include <utility>

#include "actors/core/room/rules/imaging.hpp"
#include "messages/types/node/sealed_marks.hpp"

namespace vigie::room {
namespace {

using Status = UnmatchedStatus;

/// An exam also goes by the numbers of its studies. That must not bring it a study which was ruled
/// out for another exam with that number.
void drop_borrowers(const State& state, const Study& study, std::vector<ExamId>& numbered) {
  const auto has_rejected_it = [&](ExamId id) {
    return std::ranges::contains(state.exams().find(id)->imaging.rejected, study.uid);
  };
  if (std::ranges::none_of(numbered, has_rejected_it)) return;
  std::erase_if(numbered, [&](ExamId id) {
    const Exam& exam = *state.exams().find(id);
    return !names_study(exam, study.uid) &&
           !std::ranges::contains(exam.request.accessions, study.accession);
  });
}

/// The exams that have the study's number, or for which it is in doubt already. A hospital may use
/// a number again, so those without a report come first.
std::vector<const Exam*> numbered_exams(const State& state, const Unmatched& record) {
  std::vector<ExamId> ids =
      state.exams_numbered(record.hospital, record.study.accession, record.study.uid);
  if (levels::shares_studies(state.scalars().level)) drop_borrowers(state, record.study, ids);
  const bool is_listed = std::ranges::contains(ids, record.exam);
  if (record.status == Status::doubt && !is_listed) ids.push_back(record.exam);
  std::vector<const Exam*> exams;
  for (const ExamId id : ids) {
    const Exam* exam = state.exams().find(id);
    if (!exam || !may_get(*exam, record)) continue;
    const bool is_elsewhere =
        lacks_hospital(state, record.study.sealed) && id != record.exam &&
        match_of(state, exam->request.sealed, record.study.sealed, true) == identity::Match::other;
    if (!is_elsewhere) exams.push_back(exam);
  }
  std::stable_partition(exams.begin(), exams.end(),
                        [](const Exam* exam) { return is_open(*exam); });
  return exams;
}

/// Any match needs a common number or birth date. This test spares most pairs the parsing.
bool may_match(std::string_view exam_payload, std::string_view sealed) {
  const auto has_text = [&](std::string_view text) {
    return !text.empty() && exam_payload.contains(text);
  };
  const std::string_view born = birth_date_part(sealed);
  return has_text(identity::without_leading_zeros(patient_number_in(sealed))) ||
         has_text(born.substr(std::min(born.size(), birth_date_mark.size())));
}

/// For a study without the exam's number. An offer stays when a person completes the images.
identity::Match match_for_offer(const State& state, const Exam& exam, const Unmatched& record) {
  using enum identity::Match;
  const Study& study = record.study;
  const bool is_offered = record.status == Status::offered && record.exam == exam.id;
  const bool waits = stage_of(exam) < ExamState::ready && !has(exam.flags, ExamFlag::announced);
  if (!is_offered && !waits) return other;
  identity::Match match =
      study.patient && study.patient == exam.request.patient_key ? possibly : other;
  if (levels::compares_identities(state.scalars().level) &&
      may_match(exam.request.sealed, study.sealed))
    match = std::max(match, match_of(state, exam.request.sealed, study.sealed));
  if (match == other || !may_get(exam, record)) return other;
  return is_offered || misfit_of(state, exam, study).empty() ? match : other;
}

/// The best match; among equals, the exam that has the offer, else the first.
ExamId exam_to_offer(const State& state, const Unmatched& record) {
  std::vector<ExamId> ids;
  if (record.study.patient) ids = state.exams_of(record.study.patient);
  if (levels::compares_identities(state.scalars().level)) {
    state.briefs().each([&](const ExamBrief& brief) {
      const bool may_wait = brief.is_open && brief.state != ExamState::ready;
      if (brief.hospital == record.hospital && (may_wait || brief.id == record.exam))
        ids.push_back(brief.id);
    });
  }
  ExamId chosen;
  std::pair best{identity::Match::other, true};
  for (const ExamId id : ids) {
    const std::pair rank{match_for_offer(state, *state.exams().find(id), record),
                         record.status == Status::offered && record.exam == id};
    if (rank > best) best = rank, chosen = id;
  }
  return chosen;
}

/// @param same_patient The first of `numbered` whose patient is the study's; 0: none.
std::pair<Status, ExamId> status_of(const State& state, const Unmatched& record,
                                    const std::vector<const Exam*>& numbered, ExamId same_patient) {
  const bool is_wanted_again = levels::checks_study_fit(state.scalars().level) && same_patient &&
                               stage_of(*state.exams().find(same_patient)) < ExamState::ready;
  if (record.status == Status::closed && !is_wanted_again) return {Status::closed, record.exam};
  if (same_patient) return {Status::offered, same_patient};
  if (record.dismissed_by) return {Status::dismissed, {}};
  const auto is_current = [&](const Exam* exam) { return exam->id == record.exam; };
  if (std::ranges::any_of(numbered, is_current)) return {Status::doubt, record.exam};
  if (!numbered.empty()) return {Status::doubt, numbered.front()->id};
  const ExamId offer = exam_to_offer(state, record);
  return {offer ? Status::offered : Status::unrequested, offer};
}

/// A follow-up order may reuse the accession number of a study that has been reported.
bool was_read_before(const State& state, const Exam& exam, const std::string& uid,
                     const std::vector<ExamId>& linked) {
  if (!levels::checks_study_fit(state.scalars().level) || names_study(exam, uid)) return false;
  return std::ranges::any_of(linked, [&](ExamId id) {
    const FedTime signed_at = state.exams().find(id)->signed_at;
    return signed_at && signed_at <= exam.received_at;
  });
}

void update_study_tasks(Context& ctx, EstablishmentId hospital, ExamId id) {
  const Exam* exam = ctx.state.exams().find(id);
  if (!exam) return;
  const std::vector<Bits128> keys = ctx.state.unmatched_of(hospital);
  for (const auto& [status, task] : {std::pair{Status::doubt, TaskKind::study_identity},
                                     std::pair{Status::offered, TaskKind::study_offered}}) {
    bool is_needed = false;
    for (const Bits128& key : keys) {
      const Unmatched& record = *ctx.state.unmatched().find(key);
      is_needed = is_needed || (record.exam == id && record.status == status);
    }
    is_needed = is_needed && !is_ended_unread(exam->state);
    if (is_needed == has_task(*exam, task)) continue;
    Exam& changed = ctx.state.edit_exam(id);
    is_needed ? open_task(ctx, changed, task, ctx.rules().task) : close_task(ctx, changed, task);
  }
}

void announce_studies(Context& ctx, EventKind kind, EstablishmentId hospital) {
  const Establishment* found = ctx.directory().establishment(hospital);
  announce(ctx, kind, found ? found->name : std::string()).hospital = hospital;
}

/// The exam was cancelled or refused. Its images may be those of an order that replaces it.
void release_studies(Context& ctx, Exam& exam) {
  std::vector<Study> studies = std::exchange(exam.imaging.studies, {});
  ctx.state.reindex(exam);
  for (Study& study : studies) {
    if (study.state == StudyState::gone) continue;
    study.linked_by = {};
    Unmatched record = record_of(exam, std::move(study));
    record.is_alerted = true;
    (void)place_study(ctx, std::move(record));
  }
}

/// The hospital can move an order to another patient. The modality can change too.
void check_links(Context& ctx, ExamId id) {
  const Exam& exam = *ctx.state.exams().find(id);
  for (Prior& prior : ctx.state.edit_exam(id).imaging.priors) {
    if (prior.doubt.empty() ||
        match_of_prior(ctx.state, exam, prior.doubt) != identity::Match::same)
      continue;
    const bool is_listed =
        lists_patient_number(exam.request.sealed, patient_number_in(prior.doubt));
    prior.patient_number = patient_number_in(is_listed ? prior.doubt : exam.request.sealed);
    prior.doubt.clear();
  }
  const auto is_foreign_prior = [&](const Prior& prior) {
    return prior.doubt.empty()
               ? !lists_patient_number(exam.request.sealed, prior.patient_number)
               : match_of_prior(ctx.state, exam, prior.doubt) == identity::Match::other;
  };
  std::erase_if(ctx.state.edit_exam(id).imaging.priors, is_foreign_prior);
  for (const std::string& uid : exam.imaging.rejected) {  // the order may name it again
    std::erase(ctx.state.edit_exam(id).request.studies, uid);
  }
  std::vector<std::pair<std::string, Status>> wrong;
  for (const Study& study : exam.imaging.studies) {
    if (!study.linked_by && !keeps_patient_of(ctx.state, exam, study)) {
      wrong.emplace_back(study.uid, Status::doubt);
    } else if (must_fit(ctx, exam, study) &&
               !is_fitting_modality(exam.request.modality, study.modality)) {
      wrong.emplace_back(study.uid, Status::offered);
    }
  }
  for (const auto& [uid, status] : wrong) {
    const char* why = status == Status::doubt ? "identity" : "misfit";
    Unmatched record = record_of(exam, take_study_off(ctx, ctx.state.edit_exam(id), uid, why));
    if (record.study.state == StudyState::gone) continue;
    record.status = status;
    record.exam = id;
    (void)place_study(ctx, std::move(record));
  }
}

void match_waiting(Context& ctx, const Exam& exam) {
  const std::vector<Bits128> keys = ctx.state.unmatched_of(exam.request.establishment);
  for (const Bits128& key : keys) {
    const Unmatched* record = ctx.state.unmatched().find(key);
    if (!record || record->status == Status::result) continue;
    const Study& study = record->study;
    const bool is_concerned = record->exam == exam.id ||
                              has_number(exam, study.accession, study.uid) ||
                              (study.patient && study.patient == exam.request.patient_key) ||
                              match_for_offer(ctx.state, exam, *record) != identity::Match::other;
    if (!is_concerned || is_shared(*record)) continue;
    ctx.state.reindex(exam);
    (void)place_study(ctx, *record);
  }
}

}  // namespace

bool may_get(const Exam& exam, const Unmatched& record) {
  const std::vector<std::string>& rejected = exam.imaging.rejected;
  return exam.request.establishment == record.hospital && !exam.parent &&
         !is_ended_unread(exam.state) && !linked_study(exam, record.study.uid) &&
         !std::ranges::contains(rejected, record.study.uid);
}

Unmatched record_of(const Exam& exam, Study study) {
  const EstablishmentId hospital = exam.request.establishment;
  const Bits128 key = study_key(hospital, study.uid);
  return {key, hospital, Status::unrequested, std::move(study)};
}

Placement placement_of(const State& state, const Unmatched& record) {
  const Study& study = record.study;
  std::vector<ExamId> linked = exams_linked_to(state, record.hospital, study.uid);
  const std::vector<const Exam*> numbered = numbered_exams(state, record);
  ExamId same_patient;
  for (const Exam* exam : numbered) {
    const identity::Match match = match_of(state, exam->request.sealed, study.sealed,
                                           has_number(*exam, study.accession, study.uid));
    if (!study.second.empty() || match != identity::Match::same) continue;
    if (!same_patient) same_patient = exam->id;
    if (lacks_hospital(state, study.sealed)) continue;
    const bool has_its_exam = !linked.empty() || record.status == Status::closed;
    const bool is_full = exam->imaging.studies.size() >= limits::studies_count;
    if (record.dismissed_by || is_full || (has_its_exam && !is_open(*exam))) continue;
    if (misfit_of(state, *exam, study).empty() && !was_read_before(state, *exam, study.uid, linked))
      linked.push_back(exam->id);
  }
  if (!linked.empty()) return {std::move(linked)};
  const auto [status, exam] = status_of(state, record, numbered, same_patient);
  return {{}, status, exam};
}

ExamId place_study(Context& ctx, Unmatched record) {
  const auto [linked, status, exam] = placement_of(ctx.state, record);
  for (const ExamId id : linked) {
    if (linked_study(*ctx.state.exams().find(id), record.study.uid)) continue;
    share_results(ctx, *ctx.state.exams().find(id), record.study.uid);
    store_study(ctx, ctx.state.edit_exam(id), record.study);
  }
  if (!linked.empty()) {
    drop_unmatched(ctx, record.key);
    return linked.front();
  }
  if (status != record.status || !record.since) record.since = ctx.at;
  record.status = status;
  record.exam = exam;
  if (status == Status::unrequested && lacks_hospital(ctx.state, record.study.sealed))
    record.is_alerted = true;
  if (status != Status::closed) store_unmatched(ctx, std::move(record));
  return {};
}

void store_unmatched(Context& ctx, Unmatched record) {
  const Unmatched* before = ctx.state.unmatched().find(record.key);
  if (before && *before == record) return;
  const ExamId was_for = before ? before->exam : ExamId{}, is_for = record.exam;
  const bool is_news = !before || before->status != record.status || was_for != is_for ||
                       before->study.state != record.study.state;
  const EstablishmentId hospital = record.hospital;
  ctx.state.put_unmatched(std::move(record));
  if (!is_news) return;
  announce_studies(ctx, EventKind::studies_changed, hospital);
  update_study_tasks(ctx, hospital, was_for);
  update_study_tasks(ctx, hospital, is_for);
}

void drop_unmatched(Context& ctx, Bits128 key) {
  const Unmatched* record = ctx.state.unmatched().find(key);
  if (!record) return;
  const EstablishmentId hospital = record->hospital;
  const ExamId was_for = record->exam;
  const bool was_listed = record->status != Status::closed;
  ctx.state.erase_unmatched(key);
  if (!was_listed) return;
  announce_studies(ctx, EventKind::studies_changed, hospital);
  update_study_tasks(ctx, hospital, was_for);
}

std::size_t count_unmatched(const State& state, EstablishmentId hospital, UnmatchedStatus status) {
  const auto has_status = [&](const Bits128& key) {
    return state.unmatched().find(key)->status == status;
  };
  return static_cast<std::size_t>(std::ranges::count_if(state.unmatched_of(hospital), has_status));
}

void reject_study(Exam& exam, const std::string& uid) {
  std::vector<std::string>& rejected = exam.imaging.rejected;
  std::erase(rejected, uid);
  if (rejected.size() == limits::rejected_studies_count) rejected.erase(rejected.begin());
  rejected.push_back(uid);
  std::erase(exam.request.studies, uid);
}

bool reject_candidates(Context& ctx, Exam& exam, TaskKind kind, std::string_view only) {
  bool has_any = false;
  const Status status = kind == TaskKind::study_identity ? Status::doubt : Status::offered;
  for (const Bits128& key : ctx.state.unmatched_of(exam.request.establishment)) {
    const Unmatched* record = ctx.state.unmatched().find(key);
    if (!record || record->exam != exam.id || record->status != status) continue;
    if (!only.empty() && record->study.uid != only) continue;
    has_any = true;
    reject_study(exam, record->study.uid);
    is_shared(*record) ? drop_unmatched(ctx, key) : void(place_study(ctx, *record));
  }
  return has_any;
}

void match_changed_exams(Context& ctx) {
  const std::vector<ExamId>& changed = ctx.state.exams().edited();
  // Several orders of one message can share a study, so all must be in the index first.
  for (const ExamId id : changed) {
    const Exam* exam = ctx.state.unmatched().size() > 0 ? ctx.state.exams().find(id) : nullptr;
    if (exam) ctx.state.reindex(*exam);
  }
  for (std::size_t i = 0; i < changed.size(); ++i) {  // a match may add to the list
    const Exam* exam = ctx.state.exams().find(changed[i]);
    if (!exam || exam->parent) continue;
    if (exam->imaging != Imaging{}) {
      is_ended_unread(exam->state) ? release_studies(ctx, ctx.state.edit_exam(exam->id))
                                   : check_links(ctx, exam->id);
    }
    link_shared_studies(ctx, *exam);
    if (ctx.state.unmatched().size() > 0) match_waiting(ctx, *exam);
    match_results(ctx, *exam);  // last: a result may name its exam only through a study
  }
  offer_shared_studies(ctx);
}

void remember_closed_studies(Context& ctx, const Exam& exam) {
  for (const Study& study : exam.imaging.studies) {
    if (ctx.state.unmatched().size() >= limits::unmatched_total_count) return;
    Unmatched record = record_of(exam, {});
    record.key = study_key(record.hospital, study.uid);
    record.status = Status::closed;
    record.study.uid = study.uid;
    record.study.state = study.state;
    record.study.images = study.images;
    record.study.changed = ctx.index;
    record.exam = exam.id;
    record.since = ctx.at;
    ctx.state.put_unmatched(std::move(record));
  }
}

void fire_unmatched(Context& ctx) {
  const auto& due = ctx.state.unmatched_due();
  for (std::size_t left = limits::deadlines_per_entry; left > 0; --left) {
    if (due.empty() || due.begin()->first > ctx.at) return;
    Unmatched record = *ctx.state.unmatched().find(due.begin()->second);
    if (!awaits_alert(record)) {
      drop_unmatched(ctx, record.key);
      continue;
    }
    record.is_alerted = true;
    ctx.state.put_unmatched(record);
    is_stray_result(record) ? list_stray_results(ctx, record.hospital)
                            : announce_studies(ctx, EventKind::images_unrequested, record.hospital);
  }
}

}  // namespace vigie::room
