// A phoned exam whose written order arrives under its own number. That order would otherwise be
// done or read a second time, while the first report is in no patient's record.
#include <cstdint>
#include <string>
#include <vector>

#include "actors/core/room/filing.hpp"
#include "actors/core/room/memos.hpp"
#include "actors/core/room/order_changes.hpp"
#include "messages/types/exam_number.hpp"

namespace vigie::room {
namespace {

/// After an exam without a patient has closed, any similar order is suspected for this long.
constexpr Millis unidentified_wait = 24_h;

MemoKey phoned_key(const Exam& exam) {
  return {exam.request.establishment, MemoKind::phoned_exam, {0, exam.id.value}};
}

bool has_order_number(const Exam& exam) { return exam.request.key.authority != "phone"; }

// The memo's text has one line for each of these. A value of 0 is unknown.
std::string trait(const char* name, auto value) {
  return std::string(name) + '=' + std::to_string(static_cast<std::uint32_t>(value)) + '\n';
}

bool is_recent_call(const State& state, const Memo& phoned, FedTime now) {
  return state.exams().find(phoned.exam) || phoned.at + unidentified_wait > now;
}

enum class Likeness { none, similar, same };

Likeness likeness_of(const Context& ctx, const Memo& phoned, const Request& order) {
  const auto is = [&](const char* name, auto value) {
    return phoned.text.find(trait(name, value)) != std::string::npos;
  };
  const auto may_be = [&]<class T>(const char* name, T value) {
    return value == T{} || is(name, 0) || is(name, value);
  };
  if (is("order", order_number_hash(order.key.number))) return Likeness::same;
  if (!may_be("modality", order.modality)) return Likeness::none;
  const bool is_recent = is_recent_call(ctx.state, phoned, ctx.at);
  const bool fits_region = may_be("region", order.region);
  if (order.patient_key && is("patient", order.patient_key.low)) {
    return is_recent || fits_region ? Likeness::same : Likeness::none;
  }
  const bool is_similar =
      is_recent && is("order", 0) && is("patient", 0) && fits_region && may_be("side", order.side);
  return is_similar ? Likeness::similar : Likeness::none;
}

/// The patient's phoned exams that are not reported yet, and so have no memo.
std::vector<ExamId> open_phoned_like(const Context& ctx, const Request& order) {
  if (!levels::awaits_written_order(ctx.level()) || !order.patient_key) return {};
  const auto differ = []<class T>(T a, T b) { return a != T{} && b != T{} && a != b; };
  std::vector<ExamId> found = ctx.state.exams_of(order.patient_key);
  std::erase_if(found, [&](ExamId id) {
    const Exam& call = *ctx.state.exams().find(id);
    return !has(call.flags, ExamFlag::phoned) || !is_open(call) || call.parent ||
           (has_order_number(call) && call.request.key.number != order.key.number) ||
           differ(call.request.modality, order.modality) ||
           differ(call.request.region, order.region);
  });
  return found;
}

/// The open ones, then the reported ones from the newest.
std::vector<ExamId> phoned_like(const Context& ctx, const Exam& exam, Likeness wanted) {
  constexpr std::size_t named_max = 4;
  std::vector<ExamId> found = open_phoned_like(ctx, exam.request);
  const auto memos = ctx.state.memos_of(exam.request.establishment, MemoKind::phoned_exam);
  for (auto at = memos.rbegin(); at != memos.rend() && found.size() < named_max; ++at) {
    if (likeness_of(ctx, **at, exam.request) >= wanted) found.push_back((*at)->exam);
  }
  return found;
}

void close_answered_suspicions(Context& ctx, EstablishmentId hospital) {
  std::vector<ExamId> with_task;
  ctx.state.briefs().each([&](const ExamBrief& brief) {
    if (brief.has_task && brief.hospital == hospital) with_task.push_back(brief.id);
  });
  for (const ExamId id : with_task) {
    const Exam* exam = ctx.state.exams().find(id);
    if (!exam || !has_task(*exam, TaskKind::phoned_before)) continue;
    if (phoned_like(ctx, *exam, Likeness::similar).empty()) {
      close_task(ctx, ctx.state.edit_exam(id), TaskKind::phoned_before);
    }
  }
}

bool awaits_order(const Exam& exam) {
  return has(exam.flags, ExamFlag::phoned) && is_final(exam.state) && !exam.deliveries.empty();
}

}  // namespace

bool lacks_filing_numbers(const Exam& exam) {
  return awaits_order(exam) && (!has_order_number(exam) || !exam.request.patient_key);
}

void await_written_order(Context& ctx, const Exam& exam) {
  if (!levels::awaits_written_order(ctx.level()) || !awaits_order(exam)) return;
  const Request& r = exam.request;
  const bool has_number = has_order_number(exam) || r.patient_key;
  put_memo(ctx,
           {.key = phoned_key(exam),
            .payloads = has_number ? std::vector<std::string>{} : std::vector{r.sealed},
            .text = trait("order", has_order_number(exam) ? order_number_hash(r.key.number) : 0) +
                    trait("patient", r.patient_key.low) + trait("modality", r.modality) +
                    trait("region", r.region) + trait("side", r.side),
            .exam = exam.id});
}

std::vector<Memo> unidentified_calls(const State& state, EstablishmentId hospital) {
  std::vector<Memo> found;
  for (const Memo* memo : state.memos_of(hospital, MemoKind::phoned_exam)) {
    if (!memo->payloads.empty() && is_recent_call(state, *memo, state.scalars().at))
      found.push_back(*memo);
  }
  return found;
}

bool check_phoned_before(Context& ctx, Exam& exam, const Assessment& stated) {
  if (has(exam.flags, ExamFlag::phoned) || exam.parent || is_ended_unread(exam.state)) return false;
  const std::vector<ExamId> similar = phoned_like(ctx, exam, Likeness::similar);
  if (similar.empty()) return false;
  const std::vector<ExamId> same = phoned_like(ctx, exam, Likeness::same);
  if (same.empty() && stated == unlike_phoned_exams) return false;
  for (const ExamId id : same.empty() ? similar : same) {
    note(ctx, exam, EventKind::task_opened, exam_number(ctx.directory(), id));
  }
  open_task(ctx, exam, TaskKind::phoned_before, ctx.rules().task);
  return !same.empty();
}

void stop_phoned_exams(Context& ctx, const Exam& order) {
  if (!has_task(order, TaskKind::phoned_before)) return;
  for (const ExamId id : phoned_like(ctx, order, Likeness::same)) {
    if (ctx.state.exams().find(id))
      stop_exam(ctx, ctx.state.edit_exam(id), Concerns::of(Concern::cancellation));
  }
}

void written_order_arrived(Context& ctx, Exam& exam) {
  const bool was_awaited = has(exam.flags, ExamFlag::phoned) && has_order_number(exam);
  if (!was_awaited || !levels::awaits_written_order(ctx.level())) return;
  set_flag(exam, ExamFlag::phoned, false);
  close_task(ctx, exam, TaskKind::order_awaited);
  if (ctx.state.memos().find(phoned_key(exam))) ctx.state.erase_memo(phoned_key(exam));
  close_answered_suspicions(ctx, exam.request.establishment);
}

void release_order(Context& ctx, OrderRecord order, bool is_announced) {
  ctx.state.erase_order(order.exam);
  if (!order.closed_at) return;
  const bool may_be_corrected =
      is_announced && !order.unread && levels::assesses_changes(ctx.level());
  const auto phoned = ctx.state.memos_of(MemoKind::phoned_exam);
  if (!may_be_corrected && std::ranges::count(phoned, order.exam, &Memo::exam) == 0) return;
  order.key = hash_canonical(order.key, order.exam);
  ctx.state.insert_order(order);
}

}  // namespace vigie::room
