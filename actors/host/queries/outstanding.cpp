#include "actors/host/queries/outstanding.hpp"

#include <algorithm>
#include <string>
#include <tuple>
#include <utility>

#include "actors/core/views/view.hpp"
#include "messages/types/base/limits.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/protocol/request_rank.hpp"

namespace vigie::actors {
namespace {

using replies::Outstanding, replies::OutstandingKind;
using ListedExams = std::vector<codec::ListedExam>;

/// Outlasts the gaps of a flapping link. An older summary may list exams that were read long ago.
constexpr Millis summary_age_max = 60_s;

codec::ListedExam listed_exam(const Exam& exam, UtcTime since) {
  return {exam.id, exam.request.establishment, waiting_urgency(exam), exam.state, since};
}

void keep_most_urgent(ListedExams& exams, std::size_t count) {
  std::ranges::stable_sort(exams, {}, [](const auto& e) { return std::pair(e.urgency, e.since); });
  exams.resize(std::min(exams.size(), count));
}

/// 0 if the unacknowledged change is not one of side. A change from below level 10 has only a note.
FedTime side_changed_at(const Exam& exam) {
  FedTime at;
  for (const Note& note : exam.notes) {
    const bool is_change = note.event == static_cast<std::uint8_t>(EventKind::procedure_changed);
    if (is_change && note.text.starts_with(name_of(Concern::side))) at = note.at;
  }
  if (exam.stops.unacked.empty()) return at;
  if (!exam.stops.unacked.contains(Concern::side)) return {};
  return at ? at : exam.state_since;
}

ListedExams side_changes_in(const room::State& state) {
  ListedExams exams;
  state.briefs().each([&](const room::ExamBrief& brief) {
    if (!brief.has_unacked_change || is_ended_unread(brief.state)) return;
    const Exam& exam = *state.exams().find(brief.id);
    if (const FedTime at = side_changed_at(exam)) exams.push_back(listed_exam(exam, state.utc(at)));
  });
  return exams;
}

/// For a regulator, a reader, or the end of an interrupted import.
ListedExams waiting_exams_in(const room::State& state) {
  using enum ExamState;
  ListedExams exams;
  state.briefs().each([&](const room::ExamBrief& brief) {
    if (!Set<ExamState, std::uint32_t>::of(requested, ready, offered, held).contains(brief.state))
      return;
    const Exam& exam = *state.exams().find(brief.id);
    if (exam.state == held && !has(exam.flags, ExamFlag::moved)) return;
    // The time that a moved exam had spent waiting for its images does not count.
    const FedTime start = exam.state == held ? exam.state_since : exam.received_at;
    exams.push_back(listed_exam(exam, state.utc(exam.ready_at ? exam.ready_at : start)));
  });
  return exams;
}

OutstandingKind kind_of_side_change(const codec::ListedExam& exam) {
  if (exam.state == ExamState::none) return OutstandingKind::side_stored;
  return is_final(exam.state) ? OutstandingKind::side_after_report : OutstandingKind::side_changed;
}

struct OutstandingRows {
  views::View view;
  std::vector<Outstanding> rows = {};

  Outstanding& add(OutstandingKind kind, SiteId site, EstablishmentId id, UtcTime since) {
    const Establishment* hospital = view.directory.establishment(id);
    rows.push_back({.kind = kind,
                    .site = view.site(site),
                    .establishment = view.establishment(id),
                    .phone = hospital ? hospital->phone : "",
                    .since = since});
    return rows.back();
  }
  void add(OutstandingKind kind, SiteId site, const codec::ListedExam& exam) {
    Outstanding& row = add(kind, site, exam.hospital, exam.since);
    row.exam = exam_number(view.directory, exam.exam);
    row.urgency = exam.urgency;
  }
  void add(SiteId site, const codec::LocalSummary& summary) {
    for (const auto& exam : summary.waiting) add(OutstandingKind::local_wait, site, exam);
    for (const auto& exam : summary.side_changes) add(kind_of_side_change(exam), site, exam);
  }
};

}  // namespace

void summarise_local_work(const room::State& shared, const room::State* local,
                          const std::vector<StoredChange>& stored, codec::LocalSummary& summary) {
  if (local) {
    summary.waiting = waiting_exams_in(*local);
    summary.side_changes = side_changes_in(*local);
  }
  for (const StoredChange& change : stored) {
    if (change.kind != StoredChange::Kind::side) continue;
    const Exam* exam = shared.exams().find(change.exam);
    if (!exam) continue;
    // No room has applied it, so it has neither a state nor a time of its own.
    summary.side_changes.push_back(
        listed_exam(*exam, summary.since ? summary.since : shared.utc()));
    summary.side_changes.back().state = ExamState::none;
  }
  summary.waiting_count = static_cast<std::uint32_t>(summary.waiting.size());
  keep_most_urgent(summary.waiting, codec::listed_exams_count);
  keep_most_urgent(summary.side_changes, codec::listed_exams_count);
}

codec::LocalSummary own_local_summary(const Shell& shell) {
  const LocalRoomView& view = shell.local_room;
  codec::LocalSummary summary{.state = view.status.state,
                              .since = view.status.since,
                              .is_frozen = view.is_frozen,
                              .exams = static_cast<std::uint32_t>(view.exams),
                              .stored_messages = static_cast<std::uint32_t>(view.stored_messages)};
  if (shell.list_local_exams && view.exams + view.stored_messages > 0)
    shell.list_local_exams(summary);
  return summary;
}

const codec::LocalSummary* local_summary_of(const PeerView& peer, Now now) {
  const bool is_recent = peer.status && now.boot - peer.status_at <= summary_age_max;
  return is_recent ? &peer.status->local : nullptr;
}

std::vector<Outstanding> outstanding(const NodeView& node, Now now) {
  OutstandingRows all{node.room_view(now)};
  const views::View& view = all.view;
  codec::LocalSummary shared{.side_changes = side_changes_in(view.state)};
  keep_most_urgent(shared.side_changes, limits::hand_over_count);
  all.add({}, shared);
  all.add(node.shell.settings.self, own_local_summary(node.shell));
  for (const auto& [site, peer] : node.peers.all()) {
    if (const auto* summary = local_summary_of(peer, now)) all.add(site, *summary);
  }
  for (const room::ResendTask& task : view.state.scalars().resends) {
    if (!view.directory.establishment(task.hospital)) continue;
    Outstanding& row =
        all.add(OutstandingKind::resend, task.site, task.hospital, view.utc(task.from));
    if (task.until) row.until = view.utc(task.until);
  }
  std::ranges::stable_sort(all.rows, {}, [](const Outstanding& row) {
    return std::tuple(row.kind, row.urgency, row.since);
  });
  return std::move(all.rows);
}

std::vector<Outstanding> outstanding(const NodeView& node, Now now, const Viewer& viewer) {
  if (!viewer.may_ask(QueryKind::incidents)) return {};
  if (!viewer.only_hospital()) return outstanding(node, now);
  if (!viewer.roles.contains(Role::assistant)) return {};
  const std::string own = node.room_view(now).establishment(viewer.hospital);
  std::vector<Outstanding> rows = outstanding(node, now);
  std::erase_if(rows, [&](const Outstanding& row) { return row.establishment != own; });
  return rows;
}

}  // namespace vigie::actors
