#include "messages/types/base/reason.hpp"

#include <array>
#include <utility>

namespace vigie {
namespace {

struct ReasonRow {
  Why why;
  std::string_view name;
  std::string_view english;  ///< %1 and %2: what it is about
  std::string_view french;
};

constexpr std::array reasons = {
#define REASON(number, name, english, french) ReasonRow{Why::name, #name, english, french},
#include "messages/types/base/reasons.inc"
#undef REASON
};

const ReasonRow* reason_row(Why why) {
  for (const ReasonRow& row : reasons) {
    if (row.why == why) return &row;
  }
  return nullptr;
}

/// The room writes a reason's text into the answers that it remembers. They are in snapshots, and
/// at level 1 in digests, so it keeps the wording of the first release.
constexpr std::pair<Why, std::string_view> stored_texts[] = {
#include "messages/types/base/stored_reasons.inc"
};

std::string filled(std::string_view words, const std::vector<std::string>& about) {
  std::string text;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (words[i] != '%' || i + 1 == words.size()) {
      text += words[i];
      continue;
    }
    const auto which = static_cast<std::size_t>(words[++i] - '1');
    if (which < about.size()) text += about[which];
  }
  return text;
}

}  // namespace

std::string_view name_of(Why why) {
  const ReasonRow* row = reason_row(why);
  return row ? row->name : std::string_view();
}

std::string stored_text_of(const Reason& reason) {
  for (const auto& [why, text] : stored_texts) {
    if (why == reason.why) return filled(text, reason.about);
  }
  return text_of(reason, Language::english);
}

std::string text_of(const Reason& reason, Language language) {
  const ReasonRow* row = reason_row(reason.why);
  if (!row) return {};
  return filled(language == Language::french ? row->french : row->english, reason.about);
}

}  // namespace vigie
