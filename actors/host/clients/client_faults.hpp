// Shows a client's faults to the people who must act on them. The regulators see an order that an
// internal error stopped, at this node or in the client. On-call engineers see a key that a board
// slows. A client reports what only it can see with QueryKind::fault.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string_view>
#include <utility>

#include "actors/host/cluster/health_reports.hpp"
#include "messages/replies/fault.hpp"

namespace vigie::actors {

inline constexpr const char* failed_order_reason =
    "Saisie refusée : Erreur interne de Vigie : à régler par téléphone";

class ClientFaults : Part {
 public:
  /// A hospital's further orders share one entry, so that they cannot displace its refused HL7
  /// orders.
  static constexpr std::size_t listed_per_hour_max = 8;

  ClientFaults(Shell& shell, HealthReports& health, Local propose)
      : Part(shell), health_(health), propose_(std::move(propose)) {}

  /// @errors unknown_establishment; unauthorised: the sender may not order for that hospital.
  Result<void> report(Now now, const Viewer& sender, const replies::FaultReport& fault);
  /// Proposes it for the regulators' list of refused orders.
  void list_failed_order(Now now, EstablishmentId hospital, std::string_view number);

 private:
  std::uint64_t subject_of(Now now, EstablishmentId hospital, std::string_view number);

  HealthReports& health_;
  Local propose_;
  std::map<EstablishmentId, std::map<std::uint64_t, BootTime>> recent_subjects_;
};

}  // namespace vigie::actors
