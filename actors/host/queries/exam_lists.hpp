// Answers QueryKind::exams. A long list is formatted on the query thread, because a duty screen
// asks for it every second and the room's thread also dispatches the exams.
#pragma once

#include <memory>

#include "actors/host/base/shell.hpp"
#include "actors/host/queries/background_queries.hpp"

namespace vigie::actors {

class ExamLists : Part {
 public:
  ExamLists(Shell& shell, BackgroundQueries& background) : Part(shell), background_(background) {}

  /// Records the access and replies, now or later.
  /// @return False: it did nothing, because the query must be refused or the query thread cannot
  /// take it. answer_query() does both.
  bool answer(Now now, const AskedQuery& asked);

 private:
  /// A copy that the query thread may read. Cost: a copy for each version.
  std::shared_ptr<const Directory> shared_directory();

  BackgroundQueries& background_;
  std::shared_ptr<const Directory> directory_;
};

}  // namespace vigie::actors
