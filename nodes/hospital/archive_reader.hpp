// Read access to this node's archive, so that a message about a closed exam can be compared with
// it.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "actors/core/room/exam_lookup.hpp"

namespace vigie::hospital {

struct FormerPatients {
  std::vector<PatientKey> keys;
  EstablishmentId hospital;
  /// INS, stay numbers and birth dates, of that hospital's exams.
  std::vector<std::string> other_numbers;
};

class ArchiveReader {
 public:
  virtual ~ArchiveReader() = default;
  /// `done` is called once, on any thread. An exam that is erased or unreadable is left out.
  virtual void read_closed(std::vector<ExamId> exams,
                           std::function<void(std::vector<Exam>)> done) = 0;
  /// Likewise, the closed exams of these patients that have a report.
  virtual void find_closed(FormerPatients, std::function<void(room::ClosedExams)> done) {
    done({});
  }
};

}  // namespace vigie::hospital
