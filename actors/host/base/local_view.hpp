// What a node shows of its local room: to its clients, in its status and in its metrics.
#pragma once

#include <cstddef>
#include <string_view>

#include "messages/types/wire.hpp"

namespace vigie::actors {

// Why a centre that is cut off could not open its local room. The texts are stable.
inline constexpr std::string_view local_level_too_low = "level_too_low";
inline constexpr std::string_view local_out_of_federation = "out_of_federation";
inline constexpr std::string_view local_journal_unusable = "journal_unusable";

struct LocalRoomView {
  LocalStatus status;
  std::string_view unavailable;     ///< one of the above, or empty
  std::size_t exams = 0;            ///< that are not handed over yet
  std::size_t stored_messages = 0;  ///< acknowledged HL7 messages that are not replayed yet
  PersonId confirmed_by;
  bool operator==(const LocalRoomView&) const = default;
};

}  // namespace vigie::actors
