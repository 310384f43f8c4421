#include "nodes/vigie/query/machine_checks.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>

#include "nodes/link/curve.hpp"

namespace vigie::cli {

std::string write_fault(const std::filesystem::path& folder,
                        const std::filesystem::path& key_file) {
  const int error = ::access(folder.c_str(), W_OK) == 0 ? 0 : errno;
  if (error == EROFS) return folder.string() + " is on a read-only file system";
  if (error == EPERM) return folder.string() + " is read-only: it is marked immutable";
  struct stat data {};
  struct stat key {};
  if (::stat(folder.c_str(), &data) != 0 || ::stat(key_file.c_str(), &key) != 0) return {};
  if (data.st_uid == key.st_uid) {
    return (data.st_mode & S_IWUSR) != 0
               ? ""
               : folder.string() + " is read-only: its owner has no write permission";
  }
  if (key.st_uid == 0 || (data.st_mode & (S_IWGRP | S_IWOTH)) != 0) return {};
  return folder.string() + " is read-only for the node: it belongs to another user than " +
         key_file.string();
}

std::string node_key_fault(const std::string& site, const PublicKey& own,
                           const std::vector<CentreKeys>& centres) {
  for (const auto& [name, keys] : centres) {
    if (name != site || keys.empty() || std::ranges::find(keys, own) != keys.end()) continue;
    return "this key of " + site +
           " is revoked or was never confirmed, so the other centres refuse it. Install the key "
           "file whose public key is " +
           link::to_z85(keys.back());
  }
  return {};
}

}  // namespace vigie::cli
