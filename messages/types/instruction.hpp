// What the service has told an exam's hospital, and whether the hospital has it (T57). From level
// 12 on.
#pragma once

#include <cstdint>
#include <string>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/time.hpp"
#include "messages/types/exam_message.hpp"

namespace vigie {

// The numbers of both enumerations are stored.

enum class InstructionKind : std::uint8_t {
  protocol,
  hold,
  resume,
  question,
  message,
  more_images,
  cancellation,
  second_opinion
};

/// How an instruction reached the hospital.
enum class ReceivedVia : std::uint8_t {
  nothing,
  feed,          ///< its information system acknowledged the message
  opened,        ///< the addressee opened it on a screen
  acknowledged,  ///< the addressee confirmed it
  phoned
};

/// Lower than any Instruction::number. A command names it if no instruction was shown.
inline constexpr std::uint32_t before_first_instruction = 1;

struct Instruction {
  InstructionKind kind = InstructionKind::protocol;
  Role to{};                  ///< the requester or the technologist
  std::string text = {};      ///< empty for a message, whose text is in Exam::messages
  bool needs_person = false;  ///< only ReceivedVia::acknowledged and ReceivedVia::phoned count
  MessageId message = {};     ///< for a second opinion, its report's id
  std::uint32_t number = 0;   ///< grows with each instruction of the exam
  PersonId by = {};
  FedTime at = {};
  ReceivedVia via = ReceivedVia::nothing;
  PersonId received_by = {};  ///< for a call, the caller
  FedTime received_at = {};
  std::string told = {};         ///< for a call, who answered
  bool follows_pending = false;  ///< another was pending when it was issued. From level 13 on.

  bool is_pending() const { return via == ReceivedVia::nothing; }
  bool operator==(const Instruction&) const = default;
};

}  // namespace vigie
