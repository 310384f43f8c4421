// vigie-pacs: reports the studies in a PACS to the waiting room (ops/docs/connect-a-pacs.md).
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
#include "nodes/pacs/cfind/cfind_client.hpp"
#include "nodes/pacs/check.hpp"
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
    R"(Reports the studies in each PACS to the waiting room, until SIGTERM or SIGINT.

Usage: vigie-pacs [OPTIONS] PACS.toml

Options:
  -h, --help          Print this help message and exit
  --version           Print the version and exit
  --check             Check the settings and the key file, print what each PACS supports,
                      and exit. Valid settings give exit code 0, even if a PACS is down
  --strict            With --check: exit 69 if a PACS fails, or a study fits no hospital
  --accession NUMBER  With --check: show how this number's studies would be counted and matched

config/samples/pacs.toml describes the settings.
Exit codes (sysexits.h): 0 stopped, 64 usage, 75 listen address in use or missing, or session
refused, 78 configuration error. With --accession: 66 no such study, 69 a PACS or the waiting
room failed.
)";

volatile std::sig_atomic_t is_stopping = 0;

int fail(const Error& error, int exit_code) {
  std::fprintf(stderr, "vigie-pacs: %s\n", error.what.c_str());
  return exit_code;
}

/// In this machine's time zone.
std::string local_time(int hours_from_now, const char* format = "%Y%m%d") {
  const std::time_t at = std::time(nullptr) + std::time_t{hours_from_now} * 3600;
  std::tm local{};
  ::localtime_r(&at, &local);
  std::array<char, 16> text{};
  return {text.data(), std::strftime(text.data(), text.size(), format, &local)};
}

/// It includes tomorrow, because a hospital's clock may be ahead.
imaging::Days recent_days() {
  return {local_time(-24), local_time(24), local_time(-3, "%Y%m%d%H%M")};
}

std::unique_ptr<imaging::Source> source_for(const settings::PacsAccess& access) {
  return access.dicom ? make_cfind_client(access) : std::make_unique<QidoClient>(access);
}

int check(const settings::GatewaySettings& settings, client::Client& room, const char* accession,
          bool is_strict) {
  using enum imaging::SearchKind;
  const imaging::Days days = recent_days();
  const auto query = accession ? imaging::PageQuery{accessions, {accession}}
                               : imaging::PageQuery{dates, {days.first, days.last}};
  CheckResult result = CheckResult::no_study;
  for (const auto& server : settings.servers) {
    result = std::max(result, check_pacs(server, *source_for(server.access), query, room));
  }
  if (result == CheckResult::failed && (accession || is_strict)) return 69;
  if (result == CheckResult::unknown_hospital && is_strict) return 69;
  return result == CheckResult::no_study && accession ? 66 : 0;
}

void report_health(RoomLink& room, const std::list<Poller>& pollers) {
  std::vector<replies::HealthFinding> findings;
  for (const Poller& poller : pollers) {
    if (const auto health = poller.health()) findings.push_back(*health);
  }
  if (findings.size() == pollers.size()) room.report({.health = findings});
}

Result<void> poll_until_stopped(RoomLink& room, std::list<Poller>& pollers) {
  BootTime watchdog_due;
  while (!is_stopping) {
    // The loop sleeps on the room's socket only, so it looks often while a PACS owes a reply.
    const bool is_waiting = std::ranges::any_of(pollers, &Poller::has_requests);
    if (const auto polled = room.poll(is_waiting ? 5_ms : 40_ms); !polled) return polled;
    if (const auto worklists = room.take_worklists()) {
      for (Poller& poller : pollers) poller.set_worklists(*worklists, recent_days());
    }
    for (Poller& poller : pollers) poller.run();
    if (client::boot_now() < watchdog_due) continue;
    ::sd_notify(0, "WATCHDOG=1");
    report_health(room, pollers);
    watchdog_due = client::boot_now() + 1_s;
  }
  return {};
}

int serve(const settings::GatewaySettings& settings, std::unique_ptr<client::Client> client) {
  auto format = telemetry::LogFormat::text;
  telemetry::log_format_of(settings.log_format, format);
  telemetry::make_stderr_nonblocking();
  telemetry::start_log(telemetry::LogLevel::info, settings.client.site, format);
  Millis interval = 1_s;
  for (const auto& server : settings.servers) interval = std::min(interval, server.policy.poll / 2);
  exporter::PrometheusMetrics metrics(settings.client.site);
  RoomLink room(std::move(client), interval);
  std::list<Poller> pollers;
  for (const auto& server : settings.servers) {
    pollers.emplace_back(server, source_for(server.access), room, metrics);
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

int start(const char* file, bool is_check, const char* accession, bool is_strict) {
  const auto settings = settings::load_gateway(file);
  if (!settings) return fail(settings.error(), 78);
  auto options = client::options_from(settings->client);
  if (!options) return fail(options.error(), 78);
  options->name = "vigie-pacs";
  auto client = client::Client::make(std::move(*options));
  if (!client) return fail(client.error(), 78);
  std::signal(SIGPIPE, SIG_IGN);
  if (is_check) return check(*settings, **client, accession, is_strict);
  for (const int number : {SIGTERM, SIGINT}) std::signal(number, [](int) { is_stopping = 1; });
  return serve(*settings, std::move(*client));
}

int run(int argc, char** argv) {
  constexpr option flags[] = {{"help", no_argument, nullptr, 'h'},
                              {"version", no_argument, nullptr, 'v'},
                              {"check", no_argument, nullptr, 'c'},
                              {"strict", no_argument, nullptr, 's'},
                              {"accession", required_argument, nullptr, 'a'},
                              {}};
  bool is_check = false, is_strict = false;
  const char* accession = nullptr;
  for (int flag = 0; (flag = ::getopt_long(argc, argv, "h", flags, nullptr)) != -1;) {
    if (flag == '?') return 64;
    is_check = true;
    if (flag == 'a') accession = optarg;
    if (flag == 's') is_strict = true;
    if (flag != 'h' && flag != 'v') continue;
    std::fputs(flag == 'h' ? usage : ("vigie-pacs " + telemetry::version() + '\n').c_str(), stdout);
    return 0;
  }
  if (optind != argc - 1) return fail(bad_value("expected one settings file (see --help)"), 64);
  if (accession && !imaging::is_searchable(accession)) {
    return fail(bad_value("--accession: a PACS takes an empty number, * ? , and \\ as a wildcard "
                          "or a list. Check another study"),
                64);
  }
  return start(argv[optind], is_check, accession, is_strict);
}

}  // namespace
}  // namespace vigie::pacs

int main(int argc, char** argv) { return vigie::pacs::run(argc, argv); }
