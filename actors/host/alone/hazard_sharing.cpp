#include "actors/host/alone/hazard_sharing.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/local_room.hpp"
#include "actors/host/alone/local_return.hpp"
#include "ops/telemetry/exception_boundary.hpp"

namespace vigie::actors {

bool HazardSharing::work(Now now, bool is_returning) {
  if (!shared_.settings().missing_facts || !local_.is_in_service()) return false;
  if (std::exchange(is_returning_, is_returning) != is_returning) {
    checked_memos_.clear();
    checked_exams_.clear();
    phase_since_ = shared_.room().state().scalars().at;
  } else if (now.boot < next_at_) {
    return false;
  }
  next_at_ = now.boot + 500_ms;
  for (const Memo* memo : local_.room().state().memos_of(MemoKind::patient)) {
    if (is_checked(*memo)) continue;
    checked_memos_[memo->key] = revisions_of(*memo);
    check_shared_exams(now, memo->key.hospital, memo->payloads,
                       [this, key = memo->key] { checked_memos_.erase(key); });
  }
  check_local_exams(now);
  if (is_returning) check_new_shared_exams(now);
  return under_way_ > 0;
}

/// In both rooms: a shared order may come between a check and the forwarding of the memo.
HazardSharing::Revisions HazardSharing::revisions_of(const Memo& memo) const {
  const Memo* shared = shared_.room().state().memos().find(memo.key);
  return {memo.revision, shared ? shared->revision : LogIndex{}};
}

bool HazardSharing::is_checked(const Memo& memo) const {
  const auto at = checked_memos_.find(memo.key);
  return at != checked_memos_.end() && at->second == revisions_of(memo);
}

bool HazardSharing::is_done() const {
  if (!shared_.settings().missing_facts) return true;
  const auto is_shared = [this](const Memo* memo) { return is_returning_ && is_checked(*memo); };
  return under_way_ == 0 &&
         std::ranges::all_of(local_.room().state().memos_of(MemoKind::patient), is_shared);
}

/// The memos are forwarded only after the stored messages, which can take minutes.
void HazardSharing::check_new_shared_exams(Now now) {
  const room::State& shared = shared_.room().state();
  shared.briefs().each([&](const room::ExamBrief& brief) {
    if (brief.received_at < phase_since_ || !checked_exams_.insert(brief.id).second) return;
    check_shared_exams(now, brief.hospital, {shared.exams().find(brief.id)->request.sealed},
                       [this, exam = brief.id] { checked_exams_.erase(exam); });
  });
}

void HazardSharing::check_shared_exams(Now now, EstablishmentId hospital,
                                       const std::vector<std::string>& patients,
                                       const std::function<void()>& check_again) {
  const room::State &shared = shared_.room().state(), &local = local_.room().state();
  for (Amend& change : missing_facts(now, shared, local, hospital, patients)) {
    const ExamRef order{{}, change.request.key};
    const Exam* exam = room::find_exam(shared, order);
    if (room::find_exam(local, order)) {
      if (is_returning_) check_again();  // after the import, with which a change would conflict
    } else if (is_returning_ && exam && expedite_messages(ports_, shared, *exam)) {
      check_again();
    } else if (is_returning_) {
      propose(now, shared_, std::move(change), check_again);
    } else if (exam && change.assessment.impact == Impact::stop &&
               stage_of(*exam) < ExamState::ready && !has(exam->flags, ExamFlag::announced)) {
      propose(now, local_, ReadHere{exam->id, {}, room::record_for_local(shared, exam->id)},
              check_again);
    }
  }
}

void HazardSharing::check_local_exams(Now now) {
  const room::State& local = local_.room().state();
  const room::State& other = is_returning_ ? shared_.room().state() : local;
  // The stored messages about a copy are older, so they come first.
  if (!is_returning_ && shared_.local_room().stored_messages > 0 &&
      !room::outdated_copies(local).empty())
    return;
  for (const auto& [id, slot] : local.exams().slots()) {
    const Request& request = slot.record.request;
    // The original of a copy has what the shared room knows; any other exam, what this room knows.
    const bool is_copy = static_cast<bool>(slot.record.local.shared);
    if (is_copy == is_returning_ || !checked_exams_.insert(id).second) continue;
    for (Amend& change :
         missing_facts(now, local, other, request.establishment, {request.sealed})) {
      if (change.request.key != request.key) continue;
      propose(now, local_, std::move(change), [this, exam = id] { checked_exams_.erase(exam); });
    }
  }
}

std::vector<Amend> HazardSharing::missing_facts(Now now, const room::State& state,
                                                const room::State& other, EstablishmentId hospital,
                                                const std::vector<std::string>& patients) {
  std::vector<Amend> changes;
  const auto find = [&] {
    changes = shared_.settings().missing_facts(state, other, hospital, patients);
  };
  if (telemetry::completes("hazard_sharing", find)) return changes;
  NoteRefusedOrder entry{hospital, 1, static_cast<std::uint64_t>(phase_since_.value), "-"};
  entry.reason =
      "Erreur interne de Vigie : un risque signalé pendant l'autonomie peut manquer sur un examen";
  propose(now, is_returning_ ? shared_ : local_, std::move(entry), [] {});
  return {};
}

/// Any other refusal by the room means that the exam has ended.
void HazardSharing::propose(Now now, Host& host, Command command,
                            std::function<void()> check_again) {
  ++under_way_;
  host.on_local(now, std::move(command),
                [this, check_again = std::move(check_again)](const Answer& answer) {
                  --under_way_;
                  if (!answer.index || answer.code == Errc::stale) check_again();
                });
}

}  // namespace vigie::actors
