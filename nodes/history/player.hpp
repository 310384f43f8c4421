// Plays scripted people and hospitals through the waiting room's rules, on virtual time. The room
// decides who reads each exam, and when. No report is sent: deliveries are only recorded.
#pragma once

#include <functional>
#include <map>
#include <nlohmann/json.hpp>
#include <utility>
#include <vector>

#include "actors/core/room/room.hpp"
#include "storage/journal/journal.hpp"

namespace vigie::history {

/// A shift or an exam; ops/hospitals/scripts.py writes them. A missing key throws.
using Script = nlohmann::ordered_json;

class Player {
 public:
  explicit Player(room::Room& room) : room_(room), now_(room.now()) {}

  void add_shift(const Script& shift);
  void at(FedTime when, std::function<void()> work) { agenda_.emplace(when, std::move(work)); }
  /// Later work stays on the agenda. @errors The first scripted command that the room refused.
  Result<void> play(FedTime until);
  /// The exams that have closed since the last call.
  std::vector<storage::ArchiveRecord> take_archive() { return std::exchange(archive_, {}); }

  // For work on the agenda. A script must outlive its exam.
  void order(const Script& script, const Submit& submit);
  /// Takes an exam that was just ordered to its delivery.
  void follow(ExamId exam, const Script& script);
  /// A refusal is left to the caller.
  Answer send_as_node(SiteId site, Command command);

 private:
  struct Login {
    KeyId key;
    SessionId session;
    Incarnation incarnation;
    RequestNo request = {};
    bool is_leaving = false;
    int exams_held = 0;
  };

  void after(ExamId exam, const char* step, std::function<void()> work);
  Answer apply(const Proposal& proposal);
  Answer expect_ok(const Command& command, Answer answer);
  void send(PersonId person, const Command& command);
  Answer send_for_hospital(const Request& request, const Command& command);
  const Exam& record(ExamId exam) const { return *room_.state().exams().find(exam); }

  void log_in(PersonId id);
  void leave_if_done(PersonId person);
  void regulate(ExamId exam);
  void read(PersonId reader, ExamId exam, Epoch epoch);
  void deliver(ExamId exam);

  room::Room& room_;
  FedTime now_;
  Result<void> outcome_;
  std::multimap<FedTime, std::function<void()>> agenda_;
  std::map<PersonId, Login> logins_;
  PersonId regulator_;
  std::map<ExamId, const Script*> scripts_;
  std::vector<storage::ArchiveRecord> archive_;
};

}  // namespace vigie::history
