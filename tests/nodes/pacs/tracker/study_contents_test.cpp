// Which instances count as images. The descriptions are model-written, after the vendors' names.
#include "nodes/pacs/tracker/study_contents.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

#include "messages/support/text.hpp"
#include "messages/types/exam.hpp"

namespace vigie::imaging {
namespace {

struct Stored {
  std::string modality, description;
  std::vector<InstanceRow> instances;
};

std::vector<InstanceRow> files(std::size_t count, const std::string& type = "AXIAL",
                               const std::string& storage = "2", std::uint32_t frames = 1) {
  return {count,
          InstanceRow{.sop_class = storage.empty() ? "" : "1.2.840.10008.5.1.4.1.1." + storage,
                      .image_type = support::split(type, "/"),
                      .frames = frames}};
}

StudyContents counted(const std::vector<Stored>& study, bool has_counts = true,
                      bool captures = false) {
  std::vector<SeriesRow> rows;
  for (const Stored& one : study) {
    rows.push_back({.uid = std::to_string(rows.size()),
                    .modality = one.modality,
                    .description = one.description,
                    .image_type = one.instances[0].image_type});
    if (has_counts) rows.back().instances = static_cast<std::uint32_t>(one.instances.size());
  }
  StudyContents contents;
  contents.on_series(rows, captures, true);
  while (const auto query = contents.next_query("1")) {
    auto listed = study[std::stoul(query->values[1])].instances;
    if (query->is_sample) listed.resize(query->limit);
    contents.on_instances(query->values[1], listed);
  }
  return contents;
}

std::uint32_t images_in(const std::vector<Stored>& study) {
  const std::uint32_t images = counted(study).count(0).images;
  EXPECT_EQ(counted(study, false).count(0).images, images);
  return images;
}

TEST(StudyContents, CountsOnlyWhatCanBeRead) {
  const std::vector<Stored> study = {{"CT", "", files(100)},
                                     {"XC", "", files(200, "", "77.1.4")},
                                     {"CT", "", files(4, "PRIMARY/LOCALIZER")},
                                     {"CT", "", files(2, "", "")},
                                     {"MR", "Repérage 3 plans", files(9, "M", "4")},
                                     {"CT", "", files(120, "DERIVED", "7")},
                                     {"CT", "", files(2, "DERIVED/DOSE_INFO")},
                                     {"CT", "", files(1, "", "88.67")},
                                     {"PR", "", files(1, "", "")}};
  EXPECT_EQ(images_in(study), 300u);
  EXPECT_EQ(counted(study).count(439), (ImageCount{300, 315}));
  EXPECT_EQ(counted(study, true, true).count(442), (ImageCount{420, 438}));
}

TEST(StudyContents, ALocalizerAnywhereInASeriesHidesOnlyItself) {
  for (std::size_t at = 0; at < 20; ++at) {
    auto instances = files(20);
    instances[at].image_type = {"DERIVED", "SECONDARY", "LOCALIZER"};
    EXPECT_EQ(images_in({{"CT", "Crâne", instances}}), 19u);
  }
  auto large = files(500);
  large[0].image_type = {"LOCALIZER"};
  EXPECT_GE(counted({{"CT", "", large}}).count(0).images, 499u);
}

TEST(StudyContents, CountsFrames) {
  EXPECT_EQ(images_in({{"MR", "ADC", files(1, "", "4.1", 39)},
                       {"MR", "localizer", files(3, "M", "4.1", 3)}}),
            39u);
  EXPECT_EQ(images_in({{"MR", "Perfusion", files(150, "M", "4.1", 20)}}), 3000u);
  EXPECT_EQ(images_in({{"MR", "FLAIR", files(1, "", "")}}), 1u);
}

TEST(StudyContents, SingleSlicesMakeNoCtButOneRadiographIsAnExam) {
  EXPECT_EQ(images_in({{"CT", "Vorüberwachung", files(1)}, {"CT", "", files(1)}}), 0u);
  EXPECT_EQ(images_in({{"CT", "MIP", files(1)}, {"CT", "", files(20)}}), 21u);
  EXPECT_EQ(images_in({{"CR", "", files(1, "", "1")}}), 1u);
}

TEST(StudyContents, TheModalityIsThatOfTheImages) {
  EXPECT_EQ(counted({{"CT", "Scout", files(2)}, {"CR", "", files(1)}}).modality(Modality::ct),
            Modality::cr);
  const StudyContents both = counted({{"CT", "", files(30)}, {"PT", "", files(20)}});
  EXPECT_EQ(both.modality(Modality::pt), Modality::pt);
  EXPECT_EQ(both.modality(Modality::mr), Modality::ct);
}

void expect_images(const char* modality, std::uint32_t size, std::uint32_t images,
                   const char* names) {
  for (const std::string& name : support::split(names, "|")) {
    EXPECT_EQ(images_in({{modality, name, files(size)}}), images) << name;
  }
}

TEST(SeriesNames, MonitoringLocalizersAndReportsAreNoImages) {
  expect_images(
      "CT", 30, 0,
      "PreMonitoring 10.0 B30s|Monitoring  10.0  Br36|Pré-monitoring|Monitorage|"
      "Smart Prep Series|SmartPrep|SUREStart|Real Prep|tracker|locator|TestBolus 10.0 B30f|"
      "Bolus test aorte|Bolus_Tracking|Timing bolus|Suivi de bolus|Détection du "
      "bolus|Surveillance");
  expect_images("CT", 15, 0, "Monitoring tronc pulmonaire|Bolus tracking carotides");
  expect_images(
      "CT", 2, 0,
      "Topogram  0.6  T20f|Topogramme face|SCOUT1|Surview|Scanogramme|Mode radio|"
      "Crâne repérage|Dose Report|Dose Info|Patient Protocol|Protocole patient|Rapport de dose|"
      "Exam Summary|Compte-rendu dosimétrique|Screen Save");
  expect_images("MR", 128, 0,
                "AAHead_Scout_64ch-head-coil|AAHScout|SmartBrain|Care_Bolus_cor|BolusTrak");
  expect_images("MR", 15, 0, "Rachis repérage|Brain Survey|Genou loc sag");
  expect_images("MR", 27, 0,
                "3-Plane Loc|3Plane Loc SSFSE|Survey_SHC|Repérage rachis|localizer_tra|ASSET cal");
}

TEST(SeriesNames, DiagnosticSeriesWithSimilarWordsAreImages) {
  expect_images(
      "CT", 20, 20,
      "Low Dose Chest|Thorax basse dose|Dose réduite abdomen|iDose (4)|CareDose 4D|"
      "Skeletal survey|Trauma Survey|Angio TSA bolus tracking|CTA SmartPrep 0.625|Bolus 1.0 B26f|"
      "Split bolus|Post monitoring|Crâne monitoring PIC|Surveillance hématome|Bloc|Topographie|"
      "Repérage neuronavigation|Protocole AVC|Crâne après topogramme");
  expect_images("CT", 300, 300, "Bolus tracking 1.0|SmartPrep 0.625mm|Repérage");
  expect_images("MR", 15, 15,
                "Whole spine survey T2|DTI fiber tracking|T1 double dose|T2 post scout");
  expect_images("DX", 1, 1, "Skeletal survey|Scout abdomen|Thorax low dose");
}

}  // namespace
}  // namespace vigie::imaging
