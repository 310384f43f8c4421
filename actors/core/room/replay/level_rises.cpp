// What SetLevel does to the records that lower levels wrote. migration.cpp has the rise to 13.
#include <set>
#include <utility>
#include <vector>

#include "actors/core/room/replay/below_level_12.hpp"
#include "actors/core/room/replay/level_12.hpp"
#include "actors/core/room/rules/late_reports.hpp"
#include "messages/types/base/limits.hpp"

namespace vigie::room::replay {

namespace {

/// On reaching level 10: gives each pending delivery a detail, which keeps its MSH-10 in the form
/// of level 9. The hospital may have that message already, and must recognise a retry.
void keep_message_ids(Context& ctx) {
  for (const auto& [site, id] : ctx.state.owed()) {
    for (Delivery& delivery : ctx.state.edit_exam(id).deliveries) {
      if (delivery.state == DeliveryState::pending) delivery.detail = "older id";
    }
  }
}

/// Records the ids that the room still mentions, and that were removed below level 10.
void reserve_removed_ids(Context& ctx) {
  std::set<std::pair<PartyKind, std::uint32_t>> removed;
  const auto check = [&](PersonId id) {
    if (id && !ctx.directory().person(id)) removed.emplace(PartyKind::person, id.value);
  };
  for (const auto& [id, slot] : ctx.state.sessions().slots()) check(slot.record.person);
  for (const auto& [id, slot] : ctx.state.parked().slots()) check(slot.record.report.author);
  for (const ExamId id : ctx.state.reported()) {
    for (const Report& report : ctx.state.exams().find(id)->reports) check(report.author);
  }
  ctx.state.briefs().each([&](const ExamBrief& exam) {
    if (!exam.hospital || ctx.directory().establishment(exam.hospital)) return;
    removed.emplace(PartyKind::hospital, exam.hospital.value);
  });
  // A full table has forgotten sessions. Id 0 stands for the ids that only the archive may know.
  if (ctx.state.sessions().size() >= limits::sessions_count) {
    removed.insert({{PartyKind::person, 0}, {PartyKind::hospital, 0}});
  }
  if (removed.empty() || ctx.state.local_room()) return;
  Directory directory = ctx.directory();
  for (const auto& [kind, id] : removed) directory.former.push_back({kind, id});
  ++directory.version;
  take_directory(ctx, std::move(directory));
}

/// update_families() looks only at the exams that an entry has edited.
void mark_families_edited(Context& ctx) {
  std::vector<ExamId> to_update;
  ctx.state.briefs().each([&](const ExamBrief& exam) {
    if (exam.has_parent || is_final(exam.state)) to_update.push_back(exam.id);
  });
  for (const ExamId id : to_update) (void)ctx.state.edit_exam(id);
}

/// For a roster that has filled up below level 12.
void trim_crowded_roster(Context& ctx) {
  const std::size_t size = ctx.directory().roster.size();
  if (size + limits::published_shifts_count <= limits::roster_count) return;
  Directory directory = ctx.directory();
  trim_roster(ctx, directory);
  ++directory.version;
  take_directory(ctx, std::move(directory));
}

}  // namespace

// Stored logs depend on the order of these steps.
void migrate_records(Context& ctx, Level before) {
  const auto begins = [&](auto rule) { return !rule(before) && rule(ctx.level()); };
  if (begins(levels::accepts_late_rejections)) keep_message_ids(ctx);
  if (begins(levels::keeps_identities)) reserve_removed_ids(ctx);
  if (begins(levels::follows_parent)) mark_families_edited(ctx);
  if (begins(levels::knows_idle_exams)) ctx.state.edit_scalars().level_12_at = ctx.at;
  if (begins(levels::drops_finished_shifts)) trim_crowded_roster(ctx);
  if (begins([](Level level) { return level >= routing::level_of_paediatric_preference; }))
    give_to_free(ctx);
  if (begins(levels::binds_texts)) rise_to_level_13(ctx);
  if (begins(levels::opens_late_report_task)) {
    for (const ExamId id : ctx.state.reported())
      update_late_report_task(ctx, *ctx.state.exams().find(id));
  }
}

}  // namespace vigie::room::replay
