#include "nodes/vigie/query/exam_table.hpp"

#include <algorithm>
#include <sstream>

#include "messages/support/text.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/common/hours.hpp"

namespace vigie::cli {
namespace {

using ExamCells = std::vector<std::vector<std::string>>;

std::vector<std::string> flags_and_tasks(const replies::ExamRow& exam) {
  std::vector<std::string> flags = exam.flags;
  for (const replies::TaskRow& task : exam.tasks)
    flags.push_back('!' + task.extras.name("task", task.task));
  return flags;
}

ExamCells exam_cells(const std::vector<replies::ExamRow>& exams) {
  ExamCells rows = {{"EXAM", "URG", "STATE", "MOD", "SIDE", "HOSPITAL", "ORDER", "SENT TO",
                     "READ AT", "READER", "RECEIVED (" + zone_text(utc_now()) + ')', "READY",
                     "DEADLINE", "FLAGS"}};
  for (const replies::ExamRow& r : exams) {
    rows.push_back({r.exam, r.extras.name("urgency", r.urgency), r.extras.name("state", r.state),
                    r.extras.name("modality", r.modality),
                    r.withheld ? "(hidden)" : r.extras.name("side", r.side), r.establishment,
                    r.placer_order, r.origin_site, r.reading_site, r.reader,
                    r.idle_since ? moment_text(r.received_at) : seconds_text(r.received_at),
                    seconds_text(r.ready_at), seconds_text(r.deadline_at),
                    support::join(flags_and_tasks(r), ",")});
  }
  return rows;
}

std::string aligned_cells(const ExamCells& rows) {
  std::ostringstream out;
  write_table(out, rows);
  return out.str();
}

/// Counts bytes, so a line with accents has room to spare.
bool fits_width(const ExamCells& rows, std::size_t width) {
  return std::ranges::all_of(support::split(aligned_cells(rows), "\n"),
                             [&](const std::string& line) { return line.size() <= width; });
}

void drop_column(ExamCells& rows, std::string_view title) {
  const auto is_it = [&](const std::string& cell) { return cell.starts_with(title); };
  const auto column = std::ranges::find_if(rows.front(), is_it) - rows.front().begin();
  for (auto& row : rows) row.erase(row.begin() + column);
}

std::string flag_lines(const replies::ExamRow& exam, std::size_t width) {
  std::vector<std::string> lines;
  for (const std::string& flag : flags_and_tasks(exam)) {
    if (lines.empty() || lines.back().size() + 1 + flag.size() > width) lines.emplace_back(" ");
    lines.back() += ' ' + flag;
  }
  return lines.empty() ? "" : printable(support::join(lines, "\n")) + '\n';
}

}  // namespace

std::string wide_exam_table(const std::vector<replies::ExamRow>& exams) {
  return aligned_cells(exam_cells(exams));
}

std::string narrow_exam_table(const std::vector<replies::ExamRow>& exams, std::size_t width) {
  ExamCells rows = exam_cells(exams);
  for (auto& row : rows) {
    for (std::string& cell : row) std::ranges::replace(cell, '\n', ' ');
  }
  for (const char* title : {"SENT TO", "READY", "READ AT", "SIDE", "RECEIVED", "FLAGS", "ORDER",
                            "MOD", "READER", "HOSPITAL"}) {
    if (fits_width(rows, width)) break;
    drop_column(rows, title);
  }
  if (rows.front().back() == "FLAGS") return aligned_cells(rows);
  const auto lines = support::split(aligned_cells(rows), "\n");
  std::string text = lines.front() + '\n';
  for (std::size_t i = 0; i < exams.size(); ++i)
    text += lines.at(i + 1) + '\n' + flag_lines(exams[i], width);
  return text;
}

bool needs_no_work(const replies::ExamRow& exam) {
  const bool has_ended = exam.state == ExamState::delivered || exam.state == ExamState::closed ||
                         is_ended_unread(exam.state);
  return has_ended && exam.tasks.empty() && exam.waits.empty();
}

}  // namespace vigie::cli
