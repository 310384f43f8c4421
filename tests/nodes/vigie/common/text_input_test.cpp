#include "nodes/vigie/common/text_input.hpp"

#include <gtest/gtest.h>

namespace vigie::cli {
namespace {

TEST(Typed, AnotherEncodingIsNamed) {
  using namespace std::string_view_literals;
  EXPECT_EQ(encoding_of("hématome, œdème"), "UTF-8");
  EXPECT_EQ(encoding_of("\xef\xbb\xbfh\xc3\xa9matome"), "UTF-8");
  EXPECT_EQ(encoding_of("h\xe9matome"), "Windows-1252");
  EXPECT_EQ(encoding_of("\x9c"
                        "d\xe8me"),
            "Windows-1252");
  EXPECT_EQ(encoding_of("\xff\xfeh\0\xe9\0"sv), "UTF-16");
  EXPECT_EQ(encoding_of("h\0i\0"sv), "UTF-16");
  EXPECT_EQ(encoding_of("\x7f"
                        "ELF\0aaaaaaaaaa"sv),
            "binaire");
}

TEST(Typed, APlainTextHasNoMarkAndPlainLineEnds) {
  EXPECT_EQ(plain("\xef\xbb\xbfun\r\n\r\n\tdeux\rtrois\n"), "un\n\n\tdeux\ntrois\n");
}

TEST(Typed, LineEndsThatATerminalDoubledAreSingleAgain) {
  EXPECT_EQ(plain_paste("un\r\r\r\rdeux\r\rtrois\r\r"), "un\n\ndeux\ntrois\n");
  EXPECT_EQ(plain_paste("un\r\rdeux\r\rtrois"), "un\n\ndeux\n\ntrois");
  EXPECT_EQ(plain_paste("un\r\rdeux\rtrois"), "un\n\ndeux\ntrois");
  EXPECT_EQ(plain_paste("a\r\rb\r\rc\r\rd\r\re\r\rf\r\rg\r\rh\r\r"), "a\nb\nc\nd\ne\nf\ng\nh\n");
}

TEST(Typed, OnlyACodeIsTakenFromTheTextOfACriticalResult) {
  const auto parsed_text = [](const std::string& typed) {
    const Critical found = critical_in(typed, false);
    return found.code + '|' + found.text;
  };
  EXPECT_EQ(parsed_text("HSA saignement"), "HSA|saignement");
  EXPECT_EQ(parsed_text("I60.9 saignement"), "I60.9|saignement");
  EXPECT_EQ(parsed_text("HSA"), "HSA|");
  EXPECT_EQ(parsed_text("Hémorragie méningée"), "CRITIQUE|Hémorragie méningée");
  EXPECT_EQ(parsed_text("INDICATION: chute"), "CRITIQUE|INDICATION: chute");
  EXPECT_EQ(parsed_text(""), "CRITIQUE|");
  EXPECT_EQ(parsed_text("HSA SAIGNEMENT"), "HSA|SAIGNEMENT");
}

TEST(Typed, ByHandNoWordIsTakenOutOfTheTextOfACriticalResult) {
  const auto parsed_text = [](const std::string& typed) {
    const Critical found = critical_in(typed, true);
    return found.code + '|' + found.text;
  };
  EXPECT_EQ(parsed_text("PAS de flux"), "CRITIQUE|PAS de flux");
  EXPECT_EQ(parsed_text("HSA saignement"), "HSA|HSA saignement");
  EXPECT_EQ(parsed_text("I60.9 saignement"), "I60.9|I60.9 saignement");
  EXPECT_EQ(parsed_text("T12 fracturée"), "CRITIQUE|T12 fracturée") << "a vertebra";
  EXPECT_EQ(parsed_text("HEMORRAGIE MENINGEE"), "CRITIQUE|HEMORRAGIE MENINGEE");
  EXPECT_EQ(parsed_text("HSA"), "HSA|HSA");
}

TEST(Typed, TheRecipientOfAResultIsNotedByName) {
  using RecipientAndText = std::pair<std::string, std::string>;
  EXPECT_EQ(split_recipient("au Dr Blanc il opère"), RecipientAndText("Dr Blanc", "il opère"));
  EXPECT_EQ(split_recipient("à l'interne il opère"), RecipientAndText("l'interne", "il opère"));
  EXPECT_EQ(split_recipient("Dr Blanc au bloc"), RecipientAndText("Dr Blanc", "au bloc"));
  EXPECT_EQ(split_recipient("blanc"), RecipientAndText("blanc", ""));
  EXPECT_EQ(split_recipient("au"), RecipientAndText("", ""));
}

TEST(Typed, WhatMayMeanSomethingElseIsAsked) {
  EXPECT_NE(doubt_about("rendre", "scanner normal", "LYS-1"), "");
  EXPECT_EQ(doubt_about("rendre", "", "LYS-1"), "");
  EXPECT_EQ(doubt_about("signer", "scanner normal", "LYS-1"), "");
  EXPECT_EQ(doubt_about("accepter", "LYS-1", "LYS-1"), "");
  EXPECT_EQ(doubt_about("accepter", "lys1", "LYS-1"), "");
  EXPECT_NE(doubt_about("accepter", "LYS-2", "LYS-1"), "");  // the offer changed meanwhile
}

TEST(Typed, TabGoesOnAsFarAsItIsClear) {
  const std::set<std::string> words = {"prendre", "preliminaire", "signer"};
  const std::set<std::string> numbers = {"LYS-7K2Q", "LYS-7K3A", "BOR-1"};
  EXPECT_EQ(complete("si", words, numbers).more, "gner ");
  EXPECT_EQ(complete("pr", words, numbers).more, "e");
  EXPECT_EQ(complete("pre", words, numbers).choices.size(), 2u);
  EXPECT_EQ(complete("voir LY", words, numbers).more, "S-7K");
  EXPECT_EQ(complete("voir B", words, numbers).more, "OR-1 ");
  EXPECT_TRUE(complete("xyz", words, numbers).choices.empty());
}

}  // namespace
}  // namespace vigie::cli
