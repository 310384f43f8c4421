// The key `facts`, as a program of release 0.2.0 reads it.
#include "actors/core/room/visibility.hpp"
#include "actors/core/views/exam_list.hpp"
#include "actors/core/views/exam_view.hpp"
#include "tests/actors/core/room/night.hpp"

namespace vigie::views::released_facts_test {
namespace {

using namespace room::test;

/// The facts, separated by spaces. The list's row must have the same as the details.
std::string facts(const Night& night, ExamId id, PersonId asker) {
  const View view{night.room.state(), night.room.directory(), night.at};
  const Person& who = *view.directory.person(asker);
  const Viewer viewer = vigie::viewer_of(view.directory, who, who.roles, room::test::begin);
  const Exam& exam = night.exam(id);
  const Json details =
      to_json(exam_detail(view, exam, viewer, room::disclosure_of(viewer, exam, view.state)));
  const Json list = exam_list_json(
      view, *select_exams(view, details.at("exam").get<std::string>(), viewer), viewer);
  EXPECT_EQ(list.at("exams").at(0).at("facts"), details.at("facts"));
  std::string names;
  for (const Json& name : details.at("facts"))
    names += (names.empty() ? "" : " ") + name.get<std::string>();
  return names;
}

TEST(ReleasedFacts, TheyFollowAClaimAndAQuestion) {
  Night night;
  const ExamId exam = night.submit("1");
  night.regulator().claim(exam);
  EXPECT_EQ(facts(night, exam, p_regulator), "takes_paragraphs claimed_as_regulator");
  EXPECT_EQ(facts(night, exam, p_head_2), "takes_paragraphs off_duty");
  night.regulator().say(AskInfo{exam, "Créatinine ?"});
  EXPECT_EQ(facts(night, exam, p_requester), "question_open takes_paragraphs");
  night.accepted(exam);
  EXPECT_EQ(facts(night, exam, p_requester), "regulated takes_paragraphs question_open");
  EXPECT_EQ(facts(night, exam, p_support), "regulated takes_paragraphs") << "notes are withheld";
  night.requester().say(ProvideInfo{{exam, {}}, "80"});
  EXPECT_EQ(facts(night, exam, p_requester), "regulated takes_paragraphs");
}

TEST(ReleasedFacts, AReaderIsSupervisedUntilTheFirstReviewIsSigned) {
  Directory directory = three_centres();
  std::ranges::find(directory.people, p_bruno, &Person::id)->privileges[0].status =
      PrivilegeStatus::supervised;
  Night night{directory, Level{12}};  // the last at which a plain answer approves a text
  auto &bruno = night.read(p_bruno), &lea = night.read(p_lea);
  const ExamId exam = night.being_read("1", bruno);
  const std::string acquired = "regulated acquisition_begun images_complete takes_paragraphs ";
  EXPECT_EQ(facts(night, exam, p_bruno), acquired + "has_exam supervised");
  bruno.sign(exam, 1);
  EXPECT_EQ(facts(night, exam, p_requester), acquired + "needs_other_reading");
  lea.next();
  ASSERT_EQ(lea.sign(lea.in_hand(), 2).code, Errc::ok);
  EXPECT_EQ(facts(night, exam, p_bruno), acquired + "wrote_preliminary has_exam");
  ASSERT_EQ(bruno.sign(exam, 3).code, Errc::ok);
  EXPECT_EQ(facts(night, exam, p_requester), acquired + "deliverable");
}

}  // namespace
}  // namespace vigie::views::released_facts_test
