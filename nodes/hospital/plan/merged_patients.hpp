// Orders that still come under a patient number that the hospital has merged into another.
//
// The room knows a merge as long as it holds an exam that the merge renumbered, at every node. A
// merge that found no exam is only in the memory of the listener that received it.
#pragma once

#include <cstddef>
#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "messages/hl7/orders/order.hpp"
#include "messages/types/exam.hpp"

namespace vigie::hospital {

/// The patient whose number has replaced that of an order.
struct Successor {
  PatientKey key;
  AgeClass age_class = AgeClass::unknown;
  std::string record;      ///< sealed: the identity alone
  bool has_order = false;  ///< an exam of theirs has the order's number already
};

/// The last merges that a listener has received. On the listener's thread.
class MergedPatients {
 public:
  /// Ignores an order that is no merge or change of number.
  void remember(const hl7::Order& order);
  std::optional<Successor> successor_of(const hl7::Order& order) const;

 private:
  static constexpr std::size_t merges_max = 4096;
  struct Merge {
    EstablishmentId establishment;
    std::string prior, next;
    std::vector<hl7::PatientNumber> prior_numbers;
    Successor successor;
  };
  std::deque<Merge> merges_;  ///< the oldest first
};

/// The patient of `exam` had the order's patient number before, and has another now.
bool had_number_of(const Exam& exam, const hl7::Order& order);
/// @param renumbered Exams of which had_number_of() holds. nullopt: there is none.
std::optional<Successor> successor_in(const std::vector<Exam>& renumbered, const hl7::Order& order);

/// Gives a new request to the successor, with a note. Where the order describes somebody else (the
/// hospital may use one number for all unknown patients), it only adds the note.
/// @return false: a regulator must decide whose exam it is.
bool follow_merge(const Successor& successor, Request& request);

}  // namespace vigie::hospital
