#include "nodes/board/exams/form_check.hpp"

#include <algorithm>
#include <charconv>
#include <optional>
#include <string_view>
#include <vector>

#include "messages/calendar/civil.hpp"

namespace vigie::board {
namespace {

constexpr std::string_view decimal_digits = "0123456789";
constexpr int age_years_max = 130;

std::string in_language(Language language, const char* english, const char* french) {
  return language == Language::french ? french : english;
}

/// Empty: `value` is of the type that `key` takes.
std::string type_fault(std::string_view key, const Json& value, Language language) {
  if (value.is_null()) return {};
  if (key == "patient") {
    return value.is_object() ? "" : in_language(language, "expected an object", "objet attendu");
  }
  if (key == "phoned" || key == "instead_of_ultrasound") {
    return value.is_boolean() ? "" : "true, false";
  }
  return value.is_structured() ? in_language(language, "expected text", "texte attendu") : "";
}

Result<void> check_object(const Json& object, const std::string& prefix, Language language) {
  for (const auto& [key, value] : object.items()) {
    const std::string fault = type_fault(key, value, language);
    if (!fault.empty()) return field_error(prefix + key, fault);
  }
  return {};
}

struct Date {
  int year = 0, month = 0, day = 0;
  auto operator<=>(const Date&) const = default;
  bool exists() const { return calendar::day_number(year, month, day).has_value(); }
};

/// The numbers at the start of `text`, as long as one character separates them.
std::vector<std::string_view> leading_numbers(std::string_view text) {
  std::vector<std::string_view> numbers;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t end = std::min(text.find_first_not_of(decimal_digits, at), text.size());
    if (end == at) break;
    numbers.push_back(text.substr(at, end - at));
    at = end + 1;
  }
  return numbers;
}

/// 0, which no date has, for more than four digits.
int date_part(std::string_view digits) {
  int value = 0;
  if (digits.size() <= 4) std::from_chars(digits.data(), digits.data() + digits.size(), value);
  return value;
}

/// Nothing: the numbers are not laid out as a date. The date may not exist.
std::optional<Date> date_of(const std::vector<std::string_view>& numbers, Date today) {
  if (!numbers.empty() && numbers[0].size() >= 8) {
    const auto part = [&](std::size_t at, std::size_t size) {
      return date_part(numbers[0].substr(at, size));
    };
    const Date iso{part(0, 4), part(4, 2), part(6, 2)}, french{part(4, 4), part(2, 2), part(0, 2)};
    return iso.month > 12 ? french : iso;
  }
  if (numbers.size() < 3) return std::nullopt;
  const int first = date_part(numbers[0]), month = date_part(numbers[1]);
  const int last = date_part(numbers[2]);
  if (numbers[0].size() == 4) return Date{first, month, last};
  if (numbers[2].size() > 2) return Date{last, month, first};
  const Date recent{2000 + last, month, first};
  return recent > today ? Date{1900 + last, month, first} : recent;
}

}  // namespace

Error field_error(const std::string& field, const std::string& cause) {
  return {Errc::bad_value, field + ": " + cause, {Why::none, {field}}};
}

Result<void> check_types(const Json& form, Language language) {
  if (!form.is_object()) return bad_value("the form must be a JSON object");
  if (const auto checked = check_object(form, "", language); !checked) return checked;
  const auto patient = form.find("patient");
  if (patient == form.end() || patient->is_null()) return {};
  return check_object(*patient, "patient.", language);
}

Result<std::string> birth_date_in(const std::string& typed, UtcTime now, Language language) {
  const std::size_t begin = typed.find_first_not_of(' ');
  if (begin == std::string::npos) return std::string();
  const std::string text = typed.substr(begin, typed.find_last_not_of(' ') + 1 - begin);
  const auto refuse = [&](const char* english, const char* french) {
    return field_error("patient.birth_date", text + ": " + in_language(language, english, french));
  };
  const auto latest = calendar::civil_time(now + 14_h);  // today, in the time zone furthest ahead
  const Date today{latest.year, latest.month, latest.day};
  const bool is_year = text.size() == 4 && text.find_first_not_of(decimal_digits) == text.npos;
  const auto date = is_year ? Date{date_part(text), 1, 1} : date_of(leading_numbers(text), today);
  if (!date && text.find_first_not_of("0123456789 /.-") != text.npos) return text;
  if (!date || !date->exists()) return refuse("no such date", "cette date n'existe pas");
  if (*date > today) return refuse("is in the future", "date dans le futur");
  if (date->year < today.year - age_years_max) {
    return refuse("is more than 130 years ago", "date vieille de plus de 130 ans");
  }
  if (is_year) return text;
  return calendar::digits(date->year, 4) + calendar::digits(date->month, 2) +
         calendar::digits(date->day, 2);
}

}  // namespace vigie::board
