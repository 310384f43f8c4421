// Within one room, the entry that brings a hazard gives it to all the exams of its patient. This
// does the same between a local room and the shared one:
//
//   the local room   a hazard known locally                       one known to the shared room
//   is open          a shared exam without images is copied,
//                    and every copy gets it
//   returns          the shared exams get it                      the local exams get it
//
// What is missing is computed from the two states, so a crash needs no recovery.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "actors/host/alone/local_ports.hpp"
#include "actors/host/host.hpp"

namespace vigie::actors {

class HazardSharing {
 public:
  HazardSharing(Host& shared, Host& local, LocalRoomPorts& ports)
      : shared_(shared), local_(local), ports_(ports) {}
  HazardSharing(const HazardSharing&) = delete;
  HazardSharing& operator=(const HazardSharing&) = delete;

  /// Call it before LocalReturn::work(). @return true if a Host may have a proposal to pump.
  bool work(Now now, bool is_returning);
  /// The shared exams have every local hazard, and no answer is awaited.
  bool is_done() const;

 private:
  using Revisions = std::pair<LogIndex, LogIndex>;
  Revisions revisions_of(const Memo& memo) const;
  bool is_checked(const Memo& memo) const;
  void check_new_shared_exams(Now now);
  void check_shared_exams(Now now, EstablishmentId hospital,
                          const std::vector<std::string>& patients,
                          const std::function<void()>& check_again);
  void check_local_exams(Now now);
  /// HostSettings::missing_facts. After an exception there are none, and the regulators are told.
  std::vector<Amend> missing_facts(Now now, const room::State& state, const room::State& other,
                                   EstablishmentId hospital,
                                   const std::vector<std::string>& patients);
  void propose(Now now, Host& host, Command command, std::function<void()> check_again);

  Host& shared_;
  Host& local_;
  LocalRoomPorts& ports_;
  bool is_returning_ = false;
  std::map<MemoKey, Revisions> checked_memos_;  ///< in this phase
  std::set<ExamId> checked_exams_;              ///< of both rooms, in this phase
  FedTime phase_since_;                         ///< in the shared room
  std::size_t under_way_ = 0;
  BootTime next_at_;
};

}  // namespace vigie::actors
