// Answers QueryKind::research, one page of a pseudonymised export for each query. A row leaves only
// after its line is in the audit trail's file.
#pragma once

#include "actors/host/base/shell.hpp"
#include "actors/host/queries/background_queries.hpp"
#include "actors/host/storage/archives.hpp"

namespace vigie::search {
class ResearchPage;
}

namespace vigie::actors {

class ResearchQueries : Part {
 public:
  ResearchQueries(Shell& shell, const Archives& archives, BackgroundQueries& background)
      : Part(shell), archives_(archives), background_(background) {}

  /// Replies exactly once. @pre The access table admits the query.
  void answer(Now now, AskedQuery asked);

 private:
  void send(Now now, const AskedQuery& asked, const search::ResearchPage& page);
  void refuse(Now now, const AskedQuery& asked, const Error& error);

  const Archives& archives_;
  BackgroundQueries& background_;
};

}  // namespace vigie::actors
