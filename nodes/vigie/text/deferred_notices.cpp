#include "nodes/vigie/text/deferred_notices.hpp"

#include <algorithm>

#include "nodes/vigie/text/french_terms.hpp"
#include "nodes/vigie/text/stored_reports.hpp"

namespace vigie::cli {
namespace {

bool is_done(const Json& exam) {
  const std::string state = exam.value("state", "");
  return state == "VALIDATED" || state == "DELIVERED" || state == "CLOSED";
}

}  // namespace

void DeferredNotices::look_at_readings(const std::string& exam) {
  desk_.ask(QueryKind::exam, exam, [this, exam](const Json& row) {
    const Json all = row.value("children", Json::array());
    for (const Json& child : all) {
      const auto number = child.get<std::string>();
      if (told_.contains(number)) continue;
      const auto tell = [this, exam, all](const Json& read) { tell_reading(exam, all, read); };
      desk_.ask(QueryKind::exam, number, tell);
    }
  });
}

void DeferredNotices::tell_reading(const std::string& exam, const Json& all, const Json& child) {
  const std::string number = child.value("exam", "");
  if (!is_done(child) || !told_.insert(number).second) return;
  const bool is_all = std::all_of(all.begin(), all.end(), [&](const Json& one) {
    return told_.contains(one.get<std::string>());
  });
  if (is_all) awaited_.erase(exam);
  desk_.emit("heard",
             {{"exam", exam}, {"event", "ChildRead"}, {"text", child.value("purpose", "")}},
             in_french(Group::purpose, child.value("purpose", "")) + " sur " + exam + ", de " +
                 child.value("reader", "") + " : voir " + number);
}

void DeferredNotices::look_at_left() {
  desk_.ask(QueryKind::exams, "left", [this](const Json& reply) {
    for (const Json& row : reply.value("exams", Json::array())) {
      const std::string exam = row.value("exam", "");
      desk_.emit("left", row,
                 exam + " était à vous et n'est pas signé de vous : tardif " + exam +
                     " TEXTE rend ce que vous en aviez");
    }
  });
}

void DeferredNotices::look_at_hand() {
  const std::string person = std::to_string(desk_.person.value);
  desk_.ask(QueryKind::readers, person, [this](const Json& reply) {
    for (const Json& row : reply.value("readers", Json::array())) {
      const std::string exam = row.value("exam", "");
      if (row.value("role", "") != "reader" || exam.empty() || held_.contains(exam)) continue;
      desk_.ask(QueryKind::exam, exam, [this](const Json& read) { tell_hand(read); });
    }
  });
}

void DeferredNotices::tell_hand(const Json& exam) {
  const std::string number = exam.value("exam", ""), state = exam.value("state", "");
  const bool is_read = state == "READING" || state == "PRELIMINARY";
  if (!is_read || exam.value("reader", "") != desk_.name) return;
  const Json epoch = exam.value("epoch", Json::object());
  const bool is_new = !held_.contains(number);
  hold(number, {epoch.value("origin", std::uint64_t{0}), epoch.value("index", std::uint64_t{0})});
  if (!is_new || desk_.is_kept(number)) return;
  desk_.emit("left", exam,
             number + " est à vous depuis avant la coupure : tardif " + number +
                 " TEXTE rend ce que vous en avez");
}

Epoch DeferredNotices::held(const std::string& exam) const {
  const auto at = held_.find(exam);
  return at == held_.end() ? Epoch{} : at->second;
}

void DeferredNotices::look() {
  for (const std::string& exam : std::set(awaited_)) look_at_readings(exam);
  desk_.ask(QueryKind::exams, "tasks", [this](const Json& reply) { tell_tasks(reply, false); });
  desk_.ask(QueryKind::exams, "mine", [this](const Json& reply) {
    const Json rows = reply.value("exams", Json::array());
    for (const Json& row : rows) look_at_readings(row.value("exam", ""));
    look_at_beside(rows);
  });
  desk_.ask(QueryKind::roster, "1", [this](const Json& reply) { tell_roster(reply); });
}

/// Also at those beside which a text lay and lies no more.
void DeferredNotices::look_at_beside(const Json& rows) {
  std::set<std::string> all;
  for (const auto& [exam, reports] : beside_) all.insert(exam);
  for (const Json& row : rows) all.insert(row.value("exam", ""));
  for (const std::string& exam : all) {
    desk_.ask(QueryKind::exam, exam, [this](const Json& read) {
      tell_second_reading(read);
      tell_beside(read);
      if (desk_.show_messages) desk_.show_messages(read);
    });
  }
}

void DeferredNotices::look_at_second_reading(const std::string& exam) {
  desk_.ask(QueryKind::exam, exam, [this](const Json& read) { tell_second_reading(read); });
}

void DeferredNotices::tell_second_reading(const Json& exam) {
  const std::string number = exam.value("exam", ""), local = exam.value("local_exam", "");
  const Json flags = exam.value("flags", Json::array());
  const bool is_read_twice = std::find(flags.begin(), flags.end(), "read_twice") != flags.end();
  if (!is_read_twice || !told_.insert(number + " read_twice").second) return;
  desk_.emit(
      "read_twice", {{"exam", number}, {"local_exam", local}},
      bell_for(Alert::chime) + number +
          (local.empty() || local == number ? "" : " (" + local + ')') +
          " EST LU DEUX FOIS à cause d'une coupure : comparez avec le compte rendu de l'autre "
          "lecteur dès qu'il y figure (voir " +
          number + ')');
}

void DeferredNotices::tell_beside(const Json& exam) {
  const std::string number = exam.value("exam", "");
  std::set<std::string>& beside = beside_[number];
  for (const Json& report : exam.value("reports", Json::array())) {
    const std::string id = report.value("report", "");
    const bool waits = report.value("kind", "") == "late" && !report.value("settled", false);
    if (waits && report.value("author", "") == desk_.name && beside.insert(id).second) {
      desk_.emit("beside", {{"exam", number}},
                 number + " : un texte de vous est gardé à côté, " +
                     late_receipt_text(presentation::report_standing(exam, report), false) +
                     " (voir " + number + ')');
    }
    if (waits || beside.erase(id) == 0) continue;
    const bool counts = report.value("version", 0) > 0;
    desk_.emit("beside", {{"exam", number}},
               number + (counts ? " : votre texte est devenu le compte rendu"
                                : " : votre texte reste à côté, il n'est pas le compte rendu"));
  }
  if (beside.empty()) beside_.erase(number);
}

void DeferredNotices::list_tasks() {
  desk_.ask(QueryKind::exams, "tasks", [this](const Json& reply) {
    if (tell_tasks(reply, true) == 0) desk_.emit("empty", {}, "rien à faire");
  });
}

int DeferredNotices::tell_tasks(const Json& reply, bool is_asked) {
  int count = 0;
  for (const Json& row : reply.value("exams", Json::array())) {
    if (row.value("reader", "") != desk_.name) continue;
    const std::string exam = row.value("exam", "");
    for (const Json& task : row.value("tasks", Json::array())) {
      const std::string what = exam + task.value("task", "") + task.value("due_at", "");
      // Of a report that was withdrawn only its author can write the next version.
      const bool is_theirs =
          task.value("owner", "") == "reader" || task.value("task", "") == "new_report";
      if (!is_theirs) continue;
      ++count;
      if (!told_.insert(what).second && !is_asked) continue;
      Json told = task;
      told["exam"] = exam;
      const bool is_new = task.value("task", "") == "new_report";  // `fait` is not for them
      desk_.emit(
          "task", told,
          exam + " : " +
              (is_new ? in_french(Group::task, "new_report") + " : rectifier " + exam + " TEXTE"
                      : task_text(task, exam, row.value("callback_phone", ""), Role::reader)));
    }
  }
  return count;
}

void DeferredNotices::tell_roster(const Json& reply) {
  const Json shifts = reply.value("shifts", Json::array());
  const bool is_on = std::any_of(shifts.begin(), shifts.end(), [&](const Json& shift) {
    return shift.value("reader_id", 0u) == desk_.person.value &&
           shift.value("state", "") != "to come";
  });
  const bool keeps_out = reply.value("binds", false) && !is_on;
  if (keeps_out == is_kept_out_) return;
  is_kept_out_ = keeps_out;
  desk_.emit("roster", {{"on", !keeps_out}},
             keeps_out ? "VOUS N'ÊTES PAS (OU PLUS) AU TABLEAU DE GARDE : rien ne vous est proposé"
                       : "vous êtes au tableau de garde : les examens vous sont proposés");
}

}  // namespace vigie::cli
