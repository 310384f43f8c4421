#include "nodes/board/oidc/qr_code.hpp"

#include <qrencode.h>

#include <memory>

namespace vigie::board {

std::vector<std::string> qr_code(const std::string& text) {
  constexpr int smallest_version = 0;
  const std::unique_ptr<QRcode, decltype(&QRcode_free)> code(
      QRcode_encodeString8bit(text.c_str(), smallest_version, QR_ECLEVEL_M), QRcode_free);
  if (!code) return {};
  const auto width = static_cast<std::size_t>(code->width);
  std::vector<std::string> rows(width);
  for (std::size_t i = 0; i < width * width; ++i) rows[i / width] += code->data[i] & 1 ? '1' : '0';
  return rows;
}

}  // namespace vigie::board
