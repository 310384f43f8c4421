// The store of a journal in a folder: `node` and `log`, which every write waits for, lie in frames;
// `snapshot` and `archive` in RocksDB beside them. Internal to storage/rocks.
//
// Up to format 1 all four lay in RocksDB. Such a folder is read as it is, and moved when it is
// opened for writing: RocksDB's column `node` then has one value left, an identity that says the
// new format and nothing else, for an earlier release to refuse.
#pragma once

#include <memory>
#include <string>

#include "storage/journal/store.hpp"

namespace rocksdb {
class Env;
}

namespace vigie::storage {

/// Opens the store in `path`, which has a database or is to get one.
/// @errors as open_rocks(). Whatever is wrong with a folder of format 1, it is left as it was.
Result<std::shared_ptr<Store>> open_store(const std::string& path, OpenMode mode,
                                          const Identity& wanted, rocksdb::Env* disk);

}  // namespace vigie::storage
