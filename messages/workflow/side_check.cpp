#include "messages/workflow/side_check.hpp"

#include "messages/hl7/reports/read_back.hpp"

namespace vigie::presentation {

/// FNV-1a, of which the best-mixed 52 bits are kept.
std::uint64_t confirmation_token(Side ordered, std::string_view typed) {
  std::uint64_t hash = 0xcbf29ce484222325;
  const auto add = [&hash](std::uint8_t byte) { hash = (hash ^ byte) * 0x100000001b3; };
  for (const char c : typed) add(static_cast<std::uint8_t>(c));
  for (const char c : name_of(ordered)) add(static_cast<std::uint8_t>(c));
  return (hash >> 12) + 1;
}

bool is_side_unconfirmed(const Request& order, std::string_view typed, std::uint64_t confirmed) {
  if (order.side != Side::left && order.side != Side::right) return false;
  if (confirmed == confirmation_token(order.side, typed)) return false;
  const auto read = hl7::read_back(order.sealed, order.side, typed);
  return read && read->names_only_opposite_side;
}

SideCheck* side_check_of(Command& command) {
  if (auto* sign = std::get_if<Sign>(&command)) return &sign->side_check;
  if (auto* preliminary = std::get_if<Preliminary>(&command)) return &preliminary->side_check;
  auto* revision = std::get_if<ReviseReport>(&command);
  return revision ? &revision->side_check : nullptr;
}

}  // namespace vigie::presentation
