// Whether a study's date and modality fit an order (T33). An unknown value contradicts nothing.
#include <algorithm>
#include <string>

#include "actors/core/room/rules/imaging.hpp"
#include "messages/support/timestamps.hpp"

namespace vigie::room {
namespace {

/// Images can precede their order by this long.
constexpr Millis study_age_max = 24_h;
/// A study's date is local time without a zone. French zones range from UTC-10 to UTC+12.
constexpr Millis zone_offset_max = 12_h;

}  // namespace

bool is_fitting_modality(Modality ordered, Modality found) {
  using enum Modality;
  if (found == unknown || found == ordered) return true;
  switch (ordered) {
    case cr:
    case dx:
    case mg:
      return found == cr || found == dx;
    case nm:
    case pt:  // a hybrid scanner sends its CT first
      return found == nm || found == pt || found == ct;
    case xa:  // fluoroscopy
      return found == other;
    default:
      return ordered == unknown || ordered == other;
  }
}

bool is_fitting_date(const State& state, const Exam& exam, const std::string& date) {
  if (date.size() < 8) return true;
  const auto day = support::parse_timestamp(date.substr(0, 4) + '-' + date.substr(4, 2) + '-' +
                                            date.substr(6, 2) + "T00:00Z");
  if (!day) return true;
  const bool has_hour = date.size() >= 10;
  const UtcTime from = *day + 1_h * (has_hour ? (date[8] - '0') * 10 + date[9] - '0' : 0);
  const UtcTime until = from + (has_hour ? 1_h : 24_h);
  const Millis margin = study_age_max + zone_offset_max;
  return until + margin > state.utc(exam.received_at) && from <= state.utc() + margin;
}

bool names_study(const Exam& exam, const std::string& uid) {
  return std::ranges::contains(exam.request.studies, uid);
}

std::string_view misfit_of(const State& state, const Exam& exam, const Study& study) {
  if (!levels::checks_study_fit(state.scalars().level)) return {};
  // A closed exam's study has images and no `images_at`.
  const bool arrived_long_ago =
      study.images > 0 && (!study.images_at || study.images_at + study_age_max < exam.received_at);
  const bool has_other_date = arrived_long_ago || !is_fitting_date(state, exam, study.date);
  // An order for a second opinion names an old study by its UID.
  if (has_other_date && !names_study(exam, study.uid)) return "other_date";
  return is_fitting_modality(exam.request.modality, study.modality) ? "" : "other_modality";
}

}  // namespace vigie::room
