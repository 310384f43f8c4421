#include "messages/hl7/payload/message_time.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>

#include "messages/calendar/civil.hpp"
#include "messages/support/text.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::int64_t ms_per_minute = 60'000, ms_per_hour = 60 * ms_per_minute,
                       ms_per_day = 24 * ms_per_hour;

/// Milliseconds since 1970, `until` excluded.
struct TimeSpan {
  std::int64_t from = 0, until = 0;
};
struct WrittenTime {
  TimeSpan local;
  std::optional<std::int64_t> offset_ms;
};

int decimal_at(std::string_view text, std::size_t at, std::size_t count) {
  return support::parse_number<int>(text.substr(std::min(at, text.size()), count)).value_or(0);
}

/// YYYYMMDD[HH[MM[SS[.S...]]]][+ZZZZ]
std::optional<WrittenTime> read_timestamp(std::string_view text) {
  WrittenTime out;
  if (const std::size_t sign = text.find_first_of("+-"); sign != std::string_view::npos) {
    const std::string_view zone = text.substr(sign + 1);
    if (zone.size() != 4 || !support::all_digits(zone) || zone > "1400") return std::nullopt;
    const std::int64_t ms =
        decimal_at(zone, 0, 2) * ms_per_hour + decimal_at(zone, 2, 2) * ms_per_minute;
    out.offset_ms = text[sign] == '-' ? -ms : ms;
    text = text.substr(0, sign);
  }
  const std::string_view digits = text.substr(0, text.find('.'));
  const std::string_view fraction = text.substr(std::min(digits.size() + 1, text.size()));
  const bool is_whole = digits.size() >= 8 && digits.size() <= 14 && digits.size() % 2 == 0;
  const bool fraction_fits = fraction.empty() || (digits.size() == 14 && fraction.size() <= 4);
  if (!is_whole || !fraction_fits || !support::all_digits(digits) || !support::all_digits(fraction))
    return std::nullopt;
  const auto day = calendar::day_number(decimal_at(digits, 0, 4), decimal_at(digits, 4, 2),
                                        decimal_at(digits, 6, 2));
  const std::int64_t hour = decimal_at(digits, 8, 2), minute = decimal_at(digits, 10, 2),
                     second = decimal_at(digits, 12, 2);
  if (!day || hour > 23 || minute > 59 || second > 60) return std::nullopt;
  constexpr std::int64_t units[] = {ms_per_day, ms_per_hour, ms_per_minute, 1000, 100, 10, 1, 1};
  const std::int64_t unit = units[(digits.size() - 8) / 2 + fraction.size()];
  out.local.from = *day * ms_per_day + hour * ms_per_hour + minute * ms_per_minute + second * 1000 +
                   decimal_at(fraction, 0, 3) * unit;
  out.local.until = out.local.from + unit;
  return out;
}

std::optional<TimeSpan> span_of(std::string_view text, const TimeReference& reference) {
  const auto written = read_timestamp(text);
  if (!written) return std::nullopt;
  const TimeSpan local = written->local;
  if (const auto ms = written->offset_ms) return TimeSpan{local.from - *ms, local.until - *ms};
  const auto offset_at = [&](std::int64_t utc) {
    return reference.offset_minutes ? reference.offset_minutes(UtcTime{utc}) * ms_per_minute
                                    : calendar::legal_time_ahead(UtcTime{utc}).value;
  };
  std::int64_t before = offset_at(local.from - ms_per_day),
               after = offset_at(local.from + ms_per_day);
  const bool fits_before = offset_at(local.from - before) == before;
  const bool fits_after = offset_at(local.from - after) == after;
  if (fits_before != fits_after) before = after = fits_before ? before : after;
  return TimeSpan{local.from - std::max(before, after), local.until - std::min(before, after)};
}

/// nullopt: the two timestamps do not tell.
std::optional<bool> is_earlier(std::string_view one, std::string_view other,
                               const TimeReference& reference) {
  constexpr std::int64_t ahead_ms_max = 12 * ms_per_hour;
  const auto a = span_of(one, reference), b = span_of(other, reference);
  if (!a || !b || (a->until > b->from && b->until > a->from)) return std::nullopt;
  const auto is_future = [&](const TimeSpan& span) {
    return reference.now && span.from > reference.now.value + ahead_ms_max;
  };
  if (is_future(*a) != is_future(*b)) return std::nullopt;
  return a->until <= b->from;
}

}  // namespace

std::string timestamp(LocalTime time) {
  if (!time.utc) return {};
  using calendar::digits;
  const auto shown = calendar::civil_time(time.utc, 1_min * time.offset_minutes);
  const int ahead = time.offset_minutes < 0 ? -time.offset_minutes : time.offset_minutes;
  return digits(shown.year, 4) + digits(shown.month, 2) + digits(shown.day, 2) +
         digits(shown.hour, 2) + digits(shown.minute, 2) + digits(shown.second, 2) +
         (time.offset_minutes < 0 ? "-" : "+") + digits(ahead / 60, 2) + digits(ahead % 60, 2);
}

std::string valid_timestamp(std::string_view written) {
  return read_timestamp(written) ? std::string(written) : std::string();
}

bool is_older(const MessageTime& one, const MessageTime& other, const TimeReference& reference) {
  if (const auto by_event = is_earlier(one.event, other.event, reference)) return *by_event;
  const auto sent = [](const MessageTime& time) -> const std::string& {
    return time.sent.empty() ? time.event : time.sent;
  };
  return is_earlier(sent(one), sent(other), reference).value_or(false);
}

}  // namespace vigie::hl7
