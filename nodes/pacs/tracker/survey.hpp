// What a PACS supports and how the gateway reads its studies, for `vigie-pacs --check`. It uses the
// Tracker's own searches and rules, one request after another.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "messages/types/node/pacs_policy.hpp"
#include "messages/types/study.hpp"
#include "nodes/pacs/tracker/search.hpp"

namespace vigie::imaging {

/// Each comment says what the gateway does without that capability.
struct Capabilities {
  bool has_uid_lists = false;        ///< one search for each study
  bool has_accession_lists = false;  ///< one search for each exam
  bool has_patient_search = false;   ///< no priors, and only the sweep finds other studies
  bool has_study_counts = false;     ///< it lists the series at each poll
  bool has_series_counts = false;    ///< it lists every instance, at a limited rate
  bool has_instance_search = false;  ///< it judges a series by its row, which must have a count
  bool has_image_types = false;      ///< it recognises localizers by description and size
  bool has_descriptions = false;     ///< it takes a longer monitoring series for images
  ResultCap cap;
};

struct SurveyedSeries {
  SeriesRow row;  ///< `instances` is also set if they had to be listed
  std::uint32_t images = 0;
};

struct SurveyedStudy {
  StudyRow row;                         ///< with its series' issuers and institutions
  std::optional<std::size_t> hospital;  ///< position in Policy::hospitals
  std::vector<SurveyedSeries> series;
  std::uint32_t images = 0;
  Modality modality{};
  std::vector<StudyRow> rows = {};  ///< `row`, then those of other patients who have its UID
};

struct Survey {
  std::optional<Capabilities> capabilities;  ///< nothing: there was no study to try them on
  std::vector<SurveyedStudy> studies;        ///< the first 8, and one of each further sender
};

/// Sends one request and waits for its reply.
using FetchPage = std::function<Result<Page>(const PageQuery&)>;

/// @param query Finds the studies to examine, by accession number or by date.
/// @errors The first failure of a search that the gateway cannot do without.
Result<Survey> survey(const Policy& policy, PageQuery query, const FetchPage& fetch);

}  // namespace vigie::imaging
