// Keeps one room's list of refused messages up to date, so that regulators at every centre see a
// hospital that cannot get through. Runs on the listener's thread, and never delays an answer.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "messages/hl7/syntax/outline.hpp"
#include "messages/types/protocol/command.hpp"
#include "nodes/hospital/intake/order_run.hpp"
#include "nodes/hospital/live_feed.hpp"

namespace vigie::hospital {

/// What is known of a message whether or not it was understood.
struct MessageFacts {
  EstablishmentId hospital;  ///< 0: unknown
  std::string feed;
  std::string type;  ///< MSH-9.1
  hl7::Outline outline;
  std::size_t size_bytes = 0;
  std::uint64_t content = 0;            ///< a hash that a retry shares
  std::vector<ExamQuery> patient = {};  ///< finds the exams that a refused text may be about
};

MessageFacts message_facts(std::string_view frame, const hl7::Header& header, const LiveFeed& feed,
                           EstablishmentId hospital);
/// The hospital of a message that was not understood; 0: unknown.
/// @param candidates The feeds that share the listener and the sender's address.
EstablishmentId likely_hospital(std::string_view frame, const hl7::Header& header,
                                const std::vector<LiveFeed*>& candidates);

class RefusedOrders {
 public:
  explicit RefusedOrders(OrderRun::Ports room) : room_(std::move(room)) {}

  /// Lists a refused message. An accepted one removes its entries at the next flush().
  void answered(const MessageFacts& message, const Verdict& verdict);
  /// Proposes what the room does not have yet. Call about once a second.
  void flush();

 private:
  /// nullopt: the entry is to be removed.
  using Changes = std::map<MemoKey, std::optional<NoteRefusedOrder>>;

  void refused(const MessageFacts& message, const hl7::Refusal& refusal);
  /// A hospital sends the records of all its patients, so only one with an open exam is listed.
  void refused_text(const MessageFacts& message, const hl7::Refusal& refusal);
  void got_through(const MessageFacts& message);
  void queue(const MemoKey& key, std::optional<NoteRefusedOrder> entry);
  void propose(const Changes::value_type& change);

  OrderRun::Ports room_;
  Changes pending_;
  std::size_t unanswered_ = 0;
};

}  // namespace vigie::hospital
