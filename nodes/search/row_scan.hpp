// Answers a Selection from the index. Without clauses it reads the blocks of the selected days.
// With clauses it first intersects their postings, and reads only the blocks that those name.
#pragma once

#include <functional>

#include "actors/core/search/selection.hpp"
#include "messages/types/result.hpp"

namespace rocksdb {
class DB;
}

namespace vigie::storage {

/// As search::Index::scan().
Result<void> scan_rows(rocksdb::DB& db, const search::Selection& selection,
                       const std::function<bool(const search::Row&)>& visit);

}  // namespace vigie::storage
