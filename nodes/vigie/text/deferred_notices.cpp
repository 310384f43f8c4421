#include "nodes/vigie/text/deferred_notices.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "nodes/vigie/text/sayings.hpp"
#include "nodes/vigie/text/stored_reports.hpp"

namespace vigie::cli {
namespace {

/// These can be for the author of a region or of a countersigned text, who is not the exam's
/// reader.
bool is_coauthors_task(const replies::TaskRow& task) {
  return task.task == TaskKind::unread_answer || task.task == TaskKind::unsent_revision ||
         task.task == TaskKind::unconfirmed_side || task.task == TaskKind::ack_change;
}

}  // namespace

void DeferredNotices::query_readings(const std::string& exam) {
  ask<replies::ExamDetail>(exam, [this, exam](const auto& row) {
    for (const std::string& number : row.children) {
      if (printed_.contains(number)) continue;
      const auto print_one = [this, exam, all = row.children](const auto& read) {
        print_reading_started(exam, all, read);
      };
      ask<replies::ExamDetail>(number, print_one);
    }
  });
}

void DeferredNotices::print_reading_started(const std::string& exam,
                                            const std::vector<std::string>& all,
                                            const replies::ExamDetail& child) {
  const std::string& number = child.exam;
  const bool has_ended = is_final(child.state) || is_ended_unread(child.state);
  if (!has_ended || !printed_.insert(number).second) return;
  const bool is_news = is_final(child.state) && (child.reader != callbacks_.name || awaits(exam));
  const bool is_all =
      std::all_of(all.begin(), all.end(), [&](const auto& one) { return printed_.contains(one); });
  if (is_all) awaited_.erase(exam);
  if (!is_news) return;
  const std::string_view purpose = name_of(child.purpose.value_or(Purpose::none));
  callbacks_.emit("heard",
                  {{"exam", exam}, {"event", name_of(EventKind::child_read)}, {"text", purpose}},
                  fmt::format("{} sur {}, de {} : voir {}", in_french(Group::purpose, purpose),
                              exam, child.reader, number));
}

void DeferredNotices::query_lost_exams() {
  ask<replies::ExamList>("left", [this](const auto& reply) {
    for (const auto& row : reply.exams) {
      const std::string& exam = row.exam;
      callbacks_.emit("left", replies::to_json(row),
                      exam + " était à vous et n'est pas signé de vous : tardif " + exam +
                          " TEXTE rend ce que vous en aviez");
    }
  });
}

void DeferredNotices::query_current_exam() {
  const std::string person = std::to_string(callbacks_.person.value);
  ask<replies::ReaderList>(person, [this](const auto& reply) {
    for (const auto& row : reply.readers) {
      const std::string& exam = row.exam;
      if (row.role != Role::reader || exam.empty() || held_.contains(exam)) continue;
      ask<replies::ExamDetail>(exam, [this](const auto& read) { print_current_exam(read); });
    }
  });
}

void DeferredNotices::print_current_exam(const replies::ExamDetail& exam) {
  const std::string& number = exam.exam;
  if (!is_in_hand(exam.state) || exam.reader != callbacks_.name) return;
  const bool is_new = !held_.contains(number);
  hold(number, exam.epoch);
  if (!is_new || callbacks_.is_kept(number)) return;
  callbacks_.emit("left", replies::to_json(exam),
                  number + " est à vous depuis avant la coupure : tardif " + number +
                      " TEXTE rend ce que vous en avez");
}

Epoch DeferredNotices::held(const std::string& exam) const {
  const auto at = held_.find(exam);
  return at == held_.end() ? Epoch{} : at->second;
}

void DeferredNotices::query_tasks() { ask_for_tasks(false); }

void DeferredNotices::refresh() {
  for (const std::string& exam : std::set(awaited_)) query_readings(exam);
  query_tasks();
  ask<replies::ExamList>("mine", [this](const auto& reply) {
    for (const auto& row : reply.exams) query_readings(row.exam);
    query_late_reports(reply.exams);
  });
  ask<replies::ShiftList>("1", [this](const auto& reply) { print_roster(reply); });
}

/// Also at those beside which a text lay and lies no more.
void DeferredNotices::query_late_reports(const std::vector<replies::ExamRow>& rows) {
  std::set<std::string> all;
  for (const auto& [exam, reports] : beside_) all.insert(exam);
  for (const auto& row : rows) all.insert(row.exam);
  for (const std::string& exam : all) {
    ask<replies::ExamDetail>(exam, [this](const auto& read) {
      print_second_reading(read);
      print_late_reports(read);
      if (callbacks_.show_messages) callbacks_.show_messages(read);
    });
  }
}

void DeferredNotices::query_second_reading(const std::string& exam) {
  ask<replies::ExamDetail>(exam, [this](const auto& read) { print_second_reading(read); });
}

void DeferredNotices::print_second_reading(const replies::ExamDetail& exam) {
  const std::string number = exam.exam, local = exam.local_exam.value_or("");
  if (!exam.has(ExamFlag::read_twice) || !printed_.insert(number + " read_twice").second) return;
  callbacks_.emit("read_twice", {{"exam", number}, {"local_exam", local}},
                  fmt::format("{0}{1}{2} EST LU DEUX FOIS à cause d'une coupure : comparez avec le "
                              "compte rendu de l'autre lecteur dès qu'il y figure (voir {1})",
                              bell_for(Alert::chime), number,
                              local.empty() || local == number ? "" : " (" + local + ')'));
}

void DeferredNotices::print_late_reports(const replies::ExamDetail& exam) {
  const std::string& number = exam.exam;
  std::set<ReportId>& beside = beside_[number];
  for (const auto& report : exam.reports) {
    const ReportId id = report.report;
    const bool waits = report.kind == ReportKind::late && !report.settled && !report.held;
    if (waits && report.author == callbacks_.name && beside.insert(id).second) {
      callbacks_.emit("beside", {{"exam", number}},
                      number + " : un texte de vous est gardé à côté, " +
                          late_receipt_text(presentation::report_standing(exam, report), false) +
                          " (voir " + number + ')');
    }
    if (waits || beside.erase(id) == 0) continue;
    const bool counts = report.version.value > 0;
    callbacks_.emit(
        "beside", {{"exam", number}},
        number + (counts ? " : votre texte est devenu le compte rendu"
                         : " : votre texte reste à côté, il n'est pas le compte rendu"));
  }
  if (beside.empty()) beside_.erase(number);
}

void DeferredNotices::list_tasks() { ask_for_tasks(true); }

void DeferredNotices::ask_for_tasks(bool is_asked) {
  ask<replies::ExamList>("tasks", [this, is_asked](const auto& reply) {
    const auto may_be_shared = [&](const replies::ExamRow& row) {
      return row.reader != callbacks_.name && std::ranges::any_of(row.tasks, is_coauthors_task);
    };
    if (std::ranges::none_of(reply.exams, may_be_shared)) return print_tasks(reply, {}, is_asked);
    ask<replies::ExamList>("mine",
                           [=, this](const auto& mine) { print_tasks(reply, mine, is_asked); });
  });
}

void DeferredNotices::print_tasks(const replies::ExamList& reply, const replies::ExamList& mine,
                                  bool is_asked) {
  int count = 0;
  for (const auto& row : reply.exams) {
    const std::string& exam = row.exam;
    const bool is_coauthor = std::ranges::contains(mine.exams, exam, &replies::ExamRow::exam);
    for (const auto& task : row.tasks) {
      if (row.reader != callbacks_.name && !(is_coauthor && is_coauthors_task(task))) continue;
      const std::string what = fmt::format("{} {} {}", exam, name_of(task.task), task.due_at.value);
      // Only the author of a withdrawn report can write its next version.
      const bool is_new = task.task == TaskKind::new_report;
      if (task.owner != Role::reader && !is_new) continue;
      ++count;
      if (!printed_.insert(what).second && !is_asked) continue;
      callbacks_.emit(
          "task", json_with(task, "exam", exam),
          exam + " : " +
              (is_new ? in_french(Group::task, "new_report") + " : rectifier " + exam + " TEXTE"
                      : task_text(task, exam, {}, Role::reader)));
    }
  }
  if (is_asked && count == 0) callbacks_.emit("empty", {}, "rien à faire");
}

void DeferredNotices::print_roster(const replies::ShiftList& reply) {
  const bool is_on = std::ranges::any_of(reply.shifts, [&](const replies::ShiftRow& shift) {
    return shift.reader_id == callbacks_.person && shift.state != replies::Attendance::to_come;
  });
  const bool keeps_out = reply.binds && !is_on;
  if (keeps_out == is_off_roster_) return;
  is_off_roster_ = keeps_out;
  callbacks_.emit("roster", {{"on", !keeps_out}},
                  keeps_out
                      ? "VOUS N'ÊTES PAS (OU PLUS) AU TABLEAU DE GARDE : rien ne vous est proposé"
                      : "vous êtes au tableau de garde : les examens vous sont proposés");
}

}  // namespace vigie::cli
