// Ordering and paging of a node's reply to the `exams` query.
#pragma once

#include <string>

#include "messages/replies/exam_list.hpp"
#include "messages/types/base/result.hpp"

namespace vigie::board {

/// As in the request's query; empty: not given.
struct ListOptions {
  std::string sort;  ///< a key of the rows, or -KEY for descending order
  std::string page;  ///< from 1
  std::string size;
};

/// Orders the rows, keeps the requested page, and adds `total`, the rows before paging.
/// The default order, which also breaks the ties of `sort`: exams that are open or have a task
/// first, then by urgency, deadline and arrival. Rows without a value for `sort` come last.
/// @errors bad_value: which option.
Result<void> arrange_exams(replies::ExamList& list, const ListOptions& options);

}  // namespace vigie::board
