// vigie audit: lists, exports and verifies the audit trails of all centres (ops/docs/audit.md).
#include <unistd.h>

#include <CLI/CLI.hpp>
#include <algorithm>
#include <iostream>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "messages/support/timestamps.hpp"
#include "messages/types/exam_number.hpp"
#include "nodes/audit/record.hpp"
#include "nodes/audit/search.hpp"
#include "nodes/audit/verification.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/common/live_directory.hpp"
#include "nodes/vigie/common/text_input.hpp"
#include "nodes/vigie/query/audit_output.hpp"
#include "nodes/vigie/query/status_source.hpp"

namespace vigie::cli {
namespace {

struct AuditSources {
  std::string federation;
  Directory directory;
  /// One for each centre that was not removed, and for each folder. The source of a centre that
  /// does not answer returns the reason as its error.
  std::vector<audit::Source> trails;
};

using SharedClients = std::map<std::string, std::shared_ptr<client::Client>>;

Result<audit::Page> ask_for_page(const Globals& globals, client::Client& client,
                                 const audit::PageRequest& request) {
  const auto reply =
      await_reply(client, {0, QueryKind::audit, audit::to_json(request), {}}, globals.patience_s);
  if (!reply) return reply.error();
  if (reply->code == Errc::ok) return audit::parse_page(reply->json);
  const std::string reason = refusal_reason(*reply);
  return Error{reply->code, reason.empty() ? std::string(errc_info(reply->code).text) : reason};
}

audit::Source node_source(const Globals& globals, const Place& place, const Site& site,
                          const SharedClients& clients) {
  if (const auto at = clients.find(site.name); at != clients.end()) {
    return {site.id, site.name, [&globals, client = at->second](const audit::PageRequest& request) {
              return ask_for_page(globals, *client, request);
            }};
  }
  const bool is_listed = std::ranges::any_of(
      place.client.centres, [&](const settings::Centre& c) { return c.site == site.name; });
  const Error why{Errc::unreachable,
                  is_listed ? "it does not answer" : "it is not in " + place.file.string()};
  return {site.id, site.name,
          [why](const audit::PageRequest&) { return Result<audit::Page>(why); }};
}

/// The newest, since a centre that is cut off may not know of a later centre or person.
Result<Directory> newest_directory(const Globals& globals, const SharedClients& clients) {
  Result<Directory> newest = Error{Errc::unreachable, "no centre answers"};
  for (const auto& [name, client] : clients) {
    auto directory = fetch_directory(globals, *client, false);
    if (!newest || (directory && directory->version > newest->version))
      newest = std::move(directory);
  }
  return newest;
}

/// @param folders "CENTRE=FOLDER": read instead of that centre's node.
/// @errors unreachable: no centre answers. bad_value: an unknown centre. Otherwise as open_place().
Result<AuditSources> open_audit_sources(const Globals& globals,
                                        const std::vector<std::string>& folders) {
  const auto place = open_place(globals);
  if (!place) return place.error();
  std::vector<std::string> names;
  for (const settings::Centre& centre : place->client.centres) names.push_back(centre.site);
  SharedClients clients;
  for (CentreReply& reply : ask_each(globals, *place, names, QueryKind::status)) {
    const std::string name = reply.client->welcome().site_name;
    clients[name] = std::move(reply.client);
  }
  if (clients.empty()) {  // this attempt explains why
    auto client = connect(globals, *place);
    if (!client) return client.error();
    const std::string name = (*client)->welcome().site_name;
    clients[name] = std::move(*client);
  }
  auto directory = newest_directory(globals, clients);
  if (!directory) return directory.error();

  std::map<std::string, std::filesystem::path> copies;
  for (const std::string& folder : folders) {
    const std::size_t equals = folder.find('=');
    if (equals == std::string::npos || !directory->site_named(folder.substr(0, equals))) {
      return bad_value("--files takes CENTRE=FOLDER with a centre of the directory, not \"" +
                       folder + '"');
    }
    copies[folder.substr(0, equals)] = folder.substr(equals + 1);
  }
  AuditSources sources{place->client.federation, std::move(*directory), {}};
  for (const Site& site : sources.directory.sites) {
    if (const auto copy = copies.find(site.name); copy != copies.end()) {
      sources.trails.push_back(
          {site.id, site.name, [folder = copy->second](const audit::PageRequest& request) {
             return audit::read_page(folder, request, 0);
           }});
    } else if (site.membership != Membership::removed) {
      sources.trails.push_back(node_source(globals, *place, site, clients));
    } else {
      std::cerr << "vigie: " << site.name
                << " has left the federation. To include its trail, pass --files " << site.name
                << "=FOLDER\n";
    }
  }
  return sources;
}

constexpr std::size_t audit_table_rows = 100;

struct AuditOptions {
  std::string exam, order, person, hospital, from, until, format;
  bool with_reason = false;
  std::vector<std::string> folders;
  std::size_t limit = 0, page = 1;
};

/// "2026-11-23" or "2026-11-23T17:00", in UTC; empty gives 0.
/// @param day_offset Added to a day that is given without a time.
Result<UtcTime> audit_time(const std::string& typed, Millis day_offset) {
  if (typed.empty()) return UtcTime{};
  const bool is_day = typed.size() == audit::day_bytes;
  const std::string full = typed + (is_day ? "T00:00:00.000Z" : ":00.000Z");
  const UtcTime at = support::parse_timestamp(full).value_or(UtcTime{});
  if (at.value <= 0 || full.substr(0, 4) > "9000" || support::iso_utc(at) != full) {
    return bad_value('"' + typed +
                     "\" is not a day (2026-11-23) or a time (2026-11-23T17:00, UTC)");
  }
  return is_day ? at + day_offset : at;
}

/// Any id is accepted, since the trail also names people who have left the directory.
Result<PersonId> audited_person(const Directory& directory, const std::string& typed) {
  if (const auto id = audit::number_in(typed); id && *id != 0 && *id <= UINT32_MAX) {
    return PersonId{static_cast<PersonId::rep>(*id)};
  }
  std::vector<PersonId> found;
  std::string ids;
  for (const Person& person : directory.people) {
    if (slug(person.name) != slug(typed)) continue;
    found.push_back(person.id);
    ids += ' ' + std::to_string(person.id.value);
  }
  if (found.size() == 1) return found.front();
  return bad_value(found.empty()
                       ? "nobody in the directory is named \"" + typed +
                             "\"; pass the whole name or the id"
                       : "several people are named \"" + typed + "\"; pass one of the ids" + ids);
}

Result<audit::PageRequest> audit_request(const AuditSources& sources, const AuditOptions& options,
                                         audit::PageRequest request) {
  request.with_reason = options.with_reason;
  if (!options.hospital.empty()) {
    request.hospital = audit::hospital_named(sources.directory, options.hospital);
    if (!request.hospital) return bad_value("no hospital is named \"" + options.hospital + '"');
  }
  if (!options.person.empty()) {
    const auto person = audited_person(sources.directory, options.person);
    if (!person) return person.error();
    request.person = *person;
  }
  if (!options.exam.empty()) {
    const auto exam = typed_exam_number(sources.directory, options.exam);
    if (!exam) {
      return bad_value('"' + options.exam + "\": " + exam.error().what +
                       ". For a hospital's order number, use --order");
    }
    request.exams = {*exam};
  }
  request.order = options.order;
  return request;
}

bool is_forbidden(const std::optional<Error>& error) {
  return error && error->code == Errc::unauthorised;
}

int refuse_non_auditor() {
  return complain({Errc::unauthorised,
                   "only an auditor may read the audit trail, and a hospital's auditor only its "
                   "lines: pass an auditor's client file with -C"});
}

void warn_missing(const std::string& centre, const Error& why) {
  std::cerr << "vigie: INCOMPLETE: records of " << centre << " are missing: " << printable(why.what)
            << '\n';
}

/// Fetches one page from each centre that the search waits for.
void fetch_pages(const AuditSources& sources, audit::Search& search) {
  for (const audit::Source& source : sources.trails) {
    if (const auto request = search.request(source.site))
      search.take(source.site, source.read(*request));
  }
}

/// Returns once the first line is found, or none is.
audit::Search begin_audit_search(const AuditSources& sources, const audit::PageRequest& request) {
  std::vector<SiteId> sites;
  for (const audit::Source& source : sources.trails) sites.push_back(source.site);
  audit::Search search(request, sites);
  while (!search.front() && !search.is_done()) fetch_pages(sources, search);
  return search;
}

/// Newest first, what was found is printed every two seconds. @return Whether more lines follow.
bool print_audit_lines(const AuditSources& sources, audit::Search& search, std::size_t skipped,
                       std::size_t limit, AuditOutput& output) {
  std::vector<audit::FoundLine> found;
  const auto add_found = [&] {
    if (search.is_newest_first()) audit::sort_newest_first(found);
    for (const audit::FoundLine& line : std::exchange(found, {})) {
      const auto source = std::ranges::find(sources.trails, line.site, &audit::Source::site);
      output.add(source->name, *audit::parse_line(line.text));
    }
  };
  BootTime printed_at = client::boot_now();
  for (std::size_t count = 0;; fetch_pages(sources, search)) {
    for (; search.front() && (limit == 0 || count < skipped + limit); ++count) {
      audit::FoundLine line = search.pop();
      if (count >= skipped) found.push_back(std::move(line));
    }
    if (search.front() || search.is_done()) break;
    if (!search.is_newest_first()) {
      add_found();
    } else if (client::boot_now() - printed_at >= 2_s) {
      add_found();
      output.flush_table();
      printed_at = client::boot_now();
    }
  }
  add_found();
  return !search.is_done();
}

int refuse_broad_order() {
  return complain(bad_value("too many exams have had this order number; use --exam")), Exit::usage;
}

AuditFormat audit_format(const Globals& globals, const AuditOptions& options) {
  if (options.format.empty()) return globals.json ? AuditFormat::json : AuditFormat::table;
  return options.format == "csv" ? AuditFormat::csv : AuditFormat::fhir;
}

int list_audit(const Globals& globals, const AuditOptions& options) {
  const auto from = audit_time(options.from, {});
  const auto until = audit_time(options.until, 24_h);
  if (!from || !until) return complain((from ? until : from).error()), Exit::usage;
  if (*until && *until <= *from)
    return complain(bad_value("--until is before --from")), Exit::usage;
  const auto sources = open_audit_sources(globals, options.folders);
  if (!sources) return complain(sources.error());
  const AuditFormat format = audit_format(globals, options);
  const bool is_for_person = format == AuditFormat::table && ::isatty(STDOUT_FILENO);
  const auto request = audit_request(
      *sources, options, {.from = *from, .until = *until, .newest_first = is_for_person});
  if (!request) return complain(request.error()), Exit::usage;

  audit::Search search = begin_audit_search(*sources, *request);
  for (const audit::Source& trail : sources->trails) {
    if (is_forbidden(search.error(trail.site))) return refuse_non_auditor();
  }
  if (search.is_too_broad()) return refuse_broad_order();
  const bool is_paged = format == AuditFormat::table || options.page > 1;
  const std::size_t limit = options.limit == 0 && is_paged ? audit_table_rows : options.limit;
  AuditOutput output(std::cout, format, sources->federation, sources->directory);
  const bool has_more =
      print_audit_lines(*sources, search, (options.page - 1) * limit, limit, output);
  std::vector<std::string> missing;
  for (const audit::Source& trail : sources->trails) {
    if (search.error(trail.site)) missing.push_back(trail.name);
  }
  output.finish(missing, has_more);
  if (has_more)
    std::cerr << "vigie: there are more records: use --page " << options.page + 1 << '\n';
  for (const audit::Source& trail : sources->trails) {
    if (const auto error = search.error(trail.site)) warn_missing(trail.name, *error);
  }
  if (search.is_too_broad()) return refuse_broad_order();
  if (!std::cout) return complain({Errc::io_error, "the output could not be written"});
  return missing.empty() ? Exit::ok : Exit::try_again;
}

Json verdict_json(const audit::Verdict& verdict) {
  return {{"centre", verdict.centre},
          {"first", verdict.first},
          {"last", verdict.last},
          {"since", verdict.first_time},
          {"witnessed_through", verdict.witnessed_through},
          {"missing", verdict.unread ? Json(verdict.unread->what) : Json()},
          {"problems", verdict.problems}};
}

void print_verdict(const audit::Verdict& verdict) {
  const char* state = !verdict.problems.empty() ? "NOT INTACT"
                      : verdict.unread          ? "NOT VERIFIED"
                                                : "intact";
  std::cout << verdict.centre << ": " << state;
  if (verdict.first != 0) {
    std::cout << ", lines " << verdict.first << " to " << verdict.last << " since "
              << on_one_line(verdict.first_time)
              << (verdict.witnessed_through == 0
                      ? ", none confirmed by another centre"
                      : ", witnessed through line " + std::to_string(verdict.witnessed_through));
  } else if (!verdict.unread) {
    std::cout << ", no lines";
  }
  std::cout << '\n';
  for (const std::string& problem : verdict.problems)
    std::cout << "  " << on_one_line(problem) << '\n';
}

int verify_audit(const Globals& globals, const AuditOptions& options) {
  const auto from = audit_time(options.from, {});
  if (!from) return complain(from.error()), Exit::usage;
  const auto sources = open_audit_sources(globals, options.folders);
  if (!sources) return complain(sources.error());
  const std::vector<audit::Verdict> verdicts = audit::verify(sources->trails, *from);
  if (std::ranges::any_of(verdicts, is_forbidden, &audit::Verdict::unread))
    return refuse_non_auditor();
  Json rows = Json::array();
  int code = Exit::ok;
  for (const audit::Verdict& verdict : verdicts) {
    rows.push_back(verdict_json(verdict));
    if (!globals.json) print_verdict(verdict);
    if (verdict.unread) warn_missing(verdict.centre, *verdict.unread);
    if (verdict.unread && code == Exit::ok) code = Exit::try_again;
    if (!verdict.problems.empty()) code = Exit::refused;
  }
  if (globals.json) print_json({{"centres", rows}});
  return code;
}

void add_audit_files(CLI::App& subcommand, AuditOptions& options) {
  subcommand.add_option(
      "--files", options.folders,
      "CENTRE=FOLDER: read a copy of that centre's files instead of asking its node");
}

}  // namespace

void add_audit(CLI::App& app, Globals& globals, int& code) {
  auto* subcommand =
      app.add_subcommand("audit",
                         "list, export or verify the audit trail of all centres\nFor "
                         "auditors. Each query is recorded too.");
  subcommand->require_subcommand(1);
  auto options = std::make_shared<AuditOptions>();

  auto* list = subcommand->add_subcommand("list",
                                          "show who saw or changed which exam\nNewest first in a "
                                          "table on a terminal, otherwise oldest first. Exits with "
                                          "75 if the records of a centre are missing.");
  auto* exam = list->add_option("--exam", options->exam, "only this exam, by its number");
  list->add_option("--order", options->order, "only the exams with this order number of a hospital")
      ->excludes(exam)
      ->check([](const std::string& order) {
        return order.size() > audit::field_bytes_max ? "no order number is so long" : "";
      });
  list->add_option("--person", options->person, "only what this person saw or did: id or name");
  list->add_option("--hospital", options->hospital, "only this hospital's exams and staff");
  list->add_flag("--with-reason", options->with_reason, "only accesses with a stated reason");
  list->add_option("--from", options->from,
                   "first day or time, in UTC: 2026-11-23 or 2026-11-23T17:00");
  list->add_option("--until", options->until, "last day (included) or time (excluded), in UTC");
  list->add_option("--format", options->format,
                   "export as csv, or as fhir (a Bundle of R4 AuditEvents)")
      ->check(CLI::IsMember({"csv", "fhir"}));
  list->add_option("--limit", options->limit,
                   "records on a page (default: 100 in a table, otherwise all)")
      ->check(CLI::Range(1, 1'000'000));
  list->add_option("--page", options->page, "which page to show (default: 1)")
      ->check(CLI::Range(1, 1'000'000));
  add_audit_files(*list, *options);
  list->callback([&, options] { code = list_audit(globals, *options); });

  auto* verify = subcommand->add_subcommand(
      "verify",
      "check each centre's hash chain, and compare it with what the others "
      "witnessed\nExits with 65 "
      "if a trail is not intact, and with 75 if a centre is missing.");
  verify->add_option("--from", options->from, "skip the files before this day: 2026-11-23");
  add_audit_files(*verify, *options);
  verify->callback([&, options] { code = verify_audit(globals, *options); });
}

}  // namespace vigie::cli
