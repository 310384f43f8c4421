#include "nodes/vigie/query/encrypted_device.hpp"

#include <algorithm>
#include <fstream>
#include <optional>
#include <sstream>
#include <string>
#include <vector>

#include "storage/files/files.hpp"

namespace vigie::cli {
namespace fs = std::filesystem;
namespace {

constexpr int device_layers_max = 16;

/// A line of /proc/self/mountinfo.
struct Mount {
  std::string device_number;  ///< "254:0"
  fs::path point;
  std::string type, source;
};

/// The mount table writes white space and backslashes as octal escapes: "\040".
std::string without_octal_escapes(std::string text) {
  for (std::size_t at = text.find('\\'); at != text.npos; at = text.find('\\', at + 1)) {
    const std::string digits = text.substr(at + 1, 3);
    if (digits.size() < 3 || digits.find_first_not_of("01234567") != digits.npos) continue;
    text.replace(at, 4, 1, static_cast<char>(std::stoi(digits, nullptr, 8)));
  }
  return text;
}

std::optional<Mount> parse_mount(const std::string& line) {
  std::istringstream words(line);
  std::string skipped, point;
  Mount mount;
  words >> skipped >> skipped >> mount.device_number >> skipped >> point;
  while (words >> skipped && skipped != "-") continue;
  if (!(words >> mount.type >> mount.source)) return std::nullopt;
  mount.point = without_octal_escapes(point);
  return mount;
}

/// The deepest mount above `folder`; of several at one point, the last hides the others.
std::optional<Mount> mount_of(const fs::path& folder, const fs::path& root) {
  std::optional<Mount> found;
  std::ifstream table(root / "proc/self/mountinfo");
  for (std::string line; std::getline(table, line);) {
    auto mount = parse_mount(line);
    if (!mount || std::ranges::mismatch(mount->point, folder).in1 != mount->point.end()) continue;
    if (found && mount->point.native().size() < found->point.native().size()) continue;
    found = std::move(mount);
  }
  return found;
}

/// cryptsetup also makes CRYPT-VERITY and CRYPT-INTEGRITY devices, which do not encrypt.
bool is_dm_crypt(const fs::path& device) {
  std::string uuid;
  std::ifstream(device / "dm/uuid") >> uuid;
  return uuid.starts_with("CRYPT-LUKS") || uuid.starts_with("CRYPT-PLAIN-");
}

/// @param devices Their folders in /sys. @return False if there is none.
bool are_all_encrypted(const std::vector<fs::path>& devices, int layers_left) {
  const auto is_encrypted = [&](const fs::path& link) {
    std::error_code error;
    fs::path device = fs::canonical(link, error);
    if (error) return false;
    if (fs::exists(device / "partition", error)) device = device.parent_path();
    return is_dm_crypt(device) ||
           are_all_encrypted(files::list(device / "slaves"), layers_left - 1);
  };
  return layers_left > 0 && !devices.empty() && std::ranges::all_of(devices, is_encrypted);
}

std::vector<fs::path> devices_of(const Mount& mount, const fs::path& root) {
  std::error_code error;
  const fs::path device = root / "sys/dev/block" / mount.device_number;
  if (fs::exists(device, error)) return {device};
  if (mount.type != "btrfs") return {};
  // Btrfs has an anonymous device number, and the mount table names only one of its devices.
  const fs::path source = fs::canonical(root / fs::path(mount.source).relative_path(), error);
  if (error) return {};
  for (const fs::path& file_system : files::list(root / "sys/fs/btrfs")) {
    const fs::path devices = file_system / "devices";
    if (fs::exists(devices / source.filename(), error)) return files::list(devices);
  }
  return {};
}

}  // namespace

DeviceEncryption encryption_of(const fs::path& folder, const fs::path& root) {
  const auto mount = mount_of(folder, root);
  const auto devices = mount ? devices_of(*mount, root) : std::vector<fs::path>{};
  if (devices.empty()) return DeviceEncryption::unknown;
  return are_all_encrypted(devices, device_layers_max) ? DeviceEncryption::encrypted
                                                       : DeviceEncryption::plain;
}

}  // namespace vigie::cli
