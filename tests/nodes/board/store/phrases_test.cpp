#include "nodes/board/store/phrases.hpp"

#include <gtest/gtest.h>
#include <unistd.h>

#include <random>
#include <set>

#include "nodes/board/store/phrase_merge.hpp"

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

TEST(Phrases, BoardsEndWithExactlyTheTextsThatNoUserDeleted) {
  for (unsigned seed = 0; seed < 10; ++seed) {
    std::mt19937 random(seed);
    std::vector<Json> boards(3);
    std::set<std::string> expected, found;
    for (int step = 0; step < 40; ++step) {
      Json& board = boards[random() % 3];
      if (random() % 3 == 0) board = merged_phrases({board, boards[random() % 3]});
      Json lists = shown_phrases(board);
      Json& phrases = lists["phrases"];
      if (!phrases.empty() && random() % 2 == 0) {
        expected.erase(phrases[0]["text"].get<std::string>());
        phrases.erase(0);
      }
      const std::string text = *expected.insert(std::to_string(step)).first;
      phrases.push_back({{"abbreviation", text}, {"text", text}});
      board = edited_phrases(board, lists, {static_cast<std::int64_t>(random() % 100)});
    }
    const Json all = merged_phrases(boards);
    for (const Json& entry : all["phrases"]) found.insert(entry["text"].get<std::string>());
    EXPECT_EQ(found, expected) << "seed " << seed;
    for (const Json& board : boards)
      EXPECT_EQ(merged_phrases({all, board}), all) << "seed " << seed;
  }
}

TEST(Phrases, ADeletedEntryCanBeAddedAgain) {
  const Json one = with_phrases(R"([{"abbreviation": "a", "text": "x"}])");
  const Json deleted = edited_phrases(one, with_phrases("[]"), {2});
  EXPECT_EQ(shown_phrases(merged_phrases({deleted, edited_phrases(deleted, one, {1})})), one);
}

TEST(Phrases, TwoTextsUnderTheLongestNameCanBeSavedOrDeleted) {
  const Json one = with_phrases(R"([{"abbreviation": "éééééééééééééééé", "text": "droit"}])");
  Json other = one;
  other["phrases"][0]["text"] = "gauche";
  const Json both = merged_phrases({one, other});
  EXPECT_EQ(shown_phrases(both)["phrases"][1]["abbreviation"], "ééééééééééééé-2");
  EXPECT_TRUE(only_deletes_phrases(both, one));
  EXPECT_FALSE(only_deletes_phrases(both, other));
}

}  // namespace
}  // namespace vigie::board
