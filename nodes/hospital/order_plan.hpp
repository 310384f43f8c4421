// What the orders of an HL7 message become, given what the room knows of them. No order changes
// whose exam it is: what names another patient than the exam of its number is an exam of its own,
// and a regulator sees both.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "config/settings/feed_settings.hpp"
#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/payload/message_time.hpp"
#include "messages/hl7/syntax/refusal.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/node/exam_lookup.hpp"
#include "nodes/hospital/merged_patients.hpp"

namespace vigie::hospital {

/// An order and the exams that may be meant: what queries_for() found.
struct Looked {
  const hl7::Order* order = nullptr;
  std::vector<Exam> exams;
  std::vector<Exam> renumbered = {};  ///< whose patient had the order's number before a merge
  std::optional<Successor> successor = {};
};

struct Step {
  Command command;
  const hl7::Order* order;
  bool is_optional = false;  ///< the message is taken even if the room refuses this
};

struct Plan {
  std::vector<Step> steps;
  std::vector<ExamId> unchanged;  ///< known, and the message says nothing new of them
};

struct Surroundings {
  const Directory& directory;
  std::string_view federation;
  Level level;  ///< of the room's rules
  /// What is not found is in no room: this node has applied all that there was a moment ago.
  bool is_sure = false;
  /// The room has said that it did not have the message's new orders before, not as they are now.
  bool is_news = false;
  settings::FeedUnknownStatus unknown_status = settings::FeedUnknownStatus::list;
  hl7::TimeReference time = {};
};

/// What to look up before an order is planned.
std::vector<ExamQuery> queries_for(const hl7::Order& order, std::string_view federation);

/// All or nothing: what can never be taken refuses the whole message. New requests come first, in
/// one command.
std::variant<Plan, hl7::Refusal> plan(const std::vector<Looked>& orders,
                                      const Surroundings& around);

}  // namespace vigie::hospital
