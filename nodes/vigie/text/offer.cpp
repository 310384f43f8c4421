#include "nodes/vigie/text/offer.hpp"

#include <algorithm>
#include <string_view>

#include "messages/support/text.hpp"
#include "messages/workflow/exam_name.hpp"
#include "messages/workflow/order_view.hpp"
#include "nodes/vigie/text/message_text.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {
namespace {

std::vector<hl7::ContextItem> items_in(std::string_view sealed) {
  std::vector<hl7::ContextItem> context = hl7::unsealed(sealed).context;
  std::erase_if(context, [](const hl7::ContextItem& item) { return stored_text(item).empty(); });
  return context;
}

/// By the flags' names.
std::vector<std::string> warnings_of(const ExamCard& card) {
  std::vector<std::string> warnings;
  if (has(card.flags, ExamFlag::bypassed)) warnings.emplace_back("bypassed");
  if (has(card.flags, ExamFlag::partial)) warnings.emplace_back("partial");
  if (has(card.flags, ExamFlag::unacked_change)) warnings.emplace_back("unacked_change");
  if (has(card.flags, ExamFlag::goes_preliminary)) warnings.emplace_back("goes_preliminary");
  if (card.in_progress) warnings.emplace_back(replies::in_progress_flag);
  return warnings;
}

}  // namespace

std::vector<hl7::ContextItem> context_of(const ExamCard& card) {
  std::vector<hl7::ContextItem> context = items_in(card.sealed);
  for (const std::string& answer : card.answers) context.push_back({"answer", answer});
  return context;
}

std::vector<hl7::ContextItem> context_of(const replies::ExamDetail& exam) {
  return items_in(exam.sealed);
}

Json context_json(const std::vector<hl7::ContextItem>& context) {
  Json rows = Json::array();
  for (const hl7::ContextItem& item : context) {
    rows.push_back({{"code", item.code}, {"text", stored_text(item)}});
  }
  return rows;
}

std::vector<std::string> order_lines(const replies::OrderView& order) {
  std::vector<std::string> lines;
  const auto add = [&](std::string_view code, const std::string& text, const char* mark = "") {
    lines.push_back(mark + in_french(Group::context, code) + " : " + text);
  };
  for (const std::string& text : order.question) add("question", text);
  for (const std::string& text : order.stop) add("changed", text, "!! ");
  for (const replies::HazardRow& hazard : order.hazards) {
    const bool is_present = hazard.status == replies::HazardStatus::present;
    lines.push_back((is_present ? "!! " : "") + presentation::hazard_line(hazard));
  }
  for (const replies::OrderItem& item : order.warnings) add(item.code, item.text);
  for (const std::string& text : order.changes) add("changed", text);
  for (const replies::OrderItem& item : order.items) add(item.code, item.text);
  if (!order.other.empty()) add("other", support::join(order.other, " ; "));
  for (std::string& line : lines) line = on_one_line(line);
  return lines;
}

std::string clinical_text(const replies::OrderView& order,
                          const std::vector<std::string>& answers) {
  std::string text;
  for (const std::string& line : order_lines(order)) text += ", " + line;
  for (const std::string& answer : answers) text += ", réponse : " + on_one_line(answer);
  return text;
}

Json offer_json(const Place& place, const Event& event) {
  Json row = {{"exam", place.exam(event.exam)},
              {"epoch", {{"origin", event.epoch.origin}, {"index", event.epoch.index}}},
              {"index", event.index.value},
              {"urgency", name_of(event.urgency)}};
  if (!event.card) return row;
  row["modality"] = name_of(event.card->modality);
  row["region"] = name_of(event.card->region);
  row["side"] = name_of(event.card->side);
  row["placer_order"] = event.card->placer_order;
  row["protocol"] = event.card->protocol;
  row["priors"] = event.card->priors;
  row["flags"] = warnings_of(*event.card);
  row["context"] = context_json(context_of(*event.card));
  return row;
}

Json request_json(const Place& place, const ExamCard& card) {
  return {{"exam", place.exam(card.exam)},
          {"modality", name_of(card.modality)},
          {"region", name_of(card.region)},
          {"side", name_of(card.side)},
          {"urgency", name_of(card.urgency)},
          {"placer_order", card.placer_order},
          {"procedure", card.procedure},
          {"context", context_json(context_of(card))},
          {"rings", presentation::request_alert(card) == Alert::alarm}};
}

Event with_phone(const Place& place, Event event) {
  const Establishment* from = event.card && place.directory
                                  ? place.directory->establishment(event.card->establishment)
                                  : nullptr;
  if (!from || !event.card->callback_phone.empty()) return event;
  auto card = std::make_shared<ExamCard>(*event.card);
  card->callback_phone = from->phone;
  event.card = std::move(card);
  return event;
}

const Establishment* hospital_named(const Place& place, const std::string& name) {
  if (!place.directory) return nullptr;
  const auto& all = place.directory->establishments;
  const auto found = std::ranges::find(all, name, &Establishment::name);
  return found == all.end() ? nullptr : &*found;
}

std::string phone_to_call(const Place& place, const std::string& hospital,
                          const std::string& callback) {
  const Establishment* known = hospital_named(place, hospital);
  return callback.empty() && known ? known->phone : callback;
}

std::string offer_text(const Place& place, const ExamCard& card) {
  const Establishment* from =
      place.directory ? place.directory->establishment(card.establishment) : nullptr;
  std::string text = support::join_filled({presentation::exam_name(card), card.protocol}, ", ") +
                     side_text(name_of(card.side));
  const std::string child = child_said(name_of(card.age_class));
  if (!child.empty()) text += ", " + child;
  text += (from ? ", " + from->name : std::string()) + ", rappel " + card.callback_phone;
  if (card.in_progress) text += ", " + in_french(Group::flag, replies::in_progress_flag);
  text += warnings_text(card.flags) + instructions_text(card.instructions);
  for (const std::string& prior : card.priors) text += ", antérieur " + prior;
  return on_one_line(text + clinical_text(presentation::order_view(card), card.answers));
}

std::string offer_line(const Place& place, const Event& event, Alert alert,
                       const std::string& what) {
  return bell_for(alert) + what + " : " + place.exam(event.exam) + ' ' +
         std::string(name_of(event.urgency)) +
         (event.card ? ", " + offer_text(place, *event.card) : std::string());
}

}  // namespace vigie::cli
