// T57: what is addressed to a hospital is acknowledged by its feed, opened on its screen, or
// phoned.
#include "actors/core/room/rules/instructions.hpp"

#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

struct InstructedExam {
  static Directory directory() {
    Directory all = three_centres();
    all.protocols[0].injection = Injection::yes;  // TDM v1
    all.protocols[2].injection = Injection::no;   // NEURO v1
    return all;
  }
  explicit InstructedExam(Urgency urgency = Urgency::p1, Level level = level_max)
      : night(directory(), level), exam(night.protocolled("A", urgency)) {}

  bool needs_call(Millis after = 0_s) {
    night.wait(after);
    return has_task(night.exam(exam), TaskKind::call_technologist);
  }
  Answer revise(const char* protocol, const char* instructions = "") {
    return night.regulator().say(ReviseProtocol{exam, protocol, "why", instructions});
  }
  std::uint32_t newest() const { return night.exam(exam).to_hospital.back().number; }
  void take_protocols() { night.node(lyon, NoteLinks{{LinkRecord{"timone-ris", {timone}, true}}}); }
  void file_protocol() {
    night.node(marseille, DeliveryResult{exam, protocol_message, 0, DeliveryOutcome::acked, "AA"});
  }
  void open(Actor& person) { person.say(AckInstructions{{exam, {}}, 0, true}); }
  Actor& reader() {
    Actor& anne = night.read(p_anne);
    anne.next();
    night.complete(exam);
    return anne;
  }
  /// @return The addressee.
  Actor& issue(InstructionKind kind) {
    if (kind == InstructionKind::protocol) revise("TDM v1", "temps tardif");
    if (kind == InstructionKind::message)
      night.regulator().say(PostMessage{exam, {1}, Role::technologist, "à jeun"});
    if (kind == InstructionKind::more_images)
      reader().say(WantImages{exam, night.exam(exam).epoch, "angio"});
    if (kind != InstructionKind::question && kind != InstructionKind::hold)
      return night.technologist();
    const Urgency urgency = night.exam(exam).urgency;
    exam = night.submit("B");
    night.regulator().say(SetUrgency{{exam, {}}, urgency, "why"});
    night.regulator().claim(exam);
    night.regulator().say(kind == InstructionKind::hold ? Command{Hold{exam, "hCG"}}
                                                        : AskInfo{exam, "poids ?"});
    return night.requester();
  }

  Night night;
  ExamId exam;
};

constexpr InstructionKind ordinary_instructions[] = {
    InstructionKind::protocol, InstructionKind::message, InstructionKind::more_images,
    InstructionKind::question, InstructionKind::hold};

TEST(Instructions, ArePhonedAfterThreeMinutesOrAtOnceForAP0) {
  for (const InstructionKind kind : ordinary_instructions) {
    SCOPED_TRACE(static_cast<int>(kind));
    InstructedExam usual, vital(Urgency::p0), released(Urgency::p0, Level{11});
    for (InstructedExam* one : {&usual, &vital, &released}) one->issue(kind);
    EXPECT_TRUE(vital.needs_call());
    EXPECT_FALSE(released.needs_call(10_min));
    EXPECT_FALSE(usual.needs_call(3_min - 1_s));
    EXPECT_TRUE(usual.needs_call(1_s));
    usual.night.regulator().say(RecordCall{usual.exam, "manipulateur"});
    EXPECT_FALSE(usual.needs_call(10_min));
  }
}

TEST(Instructions, NeedNoCallOnceTheirAddresseeOpensThem) {
  for (const InstructionKind kind : ordinary_instructions) {
    SCOPED_TRACE(static_cast<int>(kind));
    InstructedExam one(Urgency::p0);
    Actor& addressee = one.issue(kind);
    one.open(addressee.role == Role::requester ? one.night.technologist() : one.night.requester());
    EXPECT_TRUE(one.needs_call());
    one.open(addressee);
    EXPECT_FALSE(one.needs_call(10_min));
  }
}

TEST(Instructions, AFeedIsEnoughForAnOrdinaryRevisionEvenOfAP0) {
  InstructedExam one(Urgency::p0);
  one.take_protocols();
  one.file_protocol();
  one.revise("TDM v1", "temps tardif");
  EXPECT_EQ(one.night.exam(one.exam).protocol_acked, 1);
  one.file_protocol();
  one.night.wait(10_min);
  EXPECT_EQ(one.night.count(EventKind::task_opened), 0u);
}

TEST(Instructions, AWithdrawnInjectionNeedsAPersonWhateverElseHappens) {
  for (const auto& [protocol, text] : {std::pair{"NEURO v1", ""},
                                       {"TDM v1", "NE PAS INJECTER"},
                                       {"TDM v1", "sans IV"},
                                       {"TDM v1", "à blanc"}}) {
    SCOPED_TRACE(text);
    InstructedExam one(Urgency::p3);
    one.take_protocols();
    one.revise(protocol, text);
    EXPECT_TRUE(one.needs_call());
    one.revise(protocol, text);
    one.file_protocol();
    one.night.node(marseille, AckProtocol{{one.exam, {}}, 3});
    one.open(one.night.technologist());
    one.night.complete(one.exam);
    EXPECT_TRUE(one.needs_call());
    one.night.technologist().say(AckProtocol{{one.exam, {}}, 3});
    EXPECT_TRUE(has_task(one.night.exam(one.exam), TaskKind::unapproved_scan))
        << "it may have been injected";
    EXPECT_FALSE(one.needs_call(10_min));
  }
}

TEST(Instructions, AFirstProtocolIsPhonedOnlyIfItWithdrawsTheOrderedInjection) {
  const auto needs_call = [](const char* ordered, const char* protocol, const char* text) {
    InstructedExam one;
    Request order = one.night.request("B");
    order.procedure = ordered;
    one.exam = one.night.submit(marseille, order, "M").exam;
    one.night.regulator().claim(one.exam);
    one.night.regulator().say(Accept{one.exam, "R1", protocol, Urgency::p0, {}, {}, text});
    return one.needs_call(10_min);
  };
  EXPECT_TRUE(needs_call("^TDM abdomen avec injection", "NEURO v1", ""));
  for (const char* ordered : {"^TDM sans et après injection", "^TDM sans/avec IV", "^TAP IV-/IV+",
                              "^crâne sans IV + TAP injecté", "^TDM sans injection + angio TSA",
                              "^CT with and without contrast"})
    EXPECT_TRUE(needs_call(ordered, "NEURO v1", "")) << ordered;
  EXPECT_FALSE(needs_call("^TDM", "TDM v1", "Injecter sans attendre la créatinine"));
  EXPECT_TRUE(needs_call("^TDM abdomen", "TDM v1", "Ne pas injecter"));
  EXPECT_FALSE(needs_call("^TDM abdomen avec injection", "TDM v1", "Injection à 4 mL/s"));
  EXPECT_FALSE(needs_call("^TDM abdomen avec injection", "TDM v1",
                          "Injection portale, pas de temps tardif"));
  EXPECT_FALSE(needs_call("^TDM crâne sans injection", "NEURO v1", "Ne pas injecter"));
  for (const char* ordered : {"^TDM crâne", "^ENCEPHALE IV-", "^TDM ss inj", "^CT w/o contrast"})
    EXPECT_FALSE(needs_call(ordered, "NEURO v1", "")) << ordered;
  EXPECT_TRUE(needs_call("^TDM abdomen", "NEURO v1", "Basse dose et sans injection"));
}

TEST(Instructions, ShareOneCallWhichCoversOnlyWhatTheCallerWasShown) {
  InstructedExam one;
  one.issue(InstructionKind::message);
  one.revise("NEURO v1");
  const std::uint32_t shown = one.newest();
  one.night.regulator().say(Hold{one.exam, "hCG"});
  EXPECT_EQ(one.night.exam(one.exam).tasks.size(), 1u);
  one.night.head().say(RecordCall{one.exam, "manipulateur", shown});
  EXPECT_EQ(std::ranges::count_if(one.night.exam(one.exam).to_hospital, &Instruction::is_pending),
            1);
  EXPECT_TRUE(one.needs_call());
  one.night.regulator().say(RecordCall{one.exam, "manipulateur", one.newest()});
  EXPECT_FALSE(one.needs_call(10_min));
}

TEST(Instructions, TheEndOfAHoldIsPhonedOnlyIfTheHoldWas) {
  for (const bool is_told : {false, true}) {
    InstructedExam one;
    one.night.regulator().say(Hold{one.exam, "hCG"});
    EXPECT_TRUE(one.needs_call());
    if (is_told) one.night.regulator().say(RecordCall{one.exam, "manipulateur"});
    one.night.regulator().say(Resume{one.exam});
    EXPECT_EQ(one.needs_call(3_min), is_told);
  }
}

TEST(Instructions, AHoldThatIsLiftedDuringItsCallNeedsAnother) {
  InstructedExam one;
  one.night.regulator().say(Hold{one.exam, "hCG"});
  one.issue(InstructionKind::message);
  const std::uint32_t shown = one.night.exam(one.exam).to_hospital.back().number;
  one.night.regulator().say(Resume{one.exam});
  one.night.head().say(RecordCall{one.exam, "manipulateur", shown});
  EXPECT_TRUE(one.needs_call(3_min));
}

TEST(Instructions, AHoldIsStillPhonedAfterTheServiceCancelsTheExam) {
  InstructedExam one;
  one.night.regulator().say(Hold{one.exam, "enceinte"});
  one.night.regulator().cancel(one.exam);
  one.night.node(marseille, DeliveryResult{one.exam, {}, 0, DeliveryOutcome::acked, "AA"});
  EXPECT_TRUE(one.needs_call(24_h));
  one.night.regulator().say(RecordCall{one.exam, "manipulateur"});
  one.night.tick();
  EXPECT_FALSE(one.night.has_exam(one.exam));
}

TEST(Instructions, TheHospitalsOwnHoldAndMessagesCostNoCall) {
  InstructedExam one(Urgency::p0);
  one.night.node(marseille, Hold{one.exam, "hospital"});
  one.night.technologist().say(PostMessage{one.exam, {1}, Role::requester, "brancard ?"});
  EXPECT_FALSE(one.needs_call(10_min));
}

TEST(Instructions, AProtocolIsRevisedWhileMoreImagesAreAwaited) {
  InstructedExam one, released(Urgency::p1, Level{11});
  released.issue(InstructionKind::more_images);
  EXPECT_EQ(released.revise("AVC v3").code, Errc::wrong_state);
  one.issue(InstructionKind::more_images);
  EXPECT_EQ(one.revise("AVC v3").code, Errc::ok);
  EXPECT_EQ(one.night.state(one.exam), ExamState::acquiring);
  EXPECT_TRUE(one.needs_call());
  const RecordCall call{one.exam, "manipulateur", one.newest()};
  EXPECT_EQ(one.night.read(p_anne).say(call).code, Errc::ok);
  EXPECT_FALSE(one.needs_call(10_min));
}

TEST(Instructions, ALocalRoomsHoldAndItsCallSurviveTheReturn) {
  for (const bool is_told : {false, true}) {
    TwoRooms rooms;
    const ExamId id = rooms.shared.protocolled("A1");
    rooms.open();
    const ExamId copy = rooms.copy(id);
    rooms.local().regulator().say(Hold{copy, "hCG"});
    if (is_told) rooms.local().regulator().say(RecordCall{copy, "manipulateur"});
    rooms.hand_over(copy);
    EXPECT_EQ(rooms.shared.state(id), ExamState::held);
    EXPECT_FALSE(is_held_by_hospital(rooms.shared.exam(id)));
    EXPECT_EQ(has_task(rooms.shared.exam(id), TaskKind::call_technologist), !is_told);
  }
}

/// The local room's clock is 50 s fast when `step` happens to a protocolled exam, which returns.
ExamId return_from_fast_clock(TwoRooms& rooms, void (*step)(Night&, ExamId)) {
  rooms.open().pass(50_s);
  const ExamId id = rooms.local().protocolled("A1");
  step(rooms.local(), id);
  EXPECT_EQ(rooms.shared.node(marseille, ImportExams{{rooms.move(id).record}}).code, Errc::ok);
  rooms.shared.pass(1_s);
  return id;
}

TEST(Instructions, AMessageAboutAnExamThatEndedByAFastClockIsPhoned) {
  TwoRooms rooms;
  const ExamId id = return_from_fast_clock(rooms, [](Night& local, ExamId exam) {
    local.head().cancel(exam);
    local.node(marseille, DeliveryResult{exam, {}, 0, DeliveryOutcome::acked, "AA"});
  });
  ASSERT_EQ(rooms.shared.state(id), ExamState::cancelled);
  rooms.shared.regulator().say(PostMessage{id, {1}, Role::technologist, "rappelez-nous"});
  EXPECT_TRUE(find_instruction(rooms.shared.exam(id), InstructionKind::message));
}

TEST(Instructions, TheEndOfAHoldIsPhonedAfterImagesThatAFastClockDated) {
  for (const auto step : {+[](Night& local, ExamId exam) { local.complete(exam); },
                          +[](Night& local, ExamId exam) {
                            local.node(marseille, ImagesProgress{{exam, {}}, 10});
                          }}) {
    TwoRooms rooms;
    const ExamId id = return_from_fast_clock(rooms, step);
    rooms.shared.regulator().say(Hold{id, "hCG"});
    rooms.shared.regulator().say(RecordCall{id, "manipulateur"});
    rooms.shared.regulator().say(Resume{id});
    EXPECT_TRUE(find_instruction(rooms.shared.exam(id), InstructionKind::resume));
  }
}

TEST(Instructions, AnUndeliveredCorrectionOrWithdrawalIsPhonedWhateverTheUrgency) {
  for (const ReportKind kind : {ReportKind::correction, ReportKind::withdrawal}) {
    InstructedExam one(Urgency::p3);
    const auto needs_call = [&](Millis after) {
      one.night.wait(after);
      return has_task(one.night.exam(one.exam), TaskKind::call_hospital);
    };
    Actor& anne = one.reader();
    anne.sign(one.exam, 1);
    one.night.acknowledge(one.exam);
    anne.say(ReviseReport{one.exam, {2}, kind, "fracture"});
    EXPECT_FALSE(needs_call(10_min - 1_s));
    EXPECT_TRUE(needs_call(1_s));
    anne.say(TellResult{one.exam, "urgentiste", "fracture"});
    EXPECT_FALSE(needs_call(1_h));
  }
}

TEST(Instructions, ARecordedCallSettlesACriticalResultFromLevel12On) {
  for (const Level level : {Level{11}, Level{12}}) {
    InstructedExam one(Urgency::p1, level);
    Actor& anne = one.reader();
    anne.say(Sign{one.exam, one.night.exam(one.exam).epoch, {1}, "hématome", "HSD"});
    anne.say(TellResult{one.exam, "urgentiste", "hématome"});
    EXPECT_EQ(one.night.exam(one.exam).tasks.empty(), level == Level{12});
    EXPECT_EQ(one.night.regulator().say(CloseTask{one.exam, TaskKind::critical_result, "dit"}).code,
              Errc::ok);
  }
}

TEST(Instructions, APhonedCriticalFindingThatIsRetractedIsPhonedAgain) {
  InstructedExam one;
  Actor& anne = one.reader();
  anne.say(Sign{one.exam, one.night.exam(one.exam).epoch, {1}, "hématome", "HSD"});
  anne.say(TellResult{one.exam, "urgentiste", "hématome"});
  anne.say(ReviseReport{one.exam, {2}, ReportKind::addendum, "sinusite"});
  EXPECT_FALSE(has_task(one.night.exam(one.exam), TaskKind::critical_result));
  EXPECT_EQ(anne.say(ReviseReport{one.exam, {3}, ReportKind::withdrawal, "artefact"}).code,
            Errc::ok);
  EXPECT_TRUE(has_task(one.night.exam(one.exam), TaskKind::critical_result));
}

TEST(Instructions, TheServicesCancellationIsPhonedToAHospitalWithoutAFeed) {
  for (const EstablishmentId hospital : {timone, polyclinique}) {
    InstructedExam one;
    one.exam =
        one.night.accepted(one.night.submit(marseille, one.night.request(hospital, "B"), "M").exam);
    one.night.regulator().cancel(one.exam);
    EXPECT_EQ(one.needs_call(3_min), hospital == polyclinique);
  }
}

}  // namespace
}  // namespace vigie::room::test
