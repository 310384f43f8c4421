#include "messages/workflow/report_review.hpp"

#include <algorithm>
#include <utility>

#include "messages/hl7/reports/read_back.hpp"
#include "messages/hl7/reports/report.hpp"
#include "messages/hl7/reports/report_checks.hpp"
#include "messages/hl7/terms/free_text.hpp"
#include "messages/hl7/terms/side_words.hpp"
#include "messages/hl7/text/spelling.hpp"
#include "messages/support/text.hpp"
#include "messages/workflow/labels.hpp"
#include "messages/workflow/side_check.hpp"

namespace vigie::presentation {
namespace {

/// The end of a question about sides; empty if the findings and the conclusion agree.
support::Bilingual conflicting_passages(std::string_view report) {
  constexpr std::size_t bytes_max = 300;
  const auto conflict = hl7::side_conflict_in(report);
  if (!conflict) return {};
  return support::bilingual(": “{}” in the findings, “{}” in the conclusion",
                            " : « {} » dans les résultats, « {} » dans la conclusion",
                            hl7::shortened(conflict->finding, bytes_max),
                            hl7::shortened(conflict->conclusion, bytes_max));
}

/// A cancelled region that no other reading has taken over.
bool is_left_unread(const ReportFile& file, const replies::OpinionRow& reading) {
  return reading.region && std::ranges::all_of(file.readings, [&](const replies::OpinionRow& one) {
           return one.region != reading.region || is_ended_unread(one.state);
         });
}

/// The API has one text for each code.
void add_question(std::vector<ReviewQuestion>& questions, ReviewQuestion question) {
  const auto same = std::ranges::find(questions, question.code, &ReviewQuestion::code);
  if (same == questions.end()) return questions.push_back(std::move(question));
  same->text.english += '\n' + question.text.english;
  same->text.french += '\n' + question.text.french;
}

/// An answer is quoted whole, because confirming the question counts as having read it.
void ask_about_readings(const ReportFile& file, std::vector<ReviewQuestion>& questions) {
  for (const replies::OpinionRow& reading : file.readings) {
    if (reading.unread_by == Role::reader && reading.critical.empty()) {
      add_question(questions, {"colleague_answer",
                               support::bilingual("{} ANSWERED: “{}”", "RÉPONSE de {} : « {} »",
                                                  reading.reader, reading.text)});
    } else if (reading.unread_by == Role::reader) {
      add_question(questions, {"colleague_answer",
                               support::bilingual("{} found a CRITICAL RESULT ({}): “{}”",
                                                  "{} signale un RÉSULTAT CRITIQUE ({}) : « {} »",
                                                  reading.reader, reading.critical, reading.text)});
    } else if (file.report.empty() && is_left_unread(file, reading)) {
      const std::string_view region = name_of(*reading.region);
      add_question(
          questions,
          {"region_unread",
           support::bilingual(
               "NO COLLEAGUE HAS READ this region, so your report must cover it: {0}",
               "AUCUN CONFRÈRE N'A LU cette région, votre compte rendu doit la couvrir : {1}",
               label(Group::region, region, Language::english),
               label(Group::region, region, Language::french))});
    }
  }
}

}  // namespace

ReportFile report_file(const replies::ExamDetail& exam) {
  ReportFile file{exam.side, exam.sealed};
  file.is_cancel_asked = exam.has(ExamFlag::cancel_asked);
  file.is_scan_in_progress = std::ranges::contains(exam.flags, replies::in_progress_flag);
  file.seen = exam.result_index;
  if (exam.parent.empty() || exam.countersign) file.readings = exam.opinions;
  for (const auto* messages : {&exam.parent_messages, &exam.messages}) {
    for (const replies::MessageRow& message : *messages) {
      if (message.unread && message.to == Role::reader) file.unread.push_back(message);
    }
  }
  for (const replies::ReportRow& report : exam.reports) {
    if (report.kind == ReportKind::addendum) {
      file.report = hl7::with_addendum(report.text, file.report);
      if (!report.critical.empty()) file.critical = report.critical;
    } else if (is_version(report.kind)) {
      file.report = report.kind == ReportKind::withdrawal ? "" : report.text;
      file.critical = report.critical;
    }
  }
  if (!exam.whole_text.empty() && is_final(exam.state)) file.report = exam.whole_text;
  if (exam.countersign) {
    file.is_draft = true;
    file.report = exam.countersign->text;
    file.critical = exam.countersign->critical;
  }
  return file;
}

Result<ReportReview> review_report(const ReportFile& file, std::string_view typed,
                                   bool is_correction, std::vector<std::string> templates) {
  const auto read = hl7::read_back(file.sealed, file.side, typed);
  if (!read) return read.error();
  ReportReview out{read->text, read->unfilled_fields};
  out.token = confirmation_token(file.side, typed);
  const auto ask = [&out](std::string_view code, const auto&... parts) {
    out.questions.push_back({code, support::bilingual(parts...)});
  };
  constexpr std::size_t quoted_bytes = 120;
  ask_about_readings(file, out.questions);
  if (file.is_scan_in_progress) {
    ask("in_progress", "the SCAN IS STILL IN PROGRESS, so series may be missing",
        "l'ACQUISITION EST ENCORE EN COURS : il peut manquer des séries");
  }
  if (file.is_cancel_asked) {
    ask("cancel_asked", "the hospital ASKS TO CANCEL this exam",
        "l'hôpital DEMANDE L'ANNULATION de cet examen");
  }
  const std::string text = hl7::spelled(typed, hl7::Repertoire::unicode);
  const support::Bilingual passages = conflicting_passages(text);
  if (read->names_only_opposite_side) {
    ask(opposite_side,
        "the request is for the {0} SIDE, and the findings or the conclusion name only the "
        "other{2}",
        "l'examen est demandé CÔTÉ {1}, et les résultats ou la conclusion ne citent que l'autre "
        "côté{3}",
        support::upper_case(name_of(file.side)),
        support::upper_case(hl7::side_in_french(file.side)), passages.english, passages.french);
  } else if (!passages.english.empty()) {
    ask("sides_differ", "the conclusion and the findings name DIFFERENT SIDES{0}",
        "la conclusion et les résultats ne citent PAS LE MÊME CÔTÉ{1}", passages.english,
        passages.french);
  }
  if (is_correction) templates.push_back(file.report);
  for (std::string& start : templates) start = hl7::spelled(start, hl7::Repertoire::unicode);
  const std::string finding = hl7::finding_under_normal_conclusion(text, templates);
  if (!finding.empty()) {
    ask("normal_conclusion", "the CONCLUSION IS NORMAL, but the findings say “{}”",
        "la CONCLUSION EST NORMALE, alors que les résultats décrivent « {} »",
        hl7::shortened(finding, quoted_bytes));
  }
  if (read->has_empty_conclusion) {
    ask("empty_conclusion", "the conclusion is empty", "la conclusion est vide");
  }
  if (!out.unfilled_fields.empty()) {
    ask("unfilled_field", "field not filled in: {}", "champ non rempli : {}",
        hl7::shortened(support::join(out.unfilled_fields, ", "), quoted_bytes));
  }
  if (!file.unread.empty()) {
    ask("unread_message", "UNREAD MESSAGE from {}: “{}”", "MESSAGE NON LU de {} : « {} »",
        file.unread.back().from, hl7::shortened(file.unread.back().text, quoted_bytes));
  }
  // A remark such as "D'accord" must not become the report.
  constexpr std::size_t remark_bytes_max = 40;
  const std::size_t expected_bytes =
      std::max(file.report.size() / 2, std::min(file.report.size(), remark_bytes_max));
  if (is_correction && file.is_draft && typed.size() < expected_bytes &&
      support::trim(typed) != support::trim(file.report)) {
    ask("replaces_report", "this shorter text REPLACES the author's, and goes to the hospital",
        "ce texte plus court REMPLACE celui de l'auteur, et part à l'hôpital");
  }
  if (is_correction && !file.critical.empty()) {
    ask(critical_lost, "this correction REMOVES THE CRITICAL MARK ({})",
        "cette rectification RETIRE LA MENTION DE RÉSULTAT CRITIQUE ({})", file.critical);
  }
  return out;
}

}  // namespace vigie::presentation
