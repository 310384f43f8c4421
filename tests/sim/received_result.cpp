#include "tests/sim/received_result.hpp"

#include <ranges>

#include "actors/core/delivery/report_message.hpp"

namespace vigie::sim {
namespace {

std::vector<std::string> parts_of(std::string_view text, std::string_view separator) {
  return text | std::views::split(separator) | std::ranges::to<std::vector<std::string>>();
}

Side side_coded(std::string_view field) {
  if (field.empty()) return Side::none;
  return field[0] == 'L' ? Side::left : field[0] == 'R' ? Side::right : Side::both;
}

}  // namespace

std::optional<ReceivedResult> received_result(const DeliveryJob& job) {
  constexpr std::size_t fields_max = 48;
  const auto message = delivery::report_message(job, hl7::Feed{});
  if (!message) return std::nullopt;
  ReceivedResult result;
  std::string patient, status;
  for (const std::string& segment : parts_of(message->bytes, "\r")) {
    std::vector<std::string> fields = parts_of(segment, "|");
    fields.resize(fields_max);
    if (fields[0] == "PID") {
      patient = fields[3];
    } else if (fields[0] == "OBR") {
      result.named = ordered_in(patient, side_coded(fields[46]), fields[4]);
      status = fields[25];
    } else if (fields[0] == "OBX") {
      result.is_retraction |= fields[11] == "W";
      result.lines.append_range(parts_of(fields[5], "\\.br\\"));
      for (const std::string& quotation : parts_of(fields[5], "« ") | std::views::drop(1))
        result.lines.push_back(quotation.substr(0, quotation.find(" »")));
    }
  }
  if (status.empty()) return std::nullopt;
  // A cut-off centre sends it with the status P. Its reason is no finding about the order.
  if (message->bytes.contains("COMPTE RENDU RETIRÉ")) return ReceivedResult{result.named, true, {}};
  result.is_retraction |= status == "X";
  return result;
}

}  // namespace vigie::sim
