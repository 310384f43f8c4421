#include <gtest/gtest.h>

#include "messages/hl7/syntax/batch.hpp"
#include "messages/hl7/syntax/mllp.hpp"
#include "tests/messages/hl7/samples.hpp"

namespace vigie::hl7 {
namespace {

const std::string mark = "\xEF\xBB\xBF";

/// The ids of the messages in a file of which nothing may be left out.
std::string ids_in(const std::string& bytes) {
  const auto file = split_file(bytes);
  if (!file || !file->left_out.empty()) {
    return file ? file->left_out : file.error().what;
  }
  std::string out;
  for (const std::string& message : file->messages) {
    const auto orders = map_message(parsed(message), gap_feed(), today);
    out += (out.empty() ? "" : " ") + (orders ? orders->front().message_id : "refused");
  }
  return out;
}

TEST(MessageFile, BareAndFramedMessagesAreFoundWithAnyLineEnd) {
  for (const std::string_view end : {"\r", "\n", "\r\n"}) {
    const std::string one = lines(plain_order(), end);
    const std::string two = lines(with(plain_order(), "MSH", 10, "M2"), end);
    EXPECT_EQ(ids_in(one + two), "M0001 M2");
    EXPECT_EQ(ids_in(one + "\n\n" + two), "M0001 M2");
    EXPECT_EQ(ids_in(frame(one) + frame(two)), "M0001 M2");
    EXPECT_EQ(ids_in("\n" + frame(one) + "\n" + frame(two) + "\r\n"), "M0001 M2");
  }
}

TEST(MessageFile, ByteOrderMarksAreIgnored) {
  const std::string one = lines(plain_order());
  const std::string two = lines(with(plain_order(), "MSH", 10, "M2"));
  EXPECT_EQ(ids_in(mark + one + mark + two), "M0001 M2");
  EXPECT_EQ(ids_in(mark + frame(one) + frame(mark + two)), "M0001 M2");
}

TEST(MessageFile, AVerticalTabInABareMessageIsText) {
  EXPECT_EQ(ids_in(lines(with(plain_order(), "OBR", 13, "chute\x0Bmalaise"))), "M0001");
}

TEST(MessageFile, TextOutsideAnyMessageIsReported) {
  EXPECT_EQ(ids_in("log of Monday\n" + lines(plain_order())), "14 bytes before the first MSH");
  EXPECT_EQ(ids_in("FHS|^~\\&|a\rBHS|^~\\&|a\r" + lines(plain_order())), "M0001");
  EXPECT_EQ(ids_in("noise" + frame(lines(plain_order()))), "5 bytes outside of MLLP frames");
  EXPECT_EQ(ids_in(frame(lines(plain_order())) + "\x0BMSH|half"), "the last MLLP frame has no end");
  EXPECT_FALSE(split_file(""));
  EXPECT_FALSE(split_file("MSHX"));
}

}  // namespace
}  // namespace vigie::hl7
