#include "messages/workflow/labels.hpp"

#include <gtest/gtest.h>

#include <nlohmann/json.hpp>
#include <set>

#include "messages/replies/exam.hpp"
#include "messages/replies/exam_list.hpp"
#include "messages/types/person.hpp"
#include "messages/types/protocol/event.hpp"
#include "messages/workflow/report_view.hpp"

namespace vigie::presentation {
namespace {

/// Tries every number, so that a new enumerator is covered without a change here.
template <class Enum>
void expect_labelled(Group group) {
  int named = 0;
  for (int number = 0; number < 256; ++number) {
    const std::string_view name = name_of(static_cast<Enum>(number));
    const bool is_placeholder = name.empty() || name == "?" || name == "none" || name == "NONE" ||
                                name == "None" || name == "unknown" || name == "Unknown";
    if (is_placeholder) continue;
    ++named;
    EXPECT_TRUE(has_label(group, name)) << name_of(group) << ' ' << name;
  }
  EXPECT_GE(named, 3) << name_of(group);
}

TEST(Labels, EveryEnumeratorHasOne) {
  expect_labelled<ExamState>(Group::state);
  expect_labelled<ExamState>(Group::progress);
  expect_labelled<Urgency>(Group::urgency);
  expect_labelled<Modality>(Group::modality);
  expect_labelled<Region>(Group::region);
  expect_labelled<Side>(Group::side);
  expect_labelled<AgeClass>(Group::age);
  expect_labelled<TaskKind>(Group::task);
  expect_labelled<Purpose>(Group::purpose);
  expect_labelled<ReportKind>(Group::report);
  expect_labelled<Role>(Group::role);
  expect_labelled<Skill>(Group::skill);
  expect_labelled<Filter>(Group::filter);
  expect_labelled<EventKind>(Group::event);
  for (const std::string& flag : replies::flag_names(static_cast<ExamFlag>(~0u))) {
    EXPECT_TRUE(has_label(Group::flag, flag)) << flag;
  }
}

TEST(Labels, AreUniqueAndInBothLanguages) {
  std::set<std::pair<Group, std::string_view>> seen;
  for (const Label& one : catalogue()) {
    EXPECT_TRUE(seen.emplace(one.group, one.name).second) << one.name;
    EXPECT_FALSE(one.french.empty() || one.english.empty()) << one.name;
    EXPECT_EQ(one.french.find('_'), std::string_view::npos) << one.name;
  }
}

TEST(Labels, BrowsersGetWhatTheConsolesPrint) {
  const Json all = labels_json();
  ASSERT_EQ(all.size(), std::size_t{group_count});
  for (int number = 0; number < group_count; ++number) {
    const auto group = static_cast<Group>(number);
    for (const auto& [name, entry] : all.at(std::string(name_of(group))).items()) {
      EXPECT_EQ(entry.value("fr", ""), label(group, name));
      EXPECT_EQ(entry.value("en", ""), label(group, name, Language::english));
      EXPECT_EQ(entry.contains("emphasis"), emphasis_of(group, name) != Emphasis::none);
    }
  }
}

TEST(Labels, AnEventHasNoConsolePunctuation) {
  EXPECT_EQ(label(Group::event, "CancelAsked"), "annulation demandée");
  EXPECT_EQ(label(Group::event, "TaskOpened", Language::english), "task opened");
}

TEST(Labels, ANameFromANewerNodeIsShownAsItIs) {
  EXPECT_EQ(label(Group::task, "future_task"), "future_task");
  EXPECT_EQ(label(Group::event, "FutureEvent"), "FutureEvent");
}

TEST(Labels, AReportIsNamedAsItsHospitalReceivedIt) {
  const auto standing = [](const char* flag, const char* report) {
    replies::ExamRow exam;
    exam.flags = {flag};
    const std::string name = report_standing(exam, *replies::parse<replies::ReportRow>(report));
    EXPECT_TRUE(has_label(Group::report, name)) << name;
    return name;
  };
  EXPECT_EQ(standing("local", R"({"kind":"final","version":1})"), "final");
  EXPECT_EQ(standing("goes_preliminary", R"({"kind":"final","version":1})"), "sent_preliminary");
  EXPECT_EQ(standing("goes_preliminary", R"({"kind":"withdrawal","version":2})"), "withdrawal");
  EXPECT_EQ(standing("local", R"({"kind":"final","version":1,"sent_as":"preliminary"})"),
            "final_pending");
  EXPECT_EQ(standing("late_report", R"({"kind":"late"})"), "late");
  EXPECT_EQ(standing("read_twice", R"({"kind":"late"})"), "late_unsure");
  EXPECT_EQ(standing("read_twice", R"({"kind":"late","held":true,"held_as":"final"})"), "held");
  EXPECT_EQ(standing("local", R"({"kind":"late","sent_as":"preliminary"})"), "late_preliminary");
  EXPECT_EQ(standing("local", R"({"kind":"late","sent_as":"final"})"), "late_final");
  EXPECT_EQ(standing("local", R"({"kind":"late","sent_as":"final","replaced":true})"),
            "replaced_final");
  EXPECT_EQ(standing("local", R"({"kind":"late","sent_as":"preliminary","replaced":true})"),
            "replaced_preliminary");
}

TEST(Labels, AChangedRequestIsWordedWithoutCodes) {
  const Reason changed{Why::request_changed,
                       {"", "side:  -> right; procedure; modality: CT -> MR"}};
  EXPECT_EQ(unsent_text_reason(changed, Language::french),
            "la demande a changé depuis son affichage (côté ? → DROIT, examen, modalité TDM → IRM) "
            ": votre texte est conservé, NON ENVOYÉ");
  EXPECT_EQ(unsent_text_reason({Why::report_kept}, Language::french), "");
}

}  // namespace
}  // namespace vigie::presentation
