#include "actors/core/search/closed_exam.hpp"

#include <algorithm>
#include <vector>

#include "actors/core/room/rules/late_reports.hpp"
#include "actors/core/room/state/blank.hpp"
#include "messages/types/exam_number.hpp"

namespace vigie::search {
namespace {

constexpr std::size_t exams_per_order_max = 16;

bool is_unknown(const Result<ClosedRecord>& found) {
  return !found && found.error().code == Errc::unknown_exam;
}

Result<ClosedRecord> find_by_id(ExamId id, EstablishmentId hospital, const ReadRecord& read) {
  if (!id) return Error{Errc::unknown_exam, {}};
  auto record = read(id);
  const auto trace = record && hospital ? room::trace_of(record->bytes) : std::nullopt;
  if (trace && trace->hospital != hospital) return Error{Errc::unknown_exam, {}};
  return record;
}

/// A local exam that was joined to a shared one has no record of its own.
Result<ClosedRecord> find_by_number(ExamId id, EstablishmentId hospital, Index& index,
                                    const ReadRecord& read) {
  auto found = find_by_id(id, hospital, read);
  if (!is_unknown(found) || !is_local_exam(id)) return found;
  Selection selection;
  selection.clauses.push_back({{exam_term(id)}});
  ExamId joined;
  (void)index.scan(selection, [&](const Row& row) {
    joined = row.exam;
    return false;
  });  // after a failure the index is incomplete
  return find_by_id(joined, hospital, read);
}

Result<ClosedRecord> find_by_order(const ExamName& name, Index& index, const ReadRecord& read) {
  std::vector<ExamId> exams;
  (void)index.find_order(name.typed, [&](ExamId exam, EstablishmentId hospital) {
    if (!name.hospital || hospital == name.hospital) exams.push_back(exam);
    return exams.size() < exams_per_order_max;
  });  // after a failure the index is incomplete
  for (const ExamId id : exams) {
    auto record = read(id);
    Exam exam;
    const bool is_whole = record && room::from_canonical(record->bytes, exam) && exam.id;
    if (is_whole && !exam.parent && !is_ended_unread(exam.state)) return record;
  }
  return find_by_id(exams.empty() ? ExamId{} : exams.front(), {}, read);
}

void add_parked_reports(const room::State& state, Exam& exam) {
  for (const auto& [id, slot] : state.parked().slots()) {
    const Report& report = slot.record.report;
    if (slot.record.exam != exam.id || std::ranges::count(exam.reports, report.id, &Report::id)) {
      continue;
    }
    exam.reports.emplace_back(report).kind = ReportKind::late;
  }
  if (const auto stand_in = room::closed_exam_with_task(state, exam.id)) {
    exam.tasks = stand_in->tasks;
    exam.flags = exam.flags | stand_in->flags;
  }
}

}  // namespace

ExamName exam_name(const Directory& directory, const std::string& typed, EstablishmentId hospital) {
  const auto exact = parse_exam_number(directory, typed),
             loose = typed_exam_number(directory, typed);
  return {typed, exact ? *exact : ExamId{}, loose ? *loose : ExamId{}, hospital};
}

Result<ClosedRecord> find_closed(const ExamName& name, Index& index, const ReadRecord& read) {
  auto found = find_by_number(name.exact, name.hospital, index, read);
  if (is_unknown(found)) found = find_by_order(name, index, read);
  if (is_unknown(found)) found = find_by_number(name.loose, name.hospital, index, read);
  if (!is_unknown(found) || index.progress().is_complete()) return found;
  return Error{Errc::busy,
               "not found, but this centre is still building its search index: give the exam "
               "number instead of the order number, or try again later"};
}

Result<Exam> closed_exam(const room::State& state, const ClosedRecord& record,
                         const Viewer& viewer) {
  const auto trace = room::trace_of(record.bytes);
  if (trace && state.forgotten().covers(record.index, record.exam, trace->hospital)) {
    const bool is_hidden = viewer.of(trace->hospital) == Disclosure::hidden;
    return Error{is_hidden ? Errc::unknown_exam : Errc::erased, {}};
  }
  Exam exam;
  if (room::is_blank(record.bytes) || !room::from_canonical(record.bytes, exam)) {
    return Error{Errc::corrupt, "archive record " + std::to_string(record.index.value)};
  }
  add_parked_reports(state, exam);
  return exam;
}

}  // namespace vigie::search
