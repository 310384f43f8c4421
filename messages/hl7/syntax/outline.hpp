// What can be said of a frame even if it does not parse: which orders it names.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/syntax/message.hpp"

namespace vigie::hl7 {

/// Every text is short printable ASCII, and may be empty.
struct Outline {
  struct Order {
    std::string control;    ///< ORC-1
    std::string number;     ///< the placer's, else the filler's
    std::string procedure;  ///< OBR-4.1
  };
  std::vector<Order> orders;                 ///< at most limits::orders_per_message
  std::string patient;                       ///< PID-3.1
  std::vector<std::string> patient_numbers;  ///< the first few of PID-3
  bool has_text = false;                     ///< a note, an observation or a diagnosis
  bool has_allergy = false;                  ///< an AL1 or IAM segment
  bool has_merge = false;                    ///< an MRG segment
};

Outline outline_of(std::string_view frame, const Separators& separators);

}  // namespace vigie::hl7
