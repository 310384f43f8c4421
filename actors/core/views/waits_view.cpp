#include "actors/core/views/waits_view.hpp"

#include <algorithm>
#include <string>
#include <tuple>
#include <utility>

#include "actors/core/room/idle.hpp"
#include "actors/core/room/listing.hpp"
#include "actors/core/room/rules/instructions.hpp"
#include "actors/core/room/rules/reports.hpp"
#include "actors/core/room/rules/shared_readings.hpp"
#include "actors/core/views/readings_view.hpp"
#include "actors/core/views/waits.hpp"
#include "messages/encoding/encoding.hpp"
#include "messages/hl7/reports/report.hpp"
#include "messages/support/text.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/node/basis.hpp"
#include "messages/types/node/region_headings.hpp"

namespace vigie::views {
namespace {

using replies::CallItem, replies::CallSubject, replies::WaitStage;

/// Such an exam pages instead of becoming idle, but retention spares it all the same.
bool has_overstayed_with_critical_result(const View& v, const room::ExamBrief& brief,
                                         Millis retention) {
  if (retention == 0_ms || v.now - brief.received_at <= retention) return false;
  const Exam& exam = *v.state.exams().find(brief.id);
  return room::has_unseen_critical(exam) &&
         room::age_of(v.state, exam.state_since, v.now) > retention;
}

/// The call-back number reaches the doctor, and the directory's number the imaging department.
std::string number_to_call(const View& v, const Exam& exam, Role callee) {
  const Establishment* hospital = v.directory.establishment(exam.request.establishment);
  const std::string& callback = exam.request.callback_phone;
  if (!hospital || hospital->phone.empty()) return callback;
  return callee == Role::technologist || callback.empty() ? hospital->phone : callback;
}

replies::WaitRow wait_row(const View& v, const Wait& wait) {
  replies::WaitRow row{.wait = std::string(wait.name()),
                       .owner = wait.owner,
                       .asks = wait.asks(),
                       .since = v.utc(wait.since),
                       .due_at = v.utc(wait.due_at),
                       .duty_head_at = v.utc(wait.duty_head_at),
                       .pager_at = v.utc(wait.pager_at),
                       .stage = wait.stage(v.now),
                       .remedies = support::split(wait.remedies(), " ")};
  if (!wait.is_deferred(v.now)) return row;
  row.deferred_until = v.utc(wait.deferral->until);
  row.deferred_by = v.person(wait.deferral->by);
  row.deferral_reason = wait.deferral->reason;
  return row;
}

/// A withdrawn injection is given with its reason.
std::string instruction_text(const Exam& exam, const Instruction& one) {
  const auto message = std::ranges::find(exam.messages, one.message, &ExamMessage::id);
  if (message != exam.messages.end()) return message->text;
  if (one.kind != InstructionKind::protocol || !one.needs_person) return one.text;
  const auto reason = std::ranges::find_if(exam.notes, [&](const Note& note) {
    return static_cast<EventKind>(note.event) == EventKind::protocol_revised && note.at == one.at;
  });
  return reason == exam.notes.end() ? one.text : one.text + " (" + reason->text + ')';
}

CallItem call_item(const Exam& exam, const Instruction& one) {
  return {static_cast<CallSubject>(static_cast<int>(one.kind) + 1), one.to,
          instruction_text(exam, one), one.needs_person};
}

replies::InstructionRow instruction_row(const View& v, const Exam& exam, const Instruction& one) {
  const auto receipt = static_cast<replies::InstructionReceipt>(static_cast<int>(one.via) + 1);
  return {call_item(exam, one),   one.number, v.person(one.by),
          v.utc(one.at),          receipt,    v.person(one.received_by),
          v.utc(one.received_at), one.told};
}

std::vector<CallItem> instructions_to_say(const View& v, const Exam& exam) {
  std::vector<CallItem> items;
  for (const Instruction& one : exam.to_hospital) {
    if (one.is_pending()) items.push_back(call_item(exam, one));
  }
  const bool has_protocol = std::ranges::contains(items, CallSubject::protocol, &CallItem::kind);
  if (items.empty() || (!has_protocol && room::is_protocol_missing(exam)))
    items.insert(items.begin(), {CallSubject::protocol, Role::technologist,
                                 room::protocol_text(v.directory, exam)});
  return items;
}

std::string shortened_report(const std::string& text) {
  if (text.size() <= limits::message_bytes) return text;
  return std::string(encoding::truncate(text, limits::message_bytes)) + "…";
}

/// Each region is shortened by itself, so that the caller sees all of them.
std::string shortened_regions(const std::string& text) {
  const std::vector<RegionBlock> blocks = region_blocks(text);
  if (blocks.size() == 1) return shortened_report(text);
  std::vector<std::string> lines;
  for (const RegionBlock& block : blocks) {
    lines.emplace_back(block.heading);
    lines.push_back(shortened_report(std::string(block.text)));
  }
  return support::join_filled(lines, "\n");
}

/// The text that stands, followed by its addenda.
std::vector<CallItem> results_to_say(const Exam& exam, Extent extent) {
  if (is_report_suspended(exam))
    return {{CallSubject::withdrawal, Role::requester, std::string(hl7::recall_explanation)}};
  std::vector<CallItem> items;
  for (const Report& report : exam.reports) {
    const bool stands =
        is_final(exam.state) ? is_version(report.kind) : report.kind == ReportKind::preliminary;
    if (!stands) continue;
    if (report.kind != ReportKind::addendum) items.clear();
    const CallSubject kind = report.kind == ReportKind::withdrawal   ? CallSubject::withdrawal
                             : report.kind == ReportKind::correction ? CallSubject::correction
                                                                     : CallSubject::report;
    items.push_back({kind, Role::requester,
                     extent == Extent::details ? report.text : shortened_regions(report.text)});
  }
  return items;
}

/// The critical findings that the report does not have come first.
void add_findings_to_say(const View& v, const Exam& exam, Extent extent,
                         std::vector<CallItem>& items) {
  for (const replies::CriticalMarkRow& mark : mark_rows(v, exam)) {
    if (mark.settled || mark.text.empty()) continue;
    const std::string text = mark.author +
                             (mark.outdated ? ", AVANT UNE MODIFICATION DE LA DEMANDE : " : " : ") +
                             mark.text;
    items.insert(items.begin(), {CallSubject::finding, Role::requester,
                                 extent == Extent::details ? text : shortened_report(text)});
  }
}

void add_call(const View& v, const Exam& exam, Extent extent, replies::TaskRow& task) {
  if (task.task == TaskKind::call_technologist) {
    task.say = instructions_to_say(v, exam);
  } else if (room::is_result_call(task.task)) {
    task.say = results_to_say(exam, extent);
    add_findings_to_say(v, exam, extent, task.say);
  } else {
    return;
  }
  const bool is_for_scanner = std::ranges::contains(task.say, Role::technologist, &CallItem::to);
  task.phone = number_to_call(v, exam, is_for_scanner ? Role::technologist : Role::requester);
}

replies::CriticalRow critical_row(const View& v, const Exam& exam) {
  replies::CriticalRow row{exam.critical, number_to_call(v, exam, Role::requester),
                           !has(exam.flags, ExamFlag::critical)};
  row.marks = mark_rows(v, exam);
  if (!row.settled) return row;
  FedTime raised_at, acked_at;
  for (const Report& report : exam.reports) {
    if (!report.critical.empty() && report.kind != ReportKind::late) raised_at = report.at;
  }
  if (!exam.critical_marks.empty()) raised_at = exam.critical_marks.back().at;
  for (const TimelineItem& item : exam.timeline) {
    if (static_cast<EventKind>(item.event) != EventKind::critical_acked || item.at < raised_at)
      continue;
    acked_at = item.at;
    row.by = v.person(item.by);
    row.at = v.utc(item.at);
  }
  const auto call = std::ranges::find_if(exam.notes, [&](const Note& note) {
    return static_cast<EventKind>(note.event) == EventKind::result_told &&
           note.at >= std::max(raised_at, acked_at);
  });
  if (call == exam.notes.end()) return row;
  row.by = v.person(call->by);
  row.at = v.utc(call->at);
  row.told = call->text.substr(0, call->text.find(": "));  // what was said follows
  return row;
}

/// A correction, a withdrawal or a reviewer has removed the mark, and no other doctor's mark
/// stands.
bool is_finding_removed(const Exam& exam, const replies::CriticalRow& line) {
  const auto is_outside_report = [](const replies::CriticalMarkRow& mark) {
    return !mark.text.empty() && !mark.outdated;
  };
  if (is_report_suspended(exam) || !room::critical_mark(exam).empty() ||
      std::ranges::any_of(line.marks, is_outside_report))
    return false;
  const LogIndex raised =
      exam.critical_marks.empty() ? LogIndex{} : exam.critical_marks.back().index;
  return std::ranges::any_of(exam.reports, [&](const Report& report) {
    const bool replaces_marked_draft =
        std::ranges::any_of(exam.countersignatures, [&](const auto& one) {
          return one.report == report.id && !one.draft.critical.empty() && report.critical.empty();
        });
    return report.index >= raised &&
           (report.kind >= ReportKind::correction || replaces_marked_draft);
  });
}

/// The doctor may have read a finding before it was removed, so an unsettled one still needs its
/// call.
void add_critical_result(const View& v, const Exam& reading, replies::ExamRow& row) {
  if (reading.critical.empty()) return;
  const Exam& exam = room::marked_exam(v.state, reading);
  replies::CriticalRow line = critical_row(v, exam);
  const bool is_removed = is_finding_removed(exam, line);
  if (is_removed && line.settled) return;
  if (is_removed) line.finding += " (RETIRÉ DEPUIS : lire la dernière version)";
  // Only the removal of one region's finding asks for a call without a new mark.
  const bool has_lost_one = !is_removed && !line.settled && !exam.regions.empty() &&
                            std::ranges::all_of(line.marks, &replies::CriticalMarkRow::settled);
  if (has_lost_one) line.finding += " (RECTIFIÉ DEPUIS : lire la dernière version)";
  const std::string standing = room::critical_mark(exam);
  const bool is_only_reported =
      std::ranges::all_of(line.marks, [](const auto& mark) { return mark.text.empty(); });
  if (line.settled && !exam.regions.empty() && !standing.empty() && is_only_reported)
    line.finding = standing;
  row.critical_result = std::move(line);
}

bool concerns(const Wait& wait, WaitStage stage, Role role) {
  if (stage == WaitStage::not_due) return false;
  switch (role) {
    case Role::none:
      return true;
    case Role::regulator:
    case Role::assistant:  // they have the requests in their queue
      return addressee_of(wait.asks()) == Role::regulator && wait.kind != WaitKind::regulator;
    case Role::reader:
    case Role::requester:
    case Role::technologist:
      return wait.owner == role;
    default:
      return stage >= WaitStage::duty_head || wait.owner == Role::duty_head || wait.owner == role;
  }
}

}  // namespace

void add_follow_up(const View& v, const Exam& exam, Extent extent, replies::ExamRow& row) {
  const bool is_whole = extent == Extent::details;
  bool may_call = room::has_pending_instruction(exam);
  if (const FedTime since = room::idle_since(v.state, v.directory, exam, v.now))
    row.idle_since = v.utc(since);
  for (Wait& wait : waits_of(exam, v.directory.rules)) {
    if (row.idle_since) wait.pager_at = {};
    const WaitStage stage = wait.stage(v.now);
    may_call |= stage != WaitStage::not_due;
    if (is_whole || stage != WaitStage::not_due || wait.is_deferred(v.now))
      row.waits.push_back(wait_row(v, wait));
    for (replies::TaskRow& task : row.tasks) {
      if (name_of(task.task) == wait.name() && wait.deferral)
        task.overdue = stage >= WaitStage::duty_head;
    }
  }
  for (const Instruction& one : exam.to_hospital) {
    if (is_whole || one.is_pending()) row.to_hospital.push_back(instruction_row(v, exam, one));
  }
  for (replies::TaskRow& task : row.tasks) add_call(v, exam, extent, task);
  add_critical_result(v, exam, row);
  const bool is_at_scanner =
      stage_of(exam) == ExamState::protocolled || stage_of(exam) == ExamState::acquiring;
  if (may_call)
    row.phone = number_to_call(v, exam, is_at_scanner ? Role::technologist : Role::requester);
}

std::function<bool(const room::ExamBrief&)> due_filter(const View& v, const Viewer& viewer) {
  return [&v, &viewer, waits = std::vector<Wait>()](const room::ExamBrief& brief) mutable {
    if (room::idle_since(v.state, brief, v.now)) return false;
    list_waits(v.state, brief, waits);
    const auto is_theirs = [&](const Wait& wait) {
      return concerns(wait, wait.stage(v.now), viewer.acts_as);
    };
    if (std::ranges::none_of(waits, is_theirs)) return false;
    if (viewer.acts_as != Role::reader) return true;
    const Exam& exam = *v.state.exams().find(brief.id);
    return exam.reader == viewer.person || room::is_author(exam, viewer.person);
  };
}

std::vector<replies::WaitGroup> due_waits(const View& v, EstablishmentId hospital) {
  struct Group {
    std::tuple<Urgency, WaitKind, WaitStage, std::string_view> key;
    Wait oldest;
    ExamId exam;
    std::uint32_t count = 0;
  };
  std::vector<Group> groups;
  std::vector<Wait> waits;
  v.state.briefs().each([&](const room::ExamBrief& brief) {
    if (hospital && brief.hospital != hospital) return;
    if (room::idle_since(v.state, brief, v.now)) return;
    list_waits(v.state, brief, waits);
    for (const Wait& wait : waits) {
      if (v.now < wait.due_at) continue;
      const std::tuple key(room::listed_urgency(v.state, brief), wait.kind, wait.stage(v.now),
                           wait.problem);
      auto group = std::ranges::find(groups, key, &Group::key);
      if (group == groups.end()) group = groups.insert(group, {key, wait, brief.id});
      if (wait.since < group->oldest.since) *group = {key, wait, brief.id, group->count};
      ++group->count;
    }
  });
  std::ranges::sort(groups, {}, &Group::key);
  std::vector<replies::WaitGroup> rows;
  rows.reserve(groups.size());
  for (const auto& [key, wait, exam, count] : groups) {
    rows.push_back({std::string(wait.name()), std::get<Urgency>(key), std::get<WaitStage>(key),
                    std::string(wait.problem), count, v.utc(wait.since),
                    exam_number(v.directory, exam)});
  }
  return rows;
}

replies::IdleExams idle_exams(const View& v, EstablishmentId hospital) {
  const Millis retention = 24_h * v.directory.rules.keep_closed;
  replies::IdleExams idle;
  std::vector<Wait> waits;
  v.state.briefs().each([&](const room::ExamBrief& brief) {
    if (hospital && brief.hospital != hospital) return;
    const FedTime since = room::idle_since(v.state, brief, v.now);
    if (!since) {
      idle.beyond_retention += has_overstayed_with_critical_result(v, brief, retention);
      return;
    }
    if (idle.count++ == 0 || v.utc(since) < idle.since) idle.since = v.utc(since);
    list_waits(v.state, brief, waits);
    idle.urgent +=
        std::ranges::any_of(waits, [](const Wait& one) { return one.pager_at != FedTime{}; });
    idle.beyond_retention += retention > 0_ms && room::age_of(v.state, since, v.now) > retention;
  });
  return idle;
}

}  // namespace vigie::views
