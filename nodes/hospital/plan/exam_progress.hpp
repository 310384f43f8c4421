// Predicates on how far an exam has progressed, used when an order is planned.
#pragma once

#include <algorithm>
#include <cstdint>

#include "actors/core/room/context.hpp"
#include "messages/types/exam.hpp"

namespace vigie::hospital {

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

inline bool has_begun(const Exam& exam) {
  return stage_of(exam) > ExamState::protocolled || exam.first_image_at;
}

/// Plain films are made before anybody is asked.
inline bool is_early(const Exam& exam) {
  const Modality modality = exam.request.modality;
  return is_unregulated(exam) && modality != Modality::cr && modality != Modality::dx;
}

}  // namespace vigie::hospital
