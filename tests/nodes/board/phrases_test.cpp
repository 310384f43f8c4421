#include "nodes/board/store/phrases.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

namespace vigie::board {
namespace {

Json with_phrases(const char* phrases) {
  return {{"phrases", Json::parse(phrases)}, {"templates", Json::array()}};
}

std::string phrases_fault(const Json& content) {
  const auto fault = fault_in_phrases(content);
  return fault ? fault->english : "";
}

TEST(Phrases, AFaultNamesItsEntryAndMember) {
  EXPECT_EQ(phrases_fault(with_phrases(R"([{"abbreviation": "hsd", "text": "Hématome"}])")), "");
  EXPECT_EQ(phrases_fault(with_phrases(R"([{"abbreviation": "h d", "text": "x"}])")),
            "phrases[0].abbreviation: no spaces");
  EXPECT_EQ(phrases_fault(with_phrases(
                R"([{"abbreviation": "a", "text": "x"}, {"abbreviation": "a", "text": "y"}])")),
            "phrases[1].abbreviation: \"a\" is used twice");
  EXPECT_EQ(phrases_fault(with_phrases(R"([{"abbreviation": "a", "text": " "}])")),
            "phrases[0].text: a text of 1 to 4096 bytes");
  EXPECT_EQ(phrases_fault(with_phrases("[7]")), "phrases[0].abbreviation: a text of 1 to 32 bytes");
  EXPECT_EQ(phrases_fault({{"phrases", Json::array()}}), "templates: a list of at most 100");
}

TEST(Phrases, WhateverPassesTheCheckFitsTheStore) {
  Json content = with_phrases("[]"), largest;
  while (!fault_in_phrases(content)) {
    largest = content;
    Json& templates = content["templates"];
    templates.push_back(
        {{"name", std::to_string(templates.size())}, {"text", std::string(6 * 1024, 'x')}});
  }
  EXPECT_EQ(phrases_fault(content), "phrases and templates are limited to 500 KiB together");
  const auto folder =
      std::filesystem::path(::testing::TempDir()) / ("phrases-" + std::to_string(::getpid()));
  EXPECT_TRUE(Drafts(folder).put(link::make_key_pair(), phrases_key, largest, 0, UtcTime{1}));
  std::filesystem::remove_all(folder);
}

}  // namespace
}  // namespace vigie::board
