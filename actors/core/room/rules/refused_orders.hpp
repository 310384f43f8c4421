// The HL7 messages that a listener has refused, stored as memos so that every centre shows them.
#pragma once

#include <cstdint>
#include <optional>

#include "messages/types/protocol/command.hpp"
#include "messages/types/protocol/memo.hpp"

namespace vigie::room {

inline MemoKey refusal_key(EstablishmentId hospital, std::uint64_t subject) {
  return {hospital, MemoKind::refused_order, {0, subject}};
}

/// Its hospital and texts; nullopt: a regulator has dismissed it.
std::optional<NoteRefusedOrder> listed_refusal(const Memo& memo);
/// The memo, which may be dismissed, is of the same message.
bool repeats(const NoteRefusedOrder& entry, const Memo& memo);

}  // namespace vigie::room
