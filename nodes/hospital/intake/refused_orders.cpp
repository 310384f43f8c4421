#include "nodes/hospital/intake/refused_orders.hpp"

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "actors/core/room/rules/refused_orders.hpp"
#include "actors/core/room/state/canonical.hpp"
#include "messages/hl7/orders/action.hpp"
#include "messages/hl7/orders/fields.hpp"
#include "messages/hl7/orders/map.hpp"
#include "messages/hl7/syntax/ack.hpp"
#include "messages/hl7/terms/field_values.hpp"
#include "nodes/hospital/intake/received.hpp"
#include "nodes/hospital/refusals.hpp"

namespace vigie::hospital {
namespace {

constexpr std::size_t pending_refusals_max = 4096;
constexpr std::size_t keep_alive_bytes_max = 12;

/// What a refused message was for.
enum class Intent : std::uint8_t { request, change, cancellation, status, merge, result, other };

struct IntentNames {
  std::string_view stored;  ///< hashed into the keys of stored refusals, so it never changes
  std::string_view heading = stored;
};

constexpr IntentNames intent_names[] = {
    {"Demande refusée"}, {"Modification refusée"},         {"Annulation refusée"},
    {"Avis refusé"},     {"Changement de patient refusé"}, {"Résultat refusé"},
    {"Message refusé"}};

const IntentNames& names_of(Intent intent) {
  return intent_names[static_cast<std::size_t>(intent)];
}

Intent intent_of(std::string_view control) {
  if (hl7::is_one_of(control, "CA OC CR DC OD DR")) return Intent::cancellation;
  if (hl7::is_one_of(control, "XO XX XR RP HD RL")) return Intent::change;
  return control == "SC" ? Intent::status : Intent::request;
}

/// What must get through: such a message for that order or, without its number, for that patient.
std::uint64_t refusal_subject(Intent intent, const MessageFacts& message,
                              const hl7::Outline::Order& order, bool by_number) {
  const std::string name =
      by_number ? order.number : message.outline.patient + '\n' + order.procedure;
  return room::hash_of(std::string(names_of(intent).stored) + '\n' + name).low;
}

/// The orders of a message, or one without a number for an unreadable message or an allergy.
std::vector<hl7::Outline::Order> orders_at_stake(const MessageFacts& message) {
  if (message.type == "ADT")
    return std::vector<hl7::Outline::Order>(message.outline.has_allergy ? 1 : 0);
  if (hl7::is_one_of(message.type, "ORU OUL MDM DFT")) return {};
  if (!message.outline.orders.empty()) return message.outline.orders;
  const bool may_be_order = message.type.size() != 3 || message.type.starts_with('O');
  return std::vector<hl7::Outline::Order>(
      may_be_order && message.size_bytes > keep_alive_bytes_max ? 1 : 0);
}

/// For a message that is listed as a whole, and not once for each of its orders.
std::optional<Intent> whole_intent(const MessageFacts& message, const hl7::Refusal& refusal) {
  const bool is_merge = message.outline.has_merge && message.type == "ADT";
  if (is_merge && message.hospital)
    return is_internal_error(refusal) ? Intent::other : Intent::merge;
  // The patient of a result is read only if it is about a hazard.
  if (hl7::is_result_type(message.type) && refusal.place.text().starts_with("PID"))
    return Intent::result;
  // After an exception, nothing is known about how much the message matters.
  if (is_internal_error(refusal) && orders_at_stake(message).empty()) return Intent::other;
  return std::nullopt;
}

bool is_routine(hl7::RefusalCause cause, Intent intent, std::size_t orders) {
  switch (cause) {
    case hl7::RefusalCause::unknown_order:
      return intent == Intent::status;  // of an exam that the service does not read
    case hl7::RefusalCause::ultrasound:
    case hl7::RefusalCause::acquisition_begun:
      return orders == 1;  // the regulator sees it on the exam
    case hl7::RefusalCause::other:
      break;
  }
  return false;
}

}  // namespace

MessageFacts message_facts(std::string_view frame, const hl7::Header& header, const LiveFeed& feed,
                           EstablishmentId hospital) {
  // A retry may have another time and id in its first segment.
  const std::size_t body = frame.substr(0, frame.size() - 1).find_first_of("\r\n");
  return {hospital,     feed.settings.name,
          header.type,  hl7::outline_of(frame, header.separators),
          frame.size(), room::hash_of(frame.substr(body == std::string_view::npos ? 0 : body)).low};
}

EstablishmentId likely_hospital(std::string_view frame, const hl7::Header& header,
                                const std::vector<LiveFeed*>& candidates) {
  const auto message = hl7::Message::parse(frame, header.charset);
  const std::string name = message ? hl7::hospital_named_in(*message)
                                   : std::string(hl7::piece(header.sending_facility, '^', 1));
  for (const LiveFeed* live : candidates) {
    if (!live->feed) continue;
    const bool is_only = candidates.size() == 1 && live->feed->establishments.size() == 1;
    for (const hl7::FeedEstablishment& hospital : live->feed->establishments) {
      if (is_only || (!name.empty() && hl7::answers_to(hospital, name))) return hospital.id;
    }
  }
  return {};
}

void RefusedOrders::answered(const MessageFacts& message, const Verdict& verdict) {
  if (const hl7::Refusal* refusal = refusal_in(verdict)) refused(message, *refusal);
  if (taken_in(verdict)) got_through(message);
}

void RefusedOrders::refused(const MessageFacts& message, const hl7::Refusal& refusal) {
  const std::optional<Intent> whole = whole_intent(message, refusal);
  const auto orders = whole ? std::vector<hl7::Outline::Order>(1) : orders_at_stake(message);
  if (orders.empty() && !message.patient.empty()) refused_text(message, refusal);
  const bool is_allergy = message.type == "ADT" && !whole;
  const bool is_unknown = refusal.cause == hl7::RefusalCause::unknown_order;
  for (const hl7::Outline::Order& order : orders) {
    const Intent intent = whole.value_or(intent_of(order.control));
    if (is_routine(refusal.cause, intent, orders.size())) continue;
    NoteRefusedOrder entry;
    entry.hospital = message.hospital;
    // A cancellation that overtook its order is remembered, and applies when that order arrives.
    entry.subject = refusal_subject(is_unknown ? Intent::request : intent, message, order,
                                    !order.number.empty());
    entry.content = message.content;
    entry.feed = message.feed;
    entry.control = order.control;
    entry.order = order.number;
    entry.reason = std::string(is_allergy ? "Allergie refusée" : names_of(intent).heading) + " : " +
                   refusal.text;
    queue(room::refusal_key(entry.hospital, entry.subject), entry);
  }
  flush();
}

void RefusedOrders::refused_text(const MessageFacts& message, const hl7::Refusal& refusal) {
  using Found = std::vector<std::vector<Exam>>;
  NoteRefusedOrder entry;
  entry.hospital = message.hospital;
  entry.content = message.content;
  entry.feed = message.feed;
  entry.reason = "Information clinique refusée : " + refusal.text;
  const auto list = [this, entry](const Found& found) {
    for (const std::vector<Exam>& exams : found) {
      const auto exam = std::ranges::find_if(exams, [](const Exam& one) {
        return is_open(one) && !has(one.flags, ExamFlag::announced);
      });
      if (exam == exams.end()) continue;
      NoteRefusedOrder named = entry;
      named.order = exam->request.key.number;
      named.subject = room::hash_of(named.reason + named.order).low;
      queue(room::refusal_key(named.hospital, named.subject), named);
    }
    flush();
  };
  room_.lookup.find(message.patient, posted<Found>(room_.inbox, list));
}

void RefusedOrders::got_through(const MessageFacts& message) {
  for (const hl7::Outline::Order& order : orders_at_stake(message)) {
    const auto remove = [&](Intent intent, bool by_number) {
      const std::uint64_t subject = refusal_subject(intent, message, order, by_number);
      for (const EstablishmentId hospital : {message.hospital, EstablishmentId{}}) {
        queue(room::refusal_key(hospital, subject), std::nullopt);
      }
    };
    const Intent intent = intent_of(order.control);
    remove(intent, true);
    if (!message.outline.patient.empty()) remove(intent, false);
    if (intent == Intent::cancellation || order.control == "XO") remove(Intent::request, true);
  }
}

void RefusedOrders::queue(const MemoKey& key, std::optional<NoteRefusedOrder> entry) {
  // Removals are many, and leave half of the places to refusals.
  const std::size_t places = entry ? pending_refusals_max : pending_refusals_max / 2;
  if (pending_.size() < places || pending_.contains(key)) pending_[key] = std::move(entry);
}

void RefusedOrders::flush() {
  if (pending_.empty() || unanswered_ > 0) return;
  std::vector<MemoKey> keys;
  for (const auto& [key, entry] : pending_) keys.push_back(key);
  const auto recalled = [this,
                         changes = std::exchange(pending_, {})](const std::vector<Memo>& memos) {
    --unanswered_;
    for (const auto& change : changes) {
      const auto memo = std::ranges::find(memos, change.first, &Memo::key);
      const bool is_stored = memo != memos.end();
      const auto& entry = change.second;
      if (entry ? !is_stored || !room::repeats(*entry, *memo) : is_stored) propose(change);
    }
    flush();  // a repeated refusal must not wait until its order has got through elsewhere
  };
  ++unanswered_;
  room_.lookup.recall(std::move(keys), posted<std::vector<Memo>>(room_.inbox, recalled));
}

void RefusedOrders::propose(const Changes::value_type& change) {
  const auto& [key, entry] = change;
  ++unanswered_;
  room_.intake.propose(
      entry ? Command(*entry) : Command(ClearRefusedOrders{key.hospital, key.subject.low, {}}),
      posted<Answer>(room_.inbox, [this, change](const Answer& answer) {
        --unanswered_;
        if (is_not_now(answer.code) && !pending_.contains(change.first))
          queue(change.first, change.second);
        if (answer.code == Errc::ok) flush();
      }));
}

}  // namespace vigie::hospital
