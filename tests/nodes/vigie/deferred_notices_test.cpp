// What a reader hears between two exams: once, and of what concerns them.
#include "nodes/vigie/text/deferred_notices.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace vigie::cli {
namespace {

class BetweenExamsTest : public ::testing::Test {
 protected:
  /// What was said since the last time.
  std::vector<std::string> heard() { return std::exchange(heard_, {}); }

  std::map<std::string, Json> replies;  ///< by argument
  DeferredNotices news{{[this](QueryKind, const std::string& argument, const auto& then) {
                          if (const auto at = replies.find(argument); at != replies.end()) {
                            then(at->second);
                          }
                        },
                        [this](const std::string& op, const Json&, const std::string& text) {
                          heard_.push_back(op + ": " + text);
                        },
                        "anne",
                        {105},
                        [](const std::string& exam) { return exam == "K"; }}};

 private:
  std::vector<std::string> heard_;
};

TEST_F(BetweenExamsTest, AReadingThatWasAskedForIsToldOnceItIsDone) {
  replies["A"] = {{"exam", "A"}, {"children", {"B", "C"}}};
  replies["B"] = {{"exam", "B"}, {"state", "READING"}, {"purpose", "opinion"}, {"reader", "lea"}};
  replies["C"] = {{"exam", "C"}, {"state", "OFFERED"}, {"purpose", "recourse"}, {"reader", "luc"}};
  news.asked("A");
  news.look();
  EXPECT_TRUE(heard().empty());
  replies["B"]["state"] = "DELIVERED";
  news.look();
  EXPECT_EQ(heard(), std::vector<std::string>{"heard: avis sur A, de lea : voir B"});
  EXPECT_TRUE(news.awaits("A")) << "the other is still being read";
  news.look();
  EXPECT_TRUE(heard().empty());
  replies["C"]["state"] = "DELIVERED";
  news.look_at_readings("A");
  EXPECT_EQ(heard().size(), 1u);
  EXPECT_FALSE(news.awaits("A"));
}

TEST_F(BetweenExamsTest, WhatCameAfterOnesOwnReportIsToBeLookedAt) {
  const Json task = {{"task", "images_after_report"}, {"owner", "reader"}, {"due_at", "now"}};
  replies["tasks"] = {{"exams",
                       {{{"exam", "A"}, {"reader", "anne"}, {"tasks", {task}}},
                        {{"exam", "B"}, {"reader", "lea"}, {"tasks", {task}}},
                        {{"exam", "C"},
                         {"reader", "anne"},
                         {"tasks", {{{"task", "critical_result"}, {"owner", "assistant"}}}}}}}};
  news.look();
  EXPECT_EQ(heard(),
            std::vector<std::string>{"task: A : regarder les images reçues après le compte rendu "
                                     "(lecteur ; fait A images COMMENTAIRE)"});
  news.look();
  EXPECT_TRUE(heard().empty());
}

TEST_F(BetweenExamsTest, WhoTheRosterKeepsOutIsToldWhenItBeginsAndEnds) {
  const Json others = {{{"reader_id", 7}, {"state", "present"}},
                       {{"reader_id", 105}, {"state", "to come"}}};
  replies["1"] = {{"binds", true}, {"shifts", others}};
  news.look();
  EXPECT_NE(heard().at(0).find("TABLEAU DE GARDE : rien ne vous est proposé"), std::string::npos);
  news.look();
  EXPECT_TRUE(heard().empty());
  replies["1"]["shifts"][1]["state"] = "present";
  news.look();
  EXPECT_EQ(heard().size(), 1u);
}

TEST_F(BetweenExamsTest, WhatWasInHandBeforeACutIsSignedUnderItsOwnEpoch) {
  replies["105"] = {{"readers", {{{"role", "reader"}, {"exam", "A"}}}}};
  replies["A"] = {
      {"exam", "A"}, {"reader", "anne"}, {"state", "READING"}, {"epoch", {{"index", 70}}}};
  news.look_at_hand();
  EXPECT_NE(heard().at(0).find("tardif A TEXTE"), std::string::npos);
  EXPECT_EQ(news.held("A"), (Epoch{0, 70}));
  news.look_at_hand();
  EXPECT_TRUE(heard().empty());
  news.let_go("A");
  EXPECT_EQ(news.held("A"), Epoch{});
}

TEST_F(BetweenExamsTest, ATextThatLiesBesideItsExamIsToldAndWhatBecomesOfIt) {
  const Json late = {{"report", "9"}, {"author", "anne"}, {"kind", "late"}, {"settled", false}};
  replies["mine"] = {{"exams", {{{"exam", "A"}}}}};
  replies["A"] = {{"exam", "A"}, {"reports", {late}}};
  news.look();
  EXPECT_NE(heard().at(0).find("gardé à côté"), std::string::npos);
  news.look();
  EXPECT_TRUE(heard().empty());
  replies["mine"] = {{"exams", Json::array()}};
  replies["A"]["reports"][0] = {
      {"report", "9"}, {"author", "anne"}, {"kind", "final"}, {"version", 1}};
  news.look();
  EXPECT_EQ(heard(),
            std::vector<std::string>{"beside: A : votre texte est devenu le compte rendu"});
  news.look();
  EXPECT_TRUE(heard().empty());
}

TEST_F(BetweenExamsTest, ATextThatIsNotAdoptedIsNotTheReportThoughItsAuthorWroteThat) {
  const Json late = {{"report", "9"}, {"author", "anne"}, {"kind", "late"}, {"settled", false}};
  const Json own = {{"report", "8"}, {"author", "anne"}, {"kind", "final"}, {"version", 1}};
  replies["mine"] = {{"exams", {{{"exam", "A"}}}}};
  replies["A"] = {{"exam", "A"}, {"reports", {own, late}}};
  news.look();
  EXPECT_EQ(heard().size(), 1u);
  replies["A"]["reports"][1]["settled"] = true;
  news.look();
  EXPECT_EQ(heard(), std::vector<std::string>{"beside: A : votre texte reste à côté, il n'est pas "
                                              "le compte rendu"});
}

TEST_F(BetweenExamsTest, OfAWithdrawnReportItsAuthorIsToldWhatWritesTheNext) {
  const Json task = {{"task", "new_report"}, {"owner", "duty_head"}};
  replies["tasks"] = {{"exams", {{{"exam", "A"}, {"reader", "anne"}, {"tasks", {task}}}}}};
  news.list_tasks();
  EXPECT_EQ(heard(), std::vector<std::string>{
                         "task: A : COMPTE RENDU RETIRÉ, à refaire : rectifier A TEXTE"});
}

TEST_F(BetweenExamsTest, WhatIsSignedAndKeptIsNotAskedForAgain) {
  replies["105"] = {{"readers", {{{"role", "reader"}, {"exam", "K"}}}}};
  replies["K"] = {{"exam", "K"}, {"reader", "anne"}, {"state", "READING"}};
  news.look_at_hand();
  EXPECT_TRUE(heard().empty());
}

}  // namespace
}  // namespace vigie::cli
