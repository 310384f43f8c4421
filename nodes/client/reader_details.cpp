// What a Reader shows of an exam, and asks before a signature. The board runs the same functions.
#include <utility>

#include "messages/support/text.hpp"
#include "messages/workflow/reading_summary.hpp"
#include "messages/workflow/report_review.hpp"
#include "nodes/client/reader.hpp"
#include "nodes/client/reader_link.hpp"

namespace vigie::client {
namespace {

struct FetchedExam {
  std::string json;
  replies::ExamDetail exam;
};

Result<FetchedExam> fetch_exam(ReaderLink& link, const std::string& number, Millis timeout) {
  auto held = link.lock();
  const auto json = link.query(held, QueryKind::exam, number, timeout);
  if (!json) return json.error();
  auto exam = replies::parse<replies::ExamDetail>(*json);
  if (!exam || exam->withheld) return Error{Errc::unauthorised, "you may not see this exam"};
  link.notices().learn_number(exam->id, exam->exam);
  return FetchedExam{*json, std::move(*exam)};
}

/// Only the current report can be confirmed: the newest version, with those that it completes.
std::string outdated_text_of(const replies::ExamDetail& exam) {
  std::vector<std::string> texts;
  for (const replies::RegionRow& region : exam.regions) {
    if (region.misses_change) texts.push_back(region.text);
  }
  if (exam.outdated_report) texts = {presentation::report_file(exam).report};
  for (const replies::ReportRow& row : exam.reports) {
    if (row.kind == ReportKind::preliminary && row.misses_change && !is_final(exam.state))
      texts = {row.text};
  }
  return support::join_filled(std::move(texts), "\n");
}

Result<Details> fetch_details(ReaderLink& link, ExamId id, Millis timeout) {
  const auto found = fetch_exam(link, std::to_string(id.value), timeout);
  if (!found) return found.error();
  const replies::ExamDetail& exam = found->exam;
  Details details{exam.exam, {}, found->json};
  details.id = exam.id;
  details.revision = exam.revision;
  details.outdated_text = outdated_text_of(exam);
  std::optional<replies::ExamDetail> original;
  if (!exam.parent.empty()) {
    const auto parent = fetch_exam(link, exam.parent, timeout);
    if (!parent && parent.error().code == Errc::unreachable) return parent.error();
    if (parent) {
      details.original_json = parent->json;
      original = parent->exam;
    }
  }
  details.summary = presentation::reading_summary(exam, original ? &*original : nullptr);
  if (const auto& draft = exam.countersign)
    details.draft = Draft{draft->index, draft->kind, draft->author, draft->text, draft->critical};
  return details;
}

ReadBack fetch_read_back(ReaderLink& link, ExamId id, const std::string& text,
                         const ReadBackOptions& options) {
  const auto found = fetch_exam(link, std::to_string(id.value), options.timeout);
  const auto file = found ? presentation::report_file(found->exam) : presentation::ReportFile{};
  const auto review =
      found ? presentation::review_report(file, text, options.replaces, options.templates)
            : found.error();
  if (!review) {
    const std::string why = text_of(review.error(), Language::english);
    return {id, text, {{"not_checked", "the text was NOT CHECKED against the exam: " + why}}};
  }
  ReadBack result{id, review->text, {}, file.seen, review->token};
  for (const auto& [code, question] : review->questions) {
    if (code != presentation::critical_lost || options.critical.empty())
      result.questions.push_back({std::string(code), question.english});
  }
  if (presentation::has_image_change(found->exam)) {
    result.questions.push_back(
        {"images_changed", std::string(presentation::image_change_question(Language::english))});
  }
  return result;
}

}  // namespace

Result<Details> Reader::details(ExamId exam, Millis timeout) const {
  return fetch_details(*link_, exam, timeout);
}

Result<std::vector<Details>> Reader::outdated_reports(Millis timeout) const {
  auto held = link_->lock();
  const auto json = link_->query(held, QueryKind::exams, "mine", timeout);
  held.unlock();
  if (!json) return json.error();
  std::vector<Details> outdated;
  const auto mine = replies::parse<replies::ExamList>(*json);
  if (!mine) return Error{Errc::malformed, "the list of your exams cannot be read"};
  for (const replies::ExamRow& row : mine->exams) {
    if (!row.outdated_report && !row.has(TaskKind::ack_change)) continue;
    auto found = details(row.id, timeout);
    if (!found && found.error().code == Errc::unreachable) return found.error();
    if (found && !found->outdated_text.empty()) outdated.push_back(std::move(*found));
  }
  return outdated;
}

ReadBack Reader::read_back(ExamId exam, const std::string& text,
                           const ReadBackOptions& options) const {
  return fetch_read_back(*link_, exam, text, options);
}

Result<Details> Assignment::details(Millis timeout) const {
  auto details = fetch_details(*link_, request().exam, timeout);
  const auto held = link_->lock();
  if (!details) record_->note_own_step();
  return details;
}

ReadBack Assignment::read_back(const std::string& text, const ReadBackOptions& options) const {
  ReadBack result = fetch_read_back(*link_, request().exam, text, options);
  const auto held = link_->lock();
  record_->note_own_step();
  return result;
}

}  // namespace vigie::client
