// vigie doctor: looks at a centre as a colleague would, and names the page to open.
#include <sys/timex.h>

#include <CLI/CLI.hpp>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>

#include "config/settings/expiries.hpp"
#include "config/settings/named_files.hpp"
#include "config/settings/recipients.hpp"
#include "config/settings/settings.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/query/status_problems.hpp"

namespace vigie::cli {
namespace fs = std::filesystem;
namespace {

constexpr const char* installed_site = "/etc/vigie/site.toml";
/// Of the data folder's disk; below, new requests are refused soon.
constexpr std::uintmax_t free_percent_min = 15;

UtcTime utc_of_machine() {
  const auto since = std::chrono::system_clock::now().time_since_epoch();
  return {std::chrono::duration_cast<std::chrono::milliseconds>(since).count()};
}

/// What was looked at: what is well, and what is not.
struct Findings {
  std::vector<std::string> fine;
  std::vector<StatusProblem> troubles;

  void judge(bool is_fine, const std::string& good, StatusProblem bad) {
    is_fine ? fine.push_back(good) : troubles.push_back(std::move(bad));
  }
};

void look_at_disk(Findings& out, const settings::SiteSettings& site) {
  std::error_code error;
  const fs::space_info space = fs::space(site.data_dir, error);
  if (error) {
    out.troubles.push_back({site.data_dir.string() + ": " + error.message() +
                                ". A node that lost its folder begins anew as a learner",
                            "ops/docs/runbook-rejoin.md"});
    return;
  }
  const std::uintmax_t percent = space.capacity == 0 ? 0 : space.available * 100 / space.capacity;
  const std::string words =
      std::to_string(percent) + " % free for " + fs::absolute(site.data_dir).string();
  out.judge(percent >= free_percent_min, "disk: " + words,
            {"the disk fills: " + words, "ops/docs/runbook-disk-full.md"});
}

void look_at_clock(Findings& out) {
  timex clock{};
  const bool is_kept = ::adjtimex(&clock) != TIME_ERROR && (clock.status & STA_UNSYNC) == 0;
  out.judge(is_kept, "clock: kept by a time server",
            {"no time server keeps this machine's clock (timedatectl)",
             "ops/docs/runbook-alerts.md#vigieclockwrong"});
}

/// As `vigie backup` leaves it beside the data folder.
void look_at_backup(Findings& out, const settings::SiteSettings& site) {
  constexpr std::int64_t hours_max = 26;
  std::int64_t made = 0;
  std::ifstream(site.data_dir.string() + ".backup") >> made;
  const std::int64_t hours = (utc_of_machine().value / 1000 - made) / 3600;
  const std::string words = made == 0 ? "no backup was made here yet"
                                      : "last backup " + std::to_string(hours) + " hours ago";
  out.judge(made != 0 && hours < hours_max, words, {words, "ops/docs/runbook-backup.md"});
}

void look_at_recipients(Findings& out, const settings::SiteSettings& site) {
  const auto routes = settings::load_routes(site);
  if (!routes) return;
  const auto faults = settings::recipient_faults(site.feeds, site.site, *routes);
  for (const settings::RecipientFault& fault : faults) {
    out.troubles.push_back({site.site + ": " + fault.text, "ops/docs/hl7-results.md#recipients"});
  }
  if (faults.empty())
    out.fine.push_back("recipients: the feeds of " + site.site + " match the directory");
}

/// In a folder of `vigie init`, the centres' settings are beside the client file.
void look_at_recipients_nearby(Findings& out, const Globals& globals) {
  const auto place = open_place(globals);
  if (!place) return;
  for (const settings::Centre& centre : place->client.centres) {
    const auto site = settings::load_site(place->folder() / centre.site / "site.toml");
    if (site) look_at_recipients(out, *site);
  }
}

/// What only this machine knows.
void look_at_machine(Findings& out, const fs::path& file) {
  const auto site = settings::load_site(file);
  if (!site) {
    out.troubles.push_back({site.error().what, "ops/docs/install.md"});
    return;
  }
  out.fine.push_back("settings: " + file.string() + ", centre " + site->site);
  const std::string fault = settings::file_fault(site->key_file, settings::FileKind::secret);
  out.judge(fault.empty(), "key: " + site->key_file.string(),
            {site->key_file.string() + ": " + fault, "ops/docs/install.md"});
  look_at_disk(out, *site);
  const auto ending = settings::expiries(site->feeds, utc_of_machine());
  for (const settings::Expiry& e : ending) {
    out.troubles.push_back({e.words, "ops/docs/runbook-alerts.md#vigiecertificateends"});
  }
  if (ending.empty()) out.fine.emplace_back("certificates: none ends within 30 days");
  look_at_recipients(out, *site);
  look_at_clock(out);
  look_at_backup(out, *site);
}

/// What the centres say of each other. @return the exit code where none says anything.
int look_at_federation(Findings& out, const Globals& globals) {
  const auto place = open_place(globals);
  const auto client = place ? connect(globals, *place) : place.error();
  const auto status = client ? ask(globals, **client, QueryKind::status, {}) : client.error();
  if (!status) {
    const bool is_silent = static_cast<bool>(place);
    out.troubles.push_back(
        {"the centres were not asked: " + status.error().what,
         is_silent ? "ops/docs/runbook-alerts.md#vigienodedown" : "ops/docs/install.md"});
    return is_silent ? unavailable : configuration;
  }
  auto seen = troubles(*status);
  if (seen.empty()) {
    out.fine.push_back("centres: all of " + std::to_string((*status)["sites"].size()) +
                       " agree, as " + status->value("served_by", "") + " sees it");
  }
  out.troubles.insert(out.troubles.end(), seen.begin(), seen.end());
  return status->value("has_leader", false) ? int{Exit::ok} : int{unavailable};
}

int examine(const Globals& globals, std::string file) {
  Findings out;
  if (file.empty() && fs::exists(installed_site)) file = installed_site;
  file.empty() ? look_at_recipients_nearby(out, globals) : look_at_machine(out, file);
  const int code = look_at_federation(out, globals);
  Json troubles = Json::array();
  std::string text;
  for (const std::string& what : out.fine) text += "ok       " + what + '\n';
  for (const auto& [what, page] : out.troubles) {
    troubles.push_back({{"what", what}, {"page", page}});
    text += "look at  " + what + "\n         " + page + '\n';
  }
  text.pop_back();
  tell(globals, {{"ok", out.troubles.empty()}, {"fine", out.fine}, {"troubles", troubles}}, text);
  return code != Exit::ok || out.troubles.empty() ? code : int{try_again};
}

}  // namespace

void add_doctor(CLI::App& app, Globals& globals, int& code) {
  auto file = std::make_shared<std::string>();
  auto* verb = app.add_subcommand(
      "doctor",
      "look at a centre and at its federation: what is wrong, and which page to open\nOn the "
      "centre's machine also its settings, key, disk, clock, certificates and recipients. Changes "
      "nothing. "
      "Exit 0: all is well; 75: something is to be looked at; 69: no service.");
  verb->fallthrough();
  verb->add_option(
      "SITE.toml", *file,
      std::string("the node's settings (default: ") + installed_site + ", where it exists)");
  verb->callback([&globals, &code, file] { code = examine(globals, *file); });
}

}  // namespace vigie::cli
