#include "actors/core/search/research/research_request.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "messages/calendar/civil.hpp"

namespace vigie::search {
namespace research_argument {
namespace {

using Json = nlohmann::ordered_json;

/// Empty if it is no text.
std::string text_in(const Json& value) {
  return value.is_string() ? value.get<std::string>() : std::string();
}

Result<void> set_day(ResearchRequest& request, const std::string& key, const Json& value) {
  const auto day = calendar::parse_iso_day(text_in(value));
  if (!day) return bad_value(key + ": must be a day, such as 2027-01-31");
  const UtcTime midnight = UtcTime{} + 24_h * *day;
  (key == "from" ? request.from : request.until) = key == "from" ? midnight : midnight + 24_h;
  return {};
}

Result<void> set_hospitals(ResearchRequest& request, const Json& names,
                           const Directory& directory) {
  if (!names.is_array()) return bad_value("hospitals: must be a list of names");
  for (const Json& name : names) {
    const Establishment* hospital = directory.establishment_named(text_in(name));
    if (!hospital) return bad_value("the directory has no hospital named " + text_in(name));
    request.hospitals.push_back(hospital->id);
  }
  return {};
}

Result<void> set_page(ResearchRequest& request, const Json& page) {
  if (!page.is_array() || page.size() != 2 || !page[0].is_number_unsigned() ||
      !page[1].is_number_unsigned()) {
    return bad_value("page: must be the `next` of the previous reply");
  }
  request.page = {{page[0].get<std::uint64_t>()}, {page[1].get<std::uint64_t>()}};
  return {};
}

Result<void> set_member(ResearchRequest& request, const std::string& key, const Json& value,
                        const Directory& directory) {
  if (key == "study" || key == "secret") return {};
  if (key == "from" || key == "until") return set_day(request, key, value);
  if (key == "hospitals") return set_hospitals(request, value, directory);
  if (key == "page") return set_page(request, value);
  return bad_value("unknown member; use study, secret, from, until, hospitals or page");
}

}  // namespace
}  // namespace research_argument

bool ResearchRequest::selects(EstablishmentId hospital, UtcTime received_at) const {
  return (!from || *from <= received_at) && (!until || received_at < *until) &&
         (hospitals.empty() || std::ranges::count(hospitals, hospital) > 0);
}

Result<ResearchRequest> parse_research_request(std::string_view json, const Directory& directory) {
  using research_argument::text_in;
  auto object = nlohmann::ordered_json::parse(json, nullptr, false);
  if (!object.is_object()) return bad_value("the request must be a JSON object");
  const std::string study = text_in(object["study"]), secret = text_in(object["secret"]);
  const auto key = StudyKey::of(study, secret);
  if (!key) return key.error();
  ResearchRequest request{*key};
  for (auto member = object.begin(); member != object.end(); ++member) {
    const auto set =
        research_argument::set_member(request, member.key(), member.value(), directory);
    if (!set) return set.error();
  }
  if (request.from && request.until && *request.until <= *request.from) {
    return bad_value("until: is before from");
  }
  return request;
}

}  // namespace vigie::search
