#include "messages/hl7/orders/provenance.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "messages/clinical/difference.hpp"
#include "messages/clinical/words.hpp"
#include "messages/hl7/orders/changes.hpp"
#include "messages/hl7/orders/clinical_facts.hpp"
#include "messages/hl7/syntax/message.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::size_t senders_max = 8, former_values_max = 16, merged_messages_max = 16;

struct StatedValue {
  Digest topic, value;
  bool operator==(const StatedValue&) const = default;
};

std::vector<StatedValue> procedure_values(const Sealed& sealed) {
  const clinical::Procedure procedure = typed_procedure(sealed);
  std::vector<StatedValue> out;
  const auto add = [&](std::string_view topic, auto value) {
    if (value != decltype(value){}) out.push_back({digest_of(topic), static_cast<Digest>(value)});
  };
  clinical::BodyParts parts = 0;
  for (const clinical::BodyParts part : procedure.parts) parts |= part;
  add("side", procedure.side);
  add("modality", procedure.modality);
  add("injection", procedure.injection);
  add("parts", parts);
  if (!procedure.system.empty()) add(procedure.system, digest_of(procedure.code));
  return out;
}

StatedValue item_value(const ContextItem& item) {
  return {digest_of(item.code), digest_of(clinical::normalised(stored_text(item)))};
}
StatedValue phone_value(const Sealed& sealed) {
  return {digest_of("phone"), digest_of(phone_digits(sealed.callback_phone))};
}

std::vector<StatedValue> stated_values(const Sealed& sealed) {
  std::vector<StatedValue> out = procedure_values(sealed);
  for (const ContextItem& item : sealed.context) {
    if (item.code == "question" || item.code == "creatinine" || item.code == "pregnancy") {
      out.push_back(item_value(item));
    }
  }
  if (!sealed.callback_phone.empty()) out.push_back(phone_value(sealed));
  return out;
}

/// The size of the list for an unknown sender.
std::size_t sender_index(const Provenance& all, const Order& order) {
  const auto at = std::ranges::find(all.senders, sender_of(order), &Provenance::Sender::name);
  return static_cast<std::size_t>(at - all.senders.begin());
}

std::uint32_t sender_bit(const Provenance& all, const Order& order) {
  const std::size_t index = sender_index(all, order);
  return index < std::min(all.senders.size(), senders_max) ? 1u << index : 0;
}

Provenance::Sender sender_times(const Order& order, const Sealed& known) {
  const Provenance all = provenance_of(known);
  const std::size_t index = sender_index(all, order);
  return index < all.senders.size() ? all.senders[index] : Provenance::Sender{};
}

/// Whatever the clocks say, an order is written before another system can change it.
bool is_overtaken_order(const Order& order, const Sealed& known) {
  const bool is_own =
      piece(known.orc2.empty() ? known.obr2 : known.orc2, '^', 1) == order.request.key.number;
  return is_own && order.action == Action::submit && !order.sender.empty() && order.time &&
         known.order_time && !sender_times(order, known).order_time;
}

bool is_echo(const Provenance& all, std::uint32_t sender, StatedValue incoming) {
  return std::ranges::any_of(all.former, [&](const Provenance::FormerValue& former) {
    return StatedValue{former.topic, former.value} == incoming && (former.known_to & sender) == 0;
  });
}

/// With MSH-7, because some systems give every message the same MSH-10.
Digest message_digest(const Order& order) {
  return digest_of(support::join(
      {order.sender, order.message_id, order.time.sent, std::to_string(order.content_hash.low)},
      "|"));
}

template <class List>
void keep_newest(List& list, std::size_t count_max) {
  if (list.size() > count_max)
    list.erase(list.begin(), list.end() - static_cast<std::ptrdiff_t>(count_max));
}

void record_times(const Order& order, const Sealed& incoming, Lateness late, Provenance& all) {
  const std::size_t index = sender_index(all, order);
  if (index >= senders_max) return;
  if (index == all.senders.size()) all.senders.push_back({sender_of(order)});
  Provenance::Sender& sender = all.senders[index];
  if (incoming.order_time && !late.order) sender.order_time = incoming.order_time;
  if (incoming.record_time && !late.record) sender.record_time = incoming.record_time;
  if (incoming.facts_time && !late.facts) sender.facts_time = incoming.facts_time;
}

void record_values(std::uint32_t sender, const Sealed& known, const Sealed& incoming,
                   Sealed& merged) {
  const std::vector<StatedValue> current = stated_values(merged), stated = stated_values(incoming);
  const auto is_current = [&](StatedValue value) { return std::ranges::contains(current, value); };
  auto& former = merged.provenance.former;
  std::erase_if(former, [&](const auto& one) { return is_current({one.topic, one.value}); });
  for (Provenance::FormerValue& one : former) {
    const auto is_stated = [&](StatedValue value) {
      return value.topic != one.topic || std::ranges::contains(stated, value);
    };
    const bool has_topic = std::ranges::contains(current, one.topic, &StatedValue::topic);
    if (has_topic && std::ranges::all_of(current, is_stated)) one.known_to |= sender;
  }
  for (const StatedValue old : stated_values(known)) {
    if (!is_current(old)) former.push_back({old.topic, old.value, sender});
  }
  keep_newest(former, former_values_max);
}

}  // namespace

Digest digest_of(std::string_view text) {
  Digest hash = 2166136261u;  // FNV-1a
  for (const char c : text) hash = (hash ^ static_cast<unsigned char>(c)) * 16777619u;
  return hash;
}

Digest sender_of(const Order& order) {
  if (!order.sender.empty()) return digest_of(order.sender);
  return digest_of(piece(unsealed(order.request.sealed).sending_application, '^', 1));
}

Provenance provenance_of(const Sealed& known) {
  Provenance out = known.provenance;
  if (out.senders.empty()) {
    out.senders.push_back({digest_of(piece(known.sending_application, '^', 1)), known.order_time,
                           known.record_time, known.facts_time});
  }
  return out;
}

Lateness lateness_of(const Order& order, const Sealed& known, const TimeReference& time) {
  const Provenance::Sender sender = sender_times(order, known);
  const bool is_before_order = is_older(order.time, sender.order_time, time);
  const bool is_before_facts = is_older(order.time, sender.facts_time, time);
  const bool is_late_hold = order.action == Action::hold && is_before_facts;
  // An earlier release did not store which system sent the record; it is nearly always the same.
  const MessageTime& record =
      known.provenance.senders.empty() ? known.record_time : sender.record_time;
  return {(is_before_order && !is_about_patient(order.action)) || is_late_hold,
          is_before_order || is_before_facts || is_overtaken_order(order, known),
          is_older(order.time, record, time)};
}

bool is_last_sender(const Order& order, const Sealed& known) {
  return sender_times(order, known).order_time == known.order_time;
}

bool is_superseded_version(const Order& order, const Sealed& known, const TimeReference& time) {
  const MessageTime last = sender_times(order, known).order_time;
  return is_older(order.time, last, time) ||
         (last && order.time == last && last != known.order_time);
}

bool is_merged_message(const Order& order, const Sealed& known) {
  return order.time && std::ranges::contains(known.provenance.messages, message_digest(order));
}

bool echoes_procedure(const Order& order, const Sealed& known, const Sealed& incoming) {
  const Provenance& all = known.provenance;
  if (is_overtaken_order(order, known)) return true;
  return !all.former.empty() &&
         std::ranges::any_of(procedure_values(incoming), [&](StatedValue value) {
           return is_echo(all, sender_bit(all, order), value);
         });
}

Side overruled_side(const Order& order, const Sealed& known) {
  const Provenance& all = known.provenance;
  for (const Side side : {Side::left, Side::right, Side::both}) {
    if (is_echo(all, sender_bit(all, order), {digest_of("side"), static_cast<Digest>(side)}))
      return side;
  }
  return Side::none;
}

void drop_echoes(const Order& order, const Sealed& known, Sealed& incoming) {
  const Provenance& all = known.provenance;
  if (all.former.empty()) return;
  const std::uint32_t sender = sender_bit(all, order);
  if (is_echo(all, sender, phone_value(incoming))) incoming.callback_phone = known.callback_phone;
  const clinical::KnownHazards hazards(hazards_of(known));
  std::erase_if(incoming.context, [&](const ContextItem& item) {
    // An order keeps the creatinine with which it was written, even if its system knows a newer
    // one.
    if (!is_echo(all, item.code == "creatinine" ? 0 : sender, item_value(item))) return false;
    const auto hazard = hazard_of(item, clinical_patient(known));
    return !hazard || !clinical::added_by(*hazard, hazards);
  });
}

void record_message(const Order& order, const Sealed& known, const Sealed& incoming, Lateness late,
                    Sealed& merged) {
  Provenance& all = merged.provenance = provenance_of(known);
  record_times(order, incoming, late, all);
  record_values(sender_bit(all, order), known, incoming, merged);
  // A sender that has told nothing is not worth a write.
  if (all.senders.size() > 1 && all.former.empty() &&
      all.senders.back() == Provenance::Sender{sender_of(order)}) {
    all.senders.pop_back();
  }
  if (!is_merged_message(order, known)) all.messages.push_back(message_digest(order));
  keep_newest(all.messages, merged_messages_max);
}

}  // namespace vigie::hl7
