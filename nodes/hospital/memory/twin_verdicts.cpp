#include "nodes/hospital/memory/twin_verdicts.hpp"

#include <cstddef>
#include <cstdint>
#include <variant>
#include <vector>

#include "actors/core/room/rules/local_room.hpp"
#include "actors/core/room/rules/twins.hpp"
#include "actors/core/room/state/patient_keys.hpp"
#include "messages/clinical/procedure.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::hospital {
namespace {

Likeness likeness_by_payload(const room::TwinCandidate& candidate, const Request& order) {
  if (candidate.likeness == Likeness::same || candidate.sealed.empty()) return candidate.likeness;
  const hl7::Sealed known = hl7::unsealed(candidate.sealed);
  const hl7::Identity &one = known.identity, other = hl7::unsealed(order.sealed).identity;
  // A name is easily misheard.
  const bool shares_birth = !one.birth_date.empty() && !other.birth_date.empty() &&
                            (other.birth_date.starts_with(one.birth_date) ||
                             one.birth_date.starts_with(other.birth_date));
  const identity::Names names =
      compare_names(patient_of(known), identity::patient_of({}, order.sealed));
  if (!shares_birth && names == identity::Names::conflicting) return Likeness::none;
  const clinical::Procedure done = hl7::typed_procedure(known),
                            asked = hl7::facts_of(order).procedure;
  if (clinical::are_different(done.modality, asked.modality) ||
      clinical::is_outside(done, asked.region) || clinical::is_outside(asked, done.region))
    return Likeness::none;
  // So is a patient number or a side.
  if (names != identity::Names::equal && (!has_real_name(one) || !is_name_unchanged(one, other)))
    return candidate.likeness;
  return shares_birth ? Likeness::same : Likeness::similar;
}

/// Only those that differ from what the room finds by itself.
/// @param local The room for which they are, if that is not `state`.
void add_verdicts(const room::State& state, const room::State* local, const Exam& exam,
                  std::size_t position, std::vector<Twin>& verdicts) {
  for (const room::TwinCandidate& candidate : room::twin_candidates(state, exam)) {
    const Exam* original = local ? state.exams().find(candidate.exam) : nullptr;
    if (original && local->order_of(room::order_hash(original->request.key))) continue;  // copied
    const Likeness likeness = likeness_by_payload(candidate, exam.request);
    const bool is_news = likeness != (local ? Likeness::none : candidate.likeness);
    if (is_news && verdicts.size() < limits::twins_count)
      verdicts.push_back({static_cast<std::uint16_t>(position), candidate.exam, likeness});
  }
}

void compare_requests(const room::State& state, const room::State* shared, Submit* submit) {
  for (std::size_t i = 0; submit && i < submit->requests.size(); ++i) {
    Exam exam;
    exam.request = submit->requests[i];
    exam.request.patient_key = room::stored_patient_key(state, exam.request.patient_key);
    exam.flags = exam.request.flags;
    exam.received_at = state.scalars().at;
    exam.origin_site = state.scalars().local.site;
    exam.local.room = state.local_room();
    add_verdicts(state, nullptr, exam, i, submit->twins);
    if (shared) add_verdicts(*shared, &state, exam, i, submit->twins);
  }
}

}  // namespace

void compare_with_twins(const room::State& state, const room::State* shared, Command& command) {
  compare_requests(state, shared, std::get_if<Submit>(&command));
  if (auto* batch = std::get_if<Batch>(&command)) {
    for (BatchStep& step : batch->steps)
      compare_requests(state, shared, std::get_if<Submit>(&step.command));
  }
  auto* import = std::get_if<ImportExams>(&command);
  for (std::size_t i = 0; import && i < import->records.size(); ++i) {
    if (const auto transfer = room::read_transfer(import->records[i]))
      add_verdicts(state, nullptr, transfer->exams.front(), i, import->twins);
  }
}

}  // namespace vigie::hospital
