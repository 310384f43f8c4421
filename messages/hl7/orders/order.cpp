#include "messages/hl7/orders/order.hpp"

#include <algorithm>
#include <initializer_list>
#include <string>
#include <utility>

#include "messages/hl7/orders/context.hpp"
#include "messages/hl7/orders/match.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::string_view part_sign = " #";
constexpr std::string_view filler_mark = " filler";
constexpr std::size_t code_bytes_max = 24;
constexpr std::size_t hash_digits = 12;
constexpr std::size_t patient_digits = 16;

/// The key's authority, so that a mark fits before or after it.
std::string shortened(const OrderKey& key, std::size_t mark_bytes) {
  return key.authority.substr(0, limits::name_bytes - mark_bytes - 1);
}

/// The code of code^text^scheme; of a long code, or of a text alone, 12 digits of its hash.
std::string code_of_procedure(std::string_view procedure) {
  const std::string_view code = piece(procedure, '^', 1);
  if (!code.empty() && code.size() <= code_bytes_max) {
    return std::string(code);
  }
  return support::to_hex(sha256({code.empty() ? procedure : code})).substr(0, hash_digits);
}

OrderKey key_of_part(const OrderKey& order, std::string_view procedure) {
  const std::string mark = std::string(part_sign) + code_of_procedure(procedure);
  return {order.legal_entity, shortened(order, mark.size()) + mark, order.number};
}

/// What it is made with tells examinations apart where no code does.
std::string_view code_in(const Request& request) {
  return request.procedure.empty() ? name_of(request.modality)
                                   : std::string_view(request.procedure);
}

bool differ(const std::string& one, const std::string& other) {
  return !one.empty() && !other.empty() && one != other;
}

}  // namespace

std::vector<PatientNumber> patient_numbers(const Sealed& sealed) {
  auto all = identity::patient_from({}, sealed.pid, sealed.former, {});
  all.numbers.insert(all.numbers.end(), all.former_numbers.begin(), all.former_numbers.end());
  return std::move(all.numbers);
}

bool is_on_hold(const Sealed& sealed) {
  return std::ranges::contains(sealed.context, Remark::held, &ContextItem::remark);
}

Asked asked_in(std::string_view procedure, const Sealed& sealed) {
  Asked out;
  if (!procedure.empty()) {
    out.code = code_of_procedure(procedure);
    out.words = capitals(piece(procedure, '^', 2));
  }
  out.side = sealed.version.side;
  out.is_side_stated = sealed.version.side_origin == SideOrigin::field;
  for (const ContextItem& item : sealed.context) {
    if (item.code == "region") {
      out.region += (out.region.empty() ? "" : " ") + capitals(item.text);
    }
  }
  return out;
}

Asked asked_in(const Request& request, const Sealed& sealed) {
  Asked out = asked_in(request.procedure, sealed);
  if (sealed.version.side_origin == SideOrigin::none) {
    out.side = request.side;
    out.is_side_stated = true;
  }
  return out;
}

bool are_two_sides(const Asked& one, const Asked& other) {
  const bool differs = one.side != Side::none && other.side != Side::none && one.side != other.side;
  // Under one wording, a side that only the wording gives has been overruled by the other's field.
  return differs && (one.words != other.words || (one.is_side_stated && other.is_side_stated));
}

bool are_two(const Asked& one, const Asked& other) {
  return differ(one.code, other.code) || differ(one.words, other.words) ||
         differ(one.region, other.region) || are_two_sides(one, other);
}

bool are_two(const Request& one, const Request& other) {
  const bool are_known = one.modality != Modality::unknown && other.modality != Modality::unknown;
  const auto asked = [](const Request& request) {
    return asked_in(request, unsealed(request.sealed));
  };
  return (are_known && one.modality != other.modality) || are_two(asked(one), asked(other));
}

std::array<OrderKey, 2> keys_of_part(const OrderKey& order, const Request& request) {
  const Sealed sealed = unsealed(request.sealed);
  const Asked asked = asked_in(request.procedure, sealed);
  std::string all = '^' + asked.code + ' ' + asked.words + ' ' + asked.region;
  all += ' ' + (sealed.obr3.empty() ? sealed.orc3 : sealed.obr3);
  for (const std::string& accession : request.accessions) all += ' ' + accession;
  if (asked.is_side_stated) all += " side" + std::to_string(static_cast<int>(asked.side));
  return {key_of_part(order, code_in(request)), key_of_part(order, all)};
}

OrderKey key_beside(const std::vector<const Request*>& others, const OrderKey& order,
                    const Request& request) {
  const OrderKey number = order_of_part(order);
  const auto keys = keys_of_part(number, request);
  const std::string code = code_of_procedure(code_in(request));
  const bool has_code = std::any_of(others.begin(), others.end(), [&](const Request* other) {
    return is_under(other->key, number) && code_of_procedure(code_in(*other)) == code;
  });
  OrderKey key = has_code ? keys.back() : keys.front();
  const auto is_taken = [&](const Request* other) { return other->key == key; };
  while (std::any_of(others.begin(), others.end(), is_taken)) key.authority += '+';
  return key;
}

OrderKey order_of_part(const OrderKey& key) {
  return {key.legal_entity, key.authority.substr(0, key.authority.find(part_sign)), key.number};
}

bool is_under(const OrderKey& key, const OrderKey& order) {
  return order_of_part(key) == order_of_part(order);
}

bool has_number_of(const OrderKey& key, const OrderKey& order) {
  const OrderKey one = order_of_part(key), other = order_of_part(order);
  const bool is_patients = one.authority.size() == patient_digits + 1 + other.authority.size() &&
                           one.authority.ends_with(' ' + other.authority);
  return one == other ||
         (is_patients && one.legal_entity == other.legal_entity && one.number == other.number);
}

OrderKey key_of_filler(const OrderKey& filler) {
  const OrderKey order = order_of_part(filler);
  const std::string mark =
      std::string(filler_mark) + filler.authority.substr(order.authority.size());
  return {order.legal_entity, shortened(order, mark.size()) + mark, order.number};
}

bool is_of_filler(const OrderKey& key) {
  return order_of_part(key).authority.ends_with(filler_mark);
}

OrderKey key_of_patient(const Order& order) {
  std::string who;
  if (const PatientKey& patient = order.request.patient_key) {
    for (int shift = 56; shift >= 0; shift -= 8) {
      who += static_cast<char>((patient.high >> shift) & 0xff);
    }
    who = support::to_hex(who);
  } else {
    const std::string name = capitals(name_and_birth(unsealed(order.request.sealed).identity));
    who = support::to_hex(sha256({name})).substr(0, patient_digits);
  }
  const OrderKey& key = order.request.key;
  return {key.legal_entity, who + ' ' + shortened(key, who.size()), key.number};
}

}  // namespace vigie::hl7
