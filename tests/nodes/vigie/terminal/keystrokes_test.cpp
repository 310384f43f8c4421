#include "nodes/vigie/terminal/keystrokes.hpp"

#include <gtest/gtest.h>

namespace vigie::cli {
namespace {

using Kind = Keystroke::Kind;

/// The strokes as a text: "é", "<up>"... for what is no sign.
std::string describe_strokes(const std::vector<Keystroke>& strokes) {
  std::string all;
  for (const Keystroke& stroke : strokes) {
    if (stroke.kind == Kind::enter) all += "<enter>";
    if (stroke.kind == Kind::foreign) all += "<foreign>";
    if (stroke.kind == Kind::paste) all += "<paste " + stroke.text + ">";
    if (stroke.kind != Kind::key) continue;
    all += stroke.key >= 0x20 && stroke.key < 0x7f ? std::string(1, static_cast<char>(stroke.key))
                                                   : '<' + std::to_string(stroke.key) + '>';
  }
  return all;
}

TEST(KeystrokeDecoder, ALineEndsAfterAMomentOfSilence) {
  KeystrokeDecoder strokes;
  EXPECT_EQ(describe_strokes(strokes.take("aide\r")), "aide");
  EXPECT_EQ(describe_strokes(strokes.take("")), "<enter>");
  EXPECT_EQ(describe_strokes(strokes.take("")), "");
}

TEST(KeystrokeDecoder, WhatFollowsALineAtOnceWasPasted) {
  KeystrokeDecoder strokes;
  EXPECT_EQ(describe_strokes(strokes.take("Indication : chute\rrendre\r")), "Indication : chute");
  EXPECT_EQ(describe_strokes(strokes.take("libre\r")), "");
  EXPECT_EQ(describe_strokes(strokes.take("")), "<paste \rrendre\rlibre\r>");
}

TEST(KeystrokeDecoder, AKeyMayFollowALineAtOnce) {
  KeystrokeDecoder strokes;
  EXPECT_EQ(describe_strokes(strokes.take("a\r\x1b[A")), "a<enter><16>");
}

TEST(KeystrokeDecoder, APasteIsWhatStandsBetweenItsMarks) {
  KeystrokeDecoder strokes;
  EXPECT_EQ(describe_strokes(strokes.take("x\x1b[200~un\r\n\x1b[A")), "x");
  EXPECT_EQ(describe_strokes(strokes.take("")), "");  // slow, not over
  EXPECT_EQ(describe_strokes(strokes.take("deux\x1b[201~y")), "<paste un\r\n\x1b[Adeux>y");
  strokes.take("\x1b[200~trois");
  std::string late;
  for (int i = 0; i < 100; ++i) late += describe_strokes(strokes.take(""));
  EXPECT_EQ(late, "<paste trois>");  // its second mark was lost: the keyboard goes on
}

TEST(KeystrokeDecoder, CharactersAndKeysSurviveAnySplit) {
  KeystrokeDecoder strokes;
  EXPECT_EQ(describe_strokes(strokes.take("\xc3")), "");
  EXPECT_EQ(describe_strokes(strokes.take("\xa9\x1b[1;")), "<233>");
  EXPECT_EQ(describe_strokes(strokes.take("5D")), "<28>");
  EXPECT_EQ(describe_strokes(strokes.take("\x1b[15~a")), "a");  // F5 types nothing
  EXPECT_EQ(describe_strokes(strokes.take("\x1b")), "");
  EXPECT_EQ(describe_strokes(strokes.take("")),
            "");  // Escape alone does nothing, and holds nothing back
  EXPECT_EQ(describe_strokes(strokes.take("b")), "b");
}

TEST(KeystrokeDecoder, AByteOfAnotherEncodingIsNoSign) {
  KeystrokeDecoder strokes;
  EXPECT_EQ(describe_strokes(strokes.take("\xe9t\xe9")), "<foreign>t");
  EXPECT_EQ(describe_strokes(strokes.take("")), "<foreign>");
}

}  // namespace
}  // namespace vigie::cli
