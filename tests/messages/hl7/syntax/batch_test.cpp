#include "messages/hl7/syntax/batch.hpp"

#include <gtest/gtest.h>

#include "messages/hl7/syntax/mllp.hpp"

namespace vigie::hl7 {
namespace {

TEST(Batch, ItsMessagesAreFoundWhateverSurroundsThem) {
  const std::vector<std::string> both = {"MSH|^~\\&|A\rNTE|1||études\rBTS, option bois\r",
                                         "MSH|^~\\&|B\rPID|1\r"};
  const std::string bhs = "BHS|^~\\&|RIS\r", fhs = "FHS|^~\\&|RIS\r";
  for (const std::string& bytes :
       {both[0] + both[1], bhs + both[0] + both[1], bhs + both[0] + both[1] + "BTS|2",
        fhs + bhs + both[0] + "BTS|1\r" + bhs + both[1] + "BTS\rFTS|2\r"}) {
    EXPECT_TRUE(split_batch(bytes).is_batch()) << bytes;
    for (const std::string& file : {bytes, frame(bytes)}) {
      EXPECT_EQ(split_file(file)->messages, both) << file;
      EXPECT_EQ(split_file(file)->left_out, "") << file;
    }
  }
  EXPECT_FALSE(split_batch(both[0]).is_batch());
  EXPECT_FALSE(split_batch(bhs + "ORC|NW|1\r" + both[0]).is_batch()) << "a segment in no message";
}

TEST(Batch, ItsAnswerGoesBackToItsSenderAndNamesIt) {
  const Batch batch =
      split_batch("BHS|^~\\&|RIS|CH|VIGIE|GARDE|20260314||||B7\rMSH|^~\\&|A\rBTS|1\r");
  EXPECT_EQ(answer_opening(batch), "BHS|^~\\&|VIGIE|GARDE|RIS|CH||||||B7\r");
  EXPECT_EQ(answer_closing(batch, 1), "BTS|1\r");
}

}  // namespace
}  // namespace vigie::hl7
