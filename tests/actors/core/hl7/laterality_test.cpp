#include "actors/core/hl7/laterality.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "actors/core/hl7/side_words.hpp"
#include "tests/actors/core/hl7/samples.hpp"

namespace vigie::hl7 {
namespace {

std::string side_warning_of(const Order& order) {
  for (const ContextItem& item : unsealed(order.request.sealed).context) {
    if (item.text.starts_with(side_warning)) return item.text;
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
