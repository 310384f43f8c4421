#include "messages/hl7/orders/describe.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "messages/hl7/orders/context.hpp"
#include "messages/hl7/orders/fields.hpp"
#include "messages/hl7/orders/identity.hpp"
#include "messages/hl7/orders/map.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/terms/field_labels.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/hl7/text/charset.hpp"

namespace vigie::hl7 {
namespace {

class Table {
 public:
  void add(std::string field, const Found& found) {
    rows_.push_back({std::move(field), found ? found.source : "-", found.value});
  }
  void add(const std::string& field, const std::vector<Found>& found) {
    if (found.empty()) {
      add(field, Found{});
    }
    for (const Found& one : found) {
      add(field, one);
    }
  }
  void add(std::string field, std::string value, std::string source) {
    add(std::move(field), Found{std::move(value), std::move(source)});
  }
  std::vector<Described> take() { return std::move(rows_); }

 private:
  std::vector<Described> rows_;
};

std::string_view name_of_side(Side side) {
  constexpr std::string_view names[] = {"", "left", "right", "both"};
  return names[static_cast<std::size_t>(side)];
}

std::string_view name_of_age(AgeClass age) {
  constexpr std::string_view names[] = {"", "adult", "child", "infant"};
  return names[static_cast<std::size_t>(age)];
}

/// "ct (CT)": the meaning, and what said it.
Found meaning(std::string_view value, const Found& found) {
  const std::string said = found.value.empty() ? "" : " (" + found.value + ")";
  return {value.empty() ? std::string{} : std::string(value) + said, found.source};
}

std::string text_of(const Clinician& clinician) {
  std::string out = clinician.family + " " + clinician.given;
  return out + (clinician.rpps.empty() ? "" : " RPPS " + clinician.rpps);
}

void describe_exam(const Group& group, Table& table) {
  const Found number = order_number(group);
  table.add("key.number", number);
  table.add("key.authority", order_authority(group, number));
  table.add("filler.number", filler_number(group));
  table.add("accession", accessions_of(group));
  table.add("study", studies_of(group));
  const FoundModality modality = modality_of_exam(group);
  table.add("modality", meaning(name_of(modality.modality), modality.found));
  table.add("procedure", procedure_of(group));
  const FoundRegion region = region_of_order(group);
  table.add("region", meaning(name_of(region.region), region.region_found));
  table.add("side", meaning(name_of_side(region.side), region.side_found));
  Found priority = priority_of(group);
  const AskedUrgency urgency = urgency_of_code(priority.value, group.text(group.pv1, 2));
  priority.source = priority ? priority.source : "PV1-2";
  table.add("urgency", meaning(name_of(urgency.urgency), priority));
  std::string source;
  const Clinician requester = requester_of(group, source);
  table.add("requester", source.empty() ? "" : text_of(requester), source);
  table.add("callback_phone", callback_phone(group));
  table.add("reason", reason_of(group));
  table.add("exam_time", exam_time_of(group));
}

void describe_patient(const Group& group, Day today, Table& table) {
  const Identity identity = identity_of(group);
  table.add("birth_name", identity.birth_name, "PID-5");
  table.add("usual_name", identity.usual_name, "PID-5");
  table.add("given_name", identity.given, "PID-5");
  table.add("birth_date", identity.birth_date, "PID-7");
  table.add("sex", identity.sex, "PID-8");
  table.add("patient_number", patient_number(group, group.pid, 3));
  table.add("prior_patient_number", patient_number(group, group.mrg, 1));
  table.add("ins", identity.ins, "PID-3");
  table.add("identity_status", identity.status, "PID-32");
  const int years = age_years(identity.birth_date, today);
  table.add("age_class", std::string(name_of_age(age_class(years))), "PID-7");
  table.add("visit", first_of({group.at(group.pv1, 19), group.at(group.pid, 18)}));
}

/// The field that said what the reader is shown; `left` is what of the message is not shown yet.
std::string source_of(const ContextItem& shown, std::vector<FoundContext>& left) {
  const auto at = std::find_if(left.begin(), left.end(), [&](const FoundContext& found) {
    return found.item.code == shown.code && stored_text(found.item).starts_with(stored_text(shown));
  });
  if (at == left.end()) {
    return shown.code == "document" ? "OBX(ED)" : "-";
  }
  std::string source = std::move(at->source);
  left.erase(at);
  return source;
}

/// As it reaches the reader: sealed and opened, with what was cut and what they are not shown.
void describe_context(const Group& group, Table& table) {
  Sealed sealed;
  sealed.context = context_of(group);
  std::erase_if(sealed.context,
                [](const ContextItem& item) { return item.code == "other" && is_emptied(item); });
  sealed.attachments = attachments_of(group);
  const std::vector<Attachment> attachments = sealed.attachments;
  std::vector<FoundContext> left = found_context(group);
  const auto bytes = seal(std::move(sealed));
  const auto opened = bytes ? unseal(*bytes) : Result<Sealed>(Sealed{});
  for (const ContextItem& item : opened->context) {
    table.add("context." + item.code, stored_text(item), source_of(item, left));
  }
  for (const Attachment& item : attachments) {
    table.add("attachment", item.type + " " + std::to_string(item.size_bytes) + " " + item.sha256,
              "OBX(ED)");
  }
}

void describe_group(const Group& group, Day today, Table& table) {
  const auto claimed = establishment_of(group);
  if (claimed) {
    table.add("establishment", claimed->claim);
  } else {
    table.add("establishment", "refused: " + claimed.refusal().text,
              claimed.refusal().place.text());
  }
  if (group.orc != nullptr) {
    describe_exam(group, table);
  }
  describe_patient(group, today, table);
  describe_context(group, table);
}

}  // namespace

std::vector<Described> describe(const Message& message, const Feed& feed, Day today) {
  Table table;
  const std::string_view bad = message.bad_charset() ? ", with invalid bytes" : "";
  const auto of_message = [&](int field) { return message.text(&message.msh(), field, 0); };
  table.add("charset", std::string(name_of(message.charset())) + std::string(bad), "MSH-18");
  table.add("message_id", of_message(10), "MSH-10");
  table.add("type", of_message(9), "MSH-9");
  const bool adt = message.get("MSH", 9) == "ADT";
  const auto orders = map_message(message, feed, today);
  if (!orders) {
    const Refusal& refusal = orders.refusal();
    table.add("refused", std::to_string(static_cast<int>(refusal.code)) + " " + refusal.text,
              refusal.place.text());
  } else {
    for (const Order& order : *orders) {
      table.add("action", std::string(name_of(order.action)),
                adt ? "MSH-9" : "ORC-1, ORC-5, OBR-4.1");
    }
  }
  for (const Group& group : adt ? patient_groups(message, feed) : order_groups(message, feed)) {
    describe_group(group, today, table);
  }
  return table.take();
}

std::vector<ExplainedField> explain_fields(const Message& message, const Feed& feed, Day today) {
  constexpr std::string_view outcomes[] = {"administrative", "mapped", "other"};
  constexpr std::size_t value_bytes_max = 120;
  if (!map_message(message, feed, today)) {
    return {};
  }
  const bool adt = message.get("MSH", 9) == "ADT";
  std::map<std::pair<const Segment*, int>, FieldOutcome> fields;  // groups share segments
  for (const Group& group : adt ? patient_groups(message, feed) : order_groups(message, feed)) {
    for (const FieldOutcome& one : field_outcomes(group)) {
      FieldOutcome& known = fields.try_emplace({one.segment, one.field}, one).first->second;
      known = one.outcome > known.outcome ? one : known;
    }
  }
  std::vector<ExplainedField> out;
  for (auto& [key, one] : fields) {
    out.push_back({place_name(one.segment->name, one.field, one.segment->occurrence),
                   outcomes[static_cast<std::size_t>(one.outcome)], std::move(one.target),
                   shortened(whole_text(message, one.segment, one.field), value_bytes_max)});
  }
  return out;
}

}  // namespace vigie::hl7
