// The JSON form of pages.hpp. The exceptions of the JSON library stop here.
#include <limits>
#include <nlohmann/json.hpp>

#include "nodes/audit/pages.hpp"

namespace vigie::audit {
namespace {

using Json = nlohmann::ordered_json;

constexpr std::uint64_t time_max = 253'402'300'799'999;  // the end of the year 9999

std::string dumped(const Json& json) {
  return json.dump(-1, ' ', false, Json::error_handler_t::replace);
}

Json json_of(const std::vector<Checkpoint>& checkpoints) {
  Json rows = Json::array();
  for (const Checkpoint& c : checkpoints) {
    rows.push_back(Json::array({c.site.value, c.trail, c.sequence, c.hash, c.time}));
  }
  return rows;
}

std::vector<Checkpoint> checkpoints_in(const Json& rows) {
  std::vector<Checkpoint> checkpoints;
  for (const Json& row : rows) {
    checkpoints.push_back({SiteId{row.at(0).get<SiteId::rep>()}, row.at(1).get<std::uint64_t>(),
                           row.at(2).get<std::uint64_t>(), row.at(3).get<std::string>(),
                           row.at(4).get<std::string>()});
  }
  return checkpoints;
}

template <class Number>
bool read_number(const Json& json, Number& out,
                 std::uint64_t max = std::numeric_limits<Number>::max()) {
  if (!json.is_number_unsigned() || json.get<std::uint64_t>() > max) return false;
  out = json.get<Number>();
  return true;
}

bool read_member(const std::string& name, const Json& json, PageRequest& request) {
  if (name == "person") return read_number(json, request.person.value);
  if (name == "from") return read_number(json, request.from.value, time_max);
  if (name == "until") return read_number(json, request.until.value, time_max);
  if (name == "file") return read_number(json, request.cursor.file);
  if (name == "offset") return read_number(json, request.cursor.offset);
  if (name == "verify" && json.is_boolean()) {
    request.verifies = json.get<bool>();
    return true;
  }
  if (name == "order" && json.is_string()) {
    request.order = json.get<std::string>();
    return true;
  }
  if (name != "exams" || !json.is_array() || json.size() > PageRequest::exams_max) return false;
  for (const Json& exam : json) {
    if (!read_number(exam, request.exams.emplace_back().value)) return false;
  }
  return true;
}

}  // namespace

std::string to_json(const PageRequest& request) {
  Json exams = Json::array();
  for (const ExamId exam : request.exams) exams.push_back(exam.value);
  return dumped({{"verify", request.verifies},
                 {"exams", exams},
                 {"order", request.order},
                 {"person", request.person.value},
                 {"from", request.from.value},
                 {"until", request.until.value},
                 {"file", request.cursor.file},
                 {"offset", request.cursor.offset}});
}

Result<PageRequest> parse_request(std::string_view text) {
  const Json json = Json::parse(text, nullptr, false);
  if (!json.is_object()) return bad_value("the argument of an audit query is a JSON object");
  PageRequest request;
  for (const auto& [name, value] : json.items()) {
    if (!read_member(name, value, request)) {
      return bad_value("an audit query does not take this value of \"" + name + '"');
    }
  }
  return request;
}

std::string to_json(const Page& page) {
  return dumped({{"file", page.next.file},
                 {"offset", page.next.offset},
                 {"is_last", page.is_last},
                 {"lines", page.lines},
                 {"damaged", page.damaged},
                 {"problems", page.problems},
                 {"trail", page.trail},
                 {"first", page.first},
                 {"last", page.last},
                 {"first_time", page.first_time},
                 {"expired_through", page.expired_through},
                 {"own", json_of(page.own)},
                 {"witnessed", json_of(page.witnessed)}});
}

Result<Page> parse_page(std::string_view text) {
  try {
    const Json json = Json::parse(text);
    Page page;
    json.at("file").get_to(page.next.file);
    json.at("offset").get_to(page.next.offset);
    json.at("is_last").get_to(page.is_last);
    json.at("lines").get_to(page.lines);
    json.at("damaged").get_to(page.damaged);
    json.at("problems").get_to(page.problems);
    json.at("trail").get_to(page.trail);
    json.at("first").get_to(page.first);
    json.at("last").get_to(page.last);
    json.at("first_time").get_to(page.first_time);
    json.at("expired_through").get_to(page.expired_through);
    page.own = checkpoints_in(json.at("own"));
    page.witnessed = checkpoints_in(json.at("witnessed"));
    return page;
  } catch (const Json::exception& error) {
    return Error{Errc::malformed, std::string("not a page of an audit trail: ") + error.what()};
  }
}

}  // namespace vigie::audit
