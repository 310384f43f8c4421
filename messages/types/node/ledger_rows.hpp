// Questions about an exam's delivery ledger that both the room and the senders ask.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>

#include "messages/types/directory.hpp"
#include "messages/types/exam.hpp"

namespace vigie {

/// nullptr: there is no such row.
inline const Delivery* find_row(const Exam& exam, ReportVersion version, std::uint8_t recipient) {
  const auto at = std::ranges::find_if(exam.deliveries, [&](const Delivery& row) {
    return row.version == version && row.recipient == recipient;
  });
  return at == exam.deliveries.end() ? nullptr : &*at;
}

/// From level 11 on, the only row that may be sent to `recipient`. nullptr: none is pending.
inline const Delivery* first_pending(const Exam& exam, std::uint8_t recipient) {
  const auto at = std::ranges::find_if(exam.deliveries, [&](const Delivery& row) {
    return row.state == DeliveryState::pending && row.recipient == recipient;
  });
  return at == exam.deliveries.end() ? nullptr : &*at;
}

/// A report or the notice of an ending has been issued.
inline bool has_result_row(const Exam& exam) {
  return !std::ranges::all_of(exam.deliveries, &Delivery::is_notice);
}

inline bool is_missing_report(const Delivery& row) {
  return row.has_report() && row.state != DeliveryState::acked;
}

/// The exam is not DELIVERED before this row is acknowledged.
inline bool is_awaited(const Delivery& row) { return !row.is_notice() || row.is_retraction(); }

/// The hospital does not accept this signed version, and a later one waits behind it.
inline bool has_later_version(const Exam& exam, const Delivery& row) {
  return row.fault != DeliveryFault::none && row.kind() == DeliveryKind::report &&
         std::ranges::any_of(exam.deliveries, [&](const Delivery& later) {
           return later.recipient == row.recipient && later.kind() == row.kind() &&
                  later.version > row.version;
         });
}

/// Empty if the directory no longer has that recipient.
inline std::string feed_of(const Delivery& row, const Establishment& hospital) {
  return row.recipient < hospital.recipients.size() ? hospital.recipients[row.recipient] : row.feed;
}

}  // namespace vigie
