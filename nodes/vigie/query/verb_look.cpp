// vigie status, exams, exam, why: the node's replies, as tables for people or passed on as JSON.
#include <fmt/core.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include <algorithm>
#include <iostream>

#include "actors/core/room/visibility.hpp"
#include "messages/replies/exam.hpp"
#include "messages/replies/federation.hpp"
#include "messages/replies/why.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/workflow/order_view.hpp"
#include "nodes/vigie/common/exam_list.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/common/options.hpp"
#include "nodes/vigie/common/text_input.hpp"
#include "nodes/vigie/query/exam_table.hpp"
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

/// A status counts readers at the node that they are connected to, which after a failover is not
/// where they work. Nothing changes if the role or the node lacks the query.
void count_readers_by_post(const Globals& globals, client::Client& client,
                           replies::Status& status) {
  const auto federation = ask<replies::FederationState>(globals, client, QueryKind::federation);
  if (!federation || !federation->in_service) return;
  for (replies::CentreStatus& row : status.sites) {
    const auto at =
        std::ranges::find(federation->centres, row.site, &replies::FederationCentre::site);
    if (at == federation->centres.end()) continue;
    const std::uint32_t posted = at->readers.busy + at->readers.free + at->readers.paused;
    // The others do not know the readers who stay with a cut-off centre.
    row.readers = at->in_service ? posted : std::max(posted, row.readers);
  }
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
  if (!globals.json && ::isatty(STDOUT_FILENO))
    count_readers_by_post(globals, *shared.client, got->status);
  std::cout << (globals.json ? to_json(got->status).dump(2) + '\n'
                             : status_text(got->status, options.wide, &shared.status));
  if (!check) return Exit::ok;
  if (!shared.status.in_service) return unavailable;
  const ProblemLines listed = problem_lines(got->status);
  const bool has_to_do = options.check_exams && !listed.to_do.empty();
  const int code = has_to_do || !listed.troubles.empty() ? try_again : Exit::ok;
  return options.check_exams ? std::max(code, check_exams(globals, *shared.client)) : code;
}

/// The filter that a node knows by another writing: a state, an urgency, a hospital. Empty: none.
std::string known_filter(const Place& place, const std::string& typed) {
  if (typed.empty()) return {};
  const std::string wanted = slug(typed);
  for (const char* word :
       {"open", "due", "idle", "late", "left", "tasks", "p0", "p1", "p2", "p3"}) {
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
                               "\" is not a filter; use open, late, tasks, due, idle, p0 to p3" +
                               states + ", a hospital's name, an exam number or an order number"};
}

Result<replies::ExamList> ask_for_exams(const Globals& globals, const std::string& typed) {
  const auto node = open_connection(globals);
  if (!node) return node.error();
  const std::string known = known_filter(node->place, typed);
  auto found = ask<replies::ExamList>(globals, *node->client, QueryKind::exams,
                                      known.empty() ? typed : known);
  if (!found && found.error().code == Errc::bad_value) return no_filter(typed);
  const bool is_said = typed.empty() || !known.empty() || !found || !found->exams.empty();
  if (is_said) return found;
  if (!may_be_number(typed)) return no_filter(typed);
  const std::string number = exam_number_in(node->place, typed);
  return number == typed ? found
                         : ask<replies::ExamList>(globals, *node->client, QueryKind::exams, number);
}

struct ExamsOptions {
  std::string filter;
  bool wide = false;
};

void print_exams(std::vector<replies::ExamRow> rows, const ExamsOptions& options) {
  winsize terminal{};
  if (options.wide || ::ioctl(STDOUT_FILENO, TIOCGWINSZ, &terminal) != 0) {
    std::cout << wide_exam_table(rows);
    return;
  }
  const std::size_t hidden = options.filter.empty() ? std::erase_if(rows, needs_no_work) : 0;
  if (!rows.empty())
    std::cout << narrow_exam_table(rows, terminal.ws_col == 0 ? 80 : terminal.ws_col);
  if (hidden > 0) std::cout << "finished and not shown: " << hidden << "; --wide shows all\n";
}

int exams(const Globals& globals, const ExamsOptions& options) {
  const std::string& filter = options.filter;
  const auto got = ask_for_exams(globals, filter);
  if (!got && got.error().code == Errc::bad_value) return complain(got.error()), Exit::usage;
  if (!got) return complain(got.error());
  if (globals.json) return print_json(to_json(*got)), Exit::ok;
  if (!got->exams.empty()) {
    if (slug(filter) == "due") {
      std::cout << wait_table(most_urgent_first(*got));
    } else {
      print_exams(most_urgent_first(*got), options);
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
  auto* listed = set_handler(*list, globals, code, exams);
  list->add_option(
      "FILTER", listed->filter,
      "a state (READY, READING...), p0 to p3, tasks, open (no report yet), late (past its target), "
      "due (each wait that needs a person now), idle (forgotten for a week), left "
      "(yours, unsigned when your console closed), a hospital, an exam number or an order number");
  list->add_flag("--wide", listed->wide,
                 "on a terminal too, show every column and the finished exams");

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
