#include "tests/sim/text_rules.hpp"

#include <algorithm>

#include "actors/core/room/rules/local_room.hpp"
#include "tests/sim/safety_rules.hpp"

namespace vigie::sim {
namespace {

bool has_line(const std::string& text, const std::string& words) {
  return ('\n' + text + '\n').find('\n' + words + '\n') != std::string::npos;
}

bool lists_task(const Exam* exam, TaskKind kind) {
  return exam && std::ranges::count(exam->tasks, kind, &Task::kind) > 0;
}

bool has_report_of_kind(const Exam& exam, ReportKind kind) {
  return std::ranges::count(exam.reports, kind, &Report::kind) > 0;
}

bool is_answer_of(const Exam* child, const std::string& words) {
  return child && child->parent && std::ranges::any_of(child->reports, [&](const Report& text) {
           return text.version && has_line(text.text, words);
         });
}

/// Searches the preliminary report, or the newest whole version and its addenda.
const Report* current_text_with(const Exam& exam, const std::string& words) {
  const Report* found = nullptr;
  for (const Report& text : exam.reports) {
    if (vigie::is_open(exam) ? text.kind != ReportKind::preliminary : !text.version) continue;
    if (text.kind == ReportKind::correction) found = nullptr;
    if (!found && has_line(text.text, words)) found = &text;
  }
  return found;
}

bool was_sent_to_hospital(const Exam& exam, const std::string& words) {
  const auto is_report = [&](const Report& text) {
    return text.kind != ReportKind::late && has_line(text.text, words);
  };
  const auto is_instruction = [&](const Instruction& one) { return has_line(one.text, words); };
  return std::ranges::any_of(exam.reports, is_report) ||
         std::ranges::any_of(exam.to_hospital, is_instruction);
}

bool has_region_by(const Exam& exam, ExamId reading, PersonId author) {
  return std::ranges::any_of(exam.regions, [&](const RegionText& one) {
    return one.reading == reading && one.text.author == author;
  });
}

/// That reading's or author's own text, or else any other that has these words.
const RegionText* stored_region(const Exam* exam, const auto& line) {
  if (!exam) return nullptr;
  const auto likeness = [&](const RegionText& one) {
    const bool is_its_reading = (one.reading ? one.reading : exam->id) == line.reading;
    return std::pair(one.text.author == line.author, is_its_reading);
  };
  const RegionText* found = nullptr;
  for (const RegionText& one : exam->regions) {
    if (has_line(one.text.text, line.words) && (!found || likeness(one) > likeness(*found)))
      found = &one;
  }
  return found;
}

ExamId parent_or_self(const room::State& state, ExamId id) {
  const Exam* exam = state.exams().find(state.resolve(id));
  return exam && exam->parent ? exam->parent : state.resolve(id);
}

}  // namespace

std::string family_history(const room::State& state, ExamId id) {
  std::string text = state.local_room() ? ", in a local room" : "";
  for (const auto& [member, slot] : state.exams().slots()) {
    if (member != id && slot.record.parent != id) continue;
    text += "; " + std::string(member == id ? "timeline" : name_of(slot.record.purpose));
    for (const TimelineItem& item : slot.record.timeline) {
      text += " " + std::to_string(item.index.value) + ":" +
              std::string(name_of(static_cast<EventKind>(item.event))) + "/" +
              std::to_string(item.by.value);
    }
  }
  return text;
}

void TextRules::check(const Entry& entry, SessionId session, std::set<ExamId> parents) {
  const room::State& state = entry.state;
  RoomTexts& known = rooms_[&state];
  const LogIndex index = state.scalars().index;
  if (std::exchange(known.index, index) >= index) known.families.clear();  // a new replay
  if (state.scalars().level < Level{12}) return;
  check_imports(entry, known);
  for (const Event& event : entry.effects.events) {
    if (event.kind == EventKind::exam_removed) known.families.erase(event.exam);
  }
  const room::Session* sender = state.sessions().find(session);
  const std::optional<SentText> sent = text_in(entry, sender);
  const ExamId named = parent_or_self(state, sent ? sent->reading : entry.answer.exam);
  parents.insert(named);
  for (const room::ArchivedExam& closed : entry.effects.archive) parents.insert(closed.exam);
  for (const ExamId id : parents) {
    const Step step{entry, id, id == named ? sender : nullptr,
                    id == named && sent ? &*sent : nullptr};
    Family& family = known.families[id];
    release_lines(step, family);
    if (step.sent) add_sent_lines(step, family), count_text(step);
    check_lines(step, family);
    check_marks(step, family);
  }
}

void TextRules::check_imports(const Entry& entry, RoomTexts& known) {
  const auto* command = std::get_if<ImportExams>(&entry.command);
  if (!command || entry.answer.code != Errc::ok || entry.answer.duplicate) return;
  for (const std::string& record : command->records) {
    const auto transfer = room::read_transfer(record);
    const auto* import = transfer ? entry.state.imports().find(transfer->exams[0].id) : nullptr;
    if (!import || import->revision > transfer->revision) continue;
    const Step step{entry, import->exam, nullptr, nullptr, &transfer->exams[0]};
    const bool may_be_erased = !step.find(step.parent) && entry.state.forgotten().changed;
    if (may_be_erased) continue;
    Family& family = known.families[step.parent];
    release_lines(step, family);
    add_imported_lines(step, transfer->exams, family);
    check_lines(step, family);
    check_marks(step, family);
  }
}

/// The entry brings a text that may replace the line, from an author who knew it.
bool TextRules::is_superseded(const Step& step, const Line& line) {
  if (const Exam* local = step.imported) {
    if (line.place == Place::held)
      return std::ranges::count(local->reports, line.author, &Report::author) > 0;
    // The hospital has had the submitted text, and I15 covers an exam that two rooms have read.
    if (line.is_submitted) return !local->reports.empty();
    // A person in the local room has discarded the outdated region.
    const RegionText* region = stored_region(local, line);
    if (region && region->text.settled) return true;
    return line.is_region && std::ranges::any_of(local->regions, [&](const RegionText& copy) {
             return copy.reading == line.reading && !has_line(copy.text.text, line.words) &&
                    copy.text.kind == ReportKind::final_;
           });
  }
  if (!step.sent) return false;
  const SentText& sent = *step.sent;
  if (line.place == Place::unread) return sent.seen >= line.since;
  if (sent.is_returned) return false;
  if (sent.countersigns) return sent.countersigns >= line.since;
  const bool is_own = sent.report.author == line.author;
  if (line.place == Place::held) return is_own;
  if (sent.reading != step.parent) return false;
  if (line.is_submitted) return true;  // the exam's reader is shown its preliminary report
  if (!line.is_region && line.place != Place::outdated) return false;
  const bool edits_whole_report = sent.report.text.contains("(RPPS ");
  return sent.report.kind == ReportKind::correction && (is_own || edits_whole_report);
}

/// The person for whom the line waited has decided.
bool TextRules::is_dealt_with(const Step& step, const Line& line) {
  const SettleLate* choice = step.done<SettleLate>();
  if (choice && line.is_submitted) return true;
  const RegionText* region = stored_region(step.find(step.parent), line);
  // Of a discarded region that has an addendum, only the addendum remains.
  const bool is_discarded = region ? region->text.settled : line.place == Place::outdated;
  if (is_discarded && step.closes(TaskKind::ack_change)) return true;
  switch (line.place) {
    case Place::late:
      // The adopted text of a child exam must still reach the parent.
      if (choice) return !choice->adopt || step.entry.answer.exam == step.parent;
      return step.closes(TaskKind::settle_late) || step.closes(TaskKind::local_conflict);
    case Place::held:
      return step.closes(TaskKind::unsent_revision);
    case Place::unread:
      return step.closes(TaskKind::unread_answer) || step.closes(TaskKind::local_conflict);
    default:
      return false;
  }
}

/// A text that is sent twice is stored once, so this dates the line from its first arrival.
TextRules::Place TextRules::waiting_place(const Step& step, Line& line) {
  const auto holds_it = [&](const Report& text) {
    if (text.settled || !has_line(text.text, line.words)) return false;
    line.since = std::min(line.since, text.index);
    return true;
  };
  const Exam *parent = step.find(step.parent), *reading = step.find(line.reading);
  if (is_answer_of(reading, line.words)) {
    if (line.place == Place::nowhere)
      line.since = std::ranges::find(reading->reports, ReportKind::final_, &Report::kind)->index;
    // Until the signature, the read-back shows it to the exam's reader.
    const bool has_owner = parent && std::ranges::count(parent->children, line.reading) > 0 &&
                           (vigie::is_open(*parent) || lists_task(parent, TaskKind::unread_answer));
    if ((reading->is_answer_unread && has_owner) || lists_task(reading, TaskKind::local_conflict))
      return Place::unread;
  }
  for (const Exam* exam : {reading, parent}) {
    if (!exam || !has(exam->flags, ExamFlag::late_report)) continue;
    for (const Report& text : exam->reports) {
      if (text.kind == ReportKind::late && holds_it(text)) return Place::late;
    }
  }
  for (const auto& [id, slot] : step.entry.state.parked().slots()) {
    const bool is_here = slot.record.exam == line.reading || slot.record.exam == step.parent;
    // Every parked report is the duty head's task, and I11 checks that it is kept.
    const Report& text = slot.record.report;
    // A parked text is never sent, so its headings are not quoted.
    const bool has_heading =
        line.words.starts_with("> ") && text.text.contains(line.words.substr(2));
    if (is_here && (holds_it(text) || has_heading)) return Place::finished;
  }
  // T74: the report leaves out what a change has outdated, and the text returns to a reader.
  if (const RegionText* region = stored_region(parent, line)) {
    const bool is_read_again = !region->reading && vigie::is_open(*parent) &&
                               !parent->submission.since && parent->stops.count > 0;
    if (is_read_again) return Place::finished;
    // Once the order has changed back, the region waits for the exam's next text.
    const bool fits_again = line.place == Place::outdated && vigie::is_open(*parent);
    if (fits_again || lists_task(parent, TaskKind::ack_change)) return Place::outdated;
  }
  if (!lists_task(parent, TaskKind::unsent_revision)) return Place::nowhere;
  for (const Report& text : parent->held_texts) {
    // A review that only repeats the held text adds nothing to it.
    if (holds_it(text) && reading != parent) return Place::finished;
    if (holds_it(text) && text.author == line.author) return Place::held;
  }
  return Place::nowhere;
}

TextRules::Place TextRules::place_of(const Step& step, Line& line) {
  const Exam *parent = step.find(step.parent), *reading = step.find(line.reading);
  for (const Exam* exam : {parent, reading}) {
    if (exam && is_ended_unread(exam->state)) return Place::finished;
  }
  if (!parent && line.place == Place::current_report) return Place::finished;
  line.is_region |= is_answer_of(reading, line.words) && reading->purpose == Purpose::region;
  if (line.place == Place::outdated && parent &&
      has_report_of_kind(*parent, ReportKind::withdrawal))
    return Place::finished;
  if (parent && (line.is_region || line.is_submitted)) {
    if (line.place == Place::current_report && has_report_of_kind(*parent, ReportKind::withdrawal))
      return Place::finished;
    if (const Report* current = current_text_with(*parent, line.words)) {
      // A colleague may have written the same words, while the region itself is a late text.
      const bool is_colleagues =
          line.is_region && !has_region_by(*parent, line.reading, line.author);
      if (is_colleagues && waiting_place(step, line) == Place::late) return Place::late;
      line.since = std::min(line.since, current->index);
      return line.is_region || !current->version ? Place::current_report : Place::finished;
    }
  } else if (parent && was_sent_to_hospital(*parent, line.words)) {
    return Place::finished;
  }
  return waiting_place(step, line);
}

void TextRules::release_lines(const Step& step, Family& family) {
  std::erase_if(family.lines, [&](const Line& line) {
    const bool was_shown = is_superseded(step, line), is_decided = is_dealt_with(step, line);
    count(SafetyCase::answer_seen, was_shown && line.place == Place::unread);
    count(SafetyCase::answer_task_closed, is_decided && line.place == Place::unread);
    return was_shown || is_decided;
  });
}

void TextRules::check_lines(const Step& step, Family& family) {
  for (Line& line : family.lines) {
    const Place before = std::exchange(line.place, place_of(step, line));
    if (line.place == before && before != Place::nowhere) continue;
    if (line.place == Place::unread && before == Place::late) line.since = step.index();
    count(SafetyCase::region_outdated, line.place == Place::outdated);
    count(SafetyCase::region_sent, line.is_region && line.place == Place::current_report);
    const Exam* reading = step.find(line.reading);
    count(SafetyCase::second_opinion_sent,
          line.place == Place::finished && reading && reading->answer_for == Role::requester);
    if (line.place != Place::nowhere) continue;
    fail(step, "\"" + line.words + "\", signed by " + std::to_string(line.author.value) + " at " +
                   std::to_string(line.since.value) + (line.is_region ? " for a region" : "") +
                   ", is neither delivered, superseded nor waited on");
  }
  std::erase_if(family.lines, [](const Line& line) {
    return line.place == Place::finished || line.place == Place::nowhere;
  });
}

void TextRules::fail(const Step& step, const std::string& what) {
  findings_.add("I31",
                what + " after " + std::string(name_of(step.entry.command)) +
                    family_history(step.entry.state, step.parent),
                step.index(), step.parent);
}

}  // namespace vigie::sim
