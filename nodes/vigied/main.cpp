// vigied: the node of one guard centre.
#include <sys/resource.h>
#include <systemd/sd-daemon.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <set>
#include <string>

#include "config/settings/expiries.hpp"
#include "config/settings/recipients.hpp"
#include "config/settings/settings.hpp"
#include "nodes/site/site.hpp"
#include "nodes/vigied/free_memory.hpp"
#include "ops/telemetry/log.hpp"

namespace {

constexpr const char* version = VIGIE_VERSION;

/// sysexits.h, as on-call engineers' tools expect.
int exit_code(vigie::Errc code) {
  using vigie::Errc;
  switch (code) {
    case Errc::bad_configuration:
    case Errc::not_found:
    case Errc::foreign_folder:
      return 78;
    case Errc::port_in_use:
    case Errc::locked:
      return 75;
    case Errc::corrupt:
      return 65;
    case Errc::disk_full:
    case Errc::io_error:
      return 74;
    default:
      return 70;
  }
}

int refuse(const vigie::Error& error) {
  std::fprintf(stderr, "vigied: %s\n  %s: %s\n", error.what.c_str(),
               std::string(vigie::errc_info(error.code).text).c_str(),
               std::string(vigie::errc_info(error.code).advice).c_str());
  return exit_code(error.code);
}

/// Names the certificates that end soon, or have ended: the settings are right all the same.
void warn_of_certificates(const vigie::settings::SiteSettings& settings) {
  const auto since = std::chrono::system_clock::now().time_since_epoch();
  const vigie::UtcTime now{std::chrono::duration_cast<std::chrono::milliseconds>(since).count()};
  for (const auto& [words, has_ended] : vigie::settings::expiries(settings.feeds, now)) {
    std::fprintf(stderr, "vigied: %s: %s\n", has_ended ? "error" : "warning", words.c_str());
  }
}

/// Only --check refuses these: a node that stopped for them would take no orders either.
/// @return false: reports would not reach a hospital.
bool check_recipients(const vigie::settings::SiteSettings& settings) {
  const auto routes = vigie::settings::load_routes(settings);
  if (!routes) {
    if (settings.feeds.empty()) return true;
    std::fputs("vigied: warning: recipients not checked: this centre has no directory yet\n",
               stderr);
    return true;
  }
  bool is_sound = true;
  for (const auto& fault :
       vigie::settings::recipient_faults(settings.feeds, settings.site, *routes)) {
    std::fprintf(stderr, "vigied: %s: %s\n", fault.is_error ? "error" : "warning",
                 fault.text.c_str());
    is_sound = is_sound && !fault.is_error;
  }
  return is_sound;
}

/// Gives free memory back each second meanwhile. @return The signal; -1: none came.
int wait_for(const sigset_t& signals, std::uint64_t pause_us) {
  int signal = -1;
  while (signal < 0 && pause_us > 0) {
    const std::uint64_t step_us = std::min<std::uint64_t>(pause_us, 1'000'000);
    const timespec step{static_cast<time_t>(step_us / 1'000'000),
                        static_cast<long>(step_us % 1'000'000 * 1000)};
    vigie::give_back_free_memory();
    signal = ::sigtimedwait(&signals, nullptr, &step);
    pause_us -= step_us;
  }
  return signal;
}

/// Looks after certificates, and tells systemd how the node does, until SIGTERM or SIGINT.
/// Alive is a node whose room answers. @return The signal.
int attend(vigie::site::Site& site, const sigset_t& signals) {
  constexpr std::uint64_t look_every_us = 10'000'000;
  std::uint64_t watchdog_us = 0;
  const bool has_watchdog = ::sd_watchdog_enabled(0, &watchdog_us) > 0;
  // Four times in the watchdog's span, so that one late answer ends nobody.
  const std::uint64_t pause_us =
      has_watchdog ? std::min(look_every_us, watchdog_us / 4) : look_every_us;
  const bool is_watched = ::sd_notify(0, "READY=1") != 0;
  int signal = 0;
  while (signal != SIGTERM && signal != SIGINT) {
    site.look_after_certificates(signal == SIGHUP);
    if (is_watched) {
      const auto state = site.state();
      const std::string sign = state && has_watchdog ? "WATCHDOG=1\n" : "";
      ::sd_notify(0, (sign + "STATUS=" + state.value_or("The room does not answer")).c_str());
    }
    signal = wait_for(signals, std::max<std::uint64_t>(pause_us, 1));
  }
  return signal;
}

}  // namespace

int main(int argc, char** argv) {
  CLI::App app{
      "Runs the Vigie node of one guard centre until SIGTERM or SIGINT. SIGHUP has it read the\n"
      "certificates of hospitals' feeds again.\n"
      "Exit codes (sysexits.h): 0 stopped, 64 usage, 65 data that this version cannot serve\n"
      "with (damaged, newer, or outvoted by the others), 74 disk, 75 address or folder in use, or\n"
      "to be started again, 78 configuration.",
      "vigied"};
  app.set_version_flag("--version", version);
  std::string path;
  bool check = false;
  app.add_option("SITE.toml", path, "the centre's settings (config/samples/site.toml)")->required();
  app.add_flag("--check", check, "only check the settings, and that feeds and recipients agree");
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : 64;
  }
  // Before any thread exists: every thread inherits it, and only the wait below gets the signals.
  sigset_t signals;
  sigemptyset(&signals);
  sigaddset(&signals, SIGTERM);
  sigaddset(&signals, SIGINT);
  sigaddset(&signals, SIGHUP);
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  std::signal(SIGPIPE, SIG_IGN);
  rlimit files{};
  if (getrlimit(RLIMIT_NOFILE, &files) == 0) {
    files.rlim_cur = files.rlim_max;
    setrlimit(RLIMIT_NOFILE, &files);
  }

  auto settings = vigie::settings::load_site(path);
  if (!settings) return refuse(settings.error());
  if (check) {
    warn_of_certificates(*settings);
    return check_recipients(*settings) ? 0 : exit_code(vigie::Errc::bad_configuration);
  }
  vigie::telemetry::LogLevel level = vigie::telemetry::LogLevel::info;
  vigie::telemetry::log_level_of(settings->log_level, level);
  vigie::telemetry::start_log(level, settings->site);

  ::sd_notify(0, "STATUS=Reads its journal");
  auto site = vigie::site::Site::start(*settings, version);
  if (!site) return refuse(site.error());
  vigie::telemetry::log_info("node_started", {{"version", version}});
  const int signal = attend(**site, signals);
  ::sd_notify(0, "STOPPING=1\nSTATUS=Stops");
  vigie::telemetry::log_info("node_stopping", {{"signal", signal}});
  (*site)->stop();
  vigie::telemetry::log_info("node_stopped");
  return 0;
}
