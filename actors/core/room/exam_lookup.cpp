#include "actors/core/room/exam_lookup.hpp"

#include <algorithm>
#include <set>

#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/state/patient_keys.hpp"
#include "messages/types/node/sealed_marks.hpp"

namespace vigie::room {
namespace {

/// All that the room still knows of an exam that has left it.
Exam closed(const OrderRecord& order, const OrderKey& key) {
  Exam exam;
  exam.id = order.exam;
  exam.state = ExamState::closed;
  exam.request.key = key;
  return exam;
}

/// With the reason that people read, and the patient key that the caller can compute.
Exam reply_copy(const State& state, const Exam& exam) {
  Exam copy = exam;
  copy.reason = reason_of(exam, state.directory());
  copy.request.patient_key = public_patient_key(state, exam.request.patient_key);
  return copy;
}

std::vector<Exam> everybodys(const State& state, const OrderKey& key) {
  std::vector<Exam> found;
  const std::uint32_t hash = order_number_hash(key.number);
  state.briefs().each([&](const ExamBrief& brief) {
    if (brief.order_hash != hash) return;
    const Exam& exam = *state.exams().find(brief.id);
    const OrderKey& other = exam.request.key;
    const bool is_same = other.number == key.number && other.legal_entity == key.legal_entity;
    if (is_same) found.push_back(reply_copy(state, exam));
  });
  return found;
}

/// Searches the exams with former numbers, or with `everybodys` all: that decodes each one.
std::vector<Exam> renumbered(const State& state, const ExamQuery& query) {
  std::vector<Exam> found;
  std::set<ExamId> all;
  if (query.everybodys && levels::compares_identities(state.scalars().level))
    state.briefs().each([&](const ExamBrief& brief) {
      const Establishment* hospital = state.directory().establishment(brief.hospital);
      if (hospital && hospital->legal_entity == query.ref.key.legal_entity) all.insert(brief.id);
    });
  for (const ExamId id : all.empty() ? state.renumbered() : all) {
    const Exam& exam = *state.exams().find(id);
    const bool matches = exam.request.key.legal_entity == query.ref.key.legal_entity &&
                         exam.request.sealed.contains(query.sealed_has);
    if (matches) found.push_back(reply_copy(state, exam));
  }
  return found;
}

std::vector<Exam> born_on(const State& state, const ExamQuery& query) {
  constexpr std::size_t found_max = 256;
  std::vector<Exam> found;
  const std::uint32_t hash = order_number_hash(query.sealed_has);
  state.briefs().each([&](const ExamBrief& brief) {
    if (brief.birth_hash != hash || (brief.has_patient_key && !query.everybodys)) return;
    if (found.size() == found_max) return;
    const Exam& exam = *state.exams().find(brief.id);
    if (exam.request.key.legal_entity == query.ref.key.legal_entity)
      found.push_back(reply_copy(state, exam));
  });
  return found;
}

}  // namespace

std::vector<std::vector<Exam>> look_up(const State& state, const std::vector<ExamQuery>& queries) {
  std::vector<std::vector<Exam>> found;
  for (const ExamQuery& query : queries) {
    std::vector<Exam>& list = found.emplace_back();
    if (query.sealed_has.starts_with(birth_date_mark) &&
        levels::finds_by_birth_date(state.scalars().level)) {
      list = born_on(state, query);
    } else if (!query.sealed_has.empty()) {
      list = renumbered(state, query);
    } else if (query.everybodys) {
      list = everybodys(state, query.ref.key);
    } else if (query.patient) {
      for (ExamId id : state.exams_of(stored_patient_key(state, query.patient))) {
        list.push_back(reply_copy(state, *state.exams().find(id)));
      }
    } else if (const Exam* exam = find_exam(state, query.ref)) {
      list.push_back(reply_copy(state, *exam));
    } else if (const OrderRecord* order = state.order_of(order_hash(query.ref.key))) {
      list.push_back(closed(*order, query.ref.key));
    }
  }
  return found;
}

Bits128 fingerprint(const std::vector<std::vector<Exam>>& found) {
  Bits128 sum;
  for (const std::vector<Exam>& list : found) {
    sum = hash_canonical(sum, static_cast<std::uint64_t>(list.size()));
    for (const Exam& exam : list) {
      sum = hash_canonical(sum, exam.id, exam.state, exam.held_from, exam.flags,
                           exam.first_image_at, exam.request);
    }
  }
  return sum;
}

std::vector<Memo> recall(const State& state, const std::vector<MemoKey>& keys,
                         const State* shared) {
  std::vector<Memo> found;
  for (const MemoKey& key : keys) {
    if (const Memo* own = state.memos().find(key)) {
      found.push_back(*own);
    } else if (const Memo* copy = shared ? shared->memos().find(key) : nullptr) {
      found.emplace_back(*copy).revision = {};
    }
  }
  return found;
}

bool is_current(const State& state, const Batch& batch) {
  const auto has_changed = [&](const SeenMemo& seen) {
    const Memo* memo = state.memos().find(seen.key);
    return seen.revision != (memo ? memo->revision : LogIndex{});
  };
  if (levels::keeps_memos(state.scalars().level) && std::ranges::any_of(batch.memos, has_changed)) {
    return false;
  }
  return fingerprint(look_up(state, batch.lookups)) == batch.found;
}

}  // namespace vigie::room
