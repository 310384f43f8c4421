#include "nodes/hospital/plan/order_notices.hpp"

#include <algorithm>
#include <utility>

#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/orders/same_patient.hpp"
#include "messages/hl7/payload/context_merge.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "nodes/hospital/payload_edits.hpp"
#include "nodes/hospital/revision.hpp"

namespace vigie::hospital {
namespace {

bool contains_item(const std::vector<hl7::ContextItem>& items, const hl7::ContextItem& item) {
  return std::find(items.begin(), items.end(), item) != items.end();
}

}  // namespace

bool contradicts_order(const hl7::Order& notice, const Request& known, const Request& said) {
  if (hl7::are_two(known, said)) return true;
  const Request after = revised(known, said, {});
  // A status may fill in what the order left open.
  if (notice.action != hl7::Action::hold && notice.action != hl7::Action::release) {
    return known.side != Side::none && after.side != known.side;
  }
  return after.side != known.side ||
         (!known.procedure.empty() && after.procedure != known.procedure);
}

std::string with_question_aside(const std::string& known, const std::string& said) {
  std::vector<hl7::ContextItem> questions = hl7::unsealed(known).context;
  std::erase_if(questions, [](const hl7::ContextItem& item) { return item.code != "question"; });
  auto opened = hl7::unseal(said);
  if (questions.empty() || !opened) return said;
  for (hl7::ContextItem& item : std::exchange(opened->context, {})) {
    if (item.code == "question") {
      if (hl7::is_emptied(item) || contains_item(questions, item)) continue;
      std::vector<hl7::ContextItem> after = questions;
      hl7::merge_items(after, {item});
      const bool only_adds = std::all_of(questions.begin(), questions.end(), [&](const auto& old) {
        return contains_item(after, old);
      });
      if (!only_adds) item = {"other", "Question selon un avis de l'hôpital : " + item.text};
    }
    opened->context.push_back(std::move(item));
  }
  auto bytes = hl7::seal(*std::move(opened));
  return bytes ? std::move(bytes).value() : said;
}

const Exam* exam_without_side(const hl7::Order& cancel, const std::vector<Exam>& exams) {
  const Request& said = cancel.request;
  if (said.side != Side::left && said.side != Side::right) return nullptr;
  const hl7::Patient patient = hl7::patient_in(said, hl7::unsealed(said.sealed));
  for (const Exam& exam : exams) {
    const hl7::Sealed known = hl7::unsealed(exam.request.sealed);
    const auto is_filler = [&](const std::string& field) {
      return cancel.keyed_by_filler && hl7::piece(field, '^', 1) == cancel.filler.number;
    };
    const bool has_number = exam.request.key.number == said.key.number || is_filler(known.orc3) ||
                            is_filler(known.obr3);
    if (has_number && exam.request.establishment == said.establishment &&
        contains_item(known.context, remaining_side_item(said.side)) &&
        hl7::is_same_patient(hl7::patient_in(exam.request, known), patient)) {
      return &exam;
    }
  }
  return nullptr;
}

}  // namespace vigie::hospital
