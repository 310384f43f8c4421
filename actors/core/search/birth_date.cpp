#include "actors/core/search/birth_date.hpp"

#include "actors/core/search/words.hpp"
#include "messages/calendar/civil.hpp"

namespace vigie::search {
namespace {

constexpr int birth_year_min = 1870, birth_year_max = 2199;

/// -1: `word` is not a number of `digits_min` to `digits_max` digits.
int date_part(std::string_view word, std::size_t digits_min, std::size_t digits_max) {
  int number = -1;
  const bool fits = word.size() >= digits_min && word.size() <= digits_max;
  return fits && read_number(word, number) ? number : -1;
}

/// A number, or a French or English name, whole or abbreviated without ambiguity.
int month_in(std::string_view word) {
  static constexpr std::string_view names[] = {
      "janvier", "fevrier",  "mars",      "avril",   "mai",      "juin",
      "juillet", "aout",     "septembre", "octobre", "novembre", "decembre",
      "january", "february", "march",     "april",   "may",      "june",
      "july",    "august",   "september", "october", "november", "december"};
  if (word.size() < 3) return date_part(word, 1, 2);
  int found = -1;
  for (int i = 0; i < std::ssize(names); ++i) {
    if (!names[i].starts_with(word)) continue;
    if (found != -1 && found != i % 12 + 1) return -1;
    found = i % 12 + 1;
  }
  return found;
}

void add_days(std::vector<std::string>& days, std::string_view day_word,
              std::string_view month_word, std::string_view year_word) {
  const int day = day_word == "1er" ? 1 : date_part(day_word, 1, 2), month = month_in(month_word);
  const auto add = [&](int year) {
    const bool is_plausible = year >= birth_year_min && year <= birth_year_max;
    if (!is_plausible || day < 1 || month < 1 || !calendar::day_number(year, month, day)) return;
    days.push_back(calendar::digits(year * 10'000 + month * 100 + day, 8));
  };
  if (const int year = date_part(year_word, 2, 2); year >= 0) {
    add(1900 + year);
    add(2000 + year);
  } else {
    add(date_part(year_word, 4, 4));
  }
}

}  // namespace

std::vector<std::string> birth_dates_in(std::string_view typed) {
  const std::vector<std::string> words = words_of(typed);
  std::vector<std::string> days;
  if (words.size() == 3 && words[0].size() == 4) {
    add_days(days, words[2], words[1], words[0]);
  } else if (words.size() == 3) {
    add_days(days, words[0], words[1], words[2]);
  } else if (words.size() == 1 && (words[0].size() == 8 || words[0].size() == 6)) {
    const std::string_view all = words[0];
    add_days(days, all.substr(0, 2), all.substr(2, 2), all.substr(4));
    if (all.size() == 8) add_days(days, all.substr(6), all.substr(4, 2), all.substr(0, 4));
  }
  return days;
}

}  // namespace vigie::search
