// Users of every role send any command straight to a shared room and a local room. Without nodes
// and a network an entry is cheap, so the long sequences that I24 to I32 need occur in every seed.
#pragma once

#include <functional>
#include <memory>
#include <set>

#include "tests/sim/profile.hpp"
#include "tests/sim/safety_rules.hpp"
#include "tests/sim/town.hpp"

namespace vigie::sim {

/// One history. Its caller decides when time passes and when the centre is cut off.
class CommandStorm {
 public:
  struct Mix {
    std::uint32_t hospitals = 1;
    unsigned order_percent = 1;   ///< of the steps; a new order displaces an exam of Place::recent
    unsigned urgent_percent = 0;  ///< of the orders and of the usual protocols
    Level first_level = level_max, last_level = level_max;
  };
  struct Place {
    room::Room room;
    std::vector<ExamId> recent;  ///< the few exams that get the commands, with their children
    std::vector<DeliveryResult> late_results;
  };
  static constexpr std::uint32_t readers = 6;
  static constexpr std::pair<std::uint32_t, Role> service_staff[] = {
      {person_regulator, Role::regulator},
      {person_duty_head, Role::duty_head},
      {person_assistant, Role::assistant},
      {person_support, Role::support}};
  /// Of the first hospital: add hospital_of(). The feed stops with the gateway.
  static constexpr std::pair<std::uint32_t, Role> hospital_staff[] = {
      {person_requester, Role::requester},
      {person_technologist, Role::technologist},
      {person_hospital, Role::gateway}};

  CommandStorm(World& world, Findings& findings, Chance& chance, Directory directory, Mix mix);

  FedTime now() const { return now_; }
  void pass(Millis span) { now_ = now_ + span; }
  Place& shared() { return shared_; }
  Place* local() { return local_.get(); }
  Place& some_place() { return local_ && chance_.percent(60) ? *local_ : shared_; }
  void open_local_room();
  /// Of the shared room. A local room keeps the level of its opening.
  void raise_level();
  void take_protocols(Place& place);
  /// One user or hospital acts.
  void step();
  /// From now on, send() drops this person's commands. The session stays.
  void stop(std::uint32_t person) { stopped_.insert(person); }
  bool has_stopped(std::uint32_t person) const { return stopped_.contains(person); }

  Answer send(Place& place, std::uint32_t person, Command command);
  Answer from_session(Place& place, const room::Session& sender, Command command);
  Answer from_node(Place& place, Command command);
  void check_invariants(const Place& place);
  /// Runs the final checks.
  SafetyRules::Counts finish();

  static void watch(Place& place, ExamId exam);
  static const room::Session* session(const Place& place, std::uint32_t person);
  static std::uint32_t hospital_of(const Exam& exam) {
    return exam.request.establishment.value - person_hospital;
  }

  std::function<void(const room::State&, const room::Effects&)> on_entry;

 private:
  void step(Place& place);
  std::uint32_t some_reader();
  std::uint32_t some_sender(const Exam& exam);
  const Exam* some_exam(Place& place);
  void submit(Place& place);
  void advance(Place& place, const Exam& exam);
  void revise_protocol(Place& place, const Exam& exam);
  void refile(room::ArchivedExam closed);
  void review_change(Place& place, const Exam& exam);
  void act_for_hospital(Place& place);
  bool transmit(Place& place, const Exam& exam);
  DeliveryOutcome outcome_for(const Exam& exam, const Delivery& row);
  void read(Place& place, std::uint32_t person);
  Answer forward(Place& place, std::uint32_t author, auto text);
  void copy_exam();
  void return_exam();
  void log_in(Place& place);
  Answer apply(Place& place, Proposal& proposal);
  void require(const Answer& answer);
  void check_room(Place& place);

  World& world_;
  Findings& findings_;
  Chance& chance_;
  const Mix mix_;
  SafetyRules rules_;
  FedTime now_{1'700'000'000'000};
  Place shared_;
  std::unique_ptr<Place> local_;
  std::set<std::uint32_t> stopped_;
  std::vector<room::ArchivedExam> archive_;
  std::size_t refiled_through_ = 0;
  std::uint64_t orders_ = 0;
};

/// Each round starts with empty rooms. Stops at the first violation.
SafetyRules::Counts run_command_storm(World& world, Findings& findings, const Options& options,
                                      std::int64_t rounds);

}  // namespace vigie::sim
