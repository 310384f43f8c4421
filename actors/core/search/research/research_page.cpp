#include "actors/core/search/research/research_page.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "actors/core/room/state/blank.hpp"
#include "actors/core/room/state/canonical.hpp"
#include "actors/core/room/state/patient_keys.hpp"
#include "actors/core/search/entry.hpp"
#include "actors/core/search/research/objection.hpp"
#include "messages/calendar/civil.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/replies/statistics.hpp"
#include "messages/replies/untrusted_json.hpp"

namespace vigie::search {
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

/// These bound the time for which a page holds the room's thread and the query thread.
constexpr std::size_t research_room_exams_max = 64, research_bytes_max = 4 * 1024 * 1024;

}  // namespace

bool ResearchRequest::selects(EstablishmentId hospital, UtcTime received_at) const {
  return (!from || *from <= received_at) && (!until || received_at < *until) &&
         (hospitals.empty() || std::ranges::contains(hospitals, hospital));
}

Result<ResearchRequest> parse_research_request(std::string_view json, const Directory& directory) {
  auto object = replies::parse_untrusted(json);
  if (!object.is_object()) return bad_value("the request must be a JSON object");
  const std::string study = text_in(object["study"]), secret = text_in(object["secret"]);
  const auto key = StudyKey::of(study, secret);
  if (!key) return key.error();
  ResearchRequest request{*key};
  for (auto member = object.begin(); member != object.end(); ++member) {
    const auto set = set_member(request, member.key(), member.value(), directory);
    if (!set) return set.error();
  }
  if (request.from && request.until && *request.until <= *request.from) {
    return bad_value("until: is before from");
  }
  return request;
}

ResearchPage::ResearchPage(const room::State& state, const Directory& directory,
                           ResearchRequest request)
    : request_(std::move(request)), codes_(directory), dates_(state.dates()) {
  for (const Establishment& hospital : directory.establishments) {
    entities_[hospital.id] = hospital.legal_entity;
  }
}

/// The hospitals of one legal entity share their patient numbers, so an objection at one of them
/// holds at all.
std::vector<PatientKey> ResearchPage::objection_keys_of(const Exam& exam) const {
  std::vector<std::string> numbers = entry_of(summary_of(exam), {}).patient.numbers;
  numbers.push_back(hl7::unsealed(exam.request.sealed).identity.ins);
  std::erase(numbers, "");
  std::vector<EstablishmentId> hospitals = {exam.request.establishment};
  for (const auto& [hospital, entity] : entities_) {
    if (hospital != hospitals[0] && entity == exam.request.key.legal_entity)
      hospitals.push_back(hospital);
  }
  std::vector<PatientKey> keys;
  for (const EstablishmentId hospital : hospitals) {
    for (const std::string& number : numbers) keys.push_back(objection_key(hospital, number));
  }
  return keys;
}

std::optional<ResearchPage::Candidate> ResearchPage::candidate_of(const Exam& exam,
                                                                  LogIndex archived_at) const {
  const UtcTime received_at = utc(exam.received_at);
  if (!request_.selects(exam.request.establishment, received_at)) return std::nullopt;
  const auto outcome = kpi::outcome_of(exam);
  if (!outcome || outcome->end == kpi::Outcome::End::open) return std::nullopt;
  Candidate candidate{exam.id,     outcome->hospital,       exam.request.key.number,
                      archived_at, objection_keys_of(exam), {}};
  const ResearchSource source{exam, *outcome, received_at, request_.key, codes_};
  for (const ResearchColumn& column : research_columns()) {
    candidate.cells.push_back(column.value(source));
  }
  return candidate;
}

void ResearchPage::add_room_exams(const room::State& state) {
  const auto slots = state.exams().slots();  // unlike find(), it keeps no exam decoded
  auto at = slots.lower_bound(request_.page.exam);
  for (std::size_t count = 0; at != slots.end() && count < research_room_exams_max; ++at, ++count) {
    if (auto candidate = candidate_of((*at).second.record, {})) {
      candidates_.push_back(std::move(*candidate));
    }
  }
  next_ = at == slots.end() ? ResearchCursor{LogIndex{1}, {}} : ResearchCursor{{}, (*at).first};
}

Result<bool> ResearchPage::add_record(LogIndex index, ExamId id, std::string_view bytes,
                                      const std::function<Result<bool>()>& is_latest) {
  if (candidates_.size() == rows_max || bytes_read_ >= research_bytes_max) {
    next_ = ResearchCursor{index, id};
    return false;
  }
  bytes_read_ += bytes.size();
  std::optional<Candidate> candidate;
  if (room::is_blank(bytes)) {
    const auto trace = room::trace_of(bytes);
    if (!trace || !request_.selects(trace->hospital, utc(trace->received_at))) return true;
  } else if (Exam exam; room::from_canonical(bytes, exam)) {
    candidate = candidate_of(exam, index);
    if (!candidate) return true;
  } else {
    return Error{Errc::corrupt, "this centre cannot read an archive record; ask another centre"};
  }
  const auto counts = is_latest();
  if (!counts) return counts;
  if (*counts && candidate) candidates_.push_back(std::move(*candidate));
  if (*counts && !candidate) ++erased_;
  return true;
}

ResearchReply ResearchPage::reply(const room::State& state) const {
  const auto has_objected = [&](const PatientKey& key) {
    return state.has_objected(room::stored_patient_key(state, key));
  };
  ResearchReply reply;
  replies::ResearchRows page;
  page.as_of = state.scalars().index;
  page.erased = erased_;
  for (const Candidate& one : candidates_) {
    // A reopened exam is the room's: its archive record is outdated.
    if (one.archived_at && state.exams().find(one.exam)) continue;
    if (one.archived_at && state.forgotten().covers(one.archived_at, one.exam, one.hospital)) {
      ++page.erased;
    } else if (std::ranges::any_of(one.objection_keys, has_objected)) {
      ++page.objected;
    } else {
      page.rows.push_back(one.cells);
      reply.shown.push_back({one.exam, one.hospital, one.order});
    }
  }
  for (const ResearchColumn& column : research_columns()) page.columns.emplace_back(column.name);
  if (next_) page.next = {next_->index.value, next_->exam.value};
  reply.json = replies::json_text(page);
  return reply;
}

}  // namespace vigie::search
