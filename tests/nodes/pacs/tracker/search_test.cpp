// QIDO-RS requests and replies, and the paging of a search.
#include "nodes/pacs/tracker/search.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "nodes/pacs/qido/dicom_json.hpp"
#include "nodes/pacs/qido/qido_client.hpp"

namespace vigie::imaging {
namespace {

Page page_of(const std::vector<std::string>& uids) {
  Page page{.size = uids.size()};
  for (const std::string& uid : uids) page.studies.push_back({.uid = uid, .accession = "A 1&x"});
  return page;
}

TEST(Search, PagesUntilAnEmptyPageAndKeepsEachRowOnce) {
  Search search({SearchKind::accessions, {"A 1&x"}});
  EXPECT_TRUE(
      pacs::qido_target(search.query(), true).starts_with("studies?AccessionNumber=A%201%26x&"));
  EXPECT_FALSE(*search.take(page_of({"1", "1"})));
  EXPECT_TRUE(pacs::qido_target(search.query(), true).ends_with("&offset=2"));
  EXPECT_FALSE(*search.take(page_of({"1"})));
  EXPECT_FALSE(*search.take(page_of({"2"})));
  EXPECT_TRUE(*search.take({}));
  EXPECT_EQ(search.found().studies.size(), 2u);
}

TEST(Search, EndsWhenTheOffsetIsIgnoredAndFailsWhenPagesNeverEnd) {
  Search repeated({SearchKind::studies, {"1"}}), endless({SearchKind::studies, {"1"}});
  std::size_t pages = 1;
  while (!*repeated.take(page_of({"1"}))) ++pages;
  EXPECT_EQ(pages, 4u);
  for (pages = 1; pages < Search::pages_max; ++pages) {
    EXPECT_TRUE(endless.take(page_of({std::to_string(pages)})));
  }
  EXPECT_EQ(endless.take(page_of({"0"})).error().code, Errc::too_large);
}

TEST(Search, FindsEveryRowOrIsCutWhenTheOffsetIsIgnored) {
  for (const std::size_t cap : {100, 200, 1000, 100'000}) {
    for (const std::size_t total : {1, 199, 200, 201, 1600, 1601}) {
      Search search({SearchKind::accessions, {"A 1&x"}});
      Result<bool> is_complete = false;
      while (is_complete && !*is_complete) {
        std::vector<std::string> uids(std::min({total, cap, search.query().limit}));
        for (std::size_t i = 0; i < uids.size(); ++i) uids[i] = std::to_string(i);
        Page page = page_of(uids);
        page.has_more = uids.size() < total;
        is_complete = search.take(page);
      }
      EXPECT_EQ(search.found().has_more, total > cap) << total << " of " << cap;
      EXPECT_EQ(search.found().studies.size(), std::min(total, cap));
    }
  }
}

TEST(Search, DropsTheSeriesOfOtherStudies) {
  Search search({SearchKind::series, {"1"}});
  EXPECT_TRUE(search.take(
      {.series = {{.study = "1", .uid = "1.1"}, {.study = "2", .uid = "2.1"}}, .size = 2}));
  ASSERT_EQ(search.found().series.size(), 1u);
  EXPECT_EQ(search.found().series[0].uid, "1.1");
}

TEST(DicomJson, ReadsEmptyAttributesNamesAndNumbersAsText) {
  const auto page = pacs::parse_page(SearchKind::studies, R"([
      {"0020000D": {"Value": ["1.2"]}, "00080050": {"vr": "SH"}, "00100020": {"Value": ["P1 "]},
       "00100010": {"Value": [{"Alphabetic": "NOËL^A\nB"}]}, "00201208": {"Value": ["12"]},
       "00100030": {"Value": [null]}, "00100040": 7,
       "00100021": {"Value": ["DCM4CHEE.1A2B3C4D.5E6F7A8B"]}},
      {"0020000D": {"Value": ["../patients"]}}])");
  ASSERT_TRUE(page);
  EXPECT_EQ(page->size, 2u);
  const StudyRow expected{
      .uid = "1.2", .patient_number = "P1", .patient_name = "NOËL^A B", .instances = 12};
  EXPECT_EQ(page->studies, std::vector{expected});
}

TEST(DicomJson, RefusesWhatIsNoListOfRows) {
  EXPECT_TRUE(pacs::parse_page(SearchKind::studies, ""));
  for (const char* body : {"<html>", "{}", "[1]", "[{}"}) {
    EXPECT_FALSE(pacs::parse_page(SearchKind::studies, body)) << body;
  }
}

}  // namespace
}  // namespace vigie::imaging
