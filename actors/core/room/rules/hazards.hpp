// Weighs an order's hazards against its protocol (T63). The room does this, not the entry node,
// because the protocol can change after a message was assessed. Below level 12 every hazard stops.
#pragma once

#include "actors/core/room/rules/context.hpp"
#include "messages/types/node/relevance.hpp"

namespace vigie::room {

Exposure exposure_of(const Context& ctx, const Exam& exam);

/// Removes a stop for hazards that do not bear on the exam's protocol. Adds one for the known
/// hazards if the hospital now orders another injection or modality.
Assessment weigh_hazards(const Context& ctx, const Exam& exam, Assessment stated);
void record_hazards(const Context& ctx, Exam& exam, const Assessment& assessment);
/// The change brings a result of which the regulators are notified, without a task.
bool notifies_regulators(const Context& ctx, const Exam& exam, const Assessment& assessment);

/// Stops the exam for the hazards that bear on its revised protocol, and did not `before`.
/// @param given A hazard to which the regulator has just answered "yes" is known to them.
void reassess_for_protocol(Context& ctx, Exam& exam, Exposure before, const Checklist& given);
/// More images expose the patient again, so hazards that were reviewed count too.
void reassess_for_more_images(Context& ctx, Exam& exam);
/// @param shared `exam` before the import.
void join_hazards(Context& ctx, Exam& exam, const Exam& shared, const Exam& local);

}  // namespace vigie::room
