#include "messages/hl7/payload/message_time.hpp"

#include <gtest/gtest.h>

namespace vigie::hl7 {
namespace {

/// -1: older, 1: newer, 0: nobody can tell.
int age_order(const MessageTime& one, const MessageTime& other, const TimeReference& time = {}) {
  return static_cast<int>(is_older(other, one, time)) -
         static_cast<int>(is_older(one, other, time));
}
int sent_order(const char* one, const char* other, const TimeReference& time = {}) {
  return age_order({"", one}, {"", other}, time);
}

TEST(MessageTime, OnlyDisjointIntervalsDecide) {
  EXPECT_EQ(sent_order("20260314210000", "20260314210001"), -1);
  EXPECT_EQ(sent_order("20260314210000.25", "20260314210000.3"), -1);
  EXPECT_EQ(sent_order("20260313", "202603140000"), -1);
  EXPECT_EQ(sent_order("202603142100", "20260314210030"), 0);
  EXPECT_EQ(sent_order("20260314", "20260314210030"), 0);
  for (const char* bad : {"", "2026", "hier soir", "20261340", "20260314250000", "20260314+1"}) {
    EXPECT_EQ(valid_timestamp(bad), "") << bad;
    EXPECT_EQ(sent_order(bad, "20270101"), 0) << bad;
  }
}

TEST(MessageTime, ZonesCount) {
  EXPECT_EQ(sent_order("20260314210000+0100", "20260314203000+0000"), -1);
  EXPECT_EQ(sent_order("20260714210000", "20260714193000+0000"), -1) << "French summer time";
  const TimeReference cayenne{[](UtcTime) { return -180; }};
  EXPECT_EQ(sent_order("20260714210000", "20260714233000+0000", cayenne), 1);
  EXPECT_EQ(sent_order("20261025025000", "20261025021000"), 0) << "the hour that is repeated";
  EXPECT_EQ(sent_order("20261025015000", "20261025021000"), -1);
}

TEST(MessageTime, TheEventDecidesWhereBothHaveOneAndTheyDiffer) {
  EXPECT_EQ(age_order({"202603142100", "202603142300"}, {"202603142200", "202603142200"}), -1);
  EXPECT_EQ(age_order({"202603142100", "202603142300"}, {"202603142100", "202603142200"}), 1);
  EXPECT_EQ(age_order({"202603142100", "202603142300"}, {"", "202603142200"}), 1);
  EXPECT_EQ(age_order({"202603142100", ""}, {"", "202603142200"}), -1);
}

TEST(MessageTime, AClockThatIsFarAheadBlocksNoLaterMessage) {
  const TimeReference march_2026{{}, UtcTime{1'773'500'000'000}};
  EXPECT_EQ(sent_order("20260314120000", "20360314120000", march_2026), 0);
  EXPECT_EQ(sent_order("20360314110000", "20360314120000", march_2026), -1);
}

}  // namespace
}  // namespace vigie::hl7
