#include "messages/hl7/orders/patient_event.hpp"

#include <string>
#include <utility>
#include <vector>

#include "messages/hl7/orders/action.hpp"
#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/context.hpp"
#include "messages/hl7/orders/identity.hpp"
#include "messages/hl7/payload/context_merge.hpp"

namespace vigie::hl7 {
namespace {

/// What every MRG has in `field`; else `fallback`.
std::vector<std::string> prior_numbers(const Group& group, int field, std::string fallback) {
  std::vector<std::string> out;
  for (const Segment* mrg : group.all("MRG")) {
    if (std::string number = group.text(mrg, field); !number.empty())
      out.push_back(std::move(number));
  }
  if (out.empty() && !fallback.empty()) out.push_back(std::move(fallback));
  return out;
}

/// The patient's record does not say what is to be examined: its reason for the admission, say,
/// stands beside the order's question and never in its place.
std::vector<ContextItem> context_of_record(const Group& group) {
  std::vector<ContextItem> out = context_of(group);
  for (ContextItem& item : out) {
    for (const std::string_view code :
         {"question", "urgency", "instruction", "region", "side", "procedure"}) {
      if (item.code != code) continue;
      item = {"other", std::string(label_of_code(code)) + " (dossier du patient)" +
                           std::string(after_label) + item.text};
    }
  }
  sort_by_importance(out);
  return out;
}

}  // namespace

void read_patient_event(const Group& group, std::string_view trigger, Sealed& sealed,
                        Order& order) {
  const std::string prior = patient_number(group, group.mrg, 1).value;
  if (is_move_event(trigger) && !prior.empty() && prior != order.patient_number) {
    order.moved = MovedStay{prior_numbers(group, 3, group.text(group.pid, 18)),
                            prior_numbers(group, 5, group.text(group.pv1, 19)),
                            trigger == "A42" || trigger == "A45" || trigger == "A50"};
  }
  const bool states_identity = order.moved || is_identity_event(trigger);
  order.action = states_identity ? Action::amend_identity : Action::update_context;
  order.numbers = patient_numbers(sealed);
  if (states_identity && group.mrg != nullptr) {
    order.prior_patient_number = prior;
    for (const int field : {1, 4, 2}) {
      const auto before =
          patient_numbers(standard(group.mrg->field(field), group.message->separators()));
      order.numbers.insert(order.numbers.end(), before.begin(), before.end());
      if (!before.empty()) break;
    }
  }
  sealed.context = context_of_record(group);
  sealed.attachments = attachments_of(group);
  if (states_identity) sealed.record_time = order.time;
  if (!sealed.context.empty()) sealed.facts_time = order.time;
}

}  // namespace vigie::hl7
