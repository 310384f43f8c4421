// The sections, authors, checks and changes of a report with several regions.
#include "messages/hl7/reports/split_report.hpp"

#include <gtest/gtest.h>

#include <string>

#include "messages/hl7/reports/read_back.hpp"
#include "messages/hl7/reports/report_changes.hpp"
#include "messages/hl7/reports/report_checks.hpp"
#include "messages/hl7/reports/report_sections.hpp"

namespace vigie::hl7 {
namespace {

std::string two_regions(const std::string& first, const std::string& second) {
  return "AUTRES RÉGIONS - LECTURE : Dr A (RPPS 1)\n" + first +
         "\n\nRÉGION THORAX - LECTURE : Dr B\n" + second;
}

TEST(SplitReport, HasOneSectionOfEachKind) {
  const auto sections = sections_of(
      two_regions("Résultats : a.\nConclusion : b.", "Résultats : c.\nConclusion : d."));
  ASSERT_EQ(sections.size(), 2u);
  EXPECT_EQ(sections[0].text, two_regions("a.", "c."));
  EXPECT_EQ(sections[1].text, two_regions("b.", "d."));
}

TEST(SplitReport, ItsConclusionCoversEveryRegionAndAddendum) {
  const std::string notice = std::string(incomplete_notice) + "RÉGION RACHIS.\n\n";
  const std::string addendum = "\n\nADDENDUM\nRésultats : hématome.";
  const auto sections =
      sections_of(notice + two_regions("Conclusion : normal." + addendum, "Pneumothorax."));
  EXPECT_EQ(sections.back().code, "19005-8");
  EXPECT_EQ(sections.back().text, notice + two_regions("normal." + addendum, "Pneumothorax."));
}

TEST(SplitReport, NamesEachAuthorOnce) {
  const std::string text =
      two_regions("a", "b") +
      "\nRÉGION COU - LECTURE : Dr B - RELECTURE : Dr C - D (RPPS 3) - PROVISOIRE\nc";
  EXPECT_EQ(co_authors(text, {"Dr RENOMMÉ", "1"}),
            (std::vector<RegionAuthor>{{"Dr B", ""}, {"Dr C - D", "3"}}));
  EXPECT_TRUE(co_authors("RÉGION COU - LECTURE : difficile\nc", {"Dr A", "1"}).empty());
}

TEST(SplitReport, EachConclusionIsCheckedAgainstItsOwnFindings) {
  const std::string normal = "Résultats : pas de lésion.\nConclusion : examen normal.";
  const std::string left = "Résultats : fracture costale gauche.\nConclusion : ";
  EXPECT_EQ(finding_under_normal_conclusion(two_regions("Fracture du rocher.", normal), {}), "");
  EXPECT_NE(finding_under_normal_conclusion(two_regions(normal, left + "examen normal."), {}), "");
  EXPECT_FALSE(side_conflict_in(two_regions(left + "à surveiller.", "Fracture costale droite.")));
  EXPECT_TRUE(side_conflict_in(two_regions(normal, left + "fracture costale droite.")));
  EXPECT_TRUE(read_back({}, Side::none, two_regions(left, normal))->has_empty_conclusion);
  EXPECT_FALSE(read_back({}, Side::none, two_regions(normal, normal))->has_empty_conclusion);
}

TEST(SplitReport, AChangeNamesItsRegionAndIgnoresHeadingsAndMovedAddenda) {
  const std::string corrected =
      "AUTRES RÉGIONS - LECTURE : Dr A\nNormal.\n\nADDENDUM\nSinusite.\n\n"
      "RÉGION THORAX - LECTURE : Dr B - RELECTURE : Dr A\nConclusion : contusion gauche.\n\n"
      "ADDENDUM\nDrain en place.";
  const auto passages = changed_passages(
      {{ReportKind::final_, two_regions("Normal.", "Conclusion : contusion droite.")},
       {ReportKind::addendum, "Drain en place."},
       {ReportKind::addendum, "Sinusite."}},
      corrected);
  ASSERT_EQ(passages.size(), 1u);
  EXPECT_EQ(passages[0].heading, "RÉGION THORAX · Conclusion");
  EXPECT_EQ(passages[0].after.back().text, "gauche.");
}

}  // namespace
}  // namespace vigie::hl7
