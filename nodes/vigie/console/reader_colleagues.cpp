// Colleagues' texts in the reader's console: their answers, the text under review, and its
// countersignature (T59, T60, T62).
#include <fmt/core.h>

#include "messages/workflow/report_view.hpp"
#include "nodes/vigie/common/text_input.hpp"
#include "nodes/vigie/console/reader_console.hpp"
#include "nodes/vigie/text/exam_text.hpp"
#include "nodes/vigie/text/sayings.hpp"

namespace vigie::cli {
namespace {

/// At a terminal a code is normally the text's first word too. Alone, it marks the author's text.
Critical finding_and_text(const std::string& typed, bool is_manual) {
  Critical split = critical_in(typed, false);
  if (split.text.empty() || split.text.starts_with("--")) return split;
  return critical_in(typed, is_manual);
}

}  // namespace

void ReaderConsole::print_opinions(const replies::ExamDetail& exam) {
  const std::string& original = exam.parent.empty() ? exam.exam : exam.parent;
  for (const auto& opinion : exam.opinions) {
    if (opinion.text.empty() || !printed_opinions_.insert(opinion.exam).second) continue;
    emit("opinion", json_with(opinion, "parent", original),
         fmt::format("{} : {}\n  question de {} : {}\n  réponse de {}{} : {}", original,
                     in_french(Group::purpose, name_of(opinion.purpose)), opinion.asked_by,
                     noted(opinion.question), opinion.reader, critical_mark(opinion.critical, ""),
                     opinion.text));
    if (exam.has(TaskKind::unsent_revision) && &opinion == &exam.opinions.back())
      news_.list_tasks();
  }
  note_answers(exam);
  print_countersigned(exam);
}

void ReaderConsole::print_countersigned(const replies::ExamDetail& exam) {
  for (const replies::ReportRow& report : exam.reports) {
    if (report.drafted_by != place_.name || !printed_reports_.insert(report.report).second)
      continue;
    emit("countersigned", json_with(report, "exam", exam.exam),
         fmt::format("{} : {} a {}{}{}", exam.exam, report.author,
                     report.draft.empty() ? "contresigné votre texte tel quel"
                                          : "MODIFIÉ et contresigné votre texte",
                     critical_mark(report.critical, ""),
                     changes_text(presentation::draft_changes(report), Language::french)));
    if (is_interactive()) look_at_text(exam, exam.exam);
  }
}

void ReaderConsole::print_under_review(const replies::ExamDetail& review) {
  if (!review.countersign || !is_interactive()) {
    for (const replies::ReportRow& one : review.under_review) {
      emit("under_review", json_with(one, "exam", review.exam),
           fmt::format("{} : À RELIRE, {} de {}{} :\n{}", review.exam,
                       report_said(name_of(one.held_as.value_or(one.kind))), one.author,
                       critical_mark(one.critical, ""), one.text));
    }
  }
  note_texts(review);
  const auto& draft = orders_[review.exam].countersign = review.countersign;
  if (!draft) return;
  emit(
      "countersign", json_with(*draft, "exam", review.exam),
      fmt::format("{} : À RELIRE, {} de {}{} :\n{}\ncontresigner : vous le signez pour l'hôpital, "
                  "tel quel ou modifié ; signer TEXTE : vous répondez à son auteur, SANS APPROUVER",
                  review.exam, report_said(name_of(draft->kind)), draft->author,
                  critical_mark(draft->critical, ""), draft->text));
}

void ReaderConsole::explain_missing_draft() {
  if (!is_interactive()) exit_code_ = Exit::refused;
  query<replies::ExamDetail>(place_.exam(current_exam_->exam), [this](const auto& exam) {
    print_under_review(exam);
    emit_usage(exam.countersign
                   ? "RIEN N'EST SIGNÉ : lisez ce texte, puis contresigner de nouveau"
                   : exam.exam + " : aucun texte à contresigner ; signer TEXTE rend le vôtre");
  });
}

void ReaderConsole::begin_countersign(const TypedLine& line, Mark mark) {
  if (!check_reading(line)) return;
  const std::string number = place_.exam(current_exam_->exam);
  Watched& watched = orders_[number];
  if (!watched.countersign) return explain_missing_draft();
  const replies::CountersignDraft draft = *watched.countersign;
  const Critical typed =
      mark == Mark::added ? finding_and_text(line.rest, is_interactive()) : Critical{{}, line.rest};
  const bool is_unchanged = typed.text == "--tel-quel";
  if (typed.text.starts_with("--") && !is_unchanged && !typed.text.starts_with("--report"))
    return emit_usage(line.word + " : TEXTE, --tel-quel ou --report FICHIER");
  std::string critical = critical_of(number, typed.text, typed.code);
  if (critical.empty()) critical = draft.critical;
  if (mark == Mark::removed) critical.clear();
  const auto send = [this, hand = *current_exam_, critical, draft](const std::string& text,
                                                                   const auto& callback) {
    // The author's unchanged text is not worth a draft, which would hide their next version.
    const bool is_authors = text == draft.text && critical == draft.critical;
    const auto answered = [callback, is_authors](bool done) { callback(done || is_authors); };
    sign(still(hand), text, critical, answered, draft.index);
  };
  Errand errand{number,
                fmt::format("{}{} de {} à contresigner", report_said(name_of(draft.kind)),
                            critical_mark(critical), watched.parent),
                send, critical, "contresigner"};
  errand.drops_critical = mark == Mark::removed;
  errand.basis = draft.index.value;
  errand.ignores_draft = is_unchanged;
  if (!is_unchanged || is_interactive()) return write(errand, is_unchanged ? "" : typed.text);
  watched.revision = watched.known_revision;
  send_from_pipe(errand, lost_before(errand), draft.text, [](bool) {});
}

std::string ReaderConsole::destination_note(const std::string& number) {
  const Watched& watched = orders_[number];
  if (watched.countersign) {
    return "ce texte n'est qu'une RÉPONSE à l'auteur, et ne change pas son compte rendu (sinon : "
           "non, puis contresigner)";
  }
  if (watched.purpose == Purpose::region)
    return "ce texte part tout de suite, sous votre nom, dans le compte rendu de " + watched.parent;
  if (shown_.awaits_review && place_.exam(shown_.exam()) == number)
    return "ce texte partira comme PRÉLIMINAIRE : la lecture d'un confrère est attendue";
  return {};
}

}  // namespace vigie::cli
