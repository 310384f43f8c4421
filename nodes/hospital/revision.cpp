#include "nodes/hospital/revision.hpp"

#include <algorithm>
#include <utility>

#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/payload/sealed.hpp"

namespace vigie::hospital {
namespace {

/// Payloads of earlier releases, and of other clients, leave to the room what the order is.
hl7::Sealed with_version(const Request& known) {
  hl7::Sealed sealed = hl7::unsealed(known.sealed);
  hl7::OrderVersion& version = sealed.version;
  if (version.side_origin == hl7::SideOrigin::none && known.side != Side::none) {
    const bool is_assumed =
        std::any_of(sealed.context.begin(), sealed.context.end(), [](const auto& item) {
          return item.code == "side" && item.text.ends_with(hl7::assumed_mark);
        });
    version.side = known.side;
    version.side_origin = is_assumed ? hl7::SideOrigin::table : hl7::SideOrigin::field;
  }
  if (version.modality == Modality::unknown) version.modality = known.modality;
  if (version.region == Region::unknown) version.region = known.region;
  if (sealed.procedure.empty()) sealed.procedure = known.procedure;
  return sealed;
}

/// A full payload drops the same texts each time they are sent. What remains keeps its order, so
/// that a repetition is no change.
Result<std::string> seal_revision(const hl7::Sealed& before, const hl7::Sealed& after) {
  auto bytes = hl7::seal(after);
  if (!bytes || !before.cut) return bytes;
  hl7::Sealed stored = hl7::unsealed(*bytes);
  if (!std::ranges::is_permutation(stored.context, before.context)) return bytes;
  stored.context = before.context;
  return hl7::seal(std::move(stored));
}

}  // namespace

hl7::Lateness lateness_of(const hl7::Order& order, const Request& known,
                          const hl7::TimeReference& time) {
  const hl7::Sealed sealed = hl7::unsealed(known.sealed);
  const bool is_before_order = hl7::is_older(order.time, sealed.order_time, time);
  const bool is_before_facts = hl7::is_older(order.time, sealed.facts_time, time);
  const bool is_late_hold = order.action == hl7::Action::hold && is_before_facts;
  return {(is_before_order && !hl7::is_about_patient(order.action)) || is_late_hold,
          is_before_order || is_before_facts};
}

Request revised(const Request& known, Request said, hl7::Lateness late) {
  const hl7::Sealed before = with_version(known);
  const hl7::Sealed after = hl7::merge(before, hl7::unsealed(said.sealed), late);
  const hl7::OrderVersion &old = before.version, &now = after.version;
  said.side = now.side;
  said.modality = now.modality != old.modality ? now.modality : known.modality;
  said.region = now.region != old.region ? now.region : known.region;
  const bool is_other = hl7::is_other_procedure(known.procedure, after.procedure);
  said.procedure = is_other ? after.procedure : known.procedure;
  if (late.order && !known.callback_phone.empty()) said.callback_phone = known.callback_phone;
  if (late.order && known.age_class != AgeClass::unknown) said.age_class = known.age_class;
  if (auto bytes = seal_revision(before, after)) said.sealed = std::move(bytes).value();
  return said;
}

Request restated(const Exam& exam, Request known) {
  // What the room made of it is not the hospital's to say.
  known.flags = has(exam.flags, ExamFlag::announced) ? ExamFlag::announced : ExamFlag::none;
  known.asked = Urgency::p3;
  return known;
}

}  // namespace vigie::hospital
