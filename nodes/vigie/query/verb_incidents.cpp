// vigie incidents: what support has to look after; nothing clinical.
#include <CLI/CLI.hpp>
#include <iostream>
#include <nlohmann/json.hpp>

#include "nodes/vigie/common/look.hpp"

namespace vigie::cli {
namespace {

std::string delivery_line(const Json& r) {
  const std::string detail = field(r, "detail");
  return "delivery " + field(r, "exam") + ' ' + field(r, "urgency") + ' ' +
         field(r, "establishment") + ": version " + field(r, "version") + " to " +
         field(r, "recipient") + ", " + field(r, "state") + " since " + clock(r, "since") +
         ", by " + field(r, "owner") + (detail.empty() ? "" : ": ") + detail;
}

std::string late_line(const Json& r) {
  const bool is_untouched = field(r, "state") == "REQUESTED";
  return "LATE " + field(r, "exam") + ' ' + field(r, "urgency") + ' ' + field(r, "establishment") +
         ": " + field(r, "state") + (is_untouched ? ", untouched since " : ", was due at ") +
         clock(r, "since");
}

std::string parked_line(const Json& r) {
  return "report without its exam: " + field(r, "exam") + ", by " + field(r, "author") + ' ' +
         clock(r, "at");
}

std::string kept_line(const Json& r) {
  const std::string urgency = field(r, "urgency");
  const bool is_urgent = urgency == "p0" || urgency == "p1";
  return "report " + field(r, "exam") + ' ' + urgency + ' ' + field(r, "establishment") + ", by " +
         field(r, "author") + ": kept here since " + clock(r, "since") +
         ", its hospital has nothing" + (is_urgent ? "; phone it" : "");
}

std::string images_line(const Json& r) {
  return "images " + field(r, "exam") + ' ' + field(r, "establishment") + ": " + field(r, "state") +
         " since " + clock(r, "since");
}

std::string task_line(const Json& r) {
  return "to do " + field(r, "exam") + ": " + field(r, "task") + " until " + clock(r, "due_at") +
         (r.value("overdue", false) ? ", OVERDUE" : "");
}

/// Empty: it works as it should.
std::string centre_line(const Json& r) {
  std::string troubles;
  const auto add = [&](const std::string& what) {
    troubles += (troubles.empty() ? "" : ", ") + what;
  };
  if (!r.value("reachable", true)) add("out of reach");
  if (r.value("draining", false)) add("draining");
  if (r.value("degraded", false)) add("works degraded");
  if (r.value("closed_posts", 0) > 0) add("posts closed: " + field(r, "closed_posts"));
  return troubles.empty() ? troubles : "centre " + field(r, "site") + ": " + troubles;
}

int incidents(const Globals& globals, const std::string& who) {
  const auto got = look(globals, who, QueryKind::incidents, {});
  if (!got) return complain(got.error());
  if (globals.json) return std::cout << got->dump(2) << '\n', Exit::ok;
  constexpr std::pair<const char*, std::string (*)(const Json&)> kinds[] = {
      {"late", late_line},     {"parked", parked_line}, {"deliveries", delivery_line},
      {"kept", kept_line},     {"images", images_line}, {"tasks", task_line},
      {"centres", centre_line}};
  bool none = true;
  for (const auto& [key, line_of] : kinds) {
    for (const Json& row : got->value(key, Json::array())) {
      const std::string line = line_of(row);
      if (line.empty()) continue;
      none = false;
      std::cout << line << '\n';
    }
  }
  if (none) std::cout << "no incident\n";
  if (!got->value("complete", true)) std::cout << "and more: 1,000 of a kind are shown\n";
  return Exit::ok;
}

}  // namespace

void add_incidents(CLI::App& app, Globals& globals, int& code) {
  auto* verb = app.add_subcommand("incidents",
                                  "what support has to look after\nA line for each: exams past "
                                  "their deadline, reports that do not arrive, images that do "
                                  "not, support's tasks, centres in trouble. Nothing clinical.");
  auto who = std::make_shared<std::string>();
  verb->add_option("--person", *who, "as whom: id or name (default: the client file's own)");
  verb->callback([&, who] { code = incidents(globals, *who); });
}

}  // namespace vigie::cli
