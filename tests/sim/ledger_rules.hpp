// The properties of the delivery ledger at level 11, for every kind of message. They compare the
// room's rows, entry by entry, with what the simulated hospitals have received.
//
//   I27   a feed gets an exam's messages in order, and its last ones are the current protocol and
//         result
//   I28   a row stays until it is acknowledged, superseded or left to a person; it has a sender,
//         and a task once it is refused or overdue
//   I29   a withdrawal reaches every chart that had the report, and no other
#pragma once

#include <map>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "actors/core/room/room.hpp"
#include "messages/types/node/applied.hpp"
#include "tests/sim/findings.hpp"

namespace vigie::sim {

enum class SafetyCase;

/// The exam's rows, as "version/recipient/chart/state/fault@issued", its tasks and its timeline.
std::string ledger_history(const Exam& exam);

class LedgerRules {
 public:
  /// An entry that a room has just applied.
  struct Entry {
    const room::State& state;
    const Command& command;
    const Answer& answer;
    const room::Effects& effects;
  };

  /// @param counts By SafetyCase.
  LedgerRules(Findings& findings, std::span<std::uint64_t> counts)
      : findings_(findings), counts_(counts) {}

  /// For every entry of a room, from its first. @param exams Those that it concerns.
  void check(const Entry& entry, std::set<ExamId> exams);
  /// A hospital has filed the message, whether or not its acknowledgement gets back.
  /// @param cleared_at When its sender began to check that it is current.
  void arrived(const DeliveryJob& job, Time cleared_at, Time now);
  /// No one ledger decides what the hospital holds of this exam.
  void stop_following(ExamId exam) { hospitals_[exam].is_followed = false; }

 private:
  struct Row {
    Delivery last;
    std::set<TaskKind> closed_by_person = {};
  };
  struct RoomRows {
    LogIndex index;
    std::map<ExamId, std::vector<Row>> exams;
  };
  /// What one feed has received about an exam.
  struct Feed {
    std::vector<std::pair<Delivery, Time>> arrivals;
    std::uint32_t protocol = 0;
    std::map<PatientKey, ReportVersion> charts;  ///< those that hold a report
    ReportVersion by_order;                      ///< as a system that files by order number has it
  };
  struct Hospital {
    std::map<std::uint8_t, Feed> feeds;
    PatientKey patient;
    std::set<PatientKey> patients;       ///< all that the exam has had
    std::set<PatientKey> addressed;      ///< a report has been pending for them
    std::set<PatientKey> other_persons;  ///< among those
    bool is_followed = true, is_imported = false;
  };

  void check_exam(const Entry& entry, const Exam& exam, std::vector<Row>& rows);
  void check_dropped(const Entry& entry, const Exam& exam, const Delivery& row);
  void check_tasks(const Entry& entry, const Exam& exam, const Row& row);
  void check_sender(const Entry& entry, const Exam& exam, const Delivery& row,
                    const std::vector<Row>& before);
  void check_protocol_is_issued(const Entry& entry, const Exam& exam);
  void follow_patient(const Entry& entry, const Exam& exam, Hospital& hospital);
  void check_last_message(const Entry& entry, const Exam& exam, Hospital& hospital);
  void require(bool holds, const char* invariant, const char* what, const Exam& exam,
               LogIndex index);
  /// @param kind Added to `first`, where the cases follow the order of DeliveryKind.
  void count(SafetyCase first, DeliveryKind kind = {}) {
    ++counts_[static_cast<std::size_t>(first) + static_cast<std::size_t>(kind)];
  }

  Findings& findings_;
  std::span<std::uint64_t> counts_;
  std::map<const room::State*, RoomRows> rooms_;
  std::map<ExamId, Hospital> hospitals_;
};

}  // namespace vigie::sim
