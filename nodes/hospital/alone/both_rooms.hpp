// Matches the orders of one HL7 message against the exams of the local room and of the shared copy
// together, so that a second patient or procedure under one order number is never confused.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>
#include <vector>

#include "nodes/hospital/alone/message_store.hpp"
#include "nodes/hospital/intake/order_run.hpp"
#include "nodes/hospital/plan/order_matches.hpp"

namespace vigie::hospital {

/// The subjects of any message about this order, or of an ADT message about its patient.
std::vector<Subject> subjects_of(const hl7::Order& order, std::string_view federation);
std::vector<Subject> subjects_of(const OrderKey& key, const PatientKey& patient,
                                 std::string_view federation);
Subject subject_of_engine(std::string_view feed, std::string_view federation);

/// Orders are named by their position in the message.
class BothRooms {
 public:
  using Done = std::function<void(const std::shared_ptr<const BothRooms>&)>;

  /// @param shared Only its lookup and inbox are used.
  /// @param done Runs on the listener's thread. Gets null after an exception.
  static void look_up(ExamLookup& local, const OrderRun::Ports& shared, OrderRun::Context context,
                      std::vector<hl7::Order> orders, Done done);

  BothRooms(OrderRun::Context context, std::vector<hl7::Order> orders);
  BothRooms(const BothRooms&) = delete;
  BothRooms& operator=(const BothRooms&) = delete;

  /// Where both rooms have an order, only the local exam takes part.
  const OrderMatches& matches() const { return *matches_; }
  /// The exams that the order refers to; for an ADT message, those of its patient.
  std::vector<const Exam*> exams_of(std::size_t i) const;
  bool is_local(const Exam& exam) const;
  /// The shared copy's exam with the same order key; nullptr: none.
  const Exam* in_shared_copy(const Exam& exam) const;
  /// The order as received.
  const hl7::Order& received(std::size_t i) const { return received_[i]; }
  /// received(), for a new local exam: under a key that no other exam of either room has, and with
  /// the allergies and implants that the patient's shared exams record.
  hl7::Order as_new_order(std::size_t i) const;

 private:
  using Found = std::vector<std::vector<Exam>>;
  void match(const Found& local, const Found& shared);

  OrderRun::Context context_;
  std::vector<hl7::Order> received_, orders_;
  OrderQueries queries_;
  std::vector<Exam> local_, shared_;
  std::vector<OrderCandidates> order_candidates_;
  std::optional<Surroundings> around_;
  std::optional<OrderMatches> matches_;
};

/// Decides which room gets each order of an HL7 message while the centre works alone or returns.
///
///   the order refers to             local room is open              otherwise
///   a local exam                    local room                      local room
///   ... that is also ready, shared  local room, and stored          local room, and stored
///   a shared exam, not ready        taken over, then local room     shared room
///   a shared exam, ready or later   stored                          shared room
///   no exam, and can create one     local room                      shared room
///   no exam (a cancel, a status)    stored                          shared room
///   a patient (ADT)                 local room, and stored          both, if there is a local exam
///
/// An order for the shared room is stored too if a stored message has the same subject, or if
/// another order of its message is not for the shared room.
struct RoomChoice {
  bool is_for_shared_room = false;   ///< the whole message; the other members are then unused
  std::vector<ExamId> to_take_over;  ///< before `local` is run
  std::vector<hl7::Order> local;
  /// Stored, and also shown to the local room, which refuses them but remembers them.
  std::vector<hl7::Order> early_cancellations;
  std::vector<std::size_t> stored;    ///< positions in the message
  std::vector<Subject> subjects;      ///< of those
  LogIndex seen;                      ///< see StoredMessage
  std::vector<StoredChange> changes;  ///< likewise
  std::vector<ExamId> stored_exams;   ///< that those refer to, for the acknowledgement
};

RoomChoice choose_rooms(const BothRooms& rooms, bool is_local_room_open, const MessageStore& store);

}  // namespace vigie::hospital
