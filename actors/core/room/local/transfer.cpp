// The record in which an exam travels between the shared room and a local room: canonical bytes of
// a format number, the revision, the order record and the exams' own canonical bytes.
#include <algorithm>

#include "actors/core/room/rules/filing.hpp"
#include "actors/core/room/rules/local_rules.hpp"
#include "messages/types/node/sealed_marks.hpp"

namespace vigie::room {
namespace {

constexpr std::uint32_t transfer_format = 1;

OrderRecord order_record_of(const State& state, ExamId id) {
  const OrderRecord* order = state.orders().find(id);
  return order ? *order : OrderRecord{};
}

}  // namespace

std::string transfer_bytes(const ExamTransfer& transfer) {
  std::vector<std::string> exams;
  for (const Exam& exam : transfer.exams) exams.push_back(canonical_bytes(exam));
  Writer writer;
  writer(transfer_format, transfer.revision, transfer.order, exams);
  return std::string(writer.bytes());
}

std::optional<ExamTransfer> read_transfer(std::string_view record) {
  ExamTransfer transfer;
  std::uint32_t number = 0;
  std::vector<std::string> exams;
  Reader reader(record);
  reader(number, transfer.revision, transfer.order, exams);
  const bool is_whole = reader.ok() && reader.at_end() && number == transfer_format;
  if (!is_whole || exams.empty() || exams.size() > 1 + limits::children_max) return std::nullopt;
  for (const std::string& bytes : exams) {
    if (!from_canonical(bytes, transfer.exams.emplace_back())) return std::nullopt;
  }
  return transfer;
}

std::vector<const Exam*> family_of(const State& state, const Exam& exam) {
  std::vector<const Exam*> family = {&exam};
  for (const ExamId id : exam.children) {
    if (const Exam* child = state.exams().find(id)) family.push_back(child);
  }
  return family;
}

Bits128 family_hash(const State& state, const Exam& exam) {
  Bits128 hash;
  for (const Exam* one : family_of(state, exam)) hash = hash_canonical(hash, *one);
  return hash;
}

Bits128 order_version(const Request& request) {
  return hash_canonical(request.patient_key, std::string(without_trailer(request.sealed)),
                        request.side, request.procedure, request.modality);
}

DoorCounter& raise_local_sequence(State& state, SiteId site, std::uint64_t sequence) {
  auto& counters = state.edit_scalars().local.sequences;
  auto at = std::ranges::lower_bound(counters, site, {}, &DoorCounter::door);
  if (at == counters.end() || at->door != site) at = counters.insert(at, {site, 0});
  at->last = std::max(at->last, sequence);
  return *at;
}

void detach_from_room(const Context& ctx, Exam& exam) {
  exam.regulator_session = exam.reader_session = {};
  exam.claimed_until = exam.offered_until = exam.reserved_until = {};
  exam.reserved_for = {};
  exam.epoch = ctx.epoch();
  exam.interrupted_epoch = {};
  exam.children.clear();
  exam.has_open_child = false;
  exam.submission = {};
  set_flag(exam, ExamFlag::centre_lost, false);
  std::erase_if(exam.tasks, [](const Task& task) {
    return task.kind == TaskKind::phone_hospital || task.kind == TaskKind::study_identity ||
           task.kind == TaskKind::study_offered;
  });
  for (TimelineItem& item : exam.timeline) item.index = ctx.index;
  for (Report& report : exam.reports) report.index = ctx.index;
  for (Report& text : exam.held_texts) text.index = ctx.index;
  for (RegionText& region : exam.regions) region.text.index = ctx.index;
  for (CriticalMark& mark : exam.critical_marks) mark.index = ctx.index;
  for (Task& task : exam.tasks) {
    task.opened = levels::assumes_nothing_seen(ctx.level()) ? ctx.index : LogIndex{};
    if (task.newest_item) task.newest_item = task.opened;
  }
  for (Decision& decision : exam.decisions) decision.index = ctx.index;
  for (Study& study : exam.imaging.studies) study.changed = ctx.index;
}

void register_arrived_order(Context& ctx, const Exam& exam, const OrderRecord& before) {
  OrderRecord order;
  order.key = order_hash(exam.request.key);
  order.exam = exam.id;
  order.generation = exam.generation;
  order.index = ctx.index;
  order.message_hash = before.message_hash;
  order.content = before.content;
  if (const OrderRecord* ended = ctx.state.order_of(order.key)) release_order(ctx, *ended);
  ctx.state.insert_order(order);
}

std::string record_for_local(const State& shared, ExamId id) {
  const Exam* found = shared.exams().find(shared.resolve(id));
  if (!found || !is_open(*found) || found->parent) return {};
  ExamTransfer transfer{shared.scalars().index, order_record_of(shared, found->id), {*found}};
  Exam& exam = transfer.exams.front();
  exam.reports.clear();
  exam.held_texts.clear();
  exam.deliveries.clear();
  exam.former_charts.clear();
  exam.timeline.clear();
  exam.decisions.clear();
  return transfer_bytes(transfer);
}

bool may_go_final(const State& shared, SiteId site, const Request& request) {
  const Establishment* hospital = shared.directory().establishment(request.establishment);
  return hospital && hospital->doors == std::vector{site} &&
         !shared.order_of(order_hash(request.key));
}

ExportedExam export_exam(const State& local, ExamId id, std::uint64_t opening) {
  const Exam* exam = local.exams().find(id);
  VIGIE_ASSERT(exam != nullptr);
  ExamTransfer transfer{local.scalars().index, order_record_of(local, id), {}};
  for (const Exam* one : family_of(local, *exam)) {
    transfer.exams.push_back(*one);
    if (opening != 0) transfer.exams.back().local.room = opening;
  }
  return {transfer_bytes(transfer), family_hash(local, *exam)};
}

}  // namespace vigie::room
