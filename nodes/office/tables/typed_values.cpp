#include "nodes/office/tables/typed_values.hpp"

#include <vector>

#include "messages/support/text.hpp"
#include "messages/support/timestamps.hpp"
#include "nodes/office/tables/columns/name_index.hpp"

namespace vigie::tables {
namespace {

std::string typed_text(const std::string& option, const std::string& typed) {
  return option + ": \"" + excerpt(tidied(typed)) + "\" ";
}

std::string iso_day_text(LocalTime day) { return support::iso_day(day.value / (24_h).value); }

}  // namespace

Result<std::string> typed_centre(const Directory& directory, const std::string& option,
                                 const std::string& typed) {
  if (typed.empty()) return typed;
  const NameIndex index = centre_index(directory);
  const auto& found = index.matches(tidied(typed));
  if (found.size() == 1) return directory.site({static_cast<SiteId::rep>(*found.begin())})->name;
  std::vector<std::string> names;
  names.reserve(directory.sites.size());
  for (const Site& site : directory.sites) names.push_back(site.name);
  return bad_value(typed_text(option, typed) +
                   "is not one of the centres: " + support::join_filled(names, ", "));
}

Result<std::string> typed_hospital(const Directory& directory, const std::string& option,
                                   const std::string& typed) {
  if (typed.empty()) return typed;
  const NameIndex index = hospital_index(directory);
  std::vector<std::string> codes;
  for (const std::uint32_t id : index.matches(tidied(typed))) {
    codes.push_back(directory.establishment({static_cast<EstablishmentId::rep>(id)})->name);
  }
  if (codes.size() == 1) return codes.front();
  return bad_value(
      typed_text(option, typed) +
      (codes.empty()
           ? "is not the name, code or FINESS number of a hospital in the directory"
           : "names several hospitals; give one code: " + support::join_filled(codes, ", ")));
}

Result<std::string> typed_iso_day(const std::string& option, const std::string& typed) {
  if (typed.empty()) return typed;
  const auto day = typed_day(option, typed);
  if (!day) return day.error();
  return iso_day_text(*day);
}

Result<std::string> typed_month(const std::string& option, const std::string& typed) {
  if (typed.empty()) return typed;
  for (const std::string& first_day : {typed + "-01", "01/" + typed}) {
    if (const auto day = typed_day(option, first_day)) return iso_day_text(*day).substr(0, 7);
  }
  return bad_value(typed_text(option, typed) + "is not a month such as 2027-01 or 01/2027");
}

Result<LocalTime> typed_day(const std::string& option, const std::string& typed) {
  const DateTime found = date_time_in({tidied(typed)}, 0);
  if (found.day && !found.time && !found.fault) return *found.day;
  return bad_value(typed_text(option, typed) +
                   "is not a day of the calendar, such as 2027-01-31 or 31/01/2027");
}

Result<DayRange> typed_days(const std::string& first_option, const std::string& first,
                            const std::string& last_option, const std::string& last) {
  const auto first_day = typed_day(first_option, first), last_day = typed_day(last_option, last);
  if (!first_day || !last_day) return (first_day ? last_day : first_day).error();
  if (*last_day < *first_day) return bad_value(last_option + ": is before " + first_option);
  return DayRange{*first_day, *last_day};
}

}  // namespace vigie::tables
