// Two replicas of one room that apply the same entries. One of them restarts from snapshots and
// never sees the commands of a refused batch, so they differ if an index or a rollback is wrong.
#pragma once

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "actors/core/room/invariants.hpp"
#include "messages/codec/proposal_codec.hpp"
#include "tests/fuzz/input.hpp"
#include "tests/fuzz/photograph.hpp"

namespace vigie::fuzz {

class RoomPair {
 public:
  const room::Room& room() const { return first_; }
  const room::State& state() const { return first_.state(); }
  const std::vector<room::ArchivedExam>& archive() const { return archive_; }
  /// To the last proposal that was applied.
  const Answer& answer() const { return answer_; }

  /// @return Errc::bad_value, and nothing is applied, if the codec refuses the proposal.
  Errc apply(const Proposal& sent, FedTime at) {
    auto proposal = codec::decode_proposal(codec::encode_proposal(sent));
    if (!proposal) return Errc::bad_value;
    const LogIndex index = next(first_.applied());
    room::Effects first_effects, second_effects;
    answer_ = first_.apply(index, at, *proposal, first_effects);
    const Errc code = answer_.code;
    if (code != Errc::ok && std::holds_alternative<Batch>(proposal->command)) {
      proposal->command = Batch{};
    }
    second_.apply(index, at, *proposal, second_effects);
    check(first_.digest() == second_.digest(), "both replicas have the same digest");
    check(std::ranges::equal(first_effects.events, second_effects.events, is_same_event),
          "both replicas have the same events");
    compare_indexes();
    archive_.insert(archive_.end(), first_effects.archive.begin(), first_effects.archive.end());
    for (const std::string& violation : room::violations(first_)) check(false, violation);
    return code;
  }

  void restart_second() {
    auto loaded = load(photograph(second_, 65536), 65536);
    check(static_cast<bool>(loaded), "a snapshot loads");
    second_ = std::move(*loaded);
    compare_indexes();
  }

 private:
  static bool is_same_event(const Event& a, const Event& b) {
    return a.kind == b.kind && a.exam == b.exam && a.session == b.session && a.text == b.text;
  }
  void compare_indexes() const {
    check(first_.next_due() == second_.next_due(), "both replicas have the same next deadline");
    check(state().counts() == second_.state().counts(), "both replicas have the same counts");
  }

  room::Room first_, second_;
  std::vector<room::ArchivedExam> archive_;
  Answer answer_;
};

}  // namespace vigie::fuzz
