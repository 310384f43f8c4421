// No setting does nothing: keys.txt names, for every key that the readers know, a test in which
// another value of it changes what is seen from outside.
#include <gtest/gtest.h>

#include <array>
#include <map>
#include <regex>
#include <set>
#include <string>
#include <string_view>

#include "config/settings/directory_file.hpp"
#include "config/settings/settings.hpp"
#include "tests/config/settings/folder.hpp"

namespace vigie::settings {
namespace {

constexpr std::string_view why_not = "not yet, because ";
const std::string shown_test = "SettingKeys.WhatPeopleReadIsShown";

// Each table with a key that nobody knows: the complaint names those that are known.
const std::string site_probe =
    "zzz = 1\n[timing]\nzzz = 1\n[limits]\nzzz = 1\n[audit]\nzzz = 1\n[[peer]]\nzzz = 1\n"
    "[[feed]]\nzzz = 1\n[[feed.procedure]]\nzzz = 1\n[[feed.finding]]\nzzz = 1\n";
const std::string directory_probe =
    "zzz = 1\n[[area]]\nzzz = 1\n[[entity]]\nzzz = 1\n[[site]]\nzzz = 1\npost = [{ zzz = 1 }]\n"
    "[[calendar]]\nzzz = 1\n[[establishment]]\nzzz = 1\nrecourse = [{ zzz = 1 }]\n"
    "[[group]]\nzzz = 1\n[[agreement]]\nzzz = 1\nrequester = { zzz = 1 }\nprovider = { zzz = 1 }\n"
    "[[person]]\nzzz = 1\nprivilege = [{ zzz = 1 }]\nqualification = [{ zzz = 1 }]\n"
    "[[key]]\nzzz = 1\n[[protocol]]\nzzz = 1\n[[engine]]\nzzz = 1\nfinding = [{ zzz = 1 }]\n"
    "[[shift]]\nzzz = 1\n[rules]\nzzz = 1\n";

using Keys = std::map<std::string, std::string>;  ///< TABLE.KEY, and what is said of it

std::set<std::string> words_of(const std::string& list) {
  std::set<std::string> words;
  const std::regex word("[a-z0-9_]+");
  for (std::sregex_iterator i(list.begin(), list.end(), word), end; i != end; ++i) {
    words.insert(i->str());
  }
  return words;
}

/// All keys in the complaints about a probe; one that is a table is none itself.
std::set<std::string> keys_in(const std::string& complaints) {
  std::map<std::string, std::set<std::string>> tables;  // name to its keys; "": the file
  const std::regex complaint(
      "(?:([a-z_]+)(?:\\[\\d+\\])?\\.)?zzz: got an unknown key; allowed: (.*)");
  std::istringstream lines(complaints);
  for (std::string line; std::getline(lines, line);) {
    std::smatch found;
    if (std::regex_search(line, found, complaint)) tables[found[1].str()] = words_of(found[2]);
  }
  std::set<std::string> keys;
  for (const auto& [table, known] : tables) {
    for (const std::string& key : known) {
      // `site` of a person names one of the file's tables; `post` of a site is one.
      const bool is_table =
          key != table && tables.contains(key) && (table.empty() || !tables[""].contains(key));
      if (!is_table) keys.insert((table.empty() ? "" : table + ".") + key);
    }
  }
  return keys;
}

/// The lines of keys.txt between `[section]` and the next.
Keys listed(const std::string& section) {
  Keys keys;
  bool is_in = false;
  std::istringstream lines(text_of_file("tests/config/settings/keys.txt"));
  for (std::string line; std::getline(lines, line);) {
    if (line.starts_with('[')) is_in = line == "[" + section + "]";
    const auto colon = line.find(": ");
    if (!is_in || line.starts_with('#') || colon == std::string::npos) continue;
    EXPECT_TRUE(keys.emplace(line.substr(0, colon), line.substr(colon + 2)).second) << line;
  }
  return keys;
}

std::set<std::string> tests_there_are() {
  std::set<std::string> tests;
  const std::regex test("TEST(?:_F|_P)?\\((\\w+), *(\\w+)\\).*|    def (test_\\w+).*");
  for (const auto& entry : std::filesystem::recursive_directory_iterator("tests")) {
    if (entry.path().stem().string().find("_test") == std::string::npos) continue;
    std::ifstream file(entry.path());
    for (std::string line; std::getline(file, line);) {
      if (!line.starts_with("TEST") && !line.starts_with("    def test_")) continue;
      std::smatch found;
      if (!std::regex_match(line, found, test)) continue;
      tests.insert(found[3].matched ? found[3].str() : found[1].str() + "." + found[2].str());
    }
  }
  return tests;
}

void expect_a_test_of_each(const std::set<std::string>& keys, const Keys& list) {
  static const std::set<std::string> tests = tests_there_are();
  EXPECT_GT(keys.size(), 50u);
  for (const std::string& key : keys) {
    EXPECT_TRUE(list.contains(key))
        << key << ": keys.txt names no test in which it changes a thing";
  }
  for (const auto& [key, what] : list) {
    EXPECT_TRUE(keys.contains(key)) << key << ": no reader knows it";
    EXPECT_TRUE(tests.contains(what) || what.starts_with(why_not)) << key << ": no test " << what;
  }
}

TEST(SettingKeys, EachOfASiteHasATestOfWhatItChanges) {
  const Folder folder;
  const auto loaded = load_site(folder.write("site.toml", site_probe));
  ASSERT_FALSE(loaded);
  expect_a_test_of_each(keys_in(loaded.error().what), listed("site.toml"));
}

TEST(SettingKeys, EachOfTheDirectoryHasATestOfWhatItChanges) {
  const Folder folder;
  const auto loaded = load_directory(folder.write("directory.toml", directory_probe));
  ASSERT_FALSE(loaded);
  expect_a_test_of_each(keys_in(loaded.error().what), listed("directory.toml"));
}

// What no program decides by, but people do: `vigie directory show` and `diff` tell it.
struct ShownKey {
  const char* key;
  const char* from;
  const char* to;
};
const std::string shown_directory = R"(version = 1
federation = "garde-sud"
[[area]]
id = 1
name = "aire"
kind = "region"
[[entity]]
id = 1
name = "entité"
kind = "public"
[[site]]
id = 1
name = "lyon"
code = "LYS"
posts = 1
post = [{ name = "lyon-1", kind = "centre" }]
phone = "04 01"
display_name = "Lyon Sud"
[[calendar]]
id = 11
name = "metropole"
zone = "Europe/Paris"
[[establishment]]
id = 1
name = "ch-gap"
legal_entity = "entité"
calendar = "metropole"
doors = ["lyon"]
phone = "04 02"
display_name = "CH de Gap"
address = "05000 Gap"
viewer = "https://pacs.gap/{study}"
wado_root = "https://pacs.gap/rs"
ae_title = "GAP"
[[group]]
id = 12
name = "tous"
sites = ["lyon"]
[[agreement]]
name = "scanner"
kind = "provider"
legal_basis = "CSP A"
modalities = ["CT"]
group = "tous"
requester = { by = "a", on = 2026-01-05, document = "d1" }
provider = { by = "b", on = 2026-01-06, document = "d2" }
[[person]]
id = 101
name = "lecteur"
rpps = "99900000001"
roles = ["reader"]
site = "lyon"
privilege = [{ modalities = ["CT"] }]
[[person]]
id = 201
name = "régulateur"
roles = ["regulator"]
site = "lyon"
qualification = [{ role = "regulator", from = 2026-01-05, until = 2029-01-05, by = "c" }]
[[protocol]]
code = "TDM v1"
name = "TDM"
modality = "CT"
region = "head"
)";
constexpr std::array shown_keys = {
    ShownKey{"federation", "garde-sud", "garde-nord"},
    ShownKey{"area.name", "\"aire\"", "\"terre\""},
    ShownKey{"entity.name", "\"entité\"", "\"maison\""},
    ShownKey{"entity.kind", "\"public\"", "\"private\""},
    ShownKey{"site.name", "\"lyon\"", "\"nantes\""},
    ShownKey{"site.phone", "04 01", "04 03"},
    ShownKey{"site.display_name", "Lyon Sud", "Lyon Est"},
    ShownKey{"establishment.display_name", "CH de Gap", "CHU de Gap"},
    ShownKey{"establishment.address", "05000 Gap", "05010 Gap"},
    ShownKey{"post.kind", "\"centre\"", "\"home\""},
    ShownKey{"calendar.id", "id = 11", "id = 13"},
    ShownKey{"calendar.name", "\"metropole\"", "\"ile\""},
    ShownKey{"establishment.name", "\"ch-gap\"", "\"ch-pau\""},
    ShownKey{"establishment.phone", "04 02", "04 04"},
    ShownKey{"establishment.viewer", "gap/{study}", "gap/{accession}"},
    ShownKey{"establishment.wado_root", "gap/rs", "gap/wado"},
    ShownKey{"establishment.ae_title", "\"GAP\"", "\"GAP2\""},
    ShownKey{"group.id", "id = 12", "id = 14"},
    ShownKey{"group.name", "\"tous\"", "\"eux\""},
    ShownKey{"agreement.name", "\"scanner\"", "\"IRM\""},
    ShownKey{"agreement.kind", "\"provider\"", "\"pool\""},
    ShownKey{"agreement.legal_basis", "CSP A", "CSP B"},
    ShownKey{"requester.on", "2026-01-05, document", "2026-02-05, document"},
    ShownKey{"requester.document", "\"d1\"", "\"d3\""},
    ShownKey{"provider.on", "2026-01-06", "2026-02-06"},
    ShownKey{"provider.document", "\"d2\"", "\"d4\""},
    ShownKey{"person.name", "\"lecteur\"", "\"lectrice\""},
    ShownKey{"person.rpps", "99900000001", "99900000002"},
    ShownKey{"qualification.by", "\"c\"", "\"e\""},
    ShownKey{"protocol.name", "\"TDM\"", "\"scanner\""},
    ShownKey{"protocol.modality", "modality = \"CT\"", "modality = \"MR\""},
    ShownKey{"protocol.region", "\"head\"", "\"chest\""}};

TEST(SettingKeys, WhatPeopleReadIsShown) {
  const Folder folder;
  const auto shown = [&](const std::string& text) {
    const auto loaded = load_directory(folder.write("directory.toml", text));
    EXPECT_TRUE(loaded) << (loaded ? "" : loaded.error().what);
    return loaded ? write_directory(*loaded) : std::string();
  };
  const std::string before = shown(shown_directory);
  std::set<std::string> seen;
  for (const ShownKey& one : shown_keys) {
    EXPECT_NE(shown(replaced(shown_directory, one.from, one.to)), before) << one.key;
    seen.insert(one.key);
  }
  for (const auto& [key, test] : listed("directory.toml")) {
    EXPECT_TRUE(test != shown_test || seen.contains(key)) << key << " is not looked at here";
  }
}

}  // namespace
}  // namespace vigie::settings
