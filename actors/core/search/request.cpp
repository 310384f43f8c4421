#include "actors/core/search/request.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "actors/core/search/words.hpp"
#include "messages/replies/untrusted_json.hpp"

namespace vigie::search {
namespace {

using Json = nlohmann::ordered_json;

constexpr std::int64_t utc_ms_max = 253'402'300'800'000;  // the year 10000

struct TextMember {
  std::string_view key;
  std::string SearchRequest::* value;
};
constexpr TextMember text_members[] = {{"exam", &SearchRequest::exam},
                                       {"why", &SearchRequest::why},
                                       {"text", &SearchRequest::text},
                                       {"name", &SearchRequest::name},
                                       {"patient_number", &SearchRequest::patient_number},
                                       {"birth_date", &SearchRequest::birth_date},
                                       {"accession", &SearchRequest::accession},
                                       {"order", &SearchRequest::order},
                                       {"hospital", &SearchRequest::hospital},
                                       {"reader", &SearchRequest::reader},
                                       {"modality", &SearchRequest::modality},
                                       {"urgency", &SearchRequest::urgency},
                                       {"state", &SearchRequest::state},
                                       {"status", &SearchRequest::status},
                                       {"priors_of", &SearchRequest::priors_of}};

std::optional<std::int64_t> integer_in(const Json& value, std::int64_t min, std::int64_t max) {
  if (!value.is_number_integer()) return std::nullopt;
  const auto number = value.get<std::int64_t>();
  return number >= min && number <= max ? std::optional(number) : std::nullopt;
}

Result<void> take_count(std::size_t& count, const std::string& key, const Json& value,
                        std::int64_t min, std::int64_t max) {
  const auto number = integer_in(value, min, max);
  if (!number) {
    return bad_value(key + ": must be from " + std::to_string(min) + " to " + std::to_string(max));
  }
  count = static_cast<std::size_t>(*number);
  return {};
}

/// `page` is either the position of the last row, as TIME.EXAM, or a number of rows to skip. It
/// never holds a sort key, which could be a patient's name.
Result<void> take_page(SearchRequest& request, std::string_view page) {
  if (page.empty()) return {};
  const std::size_t dot = page.find('.');
  Position last;
  if (dot == std::string_view::npos) {
    if (read_number(page, request.offset) && request.offset <= offset_max) return {};
  } else if (read_number(page.substr(0, dot), last.received_at.value) &&
             read_number(page.substr(dot + 1), last.exam.value)) {
    request.after = last;
    return {};
  }
  return bad_value("page: must be the value of `next` in the previous reply");
}

Result<void> take_text_member(SearchRequest& request, const std::string& key, const Json& value) {
  const auto* member = std::ranges::find(text_members, key, &TextMember::key);
  if (member == std::end(text_members) && key != "sort" && key != "page") {
    return bad_value(
        "unknown criterion; use text, name, patient_number, birth_date, accession, order, "
        "hospital, reader, modality, urgency, state, status, mine, priors_of, from, until, sort, "
        "count, page, offset or size");
  }
  const auto* text = value.get_ptr<const std::string*>();
  if (!text || text->size() > term_bytes_max) {
    return bad_value(key + ": must be a text of at most " + std::to_string(term_bytes_max) +
                     " bytes");
  }
  if (key == "page") return take_page(request, *text);
  if (key != "sort") {
    request.*member->value = *text;
  } else if (!text->empty()) {
    const auto sort = sort_named(*text);
    if (!sort) return sort.error();
    request.sort = *sort;
  }
  return {};
}

Result<void> take_member(SearchRequest& request, const std::string& key, const Json& value) {
  if (key == "from" || key == "until") {
    const auto ms = integer_in(value, -utc_ms_max, utc_ms_max);
    if (!ms) return bad_value(key + ": must be UTC in milliseconds since 1970");
    (key == "from" ? request.from : request.until) = UtcTime{*ms};
    return {};
  }
  if (key == "mine" || key == "count") {
    if (!value.is_boolean()) return bad_value(key + ": must be true or false");
    (key == "mine" ? request.mine : request.count) = value.get<bool>();
    return {};
  }
  if (key == "size") return take_count(request.size, key, value, 1, page_size_max);
  if (key == "offset") return take_count(request.offset, key, value, 0, offset_max);
  return take_text_member(request, key, value);
}

Result<void> check_combination(const SearchRequest& request, const Json& object) {
  if (request.is_lookup() && object.size() > 1) {
    return bad_value("exam and why cannot be combined with other criteria");
  }
  if (request.from && request.until && *request.until <= *request.from) {
    return error_of(Errc::bad_value, Why::period_reversed);
  }
  const bool has_page = !object.value("page", "").empty();
  if (has_page && object.contains("offset")) return bad_value("give page or offset, not both");
  if (has_page && request.after.has_value() != (request.sort == Sort{})) {
    return bad_value("page: it is of a search with another sort order");
  }
  if (request.after && request.count) return bad_value("count: ask for it with the first page");
  return {};
}

}  // namespace

bool SearchRequest::names_patient() const {
  return !name.empty() || !patient_number.empty() || !birth_date.empty() || !priors_of.empty() ||
         sort.is_patient_data();
}

std::string SearchRequest::criteria() const {
  std::string names;
  const auto add = [&](std::string_view key, bool is_set) {
    if (is_set) names += (names.empty() ? "" : ",") + std::string(key);
  };
  for (const TextMember& member : text_members) add(member.key, !(this->*member.value).empty());
  add("mine", mine);
  add("from", from.has_value());
  add("until", until.has_value());
  add("page", after || offset > 0);
  return names;
}

std::string SearchRequest::patient_values() const {
  return text + ' ' + name + ' ' + patient_number + ' ' + birth_date;
}

std::string SearchRequest::next_page(const Position& last) const {
  if (sort == Sort{}) {
    return std::to_string(last.received_at.value) + '.' + std::to_string(last.exam.value);
  }
  return offset + size <= offset_max ? std::to_string(offset + size) : std::string();
}

Result<SearchRequest> parse_request(std::string_view json) {
  const Json object = replies::parse_untrusted(json);
  if (!object.is_object()) return bad_value("the criteria must be a JSON object");
  SearchRequest request;
  for (const auto& [key, value] : object.items()) {
    if (auto taken = take_member(request, key, value); !taken) return taken.error();
  }
  if (auto fine = check_combination(request, object); !fine) return fine.error();
  return request;
}

}  // namespace vigie::search
