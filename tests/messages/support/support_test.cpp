#include <gtest/gtest.h>

#include <array>

#include "messages/support/text.hpp"
#include "messages/support/timestamps.hpp"

namespace vigie::support {
namespace {

TEST(Hex, EveryByteIsReadBackInBothLetterCases) {
  std::string bytes;
  for (int byte = 0; byte < 256; ++byte) bytes += static_cast<char>(byte);
  EXPECT_EQ(from_hex(to_hex(bytes)), bytes);
  EXPECT_EQ(from_hex(upper_case(to_hex(bytes))), bytes);
  EXPECT_EQ(to_hex(std::string_view("\x01\xfe")), "01fe");
}

TEST(Hex, OtherCharactersAndSizesAreRefused) {
  for (const char* text : {"a", "0g", "-1", "+1", " 1", "0x", "00f"})
    EXPECT_FALSE(from_hex(text)) << text;
  std::array<unsigned char, 2> bytes{};
  EXPECT_FALSE(from_hex("00", bytes));
  EXPECT_FALSE(from_hex("000000", bytes));
}

TEST(Text, OnlyJoinKeepsEmptyParts) {
  EXPECT_EQ(join({"", "a", "", "b"}, ","), ",a,,b");
  EXPECT_EQ(join_filled({"", "a", "", "b"}, ","), "a,b");
  EXPECT_EQ(split(",a; b,", ",; "), (std::vector<std::string>{"a", "b"}));
}

TEST(Text, OnlyAsciiChanges) {
  EXPECT_EQ(lower_case(trim(" \tÉPAULE Z\r\n")), "Épaule z");
  EXPECT_EQ(trim("  "), "");
}

TEST(Timestamps, WrittenTimesAreReadBack) {
  for (std::int64_t ms = 0; ms < 4'200'000'000'000; ms += 999'999'937) {
    ASSERT_EQ(parse_timestamp(iso_utc(UtcTime{ms})), UtcTime{ms});
  }
  EXPECT_EQ(iso_day(59), "1970-03-01");
}

TEST(Timestamps, UsualSpellingsGiveTheSameTime) {
  for (const char* text : {"2026-03-01T21:14Z", "2026-03-01T23:14:00+02:00",
                           "2026-03-01T17:44-03:30", "2026-03-01T21:13:59.999612Z"}) {
    EXPECT_EQ(iso_utc(parse_timestamp(text).value_or(UtcTime{})), "2026-03-01T21:14:00.000Z")
        << text;
  }
}

TEST(Timestamps, InvalidTimesAreRefused) {
  for (const char* text : {"2026-02-30T21:14Z", "2026-03-01T24:00Z", "2026-03-01T21:14",
                           "2026-03-01", "2026-03-01T21:14Zx"}) {
    EXPECT_FALSE(parse_timestamp(text)) << text;
  }
}

TEST(Base64, SkipsLineEndsAndRefusesAnythingElse) {
  EXPECT_EQ(to_base64("Zoé"), "Wm/DqQ==");
  EXPECT_EQ(from_base64("Wm/D\r\n qQ==\n"), "Zoé");
  EXPECT_EQ(from_base64(to_base64("")), "");
  for (const char* text : {"Wm/DqQ", "Wm/DqQ==Wm/D", "https://", "Zoé"}) {
    EXPECT_FALSE(from_base64(text)) << text;
  }
}

TEST(Base64, IgnoresStrayBitsAndSurplusPadding) {
  EXPECT_EQ(from_base64("QR=="), "A");
  EXPECT_EQ(from_base64("QUJ="), "AB");
  EXPECT_EQ(from_base64("QUJD===="), "ABC");
}

}  // namespace
}  // namespace vigie::support
