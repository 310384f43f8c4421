// vigie search: finds open and closed exams.
#include <fmt/core.h>

#include <iostream>
#include <map>
#include <nlohmann/json.hpp>

#include "messages/replies/search.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/options.hpp"

namespace vigie::cli {
namespace {

struct SearchOptions {
  std::vector<std::string> words;
  std::map<std::string, std::string> texts;  ///< by the criterion's key
  std::string from, until, reason;
  bool mine = false;
  int size = 25;
};

/// The whole of a day on this machine's clock.
Result<Hours> whole_day(const char* option, const std::string& day) {
  const auto hours = hours_in(day, "00:00-00:00", {});
  if (hours) return hours;
  return bad_value(std::string(option) + ": must be a day such as 2026-11-23");
}

Result<Query> search_query(const SearchOptions& options) {
  Json criteria = {{"size", options.size}};
  const std::string text = support::join(options.words, " ");
  if (!text.empty()) criteria["text"] = text;
  for (const auto& [key, value] : options.texts) {
    if (!value.empty()) criteria[key] = value;
  }
  if (options.mine) criteria["mine"] = true;
  if (!criteria.contains("page")) criteria["count"] = true;
  if (!options.from.empty()) {
    const auto day = whole_day("--from", options.from);
    if (!day) return day.error();
    criteria["from"] = day->from.value;
  }
  if (!options.until.empty()) {
    const auto day = whole_day("--until", options.until);
    if (!day) return day.error();
    criteria["until"] = day->until.value;
  }
  Query query{0, QueryKind::search, replies::json_text(criteria), {}};
  query.reason = options.reason;
  if (query.reason.size() > limits::query_reason_bytes) {
    return bad_value("--reason: at most " + std::to_string(limits::query_reason_bytes) + " bytes");
  }
  return query;
}

/// "DUPONT (MARTIN) Éléonore".
std::string patient_name(const replies::SearchPatient& patient) {
  const std::string usual = patient.usual_name, birth = patient.birth_name;
  const std::string family = usual.empty() || usual == birth ? birth
                             : birth.empty()                 ? usual
                                                             : usual + " (" + birth + ')';
  return on_one_line(family + ' ' + patient.given);
}

std::string turnaround_text(const replies::SearchRow& row) {
  const std::string minutes =
      row.turnaround_ms ? fmt::format("{} min", row.turnaround_ms->value / 60'000) : "";
  if (!row.late) return minutes;
  return minutes.empty() ? "late" : minutes + ", late";
}

std::vector<std::string> search_row(const replies::SearchRow& row) {
  const auto patient = row.patient.value_or(replies::SearchPatient{});
  std::string born = patient.birth_date;
  if (born.size() == 8) born = born.substr(0, 4) + '-' + born.substr(4, 2) + '-' + born.substr(6);
  return {row.exam + (row.uncertain ? " (check the identity)" : ""),
          clock_text(row.received_at),
          row.patient ? patient_name(patient) : "(withheld)",
          on_one_line(born),
          on_one_line(patient.number),
          row.extras.name("modality", row.modality),
          row.patient ? row.extras.name("side", row.side) : "(withheld)",
          row.extras.name("urgency", row.urgency),
          row.extras.name("state", row.state),
          row.establishment,
          on_one_line(row.accession),
          turnaround_text(row),
          row.reader};
}

void print_search(const replies::SearchResults& reply) {
  std::vector<std::vector<std::string>> rows = {
      {"EXAM", "RECEIVED (" + zone_text(utc_now()) + ')', "PATIENT", "BORN", "NUMBER", "MOD",
       "SIDE", "URG", "STATE", "HOSPITAL", "ACCESSION", "TURNAROUND", "READER"}};
  for (const replies::SearchRow& row : reply.exams) rows.push_back(search_row(row));
  if (rows.size() > 1) {
    print_table(rows);
  } else {
    std::cout << "no exam found\n";
  }
  if (reply.more) {
    print_line(fmt::format("there are more{}: {}",
                           reply.total ? fmt::format(" ({} in all)", *reply.total) : "",
                           reply.next.empty() ? "narrow the search, or reverse its order"
                                              : "repeat with --page " + reply.next));
  }
  if (!reply.sees_patients) {
    std::cout << "this key sees no patient data: only accession, order and exam numbers match\n";
  }
  if (reply.restricted) {
    std::cout << "only your own patients are searched and named; for others, add --reason, which "
                 "is recorded\n";
  }
}

Result<replies::SearchResults> ask_search(const Globals& globals, const SearchOptions& options) {
  const auto query = search_query(options);
  if (!query) return query.error();
  const auto node = open_connection(globals);
  if (!node) return node.error();
  return ask<replies::SearchResults>(globals, *node->client, *query);
}

int search_exams(const Globals& globals, const SearchOptions& options) {
  const auto reply = ask_search(globals, options);
  if (!reply && reply.error().code == Errc::bad_value) return complain(reply.error()), Exit::usage;
  if (!reply) return complain(reply.error());
  if (globals.json) {
    print_json(to_json(*reply));
  } else {
    print_search(*reply);
  }
  if (reply->complete) return Exit::ok;
  std::cerr << "vigie: closed exams may be missing: this centre is building its search index ("
            << reply->indexed_percent << " %)\n";
  return Exit::try_again;
}

}  // namespace

void add_search(CLI::App& app, Globals& globals, int& code) {
  auto* subcommand = app.add_subcommand(
      "search",
      "find open and closed exams, newest first\nAn exam must meet all criteria. `vigie exam` "
      "shows one of the results. Exits with 75 if results may be missing, because the centre is "
      "building its index.");
  auto* options = set_handler(*subcommand, globals, code, search_exams);
  const auto add_text = [&](const char* flag, const char* key, const char* help) {
    subcommand->add_option(flag, options->texts[key], help);
  };
  subcommand->add_option("TEXT", options->words,
                         "names, a birth date, or a patient, accession, order or exam number");
  add_text("--name", "name",
           "words of the patient's names, or their first three letters or more; case and accents "
           "are ignored");
  add_text("--patient-number", "patient_number",
           "the hospital's patient number, current or former");
  add_text("--birth-date", "birth_date", "1959-04-03, 3/4/1959, 03041959, or a year");
  add_text("--accession", "accession", "accession number");
  add_text("--order", "order", "the hospital's order number");
  add_text("--hospital", "hospital", "name, FINESS number or id");
  add_text("--reader", "reader", "name or id of the radiologist who reads or signed it");
  add_text("--modality", "modality", "one or more, such as CT,MR");
  add_text("--urgency", "urgency", "one or more, such as p0,p1");
  add_text("--state", "state", "one or more, such as READY,OFFERED");
  add_text("--status", "status", "open, or finished (signed, refused or cancelled)");
  subcommand->add_flag("--mine", options->mine,
                       "exams that you requested, regulated, performed or read");
  add_text("--priors-of", "priors_of", "an open exam: list its patient's other exams");
  subcommand->add_option("--from", options->from, "received on or after this day: 2026-11-23");
  subcommand->add_option("--until", options->until, "received on or before this day");
  add_text("--sort", "sort",
           "received_at, patient, birth_date, patient_number, modality, procedure, urgency, state, "
           "hospital, reader, turnaround or accession; --sort=-KEY for descending order");
  subcommand->add_option("--size", options->size, "exams per page, at most 200 (default: 25)");
  add_text("--page", "page", "continue a search: the value printed below its last page");
  subcommand->add_option("--reason", options->reason,
                         "why a reader searches beyond their own patients; it is recorded");
}

}  // namespace vigie::cli
