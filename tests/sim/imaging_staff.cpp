// More users of a federation that was founded at level 9: two PACS gateways that report the same
// studies from different centres, and a regulator who decides on studies and writes messages.
#include "tests/sim/periodic_caller.hpp"

namespace vigie::sim {
namespace {

constexpr EstablishmentId imaging_hospital{person_hospital};
/// The scanner starts a study this often.
constexpr Time study_period = 40 * second;

std::string imaged_patient(std::uint64_t number, const std::string& born = "19510423") {
  return "vigie-sealed 1\nid.birth_name=CANARY\nid.birth_date=" + born +
         "\nid.ipp=" + std::to_string(number) + '\n';
}

/// What the PACS holds follows from the time, so both gateways see the same. Of every six studies,
/// one has another patient, one has no accession number, and one is deleted later.
class PacsGateway final : public PeriodicCaller {
 public:
  PacsGateway(Town& town, std::uint32_t number, SiteId home)
      : PeriodicCaller(town, Role::gateway, number, home, 6 * second) {}

 private:
  void act(const room::Room& room) override {
    const auto newest = static_cast<std::uint64_t>(town_.world.now() / study_period);
    const std::uint64_t number = newest - std::min(newest, chance_.below(3));
    const Time age = town_.world.now() - static_cast<Time>(number) * study_period;
    const NoteStudy study = study_at(number, age, room.applied());
    if (chance_.percent(40)) order(number, number);
    if (room.level() >= Level{10} && number % 2 == 0 && chance_.percent(30))
      add_second_order(number, study);
    caller_.send(study, [this, study](const Answer& answer) {
      if (answer.code == Errc::ok && answer.exam && chance_.percent(20))
        find_prior(study, answer.exam);
    });
    if (room.level() >= Level{11} && chance_.percent(25)) add_uncertain_order(number, study);
    if (room.level() >= Level{11} && chance_.percent(20)) add_late_result(newest);
    if (!chance_.percent(30)) return;
    caller_.send(NoteFinding{imaging_hospital,
                             accession_of(number),
                             {},
                             study.sealed,
                             "triage",
                             "1",
                             "haemorrhage",
                             static_cast<Verdict>(1 + number % 4)});
  }

  static std::string accession_of(std::uint64_t number) { return "PACS" + std::to_string(number); }
  static PatientKey patient_of(std::uint64_t number) { return {person_pacs, number + 1}; }

  static NoteStudy study_at(std::uint64_t number, Time age, LogIndex seen) {
    NoteStudy study{imaging_hospital, "9." + std::to_string(number)};
    const std::uint64_t patient = number % 6 == 1 ? number + 1000 : number;
    if (number % 6 != 3) study.accession = accession_of(number);
    study.sealed = imaged_patient(patient);
    study.patient = patient_of(patient);
    study.state = age < 20 * second ? StudyState::growing : StudyState::quiet;
    study.images = age < 10 * second ? 8 : age < 80 * second ? 24 : 48;
    if (number % 6 == 5 && age > 60 * second) study.state = StudyState::gone;
    study.seen = seen;
    return study;
  }

  /// Of the same patient. It gets no study, an old one, an MR or a localizer: see GuardRules.
  void add_second_order(std::uint64_t number, NoteStudy study) {
    const std::uint64_t kind = number / 2 % 4, second_number = number + 100'000;
    order(second_number, number);
    if (kind == 0) return;
    study.study = "7." + std::to_string(number);
    study.accession = accession_of(second_number);
    study.modality = kind == 2 ? Modality::mr : Modality::ct;
    if (kind == 1) study.date = "19990301";
    if (kind == 3) study.images = 0;
    caller_.send(std::move(study));
  }

  /// Its study names no hospital, has another birth date, or has only a former patient number.
  /// GuardRules knows such a study by its UID.
  void add_uncertain_order(std::uint64_t number, NoteStudy study) {
    const std::uint64_t own = number + 200'000, former = number + 300'000, kind = number % 3;
    study.study = "6." + std::to_string(number);
    study.accession = kind == 2 ? "" : accession_of(own);
    study.sealed = imaged_patient(kind == 2 ? former : own, kind == 1 ? "19600101" : "19510423");
    study.patient = patient_of(kind == 2 ? former : own);
    if (kind == 0) study.sealed += unknown_hospital_line;
    if (chance_.percent(60)) order(own, own, "id.former=" + std::to_string(former) + "^^^H^PI\n");
    caller_.send(study, [this, study](const Answer& answer) {
      if (answer.code == Errc::ok && answer.exam) find_prior(study, answer.exam);
    });
  }

  /// For an exam that may be signed by now, by either of its numbers, and not surely its patient's.
  void add_late_result(std::uint64_t newest) {
    const std::uint64_t number = newest - std::min(newest, chance_.below(12));
    caller_.send(NoteFinding{imaging_hospital,
                             number % 2 ? accession_of(number) : std::to_string(number),
                             {},
                             imaged_patient(number, number % 3 ? "19510423" : "19600101"),
                             "triage",
                             "2",
                             "haemorrhage",
                             static_cast<Verdict>(1 + chance_.below(4))});
  }

  void order(std::uint64_t number, std::uint64_t patient, const std::string& more = {}) {
    Request r;
    r.key = {LegalEntityId{imaging_hospital.value}, "PACS", std::to_string(number)};
    r.establishment = imaging_hospital;
    r.modality = Modality::ct;
    r.region = Region::head;
    r.age_class = AgeClass::adult;
    r.accessions = {accession_of(number)};
    r.sealed = imaged_patient(patient) + more;
    r.patient_key = patient_of(patient);
    caller_.send(Submit{{r}, accession_of(number)});
  }

  void find_prior(NoteStudy study, ExamId exam) {
    study.study = "8." + study.study;
    study.accession.clear();
    study.state = StudyState::prior;
    study.exam = exam;
    caller_.send(std::move(study));
  }
};

class ImagingRegulator final : public PeriodicCaller {
 public:
  explicit ImagingRegulator(Town& town)
      : PeriodicCaller(town, Role::regulator, person_imaging_regulator, {1}, 12 * second) {}

 private:
  void act(const room::Room& room) override {
    settle(room.state());
    const ExamId exam = town_.tracks.board().any(chance_, [](const Board::Row&) { return true; });
    if (!exam) return;
    if (town_.tracks.board().row(exam)->tasks.contains("images_stalled"))
      caller_.send(CloseTask{exam, TaskKind::images_stalled, "called"});
    const PostMessage message{
        exam, {1 + chance_.below(4)}, addressees()[chance_.below(5)], "CANARY"};
    caller_.send(message);
    if (chance_.percent(30)) caller_.send(message);
    caller_.send(ReadMessages{exam, chance_.percent(50) ? message.message : MessageId{}});
  }

  void settle(const room::State& state) {
    for (const Bits128& key : state.unmatched_of(imaging_hospital)) {
      const room::Unmatched& record = *state.unmatched().find(key);
      const bool waits = record.status <= room::UnmatchedStatus::offered;
      if (!waits || !chance_.percent(record.exam ? 50 : 10)) continue;
      const bool links = record.exam && chance_.percent(70);
      SettleStudy decision{record.exam, imaging_hospital, record.study.uid,
                           links ? StudyAction::link : StudyAction::dismiss, "checked"};
      caller_.send(decision);
      decision.action = StudyAction::unlink;
      if (links && chance_.percent(30)) caller_.send(decision);
    }
  }
};

}  // namespace

std::unique_ptr<Person> make_pacs_gateway(Town& town, std::uint32_t number, SiteId home) {
  return std::make_unique<PacsGateway>(town, number, home);
}

std::unique_ptr<Person> make_imaging_regulator(Town& town) {
  return std::make_unique<ImagingRegulator>(town);
}

}  // namespace vigie::sim
