#include "nodes/board/http/gzip.hpp"

#include <zlib.h>

#include "messages/types/base/assert.hpp"

namespace vigie::board {

std::string gzipped(std::string_view text) {
  z_stream stream{};
  constexpr int gzip_window = 15 + 16;
  VIGIE_ASSERT(deflateInit2(&stream, 6, Z_DEFLATED, gzip_window, 8, Z_DEFAULT_STRATEGY) == Z_OK);
  std::string out(deflateBound(&stream, text.size()), '\0');
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(text.data()));
  stream.avail_in = static_cast<uInt>(text.size());
  stream.next_out = reinterpret_cast<Bytef*>(out.data());
  stream.avail_out = static_cast<uInt>(out.size());
  VIGIE_ASSERT(deflate(&stream, Z_FINISH) == Z_STREAM_END);
  out.resize(stream.total_out);
  deflateEnd(&stream);
  return out;
}

bool accepts_gzip(const WebRequest& request) {
  return request.header("accept-encoding").find("gzip") != std::string::npos;
}

WebAnswer json_answer(const WebRequest& request, const std::string& json, std::string& gzip) {
  if (!accepts_gzip(request)) return {200, "application/json", json, {}};
  if (gzip.empty()) gzip = gzipped(json);
  return {200, "application/json", gzip, {{"Content-Encoding", "gzip"}}};
}

}  // namespace vigie::board
