#include "nodes/vigie/console/unsent_input.hpp"

#include <fmt/core.h>

#include "messages/support/text.hpp"

namespace vigie::cli {

std::uint64_t UnsentInput::add_command(Item item) {
  commands_[++last_key_] = std::move(item);
  return last_key_;
}

std::vector<std::string> UnsentInput::take_reminders(BootTime now) {
  std::vector<std::string> lines;
  for (auto& [key, item] : commands_) {
    if (now - item.since < 3_s || std::exchange(item.was_reminded, true)) continue;
    lines.push_back(item.subject +
                    " : PAS ENCORE FAIT, ce le sera dès que possible si vous restez");
  }
  for (auto& [report, item] : texts_) {
    if (now - item.since < 6_s || std::exchange(item.was_reminded, true)) continue;
    lines.push_back(fmt::format(
        "{} : VOTRE TEXTE N'EST ENCORE GARDÉ NULLE PART, restez ; c'est urgent ? Téléphonez{}",
        item.subject, item.phone.empty() ? "" : " au " + item.phone));
  }
  return lines;
}

std::string UnsentInput::quit_warning() const {
  if (texts_.empty() && !commands_.empty()) {
    return commands_.begin()->second.subject + " : pas encore fait, perdu si vous partez";
  }
  std::vector<std::string> warnings;
  for (const auto& [report, item] : texts_) {
    warnings.push_back(item.subject + " : son texte n'est encore gardé nulle part, attendez");
  }
  return support::join(warnings, " ; ");
}

}  // namespace vigie::cli
