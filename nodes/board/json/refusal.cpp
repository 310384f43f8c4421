#include "nodes/board/json/refusal.hpp"

namespace vigie::board {

Language language_of(const WebRequest& request) {
  return request.header("accept-language").starts_with("en") ? Language::english : Language::french;
}

WebAnswer refusal(const WebRequest& request, int status, const char* code, const char* english,
                  const char* french, const Json& more) {
  const bool is_french = language_of(request) == Language::french;
  Json body = {{"code", code}, {"text", is_french ? french : english}};
  body.update(more);
  return {status, "application/json", dumped(body), {}};
}

WebAnswer refusal(const WebRequest& request, const Error& error, const Json& more) {
  const int number = static_cast<int>(error.code);
  const int status = error.code == Errc::unauthorised || error.code == Errc::reason_required ? 403
                     : error.code == Errc::kept                                              ? 202
                     : error.code == Errc::not_found                                         ? 404
                     : number < 20                                                           ? 400
                     : number < 50                                                           ? 409
                     : number < 70                                                           ? 503
                                                                                             : 500;
  Json body = {{"code", errc_name(error.code)}, {"text", text_of(error, language_of(request))}};
  if (error.reason.why != Why::none) {
    body["why"] = name_of(error.reason.why);
    body["about"] = error.reason.about;
  }
  body.update(more);
  return {status, "application/json", dumped(body), {}};
}

WebAnswer field_refusal(const WebRequest& request, const Error& error) {
  if (error.reason.about.empty()) return refusal(request, error);
  return refusal(request, error, {{"field", error.reason.about.front()}});
}

}  // namespace vigie::board
