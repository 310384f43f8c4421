#include "nodes/office/tables/cells/dates.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <cmath>
#include <span>
#include <vector>

#include "messages/calendar/civil.hpp"
#include "messages/support/timestamps.hpp"
#include "nodes/office/tables/cells/words.hpp"

namespace vigie::tables {
namespace {

constexpr std::array<std::string_view, 12> month_names = {"janvier|janv|jan|january",
                                                          "fevrier|fevr|fev|february|feb",
                                                          "mars|mar|march",
                                                          "avril|avr|april|apr",
                                                          "mai|may",
                                                          "juin|june|jun",
                                                          "juillet|juil|july|jul",
                                                          "aout|august|aug",
                                                          "septembre|sept|sep|september",
                                                          "octobre|oct|october",
                                                          "novembre|nov|november",
                                                          "decembre|dec|december"};
constexpr std::array<std::string_view, 7> weekday_names = {
    "lundi|lun|monday|mon",   "mardi|mar|tuesday|tue",   "mercredi|mer|wednesday|wed",
    "jeudi|jeu|thursday|thu", "vendredi|ven|friday|fri", "samedi|sam|saturday|sat",
    "dimanche|dim|sunday|sun"};

bool is_decimal_digit(char c) { return c >= '0' && c <= '9'; }

/// Runs of digits, folded words, and single other characters; no spaces.
std::vector<std::string> tokens_of(std::string_view text) {
  const auto is_letter = [](char c) {
    return (c & 0x80) || ((c | 0x20) >= 'a' && (c | 0x20) <= 'z');
  };
  std::vector<std::string> tokens;
  for (std::size_t at = 0, end = 1; at < text.size(); at = end++) {
    const bool is_word = is_letter(text[at]), is_number = is_decimal_digit(text[at]);
    while (end < text.size() &&
           ((is_word && is_letter(text[end])) || (is_number && is_decimal_digit(text[end])))) {
      ++end;
    }
    const std::string_view token = text.substr(at, end - at);
    if (token != " ") tokens.push_back(is_word ? folded(token) : std::string(token));
  }
  const auto remark = std::ranges::find(tokens, "ferie");  // "01/01 (férié)"
  if (remark != tokens.end() && tokens.end() - remark <= 2) {
    tokens.erase(remark, tokens.end());
    while (!tokens.empty() && is_listed(tokens.back(), "(|-|,|jour")) tokens.pop_back();
  }
  return tokens;
}

class DateTimeParser {
 public:
  explicit DateTimeParser(std::string_view text) : text_(text), tokens_(tokens_of(text)) {}

  DateTime parse() {
    read_date();
    if (found_.fault) return found_;
    if (found_.day) take("t|a|at|,|-");
    const bool is_whole =
        (at_end() || (read_time() && read_offset())) && at_end() && (found_.day || found_.time);
    if (!is_whole && !found_.fault) {
      fail("\"{}\" is not a date or a time such as 04/01/2027 18:00 or 18h",
           "« {} » n'est pas une date ou une heure comme 04/01/2027 18:00 ou 18h");
    }
    return found_;
  }

  WrittenDay parse_day() {
    for (const auto form : {&DateTimeParser::day_first, &DateTimeParser::year_first,
                            &DateTimeParser::month_name_first}) {
      for (const bool has_weekday : {true, false}) {
        at_ = 0;
        found_ = {};
        unsigned weekdays = has_weekday ? take_weekdays() : 0;
        if (at_end()) return {.weekdays = weekdays};
        const Written date = (this->*form)();
        if (!date.day || *date.day > 31 || (!date.year && date.month > 12)) continue;
        if (!weekdays) weekdays = take_weekdays();
        if (date.month && (take("t|a|at|,|-") || !at_end()) && !(read_time() && read_offset()))
          continue;
        if (at_end())
          return {date.month.value_or(0), *date.day, weekdays, date.year.has_value(), found_.time};
      }
    }
    return {};
  }

 private:
  /// Also by the first letters of their French names.
  unsigned take_weekdays() {
    unsigned days = 0;
    for (std::size_t i = 0; i < weekday_names.size() && !at_end() && !tokens_[at_].empty(); ++i) {
      if (is_listed(tokens_[at_], weekday_names[i]) || weekday_names[i].starts_with(tokens_[at_]))
        days |= 1U << i;
    }
    if (days == 0) return 0;
    ++at_;
    take(".");
    take(",");
    return days;
  }
  bool at_end() const { return at_ == tokens_.size(); }
  bool take(std::string_view any_of) {
    if (at_end() || !is_listed(tokens_[at_], any_of)) return false;
    return ++at_, true;
  }
  std::optional<int> number(std::size_t digits_min, std::size_t digits_max) {
    if (at_end() || !is_decimal_digit(tokens_[at_][0])) return std::nullopt;
    if (tokens_[at_].size() < digits_min || tokens_[at_].size() > digits_max) return std::nullopt;
    return std::stoi(tokens_[at_++]);
  }
  /// From 1.
  std::optional<int> name_among(std::span<const std::string_view> names) {
    for (std::size_t i = 0; i < names.size(); ++i) {
      if (take(names[i])) return take("."), static_cast<int>(i + 1);
    }
    return std::nullopt;
  }
  void fail(std::string_view english, std::string_view french) {
    found_.fault = bilingual(english, french, excerpt(text_));
  }

  struct Written {
    std::optional<int> year, month, day;
  };
  Written year_first() {
    Written date;
    if ((date.year = number(4, 4)) && take("-|/|.") && (date.month = number(1, 2)) && take("-|/|."))
      date.day = number(1, 2);
    return date;
  }
  Written day_first() {
    Written date;
    if (!(date.day = number(1, 2))) return date;
    take("er|st|nd|rd|th");
    const bool is_separated = take("/|-|.");
    date.month = name_among(month_names);
    if (!date.month && is_separated) date.month = number(1, 2);
    const bool is_named = date.month && !is_decimal_digit(tokens_[at_ - 1].front());
    const bool has_year = take("/|-|.");
    if (!date.month || !(has_year || is_named)) return date;
    date.year = number(4, 4);
    if (const auto year =
            !date.year && (has_year || at_ + 1 == tokens_.size()) ? number(2, 2) : std::nullopt) {
      date.year = 2000 + *year;
    }
    return date;
  }
  Written month_name_first() {
    Written date;
    if (!(date.month = name_among(month_names)) || !(date.day = number(1, 2))) return date;
    take("st|nd|rd|th");
    take(",");
    date.year = number(4, 4);
    return date;
  }

  /// Leaves the position at the beginning if there is no date.
  void read_date() {
    for (const auto form : {&DateTimeParser::year_first, &DateTimeParser::day_first,
                            &DateTimeParser::month_name_first}) {
      for (const bool has_weekday : {false, true}) {
        at_ = 0;
        const auto weekday = has_weekday ? name_among(weekday_names) : std::nullopt;
        if (weekday) take(",");
        const Written date = (this->*form)();
        if (date.year && date.month && date.day) return keep_date(date, weekday);
      }
    }
    at_ = 0;
  }

  void keep_date(const Written& date, std::optional<int> weekday) {
    const auto day = calendar::day_number(*date.year, *date.month, *date.day);
    if (!day || *day < 0) {
      return fail("the date \"{}\" does not exist; write day/month/year",
                  "la date « {} » n'existe pas ; écrivez jour/mois/année");
    }
    found_.day = LocalTime{} + 24_h * *day;
    if (weekday && static_cast<std::size_t>(*weekday - 1) != weekday_of(*found_.day)) {
      fail("the weekday in \"{}\" is not that of the date",
           "le jour de la semaine de « {} » n'est pas celui de cette date");
    }
  }

  bool read_time() {
    if (take("minuit|midnight")) return found_.time = 24_h, true;
    if (take("midi|noon")) return found_.time = 12_h, true;
    auto hour = number(1, 2);
    if (!hour) return false;
    std::optional<int> minute = 0;
    int hours_max = 24;
    if (take("h|heure|heures")) {
      minute = number(2, 2).value_or(0);
    } else if (take(":")) {
      hours_max = 48;  // the format [h]:mm shows the next morning as 32:00
      minute = number(2, 2);
      if (take(":") && (number(2, 2) != 0 || (take(".") && number(1, 9) != 0))) return false;
    }
    const bool is_pm = take("pm");
    if (is_pm || take("am")) {
      if (*hour < 1 || *hour > 12) return false;
      hour = *hour % 12 + (is_pm ? 12 : 0);
    }
    if (!minute || *minute > 59 || *hour * 60 + *minute > hours_max * 60) return false;
    found_.time = 1_h * *hour + 1_min * *minute;
    return true;
  }

  /// Only with its minutes, so that "18h-08" and "18h +1" are not taken for offsets.
  bool read_offset() {
    if (take("z|utc|gmt")) found_.ahead = 0_ms;
    const bool is_behind = take("-");
    if (!is_behind && !take("+")) return true;
    auto digits = number(4, 4);
    if (!digits) {
      const auto hours = number(2, 2);
      const auto minutes = hours && take(":") ? number(2, 2) : std::nullopt;
      if (!minutes) return false;
      digits = *hours * 100 + *minutes;
    }
    found_.ahead = (1_h * (*digits / 100) + 1_min * (*digits % 100)) * (is_behind ? -1 : 1);
    return true;
  }

  std::string_view text_;
  std::vector<std::string> tokens_;
  std::size_t at_ = 0;
  DateTime found_;
};

/// A workbook stores a time as a fraction of a day, and a date as a number of days.
DateTime serial_date_time(const sheets::Cell& cell, std::int64_t serial_of_1970) {
  constexpr double serial_max = 2'958'465;  // the last day of 9999
  constexpr std::int64_t day_minutes = 24 * 60;
  const double number = *cell.number;
  DateTime found;
  if (number >= 2 && number <= 24 && number == std::floor(number)) {
    return found.time = 1_h * static_cast<std::int64_t>(number), found;  // 18, typed for 18:00
  }
  const bool is_date = number >= static_cast<double>(serial_of_1970) && number <= serial_max;
  if (!is_date && (number < 0 || number >= 1)) {  // 1 is 1:00 or 24:00; 18.30 is 18:18 or 18:30
    found.fault = bilingual("the number {} is ambiguous; write 04/01/2027, 18:30 or 18h30",
                            "le nombre {} est ambigu ; écrivez 04/01/2027, 18:30 ou 18h30",
                            excerpt(cell.text));
    return found;
  }
  const std::int64_t minutes = std::llround(number * day_minutes);
  if (!is_date) return found.time = 1_min * minutes, found;
  found.day = LocalTime{} + 24_h * (minutes / day_minutes - serial_of_1970);
  if (minutes % day_minutes != 0) found.time = 1_min * (minutes % day_minutes);
  return found;
}

/// The longest time that ends or begins at `edge`, with its other edge.
std::optional<std::pair<Millis, std::size_t>> time_beside(std::string_view text, std::size_t edge,
                                                          bool is_before) {
  const auto is_inner = [&](std::size_t at) {
    return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at]));
  };
  for (std::size_t size = std::min<std::size_t>(12, is_before ? edge : text.size() - edge);
       size > 0; --size) {
    const std::size_t other = is_before ? edge - size : edge + size;
    if (is_inner(other - 1) == is_inner(other) || is_inner(other) != is_before) continue;
    const DateTime found = DateTimeParser(text.substr(std::min(edge, other), size)).parse();
    if (found.time && !found.fault && !found.day && !found.ahead && *found.time <= 24_h) {
      return std::pair(*found.time == 24_h ? 0_h : *found.time, other);
    }
  }
  return std::nullopt;
}

}  // namespace

std::vector<ClockHours> take_hours(std::string& text) {
  std::vector<ClockHours> all;
  for (const std::string_view between : {"->", "-", "–", "—", "→", "à", " a ", " to ", "/"}) {
    for (auto at = text.find(between); at != std::string::npos; at = text.find(between, at + 1)) {
      const auto from = time_beside(text, at, true),
                 until = time_beside(text, at + between.size(), false);
      if (!from || !until) continue;
      // Bare numbers are something else in "Ligne 1 - 18h-8h", "11-17 janvier" and "24h/24".
      const auto is_bare = [&](std::size_t begin, std::size_t end) {
        return text.find_first_not_of("0123456789 ", begin) >= end;
      };
      const bool begins_next = text.find_first_of("-/", until->second) == until->second;
      const bool is_night = between == "-" && from->first >= 17_h && until->first <= 9_h;
      if ((is_bare(at + between.size(), until->second) && !is_night) ||
          (is_bare(from->second, at) && (text[at - 1] == ' ' || begins_next)))
        continue;
      all.push_back({from->first, until->first});
      text.erase(at = from->second, until->second - from->second);
    }
  }
  return all;
}

bool WrittenDay::fits(LocalTime date) const {
  return (!day || day == calendar::civil_time({date.value}).day) &&
         (!weekdays || (weekdays >> weekday_of(date) & 1U));
}

WrittenDay written_day_in(const sheets::Cell& cell) {
  if (const WrittenDay shown = DateTimeParser(cell.text).parse_day(); shown || !cell.number)
    return shown;
  const DateTime serial = serial_date_time(cell, sheets::Sheet{}.serial_of_1970);
  if (!serial.day) return {};
  const calendar::CivilTime civil = calendar::civil_time({serial.day->value});
  return {civil.month, civil.day, 0, true, serial.time};
}

int month_named(std::string_view word) {
  const auto at =
      std::ranges::find_if(month_names, [&](auto names) { return is_listed(word, names); });
  return at == month_names.end() ? 0 : static_cast<int>(at - month_names.begin() + 1);
}

DateTime date_time_in(const sheets::Cell& cell, std::int64_t serial_of_1970) {
  return cell.number ? serial_date_time(cell, serial_of_1970) : DateTimeParser(cell.text).parse();
}

std::optional<std::pair<std::string, std::string>> two_times_in(std::string_view text) {
  for (const std::string_view start : {"de ", "De ", "from ", "From "}) {
    if (text.starts_with(start)) text.remove_prefix(start.size());
  }
  for (const std::string_view between : {"-", "–", "—", "→", "à", " a ", " to ", "/"}) {
    const std::size_t at = text.find(between);
    if (at == std::string_view::npos) continue;
    return std::pair(tidied(text.substr(0, at)), tidied(text.substr(at + between.size())));
  }
  return std::nullopt;
}

std::optional<std::size_t> weekday_named(std::string_view text) {
  const std::string word = folded(text);
  for (std::size_t i = 0; i < weekday_names.size(); ++i) {
    if (is_listed(word, weekday_names[i])) return i;
  }
  return std::nullopt;
}

std::size_t weekday_of(LocalTime time) {
  return static_cast<std::size_t>((time.value / (24_h).value + 10) % 7);  // day 0: a Thursday
}

LocalTime midnight_of(LocalTime time) { return {time.value - time.value % (24_h).value}; }

DayRange month_around(LocalTime time) {
  const auto first_of = [](LocalTime in_month) {
    return midnight_of(in_month) - 24_h * (calendar::civil_time({in_month.value}).day - 1);
  };
  return {first_of(time), first_of(first_of(time) + 24_h * 31) - 24_h};
}

std::string day_text(LocalTime time, Language language) {
  constexpr std::array french = {"lun. ", "mar. ", "mer. ", "jeu. ", "ven. ", "sam. ", "dim. "};
  constexpr std::array english = {"Mon ", "Tue ", "Wed ", "Thu ", "Fri ", "Sat ", "Sun "};
  const calendar::CivilTime civil = calendar::civil_time({time.value});
  if (language == Language::english)
    return english.at(weekday_of(time)) + support::iso_day(time.value / (24_h).value);
  return fmt::format("{}{:02}/{:02}/{:04}", french.at(weekday_of(time)), civil.day, civil.month,
                     civil.year);
}

std::string time_text(LocalTime time) {
  const calendar::CivilTime civil = calendar::civil_time({time.value});
  return fmt::format("{:02}h{:02}", civil.hour, civil.minute);
}

}  // namespace vigie::tables
