// The facts that belong to a patient and not to one order: hazards and renal function, as context
// items. Allergies, implants and precautions accumulate. Creatinine and pregnancy are measurements:
// they carry a time, and one value of each label is current. A caveat, which says that hazards may
// be another person's, travels with them as a fact.
#pragma once

#include <string>
#include <vector>

#include "messages/hl7/payload/sealed.hpp"

namespace vigie::hospital {

using Facts = std::vector<hl7::ContextItem>;

/// Its safety items, including denials and withdrawals, and the hazards that its texts affirm.
Facts facts_in(const hl7::Sealed& payload);
/// Gives each measurement without a time of observation that of its message.
Facts with_time(Facts facts, const hl7::MessageTime& time);
/// Those of `facts` that `known` lacks, whenever they were sent.
Facts facts_beyond(Facts facts, const Facts& known);

bool is_measurement(const hl7::ContextItem& fact);
bool is_withdrawal(const hl7::ContextItem& fact);

/// How a message relates to the earlier ones that brought facts about its patient.
struct Arrival {
  bool is_same_sender = false;       ///< as the newest one
  bool is_older = false;             ///< than the newest one
  bool precedes_statement = false;   ///< a newer one has stated a hazard, so it withdraws none
  bool precedes_withdrawal = false;  ///< its sender has withdrawn a hazard since
};
/// For joining two histories: a withdrawal in one proves nothing about the other.
inline constexpr Arrival unordered_arrival{.precedes_statement = true};
/// Adds to a patient's history. Where the times prove nothing, the more alarming fact prevails.
void add_facts(Facts& history, Facts incoming, Arrival arrival, const hl7::Sealed& patient);
/// The history without replaced measurements.
Facts current_facts(const Facts& history);
/// Without normal values, denials and withdrawals: for facts that must not reassure anyone.
Facts alarming_facts(Facts facts, const hl7::Sealed& patient);
bool has_hazard(const Facts& facts, const hl7::Sealed& patient);
/// What an exam or a stay takes to another patient: its hazards, with a caveat.
Facts moved_facts(const Facts& facts, const hl7::Sealed& patient);
/// What `patient` is shown of the facts of `source`, who is possibly the same person: the hazards,
/// with a caveat. If their names conflict, each is only quoted under the source's name.
Facts possible_facts(const Facts& facts, const hl7::Sealed& source,
                     const identity::Patient& patient);
bool is_under_other_name(const hl7::ContextItem& item);

/// What an exam with that payload lacks of `facts`. A denial or withdrawal is only included if the
/// exam has the hazard, and a caveat only with a hazard.
/// With any caveat, the exam's own abnormal values are repeated, so that a merge does not replace
/// them. @param possible From possible_facts().
Facts facts_for(const hl7::Sealed& payload, Facts facts, Facts possible);

}  // namespace vigie::hospital
