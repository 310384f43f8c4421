// Files that a crash leaves either unchanged or complete. The bytes go to a temporary file in the
// same folder, which is synced and then renamed. The folder is synced last, because the rename is
// only durable after that. Every error names the path and the system's reason.
#pragma once

#include <cstdint>
#include <filesystem>
#include <fstream>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "messages/types/base/result.hpp"

namespace vigie::files {

enum class Step : std::uint8_t { opened, written, synced, renamed };

inline constexpr std::filesystem::perms owner_only{0600};

struct Options {
  /// Without a value, the umask decides.
  std::optional<std::filesystem::perms> permissions = owner_only;
  /// False: does not wait for the disk, so a power cut can lose the content.
  bool is_synced = true;
  /// True: the temporary file gets a unique name. Otherwise it is PATH.new, which the next write
  /// reuses after a crash.
  bool has_other_writers = false;
  /// For failpoints.
  void (*after)(Step) = nullptr;
};

/// Creates or replaces a file. @errors io_error.
Result<void> replace(const std::filesystem::path& path, std::string_view bytes,
                     const Options& options = {});
/// Returns nothing if the file cannot be opened or read to its end.
std::optional<std::string> read(const std::filesystem::path& path);
/// The entries of a folder, as far as it can be read.
std::vector<std::filesystem::path> list(const std::filesystem::path& folder);
/// Durable on return. A missing file is no error. @errors io_error.
Result<void> remove(const std::filesystem::path& path);
/// Makes the creation, renaming or removal of `path` durable. @errors io_error.
Result<void> sync_parent(const std::filesystem::path& path);
/// Creates the folder and its parents; only the owner can open the folder. @errors io_error.
Result<void> make_private_folder(const std::filesystem::path& folder);

/// Streams into a file that must not exist yet. Only its owner can read it.
class NewFile {
 public:
  NewFile() = default;
  NewFile(const NewFile&) = delete;
  NewFile& operator=(const NewFile&) = delete;
  /// Discards the content unless commit() succeeded.
  ~NewFile();

  /// @errors locked: `path` exists. disk_full, io_error.
  Result<void> begin(const std::filesystem::path& path);
  std::ofstream& out() { return out_; }
  /// Gives the file its name, durably. @errors as begin().
  Result<void> commit();

 private:
  std::filesystem::path path_, temporary_;
  std::ofstream out_;
};

}  // namespace vigie::files
