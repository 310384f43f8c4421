// vigie-pacs: reports the studies in DICOMweb servers to the waiting room
// (ops/docs/connect-a-pacs.md).
#include <getopt.h>
#include <systemd/sd-daemon.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdio>
#include <ctime>
#include <list>
#include <memory>
#include <string>
#include <utility>

#include "config/settings/pacs/pacs_file.hpp"
#include "nodes/pacs/poller.hpp"
#include "nodes/pacs/qido/qido_client.hpp"
#include "nodes/pacs/room_link.hpp"
#include "ops/exporter/http_server.hpp"
#include "ops/exporter/prometheus_metrics.hpp"
#include "ops/telemetry/log.hpp"
#include "ops/telemetry/log_output.hpp"
#include "ops/telemetry/version.hpp"

namespace vigie::pacs {
namespace {

constexpr const char* usage =
    R"(Reports the studies in DICOMweb servers to the waiting room, until SIGTERM or SIGINT.

Usage: vigie-pacs [OPTIONS] PACS.toml

Options:
  -h, --help    Print this help message and exit
  --version     Print the version and exit
  --check       Check the settings and the key file, and exit

config/samples/pacs.toml describes the settings.
Exit codes (sysexits.h): 0 stopped, 64 usage, 75 listen address in use or missing, or session
refused, 78 configuration error.
)";

volatile std::sig_atomic_t is_stopping = 0;

int fail(const Error& error, int exit_code) {
  std::fprintf(stderr, "vigie-pacs: %s\n", error.what.c_str());
  return exit_code;
}

/// YYYYMMDD in this machine's time zone.
std::string local_day(int days_from_today) {
  const std::time_t at = std::time(nullptr) + std::time_t{days_from_today} * 86'400;
  std::tm local{};
  ::localtime_r(&at, &local);
  std::array<char, 16> text{};
  return {text.data(), std::strftime(text.data(), text.size(), "%Y%m%d", &local)};
}

Result<void> poll_until_stopped(RoomLink& room, std::list<Poller>& pollers) {
  BootTime watchdog_due;
  while (!is_stopping) {
    // The loop sleeps on the room's socket only, so it looks often while a PACS owes a reply.
    const bool is_waiting = std::ranges::any_of(pollers, &Poller::has_requests);
    if (const auto polled = room.poll(is_waiting ? 5_ms : 40_ms); !polled) return polled;
    if (const auto worklists = room.take_worklists()) {
      const imaging::Days days{local_day(-1), local_day(1)};  // a hospital's clock may be ahead
      for (Poller& poller : pollers) poller.set_worklists(*worklists, days);
    }
    for (Poller& poller : pollers) poller.run();
    if (client::boot_now() < watchdog_due) continue;
    ::sd_notify(0, "WATCHDOG=1");
    watchdog_due = client::boot_now() + 1_s;
  }
  return {};
}

int serve(const settings::GatewaySettings& settings, client::ClientOptions options) {
  auto format = telemetry::LogFormat::text;
  telemetry::log_format_of(settings.log_format, format);
  telemetry::make_stderr_nonblocking();
  telemetry::start_log(telemetry::LogLevel::info, settings.client.site, format);
  options.name = "vigie-pacs";
  auto client = client::Client::make(std::move(options));
  if (!client) return fail(client.error(), 78);
  Millis interval = 1_s;
  for (const auto& server : settings.servers) interval = std::min(interval, server.policy.poll / 2);
  exporter::PrometheusMetrics metrics(settings.client.site);
  RoomLink room(std::move(*client), interval);
  std::list<Poller> pollers;
  for (const auto& server : settings.servers) {
    pollers.emplace_back(server, std::make_unique<QidoClient>(server.access), room, metrics);
  }
  std::unique_ptr<exporter::HttpServer> http;
  if (const auto& at = settings.http_listen) {
    auto started = exporter::HttpServer::start(at->host, at->port, 1, {metrics_route(metrics)});
    if (!started) {
      return fail(started.error(), started.error().code == Errc::bad_configuration ? 78 : 75);
    }
    http = std::move(*started);
  }
  telemetry::log_info("gateway_started", {{"version", telemetry::version()}});
  ::sd_notify(0, "READY=1");
  const Result<void> ended = poll_until_stopped(room, pollers);
  telemetry::release_log_reserve();
  ::sd_notify(0, "STOPPING=1");
  return ended ? 0 : fail(ended.error(), 75);
}

int run(int argc, char** argv) {
  constexpr option flags[] = {{"help", no_argument, nullptr, 'h'},
                              {"version", no_argument, nullptr, 'v'},
                              {"check", no_argument, nullptr, 'c'},
                              {}};
  bool is_check = false;
  for (int flag = 0; (flag = ::getopt_long(argc, argv, "h", flags, nullptr)) != -1;) {
    if (flag == '?') return 64;
    is_check = true;
    if (flag == 'c') continue;
    std::fputs(flag == 'h' ? usage : ("vigie-pacs " + telemetry::version() + '\n').c_str(), stdout);
    return 0;
  }
  if (optind != argc - 1) return fail(bad_value("expected one settings file (see --help)"), 64);
  const auto settings = settings::load_gateway(argv[optind]);
  if (!settings) return fail(settings.error(), 78);
  auto options = client::options_from(settings->client);
  if (!options) return fail(options.error(), 78);
  if (is_check) return 0;
  std::signal(SIGPIPE, SIG_IGN);
  for (const int number : {SIGTERM, SIGINT}) std::signal(number, [](int) { is_stopping = 1; });
  return serve(*settings, std::move(*options));
}

}  // namespace
}  // namespace vigie::pacs

int main(int argc, char** argv) { return vigie::pacs::run(argc, argv); }
