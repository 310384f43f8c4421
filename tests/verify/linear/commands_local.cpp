// Imports from a local room, and the commands of one HL7 message in one entry.
#include "messages/types/protocol/batch.hpp"
#include "tests/verify/linear/commands.hpp"

namespace vigie::linear {

/// The model does not know what a local room did, so it stops following these orders.
void Model::take_imported(const Committed& entry) {
  for (const Imported& imported : entry.imported) {
    blur(imported.local, exams_[imported.local]);
    if (Exam* original = find(imported.copy_of)) blur(imported.copy_of, *original);
    for (auto& [id, session] : sessions_) {
      if (session.person && session.person == imported.interrupted_reader) blur_hand(session);
    }
    if (imported.state == ExamState::cancelled) allow_stop_of_twins({{}, imported.key});
    const bool was_known = orders_.contains(imported.key);
    stop_following_order(imported.key);
    doors_[entry.proposal->door].maybe += was_known;  // its report may call for a further reading
  }
}

void Commands::only_in_local_room() {
  out.predicted = false;
  if (seen && seen->code == Errc::ok)
    m.fault("wrong_answer", "the shared room obeyed a local room's command", {});
}

/// No client is answered, and the batch's assumptions are opaque. An order that was shown proves
/// that it was applied; otherwise its exams are blurred.
void Commands::operator()(const Batch& c) {
  out.predicted = false;
  if (p.session) return;
  const Answer ok;
  for (const BatchStep& step : c.steps) {
    Proposal own;
    own.key = p.key;
    own.door = p.door;
    own.command = command_of(step);
    if (!m.has_new_order_) {
      m.blur_named(own);
      continue;
    }
    const bool has_succeeded = !step.is_optional && !step.allows_progress;
    Prediction own_prediction;
    Commands{m, own, has_succeeded ? &ok : nullptr, own_prediction}.run();
    if (has_succeeded && own_prediction.predicted && !own_prediction.allows(Errc::ok)) {
      m.fault(own_prediction.kind,
              "a batch was applied although its " + std::string{name_of(own.command)} +
                  " must be refused",
              said_by(own.command).exam);
    }
  }
}

}  // namespace vigie::linear
