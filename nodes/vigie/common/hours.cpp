#include "nodes/vigie/common/hours.hpp"

#include <fmt/core.h>

#include <chrono>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <optional>

#include "config/settings/centre_zones.hpp"
#include "config/zones/zones.hpp"
#include "messages/calendar/civil.hpp"
#include "messages/calendar/local_time.hpp"
#include "messages/support/timestamps.hpp"

namespace vigie::cli {
namespace {

std::tm clocks_at(UtcTime at) {
  const auto seconds = static_cast<std::time_t>(at.value / 1000);
  std::tm parts{};
  localtime_r(&seconds, &parts);
  return parts;
}

std::string shown(UtcTime at, const char* format) {
  const std::tm parts = clocks_at(at);
  char text[40];
  return {text, std::strftime(text, sizeof text, format, &parts)};
}

Millis ahead_in(const std::string& zone, UtcTime at) {
  const auto ahead = zone.empty() ? std::nullopt : zones::offset_at(zone, at);
  return ahead ? *ahead : 1_s * clocks_at(at).tm_gmtoff;
}

/// The first of a time that occurs twice; a time that the clocks skip counts as not yet changed.
/// @param day Since 1970.
UtcTime moment(std::int64_t day, int minutes, const std::string& zone) {
  const calendar::LocalTime time = calendar::LocalTime{} + 24_h * day + 1_min * minutes;
  const auto found = calendar::instants_of(time, [&](UtcTime at) { return ahead_in(zone, at); });
  if (!found.empty()) return found.front();
  return calendar::utc_time(time, ahead_in(zone, calendar::utc_time(time, 24_h)));
}

std::string time_of_day_text(UtcTime at, const std::string& zone) {
  const calendar::CivilTime time = calendar::civil_time(at, ahead_in(zone, at));
  return calendar::digits(time.hour, 2) + ':' + calendar::digits(time.minute, 2);
}

std::optional<std::int64_t> parse_day(const std::string& text) {
  int day = 0, month = 0, year = 0, end = 0;
  const int found = std::sscanf(text.c_str(), "%2d/%2d/%4d%n", &day, &month, &year, &end);
  const bool is_day_first = found == 3 && end == static_cast<int>(text.size()) && year >= 1970;
  return is_day_first ? calendar::day_number(year, month, day) : calendar::parse_iso_day(text);
}

/// "18:00", "18h30" or "8h", in minutes after midnight.
std::optional<int> parse_clock(const std::string& text) {
  const std::size_t mark = text.find_first_not_of("0123456789");
  if (mark < 1 || mark > 2 || (text[mark] != ':' && text[mark] != 'h')) return std::nullopt;
  const std::string after =
      text.ends_with('h') && mark + 1 == text.size() ? "00" : text.substr(mark + 1);
  if (after.size() != 2 || after.find_first_not_of("0123456789") != after.npos) return std::nullopt;
  const int hour = std::stoi(text), minute = std::stoi(after);
  return hour < 24 && minute < 60 ? std::optional(hour * 60 + minute) : std::nullopt;
}

/// In minutes after midnight.
struct Clocks {
  int from = 0, until = 0;
};
std::optional<Clocks> parse_clocks(const std::string& text) {
  const std::size_t dash = text.find('-');
  if (dash == std::string::npos) return std::nullopt;
  const auto from = parse_clock(text.substr(0, dash)), until = parse_clock(text.substr(dash + 1));
  if (!from || !until) return std::nullopt;
  return Clocks{*from, *until};
}

Hours hours_on(std::int64_t day, Clocks clocks, const std::string& zone) {
  const int next_day = clocks.until <= clocks.from ? 1 : 0;
  return {moment(day, clocks.from, zone), moment(day + next_day, clocks.until, zone)};
}

}  // namespace

UtcTime utc_now() {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return UtcTime{std::chrono::duration_cast<std::chrono::milliseconds>(now).count()};
}

void use_time_zone(const std::string& zone) {
  if (zone.empty() || !zones::offset_at(zone, utc_now())) return;
  ::setenv("TZ", zone.c_str(), 1);
  ::tzset();
}

std::string zone_of_centre(const Directory& directory, SiteId centre) {
  return settings::centre_zones(directory)[centre];
}

std::string day_of(UtcTime at, const std::string& zone) {
  const calendar::CivilTime date = calendar::civil_time(at, ahead_in(zone, at));
  return fmt::format("{:04}-{:02}-{:02}", date.year, date.month, date.day);
}

std::string clock_text(UtcTime at, const std::string& zone) {
  return day_of(at, zone) + ' ' + time_of_day_text(at, zone);
}

std::string hours_text(UtcTime from, UtcTime until, const std::string& zone) {
  return clock_text(from, zone) + '-' + time_of_day_text(until, zone);
}

std::string moment_text(UtcTime at) { return shown(at, "%Y-%m-%d %H:%M:%S %Z"); }

std::string zone_text(UtcTime at) { return shown(at, "%Z"); }

std::string seconds_text(UtcTime at) { return at ? shown(at, "%H:%M:%S") : ""; }

std::string with_local_times(std::string text) {
  constexpr std::size_t size = 24, before_t = 10;
  for (auto t = text.find('T'); t != std::string::npos; t = text.find('T', t + 1)) {
    if (t < before_t) continue;
    const std::string part = text.substr(t - before_t, size);
    if (part.size() != size || part.back() != 'Z') continue;
    const auto at = support::parse_timestamp(part);
    if (at) text.replace(t - before_t, size, moment_text(*at));
  }
  return text;
}

Result<Hours> hours_in(const std::string& day, const std::string& typed, UtcTime now,
                       const std::string& zone) {
  const auto clocks = parse_clocks(typed);
  if (!clocks) return Error{Errc::bad_value, "des heures, comme 18:00-08:00, pas : " + typed};
  if (!day.empty()) {
    const auto named = parse_day(day);
    if (!named)
      return Error{Errc::bad_value, "un jour, comme " + day_of(now, zone) + ", pas : " + day};
    return hours_on(*named, *clocks, zone);
  }
  const std::int64_t today = (now + ahead_in(zone, now)).value / (24_h).value;
  const Hours since_yesterday = hours_on(today - 1, *clocks, zone);
  if (since_yesterday.until > now) return since_yesterday;
  const Hours of_today = hours_on(today, *clocks, zone);
  return of_today.until > now ? of_today : hours_on(today + 1, *clocks, zone);
}

}  // namespace vigie::cli
