// The commands of the regulator's console.
#include <fmt/core.h>

#include <algorithm>
#include <tuple>
#include <utility>

#include "messages/hl7/orders/match.hpp"
#include "messages/support/text.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/protocol/request_rank.hpp"
#include "messages/workflow/actions.hpp"
#include "messages/workflow/protocols.hpp"
#include "messages/workflow/risks.hpp"
#include "nodes/vigie/common/exam_list.hpp"
#include "nodes/vigie/console/regulator_console.hpp"
#include "nodes/vigie/console/words.hpp"
#include "nodes/vigie/text/checklist_text.hpp"
#include "nodes/vigie/text/message_text.hpp"
#include "nodes/vigie/text/offer.hpp"
#include "nodes/vigie/text/protocol_choice.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {
namespace {

/// An answer means nothing without its question, which only the details have. If those are missing
/// or older than the card, every answer is shown.
std::vector<replies::Risk> request_risks(const ExamCard& card, replies::ExamDetail details) {
  details.sealed = card.sealed;
  details.age_class = card.age_class;
  if (details.answers.size() >= card.answers.size()) return presentation::risks_of(details);
  details.answers.clear();
  std::vector<replies::Risk> risks = presentation::risks_of(details);
  for (const std::string& answer : card.answers) risks.push_back({"answer", answer});
  return risks;
}

/// A title, then a line for each risk that bears on the protocol; empty if none does.
std::string risks_text(const Protocol& protocol, const std::vector<replies::Risk>& risks) {
  std::string lines;
  for (const replies::Risk& risk : presentation::risks_for(protocol, risks)) {
    lines +=
        fmt::format("\n  {} : {}", in_french(Group::context, risk.code), on_one_line(risk.text));
  }
  if (lines.empty()) return {};
  const bool has_contrast = presentation::may_use_contrast(protocol);
  return fmt::format("\a!! {} : {}{}\nRIEN N'EST FAIT", protocol.name,
                     has_contrast ? "injection prévue ou possible" : "à vérifier", lines);
}

std::string unread_text(const replies::ExamDetail& exam) {
  std::string lines;
  for (const replies::MessageRow& message : exam.messages) {
    if (message.unread && addressee_of(message.role) != Role::regulator)
      lines += fmt::format("\n  {} : {}", message.from, on_one_line(message.text));
  }
  return lines.empty() ? "" : "\a!! message non lu" + lines + "\nRIEN N'EST FAIT";
}

}  // namespace

CommandTable RegulatorConsole::commands() {
  const auto step = [this](ActionName action, const LineHandler& run) -> TableRow {
    const TableRow row = step_command(action, run);
    if (presentation::permits(action, role_)) return row;
    return {row.usage, "",
            [this](auto& line) { emit_usage(line.word + " : c'est au régulateur"); }};
  };
  const auto refuse_request = [this](const TypedLine& line) {
    if (check_claim(line, "le motif")) act(Refuse{claimed_->exam, line.rest, true});
  };
  const auto ask_hospital = [this](const TypedLine& line) {
    if (check_claim(line, "le motif")) act(AskInfo{claimed_->exam, line.rest});
  };
  const CommandTable own = {
      {"liste", "les demandes qui attendent", [this](auto&) { list(); }},
      {"annonces", "ce que des hôpitaux font sans l'avoir demandé",
       [this](auto&) { list_announced(); }},
      step_command(ActionName::resume, [this](auto& line) { take_announced(line.rest); }),
      {"taches", "ce que régulateur et assistant doivent faire", [this](auto&) { list_tasks(); }},
      waits_command(),
      {"messages", messages_help, [this](auto&) { list_messages(role_, true); }},
      {"rejets", "les messages HL7 refusés : appeler l'hôpital",
       [this](auto&) { list_refused(true); }},
      {"rejets-vus [HOPITAL]", "l'hôpital est prévenu : les retirer de la liste",
       [this](auto& line) { dismiss_refused(line.rest); }},
      {"etudes", studies_help, [this](auto&) { list_studies(); }},
      step(ActionName::claim, [this](auto& line) { claim(line.rest); }),
      step(ActionName::accept, [this](auto& line) { begin_accept(line); }),
      step(ActionName::refuse, refuse_request),
      step(ActionName::ask_info, ask_hospital),
      step(ActionName::release_claim, [this](auto& line) { release_claim(line); }),
      {"rendre", "", [this](auto& line) { release_claim(line); }},
      {"protocoles", "le catalogue", [this](auto&) { list_protocols(); }}};
  const auto handler = [this](auto& line, auto& command) { send_action(line, command); };
  return concatenated({own, action_commands(role_, place_, handler)});
}

bool RegulatorConsole::run_command(const TypedLine& line) {
  const bool is_early = !has_view_ && client_->now() < early_until_;
  if (!is_early || is_interactive()) return Console::run_command(line);
  early_.push_back(line);
  return true;
}

void RegulatorConsole::send_action(const TypedLine& line, Result<Command> command) {
  if (const auto shown = reviews_.find(command ? exam_of(*command) : ExamId{});
      shown != reviews_.end()) {
    if (auto* close = std::get_if<CloseTask>(&*command)) close->revision = shown->second;
    if (auto* revise = std::get_if<ReviseProtocol>(&*command)) revise->revision = shown->second;
  }
  if (const auto* link = command_as<LinkOrder>(command)) {
    return is_interactive() ? show_link(line.text, *link) : join(*link);
  }
  if (const auto* revision = command_as<ReviseProtocol>(command); revision && is_interactive()) {
    const Protocol* protocol = place_.directory->protocol(revision->protocol);
    if (protocol) return confirm_revision(*revision, *protocol);
  }
  execute(*session_, command);
}

bool RegulatorConsole::check_claim(const TypedLine& line, const std::string& argument) const {
  if (!claimed_) {
    emit("nothing", {}, line.word + " : aucune demande prise ; prendre N d'abord");
    return false;
  }
  const bool is_missing = !argument.empty() && line.rest.empty();
  if (is_missing) emit_usage(line.word + " : il manque " + argument);
  return !is_missing;
}

void RegulatorConsole::release_claim(const TypedLine& line) {
  if (!check_claim(line)) return;
  if (line.word == "rendre" && !line.rest.empty() && is_interactive()) {
    return emit_usage(
        "rendre : rien n'est fait. La demande à la file ? renoncer. À l'hôpital ? question, "
        "refuser");
  }
  act(ReleaseClaim{claimed_->exam});
}

void RegulatorConsole::list_protocols() const {
  for (const Protocol& protocol : place_.directory->protocols) {
    emit("protocol", {{"code", protocol.code}}, protocol.code + " : " + protocol.name);
  }
}

void RegulatorConsole::show_link(const std::string& line, const LinkOrder& link) {
  query<replies::ExamDetail>(place_.exam(link.exam), [this, line, link](const auto& exam) {
    const std::string first = exam_line(exam);
    if (link.same) return show_other(line, link, first, place_.exam(link.same));
    query<replies::ExamList>(link.key.number, [this, line, link, first](const auto& reply) {
      const replies::ExamRow* own = wanted_of(reply, hospitals_of(link.key.legal_entity));
      if (!own) {
        return offer_link(line, link, first, link.key.number + ", dont aucun examen n'est ouvert");
      }
      // As its hospital has it: which of its systems numbered it nobody has to know.
      LinkOrder meant = link;
      if (!own->extras.lacks("order_authority")) meant.key.authority = own->order_authority;
      meant.key.number = own->placer_order;
      show_other(line, meant, first, own->exam);
    });
  });
}

void RegulatorConsole::show_other(const std::string& line, const LinkOrder& link,
                                  const std::string& first, const std::string& other) {
  query<replies::ExamDetail>(other, [this, line, link, first](const auto& exam) {
    offer_link(line, link, first, exam_line(exam));
  });
}

void RegulatorConsole::offer_link(const std::string& line, const LinkOrder& link,
                                  const std::string& first, const std::string& other) {
  // What was shown, and nothing that came since.
  const std::string what = first + "\n  + " + other;
  if (std::exchange(shown_, line + what) == line + what) {
    shown_.clear();
    return join(link);
  }
  emit_usage(what + "\nLa même ligne encore : c'est un seul examen");
}

bool RegulatorConsole::wants_its_end(ExamId exam) const {
  const auto at = announced_.find(exam);
  if (at == announced_.end()) return false;
  const auto context = context_of(*at->second);
  return std::any_of(context.begin(), context.end(), [](const hl7::ContextItem& item) {
    return item.remark == hl7::Remark::cancel_for_other;
  });
}

void RegulatorConsole::join(const LinkOrder& link) {
  const bool ends = wants_its_end(link.exam) || wants_its_end(link.same);
  joining_ = true;
  execute(*session_, Command(link), [this, exam = link.exam, ends](bool done) {
    joining_ = false;
    if (done && ends) send_and_report(*session_, Cancel{{exam, {}, {}}, "annulé par l'hôpital"});
  });
}

std::set<std::string> RegulatorConsole::hospitals_of(LegalEntityId entity) const {
  std::set<std::string> names;
  for (const Establishment& e : place_.directory->establishments) {
    if (e.legal_entity == entity) names.insert(e.name);
  }
  return names;
}

void RegulatorConsole::list_tasks() {
  query<replies::ExamList>("tasks", [this](const auto& reply) {
    bool any = false;
    emit_if_truncated(reply);
    for (const replies::ExamRow& row : most_urgent_first(reply)) {
      const std::string phone = phone_to_call(place_, row.establishment);
      for (const replies::TaskRow& task : tasks_of(row)) {
        if (!may_close(Role::regulator, task.owner)) continue;
        any = true;
        emit("task", json_with(task, "exam", row.exam),
             row.exam + " : " + task_text(task, row.exam, phone, role_) + call_context(row, task));
        if (task.task == TaskKind::review_change) print_new_texts(row.id);
        if (task.task == TaskKind::call_technologist) note_printed(row);
        note_result(row);
        if (task.task == TaskKind::critical_result && is_interactive()) show_critical(row.id);
      }
    }
    if (!any) emit("empty", {}, "rien à faire");
  });
}

std::vector<std::shared_ptr<const ExamCard>> RegulatorConsole::cards_waiting() const {
  std::vector<std::shared_ptr<const ExamCard>> all;
  for (const auto& [exam, card] : waiting_) all.push_back(card);
  std::stable_sort(all.begin(), all.end(),
                   [](const auto& a, const auto& b) { return is_regulated_before(*a, *b); });
  return all;
}

void RegulatorConsole::list() {
  emit_staleness();
  for (const auto& card : cards_waiting())
    emit("request", request_json(place_, *card), text_of(*card));
  for (const auto& [exam, card] : at_work_) {
    emit("request", request_json(place_, *card), text_of(*card) + ", prise ou en question");
  }
  if (waiting_.empty() && at_work_.empty()) emit("empty", {}, "aucune demande en attente");
  if (!may_lack_requests()) return;
  query<replies::ExamList>(std::string(name_of(ExamState::requested)), [this](const auto& all) {
    if (all.matching <= waiting_.size()) return;
    emit("cut", {{"matching", all.matching}},
         std::to_string(all.matching) +
             " demandes attendent : les plus urgentes sont affichées, les autres suivront");
  });
}

void RegulatorConsole::list_announced() {
  emit_staleness();
  for (const auto& [exam, card] : announced_)
    emit("announced", request_json(place_, *card), text_of(*card));
  if (announced_.empty()) emit("empty", {}, "aucune annonce");
}

void RegulatorConsole::take_announced(const std::string& number) {
  const auto wanted = typed_exam_number(*place_.directory, number);
  const auto at = std::find_if(announced_.begin(), announced_.end(), [&](const auto& one) {
    return number.empty() || (wanted && one.first == *wanted);
  });
  if (at == announced_.end()) return emit("nothing", {}, "aucune annonce " + number);
  send_and_report(*session_, Resume{at->first}, nullptr);
}

void RegulatorConsole::claim(const std::string& number) {
  const bool is_any = number.empty() && is_interactive();
  const auto all = is_any ? cards_waiting() : cards_named(number);
  if (all.empty() && may_lack_requests()) {
    if (const auto exam = typed_exam_number(*place_.directory, number)) return send_claim(*exam);
  }
  if (all.empty()) {
    return emit("nothing", {}, is_any ? "aucune demande en attente" : "aucune demande " + number);
  }
  if (all.size() > 1) {  // hospitals number their orders independently
    std::string text = "plusieurs demandes, prendre laquelle ?";
    for (const auto& card : all) text += "\n  " + text_of(*card);
    return emit_usage(text);
  }
  send_claim(all.front()->exam);
}

void RegulatorConsole::send_claim(ExamId exam) {
  send(*session_, Claim{exam}, [this, exam, card = card_of(exam)](const Answer& answer) {
    if (answer.code != Errc::ok) return refused(Claim{exam}, answer);
    const auto current = card_of(exam) ? card_of(exam) : card;
    claimed_.reset();
    awaited_card_ = current ? ExamId{} : exam;
    if (!current) return;
    if (!card) print_request(*current, {});
    take_claimed(*current, card && card->revision != current->revision);
  });
}

void RegulatorConsole::take_claimed(const ExamCard& card, bool is_changed) {
  claimed_ = card;
  is_claimed_changed_ = is_changed;
  shown_.clear();
  Json row = request_json(place_, card);
  const auto protocols =
      presentation::protocol_advice(*place_.directory, card, presentation::risks_of(card));
  row["protocols"] = replies::to_json(protocols);
  const std::string advice =
      protocols.suggested.empty() ? "" : " ; protocole suggéré : " + protocols.suggested.front();
  emit("claimed", row, "prise : " + place_.exam(card.exam) + advice);
  fetch_exam(card.exam, [this](const auto& exam) {
    tell_questions(exam);
    const std::string checks = checks_text(presentation::checks_for(*place_.directory, exam));
    if (is_interactive() && role_ == Role::regulator && !checks.empty())
      emit_usage("risques notés avec le protocole ; pour corriger : accepter PROTOCOLE reins=oui" +
                 checks);
  });
}

std::vector<std::shared_ptr<const ExamCard>> RegulatorConsole::cards_named(
    const std::string& typed) const {
  std::vector<std::shared_ptr<const ExamCard>> found;
  const auto take = [&](const std::shared_ptr<const ExamCard>& card) {
    if (!typed.empty() && card->placer_order == typed) found.push_back(card);
  };
  for (const auto& [exam, card] : waiting_) take(card);
  for (const auto& [exam, card] : at_work_) take(card);
  const auto id = typed_exam_number(*place_.directory, typed);
  const auto own = found.empty() && id ? card_of(*id) : nullptr;
  if (own) found.push_back(own);
  return found;
}

bool RegulatorConsole::is_confirmed(ExamId exam, const Protocol& protocol,
                                    const std::vector<std::string>& warnings) {
  const std::string text = support::join_filled(warnings, "\n");
  const std::string question = place_.exam(exam) + protocol.code + text;
  if (std::exchange(shown_, {}) == question || text.empty()) return true;
  shown_ = question;
  emit_usage(text + ". La même ligne encore : c'est voulu");
  return false;
}

void RegulatorConsole::confirm_revision(const ReviseProtocol& revision, const Protocol& protocol) {
  const auto check = [this, revision, protocol](const replies::ExamDetail& exam) {
    const std::string doubt = doubt_about(protocol, presentation::request_of_exam(exam));
    const std::string risks = risks_text(protocol, presentation::risks_of(exam));
    ReviseProtocol filled = revision;
    prefill(filled.checklist, presentation::checks_for(*place_.directory, exam), protocol.code);
    if (is_confirmed(revision.exam, protocol, {doubt, risks})) send_and_report(*session_, filled);
  };
  query<replies::ExamDetail>(place_.exam(revision.exam), check);
}

void RegulatorConsole::begin_accept(const TypedLine& line) {
  if (!check_claim(line, "le protocole")) return;
  if (!is_interactive()) return accept_typed(line.rest, {});
  const ExamId exam = claimed_->exam;
  query_exam_or_empty(place_.exam(exam), [this, exam, line](const auto& details) {
    if (claimed_ && claimed_->exam == exam) return accept_typed(line.rest, details);
    emit_usage(place_.exam(exam) + " n'est plus la demande prise : rien n'est fait");
  });
}

void RegulatorConsole::accept_typed(std::string code, const replies::ExamDetail& details) {
  Accept accept;
  accept.exam = claimed_->exam;
  accept.relevance = "pertinent";
  accept.checklist = take_checklist(code);
  accept.instructions = take_instructions(code);
  if (code.contains('=') && !protocol_named(*place_.directory, code))
    return emit_usage("allergie=, reins=, implant= et grossesse= prennent oui, non ou inconnu");
  accept.urgency = presentation::proposed_urgency(*claimed_);
  const auto blank = code.rfind(' ');
  const bool is_named = protocol_named(*place_.directory, code) != nullptr;
  if (!is_named && blank != std::string::npos) {
    const std::string last = code.substr(blank + 1);
    const bool is_urgency = urgency_of(last, accept.urgency);
    if (!is_urgency && protocol_named(*place_.directory, code.substr(0, blank))) {
      return emit("nothing", {}, last + " : l'urgence est p0, p1, p2 ou p3");
    }
    if (is_urgency) code.resize(blank);
  }
  const Protocol* protocol = protocol_named(*place_.directory, code);
  if (!protocol) return emit("nothing", {}, "protocole inconnu (protocoles) : " + code);
  const std::vector<std::string> warnings = {
      is_claimed_changed_ ? "la demande a changé pendant que vous la lisiez : " + text_of(*claimed_)
                          : "",
      doubt_about(*protocol, *claimed_), risks_text(*protocol, request_risks(*claimed_, details)),
      unread_text(details)};
  if (is_interactive() && !is_confirmed(claimed_->exam, *protocol, warnings)) return;
  // A program confirms nothing, so the room stops its protocol after a change.
  if (is_interactive()) accept.revision = claimed_->revision;
  accept.protocol = protocol->code;
  prefill(accept.checklist, presentation::checks_for(*place_.directory, details), protocol->code);
  if (protocol->vital) accept.urgency = Urgency::p0;  // whatever was typed
  if (claimed_->modality == Modality::unknown) accept.modality = protocol->modality;
  const std::string vital = protocol->vital ? " (protocole vital, toujours p0)" : "";
  send(*session_, accept, [this, accept, vital](const Answer& answer) {
    if (answer.code != Errc::ok) return refused(accept, answer);
    print_accepted(accept, answer, vital + instructions_text(accept.instructions));
    be_done_with(accept.exam);
  });
}

void RegulatorConsole::act(const Command& command) {
  send_and_report(*session_, command, [this, exam = exam_of(command)](bool done) {
    if (done) be_done_with(exam);
  });
}

void RegulatorConsole::be_done_with(ExamId exam) {
  if (claimed_ && claimed_->exam == exam) claimed_.reset();
}

}  // namespace vigie::cli
