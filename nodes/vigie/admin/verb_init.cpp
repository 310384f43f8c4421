// vigie init DIR: a demonstration federation in one folder.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "nodes/vigie/admin/demonstration.hpp"
#include "nodes/vigie/common/options.hpp"

namespace vigie::cli {
namespace {

struct InitFlags {
  std::string folder;
  std::vector<std::string> sites, learners, overseas;
  std::uint16_t base_port = 7400;
  std::string reports;
  int extra_readers = 0;
  std::string profile;  ///< empty: lan, or wan if a centre is overseas
  bool training = false;
  bool second_factor = false;
};

/// "lyon" or "bordeaux=10.0.0.2:7400".
Result<DemoSite> parse_site(const std::string& text) {
  const auto equals = text.find('=');
  DemoSite site{text.substr(0, equals), {}, 0};
  if (equals == std::string::npos) return site;
  const auto address = settings::parse_connect(text.substr(equals + 1));
  if (!address || address->port > 65'500) {
    return Error{Errc::bad_value, text + ": expected NAME, NAME=HOST:PORT or NAME=[IPV6]:PORT"};
  }
  site.host = address->host;
  site.port = address->port;
  return site;
}

/// Marks the site of that name as a learner, and adds it if --site did not name it.
Result<void> add_learner(std::vector<DemoSite>& sites, const std::string& text, bool is_overseas) {
  const auto named = parse_site(text);
  if (!named) return named.error();
  auto site = std::ranges::find(sites, named->name, &DemoSite::name);
  if (site == sites.end()) site = sites.insert(site, *named);
  if (named->port != 0) {
    site->host = named->host;
    site->port = named->port;
  }
  site->is_learner = true;
  site->is_overseas |= is_overseas;
  return {};
}

Result<std::vector<DemoSite>> sites_of(const InitFlags& flags) {
  std::vector<DemoSite> sites;
  auto names = flags.sites;
  if (names.empty()) names = {"lyon", "bordeaux", "marseille"};
  for (const std::string& name : names) {
    const auto site = parse_site(name);
    if (!site) return site.error();
    sites.push_back(*site);
  }
  for (const std::string& name : flags.learners) {
    if (const auto added = add_learner(sites, name, false); !added) return added.error();
  }
  for (const std::string& name : flags.overseas) {
    if (const auto added = add_learner(sites, name, true); !added) return added.error();
  }
  return sites;
}

std::string next_steps(const DemoWish& wish, const DemoMade& made) {
  const std::string vigie = "  vigie -C " + made.client_file.string();
  std::string text =
      "Created a demonstration federation in " + wish.folder.string() + ".\nStart its nodes:\n";
  for (const auto& file : made.site_files) text += "  vigied " + file.string() + " &\n";
  text += "Check that every centre is in service:\n" + vigie + " status --check\n";
  text += "Send an order, regulate it and read it:\n";
  for (const char* step : {"submit -e ch-gap -o A1 --images-complete", "regulate --auto --count 1",
                           "read --auto --count 1 --read-seconds 0"}) {
    text += vigie + ' ' + step + '\n';
  }
  text += "Show its report as the hospital, since the administrator sees no patient:\n  vigie -C " +
          made.requester_file.string() + " exam A1\n";
  text += "The auditor can see who opened it:\n  vigie -C " + made.auditor_file.string() +
          " audit list --order A1\n";
  return text + "The exam stays VALIDATED until an MLLP listener at " +
         settings::text_of(wish.reports) +
         " accepts the report.\nOne command shows the whole path, from an HL7 order to the "
         "delivered "
         "report:\n  vigie demo";
}

int init(const Globals& globals, const InitFlags& flags) {
  DemoWish wish;
  wish.folder = flags.folder;
  wish.base_port = flags.base_port;
  wish.extra_readers = flags.extra_readers;
  wish.profile = !flags.profile.empty() ? flags.profile : flags.overseas.empty() ? "lan" : "wan";
  wish.training = flags.training;
  wish.second_factor = flags.second_factor;
  wish.reports = {"127.0.0.1", static_cast<std::uint16_t>(flags.base_port + 99)};
  if (!flags.reports.empty()) {
    const auto address = settings::parse_connect(flags.reports);
    if (!address)
      return complain({Errc::bad_value, "--listener " + flags.reports + ": expected HOST:PORT"});
    wish.reports = *address;
  }
  const auto sites = sites_of(flags);
  if (!sites) return complain(sites.error());
  wish.sites = *sites;
  const auto made = make_demonstration(wish);
  if (!made) return complain(made.error());
  Json files = Json::array(), learners = Json::array();
  for (const auto& file : made->site_files) files.push_back(file.string());
  for (const DemoSite& site : wish.sites) {
    if (site.is_learner) learners.push_back(site.name);
  }
  tell(globals,
       {{"client", made->client_file.string()},
        {"directory", (wish.folder / "directory.toml").string()},
        {"sites", files},
        {"learners", learners},
        {"people", made->people},
        {"feeds_per_site", made->feeds}},
       next_steps(wish, *made));
  return Exit::ok;
}

}  // namespace

void add_init(CLI::App& app, Globals& globals, int& code) {
  auto* verb = app.add_subcommand(
      "init",
      "create a demonstration federation in a folder\nWrites DIR/directory.toml, "
      "DIR/SITE/site.toml, DIR/client.toml and DIR/people/*.toml with all keys, and "
      "DIR/roster.csv, a roster of the coming week that can be imported. Prints the next "
      "steps. Nine centres, one of them overseas:\nvigie init DIR --site "
      "lyon,bordeaux,marseille,rennes,dijon,clermont,saint-etienne --learner brest --overseas "
      "reunion");
  auto* flags = set_handler(*verb, globals, code, init);
  add_required(*verb, "DIR", flags->folder, "folder to create");
  verb->add_option("--site", flags->sites,
                   "a centre, as NAME or NAME=HOST:PORT; repeat it or separate with commas. The "
                   "number of voters must be odd (default: lyon, bordeaux, marseille)")
      ->delimiter(',');
  verb->add_option("--learner", flags->learners,
                   "a centre that serves its users but does not vote; added unless --site names it")
      ->delimiter(',');
  verb->add_option("--overseas", flags->overseas,
                   "a learner whose hospitals use the time zone Indian/Reunion")
      ->delimiter(',');
  verb->add_option("--base-port", flags->base_port,
                   "first port: centre i uses base + 10 i (clients), + 1 (nodes), + 2 (HTTP); its "
                   "hospital number h sends HL7 to base + 100 (i + 1) + h")
      ->capture_default_str();
  verb->add_option("--listener", flags->reports,
                   "HOST:PORT where hospitals listen for reports (default: loopback, base + 99)");
  verb->add_option("--extra-readers", flags->extra_readers,
                   "additional readers at each centre, for load tests through its concentrator key")
      ->check(CLI::Range(0, 900));
  verb->add_option("--profile", flags->profile,
                   "timing profile: lan in one building, wan if all voters are on the mainland, "
                   "overseas if a voter is not (default: lan, or wan with --overseas)")
      ->check(CLI::IsMember({"lan", "wan", "overseas"}));
  verb->add_flag("--training", flags->training,
                 "create a training federation, which accepts test messages (MSH-11 T or D)");
  verb->add_flag("--second-factor", flags->second_factor,
                 "require a second factor at the web boards, as a real installation should");
}

}  // namespace vigie::cli
