#include "messages/hl7/orders/laterality.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "messages/hl7/terms/side_words.hpp"
#include "tests/messages/hl7/samples.hpp"

namespace vigie::hl7 {
namespace {

std::string side_warning_of(const Order& order) {
  for (const ContextItem& item : unsealed(order.request.sealed).context) {
    if (is_side_warning(item)) return stored_text(item);
  }
  return {};
}

TEST(Laterality, TheWordingOfAProcedureNamesItsSide) {
  const std::vector<std::pair<Side, std::vector<const char*>>> cases = {
      {Side::left,
       {"IRM de l'épaule gauche", "RX CHEVILLE G", "POIGNET G F+P", "XR left hip", "XR LT KNEE",
        "Knee L", "main gche", "Genou face profil gauche"}},
      {Side::right,
       {"Jambe droite", "RX COUDE D", "COUDE D AVEC INJECTION", "PIED DT", "CT right ankle",
        "R SHOULDER", "Hanche (D)"}},
      {Side::both,
       {"Mains droite et gauche", "GENOUX D+G", "PIED G ET D", "des deux chevilles", "2 GENOUX",
        "Mammographie bilatérale", "Both knees"}},
      {Side::none,
       {"", "TDM 3 D", "Rachis L 4", "Radio de l'épaule", "Genou d'un enfant", "Main d'urgence",
        "ASP en décubitus latéral gauche", "Hématome du grand droit", "IRM du ventricule droit",
        "Thorax profil gauche", "Genou droit ou gauche", "Radio de 2 doigts", "Vitamine D",
        "Endroit"}}};
  for (const auto& [side, texts] : cases) {
    for (const char* text : texts) EXPECT_EQ(side_in_wording(text), side) << text;
  }
}

TEST(Laterality, AnIdiomNeitherGivesASideNorChangesOne) {
  for (const std::string idiom :
       {"r/o fracture", "R/O FX", "d/t trauma", "s/p fall", "L4-L5", "vit D", "3 D", "D-dimères",
        "G 2 P 1", "1 g", "grand droit", "muscle droit", "au droit du 5e méta", "right away",
        "left untreated", "L-spine", "d’effort", "post RT", "both bones"}) {
    for (const auto& [start, side] : {std::pair{"CT hip ", Side::none},
                                      {"XR Lt hip ", Side::left},
                                      {"Pied gauche ", Side::left},
                                      {"Pied droit ", Side::right}}) {
      EXPECT_EQ(side_in_wording(start + idiom), side) << start << idiom;
      EXPECT_EQ(worded_side(start + idiom).doubted, Side::none) << start << idiom;
    }
  }
  EXPECT_EQ(side_in_wording("GENOU G 2 INCIDENCES"), Side::left);
  EXPECT_EQ(side_in_wording("Genou droit et genou gauche"), Side::both);
}

TEST(Laterality, AnUnclearWordingGivesAWarningAndNoSide) {
  for (const std::string text : {"Hanche L 4", "Epaule D 12", "Genou gauche, cheville droite",
                                 "XR LEFT KNEE R", "GENOU FACE G", "knee right after fall"}) {
    const Order order = order_of(with(plain_order(), "OBR", 4, "K^" + text + "^L"));
    EXPECT_EQ(order.request.side, Side::none) << text;
    EXPECT_NE(side_warning_of(order).find(text), std::string::npos) << text;
  }
}

TEST(Laterality, AnObservationOfTheFormerSideIsMarked) {
  auto first = with(plain_order(), "OBR", 4, "K^Genou^L");
  const Sealed right = unsealed(order_of(with(first, "OBR", 15, "^^^^R")).request.sealed);
  first.emplace_back("OBX|1|ST|LAT^Latéralité^L||Gauche");
  first.emplace_back("OBX|2|ST|FAV^Côté de la fistule^L||Gauche");
  const Sealed left = unsealed(order_of(first).request.sealed);
  const auto shows = [](const Sealed& sealed, const char* text) {
    return std::ranges::count(sealed.context, ContextItem{"observation", text}) == 1;
  };
  const Sealed changed = merge(merge(left, right), right);
  EXPECT_TRUE(shows(changed, "Latéralité : Gauche (REMPLACÉ, le côté a changé depuis)"));
  EXPECT_TRUE(shows(changed, "Côté de la fistule : Gauche"));
  EXPECT_TRUE(shows(merge(changed, left), "Latéralité : Gauche"));
  EXPECT_FALSE(shows(merge(right, left, {true, true}), "Latéralité : Gauche"));
}

TEST(Laterality, EveryNotationCountsInEveryField) {
  const std::vector<std::pair<Side, std::vector<std::string>>> notations = {
      {Side::left,
       {"L", "G", "LT", "gauche", "Left", "^Gauche", "7771000^^SCT", "L^Left^HL70495",
        "X1^Côté gauche^99Z", "^^^LT^^CPT"}},
      {Side::right, {"R", "d", "RT", "DROITE", "24028007", "R^Droit", "G-A100^^SRT"}},
      {Side::both, {"B", "50", "51440002", "^Bilatéral", "D+G", "B^Bilateral^HL70495"}}};
  for (const auto& [side, values] : notations) {
    for (const std::string& value : values) {
      std::string nested = value;
      std::replace(nested.begin(), nested.end(), '^', '&');
      std::vector<std::vector<std::string>> messages = {
          with(plain_order(), "OBR", 15, "^^^^" + nested), plain_order()};
      messages.back().push_back("OBX|1|CE|20228-3^Laterality^LN||" + value);
      for (const int field : {45, 46, 47})
        messages.push_back(with(plain_order(), "OBR", field, value));
      for (const auto& message : messages) {
        const Order order = order_of(message);
        EXPECT_EQ(order.request.side, side) << message.back();
        EXPECT_EQ(side_warning_of(order), "") << message.back();
      }
    }
  }
  EXPECT_EQ(order_of(with(plain_order(), "OBR", 15, "^^^RA")).request.side, Side::right);
  EXPECT_EQ(order_of(with(plain_order(), "OBR", 46, "LT~RT")).request.side, Side::both);
}

TEST(Laterality, LettersOfOtherTablesAreNoSide) {
  for (const char* modifier : {"G^^CCAM", "D^Contrôle de plâtre", "U^Urgence^L", "26"}) {
    EXPECT_EQ(order_of(with(plain_order(), "OBR", 45, modifier)).request.side, Side::none)
        << modifier;
  }
  EXPECT_EQ(order_of(with(plain_order(), "OBR", 15, "BLD^Sang^L")).request.side, Side::none);
}

TEST(Laterality, AContradictionIsShownAndNeverGuessed) {
  const auto left_knee = with(plain_order(), "OBR", 4, "K^Genou gauche^L");
  const std::vector<std::pair<std::vector<std::string>, Side>> cases = {
      {with(left_knee, "OBR", 46, "RT"), Side::right},
      {with(plain_order(), "OBR", 4, "RXPOI^Poignet droit^L"), Side::right},  // the table says left
      {with(with(plain_order(), "OBR", 15, "^^^^L"), "OBR", 46, "RT"), Side::none},
      {with(plain_order(), "OBR", 46, "L^Droit"), Side::none}};
  for (const auto& [message, side] : cases) {
    const Order order = order_of(message);
    EXPECT_EQ(order.request.side, side) << message.back();
    const std::string warning = side_warning_of(order);
    EXPECT_NE(warning.find("gauche"), std::string::npos) << message.back();
    EXPECT_NE(warning.find("droit"), std::string::npos) << message.back();
  }
}

}  // namespace
}  // namespace vigie::hl7
