// The rules of the newest level, with every role logged in: exams from order to closure, batches,
// and a centre that works alone and returns. apply.cpp starts at level 1 with nobody logged in, and
// seldom gets that far.
#include <optional>

#include "actors/core/room/rules/local_room.hpp"
#include "tests/fuzz/room_pair.hpp"
#include "tests/fuzz/workflow_proposals.hpp"

namespace vigie::fuzz {
namespace {

constexpr std::size_t steps_max = 300;
constexpr SiteId isolated_site{1};

Directory directory_with_all_roles() {
  Directory directory = world();
  directory.rules.close_after = 1_h;
  directory.calendars.front().turns.resize(48);
  for (Person& person : directory.people) {
    if (person.roles.contains(Role::support)) person.roles.add(Role::auditor);
    if (person.id.value == people_count) person.privileges[0].status = PrivilegeStatus::supervised;
  }
  return directory;
}

class Workflow {
 public:
  explicit Workflow(Input& input) : in_(input) {
    require(shared_, from_node({1}, ApplyDirectory{directory_with_all_roles()}));
    require(shared_, from_node({1}, SetLevel{level_max}));
    log_in_everyone(shared_, {}, now_);
    require(shared_, WorkflowProposals(in_, shared_.room()).from_permitted_sender(TakeDuty{}));
  }

  void run() {
    for (std::size_t n = 0; n < steps_max && !in_.at_end(); ++n) step();
    shared_.restart_second();
    if (local_) local_->restart_second();
  }

 private:
  void require(RoomPair& pair, const Proposal& proposal) const {
    check(pair.apply(proposal, now_) == Errc::ok,
          "the room accepts " + std::string(name_of(proposal.command)));
  }

  Millis pause() {
    const std::uint8_t kind = in_.byte();
    if (kind < 245) return Millis{1 + kind};
    return kind < 254 ? 30_s * (kind - 244) : 2_h;
  }

  void step() {
    now_ = now_ + pause();
    const std::size_t kind = in_.below(100);
    const bool is_local = local_ && in_.chance(55);
    RoomPair& pair = is_local ? *local_ : shared_;
    if (kind < 86) {
      const SiteId only_site = is_local ? isolated_site : SiteId{};
      WorkflowProposals proposals(in_, pair.room(), only_site);
      const auto& archive = pair.archive();
      pair.apply(kind < 6 && !archive.empty()
                     ? proposals.for_closed_exam(archive[in_.below(archive.size())])
                     : proposals.generate(),
                 now_);
    } else if (kind < 89) {
      pair.restart_second();
    } else if (!local_) {
      if (kind < 92) open_local_room();
    } else if (kind < 93) {
      copy_to_local_room();
    } else if (kind < 94) {
      const ImportExams claims = room::claim_command(room::claims_of(local_->state()));
      shared_.apply(from_node(isolated_site, claims), now_);
    } else {
      return_exam();
    }
  }

  void open_local_room() {
    const auto id = static_cast<std::uint64_t>(now_.value);
    const FoundLocalRoom founding = room::local_founding(shared_.state(), isolated_site, id);
    // A directory change may have revoked the node's key.
    if (local_.emplace().apply(from_node(isolated_site, founding), now_) != Errc::ok) {
      return local_.reset();
    }
    log_in_everyone(*local_, isolated_site, now_);
  }

  void copy_to_local_room() {
    if (const Exam* exam = WorkflowProposals(in_, shared_.room()).any_exam()) {
      const ReadHere copy{exam->id, "reason", room::record_for_local(shared_.state(), exam->id)};
      WorkflowProposals proposals(in_, local_->room(), isolated_site);
      local_->apply(proposals.from_permitted_sender(copy), now_);
    }
    for (const Exam& copy : room::outdated_copies(local_->state())) {
      local_->apply(from_node(isolated_site, room::copy_confirmation(copy.id)), now_);
    }
  }

  /// At times the exam stays in the local room, where it can change and be imported again.
  void return_exam() {
    const Exam* exam = WorkflowProposals(in_, local_->room()).any_exam();
    if (!exam) return;
    const ExamId id = exam->id;
    local_->apply(from_node(isolated_site, MoveExams{{id}}), now_);
    exam = local_->state().exams().find(id);
    if (!exam || room::return_step(local_->state(), *exam) != room::ReturnStep::import) return;
    const room::ExportedExam exported = room::export_exam(local_->state(), id);
    const Errc code = shared_.apply(from_node(isolated_site, ImportExams{{exported.record}}), now_);
    check(code != Errc::bad_value, "the shared room can read what a local room exports");
    if (code != Errc::ok || in_.chance(30)) return;
    local_->apply(from_node(isolated_site, RemoveExams{{{id, exported.hash}}}), now_);
  }

  Input& in_;
  FedTime now_{1'700'000'000'000};
  RoomPair shared_;
  std::optional<RoomPair> local_;
};

}  // namespace
}  // namespace vigie::fuzz

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  vigie::fuzz::Input input(data, size);
  vigie::fuzz::Workflow(input).run();
  return 0;
}
