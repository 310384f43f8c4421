// QueryKind::search: searches open and closed exams, or looks up one exam in the room and then in
// the archive. actors/core/search/request.hpp describes the argument.
#pragma once

#include "actors/host/base/shell.hpp"
#include "actors/host/clients/background_queries.hpp"

namespace vigie::actors {

class ArchiveQueries : Part {
 public:
  ArchiveQueries(Shell& shell, BackgroundQueries& background)
      : Part(shell), background_(background) {}

  /// Replies later, exactly once.
  void answer(Now now, AskedQuery asked);

 private:
  BackgroundQueries& background_;
};

}  // namespace vigie::actors
