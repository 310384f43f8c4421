// Can this fact change this protocol, at this stage? The entry node says what a fact is, and the
// room asks this question (T63). The answers are therefore part of level 12.
#pragma once

#include <cstdint>
#include <string_view>

#include "messages/types/assessment.hpp"

namespace vigie {

/// What a scan does to the patient. The default is a scan that has no protocol yet.
struct Exposure {
  bool may_inject = true;
  bool may_be_mr = true;
  bool has_begun = false;
};

enum class Relevance : std::uint8_t {
  shown,
  notified,  ///< the regulators hear of it once, without a task
  stops      ///< also after the scan, because the patient may then need care
};

constexpr Relevance relevance_of(HazardTopic topic, Exposure scan) {
  using enum Relevance;
  switch (topic) {
    case HazardTopic::allergy:
    case HazardTopic::renal:  // the danger is the contrast agent
      return scan.may_inject ? stops : shown;
    case HazardTopic::implant:
    case HazardTopic::precaution:  // the magnet, or the injection
      return scan.may_be_mr || scan.may_inject ? stops : shown;
    case HazardTopic::critical_analyte:  // it changes no protocol, but may change the urgency
      return scan.has_begun ? shown : notified;
    case HazardTopic::pregnancy:  // X-rays and MRI alike
    case HazardTopic::other:      // only a person can judge it
      break;
  }
  return stops;
}

/// The text of the event request_amended for Relevance::notified.
inline constexpr std::string_view critical_analyte_text = "critical_analyte";

}  // namespace vigie
