// What an HL7 listener proposes from level 10 on: assessed changes, memos, refused orders and late
// rejections. And an assistant who answers them, sometimes from an outdated screen.
#include "tests/sim/hospital_orders.hpp"
#include "tests/sim/periodic_caller.hpp"

namespace vigie::sim {
namespace {

class ChangeAssistant final : public PeriodicCaller {
 public:
  explicit ChangeAssistant(Town& town)
      : PeriodicCaller(town, Role::assistant, person_change_assistant, {1}, 10 * second) {}

 private:
  void act(const room::Room& room) override {
    if (room.level() < Level{10}) return;
    if (chance_.percent(30)) return remember(room);
    if (chance_.percent(15)) return refile(room.state());
    const std::vector<ExamId> open = town_.tracks.board().open();
    const Exam* exam = open.empty() ? nullptr : room.state().exams().find(chance_.one_of(open));
    if (exam && may_change(*exam)) change(*exam);
  }

  void change(const Exam& exam) {
    Amend amend{without_patient_and_procedure(exam.request), "XO"};
    amend.request.side = Side::none;
    const auto concern =
        chance_.percent(50) ? Concern::hazard : static_cast<Concern>(chance_.below(14));
    amend.assessment.add(chance_.percent(30) ? Impact::quiet : Impact::stop, concern);
    if (chance_.percent(30)) amend.assessment = {Impact::inform, Concerns::of(Concern::other)};
    amend.assessment.has_new_text = amend.assessment.impact != Impact::quiet && chance_.percent(80);
    if (concern == Concern::hazard && chance_.percent(50))
      amend.assessment.new_hazards.add(static_cast<HazardTopic>(chance_.below(6)));
    amend.assessment.changes_filing = is_final(exam.state);
    amend.assessment.sets_vital_cue = concern == Concern::question || concern == Concern::region;
    amend.assessment.vital_cue = static_cast<VitalCue>(exam.id.value % 3);
    const std::uint32_t revision = exam.stops.revision() + (chance_.percent(70) ? 1 : 0);
    town_.centre(caller_.door())
        .propose(amend, [this, id = exam.id, revision](const Answer& answer) {
          if (answer.code != Errc::ok) return;
          if (chance_.percent(70)) caller_.send(AckChange{{id, {}}, {}, {}, {}, revision});
          caller_.send(AcquisitionStarted{{id, {}}});
        });
  }

  /// The hospital rejects a delivered report, or gives it another number.
  void refile(const room::State& state) {
    for (const ExamId id : state.reported()) {
      const Exam& exam = *state.exams().find(id);
      if (exam.state != ExamState::delivered || !may_change(exam)) continue;
      if (chance_.percent(70)) return change(exam);
      return propose(DeliveryResult{id, {1}, 0, DeliveryOutcome::rejected, "AE"});
    }
  }

  /// The checks of local rooms follow every message about the feed hospitals' orders.
  static bool may_change(const Exam& exam) {
    return !exam.parent && exam.request.establishment.value < feed_hospital;
  }

  void propose(Command command) {
    town_.centre(caller_.door()).propose(std::move(command), [](const Answer&) {});
  }

  void remember(const room::Room& room) {
    const EstablishmentId hospital{person_hospital};
    const std::uint64_t subject = 1 + chance_.below(8);
    if (chance_.percent(40)) return caller_.send(ClearRefusedOrders{hospital, 0, room.applied()});
    Remember memo{{hospital, MemoKind::patient, {subject, 0}}};
    if (chance_.percent(80)) memo.payloads = {"CANARY-memo Jean Dupont"};
    const NoteRefusedOrder refusal{hospital, subject, chance_.draw(), "ris", "M", "A1", "refused"};
    propose(chance_.percent(50) ? Command(memo) : Command(refusal));
  }
};

}  // namespace

std::unique_ptr<Person> make_change_assistant(Town& town) {
  return std::make_unique<ChangeAssistant>(town);
}

}  // namespace vigie::sim
