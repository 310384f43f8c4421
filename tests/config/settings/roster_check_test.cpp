// Shifts in directory.toml: local times, wrong UTC offsets, and readers who share a name.
#include <gtest/gtest.h>

#include "config/settings/centre_zones.hpp"
#include "config/settings/directory_check.hpp"
#include "config/settings/directory_file.hpp"
#include "config/settings/values.hpp"
#include "tests/config/settings/folder.hpp"

namespace vigie::settings {
namespace {

const std::string namesakes = R"(version = 1
federation = "test"
site = [{ id = 1, name = "lyon", code = "LYS", posts = 4 }]
[[person]]
id = 1
name = "Camille Exemple"
rpps = "99900000011"
roles = ["reader"]
site = "lyon"
privilege = [{ modalities = ["CT"] }]
[[person]]
id = 2
name = "Camille Exemple"
rpps = "99900000029"
roles = ["reader"]
site = "lyon"
privilege = [{ modalities = ["CT"] }]
)";

DirectoryCheck check_one_shift(const std::string& from, const std::string& until,
                               const std::string& person = "Camille Exemple (99900000029)") {
  Folder folder;
  const auto file = folder.write("directory.toml", namesakes + "[[shift]]\nperson = \"" + person +
                                                       "\"\nsite = \"lyon\"\nfrom = " + from +
                                                       "\nuntil = " + until + '\n');
  return *check_directory(file, {}, [](const std::string&, UtcTime) {
    return std::optional(2_h);  // as in April
  });
}

bool mentions(const Problems& problems, const std::string& text) {
  return problems.any() && problems.error().what.find(text) != std::string::npos;
}

TEST(ShiftTables, LocalTimesFollowTheClocksThroughTheNightOfTheChange) {
  const auto found = check_one_shift("2027-03-27T18:00:00", "2027-03-28T08:00:00");
  ASSERT_FALSE(found.problems.any()) << found.problems.error().what;
  EXPECT_EQ(moment_text(found.directory.roster.at(0).from), "2027-03-27T17:00:00Z");
  EXPECT_EQ(moment_text(found.directory.roster.at(0).until), "2027-03-28T06:00:00Z");
  EXPECT_TRUE(mentions(check_one_shift("2027-03-28T02:30:00", "2027-03-28T08:00:00").problems,
                       "which the clocks skip"));
}

TEST(ShiftTables, AWinterOffsetInAprilIsAWarningAndUtcIsNot) {
  const auto found = check_one_shift("2027-04-10T18:00:00+01:00", "2027-04-11T06:00:00Z");
  EXPECT_TRUE(mentions(found.warnings,
                       "from: got 2027-04-10 18:00+01:00, which is 2027-04-10 19:00 at \"lyon\""));
  EXPECT_FALSE(mentions(found.warnings, "until"));
}

TEST(ShiftTables, ASharedNameNeedsItsRppsAndIsWrittenWithIt) {
  const std::string from = "2027-01-04T18:00:00", until = "2027-01-05T08:00:00";
  EXPECT_TRUE(mentions(check_one_shift(from, until, "Camille Exemple").problems,
                       "the name of several people"));
  const Directory directory = check_one_shift(from, until).directory;
  EXPECT_EQ(directory.roster.at(0).person, PersonId{2});
  Folder folder;
  const auto again = load_directory(folder.write("again.toml", write_directory(directory)));
  ASSERT_TRUE(again) << again.error().what;
  EXPECT_EQ(*again, directory);
}

TEST(CentreZones, AreThoseOfTheHospitalsAroundEachCentre) {
  const auto nine = load_directory("config/samples/federation-9/directory.toml");
  ASSERT_TRUE(nine);
  const auto zones = centre_zones(*nine);
  EXPECT_EQ(zones.at(nine->site_named("reunion")->id), "Indian/Reunion");
  EXPECT_EQ(zones.at(nine->site_named("brest")->id), "Europe/Paris");
}

}  // namespace
}  // namespace vigie::settings
