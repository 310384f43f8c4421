// The delivery ledger of an exam: one row for each message to each of its hospital's feeds.
// A row is identified by its `version` and `recipient`, and a feed gets its rows in list order.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/time.hpp"

namespace vigie {

enum class DeliveryKind : std::uint8_t {
  report,            ///< a signed version, which may be a withdrawal
  ending,            ///< the exam was refused or cancelled
  preliminary,       ///< from level 10 on
  protocol,          ///< from level 11 on, like the next two
  not_cancelled,     ///< a cancellation came too late
  chart_withdrawal,  ///< withdraws the report from a FormerChart
  recall             ///< from level 13 on: the report was written for another side or procedure
};

// A message that is not a signed version has a reserved number. That of an ending is 0.
inline constexpr ReportVersion preliminary_version{0xffff}, protocol_message{0xfffe},
    not_cancelled_message{0xfffd}, recall_message{0xfffc};
constexpr ReportVersion chart_withdrawal_message(std::uint8_t chart) {
  return {static_cast<std::uint16_t>(0xff00 + chart)};
}

constexpr DeliveryKind delivery_kind(ReportVersion version) {
  if (!version) return DeliveryKind::ending;
  if (version < chart_withdrawal_message(0)) return DeliveryKind::report;
  if (version == preliminary_version) return DeliveryKind::preliminary;
  if (version == protocol_message) return DeliveryKind::protocol;
  if (version == recall_message) return DeliveryKind::recall;
  return version == not_cancelled_message ? DeliveryKind::not_cancelled
                                          : DeliveryKind::chart_withdrawal;
}

/// Delivery::recipient of the answer to a feed that is not among its hospital's recipients.
inline constexpr std::uint8_t unlisted_recipient = 0x7f;

/// `failed` is no longer retried: a person closed it, or it was rejected after its acknowledgement.
enum class DeliveryState : std::uint8_t { pending, acked, failed };
/// The worst result of the tries that reached the hospital.
enum class DeliveryFault : std::uint8_t { none, unanswered, refused };

struct Delivery {
  ReportVersion version;
  std::uint8_t recipient = 0;  ///< position in the establishment's recipients
  SiteId owner = {};           ///< the centre that sends it (rule D14)
  DeliveryState state = DeliveryState::pending;
  FedTime since = {};  ///< when this owner was named
  std::string detail = {};
  // From level 11 on.
  LogIndex issued = {};  ///< the entry that made it pending
  FedTime issued_at = {};
  /// The identity that it goes under. 0: the exam's patient; N: Exam::former_charts[N - 1].
  std::uint8_t chart = 0;
  DeliveryFault fault = DeliveryFault::none;
  bool is_escalated = false;   ///< a notice has had its tasks opened
  std::uint16_t id_count = 0;  ///< how often it has needed a new MSH-10
  std::string feed = {};       ///< of unlisted_recipient

  DeliveryKind kind() const { return delivery_kind(version); }
  /// It is not the exam's result, and has timeouts and tasks of its own.
  bool is_notice() const { return kind() >= DeliveryKind::protocol; }
  /// It tells the hospital not to use a report that it may have.
  bool is_retraction() const { return kind() >= DeliveryKind::chart_withdrawal; }
  bool has_report() const {
    return kind() == DeliveryKind::report || kind() == DeliveryKind::preliminary;
  }
  bool is_refused() const {
    return state == DeliveryState::failed ||
           (state == DeliveryState::pending && fault == DeliveryFault::refused);
  }
  bool operator==(const Delivery&) const = default;
};

/// An identity under which the report may have arrived before a merge or a move.
struct FormerChart {
  PatientKey patient;
  std::string sealed;            ///< identity_part() of the patient payload
  FedTime until;                 ///< when the exam left it
  bool has_report = true;        ///< no withdrawal has been issued for it since
  bool is_other_person = false;  ///< so the report must not stay there
  bool operator==(const FormerChart&) const = default;
};
inline constexpr std::size_t former_charts_max = 8;

}  // namespace vigie
