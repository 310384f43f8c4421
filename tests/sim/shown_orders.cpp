// I32: the orders for which each line was written or confirmed.
#include <algorithm>

#include "actors/core/room/rules/local_room.hpp"
#include "tests/sim/safety_rules.hpp"

namespace vigie::sim {
namespace {

/// The entry node did not find the change harmless, or did not look.
bool questions_order(const Amend& change) {
  constexpr Concerns bearing_on_text =
      Concerns::of(Concern::side, Concern::procedure, Concern::modality, Concern::region,
                   Concern::injection, Concern::patient, Concern::set_aside);
  const Assessment& assessment = change.assessment;
  if (assessment.impact == Impact::unassessed) return !change.request.procedure.empty();
  return assessment.impact == Impact::stop && !(assessment.concerns & bearing_on_text).empty();
}

/// What a person who confirms the exam's report has before them.
std::set<std::string> lines_of_current_report(const Exam& exam) {
  std::set<std::string> lines;
  for (const Report& text : exam.reports) {
    if (vigie::is_open(exam) ? text.kind != ReportKind::preliminary : !text.version) continue;
    if (text.kind != ReportKind::addendum) lines.clear();
    lines.merge(written_lines(text.text));
  }
  for (const RegionText& region : exam.regions) {
    if (!region.text.settled) lines.merge(written_lines(region.text.text));
  }
  return lines;
}

}  // namespace

void BasisRules::follow_command(const Entry& entry, const room::Session* sender) {
  const auto* forwarded = std::get_if<FileReport>(&entry.command);
  const auto note_text = [&]<class C>(const C& command) {
    if constexpr (requires { command.side_check; }) {
      const PersonId author = forwarded ? forwarded->author : sender ? sender->person : PersonId{};
      follow_text(entry, author, command.exam, command.revision, command.text);
    }
  };
  forwarded ? std::visit(note_text, forwarded->report) : std::visit(note_text, entry.command);
  if (entry.answer.code != Errc::ok) return;
  if (const auto* change = std::get_if<Amend>(&entry.command)) {
    Hospital& hospital = hospital_of(change->request);
    (questions_order(*change) ? hospital.has_changed : hospital.was_renamed) = true;
  }
  if (const auto* import = std::get_if<ImportExams>(&entry.command)) follow_imports(entry, *import);
  if (!sender) return;
  if (const auto* confirmation = std::get_if<ConfirmReport>(&entry.command))
    follow_confirmation(entry, *sender, *confirmation);
  const auto* close = std::get_if<CloseTask>(&entry.command);
  const bool acknowledges = std::holds_alternative<AckChange>(entry.command) ||
                            (close && close->task == TaskKind::ack_change);
  if (!acknowledges) return;
  Track& track = track_of(entry, entry.answer.exam);
  track.add_shown(sender->person, {track.now});
  if (!entry.answer.duplicate) track.shown[sender->person] = {track.now};
}

BasisRules::Orders BasisRules::shown_to(const Track& track, PersonId author,
                                        std::uint32_t revision) {
  if (revision != 0) {
    const auto later = track.by_revision.upper_bound(revision);
    if (later == track.by_revision.begin()) return track.all;
    const auto& [earlier, order] = *std::prev(later);
    // One entry can make several stops. No card had the revisions in between.
    const bool was_skipped = earlier != revision && later != track.by_revision.end();
    return was_skipped ? Orders{order, later->second} : Orders{order};
  }
  const auto shown = track.shown.find(author);
  return shown == track.shown.end() ? track.all : shown->second;
}

/// Whatever the room does with the text, its author has written it for what they were shown.
void BasisRules::follow_text(const Entry& entry, PersonId author, ExamId named,
                             std::uint32_t revision, const std::string& text) {
  const ExamId id = entry.state.resolve(named);
  Track& track = track_of(entry, id);
  Orders orders = shown_to(track, author, revision);
  const bool is_forwarded = std::holds_alternative<FileReport>(entry.command);
  if (is_forwarded && local_rooms_.contains(named))  // its author may have had the local exam
    orders.merge(shown_to(tracks_[{local_rooms_[named], named}], author, revision));
  for (const std::string& line : written_lines(text)) written_for_[line].insert_range(orders);
  if (revision != 0) track.add_shown(author, orders);
  if (const Exam* exam = entry.state.exams().find(id); exam && exam->parent)
    track_of(entry, exam->parent).add_shown(author, orders);  // a child shows that order
  const bool is_outdated = !orders.empty() && !orders.contains(track.now);
  count(SafetyCase::outdated_text_forwarded, is_outdated && is_forwarded);
  count(SafetyCase::omitted_revision_held,
        is_outdated && revision == 0 && entry.answer.reason.why == Why::request_changed);
}

/// Only an autonomous radiologist can say that a text holds for another side or examination.
void BasisRules::follow_confirmation(const Entry& entry, const room::Session& sender,
                                     const ConfirmReport& command) {
  const Exam* exam = entry.state.exams().find(entry.answer.exam);
  if (!exam || entry.answer.duplicate || command.revision == 0) return;
  const Directory& directory = entry.state.directory();
  if (sender.role != Role::regulator && is_supervised_reader(directory, sender.person)) return;
  Track& track = track_of(entry, exam->id);
  const Ordered shown = *shown_to(track, sender.person, command.revision).begin();
  track.add_shown(sender.person, {shown});
  const bool is_radiologist = sender.role != Role::regulator &&
                              directory.person(sender.person)->roles.contains(Role::reader);
  count(is_radiologist ? SafetyCase::confirmed_by_reader : SafetyCase::confirmed_for_chart, true);
  for (const std::string& line : lines_of_current_report(*exam)) {
    Orders& orders = written_for_[line];
    const bool is_same_examination = std::ranges::any_of(orders, [&](const Ordered& one) {
      return one.side == shown.side && one.examination == shown.examination;
    });
    if ((is_radiologist || is_same_examination) && orders.insert(shown).second)
      confirmed_.emplace(line, shown);
  }
}

/// The shared room now knows what the local room's readers were shown, and what it has sent.
void BasisRules::follow_imports(const Entry& entry, const ImportExams& command) {
  for (const std::string& record : command.records) {
    const auto transfer = room::read_transfer(record);
    for (const Exam& local : transfer ? transfer->exams : std::vector<Exam>{}) {
      const room::ImportRecord* import = entry.state.imports().find(local.id);
      if (!import || import->index != entry.state.scalars().index) continue;
      const Track& there = tracks_[{local.local.room, local.id}];
      Track& here = track_of(entry, import->exam);
      if (here.all.empty()) here.by_revision = there.by_revision;
      here.all.insert_range(there.all);
      for (const auto& [reader, orders] : there.shown) here.shown[reader].insert_range(orders);
      for (const auto& [reader, orders] : there.stated) here.add_shown(reader, orders);
      const Exam* exam = entry.state.exams().find(import->exam);
      Hospital& hospital = hospital_of(local.request);
      for (auto& [chart, filed] : hospital.charts) {
        if (filed.room == local.local.room && filed.exam == local.id)
          filed = {filed.named, 0, import->exam, import->index, !exam};
      }
      // Level 12 parks a text without its order, so no later rule can follow it up.
      if (!exam && entry.state.scalars().level < first_level_) {
        std::erase_if(hospital.charts, [](const auto& chart) { return chart.second.is_parked; });
      }
      // A room below level 13 does not keep an order's first names, so its import is cautious.
      hospital.has_changed |= hospital.was_renamed && !checked_from_.contains(local.local.room);
      count(SafetyCase::outdated_text_imported,
            exam && !local.reports.empty() && ordered_in(exam->request) != there.now);
    }
  }
}

/// At level 12, acknowledging a change was the way to keep a text, and a late text lost the
/// revision that it stated. The rise cannot undo either.
void BasisRules::accept_level_12_texts(const Exam& exam, LogIndex entry) {
  const auto accept = [&](const Report& text) {
    const bool is_kept = text.kind == ReportKind::late ? text.index == entry
                                                       : !has(exam.flags, ExamFlag::unacked_change);
    if (!is_kept || text.settled) return;
    for (const std::string& line : written_lines(text.text))
      written_for_[line].insert(ordered_in(exam.request));
  };
  std::ranges::for_each(exam.reports, accept);
  std::ranges::for_each(exam.regions, accept, &RegionText::text);
}

void BasisRules::follow_order(const Entry& entry, const Exam& exam) {
  if (exam.local.room) local_rooms_[exam.id] = exam.local.room;
  Track& track = track_of(entry, exam.id);
  if (track.all.empty() && exam.local.shared) {  // a copy has its original's revisions
    const Track& original = tracks_[{0, exam.local.shared}];
    track.all = original.all;
    track.by_revision = original.by_revision;
  }
  const Ordered before = std::exchange(track.now, ordered_in(exam.request));
  const Modality modality = std::exchange(track.modality, exam.request.modality);
  const bool is_other_modality = modality != Modality::unknown && modality != track.modality;
  if (is_other_modality) hospital_of(exam.request).has_changed = true;
  if (before != track.now || is_other_modality) track.changed_at = entry.state.scalars().index;
  if (before.person && !exam.parent) {
    hospital_of(exam.request).has_changed |= before != track.now;
    count_change(entry, exam, before);
  }
  track.all.insert(track.now);
  track.by_revision[exam.stops.revision()] = track.now;
  for (const Event& event : entry.effects.events) {
    if (event.exam != exam.id) continue;
    if (event.kind == EventKind::read_offered) track.offered = track.now;
    if (event.kind != EventKind::read_accepted) continue;
    const bool is_after_offer = exam.epoch.index != event.index.value;
    track.shown[event.by] = {is_after_offer && track.offered.person ? track.offered : track.now};
  }
}

}  // namespace vigie::sim
