#include "messages/support/timestamps.hpp"

#include "messages/calendar/civil.hpp"

namespace vigie::support {
namespace {

bool skip(std::string_view& text, char expected) {
  if (!text.starts_with(expected)) return false;
  text.remove_prefix(1);
  return true;
}

/// Takes between one and `width` digits from the start of `text`.
bool take_number(std::string_view& text, int width, int& number) {
  int count = 0;
  for (number = 0; count < width && !text.empty() && text[0] >= '0' && text[0] <= '9'; ++count) {
    number = number * 10 + (text[0] - '0');
    text.remove_prefix(1);
  }
  return count > 0;
}

/// Takes "21:14".
std::optional<int> take_minutes(std::string_view& text) {
  int hour = 0, minute = 0;
  const bool is_read =
      take_number(text, 2, hour) && skip(text, ':') && take_number(text, 2, minute);
  if (!is_read || hour > 23 || minute > 59) return std::nullopt;
  return hour * 60 + minute;
}

/// Takes ":07.1234" if it is there, rounded to milliseconds.
std::optional<int> take_milliseconds(std::string_view& text) {
  if (!skip(text, ':')) return 0;
  int second = 0, tenths_of_ms = 0;
  if (!take_number(text, 2, second) || second > 60) return std::nullopt;
  if (skip(text, '.')) {
    for (int digit = 0, weight = 1000; take_number(text, 1, digit); weight /= 10) {
      tenths_of_ms += digit * weight;
    }
  }
  return second * 1000 + (tenths_of_ms + 5) / 10;
}

/// Takes "Z" or "+02:00": the minutes ahead of UTC.
std::optional<int> take_zone(std::string_view& text) {
  if (skip(text, 'Z')) return 0;
  if (skip(text, '+')) return take_minutes(text);
  const auto behind = skip(text, '-') ? take_minutes(text) : std::nullopt;
  return behind ? std::optional(-*behind) : std::nullopt;
}

std::string date_text(const calendar::CivilTime& t) {
  using calendar::digits;
  return digits(t.year, 4) + '-' + digits(t.month, 2) + '-' + digits(t.day, 2);
}

}  // namespace

std::string iso_utc(UtcTime at) {
  if (!at) return {};
  using calendar::digits;
  const calendar::CivilTime t = calendar::civil_time(at);
  return date_text(t) + 'T' + digits(t.hour, 2) + ':' + digits(t.minute, 2) + ':' +
         digits(t.second, 2) + '.' + digits(t.ms, 3) + 'Z';
}

std::string iso_day(std::int64_t day) {
  return date_text(calendar::civil_time(UtcTime{day * (24_h).value}));
}

std::optional<UtcTime> parse_timestamp(std::string_view text) {
  if (text.empty()) return UtcTime{};
  int year = 0, month = 0, day = 0;
  const bool has_date = take_number(text, 4, year) && skip(text, '-') &&
                        take_number(text, 2, month) && skip(text, '-') &&
                        take_number(text, 2, day) && skip(text, 'T');
  const auto days = calendar::day_number(year, month, day);
  const auto minutes = take_minutes(text);
  const auto milliseconds = take_milliseconds(text);
  const auto ahead = take_zone(text);
  if (!has_date || !days || !minutes || !milliseconds || !ahead || !text.empty())
    return std::nullopt;
  return UtcTime{(*days * 1440 + *minutes - *ahead) * 60'000 + *milliseconds};
}

}  // namespace vigie::support
