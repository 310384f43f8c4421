// A journal in a folder: what every write waits for in frames of its own, the rest in RocksDB
// (ops/docs/format-journal.md says what is where).
//
// One write and one sync per WriteBatch. Tuned to be small in memory: write buffers of 4 MB, two
// background threads that sleep when nothing happens.
#pragma once

#include <filesystem>
#include <memory>
#include <string>

#include "messages/types/base/result.hpp"
#include "storage/journal/journal.hpp"

namespace rocksdb {
class Env;
}

namespace vigie::storage {

/// Opens the journal in folder `path`; makes it, and its parents, if `mode` is write and nothing is
/// there. On return with OpenMode::write the start is counted and synced.
/// @param wanted Federation and site that the folder must belong to; in OpenMode::read both may be
/// empty: any. `instance` (random, not 0) is used only when the folder is made; `boot` never.
/// @errors Errc::foreign_folder: belongs to another site or federation, or is not a journal; check
/// the configuration. Errc::locked: another process has it. Errc::corrupt: names the place; leave
/// service and rejoin. Errc::wrong_version: made by a later version. Errc::not_found: nothing to
/// read. Errc::busy, with OpenMode::read: its node changed it each time that it was looked at.
/// Errc::disk_full, Errc::io_error.
///
/// A last write that is torn was never acknowledged: it is dropped. Damage before it is
/// Errc::corrupt. A folder of an earlier format is moved to today's with OpenMode::write.
///
/// With OpenMode::read the journal is as it was at one moment, whatever its node does meanwhile.
/// @param disk What is read and written through, for tests that need a bad disk; it must
/// outlive the journal. Null: the machine's.
Result<std::unique_ptr<Journal>> open_rocks(const std::string& path, OpenMode mode,
                                            const Identity& wanted, rocksdb::Env* disk = nullptr);

/// Makes the names in a folder durable. RocksDB syncs only those inside its own.
Result<void> sync_folder(const std::filesystem::path& path);
/// Creates the folder for its owner alone, and makes its name durable.
Result<void> make_folder(const std::filesystem::path& path);

}  // namespace vigie::storage
