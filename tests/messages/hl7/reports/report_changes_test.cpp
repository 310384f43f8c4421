// The word differences between a report and its correction.
#include "messages/hl7/reports/report_changes.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace vigie::hl7 {
namespace {

/// A passage to a line, with the changed words in brackets.
std::string marked_changes(const std::vector<VersionText>& earlier, const std::string& corrected) {
  std::string out;
  for (const ChangedPassage& passage : changed_passages(earlier, corrected)) {
    out += passage.heading;
    for (const auto& runs : {passage.before, passage.after}) {
      out += '|';
      for (const TextRun& run : runs) out += run.is_changed ? '[' + run.text + ']' : run.text;
    }
    out += '\n';
  }
  return out;
}

TEST(ReportChanges, ShowsEachChangedWordInItsSentenceAndSection) {
  EXPECT_EQ(marked_changes({{ReportKind::final_,
                             "RÉSULTATS :\nFoie normal. Calcul droit de 4 mm. Rate normale.\n"
                             "Pas d'ascite.\nCONCLUSION :\nPas de dilatation."}},
                           "RÉSULTATS :\nFoie normal. Calcul gauche de 6 mm. Rate normale.\n"
                           "CONCLUSION :\nPas de dilatation. Avis urologique."),
            "RÉSULTATS|Calcul [droit] de [4] mm.|Calcul [gauche] de [6] mm.\n"
            "RÉSULTATS|[Pas d'ascite.]|\n"
            "CONCLUSION||[Avis urologique.]\n");
}

TEST(ReportChanges, SpacingAndAKeptAddendumAreNoChange) {
  const std::vector<VersionText> earlier = {{ReportKind::final_, "Ancien."},
                                            {ReportKind::correction, "Foie normal."},
                                            {ReportKind::addendum, "Relu."}};
  EXPECT_EQ(marked_changes(
                earlier, "Foie \n normal.\n\nADDENDUM DU 01/02/2026 03:04 (Europe/Paris) :\nRelu."),
            "");
  EXPECT_EQ(marked_changes(earlier, "ADDENDUM\nRelu.\n\nFoie normal."), "");
  EXPECT_EQ(marked_changes(earlier, "Foie normal."), "|[Relu.]|\n");
}

TEST(ReportChanges, NeverQuotesAWithdrawnText) {
  EXPECT_EQ(marked_changes({{ReportKind::final_, "Tumeur."}, {ReportKind::withdrawal, "Erreur."}},
                           "Normal."),
            "");
}

TEST(ReportChanges, FindsAnyOneWordOfALongReport) {
  const auto report = [](int changed) {
    std::string text;
    for (int i = 0; i < 2000; ++i) text += i == changed ? "Côté droit.\n" : "Côté gauche.\n";
    return text;
  };
  for (const int at : {0, 777, 1999}) {
    EXPECT_EQ(marked_changes({{ReportKind::final_, report(-1)}}, report(at)),
              "|Côté [gauche.]|Côté [droit.]\n");
  }
}

}  // namespace
}  // namespace vigie::hl7
