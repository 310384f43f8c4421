// Why an exam is where it is, in the words of a French desk.
#include "nodes/vigie/text/why_text.hpp"

#include <gtest/gtest.h>

namespace vigie::cli {
namespace {

TEST(WhyText, OfAnExamThatWaitsNamesWhatKeepsEachReader) {
  const Json waits = {{"since", "?"},
                      {"readers", {{"not_free", {"anne", "luc"}}, {"roster", {"lea"}}}}};
  EXPECT_EQ(
      why_text({{"exam", "A"}, {"waits", waits}}),
      "A attend un lecteur depuis ?. pas libres : anne, luc ; hors du tableau de garde : lea");
  EXPECT_EQ(why_text({{"exam", "A"}, {"waits", {{"since", "?"}, {"reserved_for", "lea"}}}}),
            "A attend un lecteur depuis ?, gardé pour lea. Personne n'est à un poste de lecture");
}

TEST(WhyText, OfAnExamThatWasGivenNamesTheReaderAndWhy) {
  const Json first = {{"reader", "lea"}, {"by_reader", true}, {"waiting", 3}};
  EXPECT_EQ(
      why_text({{"exam", "A"}, {"state", "READING"}, {"decisions", {first}}}),
      "A est allé à lea : libre, et c'était le premier à sa portée, de 3 en attente. À présent : "
      "en lecture");
  const Json best = {{"reader", "lea"},
                     {"by_reader", false},
                     {"candidates", {{{"site", "lyon"}}, {{"site", "bordeaux"}}}},
                     {"readers", {{"skill", {"luc"}}}}};
  EXPECT_EQ(
      why_text({{"exam", "A"}, {"state", "OFFERED"}, {"decisions", {best}}}),
      "A est allé à lea (lyon) : le mieux placé de 2. Les autres, pas cette compétence : luc. "
      "À présent : proposé à un lecteur");
}

TEST(WhyText, OfAnExamThatTheDutyHeadGaveNamesThemAndTheirReason) {
  Json why = {{"exam", "A"},
              {"state", "READING"},
              {"reader", "lea"},
              {"decisions", {{{"reader", "lea"}, {"by_reader", true}, {"waiting", 3}}}},
              {"directed", {{"by", "anne"}, {"reason", "elle connaît le patient"}}}};
  EXPECT_EQ(why_text(why),
            "A est allé à lea : confié par le chef de garde, anne (elle connaît le patient). "
            "À présent : en lecture");
  why["directed"] = Json::object();
  EXPECT_TRUE(why_text(why).starts_with("A est allé à lea : libre")) << "nobody gave it";
}

TEST(WhyText, OfAnExamWhoseReportIsWithdrawnDoesNotSayThatItIsSigned) {
  const Json why = {{"exam", "A"},
                    {"state", "VALIDATED"},
                    {"decisions", {{{"reader", "lea"}, {"by_reader", true}, {"waiting", 1}}}}};
  const Json row = {{"state", "VALIDATED"}, {"tasks", {{{"task", "new_report"}}}}};
  EXPECT_TRUE(why_text(why, row).ends_with("À présent : COMPTE RENDU RETIRÉ, à refaire"))
      << why_text(why, row);
}

TEST(WhyText, OfAnExamThatWasGivenAwaySaysToWhom) {
  const Json given = {
      {"exam", "A"}, {"state", "CANCELLED"}, {"since", "?"}, {"reason", "Dr Blanc"}};
  EXPECT_EQ(why_text(given), "A : annulé depuis ? (Dr Blanc)");
}

TEST(WhyText, OfWhatNobodyCanReadSaysHowLongAndWhy) {
  const Json asked = {{"exam", "A"}, {"state", "NEEDS_INFO"}, {"since", "?"}, {"reason", "DFG ?"}};
  EXPECT_EQ(why_text(asked), "A : en attente d'une réponse de l'hôpital depuis ? (DFG ?)");
  EXPECT_EQ(why_text({{"exam", "A"}, {"state", "CLOSED"}}), "A : clos");
}

}  // namespace
}  // namespace vigie::cli
