// The sizes that are promised: 1,000 hospitals, 10,000 people with keys, 1,000 feeds on one node.
#include <gtest/gtest.h>

#include <cstdio>

#include "config/settings/directory_check.hpp"
#include "config/settings/directory_diff.hpp"
#include "config/settings/directory_file.hpp"
#include "config/settings/recipients.hpp"
#include "messages/types/base/limits.hpp"
#include "tests/config/settings/folder.hpp"

namespace vigie::settings {
namespace {

/// `pattern` once for each of `count` numbers from 1 on, with the number in place of each '@'.
std::string repeated(const std::string& pattern, std::size_t count) {
  std::string text;
  for (std::size_t i = 1; i <= count; ++i) text += replaced(pattern, "@", std::to_string(i));
  return text;
}

const std::string smallest_directory = R"(version = 1
federation = "garde"
[[site]]
id = 1
name = "lyon"
code = "LYS"
posts = 100
[[entity]]
id = 1
name = "all"
[[group]]
id = 1
name = "all"
sites = ["lyon"]
[[person]]
id = 99999
name = "admin"
rpps = "99900000011"
roles = ["administrator", "reader"]
site = "lyon"
privilege = [{ modalities = ["CT"] }]
[[key]]
id = 99999
key = "0123456789012345678901234567890123456789"
person = "admin"
)";

const std::string numbered_hospital = R"([[establishment]]
id = @
name = "ch-@"
legal_entity = "all"
doors = ["lyon"]
recipients = ["ch-@-ris"]
)";

std::string agreement_for(const std::string& name, const std::string& more) {
  return "[[agreement]]\nname = \"" + name + "\"\n" + more + R"(
modalities = ["CT"]
group = "all"
requester = { by = "r", on = 2026-01-05 }
provider = { by = "p", on = 2026-01-05 }
)";
}

std::string readers_with_keys(unsigned count) {
  std::string text;
  for (unsigned i = 1; i <= count; ++i) {
    char table[400];
    std::snprintf(table, sizeof table,
                  "[[person]]\nid = %u\nname = \"radiologue %u\"\nrpps = \"%s\"\n"
                  "roles = [\"reader\"]\nsite = \"lyon\"\nprivilege = [{ modalities = [\"CT\"] }]\n"
                  "[[key]]\nid = %u\nkey = \"%064x\"\nperson = \"radiologue %u\"\n",
                  i, i, with_check_digit(std::to_string(1'000'000'000 + i)).c_str(), i, i, i);
    text += table;
  }
  return text;
}

std::vector<std::string> problems_in(const std::string& text) {
  const Folder folder;
  const auto found = check_directory(folder.write("directory.toml", text));
  std::vector<std::string> all;
  for (const Problem& problem : found->problems.sorted()) all.push_back(problem.what);
  return all;
}

TEST(LargeDirectory, PassesTheCheckAndItsDiffNamesOnlyWhatChanged) {
  const Folder folder;
  const std::string text = smallest_directory + repeated(numbered_hospital, 1000) +
                           repeated(agreement_for("a-@", "establishments = [\"ch-@\"]"), 1000) +
                           readers_with_keys(10'000);
  const auto found = check_directory(folder.write("directory.toml", text));
  ASSERT_TRUE(found);
  ASSERT_FALSE(found->problems.any()) << found->problems.error().what;
  EXPECT_FALSE(found->warnings.any()) << found->warnings.error().what;
  const Directory& now = found->directory;
  ASSERT_EQ(now.keys.size(), 10'001u);

  Directory wanted = now;
  wanted.establishments[499].phone = "04";
  wanted.people[7].name = "renamed";
  wanted.keys.erase(wanted.keys.begin() + 9'999);
  const auto diff = diff_directory(now, wanted);
  ASSERT_TRUE(diff) << diff.error().what;
  EXPECT_EQ(text_of(*diff),
            "~ establishment 500 ch-500: phone nothing -> 04\n"
            "~ person 8 radiologue 8: name radiologue 8 -> renamed\n"
            "- key 10000 radiologue 10000\n"
            "~ key 8 radiologue 8: person radiologue 8 -> renamed\n");
}

TEST(LargeDirectory, OneTableTooManyIsOneProblemThatNamesTheLimit) {
  const std::string people = repeated("[[person]]\n", limits::people_count);
  EXPECT_EQ(
      problems_in(smallest_directory + people),
      std::vector<std::string>{"person: got 20001 tables; allowed: up to 20000 tables [[person]]"});
}

TEST(LargeDirectory, TooManyBytesAreRefusedThoughEveryCountIsAllowed) {
  const std::string url = "https://pacs.example/" + std::string(990, 'x');
  const std::string hospital =
      numbered_hospital + "viewer = \"" + url + "{study}\"\nwado_root = \"" + url + "\"\n";
  const auto problems = problems_in(smallest_directory + repeated(hospital, 2600));
  ASSERT_EQ(problems.size(), 1u);
  EXPECT_NE(problems[0].find("KiB when encoded; allowed: up to 5120 KiB"), std::string::npos)
      << problems[0];
}

TEST(LargeDirectory, AListThatNoNodeWouldDecodeIsRefused) {
  const std::string entry_nodes =
      "doors = [" + repeated("\"lyon\", ", limits::sites_count + 1) + "]";
  const auto problems =
      problems_in(smallest_directory +
                  replaced(repeated(numbered_hospital, 1), "doors = [\"lyon\"]", entry_nodes));
  ASSERT_EQ(problems.size(), 1u);
  EXPECT_NE(problems[0].find("establishment.doors"), std::string::npos) << problems[0];
}

// Following every path of `after` would take 2^60 steps here.
TEST(LargeDirectory, AMissingOrderIsFoundAmongManyOrderedAgreements) {
  constexpr std::size_t count = 60;
  std::string text = smallest_directory + repeated(numbered_hospital, count + 2) +
                     agreement_for("first", "establishments = [\"ch-61\"]");
  std::string after;
  for (std::size_t i = 1; i <= count; ++i) {
    const std::string n = std::to_string(i), last = i == count ? ", \"ch-61\"" : "";
    text += agreement_for("a-" + n, "establishments = [\"ch-62\", \"ch-" + n + '"' + last +
                                        "]\nafter = [" + after + ']');
    after += "\"a-" + n + "\", ";
  }
  const auto problems = problems_in(text);
  ASSERT_EQ(problems.size(), 1u);
  EXPECT_NE(problems[0].find("no order relative to \"first\""), std::string::npos) << problems[0];
}

TEST(LargeSite, TakesAThousandFeedsAndRefusesMoreThanTheLimit) {
  const Folder folder;
  folder.write("node.key", "x");
  const auto site_with = [&](std::size_t feeds) {
    const std::string head =
        "federation = \"garde\"\nsite = \"lyon\"\nid = 1\nkey_file = \"node.key\"\ndata_dir = "
        "\"d\"\n";
    const std::string feed =
        "[[feed]]\nname = \"ch-@-ris\"\nestablishments = [\"ch-@\"]\nlisten = \"127.0.0.2:@\"\n"
        "results = \"mllp://[::1]:6663\"\n";
    return load_site(folder.write("site.toml", head + repeated(feed, feeds)));
  };
  const auto site = site_with(1000);
  ASSERT_TRUE(site) << site.error().what;
  const auto directory = load_directory(
      folder.write("directory.toml", smallest_directory + repeated(numbered_hospital, 1001)));
  ASSERT_TRUE(directory) << directory.error().what;
  const auto faults = recipient_faults(site->feeds, "lyon", routes_of(*directory));
  ASSERT_EQ(faults.size(), 1u);
  EXPECT_EQ(faults[0].establishment, "ch-1001");
  const auto refused = site_with(limits::feeds_count + 1);
  ASSERT_FALSE(refused);
  EXPECT_NE(refused.error().what.find("got 1025 tables; allowed: up to 1024"), std::string::npos);
}

}  // namespace
}  // namespace vigie::settings
