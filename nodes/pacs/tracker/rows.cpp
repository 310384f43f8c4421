#include "nodes/pacs/tracker/rows.hpp"

namespace vigie::imaging {

bool is_uid(std::string_view text) {
  constexpr std::size_t uid_bytes_max = 64;
  return !text.empty() && text.size() <= uid_bytes_max && text.front() != '.' &&
         text.find_first_not_of("0123456789.") == std::string_view::npos;
}

bool is_searchable(std::string_view value) {
  return value.find_first_not_of(' ') != std::string_view::npos &&
         value.find_first_of("*?,\\") == std::string_view::npos;
}

}  // namespace vigie::imaging
