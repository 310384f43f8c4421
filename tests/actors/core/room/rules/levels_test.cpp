// What each level of the room changes, beside what the level before does.
#include "actors/core/room/rules/levels.hpp"

#include "tests/actors/core/room/night.hpp"

namespace vigie::room::test {
namespace {

constexpr PatientKey lea{0, 1001}, noe{0, 2002};

/// The number is one that the hospital used for both.
Request order_of(const Night& night, const PatientKey& patient, std::string sealed) {
  Request r = night.request("N1");
  r.patient_key = patient;
  r.sealed = std::move(sealed);
  return r;
}

TEST(Levels, AnOrderNeverChangesWhoseExamItIs) {
  Night night;
  const ExamId exam = night.submit(marseille, order_of(night, lea, "Léa"), "M1").exam;
  const auto another = [&](const char* when) {
    const Request r = order_of(night, noe, "Noé");
    EXPECT_EQ(night.submit(marseille, r, "M2").code, Errc::other_patient) << when;
    EXPECT_EQ(night.node(marseille, Amend{r, "M3"}).code, Errc::other_patient) << when;
    EXPECT_EQ(night.node(marseille, Cancel{{{}, r.key, noe}, "no"}).code, Errc::unknown_key_order);
    const AcquisitionComplete done{{{}, r.key, noe}, {"ACC"}, {}, 9, false};
    EXPECT_EQ(night.node(marseille, done).code, Errc::unknown_key_order) << when;
    EXPECT_EQ(night.exam(exam).request.patient_key, lea) << when;
    EXPECT_EQ(night.exam(exam).request.sealed, "Léa") << when;
    EXPECT_TRUE(night.exam(exam).request.accessions.empty()) << when;
  };
  another("requested");
  night.accepted(exam);
  another("with its protocol");
  Actor& anne = night.read(p_anne);
  anne.free();
  night.complete(exam);
  EXPECT_EQ(anne.accept_offer(exam).code, Errc::ok);
  another("being read");
  EXPECT_EQ(anne.sign(exam, 1).code, Errc::ok);
  another("signed");
}

TEST(Levels, InOneMessageOneNumberIsOnePatients) {
  Night night;
  const Submit both{{order_of(night, lea, "Léa"), order_of(night, noe, "Noé")}, "M1"};
  EXPECT_EQ(night.node(marseille, both).code, Errc::other_patient);
  EXPECT_EQ(night.room.state().exams().size(), 0u);
}

TEST(Levels, ThePatientsOwnRecordCorrectsWhoHeIs) {
  Night night;
  const ExamId exam = night.submit(marseille, order_of(night, lea, "AUBIN"), "M1").exam;
  EXPECT_EQ(night.node(marseille, Amend{order_of(night, noe, "AUBAIN"), "M2", true}).code,
            Errc::ok);
  EXPECT_EQ(night.exam(exam).request.patient_key, noe);
  EXPECT_EQ(night.exam(exam).request.sealed, "AUBAIN");
}

TEST(Levels, AChangeToAConcurrentlyChangedOrderIsLookedUpAgain) {
  for (const Level level : {Level{1}, Level{2}}) {
    Night night(three_centres(), level);
    Request r = order_of(night, lea, "Léa");
    night.submit(marseille, r, "M1");
    const std::uint64_t seen = hash_of("Léa").low;
    r.sealed = "Léa, allergique";
    EXPECT_EQ(night.node(marseille, Amend{r, "M2", false, seen}).code, Errc::ok);
    r.sealed = "Léa AUBAIN";
    const Answer late = night.node(bordeaux, Amend{r, "M3", true, seen});
    EXPECT_EQ(late.code, level == Level{1} ? Errc::ok : Errc::stale);
  }
}

TEST(Levels, TheFirstLetsAnOrderChangeItsPatient) {
  Night night(three_centres(), Level{1});
  const ExamId exam = night.submit(marseille, order_of(night, lea, "Léa"), "M1").exam;
  EXPECT_EQ(night.submit(marseille, order_of(night, noe, "Noé"), "M2").exam, exam);
  EXPECT_EQ(night.exam(exam).request.patient_key, noe);
  const Cancel cancel{{{}, night.request("N1").key, lea}, "no"};
  EXPECT_EQ(night.node(marseille, cancel).exam, exam) << "whoever is named";
}

TEST(Levels, WhatIsOnlyAnnouncedWaitsUntilARegulatorWantsIt) {
  Night night;
  Request announcement = night.request("A1");
  announcement.flags = ExamFlag::announced;
  const ExamId exam = night.submit(marseille, announcement, "M1").exam;
  EXPECT_EQ(night.state(exam), ExamState::held);
  ASSERT_NE(night.said(EventKind::exam_held), nullptr);
  EXPECT_NE(night.said(EventKind::exam_held)->card, nullptr) << "regulators see what it is";
  night.wait(2_h);
  EXPECT_FALSE(night.said(EventKind::exam_held)) << "nobody is reminded of it";
  EXPECT_EQ(night.regulator().say(Resume{exam}).code, Errc::ok);
  EXPECT_EQ(night.state(exam), ExamState::requested);
  EXPECT_EQ(night.exam(exam).received_at, night.at) << "it waits since he wanted it";
  EXPECT_FALSE(has(night.exam(exam).flags, ExamFlag::announced));
  EXPECT_TRUE(night.said(EventKind::request_submitted));
}

TEST(Levels, WhatWasAnnouncedIsARequestOnceItsOrderComes) {
  Night night;
  Request announcement = night.request("A1");
  announcement.flags = ExamFlag::announced;
  const ExamId exam = night.submit(marseille, announcement, "M1").exam;
  EXPECT_EQ(night.submit(marseille, announcement, "M2").exam, exam);
  EXPECT_EQ(night.state(exam), ExamState::held) << "said twice";
  EXPECT_EQ(night.submit(marseille, night.request("A1"), "M3").exam, exam);
  EXPECT_EQ(night.state(exam), ExamState::requested);
}

TEST(Levels, WhatNobodyWantsGoesByItself) {
  Night night;
  Request announcement = night.request("A1");
  announcement.flags = ExamFlag::announced;
  const ExamId exam = night.submit(marseille, announcement, "M1").exam;
  night.wait(12_h);
  EXPECT_EQ(night.state(exam), ExamState::cancelled);
  night.wait(12_h);
  EXPECT_FALSE(night.has_exam(exam));
}

TEST(Levels, TheFirstKnowsNoAnnouncement) {
  Night night(three_centres(), Level{1});
  Request announcement = night.request("A1");
  for (const ExamFlag flag :
       {ExamFlag::announced, ExamFlag::other_patient, ExamFlag::reused_number}) {
    announcement.flags = flag;
    EXPECT_EQ(night.submit(marseille, announcement, "M1").code, Errc::bad_value);
  }
}

TEST(Levels, ARegulatorDeclaresThatTwoRequestsAreOnePatients) {
  Night night;
  const ExamId exam = night.submit(marseille, order_of(night, lea, "inconnue"), "M1").exam;
  night.accepted(exam);
  Request named = order_of(night, noe, "Noémie");
  named.key.authority += " 2";
  named.flags = ExamFlag::other_patient;
  named.accessions = {"ACC"};
  const ExamId other = night.submit(marseille, named, "M2").exam;
  ASSERT_NE(other, exam);
  EXPECT_TRUE(has_task(night.exam(other), TaskKind::identity));
  const LinkOrder same{exam, {}, other};
  EXPECT_EQ(night.regulator().say(same).code, Errc::ok);
  EXPECT_EQ(night.exam(exam).request.patient_key, noe);
  EXPECT_EQ(night.exam(exam).request.sealed, "Noémie");
  EXPECT_EQ(night.exam(exam).request.accessions, std::vector<std::string>{"ACC"});
  EXPECT_EQ(night.exam(exam).request.key, night.request("N1").key) << "its own number stays its";
  EXPECT_EQ(night.state(other), ExamState::cancelled);
  EXPECT_EQ(night.regulator().say(same).code, Errc::wrong_state);
}

TEST(Levels, ARegulatorDeclaresThatTheyAreTwoPatients) {
  Night night;
  Request r = order_of(night, noe, "Noé");
  r.flags = ExamFlag::other_patient;
  const ExamId exam = night.submit(marseille, r, "M1").exam;
  EXPECT_EQ(night.regulator().say(CloseTask{exam, TaskKind::identity, "two"}).code, Errc::ok);
  EXPECT_FALSE(has_task(night.exam(exam), TaskKind::identity));
  EXPECT_FALSE(has(night.exam(exam).flags, ExamFlag::other_patient));
}

TEST(Levels, TheFirstDoesNotUnderstandTheNewestTasks) {
  for (const Level level : {Level{1}, Level{2}}) {
    Night night(with_calendar(), level);
    const ExamId exam = night.submit("A1");
    night.wait(1_h);
    ASSERT_TRUE(has_task(night.exam(exam), TaskKind::hand_over));
    const Answer answer = night.head().say(CloseTask{exam, TaskKind::hand_over, "kept"});
    EXPECT_EQ(answer.code, level == Level{1} ? Errc::wrong_state : Errc::ok);
  }
}

/// Two releases that word an answer differently hold the same room from level 2 on.
TEST(Levels, MessageTextsAreNotCompared) {
  for (const Level level : {Level{1}, Level{2}}) {
    Night night(three_centres(), level);
    Actor& admin = night.actor(p_admin, Role::administrator, lyon);
    Directory wrong = three_centres();
    wrong.version = 9;
    const Answer answer = admin.say(ApplyDirectory{std::move(wrong)});
    EXPECT_EQ(answer.text, "version must be 2");
    Remembered silent{answer.request, night.hash, answer};
    silent.answer.text.clear();
    const bool is_compared = admin.record().answers_hash != hash_canonical(Bits128{}, silent);
    EXPECT_EQ(is_compared, level == Level{1});
  }
}

TEST(Levels, ARefusalIsWordedByTheClient) {
  for (const Level level : {Level{1}, Level{2}}) {
    Night night(three_centres(), level);
    Request r = night.request("A1");
    r.modality = Modality::us;
    const Answer answer = night.submit(marseille, r, "M1");
    EXPECT_EQ(answer.text, "CHU Nord, 04 00, 30 min");
    const Exam& exam = night.exam(answer.exam);
    EXPECT_EQ(exam.reason.empty(), level == Level{2});
    EXPECT_EQ(reason_of(exam, night.room.directory()), answer.text);
  }
}

TEST(Levels, AreRaisedAndNeverLowered) {
  Night night;
  EXPECT_EQ(night.node(lyon, SetLevel{{1}}).code, Errc::bad_value);
  EXPECT_EQ(night.node(lyon, SetLevel{next(level_max)}).code, Errc::bad_value);
  EXPECT_EQ(night.room.level(), level_max);
}

TEST(Levels, AnOrderByWhichACentreTriesTheWayLeavesNothing) {
  for (const Level level : {Level{6}, Level{7}}) {
    Night night(three_centres(), level);
    Request r = night.request("CANARY-lyon");
    r.flags = ExamFlag::canary;
    const std::size_t events = night.events.size();
    EXPECT_EQ(night.node(lyon, Submit{{r}, {}}).code,
              level >= Level{7} ? Errc::ok : Errc::bad_value);
    EXPECT_EQ(night.room.state().exams().size(), 0u);
    EXPECT_EQ(night.room.state().order_of(order_hash(r.key)), nullptr);
    EXPECT_EQ(night.events.size(), events);
    Actor& hospital = night.actor(p_requester, Role::requester, marseille);
    EXPECT_NE(hospital.say(Submit{{r}, {}}).code, Errc::ok) << "only centres send such";
  }
}

TEST(Levels, ARegionThatNobodyNamedIsTheProtocols) {
  Directory directory = three_centres();
  for (Protocol& p : directory.protocols) p.region = Region::head;
  for (const Level level : {Level{2}, Level{3}}) {
    Night night(directory, level);
    Request r = night.request("N1");
    r.region = Region::unknown;
    const ExamId exam = night.accepted(night.submit(marseille, r, "M1").exam);
    const bool is_new = level >= Level{3};
    EXPECT_EQ(night.exam(exam).request.region, is_new ? Region::head : Region::unknown);
    EXPECT_EQ(night.exam(night.protocolled("N2")).request.region, Region::chest)
        << "as it was said";
  }
}

TEST(Levels, AnUrgencyThatAHospitalMayNotAskIsMarkedUntilItIsRegulated) {
  Night night;
  Request r = night.request("N1");
  r.asked = Urgency::p0;
  const ExamId exam = night.submit(marseille, r, "M1").exam;
  EXPECT_EQ(night.exam(exam).urgency, Urgency::p1);
  EXPECT_TRUE(has(night.exam(exam).flags, ExamFlag::urgency_lowered));
  night.accepted(exam);
  EXPECT_FALSE(has(night.exam(exam).flags, ExamFlag::urgency_lowered));
}

TEST(Levels, AnEventShowsTheExamAsItIsAfterIt) {
  Night night;
  Actor& anne = night.read(p_anne);
  const ExamId exam = night.being_read("A1", anne);
  anne.release(exam);
  EXPECT_EQ(night.said(EventKind::read_released)->state, ExamState::ready);
  Actor& bruno = night.read(p_bruno);
  bruno.free();
  ASSERT_EQ(bruno.accept_offer(exam).code, Errc::ok);
  night.node(lyon, ExpireSession{bruno.session, bruno.incarnation});
  ASSERT_TRUE(night.said(EventKind::lease_expired));
  EXPECT_EQ(night.said(EventKind::lease_expired)->state, ExamState::ready);
}

TEST(Levels, ACorrectionStoredAsALateReportIsNoVersion) {
  for (const Level level : {Level{3}, Level{4}}) {
    Night night(three_centres(), level);
    Actor& anne = night.read(p_anne);
    const ExamId exam = night.being_read("A1", anne);
    const ReviseReport correction{exam, {7}, ReportKind::correction, "left, not right"};
    ASSERT_EQ(night.node(lyon, FileReport{p_anne, night.at, correction}).code, Errc::ok);
    const Answer again = anne.say(correction);
    EXPECT_EQ(again.code, level >= Level{4} ? Errc::stale : Errc::ok);
    EXPECT_TRUE(again.duplicate);
  }
}

TEST(Levels, AQuestionToTheHospitalStaysBesideItsAnswer) {
  for (const Level level : {Level{4}, Level{5}}) {
    Night night(three_centres(), level);
    const ExamId exam = night.submit("A1");
    night.regulator().claim(exam);
    ASSERT_EQ(night.regulator().say(AskInfo{exam, "creatinine?"}).code, Errc::ok);
    ASSERT_EQ(night.requester().say(ProvideInfo{{exam, {}}, "80"}).code, Errc::ok);
    night.accepted(exam);
    const auto& notes = night.exam(exam).notes;
    ASSERT_EQ(notes.size(), level >= Level{5} ? 1u : 0u);
    if (!notes.empty()) {
      EXPECT_EQ(notes.front().text, "creatinine?");
    }
  }
}

TEST(Levels, AChangeBringsAgeAndStudies) {
  for (const Level level : {Level{4}, Level{5}}) {
    Night night(three_centres(), level);
    const ExamId exam = night.submit("A1");
    Request r = night.request("A1");
    r.age_class = AgeClass::child;
    r.studies = {"1.2.3"};
    EXPECT_EQ(night.node(marseille, Amend{r, "M2"}).code, Errc::ok);
    r.age_class = AgeClass::unknown;
    r.studies = {"1.2.4"};
    EXPECT_EQ(night.node(marseille, Amend{r, "M3"}).code, Errc::ok);
    const Request& known = night.exam(exam).request;
    const bool is_new = level >= Level{5};
    EXPECT_EQ(known.age_class, is_new ? AgeClass::child : AgeClass::adult);
    EXPECT_EQ(known.studies.size(), is_new ? 2u : 0u);
  }
}

TEST(Levels, AReviewerMayDeclareThatNoCallbackIsNeeded) {
  for (const Level level : {Level{4}, Level{5}}) {
    Night night(three_centres(), level);
    Request r = night.request("A1");
    r.callback_phone = "0491000001";
    const ExamId exam = night.submit(marseille, r, "M1").exam;
    r.callback_phone.clear();
    EXPECT_EQ(night.node(marseille, Amend{r, "M2"}).code, Errc::ok);
    EXPECT_FALSE(night.exam(exam).request.callback_phone.empty()) << "it says nothing of it";
    const std::uint64_t seen = hash_of(r.sealed).low;
    EXPECT_EQ(night.node(marseille, Amend{r, "M3", false, seen}).code, Errc::ok);
    EXPECT_EQ(night.exam(exam).request.callback_phone.empty(), level >= Level{5});
  }
}

std::string serialised(Room& room) {
  std::string whole;
  room.begin_snapshot();
  while (true) {
    const std::string piece = room.next_snapshot_piece(1000);
    if (piece.empty()) return whole;
    whole += piece;
  }
}

Result<Room> developed(const std::string& serialised) {
  SnapshotLoader loader;
  if (const auto fed = loader.feed(serialised); !fed) return fed.error();
  return loader.finish();
}

Directory with_dates_and_viewer() {
  Directory d = three_centres();
  d.version = 2;
  for (Key& key : d.keys) {
    if (key.person == p_anne) key.until = {86'400'000};  // long ago
  }
  d.establishments[1].viewer = "https://pacs.test/{study}";
  d.establishments[1].wado_root = "https://pacs.test/dicom-web";
  d.establishments[2].ae_title = "TIMONE";
  EXPECT_TRUE(d.normalise());
  return d;
}

/// As nodes of the release before, which know no such field.
TEST(Levels, BelowTheSixthADirectoryIsTakenWithoutDatesAndViewers) {
  for (const Level level : {Level{1}, Level{5}, Level{6}}) {
    Night night(three_centres(), level), without(three_centres(), level);
    Directory known = with_dates_and_viewer();
    EXPECT_TRUE(drop_dates_and_viewers(known));
    for (auto& [one, wanted] : {std::pair<Night&, Directory>{night, with_dates_and_viewer()},
                                std::pair<Night&, Directory>{without, known}}) {
      const Answer answer =
          one.actor(p_admin, Role::administrator, lyon).say(ApplyDirectory{wanted});
      EXPECT_EQ(answer.code, Errc::ok) << answer.text;
    }
    const bool is_new = level >= Level{6};
    EXPECT_EQ(night.room.digest() != without.room.digest(), is_new);
    EXPECT_EQ(serialised(night.room) != serialised(without.room), is_new);
    EXPECT_EQ(night.room.directory(), is_new ? with_dates_and_viewer() : known);
    Proposal attach;
    attach.key = key_of(p_anne);
    attach.door = lyon;
    attach.command = Attach{{77}, {1}, {}, Role::reader, bordeaux, "P1", AcceptMode::manual};
    EXPECT_EQ(night.apply(attach).code, is_new ? Errc::unknown_key : Errc::ok);
  }
}

TEST(Levels, ADirectoryThatOnlyTheSixthTakesIsWrongThereOnly) {
  for (const Level level : {Level{5}, Level{6}}) {
    Night night(three_centres(), level);
    Directory d = with_dates_and_viewer();
    d.establishments[1].viewer = "javascript:alert(1)";
    const bool is_new = level >= Level{6};
    EXPECT_EQ(night.node(lyon, ApplyDirectory{d}).code, is_new ? Errc::bad_value : Errc::ok);
  }
}

TEST(Levels, ASnapshotHasTheSixthsFieldsAndNothingOfThemWhereThereAreNone) {
  Directory old = three_centres();
  EXPECT_TRUE(old.normalise());
  const std::string before = canonical_bytes(old);
  Night night;
  EXPECT_EQ(night.node(lyon, ApplyDirectory{with_dates_and_viewer()}).code, Errc::ok);
  const auto back = developed(serialised(night.room));
  ASSERT_TRUE(back) << back.error().what;
  EXPECT_EQ(back->directory(), with_dates_and_viewer());
  EXPECT_EQ(back->digest(), night.room.digest());
  Directory same = with_dates_and_viewer();
  same.version = 1;
  const std::string after = canonical_bytes(same);
  EXPECT_TRUE(after.starts_with(before) && after.size() > before.size()) << "behind all else";
  Directory read;
  EXPECT_TRUE(from_canonical(before, read));
  EXPECT_EQ(read, old);
  EXPECT_FALSE(from_canonical(before + canonical_bytes(DirectoryTail{}), read)) << "never written";
  const DirectoryTail nobodys{{{{9999}, {}, {60'000}}}, {}};
  EXPECT_FALSE(from_canonical(before + canonical_bytes(nobodys), read));
}

TEST(Levels, ACommandOfALaterOneIsAnsweredAsWhoDoesNotKnowItAnswers) {
  Night night(three_centres(), Level{2});
  const Answer answer = night.read(p_anne).say(ReaderContact{{1}, {1}, false});
  EXPECT_EQ(answer.code, Errc::unknown_command);
  EXPECT_EQ(answer.text, "58");
}

TEST(Levels, KeysChangeFromTheSeventhOn) {
  for (const Level level : {Level{6}, Level{7}}) {
    Night night(three_centres(), level);
    const Answer answer = night.actor(p_admin, Role::administrator, lyon)
                              .say(RotateKey{key_of(lyon), PublicKey{77}, {}});
    const bool is_new = level >= Level{7};
    EXPECT_EQ(answer.code, is_new ? Errc::ok : Errc::unknown_command) << answer.text;
    EXPECT_EQ(answer.text, is_new ? "" : "59");
    EXPECT_EQ(night.room.directory().node_keys(lyon).size(), is_new ? 2u : 1u);
  }
}

TEST(Levels, FromTenOnACorrectionKeepsTheCriticalMarkUnlessItsAuthorDropsIt) {
  for (const Level level : {Level{9}, Level{10}}) {
    Night night(three_centres(), level);
    Actor& anne = night.read(p_anne);
    const ExamId exam = night.being_read("A1", anne);
    anne.say(Sign{exam, night.exam(exam).epoch, {1}, "embolie droite", "EP"});
    const auto mark_after = [&](std::uint64_t id, ReportKind kind, bool drops) {
      night.requester().say(AckCritical{{exam, {}}});
      EXPECT_EQ(anne.say(ReviseReport{exam, {id}, kind, "gauche", {}, drops}).code, Errc::ok);
      const Exam& revised = night.exam(exam);
      EXPECT_NE(has_task(revised, TaskKind::critical_result),
                revised.reports.back().critical.empty());
      return revised.reports.back().critical;
    };
    EXPECT_EQ(mark_after(2, ReportKind::addendum, false), "");
    EXPECT_EQ(mark_after(3, ReportKind::correction, false), level == Level{10} ? "EP" : "");
    EXPECT_EQ(mark_after(4, ReportKind::correction, true), "");
    EXPECT_EQ(mark_after(5, ReportKind::correction, false), "");
  }
}

TEST(Levels, FromTenOnQuestionsAndPhonedResultsTakeAParagraph) {
  for (const Level level : {Level{9}, Level{10}}) {
    for (const std::size_t bytes : {128, 129, 1024, 1025}) {
      Night night(three_centres(), level);
      const ExamId ready = night.ready("A1"), claimed = night.submit("A2");
      night.regulator().claim(claimed);
      const std::string text(bytes, 'x');
      const Command commands[] = {AskInfo{claimed, text}, TellResult{ready, "urgentiste", text},
                                  AskRead{ready, Purpose::opinion, {}, {}, {}, false, text}};
      for (const Command& command : commands) {
        EXPECT_EQ(night.regulator().say(command).code == Errc::ok,
                  bytes <= (level == Level{10} ? 1024u : 128u));
      }
    }
  }
}

TEST(Levels, FromTenOnAMissedOfferIsKnownUntilTheReaderSetsAMode) {
  for (const Level level : {Level{9}, Level{10}}) {
    Night night(three_centres(), level);
    Actor& anne = night.read(p_anne);
    anne.free();
    night.ready("A1");
    night.wait(1_min);
    EXPECT_EQ(night.said(EventKind::reader_changed)->missed_offer, level == Level{10});
    anne.attach(lyon, {2});
    EXPECT_EQ(night.said(EventKind::session_attached)->missed_offer, level == Level{10});
    anne.away();
    EXPECT_FALSE(anne.record().missed_offer);
  }
}

TEST(Levels, ProcedureCodesNeedElevenAndSurviveAnOlderClientsDirectory) {
  Directory stated = three_centres();
  stated.protocols.front().procedure_codes = {"ECQH010"};
  const auto has_them_after = [](Night& night, Directory directory, bool is_older) {
    directory.version = night.room.directory().version + 1;
    EXPECT_EQ(night.node(lyon, ApplyDirectory{directory, false, {}, false, is_older}).code,
              Errc::ok);
    return needs_level_11(night.room.directory());
  };
  Night older(three_centres(), Level{10}), night(stated);
  EXPECT_FALSE(has_them_after(older, stated, false));
  EXPECT_TRUE(has_them_after(night, three_centres(), true));
  EXPECT_FALSE(has_them_after(night, three_centres(), false));
}

TEST(Levels, InjectionsNeedTenAndSurviveAnOlderClientsDirectory) {
  Directory stated = three_centres();
  stated.protocols.front().injection = Injection::yes;
  const auto has_it_after = [](Night& night, Directory directory, bool is_older) {
    directory.version = night.room.directory().version + 1;
    EXPECT_EQ(night.node(lyon, ApplyDirectory{directory, false, {}, is_older}).code, Errc::ok);
    return needs_level_10(night.room.directory());
  };
  Night older(three_centres(), Level{9}), night(stated);
  EXPECT_FALSE(has_it_after(older, stated, false));
  EXPECT_TRUE(has_it_after(night, three_centres(), true));
  EXPECT_FALSE(has_it_after(night, three_centres(), false));
}

}  // namespace
}  // namespace vigie::room::test
