// QueryKind::search: searches open and closed exams, or looks up one exam in the room and then in
// the archive. actors/core/search/request.hpp describes the argument.
//
// QueryKind::exam and why do not read the archive: programs rely on unknown_exam to learn that an
// exam has left the room.
#pragma once

#include <memory>

#include "actors/host/base/shell.hpp"
#include "actors/host/queries/background_queries.hpp"

namespace vigie {
struct Viewer;
}
namespace vigie::search {
class SearchRun;
}

namespace vigie::actors {

class ArchiveQueries : Part {
 public:
  ArchiveQueries(Shell& shell, BackgroundQueries& background)
      : Part(shell), background_(background) {}

  /// Replies exactly once, usually later, and records the access.
  void answer(Now now, AskedQuery asked);

 private:
  struct Lookup;

  /// @errors unknown_key, unauthorised: the query has been refused.
  Result<Viewer> admit(Now now, const AskedQuery& asked);
  void refuse(const AskedQuery& asked, const Viewer& viewer, const Error& error);

  void search_on(AskedQuery asked, const std::shared_ptr<search::SearchRun>& run);
  void reply_to_search(Now now, const AskedQuery& asked, const search::SearchRun& run);

  void look_up(Now now, AskedQuery asked, const Viewer& viewer, Lookup lookup);
  void reply_to_lookup(Now now, const AskedQuery& asked, const Lookup& lookup);
  void show(Now now, const AskedQuery& asked, const Viewer& viewer, QueryKind kind,
            const Exam& exam);

  BackgroundQueries& background_;
};

}  // namespace vigie::actors
