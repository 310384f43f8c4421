// Compression of responses.
#pragma once

#include <string>
#include <string_view>

#include "nodes/board/http/web.hpp"

namespace vigie::board {

std::string gzipped(std::string_view text);
bool accepts_gzip(const WebRequest& request);
/// @param json Already compressed.
WebAnswer gzip_answer(std::string json);

}  // namespace vigie::board
