// Turns the orders of one HL7 message, or of one client's request, into commands, given the exams
// that the room has for them.
//
// An order never changes which patient an exam belongs to. If it names another patient than the
// exam with its number, a feed's order becomes an exam of its own, and a regulator sees both. A
// client's order is refused, because its user can correct the number.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "actors/core/room/rules/context.hpp"
#include "config/settings/feed_settings.hpp"
#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/payload/message_time.hpp"
#include "messages/hl7/syntax/refusal.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/exam.hpp"
#include "messages/types/node/exam_lookup.hpp"
#include "nodes/hospital/plan/patient_match.hpp"

namespace vigie::hospital {

/// An order and the exams that it may refer to.
struct OrderCandidates {
  const hl7::Order* order = nullptr;
  std::vector<Exam> exams;
  std::vector<Exam> renumbered = {};  ///< whose patient had the order's number before a merge
  std::optional<Successor> successor = {};
};

struct Step {
  Command command;
  const hl7::Order* order;
  bool is_optional = false;  ///< the message is accepted even if the room refuses this
};

struct Plan {
  std::vector<Step> steps;
  std::vector<ExamId> unchanged;  ///< known exams about which the message says nothing new
  /// One of several orders is unknown: the steps are carried out, and then this is the answer.
  std::optional<hl7::Refusal> final_refusal = {};
};

/// A client sends only new orders, and looks up only the open exam with each one's key.
enum class OrderSource { feed, client };

struct Surroundings {
  const Directory& directory;
  std::string_view federation;
  /// An exam that was not found does not exist: a read barrier or the room confirms it.
  bool is_sure = false;
  /// The room has answered that the message's new orders differ from the versions that it has.
  bool is_news = false;
  settings::FeedUnknownStatus unknown_status = settings::FeedUnknownStatus::list;
  hl7::TimeReference time = {};
  OrderSource source = OrderSource::feed;
  std::span<const Exam> archived = {};  ///< the records of exams for which has_left() is true
};

/// Refuses the whole message if one of its orders can never be accepted. New requests come first,
/// in one command.
std::variant<Plan, hl7::Refusal> plan(const std::vector<OrderCandidates>& orders,
                                      const Surroundings& around);

// Predicates on how far an exam has progressed, used when an order is planned.

/// All that the room still knows of it is its number: it is over since long.
inline bool has_left(const Exam& exam) {
  return exam.state == ExamState::closed && exam.request.sealed.empty();
}

/// Over, and nobody has read it.
inline bool is_ended(const Exam& exam) {
  return exam.state == ExamState::refused || exam.state == ExamState::cancelled;
}

inline bool is_cancelled_by_hospital(const Exam& exam) {
  const auto& all = exam.timeline;
  const auto last = std::find_if(all.rbegin(), all.rend(), [](const TimelineItem& item) {
    return item.event == static_cast<std::uint8_t>(EventKind::exam_cancelled);
  });
  return exam.state == ExamState::cancelled && last != all.rend() && !last->by;
}

inline bool is_unregulated(const Exam& exam) {
  const ExamState state = has(exam.flags, ExamFlag::announced) ? exam.state : stage_of(exam);
  return state == ExamState::requested || state == ExamState::in_regulation ||
         state == ExamState::needs_info;
}

/// Plain films are made before anybody is asked.
inline bool is_early(const Exam& exam) {
  const Modality modality = exam.request.modality;
  return is_unregulated(exam) && modality != Modality::cr && modality != Modality::dx;
}

}  // namespace vigie::hospital
