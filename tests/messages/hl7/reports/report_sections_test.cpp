// What a reader's headings make of a text.
#include "messages/hl7/reports/report_sections.hpp"

#include <gtest/gtest.h>

#include <string>

namespace vigie::hl7 {
namespace {

/// "CODE=text|..." in order.
std::string cut(std::string_view text) {
  std::string out;
  for (const ReportSection& section : sections_of(text)) {
    out += (out.empty() ? "" : "|") + section.code + "=" + section.text;
  }
  return out;
}

TEST(ReportSections, AreCutAtHeadingsThatHaveTheirLine) {
  EXPECT_EQ(cut("SCANNER CÉRÉBRAL\n\nIndication : AVC ?\nTECHNIQUE\nSans injection.\n"
                "Résultats:\nPas de saignement.\nLigne médiane en place.\n\nCONCLUSION : normal"),
            "18748-4=SCANNER CÉRÉBRAL|55752-0=AVC ?|55111-9=Sans injection.|"
            "59776-5=Pas de saignement.\nLigne médiane en place.|19005-8=normal");
}

TEST(ReportSections, AreCutAtHeadingsInALineToo) {
  EXPECT_EQ(cut("Technique : sans injection. Résultat : 3.5 mm. Au total : normal."),
            "55111-9=sans injection.|59776-5=3.5 mm.|19005-8=normal.");
}

TEST(ReportSections, WithoutHeadingsAllIsResults) {
  EXPECT_EQ(cut("Pas de fracture. La technique est limitée : mouvements."),
            "59776-5=Pas de fracture. La technique est limitée : mouvements.");
  EXPECT_EQ(cut(" \n"), "");
  EXPECT_EQ(cut(""), "");
}

TEST(ReportSections, WhatComesAgainStaysWhereItIs) {
  EXPECT_EQ(cut("Technique : A1. Résultats : A2. Technique : B1. Résultats : B2. Conclusion : C"),
            "55111-9=A1.|59776-5=A2. Technique : B1. Résultats : B2.|19005-8=C");
}

TEST(ReportSections, AQualifiedHeadingCutsAndKeepsItsWords) {
  for (const std::string line : {"CONCLUSION (gauche) : fracture", "Conclusion genou droit : RAS",
                                 "CONCLUSION (gauche)\nfracture", "Conclusion - fracture"}) {
    EXPECT_EQ(cut("Technique : face\n" + line), "55111-9=face|19005-8=" + line);
  }
  EXPECT_EQ(cut("Conclusion : A\nTechnique : B\nConclusion : C"), "19005-8=A|55111-9=B|19005-8=C");
  EXPECT_EQ(cut("Résultats : A\nTechnique limitée : B"), "59776-5=A\nTechnique limitée : B");
  EXPECT_TRUE(is_conclusion_empty("Normal.\nCONCLUSION (gauche) :"));
}

TEST(ReportSections, AHeadingInCapitalsNeedsNoLineBreak) {
  EXPECT_EQ(cut("TECHNIQUEHélice.\nRÉSULTATS\u00A0Os intacts.\nCONCLUSIONScanner normal."),
            "55111-9=Hélice.|59776-5=Os intacts.|19005-8=Scanner normal.");
  EXPECT_EQ(cut("Os.\nCONCLUSION AVC récent."), "18748-4=Os.|19005-8=CONCLUSION AVC récent.");
  for (const std::string line : {"INDICATION opératoire.", "Protocole Stroke.", "MOTIFS divers."}) {
    EXPECT_EQ(cut(line), "59776-5=" + line);
  }
}

TEST(ReportSections, AHeadingWithoutTextIsNoSection) {
  EXPECT_EQ(cut("Conclusion :"), "");
  EXPECT_EQ(cut("Résultats : RAS\nCONCLUSION"), "59776-5=RAS");
}

}  // namespace
}  // namespace vigie::hl7
