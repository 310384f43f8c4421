#include "nodes/hospital/memory/phoned_exams.hpp"

#include <algorithm>
#include <cstddef>
#include <variant>

#include "actors/core/room/filing.hpp"
#include "messages/clinical/procedure.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/orders/same_patient.hpp"

namespace vigie::hospital {
namespace {

bool is_other_exam(const hl7::Sealed& call, const Request& order) {
  const hl7::Identity &heard = call.identity, written = hl7::unsealed(order.sealed).identity;
  // A name is easily misheard.
  const bool shares_birth =
      !heard.birth_date.empty() && written.birth_date.starts_with(heard.birth_date);
  if (!shares_birth && hl7::are_two_people(heard, written)) return true;
  const clinical::Procedure done = hl7::typed_procedure(call),
                            asked = hl7::facts_of(order).procedure;
  return clinical::are_different(done.modality, asked.modality) ||
         clinical::is_outside(done, asked.region) || clinical::is_outside(asked, done.region);
}

bool is_unlike_calls(const std::vector<Memo>& memos, const Request& order) {
  bool has_compared = false;
  for (const Memo& memo : memos) {
    if (memo.key.kind != MemoKind::phoned_exam || memo.key.hospital != order.establishment)
      continue;
    if (!is_other_exam(hl7::unsealed(memo.payloads.at(0)), order)) return false;
    has_compared = true;
  }
  return has_compared;
}

}  // namespace

void rule_out_phoned_exams(const std::vector<Memo>& memos, Command& command) {
  auto* submit = std::get_if<Submit>(&command);
  if (!submit) return;
  for (std::size_t i = 0; i < std::min(submit->requests.size(), submit->assessments.size()); ++i) {
    Assessment& assessment = submit->assessments[i];
    if (assessment == Assessment{Impact::quiet} && is_unlike_calls(memos, submit->requests[i]))
      assessment = room::unlike_phoned_exams;
  }
}

}  // namespace vigie::hospital
