// Answers a Selection from the postings of the index. Each term's postings are sorted by position,
// so the clauses are intersected by seeking, and a page reads only the postings around its rows.
#pragma once

#include <functional>

#include "actors/core/search/selection.hpp"
#include "messages/types/result.hpp"

namespace rocksdb {
class DB;
}

namespace vigie::storage {

/// Visits the exams that match, newest first, until `visit` returns false.
Result<void> intersect(rocksdb::DB& db, const search::Selection& selection,
                       const std::function<bool(ExamId)>& visit);

}  // namespace vigie::storage
