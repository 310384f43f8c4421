// The argument of QueryKind::search: a JSON object with the members of SearchRequest, all optional.
// ops/docs/search.md describes them for users.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "actors/core/search/ranking.hpp"
#include "messages/types/base/result.hpp"

namespace vigie::search {

inline constexpr std::size_t page_size_default = 25, page_size_max = 200;
/// A search holds the rows before its page in memory.
inline constexpr std::size_t offset_max = 10'000;

struct SearchRequest {
  // Either one exam, by its number or its order number ...
  std::string exam;  ///< replied to as QueryKind::exam
  std::string why;   ///< replied to as QueryKind::why

  // ... or the exams that meet all of these.
  std::string text;  ///< names, a birth date, and patient, accession, order or exam numbers
  std::string name;
  std::string patient_number;
  std::string birth_date;  ///< as birth_dates_in() reads it; or a year
  std::string accession;
  std::string order;
  std::string hospital;                  ///< name, FINESS number or id
  std::string reader;                    ///< id, name, or words that only one reader's name has
  std::string modality, urgency, state;  ///< each a list with commas
  std::string status;                    ///< "open" or "finished"
  std::string priors_of;                 ///< the number of an open exam: its patient's other exams
  bool mine = false;                     ///< the asker has worked on it
  std::optional<UtcTime> from, until;    ///< of reception, in milliseconds; `until` is excluded

  Sort sort;
  bool count = false;  ///< the reply has the total
  std::size_t size = page_size_default;
  std::size_t offset = 0;         ///< from `offset`, or from `page` of a sorted search
  std::optional<Position> after;  ///< from `page` in the default order: the last row so far

  bool is_lookup() const { return !exam.empty() || !why.empty(); }
  /// True if only exams whose patient the asker may see can be listed. `text` can find others.
  bool names_patient() const;
  /// The names of the criteria that are set, for the audit trail: "name,from".
  std::string criteria() const;
  /// The values that identify a patient, which the audit trail masks in a stated reason.
  std::string patient_values() const;
  /// The value of `page` that continues after this page; empty if that is beyond offset_max.
  std::string next_page(const Position& last) const;
};

/// @errors Errc::bad_value: names the member and what is allowed, never the value.
Result<SearchRequest> parse_request(std::string_view json);

}  // namespace vigie::search
