// Whether a text that contradicts its order's side has been confirmed (T77). A read-back gives the
// token, the author's client repeats it in the signature, and the entry node compares the two.
#pragma once

#include <cstdint>
#include <string_view>

#include "messages/types/protocol/command.hpp"

namespace vigie::presentation {

/// For SideCheck::confirmed. It is never 0, and fits a JSON number. It is no secret: it only keeps
/// a confirmation from covering another text or side. Releases must agree on its value.
std::uint64_t confirmation_token(Side ordered, std::string_view typed);

/// The read-back asks `opposite_side` about this text, and `confirmed` is not its token. The text
/// is only analysed if the order has one side and the token differs.
bool is_side_unconfirmed(const Request& order, std::string_view typed, std::uint64_t confirmed);

/// Null unless the command is a report.
SideCheck* side_check_of(Command& command);

}  // namespace vigie::presentation
