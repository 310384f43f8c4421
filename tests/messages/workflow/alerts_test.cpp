#include "messages/workflow/alerts.hpp"

#include <gtest/gtest.h>

#include <memory>

namespace vigie::presentation {
namespace {

constexpr PersonId user{401}, colleague{402};

Event event_about_exam(EventKind kind, std::string text = {}, Urgency urgency = Urgency::p2) {
  Event event;
  event.kind = kind;
  event.exam = {7};
  event.urgency = urgency;
  event.text = std::move(text);
  return event;
}

Alert alert_of(const Event& event, Role role) { return EventAlerts(role, user).take(event); }

TEST(Alerts, TheDutyHeadSeesEveryHoldButAnAnnouncement) {
  Event held = event_about_exam(EventKind::exam_held, "3");
  EXPECT_EQ(alert_of(held, Role::duty_head), Alert::notice) << "its wait sounds";
  held.by = colleague;
  EXPECT_EQ(alert_of(held, Role::duty_head), Alert::notice);
  held.urgency = Urgency::p1;
  EXPECT_EQ(alert_of(held, Role::duty_head), Alert::notice);
  held.by = user;
  EXPECT_EQ(alert_of(held, Role::duty_head), Alert::notice) << "the user's own action";
  held.text = "announced";
  EXPECT_EQ(alert_of(held, Role::duty_head), Alert::none);
}

TEST(Alerts, ASuspendedReportRingsForItsReaderAndSoundsAtTheHospital) {
  Event outdated = event_about_exam(EventKind::report_outdated);
  EXPECT_EQ(alert_of(outdated, Role::reader), Alert::ring);
  EXPECT_EQ(alert_of(outdated, Role::requester), Alert::chime);
  EXPECT_EQ(alert_of(outdated, Role::regulator), Alert::notice);
  EXPECT_EQ(alert_of(outdated, Role::duty_head), Alert::notice);
  outdated.urgency = Urgency::p0;
  EXPECT_EQ(alert_of(outdated, Role::reader), Alert::alarm);
  EXPECT_EQ(alert_of(event_about_exam(EventKind::report_confirmed), Role::requester), Alert::chime);
}

TEST(Alerts, EachCriticalMarkSoundsOnceForTheRegulator) {
  EventAlerts alerts(Role::regulator, user);
  Event mark = event_about_exam(EventKind::critical_raised);
  EXPECT_EQ(alerts.take(event_about_exam(EventKind::task_opened, "critical_result")), Alert::chime);
  EXPECT_EQ(alerts.take(mark), Alert::none);
  mark.index = {9};
  EXPECT_EQ(alerts.take(mark), Alert::chime) << "the task is open already";
  EXPECT_EQ(alert_of(mark, Role::duty_head), Alert::notice);
}

TEST(Alerts, ReferredTextIsSilentUntilItIsOverdueAndSilencesNoStop) {
  EventAlerts alerts(Role::regulator, user);
  const Event task = event_about_exam(EventKind::task_opened, "review_change");
  EXPECT_EQ(alerts.take(event_about_exam(EventKind::text_received, "referred")), Alert::none);
  EXPECT_EQ(alerts.take(task), Alert::notice);
  EXPECT_EQ(alerts.take(task), Alert::ring);
  replies::TaskRow row;
  row.task = TaskKind::review_change;
  row.only_new_text = true;
  EXPECT_EQ(task_alert(row, Urgency::p2, Role::regulator), Alert::notice);
  EXPECT_EQ(task_alert(row, Urgency::p0, Role::regulator), Alert::chime);
  row.overdue = true;
  EXPECT_EQ(task_alert(row, Urgency::p2, Role::regulator), Alert::ring);
}

TEST(Alerts, ARequestForP0IsAnAlarmForAllWhoCanAct) {
  Event wish = event_about_exam(EventKind::urgency_set, "p1", Urgency::p1);
  EXPECT_EQ(alert_of(wish, Role::duty_head), Alert::none);
  auto card = std::make_shared<ExamCard>();
  card->urgency = Urgency::p1;
  EXPECT_EQ(request_alert(*card), Alert::ring);
  card->flags = ExamFlag::urgency_lowered;
  EXPECT_EQ(request_alert(*card), Alert::alarm);
  wish.card = card;
  for (const Role role : {Role::duty_head, Role::site_lead, Role::regulator, Role::assistant}) {
    EXPECT_EQ(alert_of(wish, role), Alert::alarm) << name_of(role);
    EXPECT_EQ(task_alert(TaskKind::urgency_asked, Urgency::p1, false, role), Alert::alarm);
  }
  EXPECT_EQ(alert_of(event_about_exam(EventKind::task_opened, "urgency_asked"), Role::duty_head),
            Alert::none)
      << "the console has just announced the request";
}

TEST(Alerts, AP0WithoutAReaderIsOneAlarmPerEntry) {
  EventAlerts alerts(Role::duty_head, user);
  Event unread = event_about_exam(EventKind::exam_without_reader, "missed", Urgency::p0);
  EXPECT_EQ(alerts.take(unread), Alert::alarm);
  EXPECT_EQ(alerts.take(unread), Alert::none);
  unread.index = {2};
  EXPECT_EQ(alerts.take(unread), Alert::alarm);
}

TEST(Alerts, ThePhoneTaskAndTheLateReportTaskSound) {
  const auto opened = [](const char* task, Urgency urgency, Role role) {
    return alert_of(event_about_exam(EventKind::task_opened, task, urgency), role);
  };
  EXPECT_EQ(opened("phone_hospital", Urgency::p1, Role::regulator), Alert::ring);
  EXPECT_EQ(opened("phone_hospital", Urgency::p0, Role::regulator), Alert::alarm);
  EXPECT_EQ(opened("phone_hospital", Urgency::p0, Role::duty_head), Alert::alarm);
  EXPECT_EQ(opened("settle_late", Urgency::p2, Role::duty_head), Alert::chime);
  EXPECT_EQ(opened("settle_late", Urgency::p2, Role::regulator), Alert::none);
}

TEST(Alerts, AProtocolOrWithdrawalThatDoesNotArriveSoundsForTheRegulator) {
  for (const TaskKind task : {TaskKind::call_technologist, TaskKind::wrong_chart})
    EXPECT_EQ(task_alert(task, Urgency::p2, false, Role::regulator), Alert::chime);
}

TEST(Alerts, AMessageSoundsOnlyForItsAddressee) {
  for (const Role to : addressees()) {
    const Event posted = event_about_exam(EventKind::message_posted, std::string(name_of(to)));
    for (int number = 1; number < role_count; ++number) {
      const auto role = static_cast<Role>(number);
      const bool is_for = role == to || (role == Role::assistant && to == Role::regulator);
      EXPECT_EQ(alert_of(posted, role), is_for ? Alert::chime : Alert::none) << name_of(role);
    }
  }
  EXPECT_EQ(alert_of(event_about_exam(EventKind::message_waiting, "reader"), Role::reader),
            Alert::none);
}

TEST(Alerts, StudiesInDoubtOrWithoutARequestSoundForTheRegulator) {
  EXPECT_EQ(task_alert(TaskKind::study_identity, Urgency::p0, false, Role::regulator),
            Alert::alarm);
  Event unrequested;
  unrequested.kind = EventKind::images_unrequested;
  EXPECT_EQ(alert_of(unrequested, Role::regulator), Alert::chime);
  EXPECT_EQ(alert_of(event_about_exam(EventKind::study_gone), Role::reader), Alert::chime);
}

TEST(Alerts, EveryTaskReachesItsOwnerAndWhenOverdueTheDutyHead) {
  for (int number = 1; number < task_kind_count; ++number) {
    const auto task = static_cast<TaskKind>(number);
    const std::string name(name_of(task));
    EXPECT_GE(task_alert(task, Urgency::p3, false, owner_of(task)), Alert::notice) << name;
    EXPECT_GE(task_alert(task, Urgency::p3, true, Role::duty_head), Alert::chime) << name;
    for (const Role role : {Role::duty_head, Role::regulator, Role::support}) {
      const Alert open = alert_of(event_about_exam(EventKind::task_opened, name), role);
      EXPECT_EQ(alert_of(event_about_exam(EventKind::task_closed, name), role),
                std::min(open, Alert::notice))
          << name;
      const bool has_other_event = task == TaskKind::urgency_asked && role == Role::duty_head;
      EXPECT_EQ(task_alert(replies::TaskRow{task, owner_of(task), {}}, Urgency::p2, role),
                has_other_event ? Alert::alarm : open)
          << "after a reload: " << name;
    }
  }
}

TEST(Alerts, ObserversSeeWhatTheDutyHeadSeesWithoutSound) {
  for (std::size_t kind = 1; kind < event_kind_count; ++kind) {
    const Event event = event_about_exam(static_cast<EventKind>(kind), "new_report", Urgency::p0);
    if (event.kind == EventKind::cancel_refused) continue;
    EXPECT_EQ(alert_of(event, Role::observer),
              std::min(alert_of(event, Role::duty_head), Alert::notice))
        << name_of(event.kind);
  }
}

TEST(Alerts, TheAnswerToACancellationRequestIsShown) {
  EventAlerts alerts(Role::regulator, user);
  const Event cancelled = event_about_exam(EventKind::exam_cancelled, "transféré");
  EXPECT_EQ(alerts.take(cancelled), Alert::none) << "it was not requested";
  EXPECT_EQ(alerts.take(event_about_exam(EventKind::cancel_asked)), Alert::chime);
  EXPECT_EQ(alerts.take(event_about_exam(EventKind::exam_handed_over, "kept")), Alert::none);
  EXPECT_EQ(alerts.take(cancelled), Alert::notice);
  EXPECT_EQ(alerts.take(cancelled), Alert::none);
  EXPECT_EQ(alerts.take(event_about_exam(EventKind::cancel_refused)), Alert::notice);
}

TEST(Alerts, AHospitalGetsNoInternalNotice) {
  const auto alert = [](EventKind kind, const char* text) {
    return alert_of(event_about_exam(kind, text), Role::requester);
  };
  EXPECT_EQ(alert(EventKind::child_read, "second_opinion"), Alert::chime);
  EXPECT_EQ(alert(EventKind::child_read, "opinion"), Alert::none);
  EXPECT_EQ(alert(EventKind::exam_cancelled, "transféré"), Alert::chime);
  EXPECT_EQ(alert(EventKind::exam_cancelled, "announced"), Alert::none);
  EXPECT_EQ(alert(EventKind::exam_held, "2"), Alert::none);
  EXPECT_EQ(alert(EventKind::images_stalled, "declined"), Alert::notice);
}

TEST(Alerts, ACriticalOrWithdrawnReportIsAnAlarmAtTheHospital) {
  replies::ExamDetail exam;
  exam.state = ExamState::delivered;
  const auto add_version = [&](ReportKind kind) {
    replies::ReportRow& report = exam.reports.emplace_back();
    report.kind = kind;
    report.version = {static_cast<ReportVersion::rep>(exam.reports.size())};
  };
  add_version(ReportKind::final_);
  EXPECT_EQ(exam_alert(exam, Role::requester), Alert::chime);
  add_version(ReportKind::withdrawal);
  EXPECT_EQ(exam_alert(exam, Role::requester), Alert::alarm);
  add_version(ReportKind::correction);
  EXPECT_EQ(exam_alert(exam, Role::requester), Alert::ring);
  exam.flags = replies::flag_names(ExamFlag::critical);
  EXPECT_EQ(exam_alert(exam, Role::requester), Alert::alarm);
}

}  // namespace
}  // namespace vigie::presentation
