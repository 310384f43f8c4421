// The argument of QueryKind::research, which returns one page of a pseudonymised export:
//
//   {"study": "stroke-2027", "secret": HEX, "from": "2027-01-01", "until": "2027-06-30",
//    "hospitals": ["ch-gap"], "page": [INDEX, EXAM]}
//
// `from` and `until` are days in UTC, both included. Only `study` and `secret` are required; `page`
// is the `next` of the previous reply. The node never stores or logs the secret.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/core/search/research/study_key.hpp"
#include "messages/types/directory.hpp"

namespace vigie::search {

/// Where a page starts: first the room by exam, with index 0, then the archive.
struct ResearchCursor {
  LogIndex index;
  ExamId exam;
};

struct ResearchRequest {
  StudyKey key;
  std::optional<UtcTime> from = {}, until = {};  ///< of reception; `until` is excluded
  std::vector<EstablishmentId> hospitals = {};   ///< empty: all
  ResearchCursor page = {};

  bool selects(EstablishmentId hospital, UtcTime received_at) const;
};

/// @errors bad_value: names the member and what is allowed, never the secret.
Result<ResearchRequest> parse_research_request(std::string_view json, const Directory& directory);

}  // namespace vigie::search
