// Messages between the people who work on an exam, from level 9 on. They form one thread, which
// everybody who may see the exam's clinical data can read. The addressee decides who is alerted.
#pragma once

#include <array>
#include <cstdint>
#include <string>
#include <vector>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/time.hpp"

namespace vigie {

enum class Role : std::uint8_t;
struct Exam;

/// Chosen at random by the sender's client, so that a message that is sent twice is stored once.
using MessageId = Strong<struct MessageTag, std::uint64_t>;

struct ReadMark {
  PersonId by;
  FedTime at;
  bool operator==(const ReadMark&) const = default;
};

struct ExamMessage {
  MessageId id;
  PersonId from;
  Role role{};  ///< of the sender
  Role to{};    ///< one of addressees()
  FedTime at;
  std::string text;
  std::vector<ReadMark> read = {};  ///< by addressees; the newest limits::read_marks_count
  bool is_escalated = false;        ///< it has had its unread_message task
  bool operator==(const ExamMessage&) const = default;
};

/// The roles to which a message can be addressed.
const std::array<Role, 5>& addressees();
/// The addressee whose messages `role` reads: an assistant reads the regulator's. Role::none: the
/// role takes no part in messages.
Role addressee_of(Role role);
/// A message to the reader is unread again when the exam passes to a reader who has not read it.
bool is_unread(const Exam& exam, const ExamMessage& message);
bool has_unread_message(const Exam& exam, Role addressee);

}  // namespace vigie
