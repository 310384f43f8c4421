#include "actors/core/search/request.hpp"

#include <algorithm>
#include <charconv>
#include <nlohmann/json.hpp>
#include <utility>

#include "actors/core/search/words.hpp"
#include "messages/calendar/civil.hpp"

namespace vigie::search {
namespace {

using Json = nlohmann::ordered_json;

/// A shorter word must match whole: as a prefix it would match a large part of all names.
constexpr std::size_t prefix_bytes_min = 3;
constexpr std::size_t name_words_max = 8;
constexpr std::int64_t utc_ms_max = 253'402'300'800'000;  // the year 10000

struct TextMember {
  std::string_view key;
  std::string SearchRequest::*value;
};
constexpr TextMember text_members[] = {{"exam", &SearchRequest::exam},
                                       {"why", &SearchRequest::why},
                                       {"name", &SearchRequest::name},
                                       {"patient_number", &SearchRequest::patient_number},
                                       {"birth_date", &SearchRequest::birth_date},
                                       {"accession", &SearchRequest::accession},
                                       {"order", &SearchRequest::order},
                                       {"hospital", &SearchRequest::hospital},
                                       {"reader", &SearchRequest::reader},
                                       {"priors_of", &SearchRequest::priors_of},
                                       {"page", &SearchRequest::page}};

std::optional<std::int64_t> integer_in(const Json& value, std::int64_t min, std::int64_t max) {
  if (!value.is_number_integer()) return std::nullopt;
  const auto number = value.get<std::int64_t>();
  return number >= min && number <= max ? std::optional(number) : std::nullopt;
}

Result<void> take_member(SearchRequest& request, const std::string& key, const Json& value) {
  if (key == "from" || key == "until") {
    const auto ms = integer_in(value, -utc_ms_max, utc_ms_max);
    if (!ms) return bad_value(key + ": must be UTC in milliseconds since 1970");
    (key == "from" ? request.from : request.until) = UtcTime{*ms};
    return {};
  }
  if (key == "size") {
    const auto size = integer_in(value, 1, page_size_max);
    if (!size) return bad_value("size: must be from 1 to " + std::to_string(page_size_max));
    request.size = static_cast<std::size_t>(*size);
    return {};
  }
  const auto* member = std::ranges::find(text_members, key, &TextMember::key);
  if (member == std::end(text_members)) {
    return bad_value(
        "unknown criterion; use name, patient_number, birth_date, accession, order, hospital, "
        "reader, priors_of, from, until, page or size");
  }
  const auto* text = value.get_ptr<const std::string*>();
  if (!text || text->size() > term_bytes_max) {
    return bad_value(key + ": must be a text of at most " + std::to_string(term_bytes_max) +
                     " bytes");
  }
  request.*member->value = *text;
  return {};
}

template <class Number>
bool read_number(std::string_view text, Number& number) {
  const auto read = std::from_chars(text.data(), text.data() + text.size(), number);
  return read.ec == std::errc{} && read.ptr == text.data() + text.size();
}

/// As YYYYMMDD; empty if `typed` is not a day.
std::string birth_date_in(std::string typed) {
  if (typed.size() == 10 && typed[4] == '-' && typed[7] == '-') {
    typed = typed.substr(0, 4) + typed.substr(5, 2) + typed.substr(8);
  } else if (typed.size() == 10 && typed[2] == '/' && typed[5] == '/') {
    typed = typed.substr(6) + typed.substr(3, 2) + typed.substr(0, 2);
  }
  int date = 0;
  const bool is_day = typed.size() == 8 && read_number(typed, date) && date > 0 &&
                      calendar::day_number(date / 10'000, date / 100 % 100, date % 100);
  return is_day ? typed : std::string{};
}

Result<EstablishmentId> hospital_named(const Directory& directory, const std::string& typed) {
  if (const Establishment* exact = directory.establishment_named(typed)) return exact->id;
  const std::vector<std::string> words = words_of(typed);
  for (const Establishment& one : directory.establishments) {
    const bool is_number = one.finess == typed || std::to_string(one.id.value) == typed;
    if (is_number || words_of(one.name) == words) return one.id;
  }
  return bad_value("hospital: the directory has no hospital with this name or number");
}

/// A person who has left the directory is still found by id.
Result<PersonId> reader_named(const Directory& directory, const std::string& typed) {
  if (PersonId id; read_number(typed, id.value)) return id;
  const std::vector<std::string> wanted = words_of(typed);
  std::vector<PersonId> exact, partial;
  for (const Person& person : directory.people) {
    const std::vector<std::string> own = words_of(person.name);
    const auto has = [&](const std::string& word) { return std::ranges::count(own, word) > 0; };
    if (own == wanted) exact.push_back(person.id);
    if (person.roles.contains(Role::reader) && std::ranges::all_of(wanted, has)) {
      partial.push_back(person.id);
    }
  }
  const std::vector<PersonId>& found = exact.empty() ? partial : exact;
  if (found.size() == 1) return found.front();
  return bad_value(found.empty() ? "reader: the directory has no reader with this name"
                                 : "reader: several readers have this name; give more of it, or "
                                   "the person's id");
}

Result<void> add_patient_clauses(const SearchRequest& request, std::vector<Clause>& clauses) {
  const std::vector<Term> words = name_terms(request.name);
  if (!request.name.empty() && (words.empty() || words.size() > name_words_max)) {
    return bad_value("name: must have 1 to " + std::to_string(name_words_max) + " words");
  }
  for (const Term& word : words) clauses.push_back({{word}, word.size() > prefix_bytes_min});
  if (!request.patient_number.empty()) {
    clauses.push_back({{patient_number_term(request.patient_number)}});
  }
  if (request.birth_date.empty()) return {};
  const std::string date = birth_date_in(request.birth_date);
  if (date.empty()) return bad_value("birth_date: must be a day such as 1959-04-03 or 03/04/1959");
  clauses.push_back({{birth_date_term(date)}});
  return {};
}

Result<void> add_exam_clauses(const SearchRequest& request, const Directory& directory,
                              std::vector<Clause>& clauses) {
  if (!request.accession.empty()) clauses.push_back({{accession_term(request.accession)}});
  if (!request.order.empty()) clauses.push_back({{order_term(request.order)}});
  if (!request.hospital.empty()) {
    const auto hospital = hospital_named(directory, request.hospital);
    if (!hospital) return hospital.error();
    clauses.push_back({{hospital_term(*hospital)}});
  }
  if (request.reader.empty()) return {};
  const auto reader = reader_named(directory, request.reader);
  if (!reader) return reader.error();
  clauses.push_back({{reader_term(*reader)}});
  return {};
}

std::optional<Position> position_in(std::string_view page) {
  const std::size_t dot = page.find('.');
  Position last;
  const bool is_valid = dot != std::string_view::npos &&
                        read_number(page.substr(0, dot), last.received_at.value) &&
                        read_number(page.substr(dot + 1), last.exam.value);
  return is_valid ? std::optional(last) : std::nullopt;
}

}  // namespace

bool SearchRequest::names_patient() const {
  return !name.empty() || !patient_number.empty() || !birth_date.empty() || !priors_of.empty();
}

std::string SearchRequest::criteria() const {
  std::string names;
  const auto add = [&](std::string_view key, bool is_set) {
    if (is_set) names += (names.empty() ? "" : ",") + std::string(key);
  };
  for (const TextMember& member : text_members) add(member.key, !(this->*member.value).empty());
  add("from", from.has_value());
  add("until", until.has_value());
  return names;
}

std::string SearchRequest::patient_values() const {
  return name + ' ' + patient_number + ' ' + birth_date;
}

Result<SearchRequest> parse_request(std::string_view json) {
  const Json object = Json::parse(std::string(json), nullptr, false);
  if (!object.is_object()) return bad_value("the criteria must be a JSON object");
  SearchRequest request;
  for (const auto& [key, value] : object.items()) {
    if (auto taken = take_member(request, key, value); !taken) return taken.error();
  }
  if (request.is_lookup() && object.size() > 1) {
    return bad_value("exam and why cannot be combined with other criteria");
  }
  if (request.from && request.until && *request.until <= *request.from) {
    return bad_value("the period ends before it begins");
  }
  return request;
}

Result<Selection> selection_of(const SearchRequest& request, const room::State& state,
                               const Directory& directory) {
  Selection selection;
  if (auto added = add_patient_clauses(request, selection.clauses); !added) return added.error();
  if (auto added = add_exam_clauses(request, directory, selection.clauses); !added) {
    return added.error();
  }
  if (request.from) selection.from = state.fed(*request.from);
  if (request.until) selection.below = Position{state.fed(*request.until), {}};
  if (request.page.empty()) return selection;
  const auto last = position_in(request.page);
  if (!last) return bad_value("page: must be the value of `next` in the previous reply");
  selection.below = std::min(*last, selection.below.value_or(*last));
  return selection;
}

std::string page_after(const Position& last) {
  return std::to_string(last.received_at.value) + '.' + std::to_string(last.exam.value);
}

}  // namespace vigie::search
