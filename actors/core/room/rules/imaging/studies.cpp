// A gateway reports a study or a prior, and a regulator decides on a study.
#include <algorithm>
#include <optional>
#include <tuple>
#include <utility>

#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/state/patient_keys.hpp"

namespace vigie::room {
namespace {

Answer answer_for(ExamId exam, bool is_duplicate) {
  Answer answer;
  answer.exam = exam;
  answer.duplicate = is_duplicate;
  return answer;
}

std::optional<Answer> why_not_noted(const Context& ctx, const NoteStudy& c) {
  if (!ctx.directory().establishment(c.establishment)) return refuse(Errc::unknown_establishment);
  if (!may_speak_for(ctx, c.establishment)) return refuse(Errc::unauthorised);
  if (c.study.empty()) return refuse(Errc::bad_value, Why::field_bad, {"study"});
  if (c.state == StudyState::none) return refuse(Errc::bad_value, Why::field_bad, {"state"});
  const bool is_date = c.date.size() <= 14 && c.date.find_first_not_of("0123456789") == c.date.npos;
  if (!is_date) return refuse(Errc::bad_value, Why::field_bad, {"date"});
  const bool is_long =
      std::max({c.study.size(), c.accession.size(), c.description.size()}) > limits::name_bytes ||
      std::max(c.sealed.size(), c.second.size()) > limits::identity_bytes;
  return is_long ? std::optional(refuse(Errc::too_large, Why::field_long, {"study"}))
                 : std::nullopt;
}

/// `known` as the command describes it. A restarted gateway does not know yet that a study is
/// quiet, so only another count makes a quiet study grow again.
Study updated(const Context& ctx, Study known, const NoteStudy& c) {
  known.uid = c.study;
  if (c.state == StudyState::gone) {
    known.state = StudyState::gone;
    known.images = 0;
    return known;
  }
  const bool stays_quiet = known.state == StudyState::quiet && known.images == c.images;
  // Unlike a localizer, a report in a study of its own announces no scan.
  const bool has_only_documents =
      levels::opens_stalled_task(ctx.level()) && c.modality == Modality::unknown;
  const bool is_quiet =
      (c.images > 0 || has_only_documents) && (c.state == StudyState::quiet || stays_quiet);
  known.state = is_quiet ? StudyState::quiet : StudyState::growing;
  if (c.images > known.images) known.images_at = ctx.at;
  known.images = c.images;
  known.accession = c.accession;
  known.sealed = c.sealed;
  known.second = c.second;
  known.patient = stored_patient_key(ctx.state, c.patient);
  known.modality = c.modality;
  known.date = c.date;
  known.description = c.description;
  return known;
}

/// True if the command may have been overtaken by the one that last changed `known`. A PACS adds
/// images far more often than it deletes them, so a step forward is accepted all the same.
bool is_outdated(const NoteStudy& c, const Study& known, const Study& newer) {
  if (c.seen >= known.changed || newer == known) return false;
  if (known.state == StudyState::gone || newer.state == StudyState::gone) return true;
  if (newer.second.empty() != known.second.empty()) return newer.second.empty();
  const bool turns_quiet = newer.images == known.images && newer.state != known.state;
  return newer.images <= known.images && !turns_quiet;
}

/// A regulator's link yields only to a second patient of whom they did not know.
bool puts_link_in_doubt(const State& state, const Exam& exam, const Study& known,
                        const Study& newer) {
  if (known.second.empty() && !newer.second.empty()) return true;
  return !known.linked_by && newer.sealed != known.sealed &&
         match_of(state, known.sealed, newer.sealed, true) != identity::Match::same &&
         match_of(state, exam.request.sealed, newer.sealed, true) != identity::Match::same;
}

/// A gateway names only one modality of a study that has several. An exam keeps the one that fitted
/// it, unless images were deleted.
Study copy_for(const Context& ctx, const Exam& exam, Study newer) {
  const Study& known = *linked_study(exam, newer.uid);
  newer.linked_by = known.linked_by;
  const bool still_has_it =
      known.modality != Modality::unknown && known.images > 0 && newer.images >= known.images;
  if (levels::checks_study_fit(ctx.level()) && still_has_it &&
      !is_fitting_modality(exam.request.modality, newer.modality))
    newer.modality = known.modality;
  return newer;
}

bool stops_fitting(const Context& ctx, const Exam& exam, const Study& known, const Study& newer) {
  if (!must_fit(ctx, exam, known) || newer.state == StudyState::gone) return false;
  return !is_fitting_modality(exam.request.modality, newer.modality) ||
         (is_fitting_date(ctx.state, exam, known.date) &&
          !is_fitting_date(ctx.state, exam, newer.date));
}

/// If the link comes off, `record` gets the status that says why.
void update_link(Context& ctx, Exam& exam, Unmatched& record) {
  const Study known = *linked_study(exam, record.study.uid);
  const Study newer = copy_for(ctx, exam, record.study);
  const bool is_in_doubt = puts_link_in_doubt(ctx.state, exam, known, newer);
  if (!is_in_doubt && !stops_fitting(ctx, exam, known, newer)) return store_study(ctx, exam, newer);
  (void)take_study_off(ctx, exam, known.uid, is_in_doubt ? "identity" : "misfit");
  record.status = is_in_doubt ? UnmatchedStatus::doubt : UnmatchedStatus::offered;
  record.exam = exam.id;
}

Answer note_linked(Context& ctx, const NoteStudy& c, const std::vector<ExamId>& linked) {
  const Exam& owner = *ctx.state.exams().find(linked.front());
  const Study first = *linked_study(owner, c.study);
  Unmatched record{study_key(c.establishment, c.study), c.establishment};
  record.study = updated(ctx, first, c);
  const Study newer = copy_for(ctx, owner, record.study);
  if (is_outdated(c, first, newer)) return refuse(Errc::stale, Why::study_changed);
  const bool is_same = newer == first;
  if (!is_same) {
    record.study.changed = ctx.index;
    for (const ExamId id : linked) update_link(ctx, ctx.state.edit_exam(id), record);
  }
  if (c.state == StudyState::gone) return answer_for(linked.front(), is_same);
  record.study.linked_by = {};
  const ExamId exam = place_study(ctx, std::move(record));  // another order may share it
  const bool has_new_link = exams_linked_to(ctx.state, c.establishment, c.study) != linked;
  return answer_for(exam, is_same && !has_new_link);
}

/// A flood of studies without a request does not keep out one that may have an exam.
bool has_space_for(const State& state, const Unmatched& record) {
  const Study& study = record.study;
  if (state.unmatched_of(record.hospital).size() >= 4 * limits::unmatched_count) return false;
  if (!state.exams_numbered(record.hospital, study.accession, study.uid).empty()) return true;
  if (study.patient && !state.exams_of(study.patient).empty()) return true;
  return (state.unmatched().size() < limits::unmatched_total_count &&
          count_unmatched(state, record.hospital, record.status) < limits::unmatched_count) ||
         placement_of(state, record).exam;
}

Answer note_unlinked(Context& ctx, const NoteStudy& c) {
  const Bits128 key = study_key(c.establishment, c.study);
  const Unmatched* known = ctx.state.unmatched().find(key);
  Unmatched record = known ? *known : Unmatched{key, c.establishment};
  const Study before = record.study;
  record.study = updated(ctx, before, c);
  const bool is_closed = record.status == UnmatchedStatus::closed;
  if (!is_closed && is_outdated(c, before, record.study)) {
    return refuse(Errc::stale, Why::study_changed);
  }
  if (c.state == StudyState::gone) {
    const bool is_dropped = known && !is_closed;
    if (is_dropped) drop_unmatched(ctx, key);
    return answer_for({}, !is_dropped);
  }
  const bool may_be_foreign = !known && lacks_hospital(ctx.state, c.sealed);
  if (may_be_foreign && (c.images == 0 || !placement_of(ctx.state, record).exam))
    return answer_for({}, true);
  const bool is_reopened = is_closed && c.images > before.images;
  if (is_reopened) record = {key, c.establishment, UnmatchedStatus::unrequested, record.study};
  const bool is_same = is_closed ? !is_reopened : record.study == before;
  if (!is_same) record.study.changed = ctx.index;
  if ((!known || is_reopened) && !has_space_for(ctx.state, record)) {
    return refuse(Errc::limit_reached, Why::unmatched_full);
  }
  const ExamId exam = place_study(ctx, std::move(record));
  return answer_for(exam, is_same && !exam);
}

void set_priors(Context& ctx, Exam& exam, std::vector<Prior> priors) {
  exam.imaging.priors = std::move(priors);
  Event& event =
      mention(ctx, exam, EventKind::prior_found, std::to_string(prior_uids(exam).size()));
  event.session = in_hand_of(exam);
  if (event.session) event.card = card_of(exam);
}

/// A possible prior opens no task: the reader sees its caveat, and decides.
Answer note_prior(Context& ctx, const NoteStudy& c) {
  const Exam* found = ctx.state.exams().find(c.exam);
  if (!found || found->request.establishment != c.establishment) return refuse(Errc::unknown_exam);
  if (found->parent || is_ended_unread(found->state)) return wrong_state(*found);
  const std::string& sealed = found->request.sealed;
  const identity::Match match = match_of_prior(ctx.state, *found, c.sealed);
  if (!c.second.empty() || match == identity::Match::other) return refuse(Errc::other_patient);
  const std::vector<std::string>& rejected = found->imaging.rejected;
  const bool is_rejected = std::ranges::contains(rejected, c.study);
  if (is_rejected || has_number(*found, c.accession, c.study)) return done_again(*found);
  std::vector<Prior> priors = found->imaging.priors;
  const bool is_listed = lists_patient_number(sealed, patient_number_in(c.sealed));
  add_prior(priors,
            {c.study, std::string(patient_number_in(is_listed ? c.sealed : sealed)), c.modality,
             c.date, c.description, match == identity::Match::same ? "" : c.sealed});
  if (priors == found->imaging.priors) return done_again(*found);
  Exam& exam = ctx.state.edit_exam(c.exam);
  set_priors(ctx, exam, std::move(priors));
  for (const ExamId id : exam.children) {
    const Exam* child = ctx.state.exams().find(id);
    if (child && is_open(*child) && levels::shares_studies(ctx.level()))
      set_priors(ctx, ctx.state.edit_exam(id), exam.imaging.priors);
  }
  return done(exam);
}

Answer refuse_unlisted(const Attempt& ctx, EstablishmentId hospital, const std::string& uid) {
  const std::vector<ExamId> linked = exams_linked_to(ctx.state, hospital, uid);
  if (linked.empty()) return refuse(Errc::not_found, Why::study_unknown);
  return refuse(Errc::wrong_state, Why::study_is_linked,
                {exam_number(ctx.directory(), linked.front())});
}

const Unmatched* listed_study(const State& state, EstablishmentId hospital,
                              const std::string& uid) {
  const Unmatched* record = state.unmatched().find(study_key(hospital, uid));
  return record && record->status != UnmatchedStatus::closed ? record : nullptr;
}

/// A study without an exam, or one that an exam of the same patient has.
const Study* linkable_study(const Attempt& ctx, const Exam& exam, const std::string& uid) {
  const Request& order = exam.request;
  if (const Unmatched* record = listed_study(ctx.state, order.establishment, uid))
    return &record->study;
  if (!levels::shares_studies(ctx.level())) return nullptr;
  for (const ExamId id : exams_linked_to(ctx.state, order.establishment, uid)) {
    const Exam& owner = *ctx.state.exams().find(id);
    const Study* study = linked_study(owner, uid);
    const bool is_theirs =
        !is_another(order.patient_key, owner.request.patient_key) ||
        match_of(ctx.state, order.sealed, owner.request.sealed) != identity::Match::other;
    if (is_theirs && study->state != StudyState::gone) return study;
  }
  return nullptr;
}

Refusal check_link(const Attempt& ctx, const Exam& found, const SettleStudy& c) {
  if (linked_study(found, c.study)) return done_again(found);
  if (found.parent || is_ended_unread(found.state)) return wrong_state(found);
  const Study* known = linkable_study(ctx, found, c.study);
  if (!known) return refuse_unlisted(ctx, found.request.establishment, c.study);
  if (found.imaging.studies.size() >= limits::studies_count) {
    return refuse(Errc::limit_reached, Why::studies_full);
  }
  return {};
}

Answer link_manually(Context& ctx, const Exam& found, const SettleStudy& c) {
  Study study = *linkable_study(ctx, found, c.study);
  study.linked_by = ctx.by;
  drop_unmatched(ctx, study_key(found.request.establishment, c.study));
  Exam& exam = ctx.state.edit_exam(found.id);
  std::erase(exam.imaging.rejected, c.study);
  note(ctx, exam, EventKind::study_linked, c.reason);
  share_results(ctx, exam, c.study);
  store_study(ctx, exam, std::move(study));
  return done(exam);
}

Answer unlink_manually(Context& ctx, const Exam& found, const SettleStudy& c) {
  if (levels::shares_studies(ctx.level()) && has_task(found, TaskKind::study_offered) &&
      !c.study.empty()) {
    Exam& exam = ctx.state.edit_exam(found.id);
    if (reject_candidates(ctx, exam, TaskKind::study_offered, c.study)) {
      note(ctx, exam, EventKind::study_dismissed, c.reason);
      record(ctx, exam, EventKind::study_dismissed);
      return done(exam);
    }
  }
  if (!linked_study(found, c.study)) {
    const std::vector<std::string>& rejected = found.imaging.rejected;
    const bool is_again = std::ranges::contains(rejected, c.study);
    return is_again ? done_again(found) : refuse(Errc::not_found, Why::study_not_linked);
  }
  Exam& exam = ctx.state.edit_exam(found.id);
  note(ctx, exam, EventKind::study_unlinked, c.reason);
  unlink_study(ctx, exam, c.study);
  return done(exam);
}

Answer dismiss_study(Context& ctx, EstablishmentId hospital, const SettleStudy& c) {
  const Unmatched* known = listed_study(ctx.state, hospital, c.study);
  if (!known) return refuse_unlisted(ctx, hospital, c.study);
  if (known->status == UnmatchedStatus::dismissed) return answer_for(c.exam, true);
  Unmatched dismissed = *known;
  if (is_candidate(dismissed)) {
    Exam& exam = ctx.state.edit_exam(dismissed.exam);
    reject_study(exam, c.study);
    note(ctx, exam, EventKind::study_dismissed, c.reason);
    record(ctx, exam, EventKind::study_dismissed);
  }
  const ExamId exam = std::exchange(dismissed.exam, {});
  dismissed.status = UnmatchedStatus::dismissed;
  dismissed.since = ctx.at;
  dismissed.dismissed_by = ctx.by;
  dismissed.reason = c.reason;
  store_unmatched(ctx, std::move(dismissed));
  return answer_for(exam, false);
}

}  // namespace

void unlink_study(Context& ctx, Exam& exam, const std::string& uid) {
  const EstablishmentId hospital = exam.request.establishment;
  Unmatched record{study_key(hospital, uid), hospital};
  record.study = take_study_off(ctx, exam, uid, "regulator");
  reject_study(exam, uid);
  if (record.study.state != StudyState::gone) (void)place_study(ctx, std::move(record));
}

void add_prior(std::vector<Prior>& priors, Prior prior) {
  std::erase_if(priors, [&](const Prior& known) { return known.uid == prior.uid; });
  priors.push_back(std::move(prior));
  std::ranges::sort(priors, [](const Prior& a, const Prior& b) {
    if (a.doubt.empty() != b.doubt.empty()) return a.doubt.empty();
    return std::tie(a.date, a.uid) > std::tie(b.date, b.uid);
  });
  if (priors.size() > limits::priors_count) priors.pop_back();
}

Answer on_note_study(Context& ctx, const NoteStudy& command) {
  if (const auto refusal = why_not_noted(ctx, command)) return *refusal;
  if (command.state == StudyState::prior) return note_prior(ctx, command);
  const auto linked = exams_linked_to(ctx.state, command.establishment, command.study);
  return linked.empty() ? note_unlinked(ctx, command) : note_linked(ctx, command, linked);
}

Refusal check(const Attempt& ctx, const SettleStudy& command) {
  if (command.action == StudyAction::none) {
    return refuse(Errc::bad_value, Why::field_bad, {"action"});
  }
  const Exam* exam = ctx.state.exams().find(command.exam);
  const bool needs_exam = command.exam || command.action != StudyAction::dismiss;
  if (needs_exam && !exam) return refuse(Errc::unknown_exam);
  if (!is_reason(command.reason)) return refuse_reason();
  return command.action == StudyAction::link ? check_link(ctx, *exam, command) : Refusal{};
}

Answer on_settle_study(Context& ctx, const SettleStudy& command) {
  const Exam* exam = ctx.state.exams().find(command.exam);
  if (command.action == StudyAction::link) return link_manually(ctx, *exam, command);
  if (command.action == StudyAction::unlink) return unlink_manually(ctx, *exam, command);
  return dismiss_study(ctx, exam ? exam->request.establishment : command.establishment, command);
}

}  // namespace vigie::room
