// From a QIDO-RS reply to a count of images: parsing, paging and classification.
#include "nodes/pacs/tracker/search.hpp"

#include <gtest/gtest.h>

#include <string>

#include "nodes/pacs/qido/dicom_json.hpp"
#include "nodes/pacs/tracker/study_watch.hpp"

namespace vigie::imaging {
namespace {

using Progress = Search::Progress;

Page page_of(const std::vector<std::string>& uids) {
  Page page{.size = uids.size()};
  for (const std::string& uid : uids) page.studies.push_back({.uid = uid, .accession = "A 1&x"});
  return page;
}

TEST(Search, PagesUntilAnEmptyPageAndKeepsEachRowOnce) {
  Search search(SearchKind::accessions, {"A 1&x"}, {});
  EXPECT_TRUE(search.target().starts_with("studies?AccessionNumber=A%201%26x&"));
  EXPECT_EQ(search.take(page_of({"1", "1"})), Progress::more);
  EXPECT_TRUE(search.target().ends_with("&offset=2"));
  EXPECT_EQ(search.take(page_of({"1"})), Progress::more);
  EXPECT_EQ(search.take(page_of({"2"})), Progress::more);
  EXPECT_EQ(search.take({}), Progress::complete);
  EXPECT_EQ(search.studies().size(), 2u);
}

TEST(Search, EndsWhenTheOffsetIsIgnoredAndFailsWhenPagesNeverEnd) {
  Search repeated(SearchKind::studies, {"1"}, {}), endless(SearchKind::studies, {"1"}, {});
  std::size_t pages = 1;
  while (repeated.take(page_of({"1"})) == Progress::more) ++pages;
  EXPECT_EQ(pages, 4u);
  for (pages = 1; pages < Search::pages_max; ++pages)
    endless.take(page_of({std::to_string(pages)}));
  EXPECT_EQ(endless.take(page_of({"0"})), Progress::too_long);
}

TEST(Search, DropsTheSeriesOfOtherStudies) {
  Search search(SearchKind::series, {"1"}, {});
  search.take({.series = {{.study = "1", .uid = "1.1"}, {.study = "2", .uid = "2.1"}}, .size = 2});
  ASSERT_EQ(search.series().size(), 1u);
  EXPECT_EQ(search.series()[0].uid, "1.1");
}

TEST(ImageCount, CountsOnlyWhatCanBeRead) {
  const std::string storage = "1.2.840.10008.5.1.4.1.1.";
  const std::vector<SeriesRow> series = {
      {.modality = "CT", .sop_class = storage + "2", .image_type = {"AXIAL"}, .instances = 100},
      {.modality = "XC", .sop_class = storage + "77.1.4", .instances = 200},
      {.modality = "CT", .image_type = {"ORIGINAL", "PRIMARY", "LOCALIZER"}, .instances = 4},
      {.modality = "CT", .instances = 2},
      {.modality = "MR", .description = "Repérage 3 plans", .image_type = {"M"}, .instances = 9},
      {.modality = "CT", .sop_class = storage + "7", .image_type = {"DERIVED"}, .instances = 20},
      {.modality = "CT", .sop_class = storage + "88.67", .instances = 1},
      {.modality = "PR", .instances = 1}};
  EXPECT_EQ(count_images(series, 337, false), (ImageCount{300, 15}));
  EXPECT_EQ(count_images(series, 340, true), (ImageCount{320, 18}));
}

TEST(DicomJson, ReadsEmptyAttributesNamesAndNumbersAsText) {
  const auto page = pacs::parse_page(SearchKind::studies, R"([
      {"0020000D": {"Value": ["1.2"]}, "00080050": {"vr": "SH"}, "00100020": {"Value": ["P1 "]},
       "00100010": {"Value": [{"Alphabetic": "NOËL^A\nB"}]}, "00201208": {"Value": ["12"]},
       "00100030": {"Value": [null]}, "00100040": 7},
      {"0020000D": {"Value": ["../patients"]}}])");
  ASSERT_TRUE(page);
  EXPECT_EQ(page->size, 2u);
  const StudyRow expected{
      .uid = "1.2", .patient_number = "P1", .patient_name = "NOËL^A B", .instances = 12};
  EXPECT_EQ(page->studies, std::vector{expected});
}

TEST(DicomJson, RefusesWhatIsNoListOfRowsOrHasNoCounts) {
  EXPECT_TRUE(pacs::parse_page(SearchKind::studies, ""));
  for (const char* body : {"<html>", "{}", "[1]", "[{}"}) {
    EXPECT_FALSE(pacs::parse_page(SearchKind::studies, body)) << body;
  }
  EXPECT_FALSE(pacs::parse_page(SearchKind::series, R"([{"0020000E": {"Value": ["1"]}}])"));
}

}  // namespace
}  // namespace vigie::imaging
