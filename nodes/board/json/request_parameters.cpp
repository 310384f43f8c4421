#include "nodes/board/json/request_parameters.hpp"

#include <nlohmann/json.hpp>

#include "messages/replies/untrusted_json.hpp"
#include "messages/support/text.hpp"

namespace vigie::board {

std::size_t number_in(const std::string& text, std::size_t otherwise) {
  return support::parse_number<std::size_t>(text).value_or(otherwise);
}

std::uint32_t id_in(const Json& value) {
  const bool fits = value.is_number_unsigned() && value.get<std::uint64_t>() <= UINT32_MAX;
  return fits ? value.get<std::uint32_t>() : 0;
}

std::string string_member(const Json& object, const char* name) {
  const auto at = object.find(name);
  return at != object.end() && at->is_string() ? at->get<std::string>() : std::string();
}

Json json_in(std::string_view text) { return replies::parse_untrusted(text); }

}  // namespace vigie::board
