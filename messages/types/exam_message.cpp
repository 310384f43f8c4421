#include "messages/types/exam_message.hpp"

#include <algorithm>

#include "messages/types/exam.hpp"
#include "messages/types/person.hpp"

namespace vigie {

const std::array<Role, 5>& addressees() {
  static constexpr std::array roles = {Role::requester, Role::technologist, Role::regulator,
                                       Role::reader, Role::duty_head};
  return roles;
}

Role addressee_of(Role role) {
  if (role == Role::assistant) return Role::regulator;
  return std::ranges::contains(addressees(), role) ? role : Role::none;
}

bool is_unread(const Exam& exam, const ExamMessage& message) {
  const bool is_for_current_reader = message.to == Role::reader && exam.reader && is_open(exam);
  if (!is_for_current_reader) return message.read.empty();
  return !std::ranges::contains(message.read, exam.reader, &ReadMark::by);
}

bool has_unread_message(const Exam& exam, Role addressee) {
  return std::ranges::any_of(exam.messages, [&](const ExamMessage& message) {
    return message.to == addressee && is_unread(exam, message);
  });
}

}  // namespace vigie
