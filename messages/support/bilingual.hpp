// A text in both languages of the product.
#pragma once

#include <fmt/core.h>

#include <string>
#include <string_view>

#include "messages/types/base/reason.hpp"

namespace vigie::support {

struct Bilingual {
  std::string english, french;
  bool operator==(const Bilingual&) const = default;

  const std::string& in(Language language) const {
    return language == Language::french ? french : english;
  }
};

/// Formats both patterns with the same values. A pattern must not contain a user's text.
Bilingual bilingual(std::string_view english, std::string_view french, const auto&... values) {
  return {fmt::format(fmt::runtime(english), values...),
          fmt::format(fmt::runtime(french), values...)};
}

}  // namespace vigie::support
