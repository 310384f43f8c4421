// vigie-board: the web board of one guard centre.
#include <sys/resource.h>
#include <sys/signalfd.h>
#include <systemd/sd-daemon.h>
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <csignal>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <optional>
#include <string>
#include <utility>

#include "config/settings/client_file.hpp"
#include "config/settings/named_files.hpp"
#include "nodes/board/board.hpp"
#include "nodes/board/json/timestamps.hpp"
#include "nodes/board/pages.hpp"
#include "nodes/board/store/password_strength.hpp"
#include "ops/telemetry/log.hpp"
#include "ops/telemetry/log_output.hpp"
#include "ops/telemetry/version.hpp"

namespace {

using vigie::Errc;
using vigie::Error;

int complain(const Error& error) {
  const std::string remedy = error.code == Errc::unreachable
                                 ? "this machine does not have the listen address"
                                 : std::string(vigie::errc_info(error.code).text);
  std::fprintf(stderr, "vigie-board: %s\n  %s\n", error.what.c_str(), remedy.c_str());
  if (error.code == Errc::port_in_use || error.code == Errc::unreachable) return 75;
  return error.code == Errc::io_error ? 74 : 78;
}

/// The path of a link that logs in as the owner of a client file.
vigie::Result<std::string> login_link_for(vigie::board::Board& board, const std::string& file) {
  const auto client = vigie::settings::load_client(file);
  if (!client) return client.error();
  const auto keys = vigie::link::read_key_file(client->key_file.string());
  if (!keys) return keys.error();
  return board.login_service().links.make_login_link(file, *keys, client->post);
}

/// Logs a certificate that expires soon, or has expired.
void warn_of(const std::optional<vigie::settings::Certificate>& certificate) {
  const auto now = vigie::board::utc_now();
  const std::string warning = certificate ? expiry_warning(*certificate, now) : "";
  if (warning.empty()) return;
  if (certificate->ends <= now)
    return vigie::telemetry::log_error("certificate_ended", {{"what", warning}});
  vigie::telemetry::log_warning("certificate_ends_soon", {{"what", warning}});
}

/// Retries while the listen address does not exist, as when a VPN comes up after the board.
/// @return nullptr if SIGTERM or SIGINT arrives meanwhile.
vigie::Result<std::unique_ptr<vigie::board::Web>> listen_when_possible(
    const vigie::board::WebSettings& settings, int wait_s) {
  sigset_t stops, before;
  sigemptyset(&stops);
  sigaddset(&stops, SIGTERM);
  sigaddset(&stops, SIGINT);
  pthread_sigmask(SIG_BLOCK, &stops, &before);
  for (int waited_s = 0;; ++waited_s) {
    auto web = vigie::board::Web::make(settings);
    if (web || web.error().code != Errc::unreachable || waited_s >= wait_s) {
      if (web) pthread_sigmask(SIG_SETMASK, &before, nullptr);
      return web;
    }
    if (waited_s == 0) {
      vigie::telemetry::log_warning("listen_address_missing",
                                    {{"what", web.error().what}, {"wait_s", wait_s}});
      ::sd_notify(0, "STATUS=Waiting for the listen address");
    }
    const timespec second{1, 0};
    if (::sigtimedwait(&stops, nullptr, &second) > 0) return std::unique_ptr<vigie::board::Web>();
  }
}

sigset_t hang_up() {
  sigset_t out;
  sigemptyset(&out);
  sigaddset(&out, SIGHUP);
  return out;
}

/// Feeds systemd's watchdog and reloads a renewed certificate. It runs on the board's event loop,
/// so the watchdog fires if that loop hangs.
class Upkeep {
 public:
  /// @param certificate, key Empty: plain HTTP. @param state Of both, before `web` read them.
  Upkeep(vigie::board::Web& web, vigie::board::Health& health, std::filesystem::path certificate,
         std::filesystem::path key, std::string state)
      : web_(web),
        health_(health),
        certificate_(std::move(certificate)),
        key_(std::move(key)),
        state_(std::move(state)) {
    if (::sd_watchdog_enabled(0, &watchdog_us_) <= 0) watchdog_us_ = 0;
    in_use_ = vigie::settings::certificate_in(certificate_);
    const sigset_t signals = hang_up();
    signals_ = ::signalfd(-1, &signals, SFD_NONBLOCK | SFD_CLOEXEC);
    asked_ = web_.watch(signals_, [this] {
      signalfd_siginfo which{};
      while (::read(signals_, &which, sizeof which) > 0) {
      }
      run_checks(true);
    });
    web_.post([this] {
      ::sd_notify(0, "READY=1\nSTATUS=Serving");
      pass();
    });
  }
  ~Upkeep() { ::close(signals_); }
  Upkeep(const Upkeep&) = delete;
  Upkeep& operator=(const Upkeep&) = delete;

 private:
  void pass() {
    using vigie::Millis;
    run_checks(false);
    if (watchdog_us_ > 0) ::sd_notify(0, "WATCHDOG=1");
    // Four times in the watchdog's span, so that one late sign ends nobody.
    const Millis quarter{static_cast<std::int64_t>(watchdog_us_ / 4000)};
    next_ = web_.after(
        watchdog_us_ > 0 ? std::min(health_check_interval, quarter) : health_check_interval,
        [this] { pass(); });
  }

  void run_checks(bool is_asked) {
    if (certificate_.empty()) return;
    const std::string state = vigie::settings::state_of({certificate_, key_});
    if (is_asked || state != state_) {
      state_ = state;
      renew();
    }
    if (in_use_) health_.set_certificate_end(in_use_->ends);
    const auto now = vigie::board::utc_now();
    if (warned_ <= now && now - warned_ < warned_every) return;
    warned_ = now;
    warn_of(in_use_);
  }

  void renew() {
    using vigie::settings::FileKind;
    const std::string fault = vigie::settings::file_fault(key_, FileKind::secret);
    const vigie::Result<void> renewed =
        fault.empty()
            ? web_.renew_certificate()
            : vigie::Result<void>(Error{Errc::bad_configuration, key_.string() + ": " + fault});
    if (!renewed) {
      vigie::telemetry::log_error("certificates_not_renewed", {{"why", renewed.error().what}});
      return;
    }
    vigie::telemetry::log_info("certificates_renewed", {{"file", certificate_.string()}});
    in_use_ = vigie::settings::certificate_in(certificate_);
    warned_ = {};
  }

  static constexpr vigie::Millis health_check_interval{10'000}, warned_every{24 * 3'600'000};
  vigie::board::Web& web_;
  vigie::board::Health& health_;
  std::filesystem::path certificate_, key_;
  std::string state_;                                   ///< of both files, when they were read
  std::optional<vigie::settings::Certificate> in_use_;  ///< whatever its file has become since
  vigie::UtcTime warned_;
  std::uint64_t watchdog_us_ = 0;
  int signals_ = -1;
  vigie::board::Waiting asked_, next_;
};

}  // namespace

int main(int argc, char** argv) {
  CLI::App app{
      "Serves the web screens and the JSON API of one guard centre, until SIGTERM or SIGINT.\n"
      "SIGHUP reloads the certificate. The API is described at /api/v1/openapi.json.\n"
      "Exit codes (sysexits.h): 0 stopped, 64 usage, 74 disk error, 75 listen address in use or\n"
      "missing, 78 configuration error.",
      "vigie-board"};
  app.set_version_flag("--version", vigie::telemetry::version());
  std::string path, pages, log_format;
  std::vector<std::string> link_files;
  bool is_check = false;
  int address_wait_s = 30;
  app.add_option("BOARD.toml", path, "The settings file (see config/samples/board.toml)")
      ->required();
  app.add_flag("--check", is_check, "Check the settings and exit");
  app.add_option("--enter", link_files,
                 "Print a link that logs in as the owner of this client file, without a password; "
                 "repeatable. For demonstrations, on loopback only");
  app.add_option("--pages", pages, "Serve the pages from this folder instead of the built-in ones");
  app.add_option("--log-format", log_format, "Override the setting log_format")
      ->check(CLI::IsMember({"text", "json"}));
  app.add_option("--address-wait", address_wait_s,
                 "Seconds to wait for a missing listen address before exiting with 75")
      ->check(CLI::Range(0, 3600))
      ->capture_default_str();
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : 64;
  }
  vigie::board::read_pages_from(pages);
  std::signal(SIGPIPE, SIG_IGN);
  if (rlimit files{}; ::getrlimit(RLIMIT_NOFILE, &files) == 0) {
    files.rlim_cur = files.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &files);
  }
  const sigset_t signals = hang_up();  // no thread of the board's is ended by it
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  auto settings = vigie::settings::load_board(path);
  if (!settings) return complain(settings.error());
  auto format = vigie::telemetry::LogFormat::text;
  vigie::telemetry::log_format_of(log_format.empty() ? settings->log_format : log_format, format);
  vigie::telemetry::make_stderr_nonblocking();
  vigie::telemetry::start_log(vigie::telemetry::LogLevel::info, settings->site, format);
  std::optional<vigie::link::KeyPair> own_key;
  if (!settings->key_file.empty()) {
    const auto keys = vigie::link::read_key_file(settings->key_file.string());
    if (!keys) return complain(keys.error());
    own_key = *keys;
  }
  if (::access(vigie::board::french_words_file, R_OK) != 0) {
    vigie::telemetry::log_warning(
        "french_words_missing",
        {{"what", "a French word is accepted as a password: install the package wfrench"}});
  }
  if (is_check) {
    warn_of(vigie::settings::certificate_in(settings->certificate));
    return 0;
  }
  const bool is_local = vigie::settings::is_loopback(settings->listen) &&
                        settings->public_url.empty() && settings->trusted_proxies.empty();
  if (!link_files.empty() && !is_local) {
    return complain(
        {Errc::bad_configuration, "--enter: only for a board on loopback, without a proxy"});
  }
  auto people = vigie::board::Accounts::open(settings->data);
  if (!people) return complain(people.error());
  const std::string address = std::string(settings->certificate.empty() ? "http://" : "https://") +
                              vigie::settings::text_of(settings->listen);
  const std::filesystem::path certificate = settings->certificate, key = settings->private_key;
  const std::string state = vigie::settings::state_of({certificate, key});
  std::unique_ptr<vigie::board::Web> web;  // it ends last: what the board still does is done on it
  vigie::board::Board board(std::move(*settings), std::move(*people), own_key);
  auto made = listen_when_possible(board.web_settings(), address_wait_s);
  if (!made) return complain(made.error());
  if (!*made) return 0;
  web = std::move(*made);
  board.begin(*web);
  std::printf("board %s/\n", address.c_str());
  for (const std::string& file : link_files) {
    const auto entry = login_link_for(board, file);
    if (!entry) return complain(entry.error());
    std::printf("enter %s%s %s\n", address.c_str(), entry->c_str(), file.c_str());
  }
  std::fflush(stdout);
  vigie::telemetry::log_info("board_started",
                             {{"address", address}, {"version", vigie::telemetry::version()}});
  const Upkeep upkeep(*web, board.health(), certificate, key, state);
  web->run();
  vigie::telemetry::release_log_reserve();
  ::sd_notify(0, "STOPPING=1\nSTATUS=Stopping");
  return 0;
}
