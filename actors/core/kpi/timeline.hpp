// Reads an exam's timeline. A full timeline keeps its beginning and its end.
#pragma once

#include <algorithm>
#include <cstdint>

#include "messages/types/event.hpp"
#include "messages/types/exam.hpp"

namespace vigie::kpi {

/// The first item of that kind; nullptr if there is none.
inline const TimelineItem* first_of(const Exam& exam, EventKind kind) {
  const auto at =
      std::ranges::find(exam.timeline, static_cast<std::uint8_t>(kind), &TimelineItem::event);
  return at == exam.timeline.end() ? nullptr : &*at;
}

/// Its time; 0 if there is none.
inline FedTime first_time_of(const Exam& exam, EventKind kind) {
  const TimelineItem* first = first_of(exam, kind);
  return first ? first->at : FedTime{};
}

}  // namespace vigie::kpi
