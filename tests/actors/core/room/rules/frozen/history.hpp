// A seeded history of a shared room and of Marseille's local room, with a hash of every result.
// The other files of this folder choose its commands, for frozen_levels_test.cpp.
//
// A recorded hash depends on every random number, so these files must keep sending the same
// commands. For the history to be the same with any compiler and in any later release:
//  - two random numbers in one expression need a defined order: a braced list, `?:`, `&&` or `||`;
//  - enumerations are drawn up to a named enumerator, and each command names its sender.
#pragma once

#include <initializer_list>
#include <optional>
#include <random>

#include "tests/actors/core/room/rules/frozen/directory.hpp"

namespace vigie::room::test::frozen {

inline constexpr PersonId a_node{};

struct Step {
  PersonId sender;
  Command command;
};

class History {
 public:
  History(Level tested, std::uint64_t seed) : level(tested), random_(seed) {}

  std::uint32_t below(std::size_t count) { return static_cast<std::uint32_t>(random_() % count); }
  bool one_in(std::size_t count) { return below(count) == 0; }
  template <class T>
  T up_to(T last) {
    return static_cast<T>(below(static_cast<std::size_t>(last) + 1));
  }
  template <class T>
  T one_of(std::initializer_list<T> all) {
    return all.begin()[below(all.size())];
  }
  /// An empty list gives the default value.
  template <class T>
  T item_of(const std::vector<T>& all) {
    return all.empty() ? T{} : all[below(all.size())];
  }
  std::string numbered(const char* prefix, std::size_t count) {
    return prefix + std::to_string(below(count));
  }
  SiteId any_site() { return one_of({lyon, bordeaux, marseille}); }
  PersonId any_reader() { return one_of({p_anne, p_bruno, p_mia, p_pia}); }
  std::string any_reason() { return one_in(30) ? "" : "reason"; }

  const State& state() const { return (is_local ? *local : shared).state(); }

  /// A person logs in first, if necessary.
  Answer send(PersonId sender, Command command, Batch follow_up = {}) {
    Proposal proposal;
    proposal.door = is_local || !one_in(4) ? marseille : any_site();
    proposal.key = proposal.node_key = key_of(proposal.door);
    if (sender) {
      if (!session_of(sender) || !session_of(sender)->live) log_in(sender);
      const Session* session = session_of(sender);
      if (!session) return {};
      proposal.key = session->key;
      proposal.session = session->id;
      proposal.incarnation = session->incarnation;
      proposal.request = next(session->last_request);
    }
    proposal.command = std::move(command);
    proposal.follow_up = std::move(follow_up);
    if (one_in(40)) apply(proposal);  // its answer is lost
    return apply(proposal);
  }
  void send_one_of(std::initializer_list<Step> steps) {
    const Step& step = steps.begin()[below(steps.size())];
    send(one_in(50) ? item_of(directory().people).id : step.sender, step.command);
  }

  const Session* session_of(PersonId who) const { return state().session_of(who, role_of(who)); }
  void log_in(PersonId who) {
    const Session* known = session_of(who);
    const bool is_new = !known || one_in(4);
    const SiteId post = role_of(who) == Role::reader ? directory().person(who)->site : SiteId{};
    Proposal proposal;
    proposal.key = key_of(who);
    proposal.door = is_local ? marseille : any_site();
    proposal.command = Attach{is_new ? SessionId{random_()} : known->id,
                              is_new ? Incarnation{1} : next(known->incarnation),
                              {},
                              role_of(who),
                              post,
                              numbered("P", 3)};
    if (one_in(4)) apply(proposal);
    apply(proposal);
  }

  void mix(auto... values) {
    ((hash = (hash ^ hash >> 32) * 1'000'003 + static_cast<std::uint64_t>(values)), ...);
  }

  Level level;  ///< under test; the rooms may still be below it
  Room shared;
  std::optional<Room> local;
  bool is_local = false;  ///< commands go to the local room
  FedTime now{begin.value};
  std::vector<ArchivedExam> archive;
  std::uint64_t hash = 0;

 private:
  /// The texts of answers and events are left out, because a release may reword them.
  Answer apply(const Proposal& proposal) {
    Room& room = is_local ? *local : shared;
    Effects out;
    Answer answer = room.apply(next(room.applied()), now, proposal, out);
    mix(answer.code, answer.reason.why, answer.duplicate, answer.exam.value, answer.epoch.index);
    for (const Answer& step : answer.steps) mix(step.code, step.duplicate, step.exam.value);
    for (const Event& e : out.events) {
      mix(e.kind, e.exam.value, e.state, e.urgency, e.session.value, e.by.value, e.site.value,
          e.card ? e.card->state : ExamState::none);
      if (level >= Level{12} && e.card)
        mix(e.card->in_progress, e.card->vital_cue, e.text == "critical_analyte");
    }
    const Bits128 digest = room.digest();
    mix(digest.high, digest.low, room.next_due().value, out.shorter_leases.size());
    archive.insert(archive.end(), out.archive.begin(), out.archive.end());
    return answer;
  }

  std::mt19937_64 random_;
};

}  // namespace vigie::room::test::frozen
