#include "actors/core/hl7/ins.hpp"

#include <cstddef>

#include "actors/core/hl7/message.hpp"
#include "actors/core/hl7/order.hpp"

namespace vigie::hl7 {

std::string_view ins_entry(std::string_view numbers) {
  constexpr std::size_t numbers_max = 64;
  for (const std::string_view id : split(numbers, '~', numbers_max)) {
    const std::string_view number = piece(id, '^', 1), authority = piece(id, '^', 4);
    const bool is_national = piece(authority, '&', 2).starts_with(ins_root) ||
                             authority.starts_with("ASIP-SANTE-INS") ||
                             piece(id, '^', 5).starts_with("INS");
    if (is_national && !number.empty() && number != "\"\"") return id;
  }
  return {};
}

std::string ins_number(const Sealed& sealed) {
  const std::string_view current = ins_entry(piece(sealed.pid, '|', 4));
  return std::string(piece(current.empty() ? ins_entry(sealed.former) : current, '^', 1));
}

}  // namespace vigie::hl7
