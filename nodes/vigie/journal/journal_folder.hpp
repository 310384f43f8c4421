// What the verbs of `vigie journal` share.
#pragma once

#include <cstdint>
#include <filesystem>
#include <memory>
#include <string>
#include <vector>

#include "actors/core/room/room.hpp"
#include "actors/core/room/state/archive.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "storage/journal/journal.hpp"

namespace vigie::cli {

/// Of a log, at once.
inline constexpr std::size_t bytes_per_read = 4 * 1024 * 1024;

inline constexpr const char* data_dir_help =
    "data directory, or the directory that contains `data`";

/// @param dir The data folder, or the centre's folder that has one.
/// @errors Errc::not_found.
Result<std::filesystem::path> journal_folder(const std::string& dir);
/// Opened for reading. @errors as journal_folder() and storage::open_rocks().
Result<std::unique_ptr<storage::Journal>> open_journal_folder(const std::string& dir);

/// Of the last entry, or of the snapshot behind which there is none.
Term last_term(const storage::Journal& journal);

/// Says what is wrong, in JSON too when asked for. @return the exit code.
int damaged(const Globals& globals, const Error& error);

/// A room built again from snapshot and log.
struct Replayed {
  std::uint64_t entries = 0;           ///< applied
  std::uint64_t compared = 0;          ///< digests that Checkpoints in the log speak of
  std::uint64_t differing = 0;         ///< of them
  std::vector<room::ArchiveEnd> ends;  ///< where the archive may end, from the snapshot on
  room::Room room;                     ///< at the end
};

/// Says nothing. @errors Errc::corrupt: names the entry or the chunk. Errc::wrong_version: an entry
/// of a newer vigied.
Result<Replayed> replay_silently(const storage::Journal& journal);

/// The room as of the snapshot; an empty one if there is none. @errors Errc::corrupt.
Result<room::Room> load_snapshot(const storage::Journal& journal);

/// What a backup needs: every checksum, the hash chain, and a snapshot that loads and matches the
/// archive. It applies no entry, so no rule can fail it, nor can an entry that crashes the node.
/// @errors Errc::corrupt: the first damage.
Result<void> verify_journal(const storage::Journal& journal);

/// Adds `kept` below `journal`.
void add_kept(CLI::App& journal_command, Globals& globals, int& code);
/// Adds `verify` below `journal`.
void add_verify(CLI::App& journal_command, Globals& globals, int& code);
/// Adds `replay` below `journal`.
void add_replay(CLI::App& journal_command, Globals& globals, int& code);

// What a centre that worked alone has not handed over yet. It is beside the data directory, so the
// subcommands that copy or replace that directory must mention it.

/// "the exams and HL7 messages in DIR (exams: 3, messages: 1)". Empty if there is
/// neither a local room nor a stored message. The node may be running.
std::string local_work_text(const std::filesystem::path& data_dir);

}  // namespace vigie::cli
