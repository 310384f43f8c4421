// Marseille is cut off, works alone and returns.
#include <gtest/gtest.h>

#include <functional>
#include <nlohmann/json.hpp>
#include <set>

#include "actors/core/room/rules/instructions.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/node/failpoint.hpp"
#include "tests/actors/host/stories.hpp"

namespace vigie::actors::test {
namespace {

using room::test::p_lead, room::test::p_mia;

Options working_alone(WorksAlone how, Millis close_after) {
  Options options;
  options.is_overseas = true;
  options.local_timing = LocalTiming{20_s, 10_s};
  options.change_founding = [=](Directory& directory) {
    directory.rules.close_after = close_after;
    for (vigie::Site& site : directory.sites) site.works_alone = how;
    for (Person& person : directory.people) {
      if (person.id == p_admin) person.roles.add(Role::auditor);
    }
    for (Establishment& hospital : directory.establishments) {
      hospital.doors = {marseille};
      if (hospital.id == room::test::pellegrin) hospital.doors.push_back(bordeaux);
    }
  };
  return options;
}

struct Island : Cluster {
  explicit Island(WorksAlone how = WorksAlone::automatic, Millis close_after = 12_h)
      : Cluster(working_alone(how, close_after)) {
    require([&] { return all_in_service(*this) && shared().room().level() == level_max; }, 30_s);
    run(2_s);
  }

  Node& node() { return at(marseille); }
  Host& shared() { return host(marseille); }
  Host& local_host() { return *node().rooms->local(); }
  const LocalStatus& status() { return node().rooms->status(); }
  bool reaches(LocalState state, Millis span = 60_s) {
    return run_until([&] { return node().is_up() && status().state == state; }, span);
  }
  void work_alone() {
    cut(marseille);
    ASSERT_TRUE(reaches(LocalState::open));
  }
  void restart() {
    kill(marseille);
    start(marseille);
    run(1_ms);
  }
  Answer await(const std::shared_ptr<std::vector<Answer>>& answers) {
    EXPECT_TRUE(run_until([&] { return !answers->empty(); }, 20_s));
    return answers->empty() ? refuse(Error{Errc::timeout, {}}) : answers->front();
  }
  /// As the MLLP listener proposes to the local room.
  Answer take(Command command) {
    auto answers = std::make_shared<std::vector<Answer>>();
    node().rooms->propose_local(now(), std::move(command),
                                [answers](const Answer& answer) { answers->push_back(answer); });
    node().dirty = true;
    return await(answers);
  }
  const Exam& local_exam(ExamId id) { return *local_host().room().state().exams().find(id); }
  bool goes_final(Submit submit) {
    const Answer answer = take(std::move(submit));
    EXPECT_EQ(answer.code, Errc::ok) << answer.text;
    return answer.exam && !has(local_exam(answer.exam).flags, ExamFlag::goes_preliminary);
  }
  /// Mia attaches to the local room, and accepts the exam.
  void read(Client& mia, ExamId exam) {
    mia.room = status().room;
    ASSERT_TRUE(mia.attach(marseille));
    ASSERT_EQ(mia.ask(SetReader{}).code, Errc::ok);
    ASSERT_EQ(mia.ask(AcceptOffer{exam, local_exam(exam).epoch}).code, Errc::ok);
  }
  void sign(Client& mia, ExamId exam) {
    ASSERT_EQ(mia.ask(Sign{exam, local_exam(exam).epoch, {9}, "M1 occlusion"}).code, Errc::ok);
    take(DeliveryResult{exam, ReportVersion{1}, 0, DeliveryOutcome::acked, {}});
  }
  QueryReply ask_local(Connection connection, PersonId person, const std::string& argument) {
    const std::size_t before = heard<QueryReply>(connection).size();
    say(marseille, connection, person, Query{1, QueryKind::local, argument, {}, false});
    const bool is_answered =
        run_until([&] { return heard<QueryReply>(connection).size() > before; });
    return is_answered ? heard<QueryReply>(connection).back().second
                       : QueryReply{1, Errc::timeout, {}, true, {}};
  }
};

constexpr const char* confirming = R"({"confirm":true})";

TEST(Rooms, ALocalRoomKeepsTheLevelThatEveryCentreCanImport) {
  Options options = working_alone(WorksAlone::automatic, 12_h);
  options.founding_level = Level{12};
  Cluster c(options);
  c.on_delivery = [](SiteId, SiteId, codec::PeerFrame& frame) { frame.header.level = Level{12}; };
  c.require([&] { return all_in_service(c) && c.host(marseille).room().level() == Level{12}; },
            30_s);
  c.run(2_s);
  c.cut(marseille);
  const auto& rooms = c.at(marseille).rooms;
  c.require([&] { return rooms->status().state == LocalState::open; }, 60_s);
  c.run(1_min);
  EXPECT_EQ(rooms->local()->room().level(), Level{12});
}

TEST(Rooms, AnExamIsReadDuringTheCutAndReachesEveryCentreAfterwards) {
  Island c;
  c.say(marseille, 5, p_mia, Hello{});
  c.work_alone();
  const CentreNews news = c.heard<CentreNews>(5).back().second;
  EXPECT_FALSE(news.has_leader);
  EXPECT_EQ(news.local, c.status());
  const ExamId stroke = c.take(one("STROKE")).exam;
  EXPECT_TRUE(is_local_exam(stroke));
  Client mia(c, p_mia, Role::reader, marseille);
  c.read(mia, stroke);
  c.take(one("WAITS"));

  c.heal(marseille);
  ASSERT_TRUE(c.reaches(LocalState::returning));
  c.require([&] { return exams_numbered(c.host(lyon), "WAITS") == 1; });
  EXPECT_EQ(exams_numbered(c.host(lyon), "STROKE"), 0u) << "its reader finishes it locally";
  EXPECT_EQ(c.await(c.local(marseille, one("STROKE"))).code, Errc::busy);
  EXPECT_EQ(c.await(c.local(marseille, one("NEW"))).code, Errc::ok);
  c.sign(mia, stroke);
  ASSERT_TRUE(c.reaches(LocalState::closed));
  EXPECT_FALSE(c.node().local.exists());
  EXPECT_TRUE(c.agrees());
  EXPECT_EQ(state_of(c.host(lyon), stroke), ExamState::delivered);
  EXPECT_EQ(c.heard<CentreNews>(5).back().second.local.state, LocalState::closed);

  mia.send(SetReader{});
  c.run(1_s);
  ASSERT_EQ(c.heard<Complaint>(mia.connection).size(), 1u) << "it must not reach the shared room";
  EXPECT_EQ(c.heard<Complaint>(mia.connection).front().second.code, Errc::wrong_state);
}

TEST(Rooms, AReportIsFinalOnlyIfNoOtherCentreCanHaveTheOrder) {
  Island c;
  c.await(c.local(marseille, one("KNOWN")));
  c.cut(marseille);
  c.local(marseille, one("SENT"));
  c.run(18_s);
  const auto unsent = c.local(marseille, one("UNSENT"));
  ASSERT_TRUE(c.reaches(LocalState::open));
  EXPECT_EQ(c.await(unsent).code, Errc::no_leader);
  EXPECT_TRUE(c.goes_final(one("UNSENT")));
  EXPECT_FALSE(c.goes_final(one("KNOWN")));
  Submit two_entry_nodes = one("TWO");
  two_entry_nodes.requests[0].establishment = room::test::pellegrin;
  two_entry_nodes.requests[0].key.legal_entity = LegalEntityId{room::test::pellegrin.value};
  EXPECT_FALSE(c.goes_final(two_entry_nodes));

  const std::uint64_t id = c.status().room;
  c.restart();
  c.restart();
  EXPECT_EQ(c.status().state, LocalState::open);
  EXPECT_EQ(c.status().room, id);
  EXPECT_FALSE(c.goes_final(one("SENT")));
  EXPECT_TRUE(c.goes_final(one("NEW")));

  c.heal(marseille);
  c.require([&] { return c.shared().is_in_service(); });
  ASSERT_TRUE(c.reaches(LocalState::returning, 100_ms));
  EXPECT_EQ(c.await(c.local(marseille, one("LATER"))).code, Errc::ok);
}

TEST(Rooms, ARestartBeforeTheOpeningPutsEveryOrderInDoubt) {
  Island c;
  c.cut(marseille);
  c.restart();
  ASSERT_TRUE(c.reaches(LocalState::open));
  EXPECT_FALSE(c.goes_final(one("NEW")));
}

TEST(Rooms, ACentreThatOnlyReceivesWorksAloneToo) {
  Island c;
  c.block(marseille, lyon, false);
  c.block(marseille, bordeaux, false);
  EXPECT_TRUE(c.reaches(LocalState::open));
}

TEST(Rooms, AReaderConfirmsOnlyWhenNoLeadIsThere) {
  Island c(WorksAlone::confirm);
  EXPECT_EQ(c.ask_local(6, p_head, confirming).code, Errc::wrong_state);
  c.say(marseille, 6, p_head, Hello{});
  c.cut(marseille);
  ASSERT_TRUE(c.reaches(LocalState::awaiting));
  EXPECT_EQ(c.take(one("EARLY")).code, Errc::no_leader);
  const auto state = nlohmann::json::parse(c.ask_local(5, p_mia, "{}").json);
  EXPECT_EQ(state["may_confirm"], false);
  EXPECT_EQ(state["confirmers"], nlohmann::json::array({"head"}));
  EXPECT_EQ(c.ask_local(5, p_mia, confirming).code, Errc::unauthorised);
  EXPECT_EQ(c.ask_local(7, p_lead, confirming).code, Errc::unauthorised) << "of another centre";
  EXPECT_EQ(c.ask_local(6, p_head, R"({"confirm":1})").code, Errc::bad_value);

  c.gone(marseille, 6);
  EXPECT_EQ(c.ask_local(8, p_regulator, confirming).code, Errc::unauthorised);
  const auto opened = nlohmann::json::parse(c.ask_local(5, p_mia, confirming).json);
  EXPECT_EQ(opened["state"], "open");
  EXPECT_EQ(opened["confirmed_by"], c.shared().directory().person(p_mia)->name);
  EXPECT_EQ(c.take(one("A")).code, Errc::ok);
}

TEST(Rooms, ALeadWhoDoesNotAnswerLeavesTheConfirmationToReaders) {
  Island c(WorksAlone::confirm);
  c.say(marseille, 6, p_head, Hello{});
  c.cut(marseille);
  ASSERT_TRUE(c.reaches(LocalState::awaiting));
  c.run(Rooms::confirmer_timeout);
  EXPECT_EQ(c.ask_local(5, p_mia, confirming).code, Errc::ok);
}

TEST(Rooms, ReadHereCopiesFromTheSharedRoomWhateverTheClientSent) {
  Island c;
  const ExamId shared = c.await(c.local(marseille, one("OLD"))).exam;
  c.work_alone();
  Client mia(c, p_mia, Role::reader, marseille);
  mia.room = c.status().room;
  ASSERT_TRUE(mia.attach(marseille));
  const Answer copied = mia.ask(ReadHere{shared, "cannot wait", "not a record"});
  ASSERT_EQ(copied.code, Errc::ok);
  EXPECT_EQ(c.local_exam(copied.exam).request.sealed, "sealed OLD");
  EXPECT_TRUE(has(c.local_exam(copied.exam).flags, ExamFlag::goes_preliminary));
}

TEST(Rooms, AReaderGetsTheSharedChangeAtTheReturnAndAfterARestart) {
  Island c;
  Submit order = one("OLD");
  order.requests[0].side = Side::left;
  const ExamId original = c.await(c.local(marseille, order)).exam;
  const auto shared_exam = [&] { return *c.host(lyon).room().state().exams().find(original); };
  const auto change_side = [&](Side side) {
    Request changed = shared_exam().request;
    changed.side = side;
    const Assessment stop{Impact::stop, Concerns::of(Concern::side)};
    EXPECT_EQ(c.await(c.local(lyon, Amend{changed, "XO", false, 0, stop})).code, Errc::ok);
  };
  c.work_alone();
  const ExamId twin = c.take(order).exam;
  Client mia(c, p_mia, Role::reader, marseille);
  c.read(mia, twin);
  change_side(Side::right);
  c.heal(marseille);
  ASSERT_TRUE(c.reaches(LocalState::returning));
  EXPECT_TRUE(c.run_until([&] { return c.local_exam(twin).request.side == Side::right; }, 1_s));
  EXPECT_EQ(c.local_exam(twin).reader, p_mia);
  EXPECT_TRUE(has(c.local_exam(twin).flags, ExamFlag::unacked_change));

  c.kill(marseille);
  change_side(Side::both);
  c.start(marseille);
  ASSERT_TRUE(c.reaches(LocalState::returning));
  EXPECT_TRUE(c.run_until([&] { return c.local_exam(twin).request.side == Side::both; }, 1_s));
  EXPECT_EQ(c.local_exam(twin).stops.count, 2u);
  ASSERT_TRUE(c.reaches(LocalState::closed, 30_min));
  EXPECT_EQ(shared_exam().stops.count, 2u);
  EXPECT_FALSE(room::has_task(shared_exam(), TaskKind::local_conflict));
}

TEST(Rooms, AnExamThatIsReadHereIsClaimedAtTheFirstContactAndNotAfterASecondCut) {
  Island c;
  const ExamId exam = c.await(c.local(marseille, one("OLD"))).exam;
  const auto is_claimed = [&] {
    return room::is_claimed_locally(*c.host(lyon).room().state().exams().find(exam));
  };
  c.work_alone();
  Client mia(c, p_mia, Role::reader, marseille);
  c.read(mia, c.take(one("OLD")).exam);
  c.heal(marseille);
  c.require([&] { return c.shared().is_in_service(); });
  EXPECT_TRUE(c.run_until(is_claimed, 1_s));
  c.cut(marseille);
  EXPECT_TRUE(c.run_until([&] { return !is_claimed(); }, room::claim_duration + 2_s));
}

TEST(Rooms, AClosedExamIsReopenedForALateLocalReport) {
  Island c(WorksAlone::automatic, 1_s);
  const ExamId exam = c.await(c.local(marseille, one("OLD"))).exam;
  const auto in_lyon = [&] { return c.host(lyon).room().state().exams().find(exam); };
  c.work_alone();
  const ExamId here = c.take(one("OLD")).exam;
  Client mia(c, p_mia, Role::reader, marseille), lea(c, room::test::p_lea, Role::reader, lyon);
  c.read(mia, here);
  c.sign(mia, here);
  ASSERT_TRUE(lea.attach(lyon));
  ASSERT_EQ(lea.ask(SetReader{ReaderMode::free, AcceptMode::automatic}).code, Errc::ok);
  ASSERT_EQ(lea.ask(Sign{exam, in_lyon()->epoch, {8}, "normal"}).code, Errc::ok);
  c.await(c.local(lyon, DeliveryResult{exam, ReportVersion{1}, 0, DeliveryOutcome::acked, {}}));
  c.require([&] { return !in_lyon(); });
  c.heal(marseille);
  ASSERT_TRUE(c.run_until([&] { return in_lyon() != nullptr; }, 60_s));
  EXPECT_TRUE(has(in_lyon()->flags, ExamFlag::read_twice));
  EXPECT_TRUE(room::has_task(*in_lyon(), TaskKind::settle_late));
}

TEST(Rooms, TheAgeOfTheSharedCopySurvivesARestart) {
  Island c;
  c.run(25_s);
  c.work_alone();
  const UtcTime before = c.status().shared_as_of;
  c.restart();
  EXPECT_GE(c.status().shared_as_of, before);
  EXPECT_LT(c.status().shared_as_of, before + 10_s);
}

TEST(Rooms, StoredMessagesGoFirstAndASecondCutReopensTheSameRoom) {
  Island c;
  c.work_alone();
  const std::uint64_t id = c.status().room;
  const ExamId exam = c.take(one("A")).exam;
  c.node().local.messages = 1;
  c.heal(marseille);
  ASSERT_TRUE(c.reaches(LocalState::returning));
  c.run(3_s);
  EXPECT_EQ(c.local_exam(exam).state, ExamState::ready);

  c.cut(marseille);
  c.node().local.messages = 0;
  ASSERT_TRUE(c.reaches(LocalState::open, 20_s));
  EXPECT_EQ(c.status().room, id);
  c.run(1_s);
  EXPECT_EQ(c.local_exam(exam).state, ExamState::ready) << "it was moved, and is taken back";
  EXPECT_TRUE(has(c.local_exam(exam).flags, ExamFlag::goes_preliminary));
  EXPECT_TRUE(c.goes_final(one("B")));
  c.heal(marseille);
  ASSERT_TRUE(c.reaches(LocalState::closed));
  EXPECT_TRUE(c.agrees());
  EXPECT_EQ(exams_numbered(c.host(lyon), "A") + exams_numbered(c.host(lyon), "B"), 2u);

  c.work_alone();
  EXPECT_GT(c.status().room, id);
  EXPECT_GT(c.take(one("C")).exam, exam);
}

TEST(Rooms, APatientsExamsAreNotListedWhileSomeMayBeLocal) {
  Island c;
  c.work_alone();
  c.take(one("A"));
  c.say(marseille, 5, p_admin, Query{1, QueryKind::patient, "{}", {}, false});
  c.run(10_ms);
  ASSERT_EQ(c.heard<QueryReply>(5).size(), 1u);
  EXPECT_EQ(c.heard<QueryReply>(5).front().second.code, Errc::wrong_state);
}

TEST(Rooms, AJournalThatCannotBeOpenedIsShownAndTriedAgain) {
  Island c;
  c.work_alone();
  c.take(one("A"));
  c.node().local.is_unusable = true;
  c.restart();
  c.heal(marseille);
  c.require([&] { return c.shared().is_in_service(); }, 30_s);
  EXPECT_EQ(c.shared().local_room().unavailable, local_journal_unusable);
  c.node().local.is_unusable = false;
  c.require([&] { return exams_numbered(c.host(lyon), "A") == 1; }, 60_s);
}

/// Marseille opens four rooms during one cut, and loses each. `crash` runs while it is down.
void expect_distinct_numbers(Island& c, const std::function<void()>& crash) {
  c.work_alone();
  std::set<ExamId> issued;
  for (int opening = 0; opening < 4; ++opening) {
    for (int order = 0; order < 30; ++order) {
      const ExamId exam = c.take(one("A" + std::to_string(order))).exam;
      ASSERT_TRUE(issued.insert(exam).second) << "opening " << opening;
    }
    c.kill(marseille);
    c.node().local.disk.reset();
    crash();
    c.start(marseille);
    ASSERT_TRUE(c.reaches(LocalState::open));
  }
}

// With an implausible clock, each start counts from the same timestamp of the shared log.
TEST(Rooms, ALostRoomsNumbersAreNotRepeatedAfterARebootWithAnyClock) {
  for (const Millis error : {0_ms, 0_ms - 24_h * 3650, 0_ms - 1_h, 1_h, 24_h * 30}) {
    SCOPED_TRACE(error.value);
    Island c;
    expect_distinct_numbers(c, [&] {
      c.machine_boot += "+";
      c.utc_error = error;
    });
  }
}

TEST(Rooms, ALostRoomsNumbersAreNotRepeatedAfterAnOpeningWithAFastClock) {
  Island c;
  c.cut(marseille);
  c.machine_boot = "boot 2";
  c.utc_error = 24_h * 3;
  c.restart();
  ASSERT_TRUE(c.reaches(LocalState::open));
  c.take(one("EARLY"));
  c.utc_error = {};
  c.heal(marseille);
  ASSERT_TRUE(c.reaches(LocalState::closed));
  ASSERT_EQ(exams_numbered(c.host(lyon), "EARLY"), 1u);
  expect_distinct_numbers(c, [] {});
}

// Only an error of more than a minute is corrected in the exported record.
TEST(Rooms, NoReturnedReportIsDatedInTheFutureWhateverTheLocalClock) {
  for (const Millis error : {0_ms - 50_s, 0_ms, 20_s, 50_s, 1_h}) {
    SCOPED_TRACE(error.value);
    Island c;
    c.cut(marseille);
    c.machine_boot = "boot 2";
    c.utc_error = error;
    c.restart();
    ASSERT_TRUE(c.reaches(LocalState::open));
    c.utc_error = {};
    const ExamId exam = c.take(one("READ")).exam;
    Client mia(c, p_mia, Role::reader, marseille), regulator(c, p_regulator, Role::regulator, lyon);
    ASSERT_TRUE(regulator.attach(lyon));
    c.read(mia, exam);
    c.take(one("WAITS"));
    c.heal(marseille);
    ASSERT_TRUE(c.reaches(LocalState::returning));
    EXPECT_TRUE(c.run_until([&] { return exams_numbered(c.host(lyon), "WAITS") == 1; }, 2_s));

    c.sign(mia, exam);
    const auto in_lyon = [&] { return c.host(lyon).room().state().exams().find(exam); };
    const Millis wait = is_within(error) ? std::max(error, 0_ms) : 0_ms;
    ASSERT_TRUE(c.run_until([&] { return in_lyon() != nullptr; }, wait + 2_s));
    EXPECT_LE(in_lyon()->reports.at(0).at, c.host(lyon).room().now());
    ASSERT_EQ(regulator.ask(PostMessage{exam, {1}, Role::technologist, "call us"}).code, Errc::ok);
    EXPECT_TRUE(room::has_pending_instruction(*in_lyon()));
  }
}

TEST(Rooms, TwoHundredExamsAreImportedWithinTenSecondsOverTheCable) {
  Island c;
  c.work_alone();
  for (int i = 0; i < 200; ++i) {
    Submit submit = one(std::to_string(i));
    submit.requests[0].sealed.resize(4096, 'x');
    ASSERT_EQ(c.take(submit).code, Errc::ok);
  }
  c.throttle(marseille, 250'000, 110_ms);
  c.heal(marseille);
  ASSERT_TRUE(c.reaches(LocalState::returning));
  EXPECT_TRUE(c.run_until([&] { return c.shared().local_room().exams == 0; }, 10_s));
  EXPECT_EQ(exams_numbered(c.host(lyon), "199"), 1u);
}

TEST(Rooms, OnAThinLineTheMostUrgentGoesFirstAndNewOrdersStayPrompt) {
  Island c;
  c.work_alone();
  for (int i = 0; i < 60; ++i) {
    Submit submit = one(std::to_string(i));
    submit.requests[0].sealed.resize(8192, 'x');
    const ExamId exam = c.take(submit).exam;
    ASSERT_GT(c.local_exam(exam).urgency, Urgency::p1);
  }
  Submit stroke = one("STROKE");
  stroke.requests[0].protocol.clear();
  stroke.requests[0].asked = Urgency::p1;
  c.take(stroke);
  c.throttle(marseille, 32'000, 110_ms);
  c.heal(marseille);
  ASSERT_TRUE(c.reaches(LocalState::returning));
  EXPECT_TRUE(c.run_until([&] { return exams_numbered(c.host(lyon), "STROKE") == 1; }, 2_s));
  for (int i = 0; i < 100 && c.shared().local_room().exams > 0; ++i) {
    const BootTime sent = c.now().boot;
    ASSERT_EQ(c.await(c.local(marseille, one("NEW" + std::to_string(i)))).code, Errc::ok);
    EXPECT_LT(c.now().boot - sent, 3_s);
    ASSERT_FALSE(c.reaches(LocalState::open, 1_s));
  }
  EXPECT_EQ(c.shared().local_room().exams, 0u);
}

TEST(Rooms, AQuarantineFreezesTheRoomAndItOnlyHandsOverAfterwards) {
  Island c;
  c.work_alone();
  const ExamId exam = c.take(one("A")).exam;
  Client mia(c, p_mia, Role::reader, marseille);
  c.read(mia, exam);
  mia.ask(Sign{exam, c.local_exam(exam).epoch, {9}, "M1 occlusion"});
  const auto delivers = [&] { return !c.local_host().fresh_batch()->owed.empty(); };
  c.restart();
  EXPECT_FALSE(delivers()) << "its peers may be about to refuse it";
  EXPECT_TRUE(c.run_until(delivers, Rooms::probation + 1_s));

  for (const char* quarantine : {"restored", ""}) {
    c.node().quarantine = quarantine;
    c.restart();
    EXPECT_FALSE(c.reaches(LocalState::open, 25_s));
    EXPECT_TRUE(c.shared().local_room().is_frozen);
    EXPECT_EQ(c.take(one("B")).code, Errc::no_leader);
    EXPECT_FALSE(delivers());
  }
  c.heal(marseille);
  c.require([&] { return !c.node().local.exists(); }, 60_s);
  EXPECT_EQ(state_of(c.host(lyon), exam), ExamState::validated);
}

std::optional<Failpoint> local_death;

TEST(Rooms, AKillAtAnyStepLosesNothing) {
  for (std::size_t i = 0; i < failpoint_count; ++i) {
    if (!is_of_local_room(static_cast<Failpoint>(i))) continue;
    SCOPED_TRACE(failpoint_names[i]);
    Island c;
    local_death = static_cast<Failpoint>(i);
    failpoint_hook = [](Failpoint point) {
      if (local_death != point) return;
      local_death.reset();
      throw Node::Died{};
    };
    const auto survives_until = [&](LocalState state) {
      const auto is_over = [&] {
        if (!c.node().is_up()) c.start(marseille), c.run(1_ms);
        return c.status().state == state && c.node().local.exists() == (state == LocalState::open);
      };
      return c.run_until(is_over, 120_s);
    };
    c.cut(marseille);
    EXPECT_TRUE(survives_until(LocalState::open));
    const ExamId read = c.take(one("READ")).exam;
    Client mia(c, p_mia, Role::reader, marseille);
    c.read(mia, read);
    c.sign(mia, read);
    mia.ask(Detach{});
    c.take(one("WAITS"));
    c.heal(marseille);
    EXPECT_TRUE(survives_until(LocalState::closed));
    failpoint_hook = nullptr;
    EXPECT_FALSE(local_death) << "it was not reached";
    EXPECT_TRUE(c.agrees());
    EXPECT_EQ(exams_numbered(c.host(lyon), "WAITS"), 1u);
    const Exam* imported = c.host(lyon).room().state().exams().find(read);
    ASSERT_TRUE(imported);
    EXPECT_EQ(imported->reports.size(), 1u);
  }
}

TEST(Rooms, NoLocalRoomOpensOnAStalledDiskEvenDuringACut) {
  Island c;
  c.node().disk_held = true;
  c.local(lyon, one("WRITTEN"));
  EXPECT_FALSE(c.reaches(LocalState::open));
  c.cut(marseille);
  EXPECT_FALSE(c.reaches(LocalState::open));
  EXPECT_EQ(c.shared().local_room().unavailable, local_disk_stalled);
  c.node().disk_held = false;
  EXPECT_TRUE(c.reaches(LocalState::open));
}

TEST(Rooms, HaltedCentresWorkAloneAndRefuseTheOrderThatHaltedThem) {
  Island c;
  const LogIndex entry = c.await(c.local(marseille, one("POISON"))).index;
  c.run(1_s);
  for (const SiteId site : three_sites) {
    for (int crashes = 0; crashes < 3; ++crashes) {
      c.kill(site);
      begin_entry(c.at(site).black_box, entry);
      c.start(site);
    }
  }
  ASSERT_TRUE(c.reaches(LocalState::open));
  ASSERT_TRUE(c.shared().node().halting.is_halted());
  EXPECT_EQ(c.take(one("POISON")).code, Errc::program_fault);
  Client requester(c, p_requester, Role::requester);
  requester.room = c.status().room;
  ASSERT_TRUE(requester.attach(marseille));
  EXPECT_EQ(requester.ask(one("POISON")).code, Errc::program_fault);
  EXPECT_EQ(requester.ask(one("NEXT")).code, Errc::ok);
  EXPECT_FALSE(c.goes_final(one("STROKE"))) << "an entry after the halt may have this order";

  for (const SiteId site : three_sites) {
    c.kill(site);
    ++c.at(site).build;
    c.start(site);
  }
  c.run(1_s);
  ASSERT_TRUE(c.reaches(LocalState::closed));
  for (const char* number : {"POISON", "NEXT", "STROKE"})
    EXPECT_EQ(exams_numbered(c.host(lyon), number), 1u) << number;
}

TEST(Rooms, ALocalRoomWhoseDiskHangsIsReportedAndReleasesItsClients) {
  Island c;
  c.work_alone();
  c.take(one("BEFORE"));
  c.node().disk_held = c.node().local.disk_held = true;
  EXPECT_NE(c.take(one("HANGS")).code, Errc::ok);
  c.run(15_s);
  EXPECT_EQ(c.shared().local_room().unavailable, local_journal_unusable);
  c.heal(marseille);
  c.run(40_s);
  EXPECT_EQ(c.status().state, LocalState::returning);
  c.node().disk_held = c.node().local.disk_held = false;
  EXPECT_TRUE(c.reaches(LocalState::closed));
  EXPECT_EQ(exams_numbered(c.host(lyon), "BEFORE"), 1u);
}

}  // namespace
}  // namespace vigie::actors::test
