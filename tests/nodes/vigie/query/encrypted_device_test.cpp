// encryption_of() on imitations of /proc and /sys.
#include "nodes/vigie/query/encrypted_device.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

#include <fstream>
#include <string>
#include <vector>

namespace vigie::cli {
namespace {

class DeviceTree : public testing::Test {
 protected:
  using Path = std::filesystem::path;

  DeviceTree() {
    add_disk("sda");
    add_disk("sdb");
    add_partition("sda", "sda1");
    mount("/", "sda1");
  }
  ~DeviceTree() override { std::filesystem::remove_all(root_); }

  void append(const Path& file, const std::string& line) const {
    std::filesystem::create_directories((root_ / file).parent_path());
    std::ofstream(root_ / file, std::ios::app) << line << '\n';
  }
  void link(const Path& from, const Path& to) const {
    std::filesystem::create_directories((root_ / from).parent_path());
    std::filesystem::create_symlink(root_ / to, root_ / from);
  }
  /// A device's name also serves as its number.
  void add_device(const Path& folder) const {
    append("sys/devices" / folder / "size", "1");
    link("sys/dev/block" / folder.filename(), "sys/devices" / folder);
  }
  void add_disk(const std::string& name) const { add_device(name); }
  void add_partition(const Path& disk, const std::string& name) const {
    add_device(disk / name);
    append("sys/devices" / disk / name / "partition", "1");
  }
  /// @param uuid Of a device-mapper device; empty: software RAID.
  void add_layer(const Path& name, const std::string& uuid,
                 const std::vector<std::string>& beneath) const {
    add_device(name);
    if (!uuid.empty()) append("sys/devices" / name / "dm/uuid", uuid);
    for (const std::string& lower : beneath) {
      link("sys/devices" / name / "slaves" / lower, "sys/dev/block/" + lower);
    }
  }
  void mount(const std::string& point, const std::string& number,
             const std::string& type_and_source = "ext4 /dev/x") const {
    append("proc/self/mountinfo",
           "30 1 " + number + " / " + point + " rw,relatime shared:1 - " + type_and_source + " rw");
  }
  DeviceEncryption of(const Path& folder) const { return encryption_of(folder, root_); }
  DeviceEncryption on(const std::string& device) const {
    mount("/srv", device);
    return of("/srv/data");
  }

  static constexpr const char* luks = "CRYPT-LUKS2-0123-vigie";
  const Path root_ = Path(testing::TempDir()) / ("vigie-devices-" + std::to_string(::getpid()));
};

TEST_F(DeviceTree, OnlyDmCryptIsEncryption) {
  add_layer("dm-0", luks, {"sdb"});
  add_layer("dm-1", "CRYPT-PLAIN-vigie", {"sdb"});
  add_layer("dm-2", "CRYPT-INTEGRITY-vigie", {"sdb"});
  add_layer("dm-3", "LVM-abc", {"sdb"});
  EXPECT_EQ(on("dm-0"), DeviceEncryption::encrypted);
  EXPECT_EQ(on("dm-1"), DeviceEncryption::encrypted);
  for (const char* device : {"sdb", "sda1", "dm-2", "dm-3"}) {
    EXPECT_EQ(on(device), DeviceEncryption::plain) << device;
  }
}

TEST_F(DeviceTree, EveryDiskBeneathLvmAndRaidMustBeEncrypted) {
  add_layer("dm-0", luks, {"sda1"});
  add_layer("dm-1", luks, {"sdb"});
  add_layer("md0", "", {"dm-0", "dm-1"});
  add_partition("md0", "md0p1");
  add_layer("dm-2", "LVM-abc", {"md0p1"});
  EXPECT_EQ(on("dm-2"), DeviceEncryption::encrypted);
  add_layer("md1", "", {"dm-0", "sdb"});
  add_layer("dm-3", "LVM-def", {"md1"});
  EXPECT_EQ(on("dm-3"), DeviceEncryption::plain);
  add_layer("dm-4", luks, {"dm-3"});
  EXPECT_EQ(on("dm-4"), DeviceEncryption::encrypted);
}

TEST_F(DeviceTree, TheDeepestMountAboveTheFolderCounts) {
  add_layer("dm-0", luks, {"sdb"});
  mount("/var/lib/vigie", "dm-0");
  mount("/var", "sdb");
  mount("/mnt/guard\\040data", "dm-0");
  EXPECT_EQ(of("/var/lib/vigie"), DeviceEncryption::encrypted);
  EXPECT_EQ(of("/var/lib/vigie/data"), DeviceEncryption::encrypted);
  EXPECT_EQ(of("/var/lib/vigie-board"), DeviceEncryption::plain);
  EXPECT_EQ(of("/mnt/guard data/x"), DeviceEncryption::encrypted);
}

TEST_F(DeviceTree, EveryDeviceOfABtrfsMustBeEncrypted) {
  add_layer("dm-0", luks, {"sda1"});
  append("dev/dm-0", "");
  link("dev/mapper/vigie", "dev/dm-0");
  link("sys/fs/btrfs/1234/devices/dm-0", "sys/devices/dm-0");
  mount("/srv", "0:35", "btrfs /dev/mapper/vigie");
  EXPECT_EQ(of("/srv/data"), DeviceEncryption::encrypted);
  link("sys/fs/btrfs/1234/devices/sdb", "sys/devices/sdb");
  EXPECT_EQ(of("/srv/data"), DeviceEncryption::plain);
}

TEST_F(DeviceTree, WithoutABlockDeviceOrAMountTableItIsUnknown) {
  mount("/srv", "0:40", "zfs tank/vigie");
  append("proc/self/mountinfo", "not a mount");
  EXPECT_EQ(of("/srv/data"), DeviceEncryption::unknown);
  EXPECT_EQ(encryption_of("/srv/data", root_ / "nothing"), DeviceEncryption::unknown);
}

}  // namespace
}  // namespace vigie::cli
