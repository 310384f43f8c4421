// vigie finding: the result of an AI engine about an exam, sent as a gateway.
#include <fmt/core.h>

#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/common/options.hpp"

namespace vigie::cli {
namespace {

struct Flags {
  std::string exam, engine, version, finding, person;
};

Result<Place> gateway(const Globals& globals, const Flags& flags) {
  auto who = who_acts(globals, flags.person, Role::gateway);
  if (!who) return who.error();
  if (*who) return std::move(**who);
  return open_place(globals);  // never a concentrator's key that lies beside it
}

int finding(const Globals& globals, const Flags& flags) {
  auto place = gateway(globals, flags);
  if (!place) return complain(place.error());
  if (place->client.role != Role::gateway) {
    return complain({Errc::unauthorised,
                     place->name + " is not a gateway, and only a gateway may submit findings: "
                                   "pass its client file with -C, or name it with --person"});
  }
  const auto exam = exam_id_in(*place, flags.exam);
  if (!exam) return complain(exam.error());
  auto client = connect(globals, *place);
  if (!client) return complain(client.error());
  const auto answer =
      send_once(globals, **client, {place->client.person, Role::gateway},
                AddFinding{{*exam, {}}, flags.engine, flags.version, flags.finding});
  if (!answer) return complain(answer.error());
  const std::string what = flags.engine + ' ' + flags.version + ": " +
                           (flags.finding.empty() ? "nothing found" : flags.finding);
  const bool done = answer->code == Errc::ok;
  tell(globals,
       {{"exam", place->exam(*exam)},
        {"engine", flags.engine},
        {"finding", flags.finding},
        {"code", errc_name(answer->code)},
        {"index", answer->index.value},
        {"duplicate", answer->duplicate},
        {"text", answer->text}},
       place->exam(*exam) + ' ' + what +
           (done ? answer->duplicate ? " (already known)" : " is stored"
                 : fmt::format(" is refused: {} {}", errc_info(answer->code).text, answer->text)));
  return exit_code(answer->code);
}

}  // namespace

void add_finding(CLI::App& app, Globals& globals, int& code) {
  auto* verb = app.add_subcommand(
      "finding",
      "submit an AI engine's finding for an exam\nIt may raise the exam's urgency up to the "
      "finding's ceiling, never lower it, and is stored beside the report (exit 65: refused).");
  auto* flags = set_handler(*verb, globals, code, finding);
  add_required(*verb, "exam", flags->exam, "number of the exam");
  add_required(*verb, "engine", flags->engine, "the engine's name in the directory");
  add_required(*verb, "version", flags->version, "the engine's version");
  verb->add_option("finding", flags->finding, "the finding's code; omit it if nothing was found");
  verb->add_option("--person", flags->person,
                   "act as this person, by id or name (default: the owner of the -C file)");
}

}  // namespace vigie::cli
