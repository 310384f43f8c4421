#include "nodes/vigie/text/exam_text.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <sstream>
#include <tuple>

#include "messages/support/text.hpp"
#include "messages/support/timestamps.hpp"
#include "messages/workflow/exam_name.hpp"
#include "messages/workflow/order_view.hpp"
#include "messages/workflow/report_review.hpp"
#include "messages/workflow/report_view.hpp"
#include "nodes/vigie/common/cli.hpp"
#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/text/checklist_text.hpp"
#include "nodes/vigie/text/hospital_text.hpp"
#include "nodes/vigie/text/message_text.hpp"
#include "nodes/vigie/text/offer.hpp"
#include "nodes/vigie/text/sayings.hpp"
#include "nodes/vigie/text/study_text.hpp"
#include "nodes/vigie/text/wait_text.hpp"

namespace vigie::cli {
namespace {

/// One exam in one of two languages: English as programs' names are, French as at a desk.
class Page {
 public:
  Page(const replies::ExamDetail& exam, Language language)
      : exam_(exam), is_french_(language == Language::french) {}

  std::string text() {
    write_head();
    if (exam_.archived.value_or(false)) {
      out_ << say("closed: read from the archive", "clos : lu dans les archives") << '\n';
    }
    for (const auto& change : exam_.stored_changes.value_or(std::vector<std::string>())) {
      write_warning("stored_" + change);
    }
    write_withheld();
    for (const std::string& line : order_lines(presentation::order_view(exam_)))
      out_ << line << '\n';
    out_ << '\n';
    for (const auto& wait : exam_.waits) out_ << wait_line(wait, language()) << '\n';
    for (const auto& one : exam_.to_hospital) out_ << instruction_line(one, language()) << '\n';
    write_tasks();
    for (const std::string& line : message_lines(exam_, language())) out_ << line << '\n';
    for (const std::string& line : message_lines(with_parent_messages(exam_), language()))
      out_ << exam_.parent << ", " << line << '\n';
    write_timeline();
    write_reports();
    std::string all = printable(out_.str());
    while (!all.empty() && all.back() == '\n') all.pop_back();
    return all;
  }

 private:
  Language language() const { return is_french_ ? Language::french : Language::english; }
  const char* say(const char* english, const char* french) const {
    return is_french_ ? french : english;
  }
  /// The name itself in English, and its label in French.
  std::string named(Group group, std::string_view name) const {
    return is_french_ ? in_french(group, name) : std::string(name);
  }
  /// "asked for: "
  std::string label(const char* english, const char* french) const {
    return std::string(say(english, french)) + say(": ", " : ");
  }

  std::string state() const {
    if (is_french_) return state_text(exam_);
    const std::string& given = exam_.given_to;
    return given.empty() ? exam_.extras.name("state", exam_.state)
                         : "GIVEN TO DAY SERVICE (" + given + ')';
  }

  /// "  ENFANT"; of an adult nothing.
  std::string child() const {
    const std::string age(name_of(exam_.age_class)), french = child_said(age);
    return french.empty() ? french : "  " + (is_french_ ? french : age);
  }

  std::string kind() const {
    if (is_french_) return presentation::exam_name(exam_);
    return exam_.extras.name("modality", exam_.modality) + ' ' +
           exam_.extras.name("region", exam_.region);
  }

  std::string side() const {
    const std::string name = exam_.extras.name("side", exam_.side);
    return is_french_ || name.empty() ? side_text(name) : ", SIDE: " + name;
  }

  /// ", ordre A100"
  std::string order() const {
    const std::string& number = exam_.placer_order;
    if (number.empty()) return number;
    return ", " + (is_french_ ? order_text(exam_) : "order " + number);
  }

  std::string critical(const std::string& label, const std::string& code) const {
    return is_french_ ? critical_said(code) : label + code;
  }

  void write_head() {
    out_ << exam_.exam << "  " << state() << "  " << name_of(exam_.urgency) << " ("
         << say("requested ", "demandé ") << name_of(exam_.asked_urgency) << ')' << child() << "  "
         << kind() << side() << "  " << exam_.protocol << '\n'
         << exam_.establishment << order() << say(", received at ", ", reçu à ")
         << exam_.origin_site;
    if (!exam_.reader.empty()) write_reader();
    out_ << '\n';
    const bool is_asked = exam_.state == ExamState::needs_info;
    const std::tuple<const char*, const char*, std::string> more[] = {
        {"procedure", "", is_french_ ? "" : exam_.procedure},
        {"instructions", "CONSIGNES", exam_.instructions},
        {"dose", "dose", exam_.dose},
        {"call back", "rappel", exam_.callback_phone},
        {"agreement", "accord", exam_.agreement},
        {is_asked ? "question" : "reason", is_asked ? "question" : "motif",
         is_french_ ? noted(exam_.reason) : exam_.reason},
        {"reserved for", "gardé pour", exam_.reserved_for}};
    for (const auto& [english, french, text] : more) {
      if (!text.empty()) out_ << label(english, french) << text << '\n';
    }
    if (const auto text = checklist_text(exam_, language()); !text.empty()) out_ << text << '\n';
    if (exam_.critical_result) {
      out_ << critical_line(exam_, language()) << marks_text(*exam_.critical_result, language())
           << '\n';
    } else if (!exam_.critical.empty()) {
      out_ << critical("critical result: ", exam_.critical) << '\n';
    }
    for (const std::string& line : study_lines(exam_, language())) out_ << line << '\n';
  }

  void write_warning(const std::string& code) {
    out_ << presentation::label(Group::code, code, language()) << '\n';
  }

  /// Without this line, an empty side or question would read as if the hospital had given none.
  void write_withheld() {
    if (!exam_.withheld) return;
    out_ << say("patient, side and clinical data are not shown",
                "patient, côté et données cliniques masqués")
         << (exam_.withheld == replies::Withheld::role
                 ? say(" to your role", " pour votre rôle")
                 : say("; state a reason with --reason", " ; ajoutez --reason MOTIF"))
         << '\n';
  }

  void write_reader() {
    const bool is_offered = exam_.state == ExamState::offered;
    out_ << (is_offered ? say(", offered at ", ", proposé à ") : say(", read at ", ", lu à "))
         << exam_.reading_site << (is_offered ? say(" to ", ", à ") : say(" by ", " par "))
         << exam_.reader;
  }

  void write_tasks() {
    for (const auto& t : exam_.tasks) {
      out_ << label("to do", "à faire") << named(Group::task, t.extras.name("task", t.task))
           << say(", by ", ", par ") << named(Group::role, t.extras.name("owner", t.owner))
           << say(", due ", " avant ") << seconds_text(t.due_at)
           << (t.overdue ? say(", OVERDUE", ", EN RETARD") : "") << '\n';
      if (!t.phone.empty()) out_ << "  " << label("phone", "téléphone") << t.phone << '\n';
      for (const auto& item : t.say)
        out_ << "  " << label("say", "à dire") << call_item_text(item, language()) << '\n';
    }
    for (const auto& n : notes_of(exam_)) {
      if (is_french_ && n.event == EventKind::procedure_changed) continue;  // worded with the order
      out_ << seconds_text(n.at) << ' ' << n.by << ", "
           << named(Group::event, n.extras.name("event", n.event)) << say(": ", " : ") << n.text
           << '\n';
    }
    auto findings = exam_.findings;
    findings.insert(findings.end(), exam_.possible_findings.begin(), exam_.possible_findings.end());
    for (const auto& f : findings) {
      out_ << seconds_text(f.at) << ' ' << f.engine << ' ' << f.version << say(": ", " : ")
           << finding_text(f, language())
           << (f.caveat.empty() ? ""
                                : ", " + presentation::label(Group::verdict, f.caveat, language()))
           << (f.raised ? say(", urgency raised", ", urgence relevée") : "") << '\n';
    }
    for (const auto& child : exam_.children) {
      out_ << say("another reading: ", "autre lecture : ") << child << '\n';
      write_opinion(child);
    }
    if (exam_.parent.empty()) return;
    out_ << named(Group::purpose, name_of(exam_.purpose.value_or(Purpose::none)))
         << say(" on ", " sur ") << exam_.parent << '\n';
    for (const auto& opinion : exam_.opinions) write_opinion(opinion.exam);
  }

  void write_opinion(const std::string& child) {
    for (const auto& opinion : exam_.opinions) {
      if (opinion.exam != child) continue;
      out_ << "  " << label("question", "question") << opinion.question << '\n';
      if (opinion.text.empty()) continue;
      out_ << "  " << say("answer by ", "réponse de ") << opinion.reader;
      if (!opinion.critical.empty()) out_ << ", " << critical("critical: ", opinion.critical);
      out_ << (opinion.unread_by ? say(", UNREAD", ", NON LUE") : "") << '\n';
      write_quoted(opinion.text);
    }
  }

  void write_quoted(const std::string& text) {
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) out_ << "  | " << line << '\n';
  }

  void write_changes(const std::vector<replies::ReportChange>& changes) {
    if (!changes.empty()) out_ << changes_text(changes, language()).substr(1) << '\n';
  }

  void write_timeline() {
    std::vector<std::vector<std::string>> rows = {{"INDEX", "AT", "EVENT", "BY", "SITE"}};
    if (is_french_) rows = {{"HEURE", "", "PAR", "VIA"}};
    // An import appends what happened in a local room.
    auto items = exam_.timeline;
    // Two rooms' tasks and deliveries would double its length. Both have their own lists.
    std::erase_if(items, [&](const replies::TimelineRow& t) {
      using enum EventKind;
      return exam_.has(ExamFlag::local) && (t.event == task_opened || t.event == task_closed ||
                                            t.event == delivery_owed || t.event == delivery_acked);
    });
    std::ranges::stable_sort(items, {}, &replies::TimelineRow::at);
    for (const auto& t : items) {
      std::vector<std::string> row = {named(Group::event, t.extras.name("event", t.event)), t.by,
                                      t.site};
      row.insert(row.begin(),
                 is_french_ ? seconds_text(t.at) : with_local_times(support::iso_utc(t.at)));
      if (!is_french_) row.insert(row.begin(), std::to_string(t.index.value));
      rows.push_back(std::move(row));
    }
    write_table(out_, rows);
  }

  std::string kind_text(const replies::ReportRow& report) const {
    const std::string standing = presentation::report_standing(exam_, report);
    if (is_french_) return report_said(standing);
    return standing == name_of(report.kind)
               ? standing
               : presentation::label(Group::report, standing, Language::english);
  }

  /// For a user who may confirm this text for the changed order.
  void warn_of_opposite_side(const std::string& text) {
    const auto review = presentation::review_report({exam_.side, exam_.sealed}, text, false);
    if (!review) return;
    for (const auto& [code, question] : review->questions) {
      if (code == presentation::opposite_side)
        out_ << label("WARNING", "ATTENTION") << question.in(language()) << '\n';
    }
  }

  void write_reports() {
    for (const auto& r : exam_.under_review) {
      out_ << label("to review", "à relire") << kind_text(r) << ", " << r.author << '\n';
      write_quoted(r.text);
    }
    for (const auto& r : exam_.reports) {
      out_ << say("report, ", "") << kind_text(r);
      if (r.version.value > 0) out_ << ", version " << r.version.value;
      out_ << say(", by ", ", de ") << r.author << say(" at ", " via ") << r.site << ", "
           << seconds_text(r.at);
      if (!r.critical.empty()) {
        out_ << ", " << critical("critical: ", r.critical);
      }
      out_ << (is_withdrawn(exam_, r) ? say(" (withdrawn)", " (retiré)") : "") << '\n';
      if (r.misses_change)
        out_ << on_one_line(presentation::outdated_warning(r, language())) << '\n';
      if (r.misses_change) warn_of_opposite_side(r.text);
      if (r.images_read != 0)
        out_ << presentation::unread_images_warning(r.images_read, language()) << '\n';
      write_changes(presentation::report_changes(exam_, r));
      write_quoted(r.text);
      if (!r.dropped_passages.empty()) write_warning("dropped_passages");
      write_changes(r.dropped_passages);
      if (!r.drafted_by) continue;
      out_ << "  " << say("countersigned; drafted by ", "contresigné ; rédigé par ")
           << *r.drafted_by << '\n';
      write_changes(presentation::draft_changes(r));
    }
    for (const auto& region : exam_.regions) {
      if (!region.misses_change) continue;
      out_ << say("LEFT OUT OF THE REPORT, by ", "ABSENT DU COMPTE RENDU, de ") << region.author
           << '\n';
      write_warning("misses_change");
      warn_of_opposite_side(region.text);
      write_quoted(region.text);
    }
    for (const auto& d : exam_.deliveries) {
      const bool is_preliminary =
          d.version && exam_.has(ExamFlag::goes_preliminary) && !exam_.has(ExamFlag::moved);
      out_ << (is_preliminary ? say("preliminary report", "compte rendu préliminaire")
                              : presentation::message_name(d, language()))
           << say(" to ", ", à ") << d.recipient << say(": ", " : ")
           << named(Group::delivery, d.extras.name("state", d.state)) << ' ' << d.detail;
      if (d.retrying) out_ << ", " << named(Group::delivery, "retrying");
      if (!d.patient_id.empty()) out_ << " (patient " << on_one_line(d.patient_id) << ')';
      out_ << '\n';
    }
  }

  const replies::ExamDetail& exam_;
  const bool is_french_;
  std::ostringstream out_;
};

/// "pas libres : anne, bruno ; hors du tableau de garde : lea"
std::string exclusions_text(const replies::ReadersByFilter& readers) {
  std::vector<std::string> parts;
  for (const auto& [filter, names] : readers) {
    parts.push_back(in_french(Group::filter, filter) + " : " + support::join(names, ", "));
  }
  return support::join(parts, " ; ");
}

std::string wait_text(const replies::RoutingWait& wait) {
  return fmt::format("attend un lecteur depuis {}{}. {}", seconds_text(wait.since),
                     wait.reserved_for.empty() ? "" : ", gardé pour " + wait.reserved_for,
                     wait.readers.empty() ? "Personne n'est à un poste de lecture"
                                          : exclusions_text(wait.readers));
}

std::string direction_text(const std::string& reader, const replies::RoutingDirection& direction) {
  return fmt::format("{} : confié par le chef de garde{}{}", reader,
                     direction.by.empty() ? "" : ", " + direction.by,
                     direction.reason.empty() ? "" : " (" + direction.reason + ')');
}

std::string decision_text(const replies::RoutingDecision& decision) {
  std::string text = decision.reader;
  if (!decision.candidates.empty()) text += " (" + decision.candidates.front().site + ')';
  text += decision.by_reader
              ? fmt::format(" : libre, et c'était le premier à sa portée, de {} en attente",
                            decision.waiting)
              : fmt::format(" : le mieux placé de {}", decision.candidates.size());
  if (!decision.readers.empty()) text += ". Les autres, " + exclusions_text(decision.readers);
  return text;
}

}  // namespace

std::string exam_text(const replies::ExamDetail& exam, Language language) {
  return Page(exam, language).text();
}

std::string changes_text(const std::vector<replies::ReportChange>& changes, Language language) {
  std::string text;
  const auto add = [&](const char* heading, const std::vector<replies::TextRun>& runs) {
    text += fmt::format("\n  {}{}", heading, runs.empty() ? "-" : "");
    for (const auto& run : runs) text += run.changed ? '[' + run.text + ']' : run.text;
  };
  for (const replies::ReportChange& change : changes) {
    add(language == Language::french ? "avant : " : "before: ", change.before);
    add(language == Language::french ? "après : " : "after: ", change.after);
  }
  return text;
}

replies::ExamDetail with_parent_messages(const replies::ExamDetail& reading) {
  replies::ExamDetail original;
  original.exam = reading.parent;
  original.messages = reading.parent_messages;
  return original;
}

std::string why_text(const replies::Explanation& why, const replies::ExamDetail& exam) {
  if (why.waits) return why.exam + ' ' + wait_text(*why.waits);
  const UtcTime since = why.since.value_or(UtcTime{});
  if (!since && (why.directed || !why.decisions.empty())) {
    const std::string choice = why.directed ? direction_text(why.reader, *why.directed)
                                            : decision_text(why.decisions.back());
    return fmt::format("{} est allé à {}. À présent : {}", why.exam, choice, state_text(exam));
  }
  const std::string reason = why.reason.value_or("");
  return fmt::format("{} : {}{}{}", why.exam, state_text(exam),
                     since ? " depuis " + seconds_text(since) : "",
                     reason.empty() ? "" : " (" + noted(reason) + ')');
}

std::string task_table(const std::vector<replies::ExamRow>& rows) {
  std::vector<std::vector<std::string>> table = {{"EXAM", "TASK", "OWNER", "DUE", ""}};
  for (const auto& row : rows) {
    for (const auto& task : row.tasks) {
      table.push_back({row.exam, task.extras.name("task", task.task),
                       task.extras.name("owner", task.owner), seconds_text(task.due_at),
                       task.overdue ? "OVERDUE" : ""});
    }
  }
  std::ostringstream out;
  if (table.size() > 1) write_table(out, table);
  return out.str();
}

std::string newest_note(const replies::ExamDetail& exam, EventKind kind) {
  std::string text;
  for (const auto& note : exam.notes) {
    if (note.event == kind) text = note.text;
  }
  return text;
}

}  // namespace vigie::cli
