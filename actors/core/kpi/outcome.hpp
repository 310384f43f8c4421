// What the statistics count of one exam. It holds no name, number or text, and is small enough for
// a year of exams to be read in a fraction of a second.
#pragma once

#include <cstdint>
#include <optional>

#include "actors/core/kpi/incidents.hpp"
#include "actors/core/room/canonical.hpp"
#include "messages/types/exam.hpp"

namespace vigie::kpi {

struct Outcome {
  /// Numbers are stored in the search index.
  enum class End : std::uint8_t { open, signed_, refused, cancelled };

  ExamId exam;
  EstablishmentId hospital;
  SiteId origin;   ///< the centre that received the order
  SiteId reading;  ///< the centre of the reader who signed
  Urgency urgency = Urgency::p2;
  End end = End::open;
  FedTime received_at, first_image_at, deadline, signed_at;
  FedTime delivered_at = {};  ///< the first time that every recipient had the report
  Modality modality = Modality::unknown;
  CriticalResult critical = {};
  Incidents incidents = {};
  bool operator==(const Outcome&) const = default;
};

constexpr Outcome::End last_of(Outcome::End) { return Outcome::End::cancelled; }
constexpr CriticalResult::State last_of(CriticalResult::State) {
  return CriticalResult::State::closed;
}
template <class F, room::Is<Outcome> T>
void fields(F&& f, T& x) {
  f(x.exam, x.hospital, x.origin, x.reading, x.urgency, x.end, x.received_at, x.first_image_at,
    x.deadline, x.signed_at, x.delivered_at, x.modality, x.critical.state, x.critical.wait,
    x.incidents.bits);
}

/// Nothing for an exam that stands for no patient of its own: a synthetic exam, a child exam, or an
/// order that was joined to its phoned request.
std::optional<Outcome> outcome_of(const Exam& exam);

}  // namespace vigie::kpi
