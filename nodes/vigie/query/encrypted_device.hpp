// Finds out whether a folder is stored on dm-crypt, from the kernel's mount table and /sys.
#pragma once

#include <filesystem>

namespace vigie::cli {

enum class DeviceEncryption {
  encrypted,  ///< every disk beneath the file system is reached through dm-crypt
  plain,      ///< at least one is not
  unknown,    ///< no block device, as with ZFS, NFS or an overlay
};

/// Looks through partitions, LVM, RAID and multi-device Btrfs. Encryption that the kernel does not
/// do, such as a hypervisor's or a disk's own, is not visible and counts as plain.
/// @param folder Absolute, without symbolic links.
/// @param root The folder that contains proc, sys and dev.
DeviceEncryption encryption_of(const std::filesystem::path& folder,
                               const std::filesystem::path& root = "/");

}  // namespace vigie::cli
