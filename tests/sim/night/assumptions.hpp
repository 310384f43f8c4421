// The delays and rates of the whole workflow (week.hpp). They are estimates, not measurements.
// Do not adjust one to improve a result.
#pragma once

#include <array>

#include "messages/types/base/time.hpp"
#include "messages/types/exam.hpp"

namespace vigie::night::assumed {

template <class T>
struct ByUrgency {
  std::array<T, urgency_count> values;
  constexpr T operator[](Urgency urgency) const {
    return values[static_cast<std::size_t>(urgency)];
  }
};

// Uniform delays.
struct Range {
  Millis low, high;
};
inline constexpr Range reaction{10_s, 60_s};  ///< of the service's staff, to a request or an alert
inline constexpr Range call{1_min, 3_min};
inline constexpr Range opening{20_s, 4_min};   ///< until a hospital on the board opens its news
inline constexpr Range transfer{20_s, 160_s};  ///< from the first image to the last
inline constexpr Range feed_ack{1_s, 3_s};

// The means of lognormal delays.
inline constexpr double variation = 0.5;
inline constexpr ByUrgency<Millis> decision{{1_min, 2_min, 2_min, 2_min}};
inline constexpr Millis answer = 5_min;  ///< once the hospital has the question
inline constexpr ByUrgency<Millis> protocol_to_scan{{10_min, 25_min, 45_min, 75_min}};
constexpr Millis scan(Modality modality) {
  return modality == Modality::mr ? 20_min : modality == Modality::ct ? 5_min : 3_min;
}
inline constexpr Millis hold = 15_min;
inline constexpr Millis more_images = 15_min;  ///< once the hospital has the request
inline constexpr Millis correction = 30_min;   ///< after the signature

// Shares of the exams.
inline constexpr ByUrgency<double> question_share{{0.02, 0.08, 0.08, 0.08}};
inline constexpr double revision_share = 0.03, no_injection_share = 0.01, hold_share = 0.02;
inline constexpr double message_to_hospital_share = 0.05, message_from_hospital_share = 0.03;
inline constexpr double more_images_share = 0.02, correction_share = 0.02;
inline constexpr ByUrgency<double> critical_share{{0.15, 0.05, 0.02, 0.01}};

inline constexpr ByUrgency<std::uint32_t> deferral_minutes{{15, 30, 60, 60}};
/// A reader who acts before a P0's target, or before their deferral ends, does it this much
/// earlier.
inline constexpr Millis margin = 1_min;
inline constexpr Millis first_result_min = 3_min;  ///< of reading

}  // namespace vigie::night::assumed
