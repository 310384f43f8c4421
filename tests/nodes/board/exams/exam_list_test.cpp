#include "nodes/board/exams/exam_list.hpp"

#include <gtest/gtest.h>

#include <string>

namespace vigie::board {
namespace {

using replies::Json;

Json list_row(const char* exam, const char* urgency, const char* state, const Json& deadline) {
  return {{"exam", exam},           {"urgency", urgency},      {"state", state},
          {"tasks", Json::array()}, {"deadline_at", deadline}, {"wait_ms", 0}};
}

/// As the SDK joins it from two rooms, without counts.
replies::ExamList node_reply() {
  Json rows = {list_row("a", "p0", "DELIVERED", "2026-01-01T01:00:00Z"),
               list_row("b", "p2", "READY", "2026-01-01T02:00:00Z"),
               list_row("c", "p1", "REQUESTED", nullptr),
               list_row("d", "p1", "READY", "2026-01-01T04:00:00Z"),
               list_row("e", "p0", "READING", "2026-01-01T05:00:00Z"),
               list_row("f", "p1", "DELIVERED", "2026-01-01T03:00:00Z")};
  rows[5]["tasks"].push_back({{"task", "new_report"}});
  rows[1]["wait_ms"] = 900;
  rows[3]["wait_ms"] = 10'000;
  return replies::read<replies::ExamList>(
      {{"as_of", 1}, {"complete", true}, {"matching", 6}, {"exams", rows}});
}

std::string listed(const ListOptions& options) {
  replies::ExamList reply = node_reply();
  const auto arranged = arrange_exams(reply, options);
  if (!arranged) return arranged.error().what.substr(0, arranged.error().what.find(':')) + '!';
  EXPECT_EQ(reply.total, 6u);
  std::string exams;
  for (const replies::ExamRow& row : reply.exams) exams += row.exam;
  return exams;
}

TEST(ExamList, IsMostUrgentFirstUnlessSorted) {
  EXPECT_EQ(listed({"", "", ""}), "edcfba");
  EXPECT_EQ(listed({"deadline_at", "", ""}), "abfdec");
  EXPECT_EQ(listed({"-deadline_at", "", ""}), "edfbac");
  EXPECT_EQ(listed({"-wait_ms", "", ""}), "dbecfa");
  EXPECT_EQ(listed({"tasks", "", ""}).size(), 6u);
}

TEST(ExamList, PagesOfAnySizeAddUpToTheList) {
  for (int size = 1; size <= 7; ++size) {
    std::string all;
    for (int page = 1; page <= 8; ++page) {
      all += listed({"", std::to_string(page), std::to_string(size)});
    }
    EXPECT_EQ(all, "edcfba") << size;
  }
}

TEST(ExamList, HugeNumbersDoNotWrapAround) {
  EXPECT_EQ(listed({"", "9223372036854775809", "2"}), "");
  EXPECT_EQ(listed({"", "3", "9223372036854775808"}), "");
  EXPECT_EQ(listed({"", "99999999999999999999999", "1"}), "");
  EXPECT_EQ(listed({"", "1", "99999999999999999999999"}), "edcfba");
  EXPECT_EQ(listed({"", "2", ""}), "");
  EXPECT_EQ(listed({"", "0", "2"}), "ed");
  EXPECT_EQ(listed({"", "", "0"}), "");
}

TEST(ExamList, ABadOptionIsNamed) {
  EXPECT_EQ(listed({"deadline", "", ""}), "sort!");
  EXPECT_EQ(listed({"-", "", ""}), "sort!");
  EXPECT_EQ(listed({"", "-1", ""}), "page!");
  EXPECT_EQ(listed({"", "", "ten"}), "size!");
}

TEST(ExamList, CountsAreOfAllRowsAlsoWhenTheNodeSendsNone) {
  replies::ExamList reply = node_reply();
  ASSERT_TRUE(arrange_exams(reply, {"", "", "1"}));
  Json json = replies::to_json(reply);
  EXPECT_EQ(json["matching"], 6);
  EXPECT_EQ(json["counts"]["p1"].size(), 3u);
  EXPECT_EQ(json["counts"]["p2"]["READY"], 1);
}

}  // namespace
}  // namespace vigie::board
