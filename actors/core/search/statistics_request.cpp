#include "actors/core/search/statistics_request.hpp"

#include <nlohmann/json.hpp>
#include <optional>

#include "messages/calendar/civil.hpp"

namespace vigie::search {
namespace {

constexpr std::size_t zone_offsets_max = 16;
/// Every time zone is a multiple of this. Finer offsets would let an agency time single exams.
constexpr Millis zone_step = 15_min;

Result<std::vector<kpi::ZoneOffset>> zone_offsets_in(const nlohmann::ordered_json& list) {
  const Error wrong = bad_value(
      "offsets: must be at most " + std::to_string(zone_offsets_max) +
      " objects {from, minutes} in ascending order, in whole quarters of an hour, within 15 hours "
      "of UTC");
  if (!list.is_array() || list.size() > zone_offsets_max) return wrong;
  std::vector<kpi::ZoneOffset> offsets;
  for (const auto& item : list) {
    const auto from = item.find("from"), minutes = item.find("minutes");
    if (from == item.end() || minutes == item.end()) return wrong;
    if (!from->is_number_integer() || !minutes->is_number_integer()) return wrong;
    const std::int64_t count = minutes->get<std::int64_t>();
    const std::int64_t count_max = kpi::Period::ahead_max.value / (1_min).value;
    if (count < -count_max || count > count_max) return wrong;
    const kpi::ZoneOffset offset{{from->get<std::int64_t>()}, 1_min * count};
    if (offset.from.value % zone_step.value != 0 || offset.ahead.value % zone_step.value != 0 ||
        (!offsets.empty() && offset.from <= offsets.back().from)) {
      return wrong;
    }
    offsets.push_back(offset);
  }
  return offsets;
}

Result<void> set_days(StatisticsRequest& request) {
  const auto first = calendar::parse_iso_day(request.from),
             last = calendar::parse_iso_day(request.to);
  if (!first || *first < 0) return bad_value("from: must be a day since 1970, such as 2026-03-01");
  if (!last) return bad_value("to: must be a day, such as 2026-03-31");
  if (*last < *first) return bad_value("to: is before from");
  request.period.first_day = *first;
  request.period.days = static_cast<std::size_t>(*last - *first + 1);
  if (request.period.days <= kpi::Period::days_max) return {};
  return bad_value("to: a period has at most " + std::to_string(kpi::Period::days_max) + " days");
}

}  // namespace

Result<StatisticsRequest> parse_statistics_request(std::string_view json) {
  const auto object = nlohmann::ordered_json::parse(json, nullptr, false);
  if (!object.is_object()) return bad_value("the request must be a JSON object");
  StatisticsRequest request;
  for (auto member = object.begin(); member != object.end(); ++member) {
    const std::string& key = member.key();
    if (key == "offsets") {
      auto offsets = zone_offsets_in(member.value());
      if (!offsets) return offsets.error();
      request.period.offsets = std::move(*offsets);
      continue;
    }
    if (key == "service") {
      if (!member->is_boolean()) return bad_value("service: must be true or false");
      request.wants_service = member->get<bool>();
      continue;
    }
    std::string* const text = key == "from"       ? &request.from
                              : key == "to"       ? &request.to
                              : key == "hospital" ? &request.hospital
                                                  : nullptr;
    if (!text) return bad_value("unknown member; use from, to, hospital, offsets or service");
    if (!member->is_string()) return bad_value(key + ": must be a text");
    *text = member->get<std::string>();
  }
  if (const auto days = set_days(request); !days) return days.error();
  if (request.wants_service && request.hospital.empty())
    return bad_value("service: needs a hospital");
  return request;
}

Result<StatisticsScope> statistics_scope(const Directory& directory, const Viewer& viewer,
                                         const std::string& hospital) {
  if (!viewer.may_ask(QueryKind::exams)) {
    const Person* person = directory.person(viewer.person);
    if (person && hospital.empty()) return StatisticsScope{{}, person->area, true};
    return Error{Errc::unauthorised, "an agency sees its whole area, not single hospitals"};
  }
  const EstablishmentId own = viewer.only_hospital();
  if (hospital.empty()) return StatisticsScope{own, {}, false};
  const Establishment* named = directory.establishment_named(hospital);
  if (!named) return bad_value("hospital: the directory has no hospital with this name");
  if (own && named->id != own) {
    return Error{Errc::unauthorised, "a hospital sees only its own statistics"};
  }
  return StatisticsScope{named->id, {}, false};
}

}  // namespace vigie::search
