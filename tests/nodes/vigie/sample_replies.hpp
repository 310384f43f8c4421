// Replies for the tests of the consoles' texts.
#pragma once

#include <cstdint>
#include <string>
#include <utility>

#include "messages/replies/exam.hpp"

namespace vigie::cli {

inline replies::ExamDetail sample_exam(std::string number, ExamState state,
                                       std::string reader = {}) {
  replies::ExamDetail exam;
  exam.exam = std::move(number);
  exam.state = state;
  exam.reader = std::move(reader);
  return exam;
}

inline replies::ReportRow sample_report(ReportKind kind, std::uint16_t version = 0,
                                        ReportId id = {9}) {
  replies::ReportRow report;
  report.report = id;
  report.kind = kind;
  report.version = {version};
  report.author = "anne";
  return report;
}

inline replies::TaskRow sample_task(TaskKind kind) { return {kind, owner_of(kind), {}}; }

}  // namespace vigie::cli
