#include "nodes/board/exams/form.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "messages/hl7/orders/map.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "nodes/board/exams/form_check.hpp"
#include "nodes/board/store/vault.hpp"
#include "nodes/hospital/feed_map.hpp"

namespace vigie::board {
namespace {

/// One segment after another, each text escaped.
class Order {
 public:
  void segment(const std::string& name) { text_ += (text_.empty() ? "" : "\r") + name; }
  void field(const std::string& raw = {}) { text_ += '|' + raw; }
  void empty(int count) { text_.append(static_cast<std::size_t>(count), '|'); }
  void observation(const char* code, const std::string& value, const std::string& unit = {}) {
    if (value.empty()) return;
    segment("OBX");
    field(std::to_string(++observations_));
    field("ST");
    field(std::string(code) + "^^LN");
    field();
    field(value);
    field(unit);
    empty(5);
    text_ += "F";
  }
  const std::string& text() const { return text_; }

 private:
  std::string text_;
  int observations_ = 0;
};

std::string text_of(const Json& form, const char* key) {
  const auto at = form.find(key);
  if (at == form.end() || at->is_null()) return {};
  return at->is_string() ? at->get<std::string>() : at->dump();
}

std::string escaped(const Json& form, const char* key) {
  return hl7::escape(text_of(form, key), {}, "\\.br\\");
}

/// For OBR-46, which is read with the wording of the procedure: a contradiction is shown.
std::string side_code(const std::string& side) {
  constexpr std::string_view codes[] = {"", "LT", "RT", "50"};
  return std::string(codes[static_cast<std::size_t>(side_of(side))]);
}

std::string order_text(const Json& form, const std::string& number, const std::string& born) {
  const Json patient = form.value("patient", Json());
  Order order;
  order.segment("MSH|^~\\&|VIGIE|BOARD|VIGIE|GUARD|||ORM^O01^ORM_O01|" + number +
                "|P|2.5.1|||||FRA|UNICODE UTF-8");
  order.segment("PID");
  order.empty(2);
  const std::string ipp = escaped(patient, "number");
  order.field(ipp.empty() ? "" : ipp + "^^^^PI");
  order.field();
  order.field(escaped(patient, "name") + '^' + escaped(patient, "given") + "^^^^^L");
  order.field();
  order.field(hl7::escape(born, {}));
  order.field(escaped(patient, "sex"));
  order.segment("PV1||E");
  order.segment("ORC|NW|" + number);
  order.empty(9);
  order.field('^' + escaped(form, "requester"));
  order.field();
  order.field(escaped(form, "phone"));
  order.segment("OBR|1|" + number + "||^" + escaped(form, "procedure") + "^L");
  order.empty(8);
  order.field(escaped(form, "question"));
  order.empty(32);
  order.field(side_code(text_of(form, "side")));
  order.observation("11322-5", escaped(form, "history"));
  order.observation("2160-0", escaped(form, "creatinine"), escaped(form, "creatinine_unit"));
  order.observation("29463-7", escaped(form, "weight"));
  order.observation("82810-3", escaped(form, "pregnancy"));
  if (const std::string allergy = escaped(form, "allergy"); !allergy.empty()) {
    order.segment("AL1|1||^" + allergy);
  }
  return order.text();
}

Result<void> set_codes(const Json& form, Request& request) {
  const std::string modality = text_of(form, "modality"), region = text_of(form, "region"),
                    urgency = text_of(form, "urgency"), side = text_of(form, "side");
  request.modality = hl7::modality_of_code(modality);
  if (request.modality == Modality::unknown) {
    return field_error("modality", modality + ": CT, MR, CR, US...");
  }
  // The form says what the order's text does not.
  request.flags = static_cast<ExamFlag>(static_cast<std::uint32_t>(request.flags) &
                                        ~static_cast<std::uint32_t>(ExamFlag::modality_unknown));
  if (!region.empty() && region_of(region) == Region::unknown) {
    return field_error("region",
                       region + ": head, neck, chest, abdomen_pelvis, spine, limb, whole_body");
  }
  if (!region.empty()) request.region = region_of(region);
  if (!side.empty() && side_of(side) == Side::none) {
    return field_error("side", side + ": left, right, both");
  }
  if (!side.empty()) request.side = side_of(side);
  if (!urgency.empty() && !urgency_of(urgency, request.asked)) {
    return field_error("urgency", urgency + ": p0, p1, p2 or p3");
  }
  return {};
}

/// HL7 has one field for both kinds and its reader guesses which is meant; the form knows.
Result<void> add_safety_items(const Json& form, Request& request) {
  hl7::Sealed payload = hl7::unsealed(request.sealed);
  const std::size_t before = payload.context.size();
  for (const char* code : {"precaution", "implant"}) {
    std::string text = text_of(form, code);
    if (!text.empty()) payload.context.insert(payload.context.begin(), {code, std::move(text)});
  }
  if (payload.context.size() == before) return {};
  auto bytes = hl7::seal(std::move(payload));
  if (!bytes) return bytes.error();
  request.sealed = std::move(*bytes);
  return {};
}

}  // namespace

Result<Submit> request_in(const Json& form, const Directory& directory, UtcTime now,
                          Language language) {
  if (const auto checked = check_types(form, language); !checked) return checked.error();
  const auto born =
      birth_date_in(text_of(form.value("patient", Json()), "birth_date"), now, language);
  if (!born) return born.error();
  const std::string name = text_of(form, "establishment");
  const auto at = std::find_if(directory.establishments.begin(), directory.establishments.end(),
                               [&](const Establishment& e) { return e.name == name; });
  if (at == directory.establishments.end()) {
    return Error{Errc::unknown_establishment, "establishment: " + name};
  }
  const bool is_phoned = text_of(form, "phoned") == "true";
  const std::string id = text_of(form, "id"), order = text_of(form, "order");
  const std::string number = !order.empty() ? order : hash_name(id.empty() ? draw_token() : id);
  settings::FeedSettings feed;
  feed.name = at->recipients.empty() ? at->name : at->recipients.front();
  feed.establishments = {at->name};
  const hl7::Feed mapped = hospital::map_feed(feed, directory, FederationMode::production);
  const auto message =
      hl7::Message::parse(order_text(form, hl7::escape(number, {}), *born), hl7::Charset::utf8);
  if (!message) return bad_value(message.refusal().text);
  auto orders = hl7::map_message(*message, mapped, hospital::french_day(now));
  if (!orders) return bad_value(orders.refusal().text);
  hl7::Order& mine = orders->front();
  hospital::complete(mine, directory.federation);
  Request& request = mine.request;
  if (const auto set = set_codes(form, request); !set) return set.error();
  if (const auto added = add_safety_items(form, request); !added) return added.error();
  // Who has no number of the hospital's has one of ours, until `link_order` says its own.
  if (order.empty()) request.key.authority = is_phoned ? "phone" : "board";
  if (is_phoned) request.flags = request.flags | ExamFlag::phoned;
  if (text_of(form, "instead_of_ultrasound") == "true") {
    request.flags = request.flags | ExamFlag::instead_of_ultrasound;
  }
  Submit submit;
  submit.message_id = number;
  submit.requests.push_back(std::move(request));
  return submit;
}

}  // namespace vigie::board
