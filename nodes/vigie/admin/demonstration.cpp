#include "nodes/vigie/admin/demonstration.hpp"

#include <algorithm>
#include <set>

#include "config/settings/board_file.hpp"
#include "config/settings/client_file.hpp"
#include "config/settings/directory_file.hpp"
#include "config/settings/settings.hpp"
#include "messages/support/text.hpp"
#include "nodes/link/curve.hpp"
#include "nodes/vigie/admin/demo_directory.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/text_input.hpp"
#include "storage/files/files.hpp"

namespace vigie::cli {
namespace fs = std::filesystem;
namespace {

constexpr std::uint32_t person_key = 1000;  // + person; nodes: the site's id
constexpr const char* board_key_file = "board-node.key";

Result<void> write_file(const fs::path& path, const std::string& text) {
  return files::replace(path, text, {.permissions = std::nullopt, .is_synced = false});
}

/// Makes one federation; each step fills `made_` and the folder.
class Demonstration {
 public:
  explicit Demonstration(const DemoWish& wish) : wish_(wish) {}

  Result<DemoMade> make() {
    for (const auto step :
         {&Demonstration::check, &Demonstration::read_sample, &Demonstration::adapt_sample,
          &Demonstration::draw_keys, &Demonstration::write_sites, &Demonstration::write_clients,
          &Demonstration::write_boards, &Demonstration::write_roster}) {
      if (const auto done = (this->*step)(); !done) return done.error();
    }
    return made_;
  }

 private:
  Result<void> check();
  Result<void> read_sample();
  Result<void> adapt_sample();
  Result<void> draw_keys();
  Result<void> write_sites();
  Result<void> write_clients();
  Result<void> write_boards();
  Result<void> write_roster();

  settings::Endpoint door(std::size_t site, int plus) const;
  std::string host_to_bind(std::size_t site) const;
  settings::FeedSettings feed(std::size_t site, const Establishment& place, int number) const;
  settings::ClientSettings client(SiteId home) const;
  Result<PublicKey> draw(const fs::path& file);

  const DemoWish& wish_;
  Directory directory_;
  DemoMade made_;
};

Result<void> Demonstration::check() {
  std::set<std::string> names;
  for (const DemoSite& site : wish_.sites) {
    if (!settings::is_name(site.name) || site.name == "people" || site.name == "keys") {
      return bad_value(
          "--site " + site.name +
          ": expected 1 to 32 characters of a-z, 0-9 and '-', other than `people` and `keys`");
    }
    if (!names.insert(site.name).second) {
      return Error{Errc::bad_value, "--site " + site.name + ": given twice"};
    }
  }
  const auto voters = std::ranges::count(wish_.sites, false, &DemoSite::is_learner);
  if (voters % 2 == 0) {
    return bad_value(std::to_string(voters) +
                     " voters: the number must be odd. Make a centre a learner "
                     "(--learner NAME), or add a witness (--site temoin)");
  }
  if (wish_.sites.size() > 15)
    return Error{Errc::bad_value, "`vigie init` creates at most 15 sites"};
  const auto last = wish_.base_port + 100 * (wish_.sites.size() + 1);
  if (wish_.base_port < 1024 || last > 65'535) {
    return bad_value("--base-port: must be at least 1024, and the last port used (" +
                     std::to_string(last) + ") at most 65535");
  }
  if (fs::exists(wish_.folder / "client.toml")) {
    return Error{Errc::locked, wish_.folder.string() +
                                   ": already contains a federation; choose another folder, or "
                                   "remove it"};
  }
  std::error_code failed;
  fs::create_directories(wish_.folder / "keys", failed);
  if (!failed) fs::create_directories(wish_.folder / "people", failed);
  if (failed) return Error{Errc::io_error, wish_.folder.string() + ": " + failed.message()};
  return {};
}

Result<void> Demonstration::read_sample() {
  const fs::path file = wish_.folder / "directory.toml";
  if (const auto written = write_file(file, std::string(sample_directory())); !written) {
    return written;
  }
  auto read = settings::load_directory(file);
  if (!read) return read.error();
  directory_ = std::move(*read);
  return {};
}

Result<void> Demonstration::adapt_sample() {
  adapt_directory(directory_, wish_);
  renew_qualifications(directory_, utc_now());
  directory_.rules.second_factor = wish_.second_factor;
  return {};
}

Result<PublicKey> Demonstration::draw(const fs::path& file) {
  const link::KeyPair keys = link::make_key_pair();
  if (const auto written = link::write_key_file(file.string(), keys); !written) {
    return written.error();
  }
  return keys.public_key;
}

Result<void> Demonstration::draw_keys() {
  for (Site& site : directory_.sites) {
    std::error_code failed;
    fs::create_directories(wish_.folder / site.name, failed);
    if (failed) return Error{Errc::io_error, wish_.folder.string() + ": " + failed.message()};
    const auto key = draw(wish_.folder / site.name / "node.key");
    if (!key) return key.error();
    site.node_key = *key;
    Key entry;
    entry.id = KeyId{site.id.value};
    entry.key = *key;
    entry.node = site.id;
    directory_.keys.push_back(entry);
  }
  for (const Person& person : directory_.people) {
    if (person.id.value >= first_load_reader) continue;
    const auto file = std::to_string(person.id.value) + "-" + slug(person.name) + ".key";
    const bool is_board = person.roles.contains(Role::board);
    const auto key =
        draw(is_board ? wish_.folder / directory_.site(person.site)->name / board_key_file
                      : wish_.folder / "keys" / file);
    if (!key) return key.error();
    Key entry;
    entry.id = KeyId{person_key + person.id.value};
    entry.key = *key;
    entry.person = person.id;
    entry.concentrator = person.roles.contains(Role::gateway) && !person.establishment;
    directory_.keys.push_back(entry);
  }
  if (const auto fine = directory_.normalise(); !fine) return fine;
  return write_file(wish_.folder / "directory.toml", settings::write_directory(directory_));
}

settings::Endpoint Demonstration::door(std::size_t site, int plus) const {
  const DemoSite& wanted = wish_.sites[site];
  // Ten centres fill the hundred ports below those of the hospitals.
  const std::size_t offset = site < 10 ? 10 * site : 100 * (site - 9) + 50;
  const auto first = wanted.port != 0 ? wanted.port : static_cast<int>(wish_.base_port + offset);
  const std::string host = wanted.host.empty() ? "127.0.0.1" : wanted.host;
  return {host, static_cast<std::uint16_t>(first + plus)};
}

std::string Demonstration::host_to_bind(std::size_t site) const {
  const auto at = door(site, 0);
  return settings::parse_listen(settings::text_of(at)) ? at.host : "0.0.0.0";
}

settings::FeedSettings Demonstration::feed(std::size_t site, const Establishment& place,
                                           int number) const {
  settings::FeedSettings feed;
  feed.name = place.recipients.empty() ? place.name : place.recipients.front();
  feed.establishments = {place.name};
  const auto port = wish_.base_port + 100 * (static_cast<int>(site) + 1) + number;
  feed.listen = {"127.0.0.1", static_cast<std::uint16_t>(port)};
  if (!place.recipients.empty()) feed.results = settings::ResultsAddress{false, wish_.reports};
  std::string upper = support::upper_case(place.name);
  std::erase(upper, '-');
  settings::FeedIdentifiers names{place.name, {}, {upper}};
  if (slug(place.name) != slug(upper)) names.aliases.push_back(place.name);
  if (settings::is_finess(place.finess)) names.finess.push_back(place.finess);
  // The senders of the public test messages.
  if (place.name == "mesa-xyz") names.aliases.insert(names.aliases.end(), {"XYZ_RADIOLOGY"});
  if (place.name == "structure-y") {
    names.aliases.insert(names.aliases.end(), {"StructureFacility"});
    feed.profile = FeedProfile::tlr;
  }
  feed.identifiers = {std::move(names)};
  return feed;
}

Result<void> Demonstration::write_sites() {
  settings::Profile profile = settings::Profile::lan;
  if (wish_.profile == "wan") profile = settings::Profile::wan;
  if (wish_.profile == "overseas") profile = settings::Profile::overseas;
  for (std::size_t i = 0; i < directory_.sites.size(); ++i) {
    const Site& own = directory_.sites[i];
    settings::SiteSettings site;
    site.federation = directory_.federation;
    site.mode = wish_.training ? FederationMode::training : FederationMode::production;
    site.site = own.name;
    site.id = own.id;
    site.voter = !wish_.sites[i].is_learner;
    site.key_file = "node.key";
    site.data_dir = "data";
    site.directory_file = "../directory.toml";
    site.client_listen = {host_to_bind(i), door(i, 0).port};
    site.peer_listen = {host_to_bind(i), door(i, 1).port};
    site.http_listen = {"127.0.0.1", door(i, 2).port};
    site.profile = profile;
    site.timing = settings::timing_of(profile);
    for (std::size_t j = 0; j < directory_.sites.size(); ++j) {
      if (j == i) continue;
      const Site& other = directory_.sites[j];
      site.peers.push_back(
          {other.name, other.id, door(j, 1), other.node_key, !wish_.sites[j].is_learner, 0});
    }
    int number = 0;
    for (const Establishment& place : directory_.establishments) {
      site.feeds.push_back(feed(i, place, ++number));
    }
    made_.feeds = site.feeds.size();
    const fs::path file = wish_.folder / own.name / "site.toml";
    if (const auto done = write_file(file, settings::write_site(site)); !done) return done;
    if (const auto read = settings::load_site(file); !read) return read.error();
    made_.site_files.push_back(file);
  }
  return {};
}

/// Everything of a client's file but the person: the centres, `home` first.
settings::ClientSettings Demonstration::client(SiteId home) const {
  settings::ClientSettings client;
  client.federation = directory_.federation;
  for (std::size_t i = 0; i < directory_.sites.size(); ++i) {
    const Site& site = directory_.sites[i];
    settings::Centre centre{site.name, door(i, 0), site.node_key};
    const auto at = site.id == home ? client.centres.begin() : client.centres.end();
    client.centres.insert(at, std::move(centre));
  }
  return client;
}

Result<void> Demonstration::write_boards() {
  for (std::size_t i = 0; i < directory_.sites.size(); ++i) {
    const Site& own = directory_.sites[i];
    settings::BoardSettings board;
    board.federation = directory_.federation;
    board.site = own.name;
    board.listen = {"127.0.0.1", door(i, 3).port};
    board.data = "board";
    board.key_file = board_key_file;
    board.centres = client(own.id).centres;
    for (std::size_t j = 0; j < directory_.sites.size(); ++j) {
      // Each board is on loopback, so a browser reaches only those of its own machine.
      if (j == i || door(j, 3).host != door(i, 3).host) continue;
      board.other_boards.push_back(
          {directory_.sites[j].name, "http://127.0.0.1:" + std::to_string(door(j, 3).port)});
    }
    const fs::path file = wish_.folder / own.name / "board.toml";
    if (const auto done = write_file(file, settings::write_board(board)); !done) return done;
  }
  return {};
}

Result<void> Demonstration::write_roster() {
  return write_file(wish_.folder / "roster.csv", sample_roster(directory_, utc_now()));
}

Result<void> Demonstration::write_clients() {
  const auto role_of_person = [](const Person& person) {
    for (const Role role :
         {Role::reader, Role::regulator, Role::technologist, Role::requester, Role::administrator,
          Role::gateway, Role::assistant, Role::support, Role::agency, Role::auditor}) {
      if (person.roles.contains(role)) return role;
    }
    return Role::observer;
  };
  for (const Person& person : directory_.people) {
    if (person.id.value >= first_load_reader || person.roles.contains(Role::board)) continue;
    const std::string stem = std::to_string(person.id.value) + "-" + slug(person.name);
    settings::ClientSettings settings = client(person.site);
    settings.key_file = "../keys/" + stem + ".key";
    settings.person = person.id;
    settings.role = role_of_person(person);
    if (const Site* site = directory_.site(person.site)) settings.site = site->name;
    const fs::path file = wish_.folder / "people" / (stem + ".toml");
    if (const auto done = write_file(file, settings::write_client(settings)); !done) return done;
    ++made_.people;
    if (settings.role == Role::requester && made_.requester_file.empty())
      made_.requester_file = file;
    if (settings.role == Role::auditor && made_.auditor_file.empty()) made_.auditor_file = file;
    if (settings.role != Role::administrator) continue;
    settings::ClientSettings console = client({});
    console.key_file = "keys/" + stem + ".key";
    console.person = person.id;
    console.role = Role::administrator;
    made_.client_file = wish_.folder / "client.toml";
    if (const auto done = write_file(made_.client_file, settings::write_client(console)); !done) {
      return done;
    }
  }
  const auto read = settings::load_client(made_.client_file);
  if (!read) return read.error();
  return {};
}

}  // namespace

Result<DemoMade> make_demonstration(const DemoWish& wish) { return Demonstration(wish).make(); }

}  // namespace vigie::cli
