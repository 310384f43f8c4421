// The argument of QueryKind::search: a JSON object with the members of SearchRequest, all optional.
// ops/docs/search.md describes them for users.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "actors/core/room/state.hpp"
#include "actors/core/search/selection.hpp"
#include "messages/types/directory.hpp"
#include "messages/types/result.hpp"

namespace vigie::search {

inline constexpr std::size_t page_size_default = 25, page_size_max = 200;

struct SearchRequest {
  // Either one exam, by its number or its order number ...
  std::string exam;  ///< replied to as QueryKind::exam
  std::string why;   ///< replied to as QueryKind::why

  // ... or the exams that meet all of these.
  std::string name;
  std::string patient_number;
  std::string birth_date;  ///< 1959-04-03, 03/04/1959 or 19590403
  std::string accession;
  std::string order;
  std::string hospital;                ///< name, FINESS number or id
  std::string reader;                  ///< id, name, or words that only one reader's name has
  std::string priors_of;               ///< the number of an open exam: its patient's other exams
  std::optional<UtcTime> from, until;  ///< of reception, in milliseconds; `until` is excluded
  std::string page;                    ///< `next` of the previous reply
  std::size_t size = page_size_default;

  bool is_lookup() const { return !exam.empty() || !why.empty(); }
  bool names_patient() const;
  /// The names of the criteria that are set, for the audit trail: "name,from".
  std::string criteria() const;
  /// The values that identify a patient, which the audit trail masks in a stated reason.
  std::string patient_values() const;
};

/// @errors Errc::bad_value: names the member and what is allowed, never the value.
Result<SearchRequest> parse_request(std::string_view json);

/// All criteria but `priors_of`, which depends on the asker's access. @errors as parse_request().
Result<Selection> selection_of(const SearchRequest& request, const room::State& state,
                               const Directory& directory);

/// The value of `page` that continues after `last`.
std::string page_after(const Position& last);

}  // namespace vigie::search
