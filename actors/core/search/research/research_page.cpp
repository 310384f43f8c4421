#include "actors/core/search/research/research_page.hpp"

#include <algorithm>
#include <utility>

#include "actors/core/room/blank.hpp"
#include "actors/core/room/canonical.hpp"
#include "actors/core/room/patient_keys.hpp"
#include "actors/core/search/entry.hpp"
#include "actors/core/search/research/objection.hpp"
#include "messages/hl7/payload/sealed.hpp"
#include "messages/replies/statistics.hpp"

namespace vigie::search {
namespace {

/// These bound the time for which a page holds the room's thread and the query thread.
constexpr std::size_t research_room_exams_max = 64, research_bytes_max = 4 * 1024 * 1024;

}  // namespace

ResearchPage::ResearchPage(const room::State& state, const Directory& directory,
                           ResearchRequest request)
    : request_(std::move(request)), codes_(directory), utc_offset_(state.scalars().utc_offset) {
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
