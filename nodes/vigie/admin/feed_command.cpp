// vigie feed test: sends a hospital a report that is marked as a test, the way its node sends
// reports: the same settings, certificates, words and patience.
#include <csignal>

#include "actors/core/delivery/report_message.hpp"
#include "actors/core/delivery/report_printing.hpp"
#include "config/settings/directory_file.hpp"
#include "config/settings/recipients.hpp"
#include "config/settings/settings.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "nodes/hospital/feed_map.hpp"
#include "nodes/hospital/hospital_clocks.hpp"
#include "nodes/mllp/mllp_client.hpp"
#include "nodes/pdf/renderer.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/options.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::cli {
namespace fs = std::filesystem;
namespace {

constexpr const char* test_text =
    "MESSAGE D'ESSAI\nEnvoyé par Vigie pour vérifier la liaison. Aucun patient, aucun examen : à "
    "ignorer.";

struct FeedTestWish {
  std::string feed;
  std::string site_file;
  bool is_live = false;
};

/// A feed as its node has it.
struct FoundFeed {
  settings::FeedSettings feed;
  FederationMode mode;
  Directory directory;  ///< empty where this machine has none
};

/// The nodes' files that may have it: the one that is named, or those beside the client file.
Result<std::vector<fs::path>> site_files(const Globals& globals, const FeedTestWish& wish) {
  if (!wish.site_file.empty()) return std::vector<fs::path>{wish.site_file};
  const auto place = open_place(globals);
  if (!place) return place.error();
  std::vector<fs::path> files;
  for (const settings::Centre& centre : place->client.centres) {
    const fs::path file = place->folder() / centre.site / "site.toml";
    if (fs::exists(file)) files.push_back(file);
  }
  if (!files.empty()) return files;
  return Error{Errc::not_found,
               "no centre's site.toml beside the client file: name it with --site"};
}

/// A test that arrives would prove nothing about a feed that is sent no real report.
Result<void> check_is_recipient(const settings::SiteSettings& site, const std::string& feed) {
  const auto routes = settings::load_routes(site);
  if (!routes) return {};
  for (const auto& fault : settings::recipient_faults(site.feeds, site.site, *routes)) {
    if (fault.feed == feed && fault.is_error) return Error{Errc::bad_configuration, fault.text};
  }
  return {};
}

Result<FoundFeed> find_feed(const Globals& globals, const FeedTestWish& wish) {
  const auto files = site_files(globals, wish);
  if (!files) return files.error();
  std::string names;
  for (const fs::path& file : *files) {
    const auto site = settings::load_site(file);
    if (!site) return site.error();
    for (const settings::FeedSettings& feed : site->feeds) {
      if (feed.name != wish.feed) {
        names += (names.empty() ? "" : ", ") + feed.name;
        continue;
      }
      if (!feed.results) {
        return Error{Errc::bad_configuration,
                     file.string() + ": feed " + feed.name + " has no results address"};
      }
      if (auto routed = check_is_recipient(*site, feed.name); !routed) return routed.error();
      FoundFeed found{feed, site->mode, {}};
      if (site->directory_file.empty()) return found;
      auto directory = settings::load_directory(site->directory_file);
      if (!directory) return directory.error();
      found.directory = std::move(*directory);
      return found;
    }
  }
  return Error{Errc::not_found, "no feed \"" + wish.feed + "\"; the feeds are: " + names};
}

/// An order that nobody gave, of a patient who is none.
Result<std::string> test_order(const settings::FeedSettings& feed, bool is_live) {
  hl7::Sealed order;
  order.receiving_application = "VIGIE";
  order.sending_facility = feed.establishments.front();
  for (const settings::FeedIdentifiers& ids : feed.identifiers) {
    const bool is_first = ids.establishment == feed.establishments.front();
    if (is_first && !ids.aliases.empty()) order.sending_facility = ids.aliases.front();
  }
  order.processing_id = is_live ? "P" : "T";
  order.pid = "PID|1||ESSAI^^^VIGIE^PI||ESSAI^VIGIE^^^^^L||19000101|U";
  if (feed.cda_format == settings::FeedCdaFormat::pdf) {  // a CDA needs the identity
    order.identity.birth_name = order.identity.ipp = "ESSAI";
    order.identity.given = "VIGIE";
    order.identity.birth_date = "19000101";
    order.procedure = "ESSAI^Message d'essai^L";
  }
  order.pv1 = "PV1|1|E";
  order.orc2 = order.obr2 = "ESSAI^VIGIE";
  order.obr4 = "ESSAI^Message d'essai^L";
  return hl7::seal(std::move(order));
}

Result<delivery::Outgoing> test_message(const hospital::LiveFeed& live, const Directory& directory,
                                        bool is_live) {
  auto order = test_order(live.settings, is_live);
  if (!order) return order.error();
  const UtcTime now = utc_now();
  DeliveryJob job;
  job.exam_number = "ESSAI";
  job.version = ReportVersion{1};
  job.feed = live.settings.name;
  job.author = "ESSAI VIGIE";
  job.record.request.sealed = std::move(*order);
  job.record.received_at = job.record.signed_at = FedTime{now.value};
  Report report;
  report.version = job.version;
  report.kind = ReportKind::final_;
  report.at = job.record.signed_at;
  report.text = test_text;
  job.record.reports = {report};
  if (!delivery::needs_pdf(job, *live.feed))
    return delivery::report_message(job, *live.feed, live.clock);
  if (!live.feed->establishments.empty())
    job.record.request.establishment = live.feed->establishments.front().id;
  const auto printed =
      delivery::printed_report(job, directory, live.clock, delivery::PrintedAs::signed_version);
  auto pdf = printed ? pdf::render(*printed) : printed.error();
  if (!pdf) return pdf.error();
  return delivery::report_message(job, *live.feed, live.clock, std::move(pdf).value());
}

struct HospitalAnswer {
  SendOutcome outcome;
  std::string text;
};

/// @return Nothing: it has said nothing in time.
std::optional<HospitalAnswer> deliver(const hospital::LiveFeed& live,
                                      std::shared_ptr<door::TlsContext> certificates,
                                      delivery::Outgoing message, Millis timeout) {
  std::optional<HospitalAnswer> answer;
  door::DoorTimes times;
  times.reports_first_refusal = true;
  door::Loop loop;
  dns::NameResolver names(std::bind_front(&hospital::Inbox::post, loop.inbox()));
  door::MllpClient client(loop, names, times, live, std::move(certificates), [](const auto&) {});
  client.enqueue(message.id, {}, std::move(message.bytes),
                 [&](SendOutcome outcome, std::string text) {
                   if (outcome == SendOutcome::unanswered) return;
                   answer = HospitalAnswer{outcome, std::move(text)};
                   loop.stop();
                 });
  loop.after(timeout, [&] { loop.stop(); });
  loop.run();
  loop.inbox()->close();
  return answer;
}

int test_feed(const Globals& globals, const FeedTestWish& wish) {
  auto found = find_feed(globals, wish);
  if (!found) return complain(found.error());
  telemetry::start_log(telemetry::LogLevel::warning, {});  // why it is out of reach
  std::signal(SIGPIPE, SIG_IGN);                           // OpenSSL writes without MSG_NOSIGNAL
  hospital::LiveFeed live;
  live.settings = found->feed;
  live.feed = hospital::map_feed(found->feed, found->directory, found->mode);
  std::shared_ptr<door::TlsContext> certificates;
  if (found->feed.results->tls) {
    auto tls = door::TlsContext::make(found->feed, door::End::client);
    if (!tls) return complain(tls.error());
    certificates = std::move(*tls);
  }
  if (!live.feed->establishments.empty()) {
    hospital::Clocks clocks;
    clocks.set_directory(std::make_shared<Directory>(found->directory));
    live.clock = clocks.of(live.feed->establishments.front().id);
  }
  auto message = test_message(live, found->directory, wish.is_live);
  if (!message) return complain(message.error());
  const std::string id = message->id;
  const std::string to = (found->feed.results->tls ? "mllps://" : "mllp://") +
                         settings::text_of(found->feed.results->endpoint);
  const auto answer =
      deliver(live, std::move(certificates), std::move(*message), 1_s * globals.patience_s);
  const bool is_taken = answer && answer->outcome == SendOutcome::delivered;
  const std::string outcome = !answer ? "silent" : is_taken ? "delivered" : "refused";
  const std::string text = answer ? answer->text : std::string();
  tell(globals,
       {{"op", "feed_test"},
        {"feed", wish.feed},
        {"to", to},
        {"message", id},
        {"outcome", outcome},
        {"answer", text}},
       wish.feed + " (" + to + "): " +
           (answer ? outcome + ", it answered " + text
                   : "no answer in " + std::to_string(globals.patience_s) + " s"));
  return is_taken ? Exit::ok : answer ? Exit::refused : Exit::unavailable;
}

}  // namespace

void add_feed(CLI::App& app, Globals& globals, int& code) {
  auto* feed =
      app.add_subcommand("feed", "test the connections to hospitals ([[feed]] in site.toml)");
  feed->require_subcommand(1);
  auto* test = feed->add_subcommand(
      "test",
      "send a report that is marked as a test, and print what the hospital answers\nIt goes to the "
      "feed's "
      "results address with the node's settings, so run this on the node's machine as the node's "
      "user. Exit 0: accepted, "
      "65: refused, 69: no answer, 78: the directory does not name the feed as a recipient.");
  auto* wish = set_handler(*test, globals, code, test_feed);
  add_required(*test, "NAME", wish->feed, "the feed's name");
  test->add_option("--site", wish->site_file,
                   "the node's site.toml (default: those beside the client file)");
  test->add_flag("--live", wish->is_live,
                 "send P instead of T in MSH-11, for systems that refuse test messages; only the "
                 "patient, the order and the text are then marked ESSAI");
}

}  // namespace vigie::cli
