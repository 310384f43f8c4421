// Compression of responses.
#pragma once

#include <string>
#include <string_view>

#include "nodes/board/http/web.hpp"

namespace vigie::board {

std::string gzipped(std::string_view text);
bool accepts_gzip(const WebRequest& request);
/// Compressed, if the client accepts that. @param gzip Caches the compressed text; empty at first.
WebAnswer json_answer(const WebRequest& request, const std::string& json, std::string& gzip);

}  // namespace vigie::board
