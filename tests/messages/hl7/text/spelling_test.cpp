#include "messages/hl7/text/spelling.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <utility>

#include "messages/hl7/text/unicode.hpp"

namespace vigie::hl7 {
namespace {

constexpr Repertoire all_repertoires[] = {Repertoire::ascii, Repertoire::common_latin,
                                          Repertoire::latin1, Repertoire::latin9,
                                          Repertoire::unicode};

TEST(Spelling, EveryKindOfLineBreakIsOne) {
  for (const std::string end : {"\n", "\r", "\r\n", "\v", "\f", "\xC2\x85", "\u2028", "\u2029"}) {
    for (const Repertoire repertoire : all_repertoires) {
      EXPECT_EQ(spelled("lobe 4" + end + "7 nodules", repertoire), "lobe 4\n7 nodules");
    }
  }
}

TEST(Spelling, AccentsAreComposed) {
  EXPECT_EQ(spelled("le\u0301sion ae\u0301re\u0301e", Repertoire::latin9), "lésion aérée");
  EXPECT_EQ(spelled("le\u0301sion", Repertoire::unicode), "lésion");
  EXPECT_EQ(spelled("le\u0301sion", Repertoire::ascii), "lesion");
}

TEST(Spelling, ControlCharactersSeparateAndInvisibleOnesDoNot) {
  EXPECT_EQ(spelled(std::string("a\tb\x01"
                                "c\x7F"
                                "d\0e",
                                9),
                    Repertoire::unicode),
            "a b c d e");
  for (const std::string unseen : {"\u200B", "\u2060", "\u200C", "\u200D", "\uFEFF", "\u00AD"}) {
    EXPECT_EQ(spelled("a" + unseen + "typique", Repertoire::unicode), "atypique");
    EXPECT_EQ(spelled("1" + unseen + "5 mm", Repertoire::latin1), "15 mm");
    EXPECT_EQ(spelled("2" + unseen + "½", Repertoire::ascii), "2 1/2");
  }
  EXPECT_EQ(spelled("L4\x1EL5", Repertoire::unicode), "L4-L5");
}

TEST(Spelling, WhatASetLacksKeepsItsMeaning) {
  const std::pair<const char*, const char*> cases[] = {
      {"3¼ cm, ⅔, 1⅛5", "3 1/4 cm, 2/3, 1 1/8 5"},
      {"4¹⁄₂", "4 1/2"},
      {"12×10⁹/L, 10⁻³, 5 cm³", "12×10^9/L, 10^-3, 5 cm³"},
      {"CO₂, T₁, 10₂", "CO2, T1, 10_2"},
      {"1ᵉʳ et 2ᵉ arcs", "1er et 2e arcs"},
      {"↓flux, index↑", "(en baisse) flux, index (en hausse)"},
      {"≤4, ≥ 5, a≠b, ≈7", "<=4, >= 5, a différent de b, environ 7"},
      {"αFP, β-hCG, 40 μg", "alpha FP, bêta-hCG, 40 µg"},
      {"\uF0B7\t5 mm\n•6 mm, \uF0B3 3", "- 5 mm\n- 6 mm, >= 3"},
      {"①2, Ⅳ, ２３ ㎜, ﬁn", "(1)2, IV, 23 mm, fin"},
      {"cœur 😀 中", "cœur [U+1F600] [U+4E2D]"},
      {"x ∉ y, ra\u0336s", "x [U+2209] y, ra[U+0336]s"},
      {"Łódź", "Lódz"}};
  for (const auto& [typed, wanted] : cases) EXPECT_EQ(spelled(typed, Repertoire::latin9), wanted);
  EXPECT_EQ(spelled("3¼ cœur", Repertoire::latin1), "3¼ coeur");
  EXPECT_EQ(spelled("3¼ cœur", Repertoire::common_latin), "3 1/4 coeur");
  EXPECT_EQ(spelled("10²3, 30°, Ø 9, 2·5", Repertoire::ascii),
            "10^2 3, 30 deg, [O barre] 9, 2[U+00B7]5");
}

TEST(Spelling, BytesThatAreNotUtf8AreReadAsWindows1252) {
  EXPECT_EQ(spelled("\x9C"
                    "d\xE8me",
                    Repertoire::unicode),
            "œdème");
}

TEST(Spelling, NoCharacterBecomesAQuestionMarkOrJoinsTwoNumbers) {
  for (char32_t c = 1; c < 0x20000; ++c) {
    const bool is_digit = unicode::category_of(c) == unicode::Category::digit;
    if ((c >= 0xD800 && c <= 0xDFFF) || c == U'?' || is_digit) continue;
    const bool has_no_width =
        unicode::category_of(c) == unicode::Category::format || (c >= 0xFE00 && c <= 0xFE0F);
    if (has_no_width) continue;  // the reader saw "78"
    const std::string typed = "7" + unicode::to_utf8({&c, 1}) + "8";
    for (const Repertoire repertoire :
         {Repertoire::ascii, Repertoire::latin9, Repertoire::unicode}) {
      const std::string text = spelled(typed, repertoire);
      const auto is_decimal_digit = [](char one) { return one >= '0' && one <= '9'; };
      ASSERT_TRUE(text.size() > 2 && !is_decimal_digit(text[1]) &&
                  !is_decimal_digit(text[text.size() - 2]) && text.find('?') == std::string::npos)
          << std::hex << static_cast<std::uint32_t>(c) << ": " << text;
      ASSERT_EQ(spelled(text, repertoire), text) << std::hex << static_cast<std::uint32_t>(c);
      for (const char32_t one : unicode::from_utf8(text)) {
        ASSERT_TRUE(has_character(repertoire, one)) << text;
      }
    }
  }
}

}  // namespace
}  // namespace vigie::hl7
