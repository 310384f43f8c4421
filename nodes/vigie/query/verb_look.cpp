// vigie status, exams, exam, why: the node's replies, as tables for people or passed on as JSON.
#include <fmt/core.h>

#include <iostream>

#include "actors/core/room/visibility.hpp"
#include "messages/replies/exam.hpp"
#include "messages/replies/why.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/workflow/order_view.hpp"
#include "nodes/vigie/common/exam_list.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/common/options.hpp"
#include "nodes/vigie/common/text_input.hpp"
#include "nodes/vigie/query/status_problems.hpp"
#include "nodes/vigie/query/status_source.hpp"
#include "nodes/vigie/query/status_text.hpp"
#include "nodes/vigie/text/exam_text.hpp"
#include "nodes/vigie/text/wait_text.hpp"

namespace vigie::cli {
namespace {

struct StatusOptions {
  bool check = false, check_exams = false, wide = false;
  std::string centre;
};

/// Prints the overdue exams and the requests that no regulator claimed in time. @return 75 if any.
int check_exams(const Globals& globals, client::Client& client) {
  const auto got = ask<replies::ExamList>(globals, client, QueryKind::exams, "late");
  if (!got) return complain(got.error()), unavailable;
  std::ostream& out = globals.json ? std::cerr : std::cout;  // the status is one JSON object
  for (const replies::ExamRow& row : got->exams) {
    out << printable(fmt::format(
        "! late: {} {} {} {}, received {}\n", row.exam, row.extras.name("urgency", row.urgency),
        row.extras.name("state", row.state), row.establishment, seconds_text(row.received_at)));
  }
  return got->exams.empty() ? int{Exit::ok} : int{try_again};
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
  (void)add_problems(globals, *got);  // a failure is in the list
  const CentreSource& shared = got->freshest();
  std::cout << (globals.json ? to_json(got->status).dump(2) + '\n'
                             : status_text(got->status, options.wide, &shared.status));
  if (!check) return Exit::ok;
  if (!is_in_service(shared.status)) return unavailable;
  const ProblemLines listed = problem_lines(got->status);
  const bool has_to_do = options.check_exams && !listed.to_do.empty();
  const int code = has_to_do || !listed.troubles.empty() ? try_again : Exit::ok;
  return options.check_exams ? std::max(code, check_exams(globals, *shared.client)) : code;
}

/// The filter that a node knows by another writing: a state, an urgency, a hospital. Empty: none.
std::string known_filter(const Place& place, const std::string& typed) {
  if (typed.empty()) return {};
  const std::string wanted = slug(typed);
  for (const char* word : {"open", "due", "late", "left", "tasks", "p0", "p1", "p2", "p3"}) {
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
  return {Errc::bad_value, '"' + typed +
                               "\" is not a filter; use open, late, tasks, due, p0 to p3" + states +
                               ", a hospital's name, an exam number or an order number"};
}

Result<replies::ExamList> ask_for_exams(const Globals& globals, const std::string& typed) {
  const auto node = open_connection(globals);
  if (!node) return node.error();
  const std::string known = known_filter(node->place, typed);
  auto found = ask<replies::ExamList>(globals, *node->client, QueryKind::exams,
                                      known.empty() ? typed : known);
  if (!found && found.error().code == Errc::bad_value) {
    if (known != "due") return no_filter(typed);
    return Error{Errc::bad_value, "this node's release lists no waits; use late or tasks"};
  }
  const bool is_said = typed.empty() || !known.empty() || !found || !found->exams.empty();
  if (is_said) return found;
  if (!may_be_number(typed)) return no_filter(typed);
  const std::string number = exam_number_in(node->place, typed);
  return number == typed ? found
                         : ask<replies::ExamList>(globals, *node->client, QueryKind::exams, number);
}

int exams(const Globals& globals, const std::string& filter) {
  const auto got = ask_for_exams(globals, filter);
  if (!got && got.error().code == Errc::bad_value) return complain(got.error()), Exit::usage;
  if (!got) return complain(got.error());
  if (globals.json) return print_json(to_json(*got)), Exit::ok;
  std::vector<std::vector<std::string>> rows = {
      {"EXAM", "URG", "STATE", "MOD", "SIDE", "HOSPITAL", "ORDER", "SENT TO", "READ AT", "READER",
       "RECEIVED (" + zone_text(utc_now()) + ')', "READY", "DEADLINE", "FLAGS"}};
  for (const replies::ExamRow& r : most_urgent_first(*got)) {
    std::vector<std::string> flags = r.flags;
    for (const replies::TaskRow& task : r.tasks)
      flags.push_back('!' + task.extras.name("task", task.task));
    rows.push_back({r.exam, r.extras.name("urgency", r.urgency), r.extras.name("state", r.state),
                    r.extras.name("modality", r.modality),
                    r.withheld ? "(hidden)" : r.extras.name("side", r.side), r.establishment,
                    r.placer_order, r.origin_site, r.reading_site, r.reader,
                    seconds_text(r.received_at), seconds_text(r.ready_at),
                    seconds_text(r.deadline_at), support::join(flags, ",")});
  }
  if (rows.size() > 1) {
    if (slug(filter) == "due") {
      std::cout << wait_table(most_urgent_first(*got));
    } else {
      print_table(rows);
    }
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
                : "write a reason in words, of at most " +
                      std::to_string(limits::query_reason_bytes) + " bytes";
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
  auto details = replies::read<replies::ExamDetail>(*got);
  if (!details.withheld) details.order = presentation::order_view(details);
  if (globals.json) return print_json(to_json(details)), Exit::ok;
  print_line(exam_text(details, Language::english));
  return Exit::ok;
}

void print_decision(const replies::RoutingDecision& decision) {
  print_line(fmt::format("\ndecision {}: {}; {} waiting; relax step {}; directory version {}",
                         decision.index.value, decision.trigger, decision.waiting,
                         decision.relax_step, decision.directory_version));
  std::vector<std::vector<std::string>> rows = {{"READER", "SITE", "TOTAL", "idle", "skill",
                                                 "territory", "continuity", "fairness", "fatigue",
                                                 "balance"}};
  for (const replies::RoutingCandidate& c : decision.candidates) {
    rows.push_back({c.reader, c.site});
    for (const int score :
         {c.total, c.idle, c.skill, c.territory, c.continuity, c.fairness, c.fatigue, c.balance}) {
      rows.back().push_back(std::to_string(score));
    }
  }
  print_table(rows);
  for (const auto& [filter, count] : decision.removed) {
    std::string line = fmt::format("  not eligible, {}: {}", filter, count);
    for (const auto& [by, names] : decision.readers) {
      if (by == filter && !names.empty()) line += " (" + support::join(names, ", ") + ')';
    }
    print_line(line);
  }
}

int why(const Globals& globals, const std::string& id, const std::string& reason) {
  const auto got = look_at_exam(globals, QueryKind::why, id, reason);
  if (!got) return complain_of_exam(got.error());
  if (globals.json) return print_json(*got), Exit::ok;
  const auto explanation = replies::read<replies::Explanation>(*got);
  print_line(with_local_times(explanation.text));
  for (const replies::RoutingDecision& decision : explanation.decisions) print_decision(decision);
  return Exit::ok;
}

}  // namespace

void add_look(CLI::App& app, Globals& globals, int& code) {
  auto* state = app.add_subcommand(
      "status",
      "show which centres are in service, the duty head and any problems\nA centre is in service "
      "while its own requests are committed. The answer comes from the first centre of the client "
      "file that is in service.");
  auto* options = set_handler(*state, globals, code, status);
  state->add_flag("--check", options->check,
                  "exit 0 if healthy, 75 if a problem is listed (for example a centre out of "
                  "service, a full disk, a stopped board or a stuck report), 69 without service");
  state->add_flag("--check-exams", options->check_exams,
                  "like --check; also list overdue exams and requests, and exit 75 if there is one "
                  "or a line `to do`");
  state->add_flag("--wide", options->wide,
                  "add the log indexes, digest, queues, deliveries and release of each centre");
  state->add_option("--centre", options->centre, "ask only this centre, even if out of service");

  auto argument = std::make_shared<std::string>();
  auto* list = app.add_subcommand(
      "exams",
      "list the exams in the waiting room, most urgent first\nClosed exams are not listed: "
      "see `vigie search`. At most "
      "1,000 rows are shown; the last line says when there are more.");
  list->add_option(
      "FILTER", *argument,
      "a state (READY, READING...), p0 to p3, tasks, open (no report yet), late (past its target), "
      "due (each wait that needs a person now), left "
      "(yours, unsigned when your console closed), a hospital, an exam number or an order number");
  list->callback([&, argument] { code = exams(globals, *argument); });

  auto* one =
      app.add_subcommand("exam", "show one exam with its waits, tasks, timeline and reports");
  add_required(*one, "ID", *argument,
               "exam number (MRS-7K2Q or mrs7k2q), exam id as in events, or order number");
  auto stated = std::make_shared<std::string>();
  add_reason_option(*one, *stated);
  one->callback([&, argument, stated] { code = exam(globals, *argument, *stated); });

  auto* reason =
      app.add_subcommand("why",
                         "explain an exam's assignment, or why it is waiting\nShows the decision, "
                         "the candidates' scores and why other logged-in readers were excluded. "
                         "For a waiting exam, shows what excludes each reader now.");
  add_required(*reason, "ID", *argument, "as for `vigie exam`");
  add_reason_option(*reason, *stated);
  reason->callback([&, argument, stated] { code = why(globals, *argument, *stated); });
}

}  // namespace vigie::cli
