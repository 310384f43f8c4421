#include "messages/hl7/syntax/outline.hpp"

#include <algorithm>
#include <cstddef>

#include "messages/types/base/limits.hpp"

namespace vigie::hl7 {
namespace {

void add_patient_numbers(Outline& out, std::string_view field, const Separators& separators) {
  constexpr int numbers_max = 8;
  for (int i = 1; i <= numbers_max && std::ssize(out.patient_numbers) < numbers_max; ++i) {
    const auto number = piece(piece(field, separators.repetition, i), separators.component, 1);
    if (!number.empty()) out.patient_numbers.emplace_back(number.substr(0, limits::name_bytes));
  }
}

void add_to_outline(Outline& out, std::string_view line, const Separators& separators) {
  const auto value = [&](int field) {
    constexpr std::size_t bytes_max = 64;
    std::string text(piece(piece(line, separators.field, field + 1), separators.component, 1)
                         .substr(0, bytes_max));
    std::erase_if(text, [](char c) { return c <= ' ' || c > '~' || c == '"'; });
    return text;
  };
  const std::string_view name = piece(line, separators.field, 1);
  if (name == "PID" && out.patient.empty()) out.patient = value(3);
  if (name == "PID") add_patient_numbers(out, piece(line, separators.field, 4), separators);
  if (name == "NTE" || name == "OBX" || name == "DG1") out.has_text = true;
  if (name == "AL1" || name == "IAM") out.has_allergy = true;
  if (name == "MRG") out.has_merge = true;
  if (name != "ORC" && name != "OBR") return;
  if (name == "ORC" && out.orders.size() == limits::orders_per_message) return;
  if (name == "ORC" || out.orders.empty()) out.orders.emplace_back();
  Outline::Order& order = out.orders.back();
  if (name == "ORC") order.control = value(1);
  if (name == "OBR" && order.procedure.empty()) order.procedure = value(4);
  for (const int field : {2, 3}) {
    if (order.number.empty()) order.number = value(field);
  }
}

}  // namespace

Outline outline_of(std::string_view frame, const Separators& separators) {
  Outline out;
  for (std::size_t lines = 0; !frame.empty() && lines < segments_per_message; ++lines) {
    const auto end = std::ranges::find_if(frame, [](char c) { return c == '\r' || c == '\n'; });
    const std::string_view line(frame.begin(), end);
    add_to_outline(out, line, separators);
    frame.remove_prefix(std::min(line.size() + 1, frame.size()));
  }
  return out;
}

}  // namespace vigie::hl7
