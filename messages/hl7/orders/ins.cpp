#include "messages/hl7/orders/ins.hpp"

#include <cstddef>

#include "messages/hl7/orders/order.hpp"
#include "messages/hl7/syntax/message.hpp"

namespace vigie::hl7 {

namespace {

constexpr std::string_view ins_index_mark = "^INS ";

std::string_view ins_among(std::string_view numbers) {
  constexpr std::size_t numbers_max = 64;
  for (const std::string_view id : split(numbers, '~', numbers_max)) {
    if (id.starts_with(ins_index_mark)) return id.substr(ins_index_mark.size());
    const std::string_view number = piece(id, '^', 1), authority = piece(id, '^', 4);
    const bool is_national = piece(authority, '&', 2).starts_with(ins_root) ||
                             authority.starts_with("ASIP-SANTE-INS") ||
                             piece(id, '^', 5).starts_with("INS");
    if (is_national && !number.empty() && number != "\"\"") return number;
  }
  return {};
}

}  // namespace

std::string ins_number(const Sealed& sealed) {
  const std::string_view current = ins_among(piece(sealed.pid, '|', 4));
  return std::string(current.empty() ? ins_among(sealed.former) : current);
}

std::string ins_index_entry(std::string_view ins) {
  return std::string(ins_index_mark).append(ins);
}

}  // namespace vigie::hl7
