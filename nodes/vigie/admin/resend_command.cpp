// vigie resend: support or the duty head sends a report to its hospital again.
#include <utility>

#include "messages/support/text.hpp"
#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/common/options.hpp"

namespace vigie::cli {
namespace {

struct ResendFlags {
  std::string exam, person;
  std::vector<std::string> reason;
  std::uint16_t version = 0;
  bool takes_session = false, stops = false;
};

/// The person named, else the one of a personal client file, else the first with the support role.
Result<Place> resending_person(const Globals& globals, const ResendFlags& flags) {
  auto who = who_acts(globals, flags.person, Role::support);
  if (!who) return who.error();
  if (*who) return std::move(**who);
  auto all = places_with(globals, Role::support);
  if (!all) return all.error();
  return std::move(all->front());
}

Result<Answer> send_resend(const Globals& globals, const ResendFlags& flags, const Place& place,
                           ExamId exam) {
  const Person* person = place.directory->person(place.client.person);
  const Role role =
      person && person->roles.contains(Role::support) ? Role::support : Role::duty_head;
  auto client = connect(globals, place);
  if (!client) return client.error();
  if (!flags.takes_session) {
    const auto is_free = check_no_desk(globals, **client, place, role);
    if (!is_free) return is_free.error();
  }
  const std::string reason = support::join_filled(flags.reason, " ");
  return send_once(
      globals, **client, {place.client.person, role},
      flags.stops ? Command(CloseTask{exam, TaskKind::undelivered, reason})
                  : ResendReport{exam, {flags.version}, reason.empty() ? "vigie resend" : reason});
}

int resend_report(const Globals& globals, const ResendFlags& flags) {
  const auto place = resending_person(globals, flags);
  if (!place) return complain(place.error());
  const auto exam = exam_id_in(*place, flags.exam);
  if (!exam) return complain(exam.error());
  const auto answer = send_resend(globals, flags, *place, *exam);
  if (!answer) return complain(answer.error());
  const std::string number = place->exam(*exam);
  const std::string done =
      flags.stops ? ": the task `undelivered` is closed, which ends the retries of refused messages"
                  : " is queued for delivery again";
  const std::string failed = flags.stops ? ": the task was not closed: " : " was not sent again: ";
  const std::string outcome = answer->code == Errc::ok
                                  ? done + "; `vigie exam " + number + "` shows the result"
                                  : failed + std::string(errc_info(answer->code).text) +
                                        (answer->text.empty() ? "" : " (" + answer->text + ')');
  tell(globals,
       {{"exam", number},
        {"code", errc_name(answer->code)},
        {"index", answer->index.value},
        {"text", answer->text}},
       number + outcome);
  return exit_code(answer->code);
}

}  // namespace

void add_resend(CLI::App& app, Globals& globals, int& code) {
  auto* subcommand = app.add_subcommand(
      "resend",
      "send a report to its hospital again\nFor support and the duty head. Without --version it "
      "sends the deliveries that failed, or else the newest version. Later versions follow the one "
      "that is sent. A closed exam is reopened for this. For a refused or cancelled exam it sends "
      "the notice again.");
  auto* flags = set_handler(*subcommand, globals, code, resend_report);
  add_required(*subcommand, "EXAM", flags->exam, "the exam's number, such as MRS-7K2Q");
  auto* reason =
      subcommand->add_option("REASON", flags->reason, "stored with the exam; at most 128 bytes");
  subcommand->add_option("--version", flags->version,
                         "send this version of the report and later ones");
  subcommand
      ->add_flag("--stop", flags->stops,
                 "instead, close the task `undelivered` and stop retrying refused messages")
      ->needs(reason)
      ->excludes("--version");
  subcommand->add_option(
      "--person", flags->person,
      "act as this person, by id or name (default: the owner of the -C file, else the "
      "first support person)");
  subcommand->add_flag(
      "--take", flags->takes_session,
      "proceed even if this person has a console or screen open, which then closes");
}

}  // namespace vigie::cli
