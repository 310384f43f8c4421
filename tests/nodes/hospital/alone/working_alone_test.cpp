// Which room gets a hospital's message while its centre works alone, and the replay afterwards.
#include <poll.h>
#include <stdlib.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>
#include <set>
#include <stdexcept>

#include "nodes/hospital/alone/message_router.hpp"
#include "tests/nodes/hospital/hospital_line.hpp"

namespace vigie::orders {
namespace {

using Phase = LocalRoomPort::Phase;

/// A second, ordinary room stands for the local one.
struct SecondRoom final : LocalRoomPort {
  explicit SecondRoom(Hospital& of) : shared(of) {}
  Phase phase() const override { return current; }
  bool is_frozen() const override { return frozen; }
  void propose(Command command, std::function<void(const Answer&)> done) override {
    if (refuses_changes && !std::holds_alternative<NoteRefusedMessage>(command))
      return done(refuse(Error{Errc::program_fault, {}}));
    room.propose(std::move(command), std::move(done));
  }
  void find(std::vector<ExamQuery> queries,
            std::function<void(std::vector<std::vector<Exam>>)> done) override {
    room.find(std::move(queries), std::move(done));
  }
  void recall(std::vector<MemoKey> keys, std::function<void(std::vector<Memo>)> done) override {
    done(room::recall(room.night.room.state(), keys, &shared.night.room.state()));
  }
  void catch_up(std::function<void(Errc)> done) override { done(Errc::ok); }
  void stored_reports(std::function<void(std::vector<FileReport>)> done) override { done({}); }
  void take_over(ExamId id, std::function<void(const Answer&)> done) override {
    const Exam exam = room::look_up(shared.night.room.state(), {{{id, {}}, {}}}).at(0).at(0);
    const Answer answer = room.night.submit(room::test::marseille, exam.request, exam.message_id);
    if (!exam.protocol.empty()) room.night.accepted(answer.exam);
    if (stage_of(exam) >= ExamState::ready) room.night.complete(answer.exam);
    outdated.insert(answer.exam);
    done(answer);
  }
  void outdated_copies(std::function<void(std::vector<Exam>)> done) override {
    std::vector<Exam> copies;
    for (const ExamId id : outdated) copies.push_back(room.night.exam(id));
    done(std::move(copies));
  }
  void confirm_copy(ExamId copy, std::function<void(const Answer&)> done) override {
    outdated.erase(copy);
    done({});
  }

  std::set<ExamId> outdated;
  Hospital& shared;
  Hospital room;
  Phase current = Phase::open;
  bool frozen = false;
  bool refuses_changes = false;
};

/// The shared room's intake. With `is_full`, it takes nothing but the note of a refusal.
struct SharedIntake final : Intake {
  explicit SharedIntake(Hospital& of) : room(of) {}
  void propose(Command command, std::function<void(const Answer&)> done) override {
    if (is_full && !std::holds_alternative<NoteRefusedMessage>(command)) {
      return done(refuse(Error{Errc::limit_reached, {}}));
    }
    room.propose(std::move(command), std::move(done));
  }

  Hospital& room;
  bool is_full = false;
};

class WorkingAlone : public testing::Test {
 protected:
  WorkingAlone() {
    std::string name = testing::TempDir() + "vigie-alone-XXXXXX";
    folder = ::mkdtemp(name.data());
    restart();
  }
  ~WorkingAlone() override {
    router.reset();
    ::close(wake_fd);
    std::filesystem::remove_all(folder);
  }

  void restart() {
    router.reset();
    inbox->take();
    router.emplace(
        room::test::marseille, hospital::OrderRun::Ports{intake, shared, inbox}, local,
        folder / "messages", "test",
        [this](const hospital::StoredMessage& message) -> Result<hospital::Received> {
          if (throws_on(message.content, Bug::in_parser)) throw std::out_of_range("substr");
          hospital::Received all = received(message.content), some = all;
          some.orders.clear();
          for (const std::size_t i : message.positions) some.orders.push_back(all.orders.at(i));
          return some;
        },
        [this](const hospital::StoredMessage& message) { lost.push_back(message.content); });
    router->load();
  }

  hospital::Received received(const std::string& content) {
    const auto message = hl7::Message::parse(content, {});
    hospital::Received out{
        &feed,
        {std::make_shared<Directory>(shared.night.room.directory()), "test", false},
        "M",
        hl7::map_message(*message, shared.feed, {2026, 3, 14}).value(),
        {}};
    if (throws_on(content, Bug::in_planner))
      out.context.time.offset_minutes = [](UtcTime) -> int { throw std::out_of_range("substr"); };
    return out;
  }

  enum class Bug { none, in_parser, in_planner };
  bool throws_on(const std::string& content, Bug where) const {
    return bug == where && content.find("AUBIN") != std::string::npos;
  }

  hospital::Verdict verdict_on(const std::string& segments, const std::string& type) {
    const std::string content = "MSH|^~\\&|RIS|TIMONE|VIGIE|GARDE|20260314210000||" + type + "|L" +
                                std::to_string(++sent) + "|P|2.5.1\r" + segments;
    std::optional<hospital::Verdict> verdict;
    router->run(received(content), content, [&](hospital::Verdict v) { verdict = std::move(v); });
    while (!verdict) {
      pollfd posted{wake_fd, POLLIN, 0};
      if (!run_posted()) ::poll(&posted, 1, -1);  // waits for the store's thread
    }
    return *verdict;
  }
  hl7::Stored send(const std::string& segments, const std::string& type = "ORM^O01") {
    return stored(std::get<hl7::Answer>(verdict_on(segments, type).answer));
  }
  bool run_posted() {
    const auto posted = inbox->take();
    for (const auto& work : posted) work();
    return !posted.empty();
  }
  void settle() {
    while (run_posted()) {
    }
  }
  void start_return() {
    local.current = Phase::returning;
    router->resume_replay();
    settle();
  }
  void read_here() {
    local.take_over(shared.exams().at(0).id, [&](const Answer&) { router->on_read_here(); });
    settle();
  }
  /// The shared room has Léa's left ankle, at that stage.
  void ordered_before(ExamState state) {
    shared.order(lea + limb("NW", "L"));
    bring_to(shared, state);
  }

  Bug bug = Bug::none;  ///< that Léa's messages meet
  std::vector<std::string> lost;
  Hospital shared;
  SharedIntake intake{shared};
  SecondRoom local{shared};
  hospital::LiveFeed feed;
  std::filesystem::path folder;
  int wake_fd = ::eventfd(0, EFD_NONBLOCK), sent = 0;
  std::shared_ptr<hospital::Inbox> inbox = std::make_shared<hospital::Inbox>(wake_fd);
  std::optional<hospital::MessageRouter> router;
};

TEST_F(WorkingAlone, ANewOrderAndItsLaterMessagesGoToTheLocalRoomAlsoDuringTheReturn) {
  EXPECT_EQ(send(lea + limb("NW", "L")), hl7::Stored::local);
  EXPECT_EQ(send(lea + limb("NW", "L")), hl7::Stored::duplicate);
  start_return();
  EXPECT_EQ(send(lea + limb("XO", "R")), hl7::Stored::local);
  EXPECT_EQ(local.room.exams().at(0).request.side, Side::right);
  EXPECT_TRUE(shared.exams().empty());
  EXPECT_EQ(send(noe + orc("NW", "B1")), hl7::Stored::replicated);
  EXPECT_EQ(shared.exams().size(), 1u);
  EXPECT_EQ(local.room.exams().size(), 1u);
}

TEST_F(WorkingAlone, ImagesCompleteMakeASharedOrderReadyOnlyLocallyAndWithItsStoredAllergy) {
  ordered_before(ExamState::protocolled);
  EXPECT_EQ(send("EVN|A08\r" + lea + "AL1|1||^Iode\r", "ADT^A08"), hl7::Stored::local);
  EXPECT_TRUE(local.room.exams().empty());
  EXPECT_EQ(send(lea + limb("SC^CM", "")), hl7::Stored::local);
  const Exam exam = local.room.exams().at(0);
  EXPECT_EQ(exam.state, ExamState::ready);
  EXPECT_EQ(exam.request.side, Side::left);
  EXPECT_TRUE(shows(exam, {}, "Iode"));
  start_return();
  EXPECT_TRUE(shows(shared.exams().at(0), {}, "Iode"));
  EXPECT_EQ(shared.exams().at(0).state, ExamState::protocolled);
}

TEST_F(WorkingAlone, ImagesCompleteOfAnUnknownOrderMakeARequest) {
  EXPECT_EQ(send(lea + orc("SC^CM", "A9")), hl7::Stored::local);
  EXPECT_EQ(local.room.exams().at(0).state, ExamState::requested);
  EXPECT_FALSE(has(local.room.exams().at(0).flags, ExamFlag::announced));
}

TEST_F(WorkingAlone, MessagesAboutAReadyExamSurviveARestartAndAreReplayedInOrder) {
  ordered_before(ExamState::ready);
  for (const char* side : {"B", "R"}) EXPECT_EQ(send(lea + limb("XO", side)), hl7::Stored::local);
  EXPECT_EQ(send(lea + limb("SC^CM", "")), hl7::Stored::local);
  restart();
  router->resume_replay();
  settle();
  EXPECT_EQ(router->stored_messages(), 3u);
  EXPECT_TRUE(local.room.exams().empty());
  EXPECT_EQ(shared.exams().at(0).request.side, Side::left);
  start_return();
  EXPECT_EQ(shared.exams().at(0).request.side, Side::right);
  EXPECT_EQ(router->failed_replays(), 0u);
  restart();
  EXPECT_TRUE(std::filesystem::is_empty(folder / "messages"));
}

TEST_F(WorkingAlone, AChangeOvertakesOnlyTheStoredMessagesAboutOthers) {
  ordered_before(ExamState::ready);
  for (int i = 0; i < 3; ++i) send(noe, "ADT^A08");
  send(lea, "ADT^A08");
  send(lea + limb("XO", "R"));
  restart();
  local.current = Phase::returning;
  router->resume_replay();
  while (router->stored_messages() > 3) ASSERT_TRUE(run_posted());
  const Request request = shared.exams().at(0).request;
  EXPECT_EQ(request.side, Side::right);
  EXPECT_FALSE(router->expedite(request.key, request.patient_key));
}

TEST_F(WorkingAlone, ACancellationOfAnUnknownOrderDoesNotOvertakeTheMergeOfItsPatient) {
  const std::string merged = pid("3003", "Léa");
  send(merged + "MRG|1001^^^TIMONE^PI\r", "ADT^A40");
  send(merged + limb("CA", "L"));
  ordered_before(ExamState::requested);  // at another centre, during the cut
  const Request request = shared.exams().at(0).request;
  local.current = Phase::returning;
  router->resume_replay();
  while (router->stored_messages() > 1) ASSERT_TRUE(run_posted());
  EXPECT_TRUE(router->expedite(request.key, {})) << "the cancellation is still stored";
  settle();
  EXPECT_EQ(shared.exams().at(0).state, ExamState::cancelled);
}

TEST_F(WorkingAlone, AMergeWithOnlyAnInsReachesBothRooms) {
  const auto under = [](const std::string& ins) {
    return "PID|1||" + ins + "^^^^INS||AUBIN^Léa\r";
  };
  shared.order(under("2801") + orc("NW", "A1"));
  bring_to(shared, ExamState::ready);
  send(under("2801") + orc("NW", "A2"));
  send(under("2802") + "MRG|2801^^^^INS\r", "ADT^A40");
  EXPECT_EQ(identity::patient_of({}, local.room.exams().at(0).request.sealed).ins, "2802");
  start_return();
  EXPECT_EQ(identity::patient_of({}, shared.exams().at(0).request.sealed).ins, "2802");
}

TEST_F(WorkingAlone, ARestoredMessageDoesNotUndoALaterChange) {
  ordered_before(ExamState::ready);
  send(lea + limb("XO", "B"));
  settle();
  shared.order(lea + limb("XO", "R"));
  local.frozen = true;
  local.current = Phase::closed;
  EXPECT_EQ(std::get<Errc>(verdict_on(lea + limb("XO", "L"), "ORM^O01").answer), Errc::no_leader);
  start_return();
  EXPECT_EQ(shared.exams().at(0).request.side, Side::right);
  EXPECT_TRUE(room::has_task(shared.exams().at(0), TaskKind::refused_message));
}

TEST_F(WorkingAlone, ANewerMessageWaitsBehindAStoredOneAboutItsOrder) {
  ordered_before(ExamState::ready);
  send(lea + limb("XO", "B"));
  settle();
  local.current = Phase::closed;
  EXPECT_EQ(send(noe + orc("NW", "B1")), hl7::Stored::replicated);
  EXPECT_EQ(send(lea + limb("XO", "R")), hl7::Stored::local);
  settle();
  EXPECT_EQ(shared.exams().at(0).request.side, Side::right);
  EXPECT_FALSE(router->is_needed());
}

TEST_F(WorkingAlone, AnExamThatIsReadHereGetsTheStoredAndTheLaterChanges) {
  ordered_before(ExamState::ready);
  send(lea + limb("XO", "R"));
  read_here();
  EXPECT_EQ(local.room.exams().at(0).request.side, Side::right);
  send(lea + limb("XO", "B"));
  EXPECT_EQ(local.room.exams().at(0).request.side, Side::both);
  start_return();
  EXPECT_EQ(shared.exams().at(0).request.side, Side::both);
}

TEST_F(WorkingAlone, ACopyThatCannotTakeTheChangeThatHaltedTheNodeGetsATask) {
  ordered_before(ExamState::ready);
  send(lea + limb("XO", "R"));
  local.refuses_changes = true;
  read_here();
  EXPECT_TRUE(has_task(local.room.exams().at(0), TaskKind::refused_message));
  EXPECT_TRUE(local.outdated.empty());
}

TEST_F(WorkingAlone, ACopyGetsTheStoredChangesAfterACrashAndOnlyOnce) {
  ordered_before(ExamState::ready);
  for (const char* side : {"B", "R"}) send(lea + limb("XO", side));
  local.take_over(shared.exams().at(0).id, [](const Answer&) {});
  for (int start = 0; start < 2; ++start) {
    restart();
    router->resume_replay();
    settle();
    EXPECT_EQ(local.room.exams().at(0).request.side, Side::right);
    EXPECT_EQ(local.room.night.count(EventKind::procedure_changed), 2u);
  }
}

TEST_F(WorkingAlone, TheStoredChangesAreKnownByExamUntilTheirReplay) {
  using Kind = StoredChange::Kind;
  ordered_before(ExamState::ready);
  const ExamId exam = shared.exams().at(0).id;
  send(lea + limb("SC^CM", ""));
  EXPECT_TRUE(router->stored_changes().empty());
  for (const char* side : {"B", "R"}) send(lea + limb("XO", side));
  send(lea + limb("CA", ""));
  restart();
  EXPECT_EQ(router->stored_changes(),
            (std::vector<StoredChange>{{exam, Kind::cancel}, {exam, Kind::side}}));
  start_return();
  EXPECT_TRUE(router->stored_changes().empty());
}

TEST_F(WorkingAlone, ACancellationThatTheCopyHasIsLeftToItsImport) {
  ordered_before(ExamState::ready);
  send(lea + limb("CA", ""));
  read_here();
  ASSERT_TRUE(has(local.room.exams().at(0).flags, ExamFlag::cancel_asked));
  start_return();
  EXPECT_FALSE(has(shared.exams().at(0).flags, ExamFlag::cancel_asked));
  EXPECT_EQ(router->failed_replays(), 0u);
  EXPECT_EQ(router->stored_messages(), 0u);
}

TEST_F(WorkingAlone, AMessageThatTheSharedRoomCannotTakeBecomesATask) {
  ordered_before(ExamState::ready);
  send(lea + limb("XO", "R"));
  intake.is_full = true;
  for (int i = 1; i < hospital::MessageReplay::tries_max; ++i) start_return();
  EXPECT_EQ(router->stored_messages(), 1u);
  start_return();
  EXPECT_EQ(router->stored_messages(), 0u);
  EXPECT_TRUE(has_task(shared.exams().at(0), TaskKind::refused_message));
}

TEST_F(WorkingAlone, AMessageThatThrowsIsRefusedAndTheNextIsTaken) {
  ordered_before(ExamState::ready);
  bug = Bug::in_planner;
  const hospital::Verdict verdict = verdict_on(lea + limb("XO", "R"), "ORM^O01");
  ASSERT_TRUE(hospital::refusal_in(verdict));
  EXPECT_EQ(static_cast<int>(hospital::refusal_in(verdict)->code), 207);
  EXPECT_EQ(router->stored_messages(), 0u);
  EXPECT_EQ(send(noe + orc("NW", "B1")), hl7::Stored::local);
}

TEST_F(WorkingAlone, AStoredMessageThatThrowsIsReportedAndDoesNotBlockTheNext) {
  ordered_before(ExamState::ready);
  shared.order(noe + orc("NW", "B1"));
  shared.night.accepted(shared.exams().at(1).id);
  shared.night.complete(shared.exams().at(1).id);
  for (const Bug where : {Bug::in_parser, Bug::in_planner}) {
    const std::string note = "note " + std::to_string(sent);
    local.current = Phase::open;
    bug = Bug::none;
    send(lea + limb("XO", "R"));
    send(noe + orc("XO", "B1") + "NTE|1||" + note + "\r");
    bug = where;
    start_return();
    EXPECT_EQ(router->stored_messages(), 0u);
    EXPECT_TRUE(shows(shared.exams().at(1), {}, note));
  }
  EXPECT_EQ(lost.size(), 2u);
  EXPECT_EQ(router->failed_replays(), 2u);
}

TEST_F(WorkingAlone, AnotherPatientUnderASharedExamsNumberGetsAnotherKey) {
  ordered_before(ExamState::ready);
  EXPECT_EQ(send(noe + limb("NW", "L")), hl7::Stored::local);
  EXPECT_NE(local.room.exams().at(0).request.key, shared.exams().at(0).request.key);
  send(lea + limb("XO", "B"));
  send(noe + limb("XO", "R"));
  ASSERT_EQ(local.room.exams().size(), 1u);
  EXPECT_EQ(Hospital::patient_of(local.room.exams()[0]), "Noé");
  EXPECT_EQ(local.room.exams()[0].request.side, Side::right);
  EXPECT_EQ(router->stored_messages(), 1u);
}

TEST_F(WorkingAlone, OneMessageIsSplitBetweenTheRooms) {
  shared.order(lea + "AL1|1||^Iode\r" + limb("NW", "L"));
  bring_to(shared, ExamState::ready);
  EXPECT_EQ(send(lea + limb("XO", "R") + orc("NW", "A2")), hl7::Stored::local);
  ASSERT_EQ(local.room.exams().size(), 1u);
  EXPECT_TRUE(shows(local.room.exams()[0], {}, "Iode"));
  start_return();
  ASSERT_EQ(shared.exams().size(), 1u);
  EXPECT_EQ(shared.exams()[0].request.side, Side::right);
}

TEST_F(WorkingAlone, ARefusedReplayOpensATask) {
  ordered_before(ExamState::reading);
  EXPECT_EQ(send(lea + limb("CA", "")), hl7::Stored::local);
  start_return();
  EXPECT_TRUE(has_task(shared.exams().at(0), TaskKind::refused_message));
  EXPECT_EQ(router->failed_replays(), 1u);
  EXPECT_EQ(router->stored_messages(), 0u);
}

TEST_F(WorkingAlone, AStoredChangeDoesNotOverwriteOneFromAnotherCentre) {
  ordered_before(ExamState::ready);
  send(lea + limb("XO", "R"));
  Request both =
      room::look_up(shared.night.room.state(), {{{shared.exams()[0].id, {}}, {}}})[0][0].request;
  both.side = Side::both;
  ASSERT_EQ(shared.night.node(room::test::lyon, Amend{both, "LYON"}).code, Errc::ok);
  start_return();
  EXPECT_EQ(shared.exams().at(0).request.side, Side::both);
  EXPECT_TRUE(has_task(shared.exams().at(0), TaskKind::refused_message));
}

TEST_F(WorkingAlone, AMessageThatCannotBeWrittenIsNotAcknowledged) {
  std::ofstream(folder / "messages") << "a file in the place of the folder";
  EXPECT_EQ(std::get<Errc>(verdict_on(lea + orc("CA", "A9"), "ORM^O01").answer), Errc::io_error);
  EXPECT_EQ(router->stored_messages(), 0u);
}

TEST_F(WorkingAlone, ADamagedFileIsCountedAndKept) {
  send(lea + orc("CA", "A9"));
  std::ofstream(folder / "messages" / "1", std::ios::app) << 'x';
  restart();
  EXPECT_EQ(router->stored_messages(), 0u);
  EXPECT_EQ(router->failed_replays(), 1u);
  EXPECT_TRUE(std::filesystem::exists(folder / "messages" / "1.damaged"));
}

TEST_F(WorkingAlone, AFullStoreRefusesAMessage) {
  hospital::MessageStore small(folder / "small", inbox, 1000);
  Errc code = Errc::ok;
  small.add({"RIS", {}, {1}, {}, "MSH"}, [&](Errc result) { code = result; });
  EXPECT_EQ(code, Errc::limit_reached);
}

TEST_F(WorkingAlone, ALocalOrderMeetsWhatEitherRoomRemembers) {
  shared.send("ADT^A04", lea + "AL1|1|DA|^Iode\r");
  send(lea + "AL1|1|DA|^Latex\r", "ADT^A08");
  EXPECT_EQ(send(lea + orc("CA", "A1")), hl7::Stored::local);
  send(lea + orc("NW", "A1"));
  const Exam exam = local.room.exams().at(0);
  EXPECT_EQ(shown(exam, "allergy"), "Iode\nLatex\n");
  EXPECT_TRUE(has_task(exam, TaskKind::review_change));
}

}  // namespace
}  // namespace vigie::orders
