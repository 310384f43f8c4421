// What all consoles print about messages on exams, and about studies without an exam.
#include "nodes/vigie/console/desk.hpp"
#include "nodes/vigie/text/french_terms.hpp"
#include "nodes/vigie/text/message_text.hpp"
#include "nodes/vigie/text/study_text.hpp"

namespace vigie::cli {

bool Console::take_message_event(const Event& event, Role role) {
  if (event.kind != EventKind::message_posted) {
    return event.kind == EventKind::message_waiting || event.kind == EventKind::messages_read;
  }
  const Alert alert = presentation::EventAlerts(role, place_.client.person).take(event);
  if (alert == Alert::none) return true;
  query_quietly(QueryKind::exam, place_.exam(event.exam), [this, role, alert](const Json& exam) {
    show_messages(exam, role, bell_for(alert));
  });
  return true;
}

MessageId Console::show_messages(const Json& exam, Role role, const std::string& bell) {
  const std::string number = exam.value("exam", "");
  MessageId newest;
  for (Json message : unread_messages(exam, role)) {
    const std::string id = message.value("message", "0");
    if (!shown_messages_.insert(number + ' ' + id).second) continue;
    newest = MessageId{std::stoull(id)};
    Role sender = Role::none;
    role_of(message.value("role", ""), sender);
    const std::string reply =
        "message " + number + ' ' + std::string(addressee_word(sender)) + " TEXTE";
    message["exam"] = number;
    emit("message", message,
         bell + "MESSAGE sur " + number + ", " + message_line(message, Language::french) + " (lu " +
             number + " ; " + reply + ')');
  }
  return newest;
}

void Console::list_messages(Role role, bool is_asked) {
  if (is_asked) shown_messages_.clear();
  // A node below level 9 refuses this filter, and has no messages.
  query_quietly(QueryKind::exams, "messages", [this, role, is_asked](const Json& reply) {
    bool any = false;
    for (const Json& row : reply.value("exams", Json::array())) {
      const bool is_anothers = role == Role::reader && row.value("reader", "") != place_.name;
      if (is_anothers || presentation::unread_count(row, role) == 0) continue;
      any = true;
      query_quietly(QueryKind::exam, row.value("exam", ""),
                    [this, role](const Json& exam) { show_messages(exam, role); });
    }
    if (is_asked && !any) emit("empty", {}, "aucun message non lu");
  });
}

void Console::list_studies() {
  query(QueryKind::studies, {}, [this](const Json& reply) {
    const Json studies = reply.value("studies", Json::array());
    for (const Json& study : studies) {
      emit("study", study,
           study.value("establishment", "") + " : " + study_line(study, Language::french) + " (" +
               study_commands(study) + ')');
    }
    if (studies.empty()) emit("empty", {}, "aucune étude sans examen");
    if (!reply.value("complete", true)) emit_usage("liste limitée aux 1000 premières études");
  });
}

}  // namespace vigie::cli
