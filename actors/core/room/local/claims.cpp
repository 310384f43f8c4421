// Between a centre's first contact and its hand-over, the shared room does not offer the exams that
// were read in its local room (T43). A claim is a reservation that no reader matches. It expires
// unless the node renews it, so a second cut or a lost node strands no exam.
#include <algorithm>

#include "actors/core/room/rules/local_rules.hpp"

namespace vigie::room {

template <class F, Is<LocalClaim> T>
void fields(F&& f, T& x) {
  f(x.exam, x.shared, x.key, x.patient, x.reader, x.revision);
}

namespace {

/// In the place of an ExamTransfer's format number.
constexpr std::uint32_t claims_format = 101;
/// Stored, and compared by settle_claim(): its wording is frozen.
constexpr std::string_view expiry_note =
    "lu ou annulé en autonomie, mais non transféré : il peut de nouveau être proposé";

const Exam* claimed_exam(const State& state, const LocalClaim& claim) {
  if (const ImportRecord* imported = state.imports().find(claim.exam)) {
    return imported->revision < claim.revision ? state.exams().find(imported->exam) : nullptr;
  }
  if (claim.shared) return state.exams().find(claim.shared);
  const Exam* same = find_exam(state, {{}, claim.key});
  return same && !is_another(same->request.patient_key, claim.patient) ? same : nullptr;
}

/// The duty head has assigned it in spite of a claim.
bool is_claim_overridden(const Exam& exam) {
  bool was_claimed = false, is_overridden = false;
  for (const TimelineItem& item : exam.timeline) {
    if (is_event(item, EventKind::exam_directed)) is_overridden = was_claimed;
    if (!is_event(item, EventKind::exam_copied)) continue;
    was_claimed = true;
    is_overridden = false;
  }
  return is_overridden;
}

void begin_claim(Context& ctx, Exam& exam, const LocalClaim& claim) {
  exam.reserved_for = claimant;
  note(ctx, exam, EventKind::exam_copied,
       claim.reader ? "lu en autonomie : il n'est plus proposé en attendant son transfert"
                    : "annulé en autonomie : il n'est plus proposé en attendant son transfert");
  record(ctx, exam, EventKind::exam_copied).card = card_of(exam);
  if (exam.state == ExamState::offered) withdraw_offer(ctx, exam.reader_session, "local");
  ctx.state.reindex(exam);
}

void warn_holder(Context& ctx, Exam& exam, PersonId local_reader) {
  const bool knows = std::ranges::any_of(exam.timeline, [&](const TimelineItem& item) {
    return is_event(item, EventKind::read_twice) && item.by == exam.reader;
  });
  if (!knows) notify_read_twice(ctx, exam, {exam.reader, local_reader});
}

}  // namespace

std::vector<LocalClaim> claims_of(const State& local) {
  std::vector<LocalClaim> claims;
  local.briefs().each([&](const ExamBrief& brief) {
    const Exam& exam = *local.exams().find(brief.id);
    if (exam.parent) return;
    const bool is_read = is_being_read(exam) || is_final(exam.state);
    if (!is_read && (exam.state != ExamState::cancelled || !exam.cancel_asked_at)) return;
    claims.push_back({exam.id, exam.local.shared, exam.request.key, exam.request.patient_key,
                      is_read ? exam.reader : PersonId{}, exam.timeline.back().index});
  });
  std::ranges::sort(claims, {}, &LocalClaim::exam);
  return claims;
}

ImportExams claim_command(const std::vector<LocalClaim>& claims) {
  Writer writer;
  writer(claims_format, claims);
  return {{std::string(writer.bytes())}};
}

std::optional<std::vector<LocalClaim>> read_claims(std::string_view record) {
  std::uint32_t number = 0;
  std::vector<LocalClaim> claims;
  Reader reader(record);
  reader(number);
  if (!reader.ok() || number != claims_format) return std::nullopt;
  reader(claims);
  if (!reader.ok() || !reader.at_end()) return std::nullopt;
  return claims;
}

void apply_claims(Context& ctx, const std::vector<LocalClaim>& claims) {
  std::vector<SessionId> freed;
  for (const LocalClaim& claim : claims) {
    const Exam* found = claimed_exam(ctx.state, claim);
    if (!found || !is_open(*found)) continue;
    Exam& exam = ctx.state.edit_exam(found->id);
    if (claim.reader && is_being_read(exam)) warn_holder(ctx, exam, claim.reader);
    if (is_claim_overridden(exam)) continue;
    exam.reserved_until = ctx.at + claim_duration;
    if (is_claimed_locally(exam)) continue;
    if (exam.state == ExamState::offered) freed.push_back(exam.reader_session);
    begin_claim(ctx, exam, claim);
  }
  // Only now: nobody is given an exam that this entry claims.
  for (const SessionId session : freed) next_for(ctx, session);
}

void end_claim(Context& ctx, Exam& exam) {
  if (!is_claimed_locally(exam)) return;
  exam.reserved_for = {};
  exam.reserved_until = {};
  if (exam.state == ExamState::ready) ctx.to_give.push_back(exam.id);
}

void expire_claim(Context& ctx, Exam& exam) {
  end_claim(ctx, exam);
  if (!is_open(exam)) return;
  note(ctx, exam, EventKind::exam_copied, std::string(expiry_note));
  open_task(ctx, exam, TaskKind::local_conflict, ctx.rules().task);
}

void settle_claim(Context& ctx, Exam& exam) {
  // From level 10 on join_exam() ends it later, so that no reader is given a half-joined exam.
  if (!levels::joins_unlinked_studies(ctx.level())) end_claim(ctx, exam);
  const auto& notes = exam.notes;
  const bool has_expired = std::ranges::contains(notes, expiry_note, &Note::text);
  const bool may_have_conflict =
      notes.size() == limits::notes_count ||
      std::ranges::count(notes, static_cast<std::uint8_t>(EventKind::exam_imported), &Note::event);
  if (has_expired && !may_have_conflict) close_task(ctx, exam, TaskKind::local_conflict);
}

}  // namespace vigie::room
