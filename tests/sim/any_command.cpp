#include "tests/sim/any_command.hpp"

#include <algorithm>
#include <optional>

#include "actors/core/room/rules/shared_readings.hpp"
#include "tests/sim/hospital_orders.hpp"
#include "tests/sim/periodic_caller.hpp"
#include "tests/sim/text_rules.hpp"

namespace vigie::sim {
namespace {

/// Unstated, current, or from before the newest result.
LogIndex shown_results(Chance& chance, const room::State& state, const Exam& exam) {
  const LogIndex newest = room::result_index(state, exam);
  if (!newest || chance.percent(35)) return {};
  return chance.percent(70) ? newest : previous(newest);
}

/// Adds a line after any other, or replaces the last one.
std::string edited_text(Chance& chance, std::string text, const std::string& line) {
  if (chance.percent(30)) return text.substr(0, text.rfind('\n') + 1) + line;
  return text.insert(std::min(text.find('\n', chance.below(text.size() + 1)), text.size()),
                     '\n' + line);
}

class CommandGenerator {
 public:
  CommandGenerator(Chance& chance, const room::State& state, const room::Session& sender,
                   const Exam& exam)
      : chance_(chance), state_(state), sender_(sender), exam_(exam) {}

  Command any() {
    using N = CommandNumber;
    static constexpr N favoured[] = {N::set_urgency, N::close_task, N::revise_report, N::sign,
                                     N::settle_late, N::amend,      N::cancel};
    for (;;) {
      const std::size_t number = chance_.percent(25)
                                     ? static_cast<std::size_t>(chance_.one_of(favoured))
                                     : 1 + chance_.below(std::variant_size_v<Command> - 1);
      if (!command_info(number).is_for(sender_.role)) continue;
      if (auto command = numbered(static_cast<N>(number))) return std::move(*command);
    }
  }

  Command reading_step() {
    if (exam_.state == ExamState::offered) return AcceptOffer{exam_.id, exam_.epoch};
    if (awaits_answer_to_change(exam_) && chance_.percent(40))
      return answer_to_change(chance_, Role::reader, exam_);
    if (exam_.state == ExamState::reading && chance_.percent(10)) return text<Preliminary>();
    const bool may_split =
        exam_.state == ExamState::reading && !exam_.parent && exam_.children.size() < 2;
    if (may_split && chance_.percent(20))
      return AskRead{exam_.id, Purpose::region, Skill::general, pick<Region>(1, 2), {},
                     true,     "trauma"};
    return is_final(exam_.state) ? text<ReviseReport>() : text<Sign>();
  }

 private:
  /// Nothing: that command is not about an exam.
  std::optional<Command> numbered(CommandNumber number) {
    using N = CommandNumber;
    const ExamId id = exam_.id;
    const ExamRef ref{id, {}};
    const Request& order = exam_.request;
    const char* const why = "reason";
    // clang-format off
    switch (number) {
      case N::amend: return amend();
      case N::cancel: return Cancel{ref, why};
      case N::claim: return Claim{id};
      case N::release_claim: return ReleaseClaim{id};
      case N::ask_info: return AskInfo{id, "creatinine?"};
      case N::provide_info: return ProvideInfo{ref, "60 umol/l"};
      case N::accept: return Accept{id, "R1", protocol(), pick<Urgency>(0, 3), {}, {}, {}, revision()};
      case N::refuse: return Refuse{id, why, true};
      case N::revise_protocol: return ReviseProtocol{id, protocol(), why, coin() ? "" : no_injection_text, revision()};
      case N::ack_protocol: return AckProtocol{ref, exam_.protocol_version};
      case N::ack_change: return AckChange{ref, order.modality, order.side, order.procedure, revision()};
      case N::acquisition_started: return AcquisitionStarted{ref};
      case N::images_progress: return ImagesProgress{ref, 60 * pick<std::uint32_t>(1, 3), 120};
      case N::acquisition_complete:
        return AcquisitionComplete{ref, {}, {}, coin() ? 120u : 0u, chance_.percent(20), coin() ? "" : "9 mGy.cm"};
      case N::record_dose: return RecordDose{ref, std::to_string(chance_.below(900)) + " mGy.cm"};
      case N::accept_offer: return AcceptOffer{id, epoch()};
      case N::decline_offer: return DeclineOffer{id, epoch(), pick<DeclineReason>(1, 4)};
      case N::release: return Release{id, epoch(), why};
      case N::suspend: return Suspend{id, epoch()};
      case N::want_images: return WantImages{id, epoch(), why};
      case N::preliminary: return text<Preliminary>();
      case N::sign: return text<Sign>();
      case N::revise_report: return text<ReviseReport>();
      case N::settle_late:
        return SettleLate{id, exam_.reports.empty() ? ReportId{1} : chance_.one_of(exam_.reports).id, coin()};
      case N::ask_read: return AskRead{id, pick<Purpose>(1, 5), Skill::general, Region::head, {}, coin(), why};
      case N::set_urgency: return SetUrgency{ref, pick<Urgency>(0, 3), why};
      case N::hold: return Hold{id, why};
      case N::resume: return Resume{id};
      case N::take_over: return TakeOver{id, why};
      case N::direct: return Direct{id, {person_reader + pick<std::uint32_t>(0, 5)}, why};
      case N::pin: return Pin{id, coin(), why};
      case N::bypass: return Bypass{id, why};
      case N::answer_cancel: return AnswerCancel{id, coin(), why};
      case N::hand_over: return HandOver{ref, coin(), why};
      case N::tell_result: return TellResult{id, "ward", "it bleeds", shown_results(chance_, state_, exam_)};
      case N::ack_critical: return AckCritical{ref, shown_results(chance_, state_, exam_)};
      case N::ack_report: return AckReport{ref, {pick<std::uint16_t>(1, 2)}};
      case N::close_task: return close_task();
      case N::link_order: return LinkOrder{id, {order.key.legal_entity, "H", "L" + std::to_string(id.value)}};
      case N::add_finding: return AddFinding{ref, "gleamer", "2", "haemorrhage"};
      case N::settle_study: return SettleStudy{id, {}, "1.2.3", pick<StudyAction>(1, 3), why};
      case N::reopen: return Reopen{id, why};
      case N::resend_report: return ResendReport{id, {}, why};
      case N::post_message: return PostMessage{id, {chance_.draw() | 1}, addressees()[chance_.below(5)], "call me"};
      case N::read_messages: return ReadMessages{id};
      case N::read_here: return ReadHere{id, why};
      case N::ack_instructions: return AckInstructions{ref, instruction(), coin()};
      case N::record_call: return RecordCall{id, "scanner", instruction()};
      case N::defer_wait: return DeferWait{id, wait_name(), pick<std::uint32_t>(0, 40), why};
      case N::confirm_report: return ConfirmReport{id, revision()};
      default: return std::nullopt;
    }
    // clang-format on
  }

  /// Mostly repeats the sender's last text that was not sent, as its review requires.
  template <class C>
  Command text() {
    constexpr bool is_revision = std::is_same_v<C, ReviseReport>;
    C command;
    command.exam = exam_.id;
    command.report = {chance_.draw() | 1};
    command.text = "text " + std::to_string(chance_.below(chance_.percent(25) ? 3 : 1'000'000));
    command.critical = chance_.percent(88) ? "" : coin() ? "embolism" : "bleed";
    command.revision = revision();
    if (state_.scalars().level >= Level{13}) {
      if (chance_.percent(6)) command.text += '\n' + typed_heading(coin(), command.text);
      command.side_check.is_open = chance_.percent(5);
      command.side_check.is_queued = chance_.percent(25);
    }
    if constexpr (is_revision) {
      command.kind = pick<ReportKind>(4, 6);
      command.seen = shown_results(chance_, state_, exam_);
      if (command.kind == ReportKind::correction && !exam_.regions.empty() && coin())
        command.text =
            edited_text(chance_, room::whole_report(state_, exam_, {}).text, command.text);
    } else {
      command.epoch = epoch();
    }
    std::vector<Report> stored = exam_.reports;
    stored.insert(stored.end(), exam_.held_texts.begin(), exam_.held_texts.end());
    if (const RegionText* main = room::main_text(exam_); main && !is_revision)
      stored.push_back(main->text);
    for (const Report& own : stored) {
      const bool is_replaced = is_revision && own.kind == ReportKind::preliminary;
      if (own.author != sender_.person || is_replaced) continue;
      if (!chance_.percent(own.version || own.settled ? 10 : 85)) continue;
      if (coin()) command.report = own.id;
      if (chance_.percent(90)) command.text = own.text, command.critical = own.critical;
      if constexpr (is_revision) {
        if (own.kind >= ReportKind::addendum && chance_.percent(80)) command.kind = own.kind;
      }
    }
    if constexpr (is_revision) command.side_check.is_open &= command.kind != ReportKind::withdrawal;
    if constexpr (std::is_same_v<C, Sign>) add_shown_readings(chance_, state_, command);
    return command;
  }

  std::optional<Command> amend() {
    if (exam_.parent) return std::nullopt;  // it has no order
    Amend change{without_patient_and_procedure(exam_.request), "XO"};
    if (coin()) change.request.side = pick<Side>(1, 3);
    change.request.asked = pick<Urgency>(1, 3);
    return change;
  }

  template <class T>
  T pick(std::int64_t first, std::int64_t last) {
    return static_cast<T>(chance_.between(first, last));
  }
  bool coin() { return chance_.percent(50); }
  const char* protocol() { return chance_.percent(80) ? "TDM v1" : "AVC v3"; }
  Epoch epoch() { return {exam_.epoch.origin, chance_.percent(90) ? exam_.epoch.index : 1}; }
  std::uint32_t revision() {
    const std::uint32_t current = exam_.stops.revision();
    return chance_.percent(70) ? current : pick<std::uint32_t>(0, current);
  }
  std::uint32_t instruction() {
    return pick<std::uint32_t>(0, before_first_instruction + exam_.instructions_issued);
  }
  std::string wait_name() {
    static constexpr const char* steps[] = {"regulator", "scan", "hold", "reader", "report"};
    return coin() ? std::string(name_of(task())) : chance_.one_of(steps);
  }
  CloseTask close_task() {
    CloseTask close{exam_.id, task(), "reason", revision()};
    const auto open = std::ranges::find(exam_.tasks, close.task, &Task::kind);
    if (open != exam_.tasks.end()) close.seen = open->newest_item;
    return close;
  }
  TaskKind task() {
    if (exam_.tasks.empty()) return pick<TaskKind>(1, task_kind_count - 1);
    return chance_.one_of(exam_.tasks).kind;
  }

  Chance& chance_;
  const room::State& state_;
  const room::Session& sender_;
  const Exam& exam_;
};

class ErraticUser final : public PeriodicCaller {
 public:
  ErraticUser(Town& town, Role role, std::uint32_t number, SiteId home)
      : PeriodicCaller(town, role, number, home, role == Role::reader ? 4 * second : 20 * second) {}

 private:
  void act(const room::Room& room) override {
    const room::Session* session = room.state().sessions().find(caller_.session().id());
    if (!session || session->role != Role::reader || chance_.percent(20))
      return send_any_command(town_, chance_, caller_);
    if (!session->exam && session->mode != ReaderMode::free) return caller_.send(SetReader{});
    const ExamId id = session->exam && chance_.percent(75) ? session->exam : any_signed(*session);
    const Exam* exam = room.state().exams().find(id);
    if (!exam) return;
    const auto command = chance_.percent(75) ? next_reading_step : any_command;
    caller_.send(as_sent_by(session->person, command(chance_, room.state(), *session, *exam)));
  }

  ExamId any_signed(const room::Session& session) {
    return town_.tracks.board().any(chance_, [&](const Board::Row& row) {
      return row.reader == session.person && is_final(row.state) && !row.parent;
    });
  }
};

}  // namespace

Command any_command(Chance& chance, const room::State& state, const room::Session& sender,
                    const Exam& exam) {
  return CommandGenerator(chance, state, sender, exam).any();
}

Command next_reading_step(Chance& chance, const room::State& state, const room::Session& reader,
                          const Exam& exam) {
  return CommandGenerator(chance, state, reader, exam).reading_step();
}

void add_shown_readings(Chance& chance, const room::State& state, Sign& sign) {
  const Exam* exam = state.exams().find(sign.exam);
  if (!exam) return;
  sign.seen = shown_results(chance, state, *exam);
  const auto draft = room::draft_to_countersign(state, *exam);
  if (!draft || chance.percent(50)) return;
  if (chance.percent(20)) {
    sign.countersigns = previous(draft->index);
    return;
  }
  sign.countersigns = draft->index;
  if (chance.percent(70))
    sign.text = chance.percent(40) ? draft->text : edited_text(chance, draft->text, sign.text);
  if (chance.percent(70)) sign.critical = draft->critical;
}

std::string usual_text(PersonId reader, ExamId exam) {
  return "exam " + std::to_string(exam.value) + " read by " + std::to_string(reader.value);
}

Command as_sent_by(PersonId sender, Command command) {
  const auto omit = []<class C>(C& one) {
    if constexpr (requires { one.revision = 0u; } && !std::is_same_v<C, ConfirmReport>)
      one.revision = 0;
    if constexpr (requires { one.seen = LogIndex{}; }) one.seen = {};
    if constexpr (requires { one.through = 0u; }) one.through = 0;
    if constexpr (requires { one.countersigns; }) one.countersigns = {};
  };
  if (sender.value % 4 == 1) std::visit(omit, command);
  return command;
}

bool awaits_answer_to_change(const Exam& exam) {
  return has(exam.flags, ExamFlag::unacked_change) || !exam.stops.unreviewed.empty() ||
         std::ranges::contains(exam.tasks, TaskKind::ack_change, &Task::kind);
}

Command answer_to_change(Chance& chance, Role sender, const Exam& exam) {
  const Request& order = exam.request;
  const std::uint32_t revision = exam.stops.revision();
  const std::uint64_t roll = chance.below(100);
  if (roll < 15) return CloseTask{exam.id, TaskKind::ack_change, "phoned", revision};
  if (sender != Role::reader || (roll < 55 && !exam.reports.empty()))
    return ConfirmReport{exam.id, revision};
  if (roll < 75 || !is_final(exam.state))
    return AckChange{{exam.id, {}}, order.modality, order.side, order.procedure, revision};
  const ReportId id{chance.draw() | 1};
  ReviseReport text{exam.id, id, roll < 92 ? ReportKind::correction : ReportKind::withdrawal,
                    "text " + std::to_string(id.value % 1'000'000)};
  text.revision = revision;
  return text;
}

void attend_to_changes(Town& town, Chance& chance, Caller& caller) {
  const actors::Host* host = town.centre(caller.door()).host();
  if (!host || host->room().level() < Level{12}) return;
  const room::State& state = host->room().state();
  const room::Session* sender = state.sessions().find(caller.session().id());
  if (!sender) return;
  for (const ExamId id : state.reported()) {
    const Exam& exam = *state.exams().find(id);
    const bool is_theirs = sender->role != Role::reader || exam.reader == sender->person;
    if (!is_theirs || !awaits_answer_to_change(exam) || chance.percent(50)) continue;
    caller.send(as_sent_by(sender->person, answer_to_change(chance, sender->role, exam)));
    if (sender->role != Role::reader)
      caller.send(CloseTask{id, TaskKind::review_change, "phoned", exam.stops.revision()});
    return;
  }
}

void send_any_command(Town& town, Chance& chance, Caller& caller, EstablishmentId hospital) {
  const actors::Host* host = town.centre(caller.door()).host();
  if (!host || host->room().level() < Level{11}) return;
  const room::State& state = host->room().state();
  // The checks of local rooms follow every message about the feed hospitals' orders.
  const ExamId id = town.tracks.board().any(chance, [&](const Board::Row& row) {
    return hospital ? row.establishment == hospital : row.establishment.value < feed_hospital;
  });
  const room::Session* session = state.sessions().find(caller.session().id());
  const Exam* exam = state.exams().find(id);
  if (session && exam)
    caller.send(as_sent_by(session->person, any_command(chance, state, *session, *exam)));
}

std::unique_ptr<Person> make_erratic_user(Town& town, Role role, std::uint32_t number,
                                          SiteId home) {
  return std::make_unique<ErraticUser>(town, role, number, home);
}

}  // namespace vigie::sim
