#include "nodes/vigie/console/words.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <tuple>

#include "messages/hl7/terms/codes.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/assert.hpp"
#include "messages/workflow/actions.hpp"
#include "nodes/client/client.hpp"
#include "nodes/vigie/common/request.hpp"
#include "nodes/vigie/common/text_input.hpp"
#include "nodes/vigie/console/rest.hpp"
#include "nodes/vigie/text/checklist_text.hpp"
#include "nodes/vigie/text/message_text.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {
namespace {

constexpr const char* regions_known =
    "région : tete, cou, thorax, abdomen, rachis, membre, corps-entier";

// Most actions are typed as the exam's number and then their fields, in order. A field names a
// member of the command, and the member's type says how it is read. Values that the table fixes
// are read in the same way, from their text.

void read_value(Rest& rest, ExamId& value) { value = rest.exam(); }
void read_value(Rest& rest, ExamRef& value) { value.id = rest.exam(); }
void read_value(Rest& rest, std::string& value) { value = rest.reason(); }
void read_value(Rest& rest, std::uint32_t& value) { value = rest.number(); }
void read_value(Rest& rest, bool& value) { value = rest.word() == "true"; }
void read_value(Rest& rest, Urgency& value) {
  if (!urgency_of(rest.word(), value)) rest.complain("urgence : p0 à p3");
}
void read_value(Rest& rest, PersonId& value) { value = rest.person(); }
void read_value(Rest& rest, Skill& value) {
  if (skill_of(name_typed(rest.word()), value)) return;
  rest.complain("compétence : neuro, thorax, viscerale, osteo, pediatrie ou generale");
}
void read_value(Rest& rest, Region& value) {
  value = region_of(name_typed(rest.word()));
  if (value == Region::unknown) rest.complain(regions_known);
}
void read_value(Rest& rest, TaskKind& value) {
  if (task_kind_of(name_typed(rest.word()), value)) return;
  rest.complain("quelle tâche ? taches les nomme");
}
void read_value(Rest& rest, Purpose& value) { purpose_of(rest.word(), value); }

void read_member(Rest& rest, Command& command, std::string_view key) {
  const auto read = [&](auto& c) {
#define MEMBER(name)                                      \
  if constexpr (requires { read_value(rest, c.name); }) { \
    if (key == #name) return read_value(rest, c.name);    \
  }
    MEMBER(exam)
    MEMBER(granted)
    MEMBER(images)
    MEMBER(kept)
    MEMBER(on)
    MEMBER(purpose)
    MEMBER(question)
    MEMBER(reader)
    MEMBER(reason)
    MEMBER(region)
    MEMBER(skill)
    MEMBER(task)
    MEMBER(text)
    MEMBER(urgency)
#undef MEMBER
    rest.complain(fmt::format("ce champ ne se tape pas dans une console : {}", key));
  };
  std::visit(read, command);
}

Command read_fields(Rest& rest, const presentation::ActionDefinition& action,
                    std::string_view choice) {
  static const Command empty_commands[] = {
      UnknownCommand{},
#define COMMAND(Type, ...) Type{},
#include "messages/types/protocol/commands.inc"
#undef COMMAND
  };
  Command command = empty_commands[static_cast<std::size_t>(action.command)];
  const auto fix = [&](std::string_view key, const std::string& text) {
    Rest value = rest.with_text(text);
    read_member(value, command, key);
    rest.complain(value.wrong());
  };
  for (const auto& [key, value] : action.fixed.items()) {
    fix(key, value.is_string() ? value.get<std::string>() : value.dump());
  }
  read_member(rest, command, "exam");
  for (const presentation::FieldDefinition& field : action.fields) {
    if (!field.only_for.empty() && field.only_for != choice) continue;
    if (!choice.empty() && &field == &action.fields.front()) {
      fix(field.key, std::string(choice));
    } else if (!field.is_optional || rest.skip('@')) {
      read_member(rest, command, field.key);
    }
  }
  return command;
}

// The actions with a syntax or a check of their own.

Command revise_protocol(Rest& rest) {
  ReviseProtocol c;
  c.exam = rest.exam();
  std::string text = rest.reason();  // CODE : MOTIF, since codes have blanks
  c.checklist = take_checklist(text);
  c.instructions = take_instructions(text);
  const auto colon = text.find(" : ");
  c.protocol = rest.protocol(text.substr(0, colon));
  c.reason = colon == std::string::npos ? "révisé" : text.substr(colon + 3);
  return c;
}

Command link_order(Rest& rest) {
  LinkOrder c;
  c.exam = rest.exam();
  const Establishment* where = rest.establishment();
  if (where) c.key.legal_entity = where->legal_entity;
  c.key.authority = rest.word();
  c.key.number = rest.line();
  if (c.key.number.empty()) rest.complain("il manque l'autorité ou le numéro de la demande");
  return c;
}

/// The exam becomes part of the other, which goes on.
Command join_exams(Rest& rest) {
  LinkOrder c;
  c.same = rest.exam();
  c.exam = rest.exam();
  return c;
}

Command tell_result(Rest& rest) {
  TellResult c;
  c.exam = rest.exam();
  std::tie(c.to, c.text) = split_recipient(rest.line());
  return c;
}

/// The console adds the instructions that it has printed.
Command record_call(Rest& rest) {
  RecordCall c{rest.exam(), rest.line(), before_first_instruction};
  if (c.to.empty()) rest.complain("il manque le nom de la personne jointe");
  return c;
}

Command defer_wait(Rest& rest) {
  return DeferWait{rest.exam(), name_typed(rest.word()), rest.number(), rest.reason()};
}

Command close_task(Rest& rest) {
  CloseTask c;
  c.exam = rest.exam();
  read_value(rest, c.task);
  const std::string decided = task_decided_by(name_of(c.task), rest.named(c.exam));
  // Closing these two is itself a decision: the exam keeps its urgency, or its patient.
  if (!decided.empty() && c.task != TaskKind::urgency_asked && c.task != TaskKind::identity) {
    rest.redirect("rien n'est fait, c'est à décider : " + decided);
  }
  c.reason = rest.reason();
  return c;
}

Command post_message(Rest& rest) {
  PostMessage c;
  c.exam = rest.exam();
  c.message = MessageId{client::draw_id()};
  c.to = addressee_typed(rest.word());
  if (c.to == Role::none) {
    rest.complain("à qui : demandeur, manipulateur, regulateur, lecteur ou chef");
  }
  c.text = rest.line();
  if (c.text.empty()) rest.complain("il manque le texte");
  return c;
}

Command settle_study(Rest& rest, StudyAction action) {
  SettleStudy c;
  c.action = action;
  if (action != StudyAction::dismiss) {
    c.exam = rest.exam();
  } else if (const Establishment* where = rest.establishment()) {
    c.establishment = where->id;
  }
  c.study = rest.word();
  if (c.study.empty()) rest.complain("il manque l'UID de l'étude");
  c.reason = rest.reason();
  return c;
}

Command revise_report(Rest& rest, std::string_view choice) {
  ReviseReport c;
  c.exam = rest.exam();
  c.report = ReportId{client::draw_id()};
  for (const auto kind : {ReportKind::addendum, ReportKind::correction, ReportKind::withdrawal}) {
    if (name_of(kind) == choice) c.kind = kind;
  }
  c.text = rest.line();  // more lines may follow
  return c;
}

/// "annuler N non" is meant as a refusal.
Command checked_grant(Rest& rest, const AnswerCancel& grant) {
  if (slug(grant.reason) == "non") {
    rest.redirect(fmt::format("rien n'est fait ; non à l'annulation : maintenir {} MOTIF",
                              rest.named(grant.exam)));
  }
  return grant;
}

Command read_action(Rest& rest, const presentation::ActionDefinition& action,
                    std::string_view choice) {
  switch (action.name) {
    case ActionName::revise_protocol:
      return revise_protocol(rest);
    case ActionName::link_order:
      return link_order(rest);
    case ActionName::join_exams:
      return join_exams(rest);
    case ActionName::tell_result:
      return tell_result(rest);
    case ActionName::record_call:
      return record_call(rest);
    case ActionName::defer_wait:
      return defer_wait(rest);
    case ActionName::close_task:
      return close_task(rest);
    case ActionName::same_patient:
      return CloseTask{rest.exam(), TaskKind::identity, rest.reason(), 0, true};
    case ActionName::post_message:
      return post_message(rest);
    case ActionName::link_study:
      return settle_study(rest, StudyAction::link);
    case ActionName::unlink_study:
      return settle_study(rest, StudyAction::unlink);
    case ActionName::revise_report:
      return revise_report(rest, choice);
    case ActionName::grant_cancel:
      return checked_grant(rest, std::get<AnswerCancel>(read_fields(rest, action, choice)));
    default:
      return read_fields(rest, action, choice);
  }
}

// The commands that are not about an exam. A braced list is evaluated from left to right.

/// Takes the words ipp=, nom=, prenom= and naissance= wherever they stand. @return the other words.
std::string take_patient(const std::string& line, RequestFlags& flags) {
  const std::pair<std::string_view, std::string*> fields[] = {{"ipp", &flags.patient},
                                                              {"nom", &flags.name},
                                                              {"prenom", &flags.given},
                                                              {"naissance", &flags.born}};
  std::vector<std::string> others;
  std::string* quoted = nullptr;  // a value whose closing quote has not come yet
  for (const std::string& word : support::split(line, " ")) {
    const std::size_t end = word.find('=');
    const std::string key = end == std::string::npos ? "" : slug(word.substr(0, end));
    const auto field =
        std::ranges::find_if(fields, [&](const auto& one) { return one.first == key; });
    if (field != std::end(fields)) {
      *field->second = word.substr(end + 1);
      quoted = field->second->starts_with('"') ? field->second : nullptr;
    } else if (quoted) {
      *quoted += ' ' + word;
    } else {
      others.push_back(word);
    }
    if (word.ends_with('"')) quoted = nullptr;
  }
  for (const auto& field : fields) std::erase(*field.second, '"');
  return support::join(others, " ");
}

/// Its order is joined to it later (relier).
Command phoned(Rest& rest) {
  RequestFlags flags;
  flags.phoned = true;
  flags.age.clear();
  const Establishment* where = rest.establishment();
  flags.modality = rest.word();
  flags.region = name_typed(rest.word());
  flags.urgency = rest.word();
  flags.phone = rest.phone();
  flags.language = Language::french;
  Rest indication = rest.with_text(take_patient(rest.line(), flags));
  flags.procedure = indication.reason();
  rest.complain(indication.wrong());
  if (hl7::modality_of_code(flags.modality) == Modality::unknown) {
    rest.complain("modalité : scanner, irm, radio, echographie... ou leur code DICOM");
  }
  if (region_of(flags.region) == Region::unknown && flags.region != "unknown") {
    rest.complain(regions_known);
  }
  if (!where || !rest.wrong().empty()) return {};
  const auto request = request_of(flags, *where);
  if (!request) rest.complain(request.error().what);
  return request ? Submit{{*request}, "appel-" + request->key.number} : Submit{};
}

Command set_site(Rest& rest) {
  return SetSite{rest.site(), rest.number(), rest.is_degraded(), rest.reason()};
}

Command set_away(Rest& rest) { return SetAway{rest.person(), rest.reason()}; }

Command add_shift(Rest& rest) {
  SetShift c;
  c.after.person = rest.person();
  c.after.site = rest.site();
  rest.hours(c.after);
  c.reason = rest.reason();
  return c;
}

Command strike_shift(Rest& rest) { return SetShift{rest.shift(), {}, rest.reason()}; }

Command swap_shift(Rest& rest) {
  SetShift c;
  c.before = c.after = rest.shift();
  c.after.person = rest.person();
  c.reason = rest.reason();
  return c;
}

Command change_hours(Rest& rest) {
  SetShift c;
  c.before = c.after = rest.shift();
  rest.hours(c.after);
  c.reason = rest.reason();
  return c;
}

const presentation::ActionDefinition& definition_of(ActionName action) {
  const auto table = presentation::action_table();
  return *std::ranges::find(table, action, &presentation::ActionDefinition::name);
}

bool takes_report(ActionName action) {
  return action == ActionName::preliminary || action == ActionName::sign ||
         action == ActionName::revise_report;
}

struct Syntax {
  std::string usage;
  std::string_view meaning;
  std::function<Command(Rest&)> read;
  bool needs_roster = false;
  bool takes_text = false;
};

const Syntax phoned_syntax = {
    "appel HOPITAL MODALITE REGION p1..p3 TELEPHONE INDICATION",
    "une demande par téléphone ; pour le patient, ajouter ipp=… nom=… prenom=… naissance=…",
    phoned};
const Syntax dismiss_syntax = {"ecarter-etude HOPITAL ETUDE MOTIF",
                               "ces images ne sont pas à lire par la garde",
                               [](Rest& rest) { return settle_study(rest, StudyAction::dismiss); }};
const std::vector<Syntax> centre_syntaxes = {
    {"centre SITE POSTES_FERMES normal|degrade MOTIF", "postes fermés, centre dégradé", set_site},
    {"absent LECTEUR MOTIF", "noter un lecteur absent", set_away},
    {"renfort LECTEUR SITE [JOUR] HH:MM-HH:MM MOTIF", "un de plus au tableau de garde", add_shift,
     true},
    {"rayer LECTEUR[@QUAND] MOTIF", "hors du tableau", strike_shift, true},
    {"remplacer LECTEUR[@QUAND] PAR_QUI MOTIF", "au tableau", swap_shift, true},
    {"horaires LECTEUR[@QUAND] [JOUR] HH:MM-HH:MM MOTIF", "d'autres heures de garde", change_hours,
     true}};

/// In the order of the help, which has the other commands between the actions.
std::vector<Syntax> syntaxes_of(Role role) {
  std::vector<Syntax> all;
  if (role == Role::regulator || role == Role::assistant) all.push_back(phoned_syntax);
  for (const presentation::ActionDefinition& action : presentation::action_table()) {
    for (const presentation::ConsoleCommand& typed : action.console) {
      if (!presentation::permits(action.name, role) || typed.except.contains(role)) continue;
      all.push_back({.usage = fmt::format("{} {}", typed.word, typed.arguments),
                     .meaning = typed.meaning,
                     .read = [&](Rest& rest) { return read_action(rest, action, typed.choice); },
                     .takes_text = takes_report(action.name)});
      if (action.name == ActionName::unlink_study) all.push_back(dismiss_syntax);
    }
    if (action.name == ActionName::give && (role == Role::duty_head || role == Role::site_lead)) {
      all.insert(all.end(), centre_syntaxes.begin(), centre_syntaxes.end());
    }
  }
  return all;
}

}  // namespace

CommandTable action_commands(Role role, const Place& place, const ActionHandler& handler,
                             const LineHandler& on_roster) {
  const LineHandler parse = [role, &place, handler](const TypedLine& line) {
    handler(line, command_in(line, role, place));
  };
  CommandTable table;
  for (const Syntax& syntax : syntaxes_of(role)) {
    const LineHandler& run = syntax.needs_roster ? on_roster : parse;
    if (run) table.push_back({syntax.usage, syntax.meaning, run, syntax.takes_text});
  }
  return table;
}

TableRow step_command(ActionName action, const LineHandler& handler, std::string_view variant) {
  const auto& steps = definition_of(action).steps;
  const auto step = std::ranges::find(steps, variant, &presentation::ConsoleStep::variant);
  VIGIE_ASSERT(step != steps.end());
  return {std::string(step->usage), step->meaning, handler, takes_report(action)};
}

std::string action_word(ActionName action, std::string_view choice) {
  const auto& words = definition_of(action).console;
  return std::string(std::ranges::find(words, choice, &presentation::ConsoleCommand::choice)->word);
}

Result<Command> command_in(const TypedLine& line, Role role, const Place& place,
                           const std::vector<Shift>& roster) {
  for (const Syntax& syntax : syntaxes_of(role)) {
    if (TypedLine(syntax.usage).word != line.word) continue;
    Rest rest(line.rest, place, roster);
    Command command = syntax.read(rest);
    if (rest.wrong().empty()) return command;
    if (rest.is_redirected()) return Error{Errc::bad_value, rest.wrong()};
    return Error{Errc::bad_value, fmt::format("{} ({})", rest.wrong(), syntax.usage)};
  }
  return Error{Errc::bad_value, "commande inconnue : " + line.word};
}

}  // namespace vigie::cli
