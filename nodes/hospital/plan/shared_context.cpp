#include "nodes/hospital/plan/shared_context.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/laterality.hpp"
#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/plan/patient_match.hpp"

namespace vigie::hospital {
namespace {

bool is_hazard(const hl7::ContextItem& item) {
  const bool has_code =
      item.code == "allergy" || item.code == "implant" || item.code == "precaution";
  return has_code && !hl7::is_emptied(item) && !item.text.starts_with(hl7::side_warning);
}

/// Not about the procedure, nor a remark on what became of the order.
bool outlives_order(const hl7::ContextItem& item) {
  constexpr std::string_view own[] = {"region",    "side",      "procedure", "identity", "begun",
                                      "performed", "cancelled", "cut",       "document", "viewer",
                                      "changed",   "outdated",  "hold"};
  return std::find(std::begin(own), std::end(own), item.code) == std::end(own) &&
         !item.text.starts_with("Remplace la demande");
}

hl7::ContextItem with_origin(const hl7::ContextItem& item, std::string_view origin) {
  const std::size_t end = item.text.find(hl7::after_label);
  const bool has_label =
      end != std::string::npos && (item.code == "other" || item.code == hl7::observation_code);
  std::string label(has_label ? std::string_view(item.text).substr(0, end)
                              : hl7::label_of_code(item.code));
  if (!label.ends_with(origin)) label.append(" ").append(origin);
  return {"other", label.append(hl7::after_label) +
                       item.text.substr(has_label ? end + hl7::after_label.size() : 0)};
}

}  // namespace

std::string patient_hazards(const std::string& sealed) {
  hl7::Sealed out;
  out.context = hl7::unsealed(sealed).context;
  std::erase_if(out.context, [](const hl7::ContextItem& item) { return !is_hazard(item); });
  if (out.context.empty()) return {};
  auto bytes = hl7::seal(std::move(out));
  return bytes ? std::move(bytes).value() : std::string();
}

std::vector<const Exam*> other_open_exams(const Looked& looked, const Exam* own) {
  const Request& said = looked.order->request;
  const bool is_own_patient = own && !hl7::has_name(hl7::unsealed(said.sealed).identity);
  std::vector<const Exam*> out;
  for (const Exam& exam : looked.exams) {
    const bool is_apart = hl7::is_over(exam.state) || exam.parent || (own && exam.id == own->id) ||
                          has(exam.flags, ExamFlag::other_patient);
    if (!is_apart && is_surely_same_patient(is_own_patient ? own->request : said, exam.request)) {
      out.push_back(&exam);
    }
  }
  return out;
}

std::string with_known_hazards(std::string sealed, const Looked& looked, const Exam* own,
                               const std::vector<Looked>& message) {
  for (const Looked& other : message) {
    if (other.order == looked.order) continue;
    const std::string hazards = patient_hazards(other.order->request.sealed);
    if (!hazards.empty() && is_surely_same_patient(looked.order->request, other.order->request)) {
      sealed = with_safety_of(hazards, sealed);
    }
  }
  for (const Exam* exam : other_open_exams(looked, own)) {
    const std::string hazards = patient_hazards(exam->request.sealed);
    if (!hazards.empty()) sealed = with_safety_of(hazards, sealed);
  }
  return sealed;
}

std::string with_context_of(const std::string& before, const std::string& newer,
                            std::string_view origin) {
  auto out = hl7::unseal(with_safety_of(before, newer));
  if (!out) return newer;
  const hl7::Sealed old = hl7::unsealed(before);
  const auto lacks = [](const auto& all, const auto& one) {
    return std::find(all.begin(), all.end(), one) == all.end();
  };
  for (const hl7::ContextItem& item : old.context) {
    if (hl7::is_safety(item.code) || !outlives_order(item) || !lacks(out->context, item)) continue;
    hl7::ContextItem marked = with_origin(item, origin);
    if (lacks(out->context, marked)) out->context.push_back(std::move(marked));
  }
  for (const hl7::Attachment& attachment : old.attachments) {
    if (lacks(out->attachments, attachment)) out->attachments.push_back(attachment);
  }
  out->cut = out->cut || old.cut;
  hl7::sort_by_importance(out->context);
  auto bytes = hl7::seal(*std::move(out));
  return bytes ? std::move(bytes).value() : newer;
}

}  // namespace vigie::hospital
