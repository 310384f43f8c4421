// What becomes of a reader's text: reviews (R13), withdrawals (T27) and changed requests (T48).
#include "actors/core/room/rules/children.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

/// Bruno is supervised.
struct Admitted : ::testing::Test {
  explicit Admitted(Level level = level_max) : night(directory(), level) {}
  static Directory directory() {
    Directory d = three_centres();
    std::ranges::find(d.people, p_bruno, &Person::id)->privileges[0].status =
        PrivilegeStatus::supervised;
    return d;
  }
  void start(Actor& reader, Urgency urgency = Urgency::p3) {
    exam = night.being_read("1", reader, urgency);
    reader.away();
  }
  ExamId child(Purpose purpose) {
    return open_child(night.room.state(), night.exam(exam), purpose);
  }
  ExamId take(Purpose purpose) {
    lea.next();
    lea.away();
    EXPECT_EQ(night.exam(lea.in_hand()).purpose, purpose);
    return lea.in_hand();
  }
  void review() {
    EXPECT_EQ(lea.say(Sign{take(Purpose::supervision), {}, {++id}, "agreed"}).code, Errc::ok);
  }
  Answer sign(Actor& reader, const char* text, std::uint32_t revision = 0) {
    return reader.say(Sign{exam, {}, {++id}, text, "", revision});
  }
  Answer revise(Actor& sender, ReportKind kind, const char* text, std::uint32_t revision = 0) {
    return sender.say(ReviseReport{exam, {++id}, kind, text, "", false, revision});
  }
  void sign_reviewed() {
    start(bruno);
    EXPECT_EQ(sign(bruno, "haematoma").reason.why, Why::kept_preliminary);
    if (night.room.level() >= Level{13}) return approve();
    review();
    EXPECT_EQ(sign(bruno, "haematoma").code, Errc::ok);
  }
  void approve() {
    const ExamId review = take(Purpose::supervision);
    const Report draft = draft_to_countersign(night.room.state(), night.exam(review)).value();
    EXPECT_EQ(lea.say(Sign{review, {}, {++id}, draft.text, "", 0, {}, draft.index}).code, Errc::ok);
  }
  void change(Side side, Concern concern = Concern::side) {
    Request order = night.exam(exam).request;
    order.side = side;
    order.sealed += "+";
    const Amend amend{order, std::to_string(++id), false, 0, {Impact::stop, Concerns::of(concern)}};
    EXPECT_EQ(night.node(marseille, amend).code, Errc::ok);
  }
  int versions() const { return next_version(night.exam(exam)).value - 1; }
  bool is_due(TaskKind task) const { return has_task(night.exam(exam), task); }

  Night night;
  Actor &anne = night.read(p_anne), &bruno = night.read(p_bruno), &lea = night.read(p_lea);
  ExamId exam;
  std::uint64_t id = 0;
};

/// Up to that level, a reviewer's plain answer approves the text.
struct AdmittedAtLevel12 : Admitted {
  AdmittedAtLevel12() : Admitted(Level{12}) {}
};

TEST_F(Admitted, OnlyACountersignatureSendsTheRevisionOfASupervisedReader) {
  sign_reviewed();
  EXPECT_EQ(revise(bruno, ReportKind::addendum, "fracture").reason.why, Why::awaits_review);
  review();
  EXPECT_FALSE(child(Purpose::supervision)) << "the author reads the answer first";
  EXPECT_EQ(revise(bruno, ReportKind::addendum, "fracture").reason.why, Why::awaits_review);
  EXPECT_EQ(versions(), 1);
  approve();
  EXPECT_EQ(versions(), 2);
  EXPECT_FALSE(is_due(TaskKind::unsent_revision));
}

TEST_F(AdmittedAtLevel12, EachRevisionOfASupervisedReaderWaitsForItsOwnReview) {
  sign_reviewed();
  for (const ReportKind kind : {ReportKind::correction, ReportKind::addendum}) {
    const int before = versions();
    const ReviseReport command{exam, {++id}, kind, "no haematoma"};
    EXPECT_EQ(bruno.say(command).reason.why, Why::awaits_review);
    EXPECT_EQ(bruno.say(command).reason.why, Why::awaits_review);
    review();
    EXPECT_EQ(versions(), before) << "the reviewer may have disagreed";
    EXPECT_TRUE(is_due(TaskKind::unsent_revision));
    EXPECT_EQ(bruno.say(command).code, Errc::ok);
    EXPECT_TRUE(bruno.say(command).duplicate);
    EXPECT_EQ(versions(), before + 1);
    EXPECT_EQ(bruno.say(CloseTask{exam, TaskKind::unread_answer, "read"}).code, Errc::ok);
    EXPECT_TRUE(night.exam(exam).tasks.empty());
  }
}

TEST_F(Admitted, AHeldTextIsStoredOnceAndReplacedOnlyUnderItsOwnId) {
  sign_reviewed();
  const auto held_after = [&](std::uint64_t report, const char* text) {
    bruno.say(ReviseReport{exam, {report}, ReportKind::addendum, text});
    std::string texts;
    for (const Report& held : night.exam(exam).held_texts) texts += held.text + ";";
    return texts;
  };
  EXPECT_EQ(held_after(101, "fracture"), "fracture;");
  EXPECT_EQ(held_after(102, "fracture"), "fracture;");
  EXPECT_EQ(held_after(103, "effusion"), "fracture;effusion;");
  EXPECT_EQ(held_after(101, "old fracture"), "effusion;old fracture;");
}

TEST_F(AdmittedAtLevel12, AReviewCoversOnlyTheTextThatItsReaderWasShown) {
  start(bruno);
  sign(bruno, "haematoma");
  const ExamId first = take(Purpose::supervision);
  sign(bruno, "nothing");
  lea.sign(first, ++id);
  EXPECT_EQ(sign(bruno, "nothing").reason.why, Why::kept_preliminary);
  const ExamId second = take(Purpose::supervision);
  sign(bruno, "nothing");
  lea.sign(second, ++id);
  EXPECT_EQ(sign(bruno, "nothing").code, Errc::ok);
}

TEST_F(AdmittedAtLevel12, AReviewCoversNeitherAnotherKindNorAnotherSide) {
  sign_reviewed();
  revise(bruno, ReportKind::addendum, "no fracture");
  review();
  EXPECT_EQ(revise(bruno, ReportKind::correction, "no fracture").reason.why, Why::awaits_review);
  change(Side::right);
  EXPECT_EQ(revise(bruno, ReportKind::addendum, "no fracture").reason.why, Why::awaits_review);
  Exam stored;
  EXPECT_TRUE(from_canonical(canonical_bytes(night.exam(exam)), stored));
  EXPECT_EQ(stored, night.exam(exam));
}

TEST_F(AdmittedAtLevel12, ATextThatArrivesDuringAReviewGetsTheNextOne) {
  sign_reviewed();
  revise(bruno, ReportKind::correction, "small haematoma");
  const ExamId first = take(Purpose::supervision);
  revise(bruno, ReportKind::correction, "two haematomas");
  lea.sign(first, ++id);
  EXPECT_EQ(revise(bruno, ReportKind::correction, "small haematoma").code, Errc::ok);
  review();
  EXPECT_EQ(revise(bruno, ReportKind::correction, "two haematomas").code, Errc::ok);
}

TEST_F(Admitted, ANewTextUnderAHeldIdIsForwarded) {
  start(anne);
  change(Side::right);
  sign(anne, "left knee", 1);
  night.node(lyon, FileReport{p_anne, night.at, Sign{exam, {}, {id}, "right knee", "", 2}});
  EXPECT_EQ(versions(), 1);
}

TEST_F(AdmittedAtLevel12, AForwardedTextIsNotCoveredByAReviewThatDidNotShowIt) {
  sign_reviewed();
  change(Side::right);
  const ReviseReport outdated{exam, {++id}, ReportKind::addendum, "unseen", "", false, 1};
  EXPECT_EQ(bruno.say(outdated).reason.why, Why::request_changed);
  revise(bruno, ReportKind::addendum, "shown");
  review();
  night.node(lyon, FileReport{p_bruno, night.at, outdated});
  EXPECT_EQ(revise(bruno, ReportKind::addendum, "unseen").reason.why, Why::awaits_review);
}

TEST_F(Admitted, CancelledReviewsNeverExemptAText) {
  start(bruno);
  for (std::size_t i = 0; i < limits::children_max + 2; ++i) {
    EXPECT_EQ(sign(bruno, "nothing").code,
              i < limits::children_max ? Errc::wrong_state : Errc::limit_reached);
    night.regulator().cancel(child(Purpose::supervision));
  }
  EXPECT_EQ(night.exam(exam).children.size(), limits::children_max);
}

TEST_F(Admitted, AnUnreviewedTextNeverEndsAReplacement) {
  sign_reviewed();
  revise(bruno, ReportKind::correction, "nothing");
  review();
  revise(night.head(), ReportKind::withdrawal, "wrong");
  EXPECT_EQ(revise(bruno, ReportKind::correction, "nothing").reason.why, Why::awaits_review);
  night.node(lyon, FileReport{p_bruno, night.at,
                              ReviseReport{exam, {++id}, ReportKind::correction, "forwarded"}});
  const ExamId replacement = take(Purpose::replacement);
  bruno.say(Sign{replacement, {}, {++id}, "late"});
  EXPECT_EQ(night.head().settle(replacement, id, true).reason.why, Why::reading_open);
  EXPECT_TRUE(is_withdrawn(night.exam(exam)) && is_due(TaskKind::new_report));
}

TEST_F(Admitted, ACriticalAddendumIsReviewedAsAnEmergencyUntilItIsDropped) {
  sign_reviewed();
  bruno.say(ReviseReport{exam, {++id}, ReportKind::addendum, "embolism", "EP"});
  EXPECT_EQ(night.exam(child(Purpose::supervision)).urgency, Urgency::p1);
  EXPECT_EQ(bruno.say(CloseTask{exam, TaskKind::unsent_revision, "artefact"}).code, Errc::ok);
  EXPECT_FALSE(child(Purpose::supervision) || is_due(TaskKind::unsent_revision));
}

TEST_F(Admitted, DroppingAHeldTextKeepsOneThatWasNotShown) {
  sign_reviewed();
  bruno.say(ReviseReport{exam, {++id}, ReportKind::addendum, "artefact"});
  bruno.say(ReviseReport{exam, {++id}, ReportKind::addendum, "embolism"});
  CloseTask drop{exam, TaskKind::unsent_revision, "artefact"};
  const LogIndex second = night.room.applied();
  EXPECT_EQ(night.head().say(drop).reason.why, Why::task_has_new_item);
  drop.seen = second;
  EXPECT_EQ(night.head().say(drop).code, Errc::ok);
}

TEST_F(Admitted, AWithdrawnReportHasAReadingOrATaskUntilAWholeTextReplacesIt) {
  start(anne);
  sign(anne, "nothing");
  revise(anne, ReportKind::withdrawal, "wrong");
  for (const ReportKind kind : {ReportKind::addendum, ReportKind::withdrawal})
    EXPECT_EQ(revise(anne, kind, "more").reason.why, Why::report_withdrawn);
  const CloseTask closing{exam, TaskKind::new_report, "seen"};
  EXPECT_EQ(night.head().say(closing).reason.why, Why::reading_continues);
  EXPECT_EQ(night.head().cancel(child(Purpose::replacement)).code, Errc::ok);
  EXPECT_EQ(night.head().say(closing).code, Errc::ok);
  night.acknowledge(exam);
  night.node(marseille, DeliveryResult{exam, {2}, 0, DeliveryOutcome::acked, "AA"});
  night.wait(13_h);
  EXPECT_TRUE(is_due(TaskKind::new_report));
  lea.sign(take(Purpose::replacement), ++id);
  EXPECT_FALSE(is_withdrawn(night.exam(exam)) || is_due(TaskKind::new_report));
}

TEST_F(Admitted, ATextForTheOtherSideIsStoredAndNotSent) {
  start(anne);
  change(Side::left);
  change(Side::right);
  change(Side::right, Concern::hazard);
  EXPECT_EQ(anne.say(Preliminary{exam, {}, {++id}, "left knee", "", 2}).code, Errc::stale);
  const Answer answer = sign(anne, "left knee", 2);
  EXPECT_EQ(answer.code, Errc::stale);
  EXPECT_EQ(answer.reason.about, (std::vector<std::string>{"side", "side: left -> right"}));
  EXPECT_EQ(night.exam(exam).held_texts.back().text, "left knee");
  night.head().settle(exam, id, true);
  night.node(lyon, FileReport{p_anne, night.at, Sign{exam, {}, {id}, "left knee", "", 2}});
  EXPECT_TRUE(night.exam(exam).deliveries.empty());
  EXPECT_EQ(anne.in_hand(), exam);
  EXPECT_EQ(anne.say(Sign{exam, {}, {id}, "right knee", "", 3}).code, Errc::ok)
      << "a hazard does not bear on it";
  EXPECT_EQ(revise(anne, ReportKind::addendum, "left", 2).reason.why, Why::request_changed);
  EXPECT_EQ(revise(anne, ReportKind::correction, "left", 9).reason.why, Why::request_changed);
  EXPECT_EQ(versions(), 1);
  EXPECT_EQ(revise(anne, ReportKind::withdrawal, "wrong side", 2).code, Errc::ok);
}

TEST_F(AdmittedAtLevel12, ATextWithoutARevisionGoesOutWithATask) {
  start(anne);
  change(Side::right);
  sign(anne, "left knee");
  EXPECT_EQ(revise(anne, ReportKind::addendum, "caf\xe9").reason.why, Why::not_utf8);
  EXPECT_EQ(versions(), 2);
  EXPECT_TRUE(is_due(TaskKind::ack_change));
}

TEST_F(Admitted, AnOutdatedForwardedTextIsNotSentAndReachesAPerson) {
  start(anne);
  change(Side::right);
  for (const std::string critical : {"", "EP"}) {
    const Sign text{exam, night.exam(exam).epoch, {++id}, "left knee", critical, 1};
    night.node(lyon, FileReport{p_anne, night.at, text});
    EXPECT_EQ(anne.say(text).reason.why, Why::request_changed);
    EXPECT_TRUE(has(night.exam(exam).flags, ExamFlag::late_report));
    EXPECT_EQ(night.head().settle(exam, id, true).reason.why, Why::changed_again);
  }
  EXPECT_EQ(versions(), 0);
  EXPECT_EQ(sign(anne, "right knee", 2).code, Errc::ok);
  const ReviseReport addendum{exam, {++id}, ReportKind::addendum, "left", "", false, 1};
  night.node(lyon, FileReport{p_anne, night.at, addendum});
  EXPECT_EQ(versions(), 1);
  EXPECT_TRUE(is_due(TaskKind::unsent_revision));
}

TEST_F(Admitted, AnOutdatedTextThatIsForwardedAfterTheLeaseIsALateReport) {
  start(anne);
  night.node(lyon, ExpireSession{anne.session, anne.incarnation});
  change(Side::right);
  night.node(lyon, FileReport{p_anne, night.at, Sign{exam, {}, {++id}, "left knee", "", 1}});
  EXPECT_EQ(night.state(exam), ExamState::ready);
  EXPECT_EQ(night.exam(exam).reports.at(0).kind, ReportKind::late);
}

/// Anne has signed, and her outdated correction is held.
struct HeldCorrection : Admitted {
  void SetUp() override {
    start(anne);
    change(Side::right);
    sign(anne, "right knee", 2);
    night.wait(2_s);
    forward("left knee", 1, night.at);
    ASSERT_TRUE(is_due(TaskKind::unsent_revision));
  }
  void forward(const char* text, std::uint32_t revision, FedTime written) {
    const ReviseReport correction{exam, {++id}, ReportKind::correction, text, "", false, revision};
    night.node(lyon, FileReport{p_anne, written, correction});
  }
};

TEST_F(HeldCorrection, ItsAuthorsNextCorrectionSettlesIt) {
  EXPECT_EQ(revise(anne, ReportKind::correction, "fracture", 2).code, Errc::ok);
  EXPECT_FALSE(is_due(TaskKind::unsent_revision));
}

TEST_F(HeldCorrection, AnOlderCorrectionThatArrivesLaterLeavesItsTask) {
  forward("fracture", 2, night.at - 1_s);
  EXPECT_EQ(night.exam(exam).reports.back().text, "fracture");
  EXPECT_TRUE(is_due(TaskKind::unsent_revision));
}

TEST_F(HeldCorrection, AnAdoptedReplacementLeavesItsTask) {
  revise(anne, ReportKind::withdrawal, "wrong");
  anne.say(Sign{child(Purpose::replacement), {}, {++id}, "fracture"});
  EXPECT_EQ(lea.settle(take(Purpose::replacement), id, true).code, Errc::ok);
  EXPECT_EQ(night.exam(exam).reports.back().text, "fracture");
  EXPECT_TRUE(is_due(TaskKind::unsent_revision));
}

}  // namespace
}  // namespace vigie::room::test
