#include "nodes/hospital/intake/feed_intake.hpp"

#include <algorithm>
#include <chrono>
#include <map>
#include <utility>

#include "actors/core/delivery/report_message.hpp"
#include "actors/core/room/state/canonical.hpp"
#include "messages/hl7/engines/engine_result.hpp"
#include "messages/hl7/orders/fields.hpp"
#include "messages/hl7/orders/map.hpp"
#include "messages/hl7/syntax/ack.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/intake/trial_room.hpp"
#include "nodes/hospital/live_feed.hpp"
#include "nodes/hospital/refusals.hpp"
#include "ops/telemetry/exception_boundary.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::hospital {
namespace {

constexpr std::size_t new_names_max = 16;

/// The name of its hospital, where the feed does not know it but took the message all the same.
std::string new_name_in(const Prepared& prepared) {
  const auto* orders = std::get_if<std::vector<hl7::Order>>(&prepared.content);
  return orders == nullptr ? std::string{} : orders->front().new_name;
}

bool begins_with(const Prepared& prepared, hl7::Action action) {
  const auto* orders = std::get_if<std::vector<hl7::Order>>(&prepared.content);
  return orders != nullptr && orders->front().action == action;
}

/// The message does not name a hospital of this feed: perhaps another's that shares the listener.
bool is_of_another(const Prepared& prepared) {
  const auto* refusal = std::get_if<hl7::Refusal>(&prepared.content);
  return std::holds_alternative<Errc>(prepared.content) || !new_name_in(prepared).empty() ||
         begins_with(prepared, hl7::Action::nothing) ||
         (refusal != nullptr && refusal->code == hl7::ErrorCode::unknown_key);
}

/// Once for each; a system that sends ever new ones is told of no longer.
void tell_new_name(LiveFeed& feed, const std::string& name) {
  if (feed.new_names.size() >= new_names_max || !feed.new_names.insert(name).second) return;
  telemetry::log_warning("hospital_name_is_new",
                         {{"feed", feed.settings.name}, {"received", name}});
}

/// The message's own name for a cancel, with all that it says; empty: it is none, or has no name.
std::string name_of_cancel(const std::string& control_id, const std::vector<hl7::Order>& orders) {
  const bool cancels = std::any_of(orders.begin(), orders.end(), [](const hl7::Order& order) {
    return order.action == hl7::Action::cancel;
  });
  if (control_id.empty() || !cancels) return {};
  std::string name = control_id;
  for (const hl7::Order& order : orders) {
    name += ' ' + std::to_string(order.content_hash.high) + std::to_string(order.content_hash.low);
  }
  return name;
}

void remember_cancel(LiveFeed& feed, const std::string& name, const hl7::Taken& answer) {
  constexpr std::size_t remembered_max = 64;
  feed.cancels.emplace_back(name, answer);
  if (feed.cancels.size() > remembered_max) feed.cancels.pop_front();
}

/// Rules out feeds by the hospital that a frame names, so that it is not mapped once for each of
/// the many feeds behind one gateway.
class NamedHospital {
 public:
  explicit NamedHospital(const Frame& frame) : frame_(frame) {}

  bool may_be_of(const hl7::Feed& feed) {
    const auto [at, is_new] = names_.try_emplace(feed.charset);
    if (is_new) {
      const auto message = hl7::Message::parse(frame_.content, feed.charset);
      if (message) at->second = hl7::hospital_named_in(*message);
    }
    const std::string& name = at->second;
    return name.empty() || std::ranges::any_of(feed.establishments, [&](const auto& hospital) {
             return hl7::answers_to(hospital, name);
           });
  }

 private:
  const Frame& frame_;
  std::map<std::optional<hl7::Charset>, std::string> names_;  ///< as read in each character set
};

/// The value is clinical data and stays out of the log.
void log_unrecognised(const LiveFeed& feed, const std::vector<NoteFinding>& results) {
  if (!std::ranges::contains(results, vigie::Verdict::unknown, &NoteFinding::verdict)) return;
  telemetry::log_warning("engine_result_unrecognised",
                         {{"feed", feed.settings.name},
                          {"advice",
                           "the exam shows the engine's code and value: add them to a "
                           "[[feed.finding]], or the code to ignored_codes"}});
}

void log_not_taken(const Prepared& prepared, Errc code) {
  const std::string_view advice =
      code == Errc::bad_configuration
          ? "the directory does not list this centre in the hospital's `doors`: add it there, or "
            "have the hospital send to a listed centre"
      : code == Errc::unknown_establishment
          ? "the directory has none of the feed's `establishments`: add them, or correct the names"
          : "the connection was reset, and the hospital must send the message again";
  const bool is_named = prepared.sender && !prepared.sender->empty();
  telemetry::log_warning("message_not_taken", {{"feed", prepared.feed->settings.name},
                                               {"code", code},
                                               {"establishment", is_named ? *prepared.sender : "-"},
                                               {"advice", advice}});
}

/// As much as can be read of a frame whose reading threw. Any step may be the one that throws.
Prepared unreadable(const std::vector<LiveFeed*>& candidates, std::string_view frame) {
  const auto active =
      std::ranges::find_if(candidates, [](auto* one) { return one->feed.has_value(); });
  Prepared out;
  out.feed = active == candidates.end() ? candidates.front() : *active;
  out.content = internal_error();
  out.facts.feed = out.feed->settings.name;
  out.facts.content = room::hash_of(frame).low;
  (void)telemetry::completes("hl7_header", [&] {
    out.header = hl7::read_header(frame, {});
    out.facts = message_facts(frame, out.header, *out.feed, {});
    out.facts.hospital = likely_hospital(frame, out.header, candidates);
  });
  for (LiveFeed* one : candidates) {
    if (one->feed && std::ranges::contains(one->feed->establishments, out.facts.hospital,
                                           &hl7::FeedEstablishment::id)) {
      out.feed = one;
      out.facts.feed = one->settings.name;
      break;
    }
  }
  return out;
}

}  // namespace

FeedIntake::FeedIntake(OrderRun::Ports ports, TrialRoom& trial, std::string federation,
                       telemetry::DoorMetrics& metrics)
    : ports_(std::move(ports)),
      trial_(trial),
      federation_(std::move(federation)),
      metrics_(metrics) {}

Prepared FeedIntake::choose_feed(const std::vector<LiveFeed*>& candidates,
                                 const Frame& frame) const {
  Prepared chosen = understand(*candidates.front(), frame);
  NamedHospital named(frame);
  for (std::size_t i = 1; i < candidates.size() && is_of_another(chosen); ++i) {
    if (!candidates[i]->feed) continue;
    const bool is_unread = std::holds_alternative<Errc>(chosen.content);
    if (!is_unread && !named.may_be_of(*candidates[i]->feed)) continue;
    Prepared other = understand(*candidates[i], frame);
    if (is_unread || !is_of_another(other)) chosen = std::move(other);
  }
  // An acknowledgement fits any feed, but those of a trial or an engine would ignore it.
  if (std::holds_alternative<hl7::AckReading>(chosen.content)) {
    const auto live = std::ranges::find_if(candidates, [](const LiveFeed* one) {
      return one->feed && !one->settings.trial && !one->settings.engine;
    });
    if (live != candidates.end()) chosen.feed = *live;
  }
  return chosen;
}

/// An inactive feed reads no message, so its hospital is known only if there is no other candidate.
std::optional<std::string> FeedIntake::sender_of(const Prepared& prepared,
                                                 bool is_only_feed) const {
  const settings::FeedSettings& feed = prepared.feed->settings;
  if (feed.trial || feed.engine) return std::nullopt;
  if (const auto* orders = std::get_if<std::vector<hl7::Order>>(&prepared.content)) {
    const Establishment* hospital =
        directory_->establishment(orders->front().request.establishment);
    if (hospital) return hospital->name;
  } else if (is_only_feed && std::holds_alternative<Errc>(prepared.content)) {
    return feed.establishments.size() == 1 ? feed.establishments.front() : "";
  }
  return std::nullopt;
}

Prepared FeedIntake::read(const std::vector<LiveFeed*>& candidates, const Frame& frame) const {
  Prepared chosen = choose_feed(candidates, frame);
  const std::string name = new_name_in(chosen);
  if (!name.empty() && candidates.size() > 1 && begins_with(chosen, hl7::Action::update_context)) {
    hl7::Order nothing;
    nothing.action = hl7::Action::nothing;
    chosen.content = std::vector{std::move(nothing)};
  } else if (!name.empty() && candidates.size() > 1) {
    chosen.content = hl7::unknown_hospital({"MSH", 1, 4}, name);
  } else if (!name.empty()) {
    tell_new_name(*chosen.feed, name);
  }
  chosen.sender = sender_of(chosen, candidates.size() == 1);
  const auto* orders = std::get_if<std::vector<hl7::Order>>(&chosen.content);
  chosen.facts = message_facts(frame.content, chosen.header, *chosen.feed,
                               orders ? orders->front().request.establishment
                                      : likely_hospital(frame.content, chosen.header, candidates));
  return chosen;
}

Prepared FeedIntake::prepare(const std::vector<LiveFeed*>& candidates, const Frame& frame) {
  Prepared chosen;
  if (!telemetry::completes("hl7_reading", [&] { chosen = read(candidates, frame); }))
    chosen = unreadable(candidates, frame.content);
  if (chosen.written) chosen.feed->feed->written = chosen.written;
  metrics_.feed_messages.of(chosen.feed->settings.name).add();
  if (router_) chosen.bytes = frame.content;
  chosen.arrived = std::chrono::steady_clock::now();
  chosen.feed->last_message = steady_now();
  return chosen;
}

Prepared FeedIntake::understand(LiveFeed& feed, const Frame& frame) const {
  Prepared out;
  out.feed = &feed;
  out.content = feed.why_inactive;
  if (!feed.feed) return out;
  out.header = hl7::read_header(frame.content, feed.feed->charset);
  out.too_long = frame.too_long;
  if (frame.too_long) {
    out.content = refusal_of(Errc::too_large);
    return out;
  }
  const auto message = hl7::Message::parse(frame.content, feed.feed->charset);
  if (!message) {
    out.content = message.refusal();
    return out;
  }
  if (out.header.type == "ACK" || (message->find("MSA") && !message->find("ORC"))) {
    out.content = hl7::parse_ack(frame.content, {}, *feed.feed);
    return out;
  }
  if (message->is_beyond_ascii()) out.written = message->charset();
  if (feed.feed->engine) {
    auto results = hl7::map_engine_result(*message, *feed.feed);
    if (!results) out.content = results.refusal();
    if (results) out.content = std::move(results).value();
    return out;
  }
  auto orders = hl7::map_message(*message, *feed.feed, french_day(utc_now()));
  if (!orders) {
    out.content = orders.refusal();
    return out;
  }
  out.alone = std::any_of(orders->begin(), orders->end(), [](const hl7::Order& order) {
    return order.action != hl7::Action::submit;
  });
  out.content = std::move(orders).value();
  return out;
}

void FeedIntake::run(Prepared given, std::function<void(Reply)> done) {
  if (std::holds_alternative<hl7::AckReading>(given.content))
    return take_acknowledgement(given, done);
  const auto prepared = std::make_shared<Prepared>(std::move(given));
  decide(prepared, [this, prepared, done = std::move(done)](Verdict verdict) {
    done(reply_to(*prepared, verdict));
    list_refusal(*prepared, verdict);
  });
}

/// An acknowledgement gets a commit answer if MSH-15 asks for one, and never an application's.
void FeedIntake::take_acknowledgement(const Prepared& prepared,
                                      const std::function<void(Reply)>& done) {
  const LiveFeed& feed = *prepared.feed;
  if (!feed.feed) return done({{}, true});
  hl7::Header header = prepared.header;
  header.application_ack = "NE";
  const Reply reply = acknowledge(header, feed, hl7::Taken{});
  const auto& ack = std::get<hl7::AckReading>(prepared.content);
  if (!ack.is_rejection() || feed.settings.trial || feed.settings.engine) return done(reply);
  rejections_.add({ack, prepared.facts.hospital, feed.settings.name, directory_},
                  [reply, done](Errc code) { done(code == Errc::ok ? reply : Reply{{}, true}); });
}

void FeedIntake::take_rejection(LiveFeed& feed, const hl7::AckReading& ack) {
  rejections_.add({ack, likely_hospital({}, {}, {&feed}), feed.settings.name, directory_},
                  [](Errc) {});
}

/// A local room's list ends with that room, so the shared room gets each entry too.
void FeedIntake::list_refusal(const Prepared& prepared, const Verdict& verdict) {
  const hl7::Refusal* refusal = refusal_in(verdict);
  const bool is_internal = refusal && is_internal_error(*refusal);
  if (prepared.feed->settings.trial || (prepared.feed->settings.engine && !is_internal)) return;
  MessageFacts facts = prepared.facts;
  const bool loses_text = refusal && facts.outline.has_text && directory_;
  if (const auto* hospital = loses_text ? directory_->establishment(facts.hospital) : nullptr) {
    for (const std::string& number : facts.outline.patient_numbers)
      facts.patient.push_back({{}, patient_key(federation_, hospital->legal_entity, number)});
  }
  refused_.answered(facts, verdict);
  if (local_room_ && local_room_->phase() == LocalRoomPort::Phase::open) {
    refused_locally_->answered(facts, verdict);
  }
}

void FeedIntake::list_lost(LiveFeed& feed, const std::string& content) {
  hl7::Refusal refusal = internal_error();
  add_caveat(refusal,
             ". L'établissement l'ignore : son message a été acquitté pendant l'autonomie");
  list_refusal(unreadable({&feed}, content), {hl7::Answer(std::move(refusal))});
}

void FeedIntake::second_passed() {
  rejections_.retry();
  refused_.flush();
  if (local_room_ && local_room_->phase() == LocalRoomPort::Phase::open) refused_locally_->flush();
}

void FeedIntake::set_router(Router& router, LocalRoomPort& local_room) {
  router_ = &router;
  local_room_ = &local_room;
  const OrderRun::Ports local{local_room, local_room, ports_.inbox};
  rejections_.set_local_room(local);
  refused_locally_.emplace(local);
}

void FeedIntake::decide(const std::shared_ptr<Prepared>& prepared,
                        std::function<void(Verdict)> done) {
  if (const auto* code = std::get_if<Errc>(&prepared->content)) return done({*code});
  if (const auto* refusal = std::get_if<hl7::Refusal>(&prepared->content)) {
    return done({hl7::Answer(*refusal)});
  }
  Received message = received_in(*prepared);
  LiveFeed* feed = message.feed;
  log_unrecognised(*feed, message.results);
  const std::string cancel = name_of_cancel(message.control_id, message.orders);
  for (const auto& [name, answer] : feed->cancels) {
    if (name == cancel) return done({hl7::Answer(answer)});
  }
  auto decided = [feed, cancel, done = std::move(done)](Verdict verdict) {
    const hl7::Taken* taken = taken_in(verdict);
    if (taken && !cancel.empty()) remember_cancel(*feed, cancel, *taken);
    done(std::move(verdict));
  };
  if (router_ && !feed->settings.trial && router_->is_needed()) {
    return router_->run(std::move(message), std::move(prepared->bytes), std::move(decided));
  }
  run_in(ports_of(*feed), std::move(message), std::move(decided));
}

/// Moves the orders or results out of `prepared`.
Received FeedIntake::received_in(Prepared& prepared) {
  LiveFeed* feed = prepared.feed;
  const bool trial = feed->settings.trial;
  OrderRun::Context context{trial ? trial_.directory() : directory_, federation_, feed->can_tell(),
                            feed->settings.unknown_status};
  context.time = {[feed](UtcTime utc) { return feed->clock.offset_minutes(utc); }, utc_now()};
  if (!trial) context.feed = feed->settings.name;
  context.answer_directly = feed->answer_directly;
  context.count_acknowledgement = [this, feed] {
    metrics_.text_acknowledgements.of(feed->settings.name).add();
  };
  Received message{feed, std::move(context), prepared.header.control_id, {}, {}};
  if (auto* results = std::get_if<std::vector<NoteFinding>>(&prepared.content)) {
    message.results = std::move(*results);
  } else {
    message.orders = std::get<std::vector<hl7::Order>>(std::move(prepared.content));
  }
  return message;
}

Result<Received> FeedIntake::parse(LiveFeed& feed, const std::string& content,
                                   const std::vector<std::size_t>& positions) {
  Prepared prepared = understand(feed, {content, false});
  if (const auto* code = std::get_if<Errc>(&prepared.content)) {
    return Error{*code, "the feed is inactive"};
  }
  if (const auto* refusal = std::get_if<hl7::Refusal>(&prepared.content)) {
    return Error{Errc::bad_value, refusal->place.text() + " is refused"};
  }
  Received message = received_in(prepared);
  std::vector<hl7::Order> orders;
  for (const std::size_t position : positions) {
    if (position >= message.orders.size()) return Error{Errc::bad_value, "an order is missing"};
    orders.push_back(std::move(message.orders[position]));
  }
  message.orders = std::move(orders);
  return message;
}

OrderRun::Ports FeedIntake::ports_of(const LiveFeed& feed) const {
  return feed.settings.trial ? OrderRun::Ports{trial_, trial_, ports_.inbox} : ports_;
}

Reply FeedIntake::reply_to(const Prepared& prepared, const Verdict& verdict) {
  const std::string& name = prepared.feed->settings.name;
  const auto answered = [&](telemetry::Histogram& seconds) {
    const std::chrono::duration<double> took = std::chrono::steady_clock::now() - prepared.arrived;
    seconds.observe(took.count());
  };
  if (const auto* code = std::get_if<Errc>(&verdict.answer)) {
    answered(metrics_.answer_seconds.of("none"));
    metrics_.rejected_mllp.of(errc_name(*code)).add();
    log_not_taken(prepared, *code);
    return {{}, true};
  }
  // The directory has taken the feed away meanwhile: whoever has it now is asked again.
  if (!prepared.feed->feed) return {{}, true};
  const auto& answer = std::get<hl7::Answer>(verdict.answer);
  const auto* refusal = std::get_if<hl7::Refusal>(&answer);
  const auto* taken = std::get_if<hl7::Taken>(&answer);
  if (taken && taken->stored == hl7::Stored::nothing) metrics_.feed_unconcerned.of(name).add();
  answered(metrics_.answer_seconds.of(refusal ? "refused" : "taken"));
  if (refusal) {
    const std::string reason = prepared.too_long
                                   ? std::string(errc_name(Errc::too_large))
                                   : telemetry::hl7_reason(static_cast<int>(refusal->code));
    metrics_.rejected_mllp.of(reason).add();
    telemetry::log_info("message_refused",
                        {{"feed", name}, {"reason", reason}, {"place", refusal->place.text()}});
    if (!refusal->received.empty()) {
      telemetry::log_warning("hospital_not_known",
                             {{"feed", name}, {"received", refusal->received}});
    }
  }
  if (prepared.feed->settings.trial) {
    trial_.note(name, hl7::timestamp(prepared.feed->clock.at(utc_now())),
                prepared.header.control_id, answer);
  }
  Reply reply = acknowledge(prepared.header, *prepared.feed, answer);
  reply.is_stored = taken && taken->stored != hl7::Stored::nothing;
  return reply;
}

/// If the message's own header cannot be echoed, its id alone must do.
Reply FeedIntake::acknowledge(const hl7::Header& header, const LiveFeed& feed,
                              const hl7::Answer& answer) {
  Reply reply;
  const auto echoes = [&](const hl7::Header& echoed) {
    return telemetry::completes("hl7_acknowledgement", [&] {
      reply.messages = hl7::build_ack(echoed, *feed.feed, answer, next_id(),
                                      hl7::timestamp(feed.clock.at(utc_now())));
    });
  };
  if (echoes(header)) return reply;
  hl7::Header plain;
  plain.found = true;
  plain.control_id = header.control_id;
  reply.reset = !echoes(plain);
  return reply;
}

/// At most 19 signs: MSH-10 has room for 20.
std::string FeedIntake::next_id() {
  return std::to_string(utc_now().value) + "-" + std::to_string(++answers_ % 100'000);
}

}  // namespace vigie::hospital
