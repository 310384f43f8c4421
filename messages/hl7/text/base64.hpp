// Base64 (RFC 4648 §4), as documents travel in OBX-5. Internal.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace vigie::hl7 {

std::string to_base64(std::string_view bytes);
/// nullopt when `text` is not Base64; blanks and line ends in it are skipped.
std::optional<std::string> from_base64(std::string_view text);

}  // namespace vigie::hl7
