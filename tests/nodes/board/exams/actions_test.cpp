// The actions that the board offers. Exams go from the node's views through JSON to the board.
#include "messages/workflow/actions.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>

#include "actors/core/room/visibility.hpp"
#include "actors/core/views/exam_list.hpp"
#include "actors/core/views/exam_view.hpp"
#include "nodes/board/exams/annotations.hpp"
#include "tests/actors/core/room/two_rooms.hpp"

namespace vigie::room::test {
namespace {

using presentation::ActionDefinition;
using replies::Action;
using replies::ActionName;
using Names = std::vector<std::string>;

struct User {
  PersonId person;
  Role role;
};

Viewer viewer_for(const Room& room, User user) {
  const Person& who = *room.directory().person(user.person);
  Viewer viewer = viewer_of(room.directory(), who, who.roles, room.state().utc());
  viewer.acts_as = user.role;
  return viewer;
}

board::ExamAnnotator annotator_for(const Room& room, User user) {
  return {room.directory(), room.directory().person(user.person)->name, set_of(user.role),
          user.role, room.state().local_room() != 0};
}

/// As GET exams/NUMBER gives it. An exam of another hospital is shown too, to check its actions.
replies::ExamDetail details_for(const Room& room, const Exam& exam, User user) {
  const Viewer viewer = viewer_for(room, user);
  const Disclosure disclosure =
      std::max(disclosure_of(viewer, exam, room.state(), "reason"), Disclosure::tracking);
  replies::ExamDetail sent =
      views::exam_detail({room.state(), room.directory(), room.now()}, exam, viewer, disclosure);
  if (!room.state().exams().find(exam.id)) sent.archived = true;
  auto details = replies::read<replies::ExamDetail>(to_json(sent));
  annotator_for(room, user).annotate(details);
  return details;
}

const Action* find_action(const replies::ExamRow& exam, ActionName name) {
  const auto at = std::ranges::find(*exam.actions, name, &Action::name);
  return at == exam.actions->end() ? nullptr : &*at;
}

/// One way to fill in an action's choices.
using Choices = std::map<std::string, std::string>;

bool offers(const Action* action, const Choices& choices) {
  return action && std::ranges::all_of(choices, [&](const auto& choice) {
           const auto field =
               std::ranges::find(action->fields, choice.first, &replies::ActionField::key);
           return field != action->fields.end() &&
                  std::ranges::count(*field->options, choice.second) > 0;
         });
}

/// Hospitals acknowledge protocols, and two readers are supervised.
Directory with_options(Directory directory) {
  for (Establishment& one : directory.establishments) one.protocol_ack = true;
  for (Person& person : directory.people) {
    if (person.id != p_anne && person.id != p_pia) continue;
    for (Privilege& one : person.privileges) one.status = PrivilegeStatus::supervised;
  }
  return directory;
}

TEST(Actions, NoRoleHasAnActionWhoseCommandItMayNotSend) {
  for (const ActionDefinition& row : presentation::action_table()) {
    const CommandInfo& command = command_info(static_cast<std::size_t>(row.command));
    for (int number = 0; number < role_count; ++number) {
      const auto role = static_cast<Role>(number);
      EXPECT_LE(presentation::permits(row.name, role), command.is_for(role)) << name_of(row.name);
    }
  }
}

/// In `actions` and in `allows`.
void expect_offered(const Night& night, ExamId exam, User user, ActionName name, bool is_expected) {
  const auto shown = details_for(night.room, night.exam(exam), user);
  EXPECT_EQ(find_action(shown, name) != nullptr, is_expected) << name_of(shown.state);
  EXPECT_EQ(std::ranges::count(*shown.allows, name_of(name)) > 0, is_expected)
      << name_of(shown.state);
}

TEST(Actions, AChangeOfAHeldExamIsTheTechnologistsUntilItsImagesAreComplete) {
  Night night;
  const ExamId early = night.protocolled("1"), late = night.ready("2");
  for (const ExamId exam : {early, late}) {
    const User technologist{p_technologist, Role::technologist};
    ASSERT_EQ(night.regulator().say(Hold{exam, "unstable"}).code, Errc::ok);
    expect_offered(night, exam, technologist, ActionName::ack_change, false);
    Request changed = night.exam(exam).request;
    changed.side = Side::left;
    ASSERT_EQ(night.node(marseille, Amend{changed, "XO"}).code, Errc::ok);
    expect_offered(night, exam, technologist, ActionName::ack_change, exam == early);
  }
}

TEST(Actions, EachRoleIsOfferedItsNextStepsAndNoUnsafeOneAtEveryLevel) {
  for (const Level level : {level_min, level_max}) {
    Night night(three_centres(), level);
    Actor& anne = night.read(p_anne);
    const ExamId exam = night.submit("1");
    const auto names = [&](const Actor& actor) {
      const auto shown = details_for(night.room, night.exam(exam), {actor.person, actor.role});
      std::string all;
      for (const Action& action : *shown.actions) (all += name_of(action.name)) += ' ';
      return all;
    };
    EXPECT_EQ(names(night.technologist()), "set_urgency post_message images_progress ");
    night.regulator().claim(exam);
    EXPECT_EQ(names(night.regulator()),
              "cancel hold set_urgency post_message link_study join_exams tell_result defer_wait "
              "claim release_claim ask_info accept refuse ");
    night.regulator().accept(exam);
    anne.free();
    night.complete(exam);
    EXPECT_EQ(names(night.requester()), "ask_cancel set_urgency post_message ");
    EXPECT_EQ(names(night.head()),
              "ask_cancel hold set_urgency post_message link_study take_over direct pin "
              "tell_result defer_wait ask_read ");
    EXPECT_EQ(names(anne), "post_message tell_result defer_wait accept_offer decline_offer sign ");
    EXPECT_EQ(names(night.read(p_bruno)), "");
    anne.accept_offer(exam);
    EXPECT_EQ(names(anne),
              "post_message tell_result defer_wait ask_read want_images release suspend "
              "preliminary sign ");
    anne.sign(exam, 1);
    anne.say(ReviseReport{exam, {2}, ReportKind::withdrawal, "wrong patient"});
    const auto shown = details_for(night.room, night.exam(exam), {p_anne, Role::reader});
    EXPECT_EQ(find_action(shown, ActionName::revise_report)->fields[0].options,
              Names{"correction"});
  }
}

TEST(Actions, AChangeOfProtocolNeedsAReasonButNoInstructions) {
  Night night;
  const ExamId exam = night.protocolled("1");
  const auto shown = details_for(night.room, night.exam(exam), {p_regulator, Role::regulator});
  const Action* action = find_action(shown, ActionName::revise_protocol);
  ASSERT_TRUE(action);
  Names keys;
  for (const auto& field : action->fields) keys.push_back(field.key + (field.optional ? "?" : ""));
  EXPECT_EQ(keys, (Names{"protocol", "instructions?", "reason"}));
}

TEST(Actions, AQuestionCanBeAnsweredAfterTheProtocol) {
  Night night;
  const ExamId exam = night.submit("1");
  const User assistant{p_assistant, Role::assistant};
  night.regulator().claim(exam);
  night.regulator().say(AskInfo{exam, "Créatinine ?"});
  night.accepted(exam);
  expect_offered(night, exam, assistant, ActionName::provide_info, true);
  EXPECT_EQ(details_for(night.room, night.exam(exam), assistant).open_question, "Créatinine ?");
  ASSERT_EQ(night.requester().say(ProvideInfo{{exam, {}}, "80"}).code, Errc::ok);
  expect_offered(night, exam, assistant, ActionName::provide_info, false);
}

/// As GET exams gives it without `?role=`.
replies::ExamRow first_row_for(const Room& room, User user) {
  const views::View view{room.state(), room.directory(), room.now()};
  const Viewer viewer = viewer_for(room, {user.person, Role::none});
  const auto sent = views::exam_list_json(view, *views::select_exams(view, "", viewer), viewer);
  replies::ExamRow row = replies::read<replies::ExamList>(sent).exams.at(0);
  board::ExamAnnotator{room.directory(), room.directory().person(user.person)->name,
                       set_of(user.role), Role::none, false}
      .annotate(row);
  return row;
}

TEST(Actions, AListWithoutARoleAllowsAnAnswerAfterTheProtocol) {
  Night night;
  const ExamId exam = night.submit("1");
  const User assistant{p_assistant, Role::assistant};
  night.regulator().claim(exam);
  night.regulator().say(AskInfo{exam, "Créatinine ?"});
  night.accepted(exam);
  const replies::ExamRow asked = first_row_for(night.room, assistant);
  EXPECT_EQ(std::ranges::count(*asked.allows, "provide_info"), 1);
  EXPECT_FALSE(to_json(asked).contains("question_open"));
  ASSERT_EQ(night.requester().say(ProvideInfo{{exam, {}}, "80"}).code, Errc::ok);
  const replies::ExamRow answered = first_row_for(night.room, assistant);
  EXPECT_EQ(std::ranges::count(*answered.allows, "provide_info"), 0);
}

TEST(Actions, AnExamIsItsReadersAndThenOffersOnlyASecondOpinion) {
  Night night;
  const ExamId exam = night.being_read("1", night.read(p_anne));
  expect_offered(night, exam, {p_anne, Role::reader}, ActionName::sign, true);
  EXPECT_EQ(details_for(night.room, night.exam(exam), {p_bruno, Role::reader}).allows, Names{});
  night.read(p_anne).sign(exam, 1);
  expect_offered(night, exam, {p_anne, Role::reader}, ActionName::revise_report, true);
  expect_offered(night, exam, {p_bruno, Role::reader}, ActionName::revise_report, false);
  const auto shown = details_for(night.room, night.exam(exam), {p_regulator, Role::regulator});
  EXPECT_EQ(find_action(shown, ActionName::ask_read)->fields[0].options, Names{"second_opinion"});
}

TEST(Actions, TheAuthorOfARegionOrOfACountersignedDraftCanReviseAndPhone) {
  for (const bool is_split : {true, false}) {
    Night night(is_split ? three_centres() : with_options(three_centres()));
    Actor &anne = night.read(p_anne), &bruno = night.read(p_bruno);
    const ExamId exam = night.being_read("1", anne);
    anne.away();
    if (is_split) anne.say(AskRead{exam, Purpose::region, {}, Region::chest, p_bruno, false, "?"});
    ASSERT_EQ(anne.sign(exam, 1).reason.why, Why::kept_preliminary);
    const ExamId child = night.exam(exam).children.at(0);
    bruno.free();
    ASSERT_EQ(bruno.accept_offer(child).code, Errc::ok);
    Sign sign{child, night.exam(child).epoch, {2}, "pneumothorax"};
    const auto reading = details_for(night.room, night.exam(child), {p_bruno, Role::reader});
    if (reading.countersign) sign.countersigns = reading.countersign->index;
    ASSERT_EQ(bruno.say(sign).code, Errc::ok);
    const User author{is_split ? p_bruno : p_anne, Role::reader};
    expect_offered(night, exam, author, ActionName::revise_report, true);
    expect_offered(night, exam, author, ActionName::tell_result, true);
    const auto shown = details_for(night.room, night.exam(exam), author);
    EXPECT_EQ(find_action(shown, ActionName::tell_result)->fixed.at("seen"),
              shown.result_index.value);
  }
}

TEST(Actions, TheAuthorOfTwoRegionsCanAddAtOnceAndCorrectTheFinalReport) {
  Night night;
  Actor &anne = night.read(p_anne), &bruno = night.read(p_bruno);
  const ExamId exam = night.being_read("1", anne);
  std::uint64_t report = 1;
  for (const Region region : {Region::chest, Region::spine}) {
    anne.say(AskRead{exam, Purpose::region, {}, region, p_bruno, false, "?"});
    const ExamId child = night.exam(exam).children.back();
    bruno.free();
    ASSERT_EQ(bruno.accept_offer(child).code, Errc::ok);
    ASSERT_EQ(bruno.sign(child, ++report).code, Errc::ok);
  }
  const auto kinds = [&] {
    const auto shown = details_for(night.room, night.exam(exam), {p_bruno, Role::reader});
    EXPECT_EQ(std::ranges::count(*shown.allows, "revise_report"), 1);
    const Action* action = find_action(shown, ActionName::revise_report);
    return action ? *action->fields[0].options : Names{};
  };
  EXPECT_EQ(kinds(), Names{"addendum"});
  expect_offered(night, exam, {p_anne, Role::reader}, ActionName::revise_report, false);
  ASSERT_EQ(anne.sign(exam, 1).code, Errc::ok);
  EXPECT_EQ(kinds(), (Names{"addendum", "correction"}));
}

TEST(Actions, AReaderWhoHasLostAnExamCanStillRecordACall) {
  Night night;
  const ExamId exam = night.being_read("1", night.read(p_anne));
  night.read(p_anne).away();
  ASSERT_EQ(night.head().say(TakeOver{exam, "unreachable"}).code, Errc::ok);
  const auto shown = details_for(night.room, night.exam(exam), {p_anne, Role::reader});
  EXPECT_TRUE(find_action(shown, ActionName::tell_result));
}

TEST(Actions, TheDutyHeadAdoptsNoLateReportOfASupervisedReader) {
  Night night(with_options(three_centres()));
  const ExamId exam = night.being_read("1", night.read(p_bruno));
  night.read(p_anne).say(Sign{exam, {}, {1}, "supervised"});
  night.read(p_luc).say(Sign{exam, {}, {2}, "autonomous"});
  Actor& head = night.head();
  const auto shown = details_for(night.room, night.exam(exam), {p_head, Role::duty_head});
  EXPECT_FALSE(offers(find_action(shown, ActionName::adopt_late), {{"report", "1"}}));
  EXPECT_TRUE(offers(find_action(shown, ActionName::adopt_late), {{"report", "2"}}));
  EXPECT_EQ(head.say(SettleLate{exam, {1}, true}).reason.why, Why::reading_open);
}

TEST(Actions, AnOpenExamOfTheSharedRoomCanBeReadInALocalRoom) {
  TwoRooms rooms;
  const Room& shared = rooms.shared.room;
  const ExamId ready = rooms.shared.ready("1"), ended = rooms.shared.submit("2");
  ASSERT_EQ(rooms.shared.requester().say(Cancel{{ended, {}}, "mistake"}).code, Errc::ok);
  rooms.open();
  const User user{p_head, Role::duty_head};  // without the duty in the shared room
  board::ExamAnnotator annotator = annotator_for(rooms.local().room, user);
  for (const ExamId exam : {ready, ended}) {
    auto shown =
        views::exam_detail({shared.state(), shared.directory(), shared.now()},
                           rooms.shared.exam(exam), viewer_for(shared, user), Disclosure::tracking);
    annotator.annotate(shown);
    const ReadHere command{exam, "stroke", record_for_local(shared.state(), exam)};
    EXPECT_EQ(find_action(shown, ActionName::read_here) != nullptr, exam == ready);
    EXPECT_EQ(rooms.local().head().say(command).code == Errc::ok, exam == ready);
  }
}

}  // namespace
}  // namespace vigie::room::test
