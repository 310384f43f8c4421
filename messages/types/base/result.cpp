#include "messages/types/base/result.hpp"

#include <array>

namespace vigie {
namespace {

constexpr std::array catalogue = {
#define ERRC(number, code, ...) ErrcInfo{Errc::code, __VA_ARGS__},
#include "messages/types/base/errors.inc"
#undef ERRC
};

}  // namespace

ErrcInfo errc_info(Errc code) {
  for (const ErrcInfo& info : catalogue) {
    if (info.code == code) return info;
  }
  return {code, "unknown_code", "an error code from a newer release", "upgrade this program",
          "un code d'une version plus récente"};
}

std::string text_of(const Error& error, Language language) {
  const std::string exactly = text_of(error.reason, language);
  if (!exactly.empty()) return exactly;
  const ErrcInfo info = errc_info(error.code);
  const std::string code(language == Language::french ? info.french : info.text);
  return error.what.empty() ? code : code + " (" + error.what + ')';
}

Error error_of(Errc code, Why why, std::vector<std::string> about) {
  Error error{code, {}, {why, std::move(about)}};
  error.what = stored_text_of(error.reason);
  return error;
}

}  // namespace vigie
