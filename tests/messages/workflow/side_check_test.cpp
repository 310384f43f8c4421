#include "messages/workflow/side_check.hpp"

#include <gtest/gtest.h>

#include <set>

#include "messages/workflow/report_review.hpp"

namespace vigie::presentation {
namespace {

Request order_for(Side side) {
  Request order;
  order.side = side;
  return order;
}

TEST(SideCheck, ATokenFitsJsonAndStandsForOneTextAndSide) {
  std::set<std::uint64_t> tokens;
  for (const Side side : {Side::none, Side::left, Side::right, Side::both}) {
    for (const char* text : {"", "Genou droit.", "Genou droit. ", "Genou droit!"})
      tokens.insert(confirmation_token(side, text));
  }
  EXPECT_EQ(tokens.size(), 16u);
  EXPECT_GT(*tokens.begin(), 0u);
  EXPECT_LT(*tokens.rbegin(), std::uint64_t{1} << 53);
}

TEST(SideCheck, ATokenIsTheSameInEveryRelease) {
  EXPECT_EQ(confirmation_token(Side::left, "Genou droit."), 2401578777866835u);
}

TEST(SideCheck, TheNodeStopsExactlyTheTextsThatTheReadBackAsksAbout) {
  const std::string split =
      "AUTRES RÉGIONS - LECTURE : A (RPPS 1)\nGenou gauche intact.\n\n"
      "RÉGION THORAX - LECTURE : B (RPPS 2)\nPneumothorax droit.";
  int asked = 0;
  for (const Side side : {Side::none, Side::left, Side::right, Side::both}) {
    for (const std::string& text : {std::string("Normal."), std::string("Genou droit fracturé."),
                                    std::string("Fracture gauche, genou droit intact."), split}) {
      const auto review = review_report({side, {}}, text, false);
      const bool asks = std::ranges::count(review->questions, opposite_side, &ReviewQuestion::code);
      asked += asks;
      EXPECT_EQ(is_side_unconfirmed(order_for(side), text, 0), asks) << text;
      EXPECT_FALSE(is_side_unconfirmed(order_for(side), text, review->token)) << text;
    }
  }
  EXPECT_GE(asked, 3);
}

}  // namespace
}  // namespace vigie::presentation
