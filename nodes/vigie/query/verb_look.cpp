// vigie status, exams, exam, why: the node's replies, as tables for people or passed on as JSON.
#include <CLI/CLI.hpp>
#include <iostream>
#include <nlohmann/json.hpp>

#include "nodes/vigie/common/exam_list.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/common/text_input.hpp"
#include "nodes/vigie/query/status_problems.hpp"
#include "nodes/vigie/text/exam_text.hpp"

namespace vigie::cli {
namespace {

std::string by_urgency(const Json& row, const char* key, int divisor) {
  std::string all;
  const auto at = row.find(key);
  for (const char* u : {"p0", "p1", "p2", "p3"}) {
    const auto value = at == row.end() ? 0 : at->value(u, std::int64_t{0});
    all += (all.empty() ? "" : "/") + std::to_string(value / divisor);
  }
  return all;
}

/// "3 (oldest 125 s)"
std::string undelivered(const Json& row) {
  const std::int64_t oldest = row.value("oldest_undelivered_ms", std::int64_t{0}) / 1000;
  const std::string count = field(row, "undelivered");
  return oldest == 0 ? count : count + " (oldest " + std::to_string(oldest) + " s)";
}

/// Whose last key ends soon, or how many's. Nothing is amiss yet, so --check passes it over.
std::string ending_keys(const Json& status) {
  const Json keys = status.value("keys_ending", Json::array());
  const auto end_of = [](const Json& key) { return key.value("until_ms", std::int64_t{0}); };
  Json first;
  for (const Json& key : keys) {
    if (first.is_null() || end_of(key) < end_of(first)) first = key;
  }
  if (first.is_null()) return {};
  const std::string others =
      keys.size() > 1 ? " (and others: " + std::to_string(keys.size() - 1) + ')' : "";
  return "key " + field(first, "id") + " of " + field(first, "person") + " ends " +
         moment_text(UtcTime{end_of(first)}) + others + ": vigie key confirm\n";
}

/// Who has the duty of the federation.
std::string duty_line(const Json& duty) {
  const std::string head = field(duty, "head"), deputy = field(duty, "deputy");
  if (head.empty()) return "nobody has the duty: vigie duty";
  std::string line =
      "duty " + field(duty, "number") + ": " + head + " since " + field(duty, "since");
  if (!deputy.empty()) line += ", deputy " + deputy;
  if (!field(duty, "offered_to").empty()) line += ", offered to " + field(duty, "offered_to");
  if (!field(duty, "lost_since").empty())
    line += ", out of reach since " + field(duty, "lost_since");
  return with_local_times(std::move(line));
}

/// 0: all is well. 75: some centre is missing or behind. 69: no leader, so no service.
int judge(const Json& status) {
  if (!status.value("has_leader", false)) return unavailable;
  return troubles(status).empty() ? int{Exit::ok} : int{try_again};
}

/// Those past their deadline, and requests that no regulator has looked at in time. @return 75:
/// some.
int check_exams(const Globals& globals) {
  const auto got = look(globals, {}, QueryKind::exams, "late");
  if (!got) return complain(got.error()), unavailable;
  std::ostream& out = globals.json ? std::cerr : std::cout;  // the status is one JSON object
  for (const Json& row : (*got)["exams"]) {
    out << "! late: " << field(row, "exam") << ' ' << field(row, "urgency") << ' '
        << field(row, "state") << ' ' << field(row, "establishment") << ", received "
        << clock(row, "received_at") << '\n';
  }
  return (*got)["exams"].empty() ? int{Exit::ok} : int{try_again};
}

int status(const Globals& globals, bool check) {
  const auto got = look(globals, {}, QueryKind::status, {});
  if (!got) {
    const int code = complain(got.error());
    return check ? unavailable : code;
  }
  if (globals.json) {
    std::cout << got->dump(2) << '\n';
  } else {
    std::vector<std::vector<std::string>> rows = {
        {"SITE", "MODE", "RAFT", "MEMBER", "TERM", "COMMIT", "APPLIED", "DIGEST", "LAG",
         "CONTACT ms", "READERS", "WAITING p0/1/2/3", "OLDEST s", "UNTOUCHED s", "LOCAL",
         "UNDELIVERED", "ARCHIVE", "VERSION"}};
    for (const Json& r : (*got)["sites"]) {
      rows.push_back(
          {field(r, "site"), field(r, "mode"), field(r, "raft"), field(r, "member"),
           field(r, "term"), field(r, "commit_index"), field(r, "applied_index"),
           field(r, "digest").substr(0, 8), field(r, "lag"), field(r, "last_contact_ms"),
           field(r, "readers"), by_urgency(r, "waiting", 1), by_urgency(r, "oldest_wait_ms", 1000),
           by_urgency(r, "oldest_request_ms", 1000), field(r, "local_unreplicated"), undelivered(r),
           r.value("archive_complete", true) ? "complete" : "fetching", field(r, "version")});
    }
    print_table(rows);
    std::cout << "seen by " << field(*got, "served_by") << " at index " << field(*got, "as_of")
              << '\n';
    std::cout << duty_line(got->value("duty", Json::object())) << '\n' << ending_keys(*got);
    for (const StatusProblem& trouble : troubles(*got)) {
      std::cout << "look at: " << trouble.what << '\n';
    }
  }
  return check ? judge(*got) : Exit::ok;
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
  return {Errc::bad_value, '"' + typed + "\" is no filter: open, tasks, p0 to p3" + states +
                               ", a hospital's name, an exam's or an order's number"};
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
      {"EXAM", "URG", "STATE", "MOD", "SIDE", "HOSPITAL", "ORDER", "DOOR", "READ AT", "READER",
       "RECEIVED (" + zone_text(utc_now()) + ')', "READY", "DEADLINE", "FLAGS"}};
  for (const Json& r : most_urgent_first(*got)) {
    std::string flags;
    for (const Json& flag : r["flags"]) flags += (flags.empty() ? "" : ",") + text_of(flag);
    for (const Json& task : r["tasks"]) flags += (flags.empty() ? "!" : ",!") + field(task, "task");
    rows.push_back({field(r, "exam"), field(r, "urgency"), field(r, "state"), field(r, "modality"),
                    field(r, "side"), field(r, "establishment"), field(r, "placer_order"),
                    field(r, "origin_site"), field(r, "reading_site"), field(r, "reader"),
                    clock(r, "received_at"), clock(r, "ready_at"), clock(r, "deadline_at"), flags});
  }
  if (rows.size() > 1) {
    print_table(rows);
    const std::string note = cut_list_note(*got, Language::english);
    if (!note.empty()) std::cout << note << "; name a filter to see the others\n";
  } else {
    std::cout << (filter == "tasks" ? "nothing to do"
                  : filter.empty()  ? "no exam"
                                    : "no exam: " + filter)
              << '\n';
  }
  return Exit::ok;
}

int exam(const Globals& globals, const std::string& id) {
  const auto got = look_at_exam(globals, QueryKind::exam, id);
  if (!got) return complain(got.error());
  std::cout << (globals.json ? got->dump(2) : exam_text(*got, Language::english)) << '\n';
  return Exit::ok;
}

int why(const Globals& globals, const std::string& id) {
  const auto got = look_at_exam(globals, QueryKind::why, id);
  if (!got) return complain(got.error());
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
  auto* state = app.add_subcommand("status",
                                   "how each centre is, who has the duty, what to look at\nA row "
                                   "for each centre, as one node sees them.");
  auto check = std::make_shared<bool>(false);
  state->add_flag("--check", *check,
                  "exit 0: well; 75: degraded (a centre missing, degraded, with closed posts or a "
                  "full disk, closed exams being fetched, a report undelivered); 69: no service");
  auto exams_too = std::make_shared<bool>(false);
  state->add_flag(
      "--check-exams", *exams_too,
      "as --check, and 75 too when an exam is past its deadline or a request untouched for "
      "as long as its report may take; each is printed");
  state->callback([&, check, exams_too] {
    code = status(globals, *check || *exams_too);
    if (*exams_too && code != unavailable) code = std::max(code, check_exams(globals));
  });

  auto argument = std::make_shared<std::string>();
  auto* list = app.add_subcommand(
      "exams",
      "list the exams in the waiting room, most urgent first\nClosed exams are not listed. At most "
      "1,000 rows are shown; the last line says when there are more.");
  list->add_option(
      "FILTER", *argument,
      "a state (READY, READING...), p0 to p3, tasks, open (without a report), late (and "
      "due), left (yours, lost with a console), a "
      "hospital, an exam's or an order's number");
  list->callback([&, argument] { code = exams(globals, *argument); });

  auto* one = app.add_subcommand(
      "exam", "all of one exam: what is to be done about it, its timeline, its reports");
  one->add_option("ID", *argument,
                  "its number (MRS-7K2Q, mrs7k2q, or the id that events carry), or its order's")
      ->required();
  one->callback([&, argument] { code = exam(globals, *argument); });

  auto* reason =
      app.add_subcommand("why",
                         "why an exam went where it went, or what it waits for\nThe decision, its "
                         "candidates, and what removed each other reader at a desk; of an exam "
                         "that waits, what keeps each reader from it now.");
  reason->add_option("ID", *argument, "as for `vigie exam`")->required();
  reason->callback([&, argument] { code = why(globals, *argument); });
}

}  // namespace vigie::cli
