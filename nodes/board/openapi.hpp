// The API's own description, as an OpenAPI 3 document: made of the schema and its comments, the
// list of commands and the board's routes, so that it says what there is.
#pragma once

#include <string_view>
#include <vector>

#include "nodes/board/json/schema_json.hpp"

namespace vigie::board {

struct DescribedRoute {
  std::string_view method, path, does;
  std::vector<std::string_view> parameters = {};  ///< of the query, besides `as`
};
Json reference(const std::vector<DescribedRoute>& routes);

}  // namespace vigie::board
