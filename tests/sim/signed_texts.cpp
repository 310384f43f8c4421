// I31: which texts a room has taken on, according to its commands, replies and imported records.
#include <algorithm>
#include <sstream>

#include "tests/sim/safety_rules.hpp"

namespace vigie::sim {
namespace {

/// The room ignores a forwarded text under a used id, and an imported line that it has under it.
/// @param line Empty: any words.
bool was_stored_before(const room::State& state, ExamId reading, ReportId id,
                       const std::string& line = {}) {
  const auto is_earlier = [&](const Report& one) {
    return one.id == id && one.index < state.scalars().index &&
           (line.empty() || written_lines(one.text).contains(line));
  };
  if (const room::ParkedReport* parked = state.parked().find(id)) return is_earlier(parked->report);
  const Exam* exam = state.exams().find(reading);
  return exam && (std::ranges::any_of(exam->reports, is_earlier) ||
                  std::ranges::any_of(exam->held_texts, is_earlier));
}

bool promises_storage(const Answer& answer) {
  const Why why = answer.reason.why;
  if (why == Why::kept_preliminary) return answer.code != Errc::not_holder;
  return answer.code == Errc::ok || why == Why::awaits_review || why == Why::report_kept ||
         why == Why::withdrawal_needs_senior;
}

/// The room stores such a text without sending it.
bool returns_text(Why why, bool countersigns) {
  return why == Why::request_changed || why == Why::side_unconfirmed ||
         (countersigns && (why == Why::reviewed_text_changed || why == Why::cannot_countersign));
}

/// The local room has not finished with this text of a child exam.
bool is_answer_pending(const Exam& parent, const Exam& child, const Report& answer) {
  const auto is_region = [&](const RegionText& one) {
    return one.reading == child.id && one.text.text == answer.text && !one.text.settled;
  };
  const auto is_instruction = [&](const Instruction& one) {
    return child.answer_for == Role::requester && one.is_pending() && one.text == answer.text;
  };
  return child.is_answer_unread || std::ranges::any_of(parent.regions, is_region) ||
         std::ranges::any_of(parent.to_hospital, is_instruction);
}

std::vector<Report> texts_to_hand_over(const Exam& parent, const Exam& reading) {
  if (is_ended_unread(parent.state) || is_ended_unread(reading.state)) return {};
  std::vector<Report> texts = reading.reports;
  texts.insert(texts.end(), reading.held_texts.begin(), reading.held_texts.end());
  std::erase_if(texts, [&](const Report& text) {
    if (reading.parent && text.version) return !is_answer_pending(parent, reading, text);
    const bool awaits_senior = text.kind == ReportKind::withdrawal && !text.version;  // no finding
    return text.settled || text.kind == ReportKind::preliminary || awaits_senior;
  });
  return texts;
}

}  // namespace

std::set<std::string> written_lines(const std::string& text) {
  std::set<std::string> lines;
  std::istringstream input(text);
  for (std::string line; std::getline(input, line);) {
    const bool is_heading =
        line == "ADDENDUM" || line.starts_with("COMPTE RENDU INCOMPLET") ||
        line.contains("(RPPS ") || line.contains("Non couvert par ce compte rendu") ||
        line.contains("en cours : RÉGION") || line.contains("en cours : AUTRES");
    if (!line.empty() && !is_heading) lines.insert(line);
  }
  return lines;
}

std::string typed_heading(bool is_notice, const std::string& words) {
  return (is_notice ? "COMPTE RENDU INCOMPLET. Lecture en cours : " : "RÉGION COU - LECTURE : ") +
         words;
}

Proposal with_quoted_headings(Proposal proposal) {
  const auto quote = []<class C>(C& command) {
    if constexpr (requires { command.side_check; }) {
      for (const bool is_notice : {false, true}) {
        const std::string start = '\n' + typed_heading(is_notice, "text");
        for (std::size_t at; (at = command.text.find(start)) != std::string::npos;)
          command.text.insert(at + 1, "> ");
      }
    }
  };
  auto* forwarded = std::get_if<FileReport>(&proposal.command);
  forwarded ? std::visit(quote, forwarded->report) : std::visit(quote, proposal.command);
  return proposal;
}

std::optional<TextRules::SentText> TextRules::text_in(const Entry& entry,
                                                      const room::Session* sender) {
  const auto* forwarded = std::get_if<FileReport>(&entry.command);
  std::optional<SentText> sent;
  const auto read = [&]<class C>(const C& command) {
    if constexpr (requires { command.critical; }) {
      sent = SentText{entry.state.resolve(command.exam), {}};
      Report& report = sent->report;
      report.id = command.report;
      report.text = command.text;
      report.critical = command.critical;
      report.kind = std::is_same_v<C, Sign> ? ReportKind::final_ : ReportKind::preliminary;
      if constexpr (requires { command.kind; }) report.kind = command.kind;
      if constexpr (requires { command.seen; }) sent->seen = command.seen;
      if constexpr (requires { command.countersigns; }) sent->countersigns = command.countersigns;
    }
  };
  forwarded ? std::visit(read, forwarded->report) : std::visit(read, entry.command);
  if (!sent || (!forwarded && (!sender || entry.answer.duplicate))) return std::nullopt;
  sent->report.author = forwarded ? forwarded->author : sender->person;
  sent->is_returned = returns_text(entry.answer.reason.why, static_cast<bool>(sent->countersigns));
  // A local room that has moved the exam answers so, whatever it has done with the text.
  const Exam* exam = entry.state.exams().find(sent->reading);
  sent->is_returned |= entry.answer.code == Errc::moved && exam && !exam->held_texts.empty() &&
                       exam->held_texts.back().settled &&
                       exam->held_texts.back().index == entry.state.scalars().index;
  if (!sent->is_returned && !promises_storage(entry.answer)) return std::nullopt;
  // A forwarded preliminary text may have been overtaken by its author's next one.
  sent->may_be_ignored =
      forwarded && (sent->report.kind == ReportKind::preliminary || entry.answer.text == "erased" ||
                    was_stored_before(entry.state, sent->reading, sent->report.id));
  return sent;
}

void TextRules::add_sent_lines(const Step& step, Family& family) {
  const SentText& sent = *step.sent;
  if (sent.may_be_ignored && sent.report.kind == ReportKind::preliminary)
    family.known_words.merge(written_lines(sent.report.text));
  if (sent.is_returned || sent.may_be_ignored) return;
  // One that waits for a senior (T78) has no finding, and the next withdrawal replaces it.
  const Exam* parent = step.find(step.parent);
  if (parent && std::ranges::any_of(parent->held_texts, [&](const Report& held) {
        return held.kind == ReportKind::withdrawal && held.id == sent.report.id;
      }))
    return;
  // A local copy comes with the regions that the shared room had.
  for (const RegionText& region : parent ? parent->regions : std::vector<RegionText>{}) {
    if (region.text.index < step.index()) family.known_words.merge(written_lines(region.text.text));
  }
  const bool is_submitted = step.entry.answer.reason.why == Why::kept_preliminary;
  for (const std::string& words : written_lines(sent.report.text)) {
    // A text that was edited from the whole report repeats the lines of colleagues.
    const bool is_quoted = !family.known_words.insert(words).second && words != sent.report.text;
    if (is_quoted || sent.report.kind == ReportKind::preliminary) continue;
    const auto was_discarded = [&](const RegionText& one) {
      return one.reading == sent.reading && one.text.settled && one.text.text == sent.report.text;
    };
    if (parent && std::ranges::any_of(parent->regions, was_discarded)) continue;
    family.lines.push_back({sent.reading, sent.report.author, words, step.index(), is_submitted});
  }
}

void TextRules::add_imported_lines(const Step& step, const std::vector<Exam>& local,
                                   Family& family) {
  const Exam& parent = local.front();
  std::set<std::tuple<ExamId, PersonId, std::string>> pending;
  for (const Exam& reading : local) {
    for (const Report& text : reading.reports) family.known_words.merge(written_lines(text.text));
    const room::ImportRecord* import = step.entry.state.imports().find(reading.id);
    if (!import) continue;
    for (const Report& text : texts_to_hand_over(parent, reading)) {
      for (const std::string& words : written_lines(text.text)) {
        pending.emplace(import->exam, text.author, words);
        if (!family.imported_lines.emplace(import->exam, text.author, words).second) continue;
        if (was_stored_before(step.entry.state, import->exam, text.id, words)) continue;
        family.lines.push_back({import->exam, text.author, words, step.index()});
        family.lines.back().imported_from = parent.id;
        count(SafetyCase::region_imported, reading.purpose == Purpose::region && text.version);
        count(SafetyCase::answer_imported, reading.is_answer_unread);
      }
    }
  }
  // The local room has dealt with these since an earlier import, under its own check.
  std::erase_if(family.lines, [&](const Line& line) {
    return line.imported_from == parent.id &&
           !pending.contains({line.reading, line.author, line.words});
  });
}

void TextRules::count_text(const Step& step) {
  const SentText& sent = *step.sent;
  const Why why = step.entry.answer.reason.why;
  count(SafetyCase::countersignature_stale, why == Why::reviewed_text_changed);
  count(SafetyCase::side_question_held, why == Why::side_unconfirmed);
  const Exam* parent = step.find(step.parent);
  if (!parent) return;
  const bool is_split = parent->regions.size() > 1;
  for (const Event& event : step.entry.effects.events) {
    count(SafetyCase::author_went_on, why == Why::kept_preliminary && event.exam != step.parent &&
                                          event.kind == EventKind::read_offered &&
                                          event.by == sent.report.author);
    count(SafetyCase::side_question_sent, event.kind == EventKind::task_opened &&
                                              event.text == name_of(TaskKind::unconfirmed_side));
    if (event.exam != step.parent) continue;
    if (event.kind == EventKind::report_returned) {
      count(event.state == ExamState::preliminary ? SafetyCase::returned_at_once
                                                  : SafetyCase::returned_to_queue,
            true);
    } else if (event.kind == EventKind::report_validated) {
      count(SafetyCase::report_countersigned, static_cast<bool>(sent.countersigns));
      count(SafetyCase::split_countersigned, is_split && sent.countersigns);
      count(SafetyCase::local_countersignature, sent.countersigns && parent->local.room);
      count(SafetyCase::completed_by_region, !sent.countersigns && sent.reading != step.parent);
    } else if (event.kind == EventKind::report_revised) {
      count(SafetyCase::revision_countersigned, static_cast<bool>(sent.countersigns));
      count(SafetyCase::split_corrected, is_split && sent.report.kind == ReportKind::correction);
    }
  }
}

}  // namespace vigie::sim
