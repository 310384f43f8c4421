// Hands the exams of a local room to the shared room. Each exam takes three commits:
//
//   MoveExams (local) -> ImportExams (shared) -> RemoveExams (local)
//
// The next step is read from the local room's state, and every command may be repeated, so a crash
// needs no recovery.
//
// An import crosses the line twice, as a proposal and as a log entry, and every later entry waits
// behind it. The bytes in flight are therefore limited to what commits within delay_target. An exam
// is marked as moved only when there is room for it, so that a second cut finds few in transit.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include "actors/core/room/rules/local_room.hpp"
#include "actors/host/alone/local_ports.hpp"
#include "actors/host/alone/local_record.hpp"
#include "actors/host/host.hpp"

namespace vigie::actors {

/// LocalRoomPorts::expedite_messages() for an exam of `state`.
bool expedite_messages(LocalRoomPorts& ports, const room::State& state, const Exam& exam);

class LocalReturn {
 public:
  static constexpr Millis delay_target = 1_s;
  static constexpr std::size_t window_bytes_min = 16'000, window_bytes_max = 512'000;

  LocalReturn(Host& shared, Host& local, LocalRoomPorts& ports, const LocalRecord& record)
      : shared_(shared), local_(local), ports_(ports), record_(record) {}
  LocalReturn(const LocalReturn&) = delete;
  LocalReturn& operator=(const LocalReturn&) = delete;

  /// In service, after both Hosts have pumped. @return true if it has proposed something.
  bool work(Now now);
  /// Likewise during a cut: offers the moved exams again that the shared room may not have.
  bool take_back(Now now);
  /// Nothing is left in the local room, and no answer is awaited: it may be destroyed.
  bool is_done() const;

 private:
  /// In the order of the hand-over. All but the first are finished.
  enum class Rank : std::uint8_t {
    open,
    duplicate,  ///< the shared room has it too, and could have it read again
    awaited,    ///< the shared room has a report to send or a task to show
    finished
  };
  using Priority = std::pair<Rank, Urgency>;
  using RankedExam = std::tuple<Priority, FedTime, ExamId>;

  bool is_due(Now now);
  Rank rank_of(const Exam& exam, bool may_search);
  std::vector<RankedExam> ranked_exams();
  FedTime in_shared_time(FedTime local) const;
  bool is_ahead_of_shared_room(const Exam& exam, Now now) const;
  void hand_over(Now now);
  void move_exams(Now now, std::vector<ExamId> exams);
  void add_to_import(Now now, ExamId exam, room::ExportedExam exported);
  void propose_import(Now now);
  void imported(const std::vector<RemovedExam>& exams, const Answer& answer);
  void forward_parked_reports(Now now);
  void forward_memos(Now now);
  void remove_imported(Now now);
  void propose_paced(Now now, Command command, std::size_t bytes,
                     std::function<void(const Answer&)> done);
  void adapt_window(Now now);

  Host& shared_;
  Host& local_;
  LocalRoomPorts& ports_;
  const LocalRecord& record_;
  std::set<ExamId> under_way_;     ///< from an import until its failure or the exam's removal
  std::set<ExamId> refused_;       ///< their imports go alone, so that they hold up no other exam
  std::set<ReportId> forwarding_;  ///< parked reports, until their removal
  /// What was tried in this second. A step that fails is repeated in the next one.
  std::set<std::pair<ExamId, room::ReturnStep>> tried_;
  std::set<ReportId> tried_reports_;
  std::set<MemoKey> memos_under_way_;
  std::map<MemoKey, LogIndex> forwarded_memos_;  ///< with their local revision
  std::map<ExamId, bool> has_twin_;              ///< searched once per contact
  RemoveExams to_remove_;
  ClockStep to_shared_time_;  ///< kept steady, so that a repeated export has the same bytes
  struct {
    ImportExams command;
    std::vector<RemovedExam> exams;
    std::size_t bytes = 0;
  } next_import_;
  std::size_t window_bytes_ = window_bytes_min, bytes_in_flight_ = 0;
  std::vector<std::pair<BootTime, std::size_t>>
      answered_;  ///< when each was proposed, and its size
  bool is_moving_ = false;
  LogIndex scanned_;  ///< the local room's index at the last scan
  BootTime second_ends_;
  bool has_answer_ = false;  ///< since the last scan
  bool has_proposed_ = false;
};

}  // namespace vigie::actors
