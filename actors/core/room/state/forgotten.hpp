// Which records of the archive the federation has decided to erase (level 9).
//
// This is replicated state, not only a log entry, because a node that catches up by snapshot never
// sees the Forget commands. It only grows. Each node erases what it covers from its own files
// (actors/host/storage/erasure.hpp), and accepts a blank record only where it covers one.
#pragma once

#include <algorithm>
#include <vector>

#include "messages/types/base/ids.hpp"

namespace vigie::room {

/// Covers the exam's records with an index up to `through`.
struct ForgottenExam {
  ExamId exam;
  LogIndex through;
  bool operator==(const ForgottenExam&) const = default;
};

/// Covers the records of the hospital's exams with an index up to `through`.
struct ForgottenHospital {
  EstablishmentId hospital;
  LogIndex through;
  bool operator==(const ForgottenHospital&) const = default;
};

struct Forgotten {
  LogIndex through;                          ///< covers every record up to this index
  std::vector<ForgottenExam> exams;          ///< beyond `through`, by ascending exam
  std::vector<ForgottenHospital> hospitals;  ///< beyond `through`
  /// The last entry that widened this state or carried data of an erased exam. A node's erasure is
  /// complete when none of its files holds covered data or an entry up to here. 0: there is none.
  LogIndex changed;
  bool operator==(const Forgotten&) const = default;

  /// The index up to which the exam's records were erased by name; 0: they were not.
  LogIndex listed_through(ExamId exam) const {
    const auto at = std::ranges::lower_bound(exams, exam, {}, &ForgottenExam::exam);
    return at != exams.end() && at->exam == exam ? at->through : LogIndex{};
  }

  /// True if the archive record (index, exam) is to be erased. @param hospital 0: unknown.
  bool covers(LogIndex index, ExamId exam, EstablishmentId hospital) const {
    const auto is_of_hospital = [&](const ForgottenHospital& one) {
      return one.hospital == hospital && index <= one.through;
    };
    return index <= through || index <= listed_through(exam) ||
           std::ranges::any_of(hospitals, is_of_hospital);
  }
};

}  // namespace vigie::room
