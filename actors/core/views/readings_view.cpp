#include "actors/core/views/readings_view.hpp"

#include <algorithm>
#include <string>

#include "actors/core/room/rules/local_rules.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "messages/types/node/basis.hpp"

namespace vigie::views {
namespace {

/// The question and the answer of each child exam that is still in the room.
std::vector<replies::OpinionRow> opinions_of(const View& v, const Exam& parent) {
  std::vector<replies::OpinionRow> opinions;
  for (const ExamId id : parent.children) {
    const Exam* child = v.state.exams().find(id);
    if (!child) continue;
    const auto question = std::ranges::find(
        child->notes, static_cast<std::uint8_t>(EventKind::read_asked), &Note::event);
    const bool has_question = question != child->notes.end();
    const Report* answer = room::answer_of(*child);
    opinions.push_back({.exam = exam_number(v.directory, id),
                        .purpose = child->purpose,
                        .state = child->state,
                        .question = has_question ? question->text : std::string(),
                        .asked_by = v.person(has_question ? question->by : PersonId{}),
                        .reader = v.person(child->reader),
                        .text = answer ? answer->text : std::string(),
                        .at = v.utc(child->signed_at)});
    replies::OpinionRow& row = opinions.back();
    if (child->purpose == Purpose::region) row.region = child->request.region;
    if (!answer) continue;
    row.critical = answer->critical;
    if (child->is_answer_unread) row.unread_by = child->answer_for;
    row.countersigned = room::is_countersignature(parent, *answer);
  }
  return opinions;
}

void add_drafts(const View& v, const Exam& exam, std::vector<replies::ReportRow>& reports) {
  for (const auto& [id, draft] : exam.countersignatures) {
    const auto row = std::ranges::find(reports, id, &replies::ReportRow::report);
    if (row == reports.end()) continue;
    row->drafted_by = v.signer(draft);
    if (draft.text != row->text) row->draft = draft.text;
  }
}

/// The correction of a suspended report starts from its outdated regions too.
std::string text_to_correct(const View& v, const Exam& exam) {
  if (!is_final(exam.state) || !is_report_suspended(exam))
    return room::whole_report(v.state, exam, {}).text;
  Exam copy = exam;
  for (RegionText& region : copy.regions) {
    if (!region.text.settled) region.text.basis.order = current_order(exam);
  }
  return room::whole_report(v.state, copy, {}).text;
}

/// Empty if the hospital has the marked text in a report, or if it has been replaced.
std::string unsent_text_of(const View& v, const Exam& exam, const CriticalMark& mark) {
  std::string found;
  for (const Exam* reading : room::family_of(v.state, exam)) {
    for (const auto* texts : {&reading->reports, &reading->held_texts}) {
      for (const Report& text : *texts) {
        if (text.critical.empty() || room::hash_of(text.text) != mark.text) continue;
        const bool joins_report = reading == &exam || reading->purpose == Purpose::region ||
                                  room::is_countersignature(exam, text);
        const bool is_sent =
            texts == &reading->reports && text.kind != ReportKind::late && !is_outdated(text, exam);
        if (joins_report && is_sent) return {};
        found = text.text;
      }
    }
  }
  return found;
}

}  // namespace

const Exam& original_of(const View& v, const Exam& exam) {
  const Exam* parent = exam.parent && is_open(exam) ? v.state.exams().find(exam.parent) : nullptr;
  return parent ? *parent : exam;
}

void add_readings(const View& v, const Exam& exam, replies::ExamDetail& row) {
  row.opinions = opinions_of(v, original_of(v, exam));
  std::erase_if(row.opinions, [&](const replies::OpinionRow& one) { return one.exam == row.exam; });
  add_drafts(v, exam, row.reports);
  if (const auto draft = room::draft_to_countersign(v.state, exam))
    row.countersign = {draft->index, draft->kind, v.signer(*draft), draft->text, draft->critical};
  for (const RegionText& one : exam.regions) {
    const Report& text = one.text;
    if (text.settled && is_outdated(text, exam)) continue;  // a person has discarded it
    row.regions.push_back(
        {one.region, v.signer(text), text.author, v.utc(text.at), text.text, text.critical});
    row.regions.back().misses_change = is_outdated(text, exam);
  }
  if (!exam.regions.empty()) row.whole_text = text_to_correct(v, exam);
}

std::vector<replies::CriticalMarkRow> mark_rows(const View& v, const Exam& exam) {
  std::vector<replies::CriticalMarkRow> rows;
  rows.reserve(exam.critical_marks.size());
  for (const CriticalMark& mark : exam.critical_marks) {
    rows.push_back({mark.finding, v.person(mark.author),
                    mark.purpose == Purpose::none ? std::nullopt : std::optional(mark.purpose),
                    v.utc(mark.at), room::is_settled(exam, mark), mark.revision == 0,
                    unsent_text_of(v, exam, mark)});
  }
  return rows;
}

}  // namespace vigie::views
