// One opening of the local room, from its journal to its deletion: the second Host, the record that
// survives a restart, and the return.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <utility>
#include <vector>

#include "actors/core/room/local_room.hpp"
#include "actors/host/alone/hazard_sharing.hpp"
#include "actors/host/alone/local_ports.hpp"
#include "actors/host/alone/local_record.hpp"
#include "actors/host/host.hpp"

namespace vigie::actors {

/// Hands the exams of a local room to the shared room. Each exam takes three commits:
///
///   MoveExams (local) -> ImportExams (shared) -> RemoveExams (local)
///
/// The next step is read from the local room's state, and every command may be repeated, so a crash
/// or a second cut needs no recovery. Many exams share an entry, and several entries are in flight.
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
  void forward_memos(Now now);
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
  std::set<MemoKey> memos_under_way_;
  std::map<MemoKey, LogIndex> forwarded_memos_;  ///< with their local revision
  RemoveExams to_remove_;
  std::size_t imports_in_flight_ = 0;
  LogIndex scanned_;  ///< the local room's index at the last scan
  BootTime second_ends_;
  bool has_answer_ = false;  ///< since the last scan
  bool has_proposed_ = false;
};

class LocalOpening {
 public:
  /// @param record That of `journal`; for a new journal, pass it to store() before pump().
  LocalOpening(Host& shared, LocalJournal journal, const LocalRecord& record, Now now);
  LocalOpening(const LocalOpening&) = delete;
  LocalOpening& operator=(const LocalOpening&) = delete;

  /// Writes it ahead of every later entry of the local log.
  void store(LocalRecord record);
  /// Founds the room, keeps its directory up to date, and pumps its Host. @return as Host::pump()
  bool pump(Now now);

  Host& host() { return host_; }
  const Host& host() const { return host_; }
  LocalReturn& handover() { return return_; }
  HazardSharing& hazards() { return hazards_; }
  const LocalRecord& record() const { return record_; }
  /// The room is founded, and would be after a crash too: clients and hospitals may use it.
  bool is_ready() const { return is_ready_; }
  /// The record is on the disk.
  bool is_stored() const { return synced_no_ == record_no_; }

 private:
  bool is_founded() const { return host_.room().directory().version > 0; }
  bool follow_directory(Now now);
  bool await_record(Now now);

  Host& shared_;
  Ports& ports_;
  telemetry::NodeMetrics metrics_;  ///< not exported: they would be taken for the shared room's
  Host host_;
  LocalReturn return_;
  HazardSharing hazards_;
  LocalRecord record_;
  std::uint64_t record_no_ = 0, synced_no_ = 0;  ///< writes of the record
  bool is_resumed_;                              ///< until the first pump()
  bool is_ready_ = false;
  bool is_proposing_ = false;
  BootTime found_at_, tick_at_;  ///< after a failure, these are not proposed again before
};

}  // namespace vigie::actors
