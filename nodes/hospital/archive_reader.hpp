// Read access to this node's archive, so that a message about a closed exam can be compared with
// it.
#pragma once

#include <functional>
#include <vector>

#include "messages/types/exam.hpp"

namespace vigie::hospital {

class ArchiveReader {
 public:
  virtual ~ArchiveReader() = default;
  /// `done` is called once, on any thread. An exam that is erased or unreadable is left out.
  virtual void read_closed(std::vector<ExamId> exams,
                           std::function<void(std::vector<Exam>)> done) = 0;
};

}  // namespace vigie::hospital
