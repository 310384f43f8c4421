// The commands that every console has: help, lookups, messages and studies, and those for a centre
// that works alone.
#include <fmt/core.h>

#include <algorithm>
#include <utility>

#include "actors/core/room/visibility.hpp"
#include "messages/replies/directory.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/workflow/key_expiry.hpp"
#include "nodes/vigie/common/exam_list.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/common/look.hpp"
#include "nodes/vigie/console/desk.hpp"
#include "nodes/vigie/console/rest.hpp"
#include "nodes/vigie/console/words.hpp"
#include "nodes/vigie/text/exam_text.hpp"
#include "nodes/vigie/text/message_text.hpp"
#include "nodes/vigie/text/sayings.hpp"
#include "nodes/vigie/text/service_notices.hpp"
#include "nodes/vigie/text/study_text.hpp"

namespace vigie::cli {

CommandTable Console::common_commands() {
  return {{"aide", "", [this](auto&) { explain_commands(); }},
          {"help", "", [this](auto&) { explain_commands(); }},
          {"voir N",
           "tout ce qui est su d'un examen, ses comptes rendus ; voir N --reason MOTIF "
           "pour un examen qui n'est pas le vôtre",
           [this](auto& line) { look_up(QueryKind::exam, line); }},
          {"pourquoi N", "qui le lit et pourquoi, ou ce qu'il attend",
           [this](auto& line) { look_up(QueryKind::why, line); }},
          {"quitter", "fermer la console ; deux fois, si un examen est en cours",
           [this](auto&) { leave(); }}};
}

CommandTable Console::local_commands() {
  CommandTable table = {
      {"autonomie", "si le centre fonctionne en autonomie, et depuis quand",
       [this](auto&) {
         Worker::at_local(client_->local());
         ask_about_confirmation(true);
       }},
      {"confirmer", "le centre, coupé des autres, fonctionne en autonomie",
       [this] { steer_local_room(true); }},
      {"rejoindre", "fermer la salle locale sans attendre que la liaison soit stable",
       [this] { steer_local_room(false); }},
      {"partagee", "les examens de la salle commune à la coupure, en lecture seule",
       [this](auto&) { list_shared_room(); }},
      {"lire-ici N MOTIF", "reprendre dans la salle locale un examen de la salle commune",
       [this](auto& line) { read_here(line.rest); }}};
  if (is_hosted() || (client_->local().state == LocalState::closed && client_->news().has_leader)) {
    for (TableRow& row : table) row.meaning = {};
  }
  return table;
}

CommandTable Console::plain_actions(Role role) {
  return action_commands(role, place_, [this](auto&, auto& typed) { execute(*session_, typed); });
}

CommandTable Console::all_commands() {
  return listed(concatenated({commands(), local_commands(), common_commands()}));
}

void Console::execute_line(const TypedLine& line) {
  if (line.word != "quitter") is_leaving_ = false;
  if (line.word.empty() || dispatch(common_commands(), line) || dispatch(local_commands(), line))
    return;
  const bool takes_no_arguments =
      std::ranges::contains(listed(commands()), line.word, &TableRow::usage);
  if (is_interactive() && takes_no_arguments && !line.rest.empty()) {
    return emit_usage(line.word + " : cette commande se tape seule, rien n'est fait");
  }
  run_command(line);
}

bool Console::run_command(const TypedLine& line) {
  const bool is_known = dispatch(commands(), line);
  if (!is_known) emit_commands(line.word);
  return is_known;
}

void Console::emit_commands(const std::string& unknown) {
  std::vector<std::string> names;
  for (const TableRow& row : all_commands()) names.push_back(row.name());
  emit_usage(fmt::format("{}commandes : {} (aide : leur description)",
                         unknown.empty() ? "" : "commande inconnue : " + unknown + ". ",
                         support::join(names, " ")));
}

void Console::emit_help(const CommandTable& table, const std::string& prefix) const {
  for (const TableRow& row : listed(table)) {
    emit("help", {{"word", prefix + row.usage}},
         fmt::format("{}{} : {}", prefix, row.usage, row.meaning));
  }
}

void Console::explain_commands() {
  CommandTable own = commands();
  if (std::ranges::any_of(own, &TableRow::takes_text)) {
    own.push_back({"TEXTE d'un compte rendu",
                   "autant de lignes qu'il faut, une ligne « . » seule le termine ; --report "
                   "FICHIER : celui d'un fichier"});
  }
  emit_help(concatenated({own, local_commands(), common_commands()}));
}

void Console::leave() {
  const bool is_busy = !unsent_.texts().empty() || is_waiting_to_type();
  if (!is_interactive() && is_busy) return void(leaves_when_safe_ = true);
  std::string left = is_interactive() ? unsent_.quit_warning() : std::string();
  if (left.empty()) left = left_behind();
  if (left.empty() || is_leaving_) {
    quit_ = true;
    return;
  }
  is_leaving_ = true;
  emit_usage(left + " (quitter encore : vous partez quand même)");
}

void Console::look_up(QueryKind kind, const TypedLine& line) {
  const std::string& typed = line.rest;
  if (typed.empty()) return emit_usage(line.word + " N : de quel examen ?");
  static constexpr std::string_view flag = " --reason";
  const std::size_t at = typed.find(flag);
  Query query{0, kind, typed.substr(0, at), {}};
  if (at != std::string::npos) {
    query.reason = typed.substr(std::min(at + flag.size() + 1, typed.size()));
    if (!room::states_reason(query.reason) || query.reason.size() > limits::query_reason_bytes) {
      return emit_usage("--reason MOTIF : un motif en toutes lettres, de " +
                        std::to_string(limits::query_reason_bytes) +
                        " octets au plus, sans nom de patient");
    }
  }
  query_open_or_closed(query, [this, query](const Json& reply) {
    if (query.kind == QueryKind::exam)
      return show_with_stored_changes(replies::read<replies::ExamDetail>(reply));
    const auto why = replies::read<replies::Explanation>(reply);
    Query of_exam = query;
    of_exam.kind = QueryKind::exam;
    of_exam.argument = why.exam;
    query_open_or_closed(std::move(of_exam), [this, reply, why](const Json& exam) {
      emit("seen", reply, why_text(why, replies::read<replies::ExamDetail>(exam)));
    });
  });
}

void Console::query_open_or_closed(Query query, OnReply<Json> then) {
  const bool is_why = query.kind == QueryKind::why;
  const auto print_one = [this, is_why, exam = query.argument, then](const QueryReply& reply) {
    const Json json = json_in(reply);
    if (json.is_object()) return emit_staleness(), then(json);
    const std::string how =
        (is_why ? " ; pourquoi " : " ; voir ") + exam + " --reason MOTIF (il est enregistré)";
    emit_usage(exam + " : " + std::string(errc_info(reply.code).french) +
               (reply.code == Errc::reason_required ? how : ""));
  };
  send_query(query, [this, query, is_why, print_one](const QueryReply& reply) {
    if (reply.code != Errc::unknown_exam) return print_one(reply);
    Query closed = query;
    closed.kind = QueryKind::search;
    closed.argument = Json{{is_why ? "why" : "exam", query.argument}}.dump(
        -1, ' ', false, Json::error_handler_t::replace);
    send_query(std::move(closed), print_one);
  });
}

void Console::show(const replies::ExamDetail& exam) {
  if (client_->works_alone() && !is_local_exam(exam.id)) emit_shared_age();
  const std::string exam_details = told_of(exam.id);
  emit("seen", replies::to_json(exam),
       exam_text(exam, Language::french) + (exam_details.empty() ? "" : '\n' + exam_details));
  note_printed(exam);
  note_result(exam);
  note_answers(exam);
  for (const replies::TaskRow& task : exam.tasks) {
    if (task.newest_item) printed_items_[{exam.id, task.task}] = task.newest_item;
  }
  if (exam.has(TaskKind::identity)) printed_revisions_[exam.id] = exam.revision;
  printed_changes_.erase(exam.id);
  if (exam.outdated_report || exam.has(TaskKind::ack_change) || exam.has(TaskKind::review_change) ||
      std::ranges::any_of(exam.regions, &replies::RegionRow::misses_change))
    printed_changes_[exam.id] = exam.revision;
  if (!exam.messages.empty()) printed_messages_[exam.exam] = exam.messages.back().message;
  on_shown(exam);
}

bool Console::take_message_event(const Event& event, Role role) {
  if (event.kind != EventKind::message_posted) {
    return event.kind == EventKind::message_waiting || event.kind == EventKind::messages_read;
  }
  const Alert alert = presentation::EventAlerts(role, place_.client.person).take(event);
  if (alert == Alert::none) return true;
  fetch_exam(event.exam,
             [this, role, alert](const auto& exam) { show_messages(exam, role, bell_for(alert)); });
  return true;
}

void Console::show_messages(const replies::ExamDetail& exam, Role role, const std::string& bell) {
  for (const replies::MessageRow& message : exam.messages) {
    if (!message.unread || message.to != addressee_of(role)) continue;
    if (!shown_messages_.emplace(exam.exam, message.message).second) continue;
    printed_messages_[exam.exam] = message.message;
    emit("message", json_with(message, "exam", exam.exam),
         fmt::format("{0}MESSAGE sur {1}, {2} (lu {1} ; message {1} {3} TEXTE)", bell, exam.exam,
                     message_line(message, Language::french), addressee_word(message.role)));
  }
}

void Console::list_messages(Role role, bool is_asked) {
  if (is_asked) shown_messages_.clear();
  query_quietly<replies::ExamList>("messages", [this, role, is_asked](const auto& reply) {
    bool any = false;
    for (const auto& row : reply.exams) {
      const bool is_anothers = role == Role::reader && row.reader != place_.name;
      if (is_anothers || presentation::unread_count(row, role) == 0) continue;
      any = true;
      query_quietly<replies::ExamDetail>(
          row.exam, [this, role](const auto& exam) { show_messages(exam, role); });
    }
    if (is_asked && !any) emit("empty", {}, "aucun message non lu");
  });
}

void Console::list_studies() {
  query<replies::StudyList>({}, [this](const auto& reply) {
    for (const auto& study : reply.studies) {
      emit("study", replies::to_json(study),
           study.establishment + " : " + study_line(study, Language::french) + " (" +
               study_commands(study) + ')');
    }
    if (reply.studies.empty()) emit("empty", {}, "aucune étude sans examen");
    if (!reply.complete) emit_usage("liste limitée aux 1000 premières études");
  });
}

void Console::at_local(const LocalStatus& status) {
  Worker::at_local(status);
  confirmation_text_.clear();
  ask_confirmation_at_ = {};
  if (client_->works_alone() && is_typed_ && !service_.is_at_hospital()) count_shared_room();
}

void Console::query_shared_room(QueryKind kind, const std::string& argument,
                                OnReply<Json> then) const {
  const auto take = [then = std::move(then)](const QueryReply& reply) {
    if (const Json json = json_in(reply); json.is_object()) then(json);
  };
  client_->send_query_to(client::RoomKind::shared, {0, kind, argument, {}}, take);
}

void Console::count_shared_room() {
  query_shared_room<replies::ExamList>("open", [this](const auto& list) {
    const std::string text = shared_room_summary(list);
    if (!text.empty()) emit("shared_room", {{"counts", replies::to_json(list).at("counts")}}, text);
  });
}

/// Who may confirm changes as people connect and leave, and the node sends no notice of that.
void Console::ask_about_confirmation(bool is_asked) {
  const bool is_due =
      client_->local().state == LocalState::awaiting && client_->now() >= ask_confirmation_at_;
  if (!is_asked && !is_due) return;
  ask_confirmation_at_ = client_->now() + 10_s;
  query_quietly<replies::LocalRoom>("{}", [this, is_asked](const auto& reply) {
    const std::string text = confirmation_text(reply);
    if (text.empty() || (std::exchange(confirmation_text_, text) == text && !is_asked)) return;
    const bool is_alarming =
        reply.may_confirm.value_or(false) && reply.state == LocalState::awaiting;
    emit("confirmation", replies::to_json(reply),
         bell_for(is_alarming ? Alert::alarm : Alert::notice) + text);
  });
}

void Console::steer_local_room(bool opens) {
  const char* const what = opens ? "confirm" : "return";
  const Query query{0, QueryKind::local, Json{{what, true}}.dump(), {}};
  send_query(query, [this, opens, what](const QueryReply& reply) {
    if (reply.code == Errc::ok && opens) return emit("confirmed", {}, "autonomie confirmée");
    if (reply.code == Errc::ok)
      return emit("return_asked", {}, "la salle locale ferme dès qu'elle est vide");
    std::string why(errc_info(reply.code).french);
    if (reply.code == Errc::wrong_state) {
      why = opens ? "le centre n'est pas coupé, ou ne peut pas fonctionner en autonomie"
                  : "le centre est encore coupé, ou n'a pas de salle locale";
    }
    emit("refused", {{"what", what}, {"code", errc_name(reply.code)}}, "REFUSÉ, " + why);
    ask_about_confirmation(true);
  });
}

void Console::emit_exams(const replies::ExamList& list) const {
  for (const auto& row : most_urgent_first(list)) {
    emit("exam", replies::to_json(row), exam_row_text(row));
  }
  if (list.exams.empty()) emit("empty", {}, "rien");
  emit_if_truncated(list);
}

void Console::query_stored_changes(const OnReply<replies::LocalRoom>& then) {
  send_query({0, QueryKind::local, "{}", {}}, [this, then](const QueryReply& reply) {
    const Json json = json_in(reply);
    then(replies::read<replies::LocalRoom>(json));
    if (json.is_object() || client_->local().room == 0) return;
    emit_usage(
        "ATTENTION, les modifications reçues depuis la coupure (côté, annulation) n'ont pas pu "
        "être lues : réessayez ou téléphonez à l'hôpital");
  });
}

void Console::list_shared_room() {
  const Query query{0, QueryKind::exams, "open", {}};
  client_->send_query_to(client::RoomKind::shared, query, [this](const QueryReply& reply) {
    const Json list = json_in(reply);
    if (!list.is_object()) {
      return emit_usage("partagee : " + std::string(errc_info(reply.code).french));
    }
    query_stored_changes([this, list](const auto& room) {
      auto marked = replies::read<replies::ExamList>(list);
      for (replies::ExamRow& row : marked.exams)
        row.stored_changes = stored_changes(room, row.exam);
      emit_shared_age();
      emit_exams(marked);
    });
  });
}

void Console::show_with_stored_changes(const replies::ExamDetail& exam) {
  if (client_->local().room == 0) return show(exam);
  query_stored_changes([this, exam](const auto& room) {
    replies::ExamDetail marked = exam;
    marked.stored_changes = stored_changes(room, exam.exam);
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
  if (!session_) return emit_usage("lire-ici : cette console n'a pas de session ouverte");
  send(*session_, command, [this, command](const Answer& answer) {
    if (answer.code != Errc::ok) return refused(command, answer);
    const std::string number = place_.exam(answer.exam), shared = place_.exam(command.exam);
    emit("read_here", {{"exam", number}, {"shared_exam", shared}, {"index", answer.index.value}},
         shared + " est repris dans la salle locale sous le numéro " + number +
             " ; son compte rendu partira comme PRÉLIMINAIRE");
  });
}

void Console::warn_of_key_expiry() {
  if (!client_->is_connected() || client_->now() < ask_key_at_) return;
  const auto warn = [this](UtcTime until) {
    const std::string text = presentation::key_expiry_warning(until, utc_now(), Language::french);
    if (std::exchange(key_warning_, text) == text || text.empty()) return;
    emit("key_expiring", {{"until_ms", until.value}}, text + " Échéance : " + moment_text(until));
  };
  const bool is_first = !std::exchange(ask_key_at_, client_->now() + 1_min);
  if (is_first) warn(client_->welcome().key_until);
  // The key's date may have changed since the welcome.
  client_->query(QueryKind::directory, "key=own", [this, warn](const QueryReply& reply) {
    const auto key = replies::read<replies::DirectoryPart>(json_in(reply));
    warn({key.until_ms.value_or(client_->welcome().key_until.value)});
    if (!key.expiries) return;
    const auto printed = std::exchange(right_warnings_, {});
    for (const replies::Expiry& row : *key.expiries) {
      const std::string text = presentation::own_expiry_warning(row, utc_now(), Language::french) +
                               " Échéance : " + moment_text(row.until);
      right_warnings_.push_back(text);
      if (std::ranges::contains(printed, text)) continue;
      emit("right_expiring", {{"kind", name_of(row.kind)}, {"until_ms", row.until.value}}, text);
    }
  });
}

}  // namespace vigie::cli
