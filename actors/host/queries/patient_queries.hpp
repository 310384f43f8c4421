// Answers QueryKind::patient, one page for each query, and records it in the audit trail.
//
// The room comes first and the archive second, so an exam that closes between two pages is listed
// twice rather than never. The client keeps the later row.
#pragma once

#include "actors/host/base/shell.hpp"
#include "actors/host/queries/background_queries.hpp"
#include "actors/host/queries/patient_scan.hpp"
#include "actors/host/storage/archives.hpp"

namespace vigie::actors {

class PatientQueries : Part {
 public:
  PatientQueries(Shell& shell, const Archives& archives, BackgroundQueries& background)
      : Part(shell), archives_(archives), background_(background) {}

  /// @pre The access table admits the query.
  void ask(Now now, AskedQuery asked);

 private:
  class Reply;

  void list_open(Now now, const AskedQuery& asked, const PatientRequest& request);
  void list_closed(Now now, const AskedQuery& asked, const PatientRequest& request,
                   const PatientPage& page);
  void send(Now now, const AskedQuery& asked, const PatientRequest& request, Reply& reply);
  void refuse(Now now, const AskedQuery& asked, const Error& error);

  const Archives& archives_;
  BackgroundQueries& background_;
};

}  // namespace vigie::actors
