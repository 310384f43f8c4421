#include "tests/sim/listener.hpp"

#include <algorithm>

#include "actors/core/room/exam_lookup.hpp"
#include "messages/types/protocol/batch.hpp"
#include "tests/sim/hospital_orders.hpp"

namespace vigie::sim {
namespace {

const Exam* exam_of_order(const actors::Host* host, const OrderKey& key) {
  if (!host) return nullptr;
  const room::State& state = host->room().state();
  const room::OrderRecord* order = state.order_of(room::order_hash(key));
  return order ? state.exams().find(order->exam) : nullptr;
}

/// A change that the hospital sends unassessed is compared with the exam in the room that gets it.
Command planned_for(const actors::Host* host, const Command& command) {
  const auto* change = std::get_if<Amend>(&command);
  if (!change || change->assessment.impact != Impact::unassessed) return command;
  const Exam* exam = exam_of_order(host, change->request.key);
  return assessed_change(change->request, exam ? *exam : Exam{});
}

/// The command was planned for an exam that has changed since.
bool must_repeat(const Answer& answer) {
  return client::is_temporary(answer.code) || answer.code == Errc::stale;
}

}  // namespace

Submit call_for(Request order, bool names_patient) {
  order.key.authority = "phone";
  order.key.number = "T" + order.key.number;
  order.flags = ExamFlag::phoned;
  order.images_complete = true;
  if (!names_patient) order.patient_key = {};
  return {{order}, order.key.number};
}

void Listener::receive(const OrderKey& key, const Command& command, Done done) {
  if (!centre_.rooms() || centre_.is_paused()) return done(false);
  if (exam_of_order(centre_.local_host(), key)) return to_local(key, command, std::move(done));
  auto& stored = centre_.platter().stored_messages;
  const bool is_behind_another = std::ranges::count(stored, key, &StoredCommand::key) > 0;
  const bool is_open = centre_.rooms()->status().state == LocalState::open;
  if (!is_open && !is_behind_another) return to_shared(key, command, std::move(done));
  const Exam* shared = exam_of_order(centre_.host(), key);
  if (!is_behind_another && !shared && std::holds_alternative<Submit>(command)) {
    return to_local(key, command, std::move(done));
  }
  if (!is_behind_another && shared && stage_of(*shared) < ExamState::ready) {
    centre_.propose_locally(ReadHere{shared->id, {}},
                            [this, key, command, done](const Answer& answer) {
                              answer.code == Errc::ok ? to_local(key, command, done) : done(false);
                            });
    return;
  }
  if (centre_.rooms()->status().room == 0) return done(false);
  stored.push_back({key, command});
  done(true);
}

void Listener::to_shared(const OrderKey& key, const Command& command, Done done) {
  Command proposed = planned_for(centre_.host(), command);
  const room::Room& room = centre_.host()->room();
  if (room.level() >= Level{9} && chance_.percent(50)) {
    Batch batch;
    batch.steps = {*batch_step(proposed)};
    if (std::holds_alternative<Submit>(command) && chance_.percent(30)) {
      batch.steps.push_back(*batch_step(AcquisitionStarted{{{}, key}}));
      batch.steps.back().allows_progress = true;
    }
    batch.lookups = {ExamQuery{{{}, key}, {}}};
    batch.found = room::fingerprint(room::look_up(room.state(), batch.lookups));
    proposed = std::move(batch);
  }
  centre_.propose(std::move(proposed),
                  [done](const Answer& answer) { done(!must_repeat(answer)); });
}

/// The exam may have been handed over since the lookup; the hospital then sends its message again.
void Listener::to_local(const OrderKey& key, const Command& command, Done done) {
  const Command planned = planned_for(centre_.local_host(), command);
  centre_.propose_locally(planned, [this, key, planned, done](const Answer& answer) {
    if (answer.code == Errc::ok) town_.local.acknowledged(centre_.site, key, planned);
    done(!must_repeat(answer) && answer.code != Errc::unknown_exam &&
         answer.code != Errc::unknown_key_order);
  });
}

void Listener::replay() {
  auto& stored = centre_.platter().stored_messages;
  if (stored.empty() || !centre_.rooms() || replaying_in_ == centre_.life()) return;
  if (centre_.rooms()->status().state == LocalState::open || !centre_.host()->is_in_service())
    return;
  replaying_in_ = centre_.life();
  centre_.propose(planned_for(centre_.host(), stored.front().command),
                  [this, &stored, sent = stored.front()](const Answer& answer) {
                    replaying_in_ = 0;
                    if (must_repeat(answer) || stored.empty() || stored.front() != sent) return;
                    stored.pop_front();
                    town_.local.count(LocalCase::message_replayed);
                    replay();
                  });
}

}  // namespace vigie::sim
