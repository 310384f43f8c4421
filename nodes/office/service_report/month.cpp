#include "nodes/office/service_report/month.hpp"

#include <fmt/core.h>

#include <nlohmann/json.hpp>

#include "config/zones/zones.hpp"
#include "messages/calendar/civil.hpp"
#include "messages/replies/reply.hpp"

namespace vigie::service_report {
namespace {

/// Months since the year 0.
int month_count(const calendar::CivilTime& time) { return 12 * time.year + time.month - 1; }

calendar::CivilTime civil_day(std::int64_t day) {
  return calendar::civil_time(UtcTime{} + 24_h * day);
}

Result<int> month_count_of(const std::string& typed, int current) {
  if (typed.empty()) return current - 1;
  const auto first = calendar::parse_iso_day(typed + "-01");
  if (!first || *first < 0) return bad_value("month: must be a year and a month, such as 2027-01");
  const int count = month_count(civil_day(*first));
  if (count > current) return bad_value("month: " + typed + " has not begun");
  return count;
}

Result<std::string> statistics_query(const Month& month) {
  const std::int64_t first = calendar::day_number(month.year, month.number, 1).value_or(0);
  int days = 31;
  while (!calendar::day_number(month.year, month.number, days)) --days;
  const auto offsets = zones::offsets_of(month.zone, UtcTime{} + 24_h * (first - 1),
                                         UtcTime{} + 24_h * (first + days + 1));
  if (!offsets) return offsets.error();
  replies::Json query = {{"from", month.text() + "-01"},
                         {"to", month.text() + '-' + std::to_string(days)},
                         {"hospital", month.hospital},
                         {"service", true}};
  for (const calendar::Offset& offset : *offsets) {
    query["offsets"].push_back(
        {{"from", offset.from.value}, {"minutes", offset.ahead.value / (1_min).value}});
  }
  return replies::json_text(query);
}

}  // namespace

std::string Month::text() const { return fmt::format("{:04}-{:02}", year, number); }

Result<Month> month_of(const Directory& directory, const std::string& hospital,
                       const std::string& typed, UtcTime now) {
  const Establishment* named = directory.establishment_named(hospital);
  if (!named) return bad_value("hospital: the directory has no hospital with this name");
  const Calendar* its_calendar = directory.calendar(named->calendar);
  Month month;
  month.hospital = named->name;
  month.zone = its_calendar ? its_calendar->zone : "Europe/Paris";
  const auto present = zones::offsets_of(month.zone, now, now);
  if (!present) return present.error();
  const int current = month_count(calendar::civil_time(now, present->front().ahead));
  const auto count = month_count_of(typed, current);
  if (!count) return count.error();
  month.year = *count / 12;
  month.number = *count % 12 + 1;
  month.has_ended = *count < current;
  auto query = statistics_query(month);
  if (!query) return query.error();
  month.query = std::move(*query);
  return month;
}

}  // namespace vigie::service_report
