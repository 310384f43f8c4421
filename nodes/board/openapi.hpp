// Generates the OpenAPI 3 description from the protocol's schema, the command table and the routes.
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
