// Verifies the trails of several centres: each one's chain, and its checkpoints against what the
// other centres witnessed. A chain alone cannot show that it was rewritten with new hashes.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "nodes/audit/pages.hpp"

namespace vigie::audit {

/// A centre's trail, at its node or in a copied folder.
struct Source {
  SiteId site;
  std::string name;
  std::function<Result<Page>(const PageRequest&)> read;
};

struct Verdict {
  std::string centre;
  std::optional<Error> unread;  ///< why the trail could not be read to its end
  std::uint64_t first = 0, last = 0;
  std::string first_time;
  std::uint64_t witnessed_through = 0;  ///< the last line that another centre confirms
  std::vector<std::string> problems;
};

/// @param from Files of earlier days are not read; 0: all are.
/// @return One verdict for each source, in their order.
std::vector<Verdict> verify(const std::vector<Source>& sources, UtcTime from);

}  // namespace vigie::audit
