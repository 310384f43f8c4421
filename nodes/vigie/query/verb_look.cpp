// vigie status, exams, exam, why: the node's replies, as tables for people or passed on as JSON.
#include <CLI/CLI.hpp>
#include <iostream>
#include <nlohmann/json.hpp>

#include "actors/core/room/visibility.hpp"
#include "messages/types/limits.hpp"
#include "nodes/vigie/common/exam_list.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/common/text_input.hpp"
#include "nodes/vigie/query/status_problems.hpp"
#include "nodes/vigie/query/status_source.hpp"
#include "nodes/vigie/query/status_text.hpp"
#include "nodes/vigie/text/exam_text.hpp"

namespace vigie::cli {
namespace {

struct StatusOptions {
  bool check = false, check_exams = false, wide = false;
  std::string centre;
};

/// Prints the overdue exams and the requests that no regulator claimed in time. @return 75 if any.
int check_exams(const Globals& globals, client::Client& client) {
  const auto got = ask(globals, client, QueryKind::exams, "late");
  if (!got) return complain(got.error()), unavailable;
  std::ostream& out = globals.json ? std::cerr : std::cout;  // the status is one JSON object
  for (const Json& row : (*got)["exams"]) {
    out << "! late: " << field(row, "exam") << ' ' << field(row, "urgency") << ' '
        << field(row, "state") << ' ' << field(row, "establishment") << ", received "
        << clock(row, "received_at") << '\n';
  }
  return (*got)["exams"].empty() ? int{Exit::ok} : int{try_again};
}

int status(const Globals& globals, const StatusOptions& options) {
  const bool check = options.check || options.check_exams;
  const auto place = open_place(globals);
  auto got = place ? ask_status(globals, *place, options.centre) : place.error();
  if (!got) {
    const int code = complain(got.error());
    if (got.error().code == Errc::bad_value) return Exit::usage;
    return check ? unavailable : code;
  }
  if (check && options.centre.empty()) add_local_rooms(globals, *place, got->json);
  std::cout << (globals.json ? got->json.dump(2) + '\n' : status_text(got->json, options.wide));
  if (!check) return Exit::ok;
  const int code = health_code(got->json);
  if (!options.check_exams || code == unavailable) return code;
  return std::max(code, check_exams(globals, *got->client));
}

/// The filter that a node knows by another writing: a state, an urgency, a hospital. Empty: none.
std::string known_filter(const Place& place, const std::string& typed) {
  if (typed.empty()) return {};
  const std::string wanted = slug(typed);
  for (const char* word : {"open", "late", "left", "tasks", "p0", "p1", "p2", "p3"}) {
    if (wanted == word) return word;
  }
  for (int state = 1; state < exam_state_count; ++state) {
    const std::string name(name_of(static_cast<ExamState>(state)));
    if (wanted == slug(name)) return name;
  }
  if (!place.directory) return {};
  for (const Establishment& e : place.directory->establishments) {
    if (e.finess == typed || slug(e.name) == wanted) return e.name;
  }
  return {};
}

/// An order's number may be anything, but has a digit; and "p4" is an urgency that there is not.
bool may_be_number(const std::string& typed) {
  const bool is_urgency = typed.size() == 2 && (typed[0] == 'p' || typed[0] == 'P');
  return !is_urgency && typed.find_first_of("0123456789") != std::string::npos;
}

Error no_filter(const std::string& typed) {
  std::string states;
  for (int state = 1; state < exam_state_count; ++state) {
    states += ", " + std::string(name_of(static_cast<ExamState>(state)));
  }
  return {Errc::bad_value, '"' + typed + "\" is not a filter; use open, late, tasks, p0 to p3" +
                               states + ", a hospital's name, an exam number or an order number"};
}

Result<Json> ask_for_exams(const Globals& globals, const std::string& typed) {
  const auto place = open_place(globals);
  if (!place) return place.error();
  const auto client = connect(globals, *place);
  if (!client) return client.error();
  const std::string known = known_filter(*place, typed);
  auto found = ask(globals, **client, QueryKind::exams, known.empty() ? typed : known);
  if (!found && found.error().code == Errc::bad_value) return no_filter(typed);
  const bool is_said = typed.empty() || !known.empty() || !found || !(*found)["exams"].empty();
  if (is_said) return found;
  if (!may_be_number(typed)) return no_filter(typed);
  const std::string number = exam_number_in(*place, typed);
  return number == typed ? found : ask(globals, **client, QueryKind::exams, number);
}

int exams(const Globals& globals, const std::string& filter) {
  const auto got = ask_for_exams(globals, filter);
  if (!got && got.error().code == Errc::bad_value) return complain(got.error()), Exit::usage;
  if (!got) return complain(got.error());
  if (globals.json) return std::cout << got->dump(2) << '\n', Exit::ok;
  std::vector<std::vector<std::string>> rows = {
      {"EXAM", "URG", "STATE", "MOD", "SIDE", "HOSPITAL", "ORDER", "SENT TO", "READ AT", "READER",
       "RECEIVED (" + zone_text(utc_now()) + ')', "READY", "DEADLINE", "FLAGS"}};
  for (const Json& r : most_urgent_first(*got)) {
    std::string flags;
    for (const Json& flag : r["flags"]) flags += (flags.empty() ? "" : ",") + text_of(flag);
    for (const Json& task : r["tasks"]) flags += (flags.empty() ? "!" : ",!") + field(task, "task");
    rows.push_back({field(r, "exam"), field(r, "urgency"), field(r, "state"), field(r, "modality"),
                    r.contains("withheld") ? "(hidden)" : field(r, "side"),
                    field(r, "establishment"), field(r, "placer_order"), field(r, "origin_site"),
                    field(r, "reading_site"), field(r, "reader"), clock(r, "received_at"),
                    clock(r, "ready_at"), clock(r, "deadline_at"), flags});
  }
  if (rows.size() > 1) {
    print_table(rows);
    if (slug(filter) == "tasks") std::cout << '\n' << task_table(most_urgent_first(*got));
    const std::string note = cut_list_note(*got, Language::english);
    if (!note.empty()) std::cout << note << "; name a filter to see the others\n";
  } else {
    std::cout << (filter == "tasks" ? "no open task"
                  : filter.empty()  ? "no exam"
                                    : "no exam: " + filter)
              << '\n';
  }
  return Exit::ok;
}

void add_reason_option(CLI::App& verb, std::string& reason) {
  const auto check = [](const std::string& text) {
    const bool fits = room::states_reason(text) && text.size() <= limits::query_reason_bytes;
    return fits ? ""
                : "write a reason of at most " + std::to_string(limits::query_reason_bytes) +
                      " bytes";
  };
  verb.add_option("--reason", reason,
                  "for a reader: why you open an exam that is not yours. It is recorded in the "
                  "audit trail; do not name the patient")
      ->check(check);
}

int complain_of_exam(Error error) {
  if (error.code == Errc::reason_required) error.what += "; add --reason TEXT, which is recorded";
  return complain(error);
}

int exam(const Globals& globals, const std::string& id, const std::string& reason) {
  const auto got = look_at_exam(globals, QueryKind::exam, id, reason);
  if (!got) return complain_of_exam(got.error());
  std::cout << (globals.json ? got->dump(2) : exam_text(*got, Language::english)) << '\n';
  return Exit::ok;
}

int why(const Globals& globals, const std::string& id, const std::string& reason) {
  const auto got = look_at_exam(globals, QueryKind::why, id, reason);
  if (!got) return complain_of_exam(got.error());
  if (globals.json) return std::cout << got->dump(2) << '\n', Exit::ok;
  std::cout << with_local_times(field(*got, "text")) << '\n';
  for (const Json& d : got->value("decisions", Json::array())) {
    std::cout << "\ndecision " << field(d, "index") << ": " << field(d, "trigger") << "; "
              << field(d, "waiting") << " waiting; relax step " << field(d, "relax_step")
              << "; directory version " << field(d, "directory_version") << '\n';
    std::vector<std::vector<std::string>> rows = {{"READER", "SITE", "TOTAL", "idle", "skill",
                                                   "territory", "continuity", "fairness", "fatigue",
                                                   "balance"}};
    for (const Json& c : d["candidates"]) {
      rows.push_back({field(c, "reader"), field(c, "site"), field(c, "total"), field(c, "idle"),
                      field(c, "skill"), field(c, "territory"), field(c, "continuity"),
                      field(c, "fairness"), field(c, "fatigue"), field(c, "balance")});
    }
    print_table(rows);
    const Json named = d.value("readers", Json::object());
    for (const auto& [filter, count] : d["removed"].items()) {
      std::cout << "  not eligible, " << filter << ": " << text_of(count);
      const Json names = named.value(filter, Json::array());
      for (const Json& name : names) {
        std::cout << (&name == &names.front() ? " (" : ", ") << text_of(name);
      }
      std::cout << (names.empty() ? "\n" : ")\n");
    }
  }
  return Exit::ok;
}

}  // namespace

void add_look(CLI::App& app, Globals& globals, int& code) {
  auto* state = app.add_subcommand(
      "status",
      "show which centres are in service, the duty head and any problems\nA centre is in service "
      "while its own requests are committed. The answer comes from the first centre of the client "
      "file that is in service.");
  auto options = std::make_shared<StatusOptions>();
  state->add_flag(
      "--check", options->check,
      "exit 0 if healthy, 75 if a problem is listed (for example a centre out of "
      "service or returning, a full disk or an undelivered report), 69 without service");
  state->add_flag(
      "--check-exams", options->check_exams,
      "like --check; also list overdue exams and requests, and exit 75 if there is one");
  state->add_flag("--wide", options->wide,
                  "add the log indexes, digest, queues, deliveries and release of each centre");
  state->add_option("--centre", options->centre, "ask only this centre, even if out of service");
  state->callback([&, options] { code = status(globals, *options); });

  auto argument = std::make_shared<std::string>();
  auto* list = app.add_subcommand(
      "exams",
      "list the exams in the waiting room, most urgent first\nClosed exams are not listed: "
      "see `vigie search`. At most "
      "1,000 rows are shown; the last line says when there are more.");
  list->add_option(
      "FILTER", *argument,
      "a state (READY, READING...), p0 to p3, tasks, open (no report yet), late (overdue), left "
      "(yours, unsigned when your console closed), a hospital, an exam number or an order number");
  list->callback([&, argument] { code = exams(globals, *argument); });

  auto* one = app.add_subcommand("exam", "show one exam with its tasks, timeline and reports");
  one->add_option("ID", *argument,
                  "exam number (MRS-7K2Q or mrs7k2q), exam id as in events, or order number")
      ->required();
  auto stated = std::make_shared<std::string>();
  add_reason_option(*one, *stated);
  one->callback([&, argument, stated] { code = exam(globals, *argument, *stated); });

  auto* reason =
      app.add_subcommand("why",
                         "explain an exam's assignment, or why it is waiting\nShows the decision, "
                         "the candidates' scores and why other logged-in readers were excluded. "
                         "For a waiting exam, shows what excludes each reader now.");
  reason->add_option("ID", *argument, "as for `vigie exam`")->required();
  add_reason_option(*reason, *stated);
  reason->callback([&, argument, stated] { code = why(globals, *argument, *stated); });
}

}  // namespace vigie::cli
