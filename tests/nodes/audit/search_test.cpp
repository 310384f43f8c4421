#include "nodes/audit/search.hpp"

#include <algorithm>

#include "tests/nodes/audit/trail_rig.hpp"

namespace vigie::audit::test {
namespace {

using Texts = std::vector<std::string>;

/// Two centres and three days. The oldest and the newest exam share an order number, and each has
/// a later line without that number at the other centre.
struct TwoTrails : ::testing::Test {
  TwoTrails() {
    for (Rig& rig : rigs) rig.start();
    write(0, 1, "B7");
    for (std::uint64_t exam = 10; exam < 3000; ++exam) write(exam % 2, exam, "A1");
    write(1, 1, "");
    write(0, 2, "b7");
    write(1, 2, "");
  }
  void write(std::size_t centre, std::uint64_t id, std::string_view order) {
    for (Rig& rig : rigs) rig.now = rig.now + 1_min;
    const AuditedExam exam{ExamId{id}, {3}, order};
    rigs[centre].trail->record(anne, {AuditKind::command, "sign", {&exam, 1}});
    rigs[centre].trail->flush();
  }
  static Search search(const PageRequest& filters) {
    return {filters, {SiteId{1}, SiteId{2}}, [](const Line& line) { return line.what == "sign"; }};
  }
  Texts take(Search& from, std::size_t count) {
    Texts texts;
    while (texts.size() < count && !from.is_done()) {
      for (const SiteId site : {SiteId{1}, SiteId{2}}) {
        const auto request = from.request(site);
        if (request) ++pages, from.take(site, rigs[site.value - 1U].source().read(*request));
      }
      if (from.front()) texts.push_back(from.pop().text);
    }
    return texts;
  }
  /// Each part continues from a bookmark.
  Texts all(const PageRequest& filters, std::size_t part) {
    Texts texts;
    for (Search one = search(filters); !one.is_done();) {
      for (const std::string& text : take(one, part)) texts.push_back(text);
      const std::string bookmark = one.bookmark();
      one = search(filters);
      EXPECT_TRUE(one.resume(bookmark)) << bookmark;
    }
    return texts;
  }

  std::array<Rig, 2> rigs;
  int pages = 0;
};

TEST_F(TwoTrails, NewestFirstIsTheExactReverse) {
  Texts expected = all({}, 701);
  ASSERT_EQ(expected.size(), 2994U);
  std::ranges::reverse(expected);
  EXPECT_EQ(all({.newest_first = true}, 701), expected);
}

TEST_F(TwoTrails, ARecentLineOfAnOrderTakesOnePageFromEachCentre) {
  Search newest = search({.order = "B7", .newest_first = true});
  EXPECT_EQ(parse_line(take(newest, 1).at(0)).value().exam, ExamId{2});
  EXPECT_EQ(pages, 2);
}

TEST_F(TwoTrails, AnOrderGivesEachLineOfItsExamsOnce) {
  const Texts oldest = all({.order = "B7"}, 1);
  EXPECT_EQ(oldest.size(), 4U);
  EXPECT_TRUE(std::ranges::is_permutation(all({.order = "B7", .newest_first = true}, 1), oldest));
  EXPECT_EQ(all({.order = "B7", .from = rigs[0].now - 1_h, .newest_first = true}, 9).size(), 3U);
}

TEST_F(TwoTrails, NewLinesDoNotShiftTheNextPage) {
  Search first = search({.newest_first = true}), second = first;
  take(first, 5);
  ASSERT_TRUE(second.resume(first.bookmark()));
  for (int i = 0; i < 600; ++i) write(0, 5, "A1");
  EXPECT_EQ(take(second, 5), take(first, 5));
}

TEST_F(TwoTrails, ATextThatIsNoBookmarkIsRefused) {
  for (const char* text : {"x", ".", "1.2.3", "70000.0.0.0", "1.0.0.0_", "1.0.0.0__x"})
    EXPECT_FALSE(search({.order = "B7"}).resume(text)) << text;
}

TEST_F(TwoTrails, DamageAndAFailedCentreAreReported) {
  auto lines = rigs[0].lines();
  lines.insert(lines.begin() + 9, std::string(200'000, 'x'));
  rigs[0].replace_lines(lines);
  Search newest = search({.newest_first = true});
  newest.take(SiteId{2}, Error{Errc::timeout, {}});
  EXPECT_EQ(newest.error(SiteId{2}).value().code, Errc::timeout);
  EXPECT_EQ(take(newest, 9999).size(), 1497U);
  EXPECT_EQ(newest.error(SiteId{1}).value().code, Errc::corrupt);
}

}  // namespace
}  // namespace vigie::audit::test
