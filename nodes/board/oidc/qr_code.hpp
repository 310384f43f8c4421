// QR codes (libqrencode), for the TOTP set-up page.
#pragma once

#include <string>
#include <vector>

namespace vigie::board {

/// The rows of the symbol, without its margin: '1' is a dark module and '0' a light one. Empty if
/// `text` does not fit in a QR code.
std::vector<std::string> qr_code(const std::string& text);

}  // namespace vigie::board
