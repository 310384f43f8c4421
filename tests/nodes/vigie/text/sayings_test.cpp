// What a French desk says of a refusal and of an event comes from codes, never from English words.
#include "nodes/vigie/text/sayings.hpp"

#include <gtest/gtest.h>

#include "nodes/vigie/text/message_text.hpp"
#include "nodes/vigie/text/study_text.hpp"
#include "tests/nodes/vigie/sample_replies.hpp"

namespace vigie::cli {
namespace {

Answer refusal(Errc code, Why why = Why::none, std::vector<std::string> about = {}) {
  return refuse(error_of(code, why, std::move(about)));
}

TEST(Sayings, ARefusalIsItsCodeAndItsReason) {
  EXPECT_EQ(why_not(refusal(Errc::unauthorised, Why::off_duty, {"pin"})),
            "ce rôle n'y a pas droit (la garde n'est pas à vous : prendre)");
  EXPECT_EQ(why_not(refusal(Errc::unauthorised, Why::command, {"pin"})), "ce rôle n'y a pas droit")
      << "which command it was is said already";
  EXPECT_EQ(why_not(refusal(Errc::wrong_state, Why::state, {"READY"})),
            "impossible, l'examen est en attente d'un lecteur");
  EXPECT_EQ(why_not(refusal(Errc::not_eligible, Why::filter, {"shift_end"})),
            "ce lecteur ne peut pas l'avoir (fin de garde trop proche)");
  EXPECT_EQ(why_not(refusal(Errc::no_leader)), "pas de majorité en ce moment : recommencez");
}

TEST(Sayings, ANodesOwnWordsAreKeptWhereItGivesNoReason) {
  Answer answer = refusal(Errc::wrong_state);
  answer.text = "it was never read";
  EXPECT_EQ(why_not(answer), "pas dans cet état (it was never read)");
}

TEST(Sayings, CodesInAnEventAreWordedAndWhatPeopleWroteIsNot) {
  EXPECT_EQ(noted("nobody free"), "personne de libre");
  EXPECT_EQ(noted("le scanner est en panne"), "le scanner est en panne");
}

Event event_of(EventKind kind, std::string text, PersonId by = {}) {
  Event event;
  event.kind = kind;
  event.text = std::move(text);
  event.by = by;
  return event;
}

TEST(Sayings, AnEventsTextIsWordedByWhatHappened) {
  EXPECT_EQ(noted(event_of(EventKind::info_overdue, "2")), "rappel 2");
  EXPECT_EQ(said(event_of(EventKind::exam_held, "3")), "toujours en attente :");
  EXPECT_EQ(noted(event_of(EventKind::exam_held, "3")), "rappel 3");
  EXPECT_EQ(said(event_of(EventKind::exam_held, "3", {201})), "mis en attente :") << "a reason";
  EXPECT_EQ(said(event_of(EventKind::images_stalled, "declined")), "images illisibles :");
  EXPECT_EQ(noted(event_of(EventKind::exam_without_reader, "declined")), "décliné");
}

TEST(Sayings, WhoReadsAndIsDirectedAnExamWasOnlyAskedToTakeIt) {
  EXPECT_EQ(directed(sample_exam("A", ExamState::offered, "lea"), "lea"), "proposé à lea");
  auto reserved = sample_exam("A", ExamState::protocolled);
  reserved.reserved_for = "lea";
  EXPECT_EQ(directed(reserved, "lea"), "gardé pour lea");
  EXPECT_EQ(directed(sample_exam("A", ExamState::offered, "luc"), "lea"),
            "demandé à lea, qui lit et décide ; en attendant proposé à luc");
  EXPECT_EQ(directed(sample_exam("A", ExamState::ready, ""), "lea"),
            "demandé à lea, qui lit et décide ; un autre peut le recevoir avant");
  EXPECT_EQ(directed({}, "lea"), "demandé à lea");
}

TEST(Sayings, OnlyWhoMayAnswerACancelIsInvitedTo) {
  const std::string invited = "annulation demandée (annuler ou maintenir) :";
  Event asked = event_of(EventKind::cancel_asked, "transféré");
  asked.state = ExamState::ready;
  EXPECT_EQ(said(asked, Role::regulator), invited);
  EXPECT_EQ(said(asked, Role::assistant), "annulation demandée, un régulateur répond :");
  asked.state = ExamState::reading;
  EXPECT_EQ(said(asked, Role::regulator), "annulation demandée, son lecteur répond :");
  EXPECT_EQ(said(asked, Role::duty_head), invited);
}

TEST(Sayings, AnAnswerToACancelSaysWhichItWas) {
  EXPECT_EQ(said(AnswerCancel{{7}, true, "oui"}), "annulation acceptée");
  EXPECT_EQ(said(AnswerCancel{{7}, false, "il est lu"}), "annulation refusée");
}

TEST(Sayings, AnExamWhoseReportWasWithdrawnIsNotSigned) {
  auto exam = sample_exam("A", ExamState::delivered);
  exam.tasks = {sample_task(TaskKind::new_report)};
  EXPECT_EQ(state_text(exam), "COMPTE RENDU RETIRÉ, à refaire");
  exam.tasks.clear();
  EXPECT_EQ(state_text(exam), "signé, disponible");
  exam.state = ExamState::cancelled;
  exam.given_to = "Dr Blanc";
  EXPECT_EQ(state_text(exam), "DONNÉ AU SERVICE DE JOUR (Dr Blanc)");
}

TEST(Sayings, ACancelThatWaitsForItsAnswerIsATaskOfWhoGivesIt) {
  auto exam = sample_exam("A", ExamState::ready);
  exam.flags = replies::flag_names(ExamFlag::cancel_asked);
  ASSERT_EQ(tasks_of(exam).size(), 1u);
  EXPECT_EQ(task_text(tasks_of(exam)[0], "A"),
            "annulation demandée (régulateur ; annuler A MOTIF ou maintenir A MOTIF)");
  exam.state = ExamState::reading;
  EXPECT_EQ(tasks_of(exam)[0].owner, Role::reader);
  EXPECT_EQ(replies::json_text(tasks_of(exam)[0]), R"({"task":"cancel_asked","owner":"reader"})");
  exam.flags.clear();
  EXPECT_TRUE(tasks_of(exam).empty());
}

TEST(Sayings, OnlyARoleThatCanAnswerACancelRequestIsInvitedTo) {
  Event event;
  event.kind = EventKind::cancel_asked;
  event.state = ExamState::ready;
  EXPECT_EQ(said(event, Role::regulator), said(event));
  EXPECT_EQ(said(event, Role::assistant), "annulation demandée, un régulateur répond :");
  event.state = ExamState::suspended;
  EXPECT_EQ(said(event, Role::regulator), "annulation demandée, son lecteur répond :");
  EXPECT_EQ(said(event, Role::duty_head), said(event));
}

TEST(Sayings, WhatIsToBeDecidedIsNotCalledDone) {
  EXPECT_EQ(
      task_text(sample_task(TaskKind::hand_over), "A"),
      "garde finie à l'hôpital, examen non lu (chef de garde ; garder A MOTIF ou donner A A_QUI)");
  EXPECT_EQ(task_decided_by("identity", "A"),
            "voir A, puis identifier A MOTIF (prend l'identité donnée par l'hôpital) ou fait A "
            "identite MOTIF (garde la sienne ; deux examens sous un numéro : meme-patient A "
            "L_AUTRE ou autre-patient A)");
  EXPECT_EQ(task_decided_by("call_reader", "A"), "");
}

TEST(Sayings, TheClosingCommandIsHiddenFromOtherRoles) {
  const auto task = sample_task(TaskKind::critical_result);
  EXPECT_EQ(task_text(task, "A", "", Role::regulator),
            "RÉSULTAT CRITIQUE à transmettre (assistant ; dire A A_QUI TEXTE)");
  EXPECT_EQ(task_text(task, "A", "", Role::site_lead),
            "RÉSULTAT CRITIQUE à transmettre (assistant)");
  EXPECT_FALSE(may_close(Role::reader, Role::assistant));
  EXPECT_FALSE(may_close(Role::assistant, Role::regulator));
}

TEST(Sayings, ATasksCommandsAreShownToRolesThatMayUseThem) {
  const Event opened = event_of(EventKind::task_opened, "call_reader");
  EXPECT_EQ(said(opened), "à faire :");
  EXPECT_EQ(typed_next(opened, Role::regulator, "A"), "fait A lecteur COMMENTAIRE");
  EXPECT_EQ(typed_next(opened, Role::site_lead, "A"), "");
}

TEST(Sayings, ThePhoneTaskHasTheNumberAndWhatClosesIt) {
  EXPECT_TRUE(
      task_text(sample_task(TaskKind::phone_hospital), "A", "0492", Role::regulator)
          .ends_with("appeler l'hôpital au 0492 (régulateur ; fait A telephone COMMENTAIRE)"));
}

TEST(Sayings, ReportsAndChildrenAreNamedAsPeopleDo) {
  EXPECT_EQ(report_said("final"), "compte rendu final");
  EXPECT_EQ(report_said("correction"), "rectification");
  EXPECT_EQ(child_said("infant"), "NOURRISSON");
  EXPECT_EQ(child_said("adult"), "");
}

TEST(Sayings, OnlyANegativeResultReadsAsNothingFound) {
  const auto text = [](Verdict verdict, const char* finding) {
    replies::FindingRow row;
    row.verdict = verdict;
    row.finding = finding;
    row.subject = "HSA";
    row.value = "E7";
    return finding_text(row, Language::french);
  };
  EXPECT_EQ(text(Verdict::negative, ""), "HSA, rien trouvé");
  EXPECT_EQ(text(Verdict::doubt, "HSA"), "HSA, DOUTEUX, E7");
  EXPECT_EQ(text(Verdict::unknown, "unrecognised"),
            "HSA, RÉSULTAT NON RECONNU : voir le logiciel d'IA, E7");
}

TEST(Sayings, AStudyInDoubtShowsBothIdentities) {
  replies::UnmatchedStudy study;
  study.study = "1.2";
  study.status = replies::StudyStatus::doubt;
  study.images = 24;
  study.state = StudyState::quiet;
  study.patients.push_back({"vigie-sealed 1\nid.birth_name=MARTIN\nid.ipp=P2\n"});
  replies::ExamDetail exam;
  exam.sealed = "vigie-sealed 1\nid.birth_name=DURAND\nid.birth_date=19510423\nid.ipp=P1\n";
  exam.candidate_studies = {study};
  EXPECT_EQ(study_lines(exam, Language::french).at(0),
            "étude 1.2, IDENTITÉ À VÉRIFIER, 24 images, réception terminée ; dans le PACS : "
            "MARTIN, IPP P2 ; dans la demande : DURAND, né(e) le 1951-04-23, IPP P1");
}

TEST(Sayings, InstructionsAndAddresseesAreTakenFromATypedLine) {
  std::string line = "AVC-TDM v3 p1 consignes : sans injection : rein unique";
  EXPECT_EQ(take_instructions(line), "sans injection : rein unique");
  EXPECT_EQ(line, "AVC-TDM v3 p1");
  EXPECT_EQ(addressee_typed("Régulateur"), Role::regulator);
  EXPECT_EQ(addressee_typed("support"), Role::none);
}

TEST(Sayings, TasksRegionsAndSkillsMayBeTypedInEitherLanguage) {
  for (int kind = 1; kind < task_kind_count; ++kind) {
    const std::string name(name_of(static_cast<TaskKind>(kind)));
    EXPECT_NE(task_word(name), name);
    EXPECT_EQ(name_typed(task_word(name)), name);
    EXPECT_EQ(name_typed(name), name);
  }
  for (const char* region :
       {"head", "neck", "chest", "abdomen_pelvis", "spine", "limb", "whole_body"}) {
    EXPECT_NE(in_french(Group::region, region), region);
  }
  EXPECT_EQ(name_typed("Tête"), "head");
  EXPECT_EQ(name_typed("CORPS-ENTIER"), "whole_body");
}

}  // namespace
}  // namespace vigie::cli
