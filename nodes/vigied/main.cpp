// vigied: the node of one guard centre.
#include <sys/resource.h>
#include <systemd/sd-daemon.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <memory>
#include <string>

#include "config/settings/expiries.hpp"
#include "config/settings/recipients.hpp"
#include "config/settings/settings.hpp"
#include "nodes/site/site.hpp"
#include "ops/telemetry/log.hpp"
#include "ops/telemetry/log_output.hpp"
#include "ops/telemetry/version.hpp"

#ifdef VIGIE_TCMALLOC
#include <gperftools/malloc_extension.h>
#endif

namespace {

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
    case Errc::unreachable:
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

std::string advice_for(vigie::Errc code) {
  if (code == vigie::Errc::unreachable) {
    return "the listen address is not up: start its interface or VPN, or correct the setting";
  }
  const auto& info = vigie::errc_info(code);
  return std::string(info.text) + ": " + std::string(info.advice);
}

int exit_refusing(const vigie::Error& error,
                  vigie::telemetry::LogFormat format = vigie::telemetry::LogFormat::text) {
  const std::string advice = advice_for(error.code);
  if (format == vigie::telemetry::LogFormat::json) {
    vigie::telemetry::log_error("start_failed",
                                {{"code", error.code}, {"what", error.what}, {"advice", advice}});
  } else {
    std::fprintf(stderr, "vigied: %s\n  %s\n", error.what.c_str(), advice.c_str());
  }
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

/// tcmalloc would keep most of what a burst of work has freed. Only a few megabytes are released at
/// a time, because other threads may have to wait for it. Sanitizers bring their own allocator.
void give_back_free_memory() {
#ifdef VIGIE_TCMALLOC
  constexpr std::size_t mebibyte = std::size_t{1} << 20U;
  MallocExtension::instance()->ReleaseToSystem(8 * mebibyte);
#endif
}

/// By default the threads keep up to 32 MiB of free objects, which are never given back.
void limit_thread_caches() {
#ifdef VIGIE_TCMALLOC
  constexpr std::size_t bytes = std::size_t{8} << 20U;
  MallocExtension::instance()->SetNumericProperty("tcmalloc.max_total_thread_cache_bytes", bytes);
#endif
}

/// Gives free memory back each second meanwhile. @return The signal; -1: none came.
int wait_for(const sigset_t& signals, std::uint64_t pause_us) {
  int signal = -1;
  while (signal < 0 && pause_us > 0) {
    const std::uint64_t step_us = std::min<std::uint64_t>(pause_us, 1'000'000);
    const timespec step{static_cast<time_t>(step_us / 1'000'000),
                        static_cast<long>(step_us % 1'000'000 * 1000)};
    give_back_free_memory();
    signal = ::sigtimedwait(&signals, nullptr, &step);
    pause_us -= step_us;
  }
  return signal;
}

/// Retries every second while a listen address is missing: a VPN may come up after the node.
/// @return Null if SIGTERM or SIGINT arrived during the wait.
vigie::Result<std::unique_ptr<vigie::site::Site>> start_site(
    const vigie::settings::SiteSettings& settings, std::chrono::seconds address_wait,
    const sigset_t& signals) {
  const auto give_up = std::chrono::steady_clock::now() + address_wait;
  std::string logged;
  while (true) {
    ::sd_notify(0, "STATUS=Reading the journal");
    auto site = vigie::site::Site::start(settings, vigie::telemetry::version());
    if (site || site.error().code != vigie::Errc::unreachable) return site;
    if (std::chrono::steady_clock::now() >= give_up) return site;
    if (logged != site.error().what) {
      logged = site.error().what;
      vigie::telemetry::log_warning("listen_address_missing",
                                    {{"what", logged}, {"wait_s", address_wait.count()}});
    }
    ::sd_notify(0, ("STATUS=Waiting for a listen address: " + logged).c_str());
    const int signal = wait_for(signals, 1'000'000);
    if (signal == SIGTERM || signal == SIGINT) return std::unique_ptr<vigie::site::Site>();
  }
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
      ::sd_notify(0,
                  (sign + "STATUS=" + state.value_or("The room actor is not responding")).c_str());
    }
    signal = wait_for(signals, std::max<std::uint64_t>(pause_us, 1));
  }
  return signal;
}

}  // namespace

int main(int argc, char** argv) {
  limit_thread_caches();
  CLI::App app{
      "Runs the Vigie node of one guard centre until SIGTERM or SIGINT. SIGHUP reloads the\n"
      "certificates of hospital feeds.\n"
      "Exit codes (sysexits.h): 0 stopped; 64 wrong usage; 65 the data is damaged, is from a "
      "newer\n"
      "release or differs from the other nodes'; 70 internal error; 74 disk error; 75 temporary\n"
      "failure, start the node again (an address is missing or in use, or the data directory is\n"
      "locked); 78 wrong configuration.",
      "vigied"};
  const std::string version = vigie::telemetry::version();
  app.set_version_flag("--version", version);
  std::string path;
  bool check = false, check_settings = false;
  std::string log_format;
  int address_wait_s = 30;  // well below systemd's default start timeout of 90 s
  app.add_option("SITE.toml", path, "the centre's settings (see config/samples/site.toml)")
      ->required();
  app.add_flag("--check", check, "check the settings, feeds and report recipients, then exit");
  app.add_flag("--check-settings", check_settings,
               "check only that the node would accept the settings, then exit");
  app.add_option("--log-format", log_format, "override the setting log_format")
      ->check(CLI::IsMember({"text", "json"}));
  app.add_option("--address-wait", address_wait_s,
                 "seconds to wait for a listen address that is not up yet, before exiting with 75")
      ->check(CLI::Range(0, 86'400))
      ->capture_default_str();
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
  if (!settings) return exit_refusing(settings.error());
  if (check_settings && !check) return 0;
  if (check) {
    warn_of_certificates(*settings);
    return check_recipients(*settings) ? 0 : exit_code(vigie::Errc::bad_configuration);
  }
  vigie::telemetry::LogLevel level = vigie::telemetry::LogLevel::info;
  vigie::telemetry::log_level_of(settings->log_level, level);
  auto format = vigie::telemetry::LogFormat::text;
  vigie::telemetry::log_format_of(log_format.empty() ? settings->log_format : log_format, format);
  vigie::telemetry::make_stderr_nonblocking();
  vigie::telemetry::start_log(level, settings->site, format);

  auto site = start_site(*settings, std::chrono::seconds(address_wait_s), signals);
  if (!site) return exit_refusing(site.error(), format);
  if (!*site) return 0;
  vigie::telemetry::log_info("node_started", {{"version", version}});
  const int signal = attend(**site, signals);
  vigie::telemetry::release_log_reserve();
  ::sd_notify(0, "STOPPING=1\nSTATUS=Stopping");
  vigie::telemetry::log_info("node_stopping", {{"signal", signal}});
  (*site)->announce_stop();  // rule T54
  (*site)->stop();
  vigie::telemetry::log_info("node_stopped");
  return 0;
}
