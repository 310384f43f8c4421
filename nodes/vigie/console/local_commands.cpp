// The commands that every console has for a centre that works alone.
#include <utility>

#include "messages/types/exam_number.hpp"
#include "nodes/vigie/common/exam_list.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/console/desk.hpp"
#include "nodes/vigie/console/rest.hpp"
#include "nodes/vigie/text/french_terms.hpp"
#include "nodes/vigie/text/local_notices.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {

std::vector<Help> Console::local_help() const {
  if (client_->local().state == LocalState::closed) return {};
  return {{"autonomie", "si le centre fonctionne en autonomie, et depuis quand"},
          {"confirmer", "le centre, coupé des autres, fonctionne en autonomie"},
          {"partagee", "les examens de la salle commune à la coupure, en lecture seule"},
          {"lire-ici N MOTIF", "reprendre dans la salle locale un examen de la salle commune"}};
}

bool Console::handle_local_command(const std::string& word, const std::string& rest) {
  if (word == "autonomie") {
    Worker::at_local(client_->local());
    ask_about_confirmation(true);
  } else if (word == "confirmer" && rest.empty()) {
    confirm_working_alone();
  } else if (word == "partagee") {
    list_shared_room();
  } else if (word == "lire-ici") {
    read_here(rest);
  } else {
    return false;
  }
  return true;
}

void Console::at_local(const LocalStatus& status) {
  Worker::at_local(status);
  confirmation_text_.clear();
  ask_confirmation_at_ = {};
  if (client_->works_alone() && is_typed_ && !service_.is_at_hospital()) count_shared_room();
}

void Console::query_shared_room(QueryKind kind, const std::string& argument,
                                std::function<void(const Json&)> then) const {
  const auto take = [then = std::move(then)](const QueryReply& reply) {
    if (const Json json = json_in(reply); json.is_object()) then(json);
  };
  client_->send_query_to(client::RoomKind::shared, {0, kind, argument, {}}, take);
}

void Console::count_shared_room() {
  query_shared_room(QueryKind::exams, "open", [this](const Json& list) {
    const std::string text = shared_room_summary(list);
    if (!text.empty())
      emit("shared_room", {{"counts", list.value("counts", Json::object())}}, text);
  });
}

/// Who may confirm changes as people connect and leave, and the node sends no notice of that.
void Console::ask_about_confirmation(bool is_asked) {
  const bool is_due = is_asked || client_->now() >= ask_confirmation_at_;
  if (client_->local().state != LocalState::awaiting || !is_due) return;
  ask_confirmation_at_ = client_->now() + 10_s;
  query_quietly(QueryKind::local, "{}", [this, is_asked](const Json& reply) {
    const std::string text = confirmation_text(reply);
    if (text.empty() || (std::exchange(confirmation_text_, text) == text && !is_asked)) return;
    const bool may_confirm = reply.value("may_confirm", false);
    emit("confirmation", reply, bell_for(may_confirm ? Alert::alarm : Alert::notice) + text);
  });
}

void Console::confirm_working_alone() {
  const Query query{0, QueryKind::local, R"({"confirm":true})", {}};
  send_query(query, [this](const QueryReply& reply) {
    if (reply.code == Errc::ok) return emit("confirmed", {}, "autonomie confirmée");
    const std::string why = reply.code == Errc::wrong_state
                                ? "le centre n'attend pas de confirmation"
                                : std::string(errc_info(reply.code).french);
    emit("refused", {{"what", "confirm"}, {"code", errc_name(reply.code)}}, "REFUSÉ, " + why);
    ask_about_confirmation(true);
  });
}

void Console::list_shared_room() {
  const Query query{0, QueryKind::exams, "open", {}};
  client_->send_query_to(client::RoomKind::shared, query, [this](const QueryReply& reply) {
    const Json list = json_in(reply);
    if (!list.is_object()) {
      return emit_usage("partagee : " + std::string(errc_info(reply.code).french));
    }
    send_query({0, QueryKind::local, "{}", {}}, [this, list](const QueryReply& local) {
      emit_shared_age();
      const Json rows = most_urgent_first(list), state = json_in(local);
      for (Json row : rows) {
        row["stored_changes"] = stored_changes(state, row.value("exam", ""));
        emit("exam", row, exam_row_text(row));
      }
      if (rows.empty()) emit("empty", {}, "rien");
      emit_if_truncated(list);
    });
  });
}

void Console::show_with_stored_changes(const Json& exam) {
  if (client_->local().room == 0) return show(exam);
  send_query({0, QueryKind::local, "{}", {}}, [this, exam](const QueryReply& local) {
    Json marked = exam;
    marked["stored_changes"] = stored_changes(json_in(local), field(exam, "exam"));
    show(marked);
  });
}

void Console::emit_shared_age() const {
  if (client_->news().has_leader) return;
  const std::string since = clock_text(client_->news().since);
  emit("old", {{"since", since}}, "salle commune, en lecture seule : ceci date de " + since);
}

void Console::read_here(const std::string& typed) {
  if (!place_.directory) return emit_usage("lire-ici : il manque directory.toml");
  const std::vector<Shift> no_roster;
  Rest rest(typed, place_, no_roster);
  ReadHere command;
  command.exam = rest.exam();
  command.reason = rest.reason();
  if (!rest.wrong().empty()) return emit_usage(rest.wrong() + " (lire-ici N MOTIF)");
  client::Session* session = main_session();
  if (!session) return emit_usage("lire-ici : cette console n'a pas de session ouverte");
  send(*session, command, [this, command](const Answer& answer) {
    if (answer.code != Errc::ok) return refused(command, answer);
    const std::string number = place_.exam(answer.exam), shared = place_.exam(command.exam);
    emit("read_here", {{"exam", number}, {"shared_exam", shared}, {"index", answer.index.value}},
         shared + " est repris dans la salle locale sous le numéro " + number +
             " ; son compte rendu partira comme PRÉLIMINAIRE");
  });
}

}  // namespace vigie::cli
