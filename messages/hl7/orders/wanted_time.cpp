// When the hospital wants the examination. Nearly every order says "now" there, which is not shown.
#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "messages/calendar/civil.hpp"
#include "messages/hl7/orders/coverage.hpp"
#include "messages/hl7/payload/message_time.hpp"

namespace vigie::hl7 {
namespace {

constexpr std::string_view wanted_code = "wanted";
constexpr std::size_t date_digits = 8;

std::string_view leading_digits(std::string_view time) {
  return time.substr(0, time.find_first_not_of("0123456789"));
}

/// Of a valid timestamp, by the sender's clock: the times of one message are in one zone.
std::int64_t clock_minutes(std::string_view time) {
  const std::string digits = std::string(leading_digits(time)) + "0000";
  const auto two = [&](std::size_t at) { return (digits[at] - '0') * 10 + digits[at + 1] - '0'; };
  const std::int64_t day = calendar::day_number(two(0) * 100 + two(2), two(4), two(6)).value_or(0);
  return (day * 24 + two(8)) * 60 + two(10);
}

bool is_deferred(std::string_view wanted, std::string_view sent) {
  constexpr int soon_minutes_max = 120;
  if (std::min(leading_digits(wanted).size(), leading_digits(sent).size()) == date_digits) {
    return wanted.substr(0, date_digits) > sent.substr(0, date_digits);
  }
  return clock_minutes(wanted) - clock_minutes(sent) > soon_minutes_max;
}

}  // namespace

void add_wanted_time(Coverage& coverage) {
  const Group& group = coverage.group();
  const std::string control = group.text(group.orc, 1);
  if (!is_one_of(control, "NW SN RO XO XX SC") || is_one_of(group.text(group.orc, 5), "IP CM"))
    return;
  const auto at = [&](const Segment* segment, int field, int component = 1) {
    Found found = group.at(segment, field, component);
    found.value = valid_timestamp(found.value);
    return found;
  };
  const Segment* tq1 = group.first("TQ1");
  const Found sent = first_of({at(&group.message->msh(), 7), at(group.orc, 9)});
  const Found start = std::max(
      {at(tq1, 7), at(group.orc, 7, 4), at(group.obr, 27, 4), at(group.obr, 36), at(group.obr, 6)},
      [](const Found& a, const Found& b) { return a.value < b.value; });
  const Found end = first_of({at(tq1, 8), at(group.orc, 7, 5), at(group.obr, 27, 5)});
  const auto wanted = [](const Found& time) {
    return ContextItem{.code = std::string(wanted_code), .time = item_time(time.value)};
  };
  if (start && sent && is_deferred(start.value, sent.value)) {
    coverage.add(wanted(start), start.source);
  } else if (end && !start) {
    coverage.add(remark_item(Remark::deadline, wanted(end)), end.source);
  } else if (start && sent && control.starts_with('X')) {
    coverage.add(wanted_code, {}, start.source);  // brought forward
  }
}

}  // namespace vigie::hl7
