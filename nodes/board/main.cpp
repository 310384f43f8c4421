// vigie-board: the web board of one guard centre.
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

namespace {

using vigie::Errc;
using vigie::Error;

int complain(const Error& error) {
  std::fprintf(stderr, "vigie-board: %s\n  %s\n", error.what.c_str(),
               std::string(vigie::errc_info(error.code).text).c_str());
  return error.code == Errc::port_in_use ? 75 : error.code == Errc::io_error ? 74 : 78;
}

/// Lets whoever opens the printed link be the person of that client file.
vigie::Result<std::string> login_link_for(vigie::board::Board& board, const std::string& file) {
  const auto client = vigie::settings::load_client(file);
  if (!client) return client.error();
  const auto keys = vigie::link::read_key_file(client->key_file.string());
  if (!keys) return keys.error();
  return board.login_service().make_login_link(file, *keys, client->post);
}

/// Names a certificate that ends soon, or has ended.
void warn_of(const std::optional<vigie::settings::Certificate>& certificate) {
  const auto now = vigie::board::utc_now();
  const std::string words = certificate ? expiry_warning(*certificate, now) : "";
  if (words.empty()) return;
  std::fprintf(stderr, "vigie-board: %s: %s\n", certificate->ends <= now ? "error" : "warning",
               words.c_str());
}

sigset_t hang_up() {
  sigset_t out;
  sigemptyset(&out);
  sigaddset(&out, SIGHUP);
  return out;
}

/// What the board's machine wants of it: signs of life for systemd, a certificate that is renewed.
/// All on the board's own loop, so that the signs end when that stands still.
class Upkeep {
 public:
  /// @param certificate, key Empty: plain HTTP. @param state Of both, before `web` read them.
  Upkeep(vigie::board::Web& web, std::filesystem::path certificate, std::filesystem::path key,
         std::string state)
      : web_(web),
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
      look(true);
    });
    web_.post([this] {
      ::sd_notify(0, "READY=1\nSTATUS=Serves");
      pass();
    });
  }
  ~Upkeep() { ::close(signals_); }
  Upkeep(const Upkeep&) = delete;
  Upkeep& operator=(const Upkeep&) = delete;

 private:
  void pass() {
    using vigie::Millis;
    look(false);
    if (watchdog_us_ > 0) ::sd_notify(0, "WATCHDOG=1");
    // Four times in the watchdog's span, so that one late sign ends nobody.
    const Millis quarter{static_cast<std::int64_t>(watchdog_us_ / 4000)};
    next_ = web_.after(watchdog_us_ > 0 ? std::min(look_every, quarter) : look_every,
                       [this] { pass(); });
  }

  void look(bool is_asked) {
    if (certificate_.empty()) return;
    const std::string state = vigie::settings::state_of({certificate_, key_});
    if (is_asked || state != state_) {
      state_ = state;
      renew();
    }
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
      std::fprintf(stderr, "vigie-board: error: the old certificate stays: %s\n",
                   renewed.error().what.c_str());
      return;
    }
    std::fprintf(stderr, "vigie-board: certificate renewed: %s\n", certificate_.c_str());
    in_use_ = vigie::settings::certificate_in(certificate_);
    warned_ = {};
  }

  static constexpr vigie::Millis look_every{10'000}, warned_every{24 * 3'600'000};
  vigie::board::Web& web_;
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
      "Serves the web board of one guard centre until SIGTERM or SIGINT: screens for its people, "
      "and\n"
      "an API for other programs (/api/v1/openapi.json, once logged in). SIGHUP has it read its\n"
      "certificate again.\n"
      "Exit codes (sysexits.h): 0 stopped, 64 usage, 74 disk, 75 address in use, 78 configuration.",
      "vigie-board"};
  app.set_version_flag("--version", VIGIE_VERSION);
  std::string path;
  std::vector<std::string> link_files;
  std::string pages;
  bool is_check = false;
  app.add_option("BOARD.toml", path, "the board's settings (config/samples/board.toml)")
      ->required();
  app.add_flag("--check", is_check, "only check the settings");
  app.add_option("--enter", link_files,
                 "client file of a person, once for each: prints a link that logs in as them "
                 "without a password. For demonstrations, on loopback only");
  app.add_option("--pages", pages,
                 "folder to read the pages from, instead of those that are built in");
  try {
    app.parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app.exit(error) == 0 ? 0 : 64;
  }
  vigie::board::read_pages_from(pages);
  std::signal(SIGPIPE, SIG_IGN);
  const sigset_t signals = hang_up();  // no thread of the board's is ended by it
  pthread_sigmask(SIG_BLOCK, &signals, nullptr);
  auto settings = vigie::settings::load_board(path);
  if (!settings) return complain(settings.error());
  if (is_check) {
    warn_of(vigie::settings::certificate_in(settings->certificate));
    return 0;
  }
  if (!link_files.empty() && !vigie::settings::is_loopback(settings->listen)) {
    return complain({Errc::bad_configuration, "--enter: only where the board listens on loopback"});
  }
  auto people = vigie::board::Accounts::open(settings->data);
  if (!people) return complain(people.error());
  const std::string address = std::string(settings->certificate.empty() ? "http://" : "https://") +
                              vigie::settings::text_of(settings->listen);
  const std::filesystem::path certificate = settings->certificate, key = settings->private_key;
  const std::string state = vigie::settings::state_of({certificate, key});
  std::unique_ptr<vigie::board::Web> web;  // it ends last: what the board still does is done on it
  vigie::board::Board board(std::move(*settings), std::move(*people));
  auto made = vigie::board::Web::make(board.web_settings());
  if (!made) return complain(made.error());
  web = std::move(*made);
  board.begin(*web);
  std::printf("board %s/\n", address.c_str());
  for (const std::string& file : link_files) {
    const auto entry = login_link_for(board, file);
    if (!entry) return complain(entry.error());
    std::printf("enter %s%s %s\n", address.c_str(), entry->c_str(), file.c_str());
  }
  std::fflush(stdout);
  const Upkeep upkeep(*web, certificate, key, state);
  web->run();
  ::sd_notify(0, "STOPPING=1\nSTATUS=Stops");
  return 0;
}
