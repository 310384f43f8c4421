// The reader's console while its centre works alone: the reader also regulates and steers.
#include <utility>

#include "messages/types/exam_number.hpp"
#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/console/reader_console.hpp"
#include "nodes/vigie/console/words.hpp"
#include "nodes/vigie/text/sayings.hpp"
#include "nodes/vigie/text/service_notices.hpp"

namespace vigie::cli {

CommandTable ReaderConsole::local_commands() {
  CommandTable own = {
      {"reguler [COMMANDE]", "une commande du régulateur ; reguler aide : leur liste",
       [this](auto& line) { regulate(line); }},
      {"piloter [COMMANDE]", "une commande du chef de garde ; piloter aide : leur liste",
       [this](auto& line) { steer(line); }}};
  if (!client_->works_alone()) {
    for (TableRow& row : own) row.meaning = {};
  }
  return concatenated({Console::local_commands(), own});
}

void ReaderConsole::at_local(const LocalStatus& status) {
  Console::at_local(status);
  if (!client_->works_alone()) return;
  if (!current_exam_) news_.query_current_exam();
  emit_usage(
      "vous pouvez réguler (reguler aide) et piloter (piloter aide) la salle locale ; le chef de "
      "garde le reverra après le retour");
  // A regulator's own console may be open, and a second session would close it.
  const Person* person =
      place_.directory ? place_.directory->person(place_.client.person) : nullptr;
  if (person && !person->roles.contains(Role::regulator)) open_regulation();
}

/// What the reader held at the cut is known only to the shared room.
void ReaderConsole::ask_for_notices(QueryKind kind, const std::string& argument,
                                    const OnReply<Json>& then) {
  if (kind != QueryKind::readers) return query_quietly(kind, argument, then);
  query_shared_room(kind, argument, then);
}

bool ReaderConsole::open_regulation() {
  if (!regulation_) regulation_ = std::make_unique<RegulatorConsole>(globals_, flags_, place_);
  const auto opened = regulation_->open_within(*this);
  if (!opened) emit_usage("reguler : " + opened.error().what);
  return static_cast<bool>(opened);
}

bool ReaderConsole::check_alone(const TypedLine& line) const {
  if (client_->works_alone()) return true;
  emit_usage(line.word + " : seulement quand le centre fonctionne en autonomie");
  return false;
}

void ReaderConsole::regulate(const TypedLine& line) {
  if (!check_alone(line) || !open_regulation()) return;
  regulation_->type_within(line.rest.empty() ? "liste" : line.rest);
}

void ReaderConsole::steer(const TypedLine& line) {
  if (!check_alone(line)) return;
  if (line.rest.empty()) {
    return query<replies::ExamList>("open", [this](const auto& list) { emit_exams(list); });
  }
  const auto act = [this](auto&, auto& command) { execute(steering_session(), command); };
  CommandTable table = action_commands(Role::duty_head, place_, act);
  std::erase_if(table, [](const TableRow& row) { return row.takes_text; });
  if (!dispatch(table, TypedLine(line.rest))) emit_help(table, "piloter ");
}

client::Session& ReaderConsole::steering_session() {
  if (steering_ && steering_->state() == client::Session::State::lost) {
    client_->forget(*std::exchange(steering_, nullptr));
  }
  if (!steering_) {
    client::SessionWish wished = wish(Role::duty_head, Desk::none);
    wished.is_local_only = true;
    steering_ = &client_->open(wished, {});
  }
  return *steering_;
}

/// The node stores a hospital's messages about a shared exam until the return, and sends no event.
void ReaderConsole::report_stored_changes(BootTime now) {
  const bool holds_shared_exam =
      current_exam_ && !is_local_exam(current_exam_->exam) && client_->works_alone();
  if (!holds_shared_exam || now < ask_stored_at_) return;
  ask_stored_at_ = now + 5_s;
  query_quietly<replies::LocalRoom>(
      "{}", [this, exam = place_.exam(current_exam_->exam)](const auto& reply) {
        for (const std::string& change : stored_changes(reply, exam)) {
          if (change == "signed" || !reported_changes_.insert(exam + ' ' + change).second) continue;
          emit("stored_change", {{"exam", exam}, {"change", change}},
               bell_for(Alert::chime) + exam + " : " + in_french(Group::code, "stored_" + change) +
                   " ; téléphonez à l'hôpital avant de signer");
        }
      });
}

std::string ReaderConsole::preliminary_note(const KnownOrder& order) const {
  if (order.goes_preliminary) {
    return "ce texte PARTIRA COMME PRÉLIMINAIRE, car un autre centre peut lire cet examen : " +
           phone_prompt(order.phone);
  }
  if (order.is_local || !client_->works_alone() || client_->news().has_leader) return {};
  return "examen de la salle commune : ce texte sera gardé ici, et PARTIRA COMME PRÉLIMINAIRE si "
         "l'hôpital est joignable : " +
         phone_prompt(order.phone);
}

void ReaderConsole::print_preliminary(const std::string& number) {
  const std::string& phone = orders_[number].order.phone;
  emit("sent_preliminary", {{"exam", number}, {"callback_phone", phone}},
       bell_for(Alert::chime) + number + " : PARTI COMME PRÉLIMINAIRE, " + phone_prompt(phone) +
           ", puis dire " + number + " A_QUI TEXTE");
}

}  // namespace vigie::cli
