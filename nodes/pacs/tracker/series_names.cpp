#include "nodes/pacs/tracker/series_names.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "messages/hl7/terms/codes.hpp"
#include "messages/support/text.hpp"

namespace vigie::imaging {
namespace {

/// These also count inside a word, as in "AAHScout" and "Topogramme".
constexpr std::string_view localizer_stems[] = {"LOCALIZER", "LOCALISER", "LOCALISEUR",
                                                "SCOUT",     "TOPOGRAM",  "SURVIEW",
                                                "SCANOGRAM", "SCANNOGRAM"};

// A name is written without its spaces, because scanners differ: "Smart Prep", "SmartPrep".
constexpr std::string_view planning_names =
    " SURVEY SMARTSURVEY REPERAGE REPERAGES REPERE REP LOC LOCA PLANELOC LOCALISATION LOCALISATEUR"
    " TOPO SCANO PILOT MODERADIO SMARTBRAIN SMARTKNEE SMARTSPINE PLANSCAN CALIBRATION ASSETCAL"
    " REFSCAN MONITORING PREMONITORING MONITOR MONITORAGE PREMONITORAGE SURVEILLANCE"
    " PRESURVEILLANCE SMARTPREP SURESTART REALPREP TRACKER LOCATOR BOLUSTRACKING BOLUSTRACK"
    " BOLUSTRAK BOLUSTRACKER BOLUSPRO CAREBOLUS TESTBOLUS BOLUSTEST TIMINGBOLUS BOLUSTIMING"
    " FLUOROTRIGGER SUIVIBOLUS SUIVIDEBOLUS SUIVIDUBOLUS DETECTIONBOLUS DETECTIONDEBOLUS"
    " DETECTIONDUBOLUS ";
constexpr std::string_view report_names =
    " DOSE DOSEREPORT DOSEINFO DOSERECORD DOSESHEET DOSIMETRIE DOSIMETRIQUE REPORT RAPPORT"
    " COMPTERENDU SUMMARY RESUME PATIENTPROTOCOL PROTOCOLEPATIENT PROTOCOLEDUPATIENT SCREENSAVE"
    " PHOENIXZIPREPORT ";
/// Words that accompany those names. So do numbers, and words of one or two letters.
constexpr std::string_view neutral_words =
    " PRE SERIES SERIE SCAN COUPE EXAM EXAMEN PLANE PLANES PLAN PLANS AXIAL TRA SAG COR LAT FACE"
    " PROFIL MPR ROI BOLUS AORTA AORTE IDOSE RADIATION ";
/// As in "Angio post test bolus": the name that follows is another series'.
constexpr std::string_view prepositions = " POST AFTER APRES WITH AVEC WITHOUT SANS ";

bool is_listed(std::string_view list, const std::string& word) {
  return list.contains(' ' + word + ' ');
}

struct Description {
  bool names_localizer = false, names_planning = false, names_report = false;
  bool begins_with_name = false, has_other_words = false;
  bool names_weighting = false;  ///< such as T2
};

/// @return How many words from `first` on form a name, which it records; 0: none.
std::size_t read_name(const std::vector<std::string>& words, std::size_t first,
                      Description& found) {
  const bool has_stem =
      std::ranges::any_of(localizer_stems, [&](auto stem) { return words[first].contains(stem); });
  if (has_stem) found.names_localizer = found.names_planning = true;
  std::size_t length = has_stem ? 1 : 0;
  std::string name;
  for (std::size_t i = first; i < std::min(first + 3, words.size()); ++i) {
    name += words[i];
    const bool is_planning = is_listed(planning_names, name);
    if (!is_planning && !is_listed(report_names, name)) continue;
    (is_planning ? found.names_planning : found.names_report) = true;
    length = i - first + 1;
  }
  return length;
}

Description read_description(const std::string& text) {
  const std::vector<std::string> words = support::split(hl7::capitals(text), " 0123456789");
  Description found;
  for (std::size_t i = 0; i < words.size();) {
    const bool is_reference = i > 0 && is_listed(prepositions, words[i - 1]);
    const std::size_t length = is_reference ? 0 : read_name(words, i, found);
    if (length > 0 && !found.has_other_words) found.begins_with_name = true;
    if (length == 0 && words[i].size() > 2 && !is_listed(neutral_words, words[i])) {
      found.has_other_words = true;
    }
    found.names_weighting |= is_listed(" T STIR FLAIR ", words[i]);
    i += std::max<std::size_t>(length, 1);
  }
  return found;
}

}  // namespace

std::uint32_t auxiliary_images_max(const SeriesRow& series) {
  const Description found = read_description(series.description);
  const bool is_mr = series.modality == "MR", is_sectional = is_mr || series.modality == "CT";
  if (found.names_planning && is_sectional) {
    // An MR localizer may be a volume of 128 slices. CT monitoring lasts a minute at most, and the
    // smallest CT of a head has about 20 slices.
    if (!found.has_other_words || (is_mr && found.names_localizer)) return is_mr ? 400 : 80;
    if (found.begins_with_name) return is_mr ? 49 : 19;
    return is_mr && !found.names_weighting ? 49 : 11;
  }
  if (!found.names_report) return 0;
  if (!found.has_other_words) return 19;
  return is_sectional ? 3 : 0;
}

}  // namespace vigie::imaging
