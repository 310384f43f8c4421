// The users of a federation that was founded at level 9: an auditor who erases exams, and boards
// that compete to update the same accounts.
#include "tests/sim/periodic_caller.hpp"

#include "actors/core/room/rules/invitations.hpp"

namespace vigie::sim {
namespace {

class Auditor final : public PeriodicCaller {
 public:
  explicit Auditor(Town& town)
      : PeriodicCaller(town, Role::auditor, person_auditor, {2}, 30 * second) {}

 private:
  void act(const room::Room& room) override {
    indexes_.push_back(room.applied());
    // A simulated node has no audit files, so it proposes no head by itself.
    const WitnessAudit head{caller_.door(), indexes_.size()};
    town_.centre(head.site).propose(head, [](const Answer&) {});
    const std::uint64_t roll = chance_.below(100);
    if (roll < 20) return expire();
    Forget command;
    command.as_of = room.applied();
    command.reason = "request";
    if (roll < 30) {
      command.hospital = {person_hospital};  // refused while it has an exam in the room
    } else if (roll < 40) {
      command.exams = town_.tracks.board().open();  // refused, unless all close meanwhile
    } else if (const ExamId exam = town_.tracks.board().any_closed(chance_)) {
      command.exams = {exam};
    }
    if (command.hospital || !command.exams.empty()) caller_.send(std::move(command));
  }

  /// The shortest retention period is a day, which no run lasts. So this proposes what the leader
  /// would, for a period of a few minutes.
  void expire() {
    constexpr std::size_t turns_kept = 4;
    if (indexes_.size() <= turns_kept) return;
    const Forget command{indexes_[indexes_.size() - 1 - turns_kept], keep_closed_days};
    town_.centre(caller_.door()).propose(command, [](const Answer&) {});
  }

  std::vector<LogIndex> indexes_;  ///< at each of its turns
};

class AccountWriter final : public PeriodicCaller {
 public:
  AccountWriter(Town& town, PrivacyRules& rules, std::uint32_t number, SiteId home)
      : PeriodicCaller(town, Role::board, number, home, 15 * second), rules_(rules) {}

 private:
  void act(const room::Room& room) override {
    const Key* invitation = room.directory().key_with(room::invitation_key(invitation_secret));
    if (invitation && !invitation->revoked)
      caller_.send(AcceptInvitation{invitation_secret, {0xcc, 2}});
    const PublicKey candidate{0xee, 0xee};
    StoreAccount command;
    command.key = chance_.percent(30) ? candidate : key_of({person_reader});
    const room::StoredAccount* known = room.state().accounts().find(command.key);
    LogIndex& revision = revisions_[command.key];
    if (known && chance_.percent(70)) revision = known->revision;
    command.revision = revision;
    command.blob = std::to_string(chance_.draw());
    caller_.send(command, [this, command](const Answer& answer) {
      if (answer.code == Errc::ok) rules_.stored(command, answer.index);
    });
  }

  PrivacyRules& rules_;
  std::map<PublicKey, LogIndex> revisions_;  ///< as last read
};

}  // namespace

std::unique_ptr<Person> make_auditor(Town& town) { return std::make_unique<Auditor>(town); }

std::unique_ptr<Person> make_board(Town& town, PrivacyRules& rules, std::uint32_t number,
                                   SiteId home) {
  return std::make_unique<AccountWriter>(town, rules, number, home);
}

}  // namespace vigie::sim
