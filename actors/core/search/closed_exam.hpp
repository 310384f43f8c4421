// Finds one closed exam by what a person types for it, and reads its archive record.
#pragma once

#include <functional>
#include <string>

#include "actors/core/room/state/state.hpp"
#include "actors/core/search/index.hpp"
#include "messages/types/protocol/access.hpp"

namespace vigie::search {

/// What a typed name may stand for, in the order of views::find_named().
struct ExamName {
  std::string typed;         ///< possibly an order number
  ExamId exact;              ///< as an exam number; comes before an order number
  ExamId loose;              ///< as an exam number without its hyphen; comes after
  EstablishmentId hospital;  ///< only this hospital's exams count; 0: all
};
ExamName exam_name(const Directory& directory, const std::string& typed, EstablishmentId hospital);

/// An exam's newest archive record, or its blank.
struct ClosedRecord {
  LogIndex index;
  ExamId exam;
  std::string bytes;
};
/// @errors unknown_exam; others if the archive cannot be read.
using ReadRecord = std::function<Result<ClosedRecord>(ExamId)>;

/// Query thread. Of several exams with one order number, the newest that was not cancelled or
/// refused and is not a child. @errors as `read`; busy: the index is incomplete and may lack it.
Result<ClosedRecord> find_closed(const ExamName& name, Index& index, const ReadRecord& read);

/// The exam of `record`, with the reports that came after it closed and their task.
/// @errors erased; unknown_exam: erased, and of a hospital that is hidden from `viewer`; corrupt.
Result<Exam> closed_exam(const room::State& state, const ClosedRecord& record,
                         const Viewer& viewer);

}  // namespace vigie::search
