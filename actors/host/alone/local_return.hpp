// Hands the exams of a local room to the shared room. Each exam takes three commits:
//
//   MoveExams (local) -> ImportExams (shared) -> RemoveExams (local)
//
// The next step is read from the local room's state, and every command may be repeated, so a crash
// or a second cut needs no recovery. Many exams share an entry, and several entries are in flight.
#pragma once

#include <cstddef>
#include <set>
#include <utility>
#include <vector>

#include "actors/core/room/local_room.hpp"
#include "actors/host/host.hpp"

namespace vigie::actors {

class LocalReturn {
 public:
  /// An import is closed once it is this large. It then travels behind the centre's new orders.
  static constexpr std::size_t import_bytes = 128 * 1024;
  static constexpr std::size_t imports_in_flight_max = 8;

  LocalReturn(Host& shared, Host& local) : shared_(shared), local_(local) {}
  LocalReturn(const LocalReturn&) = delete;
  LocalReturn& operator=(const LocalReturn&) = delete;

  /// Proposes what can be done now. Call it after both Hosts have pumped. @return true if it did.
  bool work(Now now);
  /// Nothing is left in the local room, and no answer is awaited: it may be destroyed.
  bool is_done() const;

 private:
  bool is_due(Now now);
  void move_exams(Now now, std::vector<ExamId> exams);
  void import_exams(Now now, const std::vector<ExamId>& exams);
  void propose_import(Now now, ImportExams command, std::vector<RemovedExam> exams);
  void imported(const std::vector<RemovedExam>& exams, const Answer& answer);
  void forward_parked_reports(Now now);
  void remove_imported(Now now);
  void propose_local(Now now, Command command, std::vector<ExamId> exams);

  Host& shared_;
  Host& local_;
  std::set<ExamId> under_way_;  ///< from a proposal until its answer; an import until its removal
  std::set<ExamId> refused_;    ///< their imports go alone, so that they hold up no other exam
  std::set<ReportId> forwarding_;  ///< parked reports, until their removal
  /// What was tried in this second. A step that fails is repeated in the next one.
  std::set<std::pair<ExamId, room::ReturnStep>> tried_;
  std::set<ReportId> tried_reports_;
  RemoveExams to_remove_;
  std::size_t imports_in_flight_ = 0;
  LogIndex scanned_;  ///< the local room's index at the last scan
  BootTime second_ends_;
  bool has_answer_ = false;  ///< since the last scan
  bool has_proposed_ = false;
};

}  // namespace vigie::actors
