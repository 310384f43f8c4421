// Events: what applying an entry made true. Past tense. Every node derives the same events from the
// same entry; subscriptions, timelines, logs and metrics are made of them and of nothing else.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/time.hpp"
#include "messages/types/exam.hpp"

namespace vigie {

/// events.inc.
enum class EventKind : std::uint8_t {
  none = 0,
#define EVENT(number, name, ...) name = number,
#include "messages/types/protocol/events.inc"
#undef EVENT
};
/// One more than the highest number.
// clang-format off
inline constexpr std::size_t event_kind_count = 1 + std::max({0
#define EVENT(number, ...) , number
#include "messages/types/protocol/events.inc"
#undef EVENT
});
// clang-format on
/// See command.hpp.
enum class ReaderMode : std::uint8_t;

/// What a reader or regulator needs to see of an exam, at the moment of an event.
struct ExamCard {
  ExamId exam;
  Epoch epoch;
  ExamState state = ExamState::none;
  Urgency urgency = Urgency::p2;
  Modality modality = Modality::unknown;
  Region region = Region::unknown;
  AgeClass age_class = AgeClass::unknown;
  ExamFlag flags = ExamFlag::none;
  EstablishmentId establishment;
  std::string placer_order;
  std::string procedure;
  std::string protocol;
  std::vector<std::string> studies;
  std::vector<std::string> priors;
  std::uint32_t images = 0;
  FedTime received_at, ready_at, deadline, offered_until;
  std::string callback_phone;
  std::string sealed;
  std::vector<std::string> answers;
  ExamId parent;  ///< of a reading once more
  Purpose purpose = Purpose::none;
  Side side = Side::none;
  std::string instructions;
  std::uint32_t revision = 0;  ///< Stops::revision()
  Concerns unacked = {};
  bool in_progress = false;             ///< the scan has not ended, so images may be missing
  VitalCue vital_cue = VitalCue::none;  ///< pending_cue()
  bool operator==(const ExamCard&) const = default;
};

struct Event {
  EventKind kind = EventKind::none;
  Urgency urgency = Urgency::p2;
  ExamState state = ExamState::none;  ///< of the exam, after
  LogIndex index;
  FedTime at;
  ExamId exam;
  SessionId session;  ///< whose screen it concerns; 0: no particular one
  PersonId by;        ///< who did it, or to whom it was given
  SiteId site;
  Epoch epoch;
  std::string text;   ///< code or number, never a patient's data
  ReaderMode mode{};  ///< with reader_changed and session_attached: as he is then
  /// Only with read_offered, read_accepted given at once, and what a regulator's desk shows.
  std::shared_ptr<const ExamCard> card;
  // For the node's own use, not on the wire:
  EstablishmentId hospital;  ///< of the exam
  bool by_time = false;      ///< before the command of its entry did anything

  bool missed_offer = false;  ///< sent with `mode`: the reader is away because an offer expired
};

std::string_view name_of(EventKind kind);  ///< "RequestSubmitted", ...
/// What a French desk says of it, before what it is about: "demande :".
std::string_view french_of(EventKind kind);

}  // namespace vigie
