// Why an exam is where it is, in the words of a French desk.
#include <gtest/gtest.h>

#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/text/exam_text.hpp"
#include "tests/nodes/vigie/sample_replies.hpp"

namespace vigie::cli {
namespace {

struct WhyText : ::testing::Test {
  WhyText() { why.exam = "A"; }
  std::string text(ExamState state) const { return why_text(why, sample_exam("A", state)); }
  replies::RoutingDecision& assign_to_lea() {
    replies::RoutingDecision& decision = why.decisions.emplace_back();
    why.reader = decision.reader = "lea";
    decision.by_reader = true;
    decision.waiting = 3;
    return decision;
  }

  replies::Explanation why;
  const UtcTime since{60'000};
  const std::string since_text = "depuis " + seconds_text(since);
};

TEST_F(WhyText, OfAnExamThatWaitsNamesWhatKeepsEachReader) {
  why.waits = {since, 0, "", {{"not_free", {"anne", "luc"}}, {"roster", {"lea"}}}};
  EXPECT_EQ(text(ExamState::ready),
            "A attend un lecteur " + since_text +
                ". pas libres : anne, luc ; hors du tableau de garde : lea");
  why.waits = {since, 0, "lea", {}};
  EXPECT_EQ(text(ExamState::ready), "A attend un lecteur " + since_text +
                                        ", gardé pour lea. Personne n'est à un poste de lecture");
}

TEST_F(WhyText, OfAnExamThatWasGivenNamesTheReaderAndWhy) {
  replies::RoutingDecision& decision = assign_to_lea();
  EXPECT_EQ(
      text(ExamState::reading),
      "A est allé à lea : libre, et c'était le premier à sa portée, de 3 en attente. À présent : "
      "en lecture");
  decision.by_reader = false;
  decision.candidates = {{"lea", "lyon"}, {"anne", "bordeaux"}};
  decision.readers = {{"skill", {"luc"}}};
  EXPECT_EQ(
      text(ExamState::offered),
      "A est allé à lea (lyon) : le mieux placé de 2. Les autres, pas cette compétence : luc. "
      "À présent : proposé à un lecteur");
}

TEST_F(WhyText, OfAnExamThatTheDutyHeadGaveNamesThemAndTheirReason) {
  assign_to_lea();
  why.directed = {"anne", "elle connaît le patient"};
  EXPECT_EQ(text(ExamState::reading),
            "A est allé à lea : confié par le chef de garde, anne (elle connaît le patient). "
            "À présent : en lecture");
  why.directed.reset();
  EXPECT_TRUE(text(ExamState::reading).starts_with("A est allé à lea : libre")) << "nobody gave it";
}

TEST_F(WhyText, OfAnExamWhoseReportIsWithdrawnDoesNotSayThatItIsSigned) {
  assign_to_lea();
  auto row = sample_exam("A", ExamState::validated);
  row.tasks = {sample_task(TaskKind::new_report)};
  EXPECT_TRUE(why_text(why, row).ends_with("À présent : COMPTE RENDU RETIRÉ, à refaire"))
      << why_text(why, row);
}

TEST_F(WhyText, OfAnExamThatWasGivenAwaySaysToWhom) {
  why.since = since;
  why.reason = "Dr Blanc";
  EXPECT_EQ(text(ExamState::cancelled), "A : annulé " + since_text + " (Dr Blanc)");
}

TEST_F(WhyText, OfWhatNobodyCanReadSaysHowLongAndWhy) {
  why.since = since;
  why.reason = "DFG ?";
  EXPECT_EQ(text(ExamState::needs_info),
            "A : en attente d'une réponse de l'hôpital " + since_text + " (DFG ?)");
  why.since.reset();
  why.reason.reset();
  EXPECT_EQ(text(ExamState::closed), "A : clos");
}

}  // namespace
}  // namespace vigie::cli
