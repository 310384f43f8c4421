// Erasure (level 9). The room decides which archive records are to be erased and drops the parked
// reports that it holds for them. Each node then erases its own files. Order records stay: they
// hold only hashes, and keep a repeated order from creating the exam again.
#include <algorithm>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include "actors/core/room/rules/context.hpp"
#include "actors/core/room/rules/imaging.hpp"
#include "actors/core/room/state/patient_keys.hpp"

namespace vigie::room {
namespace {

template <class Predicate>
void erase_parked_if(Context& ctx, Predicate is_erased) {
  std::vector<ReportId> reports;
  for (const auto& [id, slot] : ctx.state.parked().slots()) {
    if (is_erased(slot.record)) reports.push_back(id);
  }
  for (const ReportId id : reports) ctx.state.erase_parked(id);
}

/// A closed study keeps its key, a hash, so that its images do not come back without a request.
template <class Predicate>
void erase_unmatched_if(Context& ctx, Predicate is_erased) {
  std::vector<Unmatched> records;
  for (const auto& [key, slot] : ctx.state.unmatched().slots()) {
    if (is_erased(slot.record)) records.push_back(slot.record);
  }
  for (Unmatched& record : records) {
    if (record.status != UnmatchedStatus::closed) {
      drop_unmatched(ctx, record.key);
      continue;
    }
    record.study.uid.clear();
    ctx.state.put_unmatched(std::move(record));
  }
}

void erase_memos(Context& ctx, const Forget& command, const std::set<ExamId>& exams) {
  std::vector<MemoKey> keys = command.memos;
  for (const auto& [key, slot] : ctx.state.memos().slots()) {
    const bool is_of_hospital = command.hospital && key.hospital == command.hospital;
    if (is_of_hospital || exams.contains(slot.record.exam)) keys.push_back(key);
  }
  for (const MemoKey& key : keys) ctx.state.erase_memo(key);
}

void store_forgotten(const Context& ctx, Forgotten forgotten) {
  forgotten.changed = ctx.index;
  ctx.state.set_forgotten(std::move(forgotten));
}

/// The retention period. An unsettled late report stays until the duty head has seen it.
Answer forget_through(Context& ctx, const Forget& command) {
  const LogIndex through = command.through;
  if (!through || through >= ctx.index || !command.exams.empty() || command.hospital ||
      !command.unmatched.empty()) {
    return refuse(Errc::bad_value, Why::forget_scope);
  }
  if (command.keep_days == 0 || command.keep_days != ctx.rules().keep_closed) {
    return refuse(Errc::bad_value, Why::retention_changed, {std::to_string(command.keep_days)});
  }
  if (through <= ctx.state.forgotten().through) return {};
  Forgotten forgotten = ctx.state.forgotten();
  forgotten.through = through;
  const auto is_included = [&](const auto& listed) { return listed.through <= through; };
  std::erase_if(forgotten.exams, is_included);
  std::erase_if(forgotten.hospitals, is_included);
  store_forgotten(ctx, std::move(forgotten));
  erase_parked_if(ctx, [&](const ParkedReport& parked) {
    const OrderRecord* order = ctx.state.orders().find(parked.exam);
    return parked.report.settled && parked.report.index <= through &&
           !ctx.state.exams().find(parked.exam) && (!order || order->archived_at <= through);
  });
  erase_unmatched_if(ctx, [&](const Unmatched& record) {
    return record.status == UnmatchedStatus::closed && record.study.changed <= through;
  });
  // A shortened period can leave more than expire_memos() takes before the nodes rewrite their
  // files.
  while (const auto key = ctx.state.memo_index().expired(ctx.at, 24_h * command.keep_days)) {
    ctx.state.erase_memo(*key);
  }
  return {};
}

Answer refuse_erasure(const Context& ctx, Errc code, Why why, ExamId exam) {
  Answer answer = refuse(code, why, {exam_number(ctx.directory(), exam)});
  answer.exam = exam;
  return answer;
}

/// Listing a number that is not issued yet would drop the late reports of a future exam.
bool was_issued(const State& state, ExamId exam) {
  // A local exam that is not imported yet is such a future exam, unless its record was forgotten.
  const bool is_local = is_local_exam(exam);
  if (is_local && state.imports().size() < limits::import_records_count) {
    return state.imports().find(exam) != nullptr;
  }
  const auto& counters = is_local ? state.scalars().local.sequences : state.scalars().doors;
  const auto counter = std::ranges::find(counters, door_of(exam), &DoorCounter::door);
  return counter != counters.end() && exam == make_exam_id(counter->door, sequence_of(exam)) &&
         sequence_of(exam) > 0 && (sequence_of(exam) & ~local_sequence_bit) <= counter->last;
}

std::optional<Answer> why_not_erasable(const Context& ctx, const std::set<ExamId>& exams,
                                       LogIndex as_of) {
  for (const ExamId exam : exams) {
    if (!was_issued(ctx.state, exam)) {
      return refuse_erasure(ctx, Errc::unknown_exam, Why::none, exam);
    }
    if (ctx.state.exams().find(exam)) {
      return refuse_erasure(ctx, Errc::wrong_state, Why::exam_not_closed, exam);
    }
    const OrderRecord* order = ctx.state.orders().find(exam);
    if (as_of && order && order->archived_at > as_of) {
      return refuse_erasure(ctx, Errc::stale, Why::closed_again, exam);
    }
  }
  for (const auto& [id, slot] : ctx.state.parked().slots()) {
    const ParkedReport& parked = slot.record;
    if (parked.report.settled || !exams.contains(parked.exam)) continue;
    return refuse_erasure(ctx, Errc::wrong_state, Why::late_report_open, parked.exam);
  }
  return std::nullopt;
}

std::optional<Answer> why_not_erasable(const Context& ctx, EstablishmentId hospital) {
  if (!hospital) return std::nullopt;
  if (!ctx.directory().establishment(hospital)) return refuse(Errc::unknown_establishment);
  for (const auto& [id, slot] : ctx.state.exams().slots()) {
    if (slot.record.request.establishment != hospital) continue;
    return refuse_erasure(ctx, Errc::wrong_state, Why::exam_not_closed, id);
  }
  return std::nullopt;
}

/// Inserts or replaces `item` in a list that is sorted by `id`.
template <class Item, class Id>
void list_forgotten(std::vector<Item>& sorted, Id Item::* id, const Item& item) {
  const auto at = std::ranges::lower_bound(sorted, item.*id, {}, id);
  if (at != sorted.end() && (*at).*id == item.*id) {
    *at = item;
  } else {
    sorted.insert(at, item);
  }
}

Answer forget_listed(Context& ctx, const Forget& command) {
  const bool lists_memos = levels::keeps_memos(ctx.level()) && !command.memos.empty();
  if (command.through ||
      (command.exams.empty() && !command.hospital && command.unmatched.empty() && !lists_memos)) {
    return refuse(Errc::bad_value, Why::forget_scope);
  }
  if (!is_reason(command.reason)) return refuse_reason();
  const std::set<ExamId> exams(command.exams.begin(), command.exams.end());
  if (auto refusal = why_not_erasable(ctx, exams, command.as_of)) return *refusal;
  if (auto refusal = why_not_erasable(ctx, command.hospital)) return *refusal;
  Forgotten forgotten = ctx.state.forgotten();
  for (const ExamId exam : exams) {
    list_forgotten(forgotten.exams, &ForgottenExam::exam, {exam, ctx.index});
  }
  if (command.hospital) {
    list_forgotten(forgotten.hospitals, &ForgottenHospital::hospital,
                   {command.hospital, ctx.index});
  }
  if (forgotten.exams.size() > limits::forgotten_exams_count ||
      forgotten.hospitals.size() > limits::forgotten_hospitals_count) {
    return refuse(Errc::limit_reached, Why::forgotten_full);
  }
  store_forgotten(ctx, std::move(forgotten));
  erase_parked_if(ctx, [&](const ParkedReport& parked) { return exams.contains(parked.exam); });
  erase_memos(ctx, command, exams);
  const std::set<Bits128> keys(command.unmatched.begin(), command.unmatched.end());
  erase_unmatched_if(ctx, [&](const Unmatched& record) {
    return record.hospital == command.hospital || exams.contains(record.exam) ||
           keys.contains(record.key);
  });
  return {};
}

}  // namespace

Answer on_forget(Context& ctx, const Forget& command) {
  return ctx.role == Role::node ? forget_through(ctx, command) : forget_listed(ctx, command);
}

Answer on_set_objection(Context& ctx, const SetObjection& command) {
  if (!command.patient) return refuse(Errc::bad_value, Why::field_bad, {"patient"});
  if (!is_reason(command.reason)) return refuse_reason();
  const PatientKey stored = stored_patient_key(ctx.state, command.patient);
  Answer answer;
  answer.duplicate = ctx.state.has_objected(stored) == command.objects;
  if (answer.duplicate) return answer;
  if (command.objects && ctx.state.objections().size() >= limits::objections_count) {
    return refuse(Errc::limit_reached, Why::objections_full);
  }
  command.objects ? ctx.state.insert_objection(stored) : ctx.state.erase_objection(stored);
  return answer;
}

void mark_entry_for_erasure(const Context& ctx) { store_forgotten(ctx, ctx.state.forgotten()); }

bool drops_report_of_erased(Context& ctx, ExamId exam) {
  if (!ctx.state.forgotten().listed_through(exam)) return false;
  mark_entry_for_erasure(ctx);
  return true;
}

}  // namespace vigie::room
