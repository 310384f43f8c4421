#include "messages/workflow/birth_date.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "messages/calendar/civil.hpp"
#include "messages/hl7/terms/codes.hpp"
#include "messages/support/text.hpp"

namespace vigie::presentation {
namespace {

constexpr int birth_year_min = 1870, birth_year_max = 2199, age_years_max = 130;

struct Date {
  int year = 0, month = 0, day = 0;
  auto operator<=>(const Date&) const = default;
  bool exists() const {
    return year > 0 && month > 0 && day > 0 && calendar::day_number(year, month, day);
  }
  std::string text() const { return fmt::format("{:04}{:02}{:02}", year, month, day); }
};

std::size_t leading_digits(std::string_view word) {
  return std::min(word.find_first_not_of("0123456789"), word.size());
}

bool is_number(std::string_view word) { return leading_digits(word) == word.size(); }

/// -1: `word` is not a number of `digits_min` to `digits_max` digits.
int date_part(const std::string& word, std::size_t digits_min, std::size_t digits_max) {
  const bool has_size = word.size() >= digits_min && word.size() <= digits_max;
  return has_size && is_number(word) ? std::stoi(word) : -1;
}

/// A number, or a French or English name, whole or abbreviated without ambiguity.
int month_in(const std::string& word) {
  static constexpr std::string_view names[] = {
      "JANVIER", "FEVRIER",  "MARS",      "AVRIL",   "MAI",      "JUIN",
      "JUILLET", "AOUT",     "SEPTEMBRE", "OCTOBRE", "NOVEMBRE", "DECEMBRE",
      "JANUARY", "FEBRUARY", "MARCH",     "APRIL",   "MAY",      "JUNE",
      "JULY",    "AUGUST",   "SEPTEMBER", "OCTOBER", "NOVEMBER", "DECEMBER"};
  if (word.size() < 3) return date_part(word, 1, 2);
  int found = -1;
  for (int i = 0; i < std::ssize(names); ++i) {
    if (!names[i].starts_with(word)) continue;
    if (found != -1 && found != i % 12 + 1) return -1;
    found = i % 12 + 1;
  }
  return found;
}

std::vector<std::string> date_words(std::string_view typed) {
  return support::split(hl7::capitals(typed), " ");
}

/// DDMMYY, DDMMYYYY or YYYYMMDD. The last two cannot be confused, because a century is no month.
std::vector<std::string> split_digits(const std::string& all) {
  if (!is_number(all) || (all.size() != 6 && all.size() != 8)) return {};
  const bool is_iso = all.size() == 8 && date_part(all.substr(4, 2), 2, 2) <= 12;
  const std::size_t first = is_iso ? 4 : 2;
  return {all.substr(0, first), all.substr(first, 2), all.substr(first + 2)};
}

/// The oldest first; none unless the words are laid out as a date. The dates may not exist.
std::vector<Date> readings_of(std::vector<std::string> words) {
  if (words.size() == 1) words = split_digits(words[0]);
  if (words.size() != 3) return {};
  if (words[0].size() == 4) std::swap(words[0], words[2]);
  if (words[0] == "1ER") words[0] = "1";
  const int day = date_part(words[0], 1, 2), month = month_in(words[1]);
  if (!is_number(words[0]) || !is_number(words[2]) || month < 0) return {};
  const int year = date_part(words[2], 2, 2);
  if (year < 0) return {{date_part(words[2], 4, 4), month, day}};
  return {{1900 + year, month, day}, {2000 + year, month, day}};
}

/// Programs send timestamps: 1959-04-03T00:00:00Z, 195904030000.
std::vector<std::string> without_time(std::vector<std::string> words) {
  if (!words.empty() && leading_digits(words[0]) >= 8) return {words[0].substr(0, 8)};
  if (words.size() < 3 || !is_number(words[1]) || leading_digits(words[2]) == 0) return words;
  return {words[0], words[1], words[2].substr(0, leading_digits(words[2]))};
}

/// Supplies missing separators where only one reading exists: 15459, 0304/1959, 3/41959. It leaves
/// 30459 (3 or 30 April) and 2010-04 as they are.
std::vector<std::string> separated(std::vector<std::string> words) {
  if (!std::ranges::all_of(words, is_number)) return words;
  if (words.size() == 1 && (words[0].size() == 5 || words[0].size() == 7)) {
    words = {words[0].substr(0, 3), words[0].substr(3)};
  }
  if (words.size() != 2) return words;
  const std::string &head = words[0], &tail = words[1];
  if (head.size() <= 2) {
    if (tail.size() < 3) return words;
    const std::size_t month_digits = tail.size() - (tail.size() > 4 ? 4 : 2);
    return {head, tail.substr(0, month_digits), tail.substr(month_digits)};
  }
  const bool is_ambiguous = head.size() == 3 ? head[0] != '0' && head.substr(1) <= "12"
                                             : head.starts_with("19") || head.starts_with("20");
  return is_ambiguous ? words : std::vector{head.substr(0, 2), head.substr(2), tail};
}

}  // namespace

std::vector<std::string> birth_dates_in(std::string_view typed) {
  std::vector<std::string> days;
  for (const Date& date : readings_of(date_words(typed))) {
    const bool is_plausible = date.year >= birth_year_min && date.year <= birth_year_max;
    if (is_plausible && date.exists()) days.push_back(date.text());
  }
  return days;
}

Result<BirthDate> read_birth_date(std::string_view typed, UtcTime now, Language language) {
  const std::string text(support::trim(typed));
  const auto refuse = [&](const char* english, const char* french) {
    return bad_value(fmt::format("{}: {}", text, language == Language::french ? french : english));
  };
  const bool has_words = text.find_first_not_of("0123456789 /.-") != std::string::npos;
  const std::vector<std::string> words = without_time(date_words(text));
  const int bare_year = date_part(text, 4, 4);
  const std::vector<Date> dates = bare_year < 0 ? readings_of(has_words ? words : separated(words))
                                                : std::vector{Date{bare_year, 1, 1}};
  const bool has_unknown_digit = text.find('?') < text.find_last_of("0123456789");  // 1?/04/1959
  if (text.empty() || has_unknown_digit || (dates.empty() && has_words)) return BirthDate{text};

  const auto latest = calendar::civil_time(now + 14_h);  // today, in the time zone furthest ahead
  const Date today{latest.year, latest.month, latest.day};
  Date date;
  if (!dates.empty()) date = dates.back() > today ? dates.front() : dates.back();
  if (!date.exists()) return refuse("no such date", "cette date n'existe pas");
  if (date > today) return refuse("is in the future", "date dans le futur");
  if (date.year < today.year - age_years_max) {
    return refuse("is more than 130 years ago", "date vieille de plus de 130 ans");
  }
  const bool awaits_birthday = Date{today.year, date.month, date.day} > today;
  return BirthDate{bare_year < 0 ? date.text() : text,
                   today.year - date.year - (awaits_birthday ? 1 : 0)};
}

}  // namespace vigie::presentation
