// One study for several orders (T33): a scanner files head and chest under one of their numbers.
// The patient's other exam then gets an offer, which is an Unmatched record under a key of its own.
// Offers follow from the exams, and are updated at the end of each entry.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "messages/types/node/sealed_marks.hpp"

namespace vigie::room {
namespace {

/// An order that follows the images by more than this usually asks for a new scan.
constexpr Millis same_scan_max = 10_min;

bool lacks_study(const Exam& exam) {
  const auto is_gone = [](const Study& study) { return study.state == StudyState::gone; };
  return is_open(exam) && !is_moved(exam) && std::ranges::all_of(exam.imaging.studies, is_gone);
}

/// The patient's other exams at the same hospital. A phoned one may have only names to go by.
std::vector<const Exam*> siblings_of(const State& state, const Exam& exam) {
  std::vector<const Exam*> siblings;
  const Request& own = exam.request;
  std::vector<ExamId> ids =
      own.patient_key ? state.exams_of(own.patient_key) : std::vector<ExamId>();
  if (levels::compares_identities(state.scalars().level)) {
    const bool has_only_names = !own.patient_key && is_entered_by_hand(exam);
    for (const ExamId id : has_only_names ? state.pacs_exams() : state.entered_by_hand()) {
      const Request& r = state.exams().find(id)->request;
      if (r.establishment != own.establishment || (own.patient_key && r.patient_key) ||
          birth_date_part(r.sealed) != birth_date_part(own.sealed))
        continue;
      if (match_of(state, own.sealed, r.sealed) != identity::Match::other) ids.push_back(id);
    }
  }
  for (const ExamId id : ids) {
    const Exam* other = state.exams().find(id);
    const bool is_here = other->request.establishment == exam.request.establishment;
    if (id != exam.id && is_here && !is_moved(*other)) siblings.push_back(other);
  }
  return siblings;
}

bool may_be_one_scan(const State& state, const Exam& exam, const Study& study) {
  if (has_number(exam, study.accession, study.uid)) return true;
  if (!misfit_of(state, exam, study).empty()) return false;
  FedTime first_order = exam.received_at;
  for (const ExamId id : exams_linked_to(state, exam.request.establishment, study.uid))
    first_order = std::min(first_order, state.exams().find(id)->received_at);
  return exam.received_at <= std::max(study.images_at, first_order) + same_scan_max ||
         has_task(exam, TaskKind::images_stalled) || has_task(exam, TaskKind::find_patient);
}

std::map<Bits128, Unmatched> offers_for(const Context& ctx, const Exam& exam) {
  std::map<Bits128, Unmatched> offers;
  if (!lacks_study(exam) || stage_of(exam) < ExamState::protocolled) return offers;
  for (const Exam* owner : siblings_of(ctx.state, exam)) {
    for (const Study& study : owner->imaging.studies) {
      Unmatched offer = record_of(exam, study);
      offer.key = hash_canonical(offer.key, exam.id);
      const Unmatched* known = ctx.state.unmatched().find(offer.key);
      const bool is_due =
          study.state == StudyState::quiet && may_be_one_scan(ctx.state, exam, study);
      if (study.images == 0 || !may_get(exam, offer) || !(known || is_due)) continue;
      offer.status = UnmatchedStatus::offered;
      offer.exam = exam.id;
      offer.since = known ? known->since : ctx.at;
      if (offers.size() < limits::studies_count) offers.emplace(offer.key, offer);
    }
  }
  return offers;
}

void update_offers(Context& ctx, const Exam& exam) {
  const auto offers = offers_for(ctx, exam);
  for (const auto& [key, offer] : offers) store_unmatched(ctx, offer);
  for (const Bits128& key : std::set(ctx.state.shared_offers())) {
    if (ctx.state.unmatched().find(key)->exam == exam.id && !offers.contains(key))
      drop_unmatched(ctx, key);
  }
}

/// Spares the exams of other hospitals the lookups by patient.
bool may_share(const Context& ctx, const Exam& exam) {
  if (!levels::shares_studies(ctx.level())) return false;
  const Establishment* hospital = ctx.directory().establishment(exam.request.establishment);
  return !exam.imaging.studies.empty() || (hospital && hospital->images_from_pacs);
}

}  // namespace

void link_shared_studies(Context& ctx, const Exam& exam) {
  if (!may_share(ctx, exam) || !lacks_study(exam)) return;
  std::vector<Study> numbered;
  for (const Exam* owner : siblings_of(ctx.state, exam)) {
    for (const Study& study : owner->imaging.studies) {
      if (study.state != StudyState::gone && has_number(exam, study.accession, study.uid))
        numbered.push_back(study);
    }
  }
  for (Study& study : numbered) {
    study.linked_by = {};
    ctx.state.reindex(exam);
    (void)place_study(ctx, record_of(exam, std::move(study)));
  }
}

void offer_shared_studies(Context& ctx) {
  const std::vector<ExamId>& changed = ctx.state.exams().edited();
  if (changed.empty()) return;
  std::set<ExamId> concerned;
  for (const Bits128& key : ctx.state.shared_offers()) {
    concerned.insert(ctx.state.unmatched().find(key)->exam);
  }
  for (const ExamId id : changed) {
    const Exam* exam = ctx.state.exams().find(id);
    if (!exam || !may_share(ctx, *exam)) continue;
    if (lacks_study(*exam)) concerned.insert(id);
    if (exam->imaging.studies.empty()) continue;
    for (const Exam* other : siblings_of(ctx.state, *exam)) concerned.insert(other->id);
  }
  for (const ExamId id : concerned) {
    if (const Exam* exam = ctx.state.exams().find(id)) update_offers(ctx, *exam);
  }
}

}  // namespace vigie::room
