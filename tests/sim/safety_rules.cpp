#include "tests/sim/safety_rules.hpp"

#include <algorithm>

#include "actors/core/room/rules/reports.hpp"
#include "messages/codec/proposal_codec.hpp"
#include "messages/types/protocol/assignment_events.hpp"
#include "tests/sim/entry_trace.hpp"

namespace vigie::sim {
namespace {

/// All exams are checked this often, in case an entry changes one without an event.
constexpr std::uint64_t entries_per_full_check = 256;

bool is_autonomous_reader(const Directory& directory, PersonId id) {
  const auto* person = directory.person(id);
  return person && person->roles.contains(Role::reader) && !is_supervised_reader(directory, id);
}

bool was_adopted_by_autonomous_reader(const Directory& directory, const Exam& exam) {
  return std::ranges::any_of(exam.timeline, [&](const TimelineItem& item) {
    // A colleague who only signs the last region has adopted nothing.
    const auto is_adoption = [&](const TimelineItem& other) {
      return other.index == item.index &&
             static_cast<EventKind>(other.event) == EventKind::late_settled;
    };
    return static_cast<EventKind>(item.event) == EventKind::report_validated &&
           is_autonomous_reader(directory, item.by) &&
           std::ranges::any_of(exam.timeline, is_adoption);
  });
}

/// The hospital's next version depends on this child exam.
bool decides_report(const Exam& child) {
  return child.purpose == Purpose::supervision || child.purpose == Purpose::replacement;
}

}  // namespace

bool is_supervised_reader(const Directory& directory, PersonId id) {
  const auto* person = directory.person(id);
  return person && !person->privileges.empty() &&
         std::ranges::count(person->privileges, PrivilegeStatus::autonomous, &Privilege::status) ==
             0;
}

void SafetyRules::follow_local(SiteId site, const actors::Host& host) {
  Replay& copy = replays_[site];
  const room::Room& local = host.room();
  // The centre has restarted, was restored from a copy, or has opened another room.
  const std::uint64_t opening = copy.room.state().local_room();
  if (local.applied() < copy.checked || (opening && opening != local.state().local_room()))
    copy = Replay();
  if (local.applied() == copy.checked) return;
  replay(copy, host);
  if (copy.room.applied() == local.applied() && copy.room.digest() != local.digest())
    copy = Replay();
}

void SafetyRules::replay(Replay& copy, const actors::Host& host) {
  if (host.room().applied() <= copy.checked) return;
  copy.checked = host.room().applied();
  const replica::Log& log = host.replica().log();
  if (copy.room.applied() < log.base()) {
    bases_.stop_following(host.room().state());
    return check_all(host.room().state());
  }
  while (copy.room.applied() < copy.checked) {
    const LogEntry& entry = log.at(next(copy.room.applied()));
    room::Effects effects;
    if (entry.kind == EntryKind::noop) {
      copy.room.skip(entry.index);
    } else if (entry.kind == EntryKind::configuration) {
      copy.room.apply_members(entry.index, *replica::decode_members(entry.payload.bytes()));
    } else if (const auto payload = codec::split_entry_payload(entry.payload.bytes()); !payload) {
      copy.room.apply_undecodable(entry.index, {}, effects);
    } else if (const auto proposal = codec::decode_proposal(payload->proposal)) {
      (void)apply(copy.room, payload->at, *proposal, effects);
    } else {
      copy.room.apply_undecodable(entry.index, payload->at, effects);
    }
  }
}

Answer SafetyRules::apply(room::Room& room, FedTime at, const Proposal& sent,
                          room::Effects& effects) {
  const Level before = room.level();
  const BeforeCommand previous = before_command(room.state(), sent);
  Answer answer = room.apply(next(room.applied()), at, sent, effects);
  findings_.world().describe([&] { return describe_entry(room.state(), sent, answer, effects); });
  const Proposal proposal = with_quoted_headings(sent);
  const room::State& state = room.state();
  std::set<ExamId> parents;
  const auto add = [&](ExamId id) {
    if (const Exam* exam = state.exams().find(id)) parents.insert(exam->parent ? exam->parent : id);
  };
  add(answer.exam);
  add(exam_of(proposal.command));
  for (const Event& event : effects.events) add(event.exam);
  for (const ExamId id : parents) {
    if (const Exam* parent = state.exams().find(id)) check_family(state, *parent);
  }
  for (const room::ArchivedExam& closed : effects.archive) {
    if (before >= Level{11} && seen(state, closed.exam).is_withdrawn)
      fail("I25", "an exam was archived with its report withdrawn", state, closed.exam);
  }
  if (room.level() != before || room.applied().value % entries_per_full_check == 0)
    check_all(state);
  const LedgerRules::Entry entry{state, proposal.command, answer, effects};
  texts_.check(entry, proposal.session, parents);
  bases_.check(entry, proposal.session, parents);
  ledger_.check(entry, std::move(parents));
  check_instruction_is_recorded(entry, previous);
  check_receipts(entry, previous);
  note_if_held(state, proposal);
  note_if_repeated(state, proposal.command);
  count_refusal(state, answer);
  return answer;
}

void SafetyRules::check_all(const room::State& state) {
  for (const auto& [id, slot] : state.exams().slots()) {
    if (!slot.record.parent) check_family(state, slot.record);
  }
}

void SafetyRules::check_family(const room::State& state, const Exam& parent) {
  for (const ExamId id : parent.children) {
    const Exam* child = state.exams().find(id);
    if (!child) continue;
    if (decides_report(*child)) check_versions(state, *child);
    if (child->purpose == Purpose::supervision) follow_review(state, *child, parent);
    check_urgency(state, *child, parent);
    check_call_task(state, *child);
  }
  for (const Countersignature& one : parent.countersignatures) {
    if (countersigned_drafts_.insert(one.draft.text).second)
      reviewed_lines_.merge(written_lines(one.draft.text));
  }
  check_versions(state, parent);
  check_withdrawal(state, parent);
  check_call_task(state, parent);
}

void SafetyRules::follow_review(const room::State& state, const Exam& review, const Exam& parent) {
  Seen& last = seen(state, review.id);
  TimelineItem taken;
  for (const TimelineItem& item : review.timeline) {
    if (is_given(static_cast<EventKind>(item.event))) taken = item;
  }
  if (std::exchange(last.taken, taken) != taken) {
    last.shown.clear();
    for (const Report& report : parent.reports) {
      if (!report.version && !report.settled) last.shown.insert(report.text);
    }
    for (const Report& held : parent.held_texts) {
      if (!held.settled) last.shown.insert(held.text);
    }
  }
  for (const Report& report : review.reports) {
    if (!report.version) continue;
    if (std::ranges::contains(parent.countersignatures, report.id, &Countersignature::report))
      countersigned_texts_.insert(report.text);
    const auto [texts, is_new] = reviewed_.try_emplace(report.id, last.shown);
    if (!texts->second.insert(report.text).second && !is_new) continue;
    for (const std::string& text : texts->second) reviewed_lines_.merge(written_lines(text));
  }
}

SafetyRules::Texts SafetyRules::reviewed_texts(const room::State& state, const Exam& exam) const {
  Texts texts;
  for (const ExamId id : exam.children) {
    const Exam* child = state.exams().find(id);
    if (!child) continue;
    for (const Report& report : child->reports) {
      const auto found = reviewed_.find(report.id);
      if (found != reviewed_.end()) texts.insert(found->second.begin(), found->second.end());
    }
  }
  return texts;
}

void SafetyRules::check_versions(const room::State& state, const Exam& exam) {
  for (const Report& report : exam.reports) {
    if (!report.version || report.kind == ReportKind::withdrawal) continue;
    if (!versions_.emplace(report.id, report.text).second) continue;
    if (!exam.regions.empty()) {
      check_split_version(state, exam, report);
      continue;
    }
    if (!is_supervised_reader(state.directory(), report.author)) continue;
    const bool is_first = report.kind == ReportKind::final_;
    if (is_first && was_adopted_by_autonomous_reader(state.directory(), exam)) continue;
    count(is_first ? SafetyCase::signature_reviewed : SafetyCase::revision_reviewed, true);
    count(SafetyCase::local_review, state.local_room() != 0);
    const bool is_approved = state.scalars().level >= Level{13}
                                 ? countersigned_texts_.contains(report.text)
                                 : reviewed_texts(state, exam).contains(report.text);
    if (is_approved) continue;
    fail("I24",
         "version " + std::to_string(report.version.value) + ", by supervised reader " +
             std::to_string(report.author.value) + ", was not reviewed",
         state, exam.id);
  }
}

/// The room composes this text, so each new line of a supervised reader needs its review.
void SafetyRules::check_split_version(const room::State& state, const Exam& exam,
                                      const Report& version) {
  const Directory& directory = state.directory();
  const Texts all = written_lines(version.text);
  Texts supervised;
  if (version.kind == ReportKind::final_) {
    for (const RegionText& region : exam.regions) {
      const bool is_adopted = !region.reading && was_adopted_by_autonomous_reader(directory, exam);
      if (!is_adopted && is_supervised_reader(directory, region.text.author))
        supervised.merge(written_lines(region.text.text));
    }
    // Two readers can write the same words.
    for (const RegionText& region : exam.regions) {
      if (is_supervised_reader(directory, region.text.author)) continue;
      for (const std::string& line : written_lines(region.text.text)) supervised.erase(line);
    }
  } else if (is_supervised_reader(directory, version.author)) {
    supervised = all;
  }
  for (const Report& earlier : exam.reports) {
    if (!earlier.version || earlier.version >= version.version) continue;
    for (const std::string& line : written_lines(earlier.text)) supervised.erase(line);
  }
  count(SafetyCase::region_reviewed, !supervised.empty());
  for (const std::string& line : supervised) {
    // Level 12 cuts a quoted notice out of its line.
    if (line.starts_with("> ") && state.scalars().level < Level{13}) continue;
    if (all.contains(line) && !reviewed_lines_.contains(line))
      fail("I24", "a split report has the unreviewed line \"" + line + '"', state, exam.id);
  }
}

void SafetyRules::check_withdrawal(const room::State& state, const Exam& exam) {
  ReportVersion withdrawal, whole_text;
  for (const Report& report : exam.reports) {
    if (report.kind == ReportKind::withdrawal) withdrawal = std::max(withdrawal, report.version);
    if (report.kind == ReportKind::correction) whole_text = std::max(whole_text, report.version);
  }
  if (!withdrawal) return;
  const bool was_withdrawn =
      std::exchange(seen(state, exam.id).is_withdrawn, withdrawal > whole_text);
  if (withdrawal < whole_text) return count(SafetyCase::withdrawn_and_replaced, was_withdrawn);
  const bool has_task = std::ranges::count(exam.tasks, TaskKind::new_report, &Task::kind) > 0;
  const bool has_reading = std::ranges::any_of(exam.children, [&](ExamId id) {
    const Exam* child = state.exams().find(id);
    return child && child->purpose == Purpose::replacement && vigie::is_open(*child);
  });
  count(SafetyCase::withdrawn_with_task_only, has_task && !has_reading);
  count(SafetyCase::withdrawn_with_reading_only, has_reading && !has_task);
  count(SafetyCase::local_withdrawal, !was_withdrawn && state.local_room() != 0);
  if (!has_task && !has_reading)
    fail("I25", "a withdrawn report has neither a new reading nor a task", state, exam.id);
}

void SafetyRules::check_urgency(const room::State& state, const Exam& child, const Exam& parent) {
  const bool blocks = decides_report(child) || (child.is_mandatory && vigie::is_open(parent));
  if (!blocks || !vigie::is_open(child)) return;
  const Urgency before = std::exchange(seen(state, child.id).urgency, child.urgency);
  count(SafetyCase::blocking_reading_raised, parent.urgency < before);
  count(SafetyCase::local_blocking_reading, state.local_room() != 0);
  if (child.urgency <= parent.urgency) return;
  fail("I26",
       "a " + std::string(name_of(parent.urgency)) + " waits for a " +
           std::string(name_of(child.urgency)) + " " + std::string(name_of(child.purpose)),
       state, parent.id);
}

/// The room stores a revision that awaits its review once, even if its author sends it under a
/// second id. The author's edit under the first id then replaces it for both.
void SafetyRules::follow_repeats(const Exam& exam, PersonId author, const ReviseReport& sent) {
  const auto held = std::ranges::find_if(exam.held_texts, [&](const Report& one) {
    return !one.settled && one.author == author && one.kind == sent.kind && one.text == sent.text;
  });
  if (held == exam.held_texts.end()) return;
  std::set<ReportId>& repeats = repeats_[{held->id, author}];
  if (std::ranges::count(exam.held_texts, sent.report, &Report::id) == 0)
    repeats.insert(sent.report);
  if (held->id != sent.report) return;
  const std::string replaced = held_texts_[sent.report];
  for (const ReportId repeat : repeats) {
    if (held_texts_[repeat] == replaced) held_texts_[repeat] = sent.text;
  }
}

/// A full list of held texts drops the oldest one that a reply has returned to its author.
void SafetyRules::follow_returned_texts(const Exam& exam) {
  const auto oldest = std::ranges::find_if(exam.held_texts, &Report::settled);
  const ReportId before = std::exchange(oldest_returned_[exam.id],
                                        oldest == exam.held_texts.end() ? ReportId{} : oldest->id);
  if (exam.held_texts.size() >= room::held_texts_max &&
      !std::ranges::contains(exam.held_texts, before, &Report::id))
    displaced_.insert(before);
}

void SafetyRules::note_if_held(const room::State& state, const Proposal& proposal) {
  const auto* forwarded = std::get_if<FileReport>(&proposal.command);
  const room::Session* session = state.sessions().find(proposal.session);
  const PersonId author = forwarded ? forwarded->author : session ? session->person : PersonId{};
  const auto note = [&]<class Sent>(const Sent& sent) {
    const Exam* exam = state.exams().find(state.resolve(sent.exam));
    if (!exam) return;
    // The room removes its own notice from a text that was copied from a split report.
    const auto held = std::ranges::find_if(exam->held_texts, [&](const Report& one) {
      return one.text == sent.text ||
             (one.id == sent.report && written_lines(one.text) == written_lines(sent.text));
    });
    if (held == exam->held_texts.end()) return;
    follow_returned_texts(*exam);
    if constexpr (std::is_same_v<Sent, ReviseReport>) {
      follow_repeats(*exam, author, sent);
      // T78: the next withdrawal that waits replaces this one.
      if (sent.kind == ReportKind::withdrawal) repeated_signatures_.insert(sent.report);
    }
    held_texts_[sent.report] = held->text;
  };
  if (const auto* sign = std::get_if<Sign>(&proposal.command)) note(*sign);
  if (const auto* revise = std::get_if<ReviseReport>(&proposal.command)) note(*revise);
  if (forwarded) std::visit(note, forwarded->report);
}

/// A program signs its text again, after colleagues have made the report final. A region's addendum
/// to a preliminary report has no version of its own either.
void SafetyRules::note_if_repeated(const room::State& state, const Command& command) {
  const auto* sign = std::get_if<Sign>(&command);
  const auto* revise = std::get_if<ReviseReport>(&command);
  const Exam* exam = sign || revise ? state.exams().find(state.resolve(exam_of(command))) : nullptr;
  if (!exam) return;
  const auto is_original = [&](const Report& text) {
    return text.text.find(sign ? sign->text : revise->text) != std::string::npos &&
           (text.index < state.scalars().index || (revise && is_open(*exam)));
  };
  if (std::ranges::any_of(exam->regions, is_original, &RegionText::text) ||
      std::ranges::any_of(exam->countersignatures, is_original, &Countersignature::draft))
    repeated_signatures_.insert(report_in(command));
}

bool SafetyRules::is_absorbed(ReportId report) const {
  const auto held = held_texts_.find(report);
  return repeated_signatures_.contains(report) ||
         (held != held_texts_.end() && countersigned_drafts_.contains(held->second));
}

void SafetyRules::count_refusal(const room::State& state, const Answer& answer) {
  const Why why = answer.reason.why;
  count(SafetyCase::request_changed, why == Why::request_changed);
  count(SafetyCase::withdrawal_waits, why == Why::withdrawal_needs_senior);
  count(SafetyCase::lowering_refused, why == Why::follows_parent);
  if (why != Why::kept_preliminary && why != Why::awaits_review) return;
  const Exam* exam = state.exams().find(answer.exam);
  if (!exam || !is_supervised_reader(state.directory(), exam->reader)) return;
  count(why == Why::awaits_review ? SafetyCase::revision_waits : SafetyCase::signature_waits, true);
  count(SafetyCase::other_text_after_review, !reviewed_texts(state, *exam).empty());
}

void SafetyRules::fail(const char* invariant, std::string what, const room::State& state,
                       ExamId id) {
  if (state.scalars().level < Level{11}) return;
  what += family_history(state, id);
  findings_.add(invariant, std::move(what), state.scalars().index, id);
}

}  // namespace vigie::sim
