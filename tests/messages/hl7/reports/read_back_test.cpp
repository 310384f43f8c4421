#include "messages/hl7/reports/read_back.hpp"

#include <gtest/gtest.h>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/text/spelling.hpp"

namespace vigie::hl7 {
namespace {

bool warns_of_side(Side ordered, const char* text) {
  return read_back({}, ordered, text)->names_only_opposite_side;
}

TEST(ReadBack, UsesTheRepertoireThatTheListenerStamped) {
  const auto shown = [](const char* of_order, std::optional<Charset> of_feed, Repertoire limit) {
    Sealed order;
    order.charset = of_order;
    order.repertoire = repertoire_stamp(of_order, of_feed, limit);
    return read_back(*seal(order), Side::none, "œdème ≥ ¼")->text;
  };
  EXPECT_EQ(shown("UNICODE UTF-8", {}, Repertoire::unicode), "œdème ≥ ¼");
  EXPECT_EQ(shown("8859/15", {}, Repertoire::unicode), "œdème >= 1/4");
  EXPECT_EQ(shown("UNICODE UTF-8", Charset::latin1, Repertoire::unicode), "oedème >= ¼");
  EXPECT_EQ(shown("", {}, Repertoire::unicode), "oedème >= 1/4") << "its set is not known";
  EXPECT_EQ(shown("UNICODE UTF-8", {}, Repertoire::common_latin), "oedème >= 1/4");
  EXPECT_EQ(shown("UNICODE UTF-8", {}, Repertoire::ascii), "oedeme >= 1/4");
}

TEST(ReadBack, SaysWhetherTheTextWasAltered) {
  EXPECT_FALSE(read_back({}, Side::none, "Pas de lésion.\nFin")->is_altered);
  EXPECT_TRUE(read_back("not a payload", Side::none, "≥ 3")->is_altered);
}

TEST(ReadBack, RefusesRtf) {
  for (const char* text :
       {"{\\rtf1\\ansi Normal}", "\uFEFF {\\rtf1 x}", "Voir : {\\r\u00ADtf1 x}"}) {
    const auto read = read_back({}, Side::none, text);
    ASSERT_FALSE(read) << text;
    EXPECT_EQ(read.error().reason.why, Why::rich_text);
  }
  EXPECT_TRUE(read_back({}, Side::none, "{a} \\ rtf"));
}

TEST(ReadBack, WarnsOfAReportThatNamesOnlyTheOppositeSide) {
  for (const char* text :
       {"Fracture du poignet DROIT.", "à droite", "cheville dte", "Genou D.", "Right wrist",
        "Rt knee", "Nodule du LID", "(D)", "rein droit, 10 G/L"}) {
    EXPECT_TRUE(warns_of_side(Side::left, text)) << text;
    EXPECT_FALSE(warns_of_side(Side::right, text)) << text;
    EXPECT_FALSE(warns_of_side(Side::none, text) || warns_of_side(Side::both, text)) << text;
  }
  for (const char* text : {"épaule gauche", "hanche Gche", "genou G", "left hip", "PAS D'AIR À G",
                           "muscle grand droit gauche", "D-dimères, vitamine D, poumon gauche"}) {
    EXPECT_TRUE(warns_of_side(Side::right, text)) << text;
  }
  for (const char* text : {"droit et gauche", "Normal.", "bilatéral, surtout à droite", "D/G",
                           "endroit, adroit, 3D, D12", "Dr D. Roux"}) {
    EXPECT_FALSE(warns_of_side(Side::left, text)) << text;
  }
}

TEST(ReadBack, AnIdiomNeitherRaisesNorHidesTheSideWarning) {
  for (const std::string idiom :
       {"R/O fracture", "D/T trauma", "L 4", "D 12", "vit D", "3 D", "G 2 P 1", "1 G", "D-dimères",
        "au droit du col", "grand droit", "right away", "left untreated", "left in place"}) {
    for (const auto& [side, opposite] :
         {std::pair{Side::left, "Genou droit. "}, {Side::right, "Genou gauche. "}}) {
      EXPECT_FALSE(warns_of_side(side, idiom.c_str())) << idiom;
      EXPECT_TRUE(warns_of_side(side, (opposite + idiom).c_str())) << idiom;
    }
  }
}

TEST(ReadBack, AnIndicationThatRepeatsTheOrderHidesNoOppositeSide) {
  EXPECT_TRUE(warns_of_side(Side::left,
                            "INDICATION : genou gauche\nRÉSULTATS : plateau droit\n"
                            "CONCLUSION : fracture à droite"));
  EXPECT_FALSE(warns_of_side(Side::left,
                             "INDICATION : genou gauche\nRÉSULTATS : droit normal\n"
                             "CONCLUSION : fracture à gauche"));
}

TEST(ReadBack, ListsTheFieldsThatAreNotFilledIn) {
  const auto fields = [](const std::string& text) {
    return read_back({}, Side::none, text)->unfilled_fields;
  };
  EXPECT_EQ(fields("Nodule de [taille] mm, [[côté]] []."),
            (std::vector<std::string>{"[taille]", "[côté]", "[]"}));
  EXPECT_TRUE(fields("Score 3 [0-5], voir [1]. ]a[ b\nc] [").empty());
}

TEST(ReadBack, WarnsOfAnEmptyConclusion) {
  for (const char* text : {"", " \n", "Normal.\nCONCLUSION :", "Normal.\nConclusion\n...\n",
                           "Au total :\nTechnique : hélice",
                           "Normal. Impression:", "Conclusion : rien.\nThorax. Conclusion :"}) {
    EXPECT_TRUE(read_back({}, Side::none, text)->has_empty_conclusion) << text;
  }
  for (const char* text : {"Normal.", "CONCLUSION :\nnormal", "Indication :\nConclusion : RAS"}) {
    EXPECT_FALSE(read_back({}, Side::none, text)->has_empty_conclusion) << text;
  }
}

}  // namespace
}  // namespace vigie::hl7
