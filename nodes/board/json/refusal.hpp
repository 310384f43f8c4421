// The API's replies: JSON, and refusals with a code and a text in the requester's language.
#pragma once

#include <string>

#include "messages/types/base/result.hpp"
#include "nodes/board/http/web.hpp"
#include "nodes/board/json/schema_json.hpp"

namespace vigie::board {

/// Invalid UTF-8, which a request's path may contain, becomes U+FFFD.
inline std::string dumped(const Json& body) {
  return body.dump(-1, ' ', false, Json::error_handler_t::replace);
}
inline WebAnswer good(const Json& body) { return {200, "application/json", dumped(body), {}}; }
inline WebAnswer ok_answer() { return good({{"code", "ok"}}); }

Language language_of(const WebRequest& request);
/// @param more Further members of the reply.
WebAnswer refusal(const WebRequest& request, const Error& error, const Json& more = Json::object());
WebAnswer refusal(const WebRequest& request, int status, const char* code, const char* english,
                  const char* french, const Json& more = Json::object());
/// With the key at fault, the first of the error's `about`, as `field`.
WebAnswer field_refusal(const WebRequest& request, const Error& error);

}  // namespace vigie::board
