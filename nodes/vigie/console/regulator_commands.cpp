// The commands of the regulator's console.
#include <algorithm>
#include <tuple>
#include <utility>

#include "messages/hl7/orders/match.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/workflow/protocols.hpp"
#include "nodes/vigie/common/exam_list.hpp"
#include "nodes/vigie/console/regulator_console.hpp"
#include "nodes/vigie/console/words.hpp"
#include "nodes/vigie/text/exam_text.hpp"
#include "nodes/vigie/text/french_terms.hpp"
#include "nodes/vigie/text/message_text.hpp"
#include "nodes/vigie/text/offer.hpp"
#include "nodes/vigie/text/protocol_choice.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {

std::vector<Help> RegulatorConsole::help() const {
  std::vector<Help> all = {{"liste", "les demandes qui attendent"},
                           {"annonces", "ce que des hôpitaux font sans l'avoir demandé"},
                           {"+ [N]", "une annonce est pour la garde : la première, ou celle-là"},
                           {"taches", "ce que régulateur et assistant doivent faire"},
                           {"messages", "les messages non lus qui vous sont adressés"},
                           {"etudes", "les images du PACS qui ne sont rattachées à aucun examen"},
                           {"prendre N",
                            "la demande est à vous ; l'autre du binôme tape aussi prendre N "
                            "pour la continuer"}};
  if (role_ == Role::regulator) {
    all.push_back(
        {"accepter PROTOCOLE [p0..p3] [consignes : TEXTE]", "la demande prise, avec ce protocole"});
    all.push_back({"refuser MOTIF", "la demande prise, après avoir rappelé l'hôpital"});
  }
  all.push_back({"question TEXTE", "à l'hôpital, sur la demande prise"});
  all.push_back({"renoncer", "la demande prise retourne à la file"});
  all.push_back({"protocoles", "le catalogue"});
  for (Help& word : words_of(role_)) all.push_back(std::move(word));
  return all;
}

void RegulatorConsole::typed(const std::string& line) {
  const bool is_early = !has_view_ && client_->now() < early_until_;
  if (is_early && !is_interactive()) return early_.push_back(line);
  const auto blank = line.find(' ');
  const std::string verb = line.substr(0, blank);
  const std::string rest = blank == std::string::npos ? std::string() : line.substr(blank + 1);
  const bool judges = verb == "accepter" || verb == "refuser";
  if (verb == "liste") {
    list();
  } else if (verb == "annonces") {
    list_announced();
  } else if (verb == "+") {
    take_announced(rest);
  } else if (verb == "taches") {
    list_tasks();
  } else if (verb == "messages") {
    list_messages(role_, true);
  } else if (verb == "etudes") {
    list_studies();
  } else if (verb == "protocoles") {
    for (const Protocol& p : place_.directory->protocols)
      emit("protocol", {{"code", p.code}}, p.code + " : " + p.name);
  } else if (verb == "prendre") {
    claim(rest);
  } else if ((verb == "relier" || verb == "meme-patient") && is_interactive()) {
    show_link(line);
  } else if (auto told = command_in(line, role_, place_)) {
    const auto* link = *told ? std::get_if<LinkOrder>(&**told) : nullptr;
    link ? join(LinkOrder(*link)) : execute(*session_, std::move(*told));
  } else if (judges && role_ != Role::regulator) {
    emit_usage(verb + " : c'est au régulateur");
  } else if (!judges && verb != "question" && verb != "renoncer" && verb != "rendre") {
    emit_commands(line);
  } else if (!claimed_) {
    emit("nothing", {}, verb + " : aucune demande prise ; prendre N d'abord");
  } else if (verb == "rendre" && !rest.empty() && is_interactive()) {
    emit_usage(
        "rendre : rien n'est fait. La demande à la file ? renoncer. À l'hôpital ? question, "
        "refuser");
  } else if (verb == "renoncer" || verb == "rendre") {
    act(ReleaseClaim{claimed_->exam});
  } else if (rest.empty()) {
    emit_usage(verb + " : il manque " + (verb == "accepter" ? "le protocole" : "le motif"));
  } else if (verb == "accepter") {
    accept_typed(rest);
  } else if (verb == "refuser") {
    act(Refuse{claimed_->exam, rest, true});
  } else {
    act(AskInfo{claimed_->exam, rest});
  }
}

void RegulatorConsole::show_link(const std::string& line) {
  const auto typed = command_in(line, role_, place_);
  if (!typed) return emit_commands(line);
  if (!*typed) return execute(*session_, *typed);
  const LinkOrder link = std::get<LinkOrder>(**typed);
  query(QueryKind::exam, place_.exam(link.exam), [this, line, link](const Json& exam) {
    const std::string first = exam_line(exam);
    if (link.same) return show_other(line, link, first, place_.exam(link.same));
    query(QueryKind::exams, link.key.number, [this, line, link, first](const Json& reply) {
      const Json own = wanted_of(reply, hospitals_of(link.key.legal_entity));
      if (own.is_null()) {
        return offer_link(line, link, first, link.key.number + ", dont aucun examen n'est ouvert");
      }
      // As its hospital has it: which of its systems numbered it nobody has to know.
      LinkOrder meant = link;
      meant.key.authority = own.value("order_authority", link.key.authority);
      meant.key.number = own.value("placer_order", link.key.number);
      show_other(line, meant, first, own.value("exam", ""));
    });
  });
}

void RegulatorConsole::show_other(const std::string& line, const LinkOrder& link,
                                  const std::string& first, const std::string& other) {
  query(QueryKind::exam, other, [this, line, link, first](const Json& exam) {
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
    return item.code == hl7::identity_note && item.text.starts_with(hl7::cancel_note);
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
  query(QueryKind::exams, "tasks", [this](const Json& reply) {
    bool any = false;
    emit_if_truncated(reply);
    for (Json row : most_urgent_first(reply)) {
      name_phone(row, place_);
      for (const Json& task : tasks_of(row)) {
        const std::string owner = task.value("owner", "");
        if (owner != "assistant" && owner != "regulator") continue;
        any = true;
        Json told = task;
        told["exam"] = row.value("exam", "");
        const std::string exam = row.value("exam", "");
        const std::string phone = row.value("callback_phone", "");
        emit("task", told, exam + " : " + task_text(task, exam, phone, role_));
      }
    }
    if (!any) emit("empty", {}, "rien à faire");
  });
}

std::vector<std::shared_ptr<const ExamCard>> RegulatorConsole::cards_waiting() const {
  std::vector<std::shared_ptr<const ExamCard>> all;
  for (const auto& [exam, card] : waiting_) all.push_back(card);
  std::stable_sort(all.begin(), all.end(), [](const auto& a, const auto& b) {
    return std::tuple(a->urgency, a->received_at) < std::tuple(b->urgency, b->received_at);
  });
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
  if (all.empty()) {
    return emit("nothing", {}, is_any ? "aucune demande en attente" : "aucune demande " + number);
  }
  if (all.size() > 1) return emit_usage(several_text(all));
  const auto& card = all.front();
  send(*session_, Claim{card->exam}, [this, card](const Answer& answer) {
    if (answer.code != Errc::ok) return refused(Claim{card->exam}, answer);
    const auto changed = card_of(card->exam);  // since it was typed
    claimed_ = changed ? *changed : *card;
    Json row = request_json(place_, *claimed_);
    row["protocols"] = presentation::protocols_json(*place_.directory, *claimed_);
    const Json& suggested = row["protocols"]["suggested"];
    const std::string advice =
        suggested.empty() ? "" : " ; protocole suggéré : " + suggested.front().get<std::string>();
    emit("claimed", row, "prise : " + place_.exam(card->exam) + advice);
    query_quietly(QueryKind::exam, place_.exam(card->exam),
                  [this](const Json& exam) { tell_questions(exam); });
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

std::string RegulatorConsole::several_text(
    const std::vector<std::shared_ptr<const ExamCard>>& all) const {
  std::string text = "plusieurs demandes, prendre laquelle ?";
  for (const auto& card : all) text += "\n  " + text_of(*card);
  return text;
}

void RegulatorConsole::accept_typed(std::string code) {
  Accept accept;
  accept.exam = claimed_->exam;
  accept.relevance = "pertinent";
  accept.instructions = take_instructions(code);
  accept.urgency = claimed_->urgency;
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
  const std::string doubt = doubt_about(*protocol, *claimed_);
  if (is_interactive() && !doubt.empty() && std::exchange(shown_, doubt) != doubt) {
    return emit_usage(doubt + ". La même ligne encore : c'est voulu");
  }
  accept.protocol = protocol->code;
  if (protocol->vital) accept.urgency = Urgency::p0;  // whatever was typed
  if (claimed_->modality == Modality::unknown) accept.modality = protocol->modality;
  give(claimed_->exam, accept);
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
