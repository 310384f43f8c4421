#include "nodes/vigie/text/exam_text.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <sstream>
#include <tuple>

#include "nodes/vigie/common/hours.hpp"
#include "nodes/vigie/text/french_terms.hpp"
#include "nodes/vigie/text/hospital_text.hpp"
#include "nodes/vigie/text/message_text.hpp"
#include "nodes/vigie/text/sayings.hpp"
#include "nodes/vigie/text/study_text.hpp"

namespace vigie::cli {
namespace {

/// One exam in one of two languages: English as programs' names are, French as at a desk.
class Page {
 public:
  Page(const Json& exam, Language language)
      : exam_(exam), is_french_(language == Language::french) {}

  std::string text() {
    write_head();
    if (exam_.value("archived", false)) {
      out_ << say("closed: read from the archive", "clos : lu dans les archives") << '\n';
    }
    for (const Json& change : exam_.value("stored_changes", Json::array())) {
      write_warning("stored_" + text_of(change));
    }
    write_withheld();
    for (const std::string& line : context_lines(context_of(exam_))) out_ << line << '\n';
    out_ << '\n';
    write_tasks();
    for (const std::string& line : message_lines(exam_, language())) out_ << line << '\n';
    write_timeline();
    write_reports();
    std::string all = out_.str();
    while (!all.empty() && all.back() == '\n') all.pop_back();
    return all;
  }

 private:
  Language language() const { return is_french_ ? Language::french : Language::english; }
  const char* say(const char* english, const char* french) const {
    return is_french_ ? french : english;
  }
  /// A name of the protocol, as `french` says it.
  template <class French>
  std::string named(const Json& row, const char* key, French french) const {
    return is_french_ ? french(field(row, key)) : field(row, key);
  }
  std::string named(const Json& row, const char* key, Group group) const {
    return is_french_ ? in_french(group, field(row, key)) : field(row, key);
  }
  /// "asked for: "
  std::string label(const char* english, const char* french) const {
    return std::string(say(english, french)) + say(": ", " : ");
  }

  std::string state() const {
    if (is_french_) return state_text(exam_);
    const std::string given = field(exam_, "given_to");
    return given.empty() ? field(exam_, "state") : "GIVEN TO DAY SERVICE (" + given + ')';
  }

  /// "  ENFANT"; of an adult nothing.
  std::string child() const {
    const std::string age = field(exam_, "age_class"), french = child_said(age);
    return french.empty() ? french : "  " + (is_french_ ? french : age);
  }

  std::string side() const {
    const std::string name = field(exam_, "side");
    return is_french_ || name.empty() ? side_text(name) : ", SIDE: " + name;
  }

  /// ", ordre A100"
  std::string order() const {
    const std::string number = field(exam_, "placer_order");
    if (number.empty()) return number;
    return ", " + (is_french_ ? order_text(exam_) : "order " + number);
  }

  std::string critical(const std::string& label, const std::string& code) const {
    return is_french_ ? critical_said(code) : label + code;
  }

  void write_head() {
    out_ << field(exam_, "exam") << "  " << state() << "  " << field(exam_, "urgency") << " ("
         << say("requested ", "demandé ") << field(exam_, "asked_urgency") << ')' << child() << "  "
         << named(exam_, "modality", Group::modality) << ' '
         << named(exam_, "region", Group::region) << side() << "  " << field(exam_, "protocol")
         << '\n'
         << field(exam_, "establishment") << order() << say(", received at ", ", reçu à ")
         << field(exam_, "origin_site");
    if (!field(exam_, "reader").empty()) write_reader();
    out_ << '\n';
    const bool is_asked = field(exam_, "state") == "NEEDS_INFO";
    const std::tuple<const char*, const char*, const char*> more[] = {
        {"procedure", "procedure", "demandé"},
        {"instructions", "instructions", "CONSIGNES"},
        {"dose", "dose", "dose"},
        {"callback_phone", "call back", "rappel"},
        {"agreement", "agreement", "accord"},
        {"reason", is_asked ? "question" : "reason", is_asked ? "question" : "motif"},
        {"reserved_for", "reserved for", "gardé pour"}};
    for (const auto& [key, english, french] : more) {
      const std::string text = is_french_ ? in_words(key) : field(exam_, key);
      if (!text.empty()) out_ << label(english, french) << text << '\n';
    }
    const std::string code = field(exam_, "critical");
    if (!code.empty()) out_ << critical("critical result: ", code) << '\n';
    for (const std::string& line : study_lines(exam_, language())) out_ << line << '\n';
  }

  void write_warning(const std::string& code) {
    out_ << presentation::label(Group::code, code, language()) << '\n';
  }

  /// Without this line, an empty side or question would read as if the hospital had given none.
  void write_withheld() {
    const std::string why = field(exam_, "withheld");
    if (why.empty()) return;
    out_ << say("patient, side and clinical data are not shown",
                "patient, côté et données cliniques masqués")
         << (why == "role" ? say(" to your role", " pour votre rôle")
                           : say("; state a reason with --reason", " ; ajoutez --reason MOTIF"))
         << '\n';
  }

  std::string in_words(const char* key) const {
    const std::string text = field(exam_, key);
    const std::string_view name = key;
    if (name == "procedure") return procedure_said(text);
    return name == "reason" ? noted(text) : text;
  }

  void write_reader() {
    const bool is_offered = field(exam_, "state") == "OFFERED";
    out_ << (is_offered ? say(", offered at ", ", proposé à ") : say(", read at ", ", lu à "))
         << field(exam_, "reading_site")
         << (is_offered ? say(" to ", ", à ") : say(" by ", " par ")) << field(exam_, "reader");
  }

  void write_tasks() {
    for (const Json& t : exam_.value("tasks", Json::array())) {
      out_ << label("to do", "à faire") << named(t, "task", Group::task) << say(", by ", ", par ")
           << named(t, "owner", Group::role) << say(", due ", " avant ") << clock(t, "due_at")
           << (t.value("overdue", false) ? say(", OVERDUE", ", EN RETARD") : "") << '\n';
    }
    for (const Json& n : notes_of(exam_)) {
      out_ << clock(n, "at") << ' ' << field(n, "by") << ", " << named(n, "event", Group::event)
           << say(": ", " : ") << field(n, "text") << '\n';
    }
    for (const Json& f : exam_.value("findings", Json::array())) {
      out_ << clock(f, "at") << ' ' << field(f, "engine") << ' ' << field(f, "version")
           << say(": ", " : ") << finding_text(f, language())
           << (f.value("raised", false) ? say(", urgency raised", ", urgence relevée") : "")
           << '\n';
    }
    for (const Json& child : exam_.value("children", Json::array())) {
      out_ << say("another reading: ", "autre lecture : ") << text_of(child) << '\n';
      write_opinion(text_of(child));
    }
    if (field(exam_, "parent").empty()) return;
    out_ << named(exam_, "purpose", Group::purpose) << say(" on ", " sur ")
         << field(exam_, "parent") << '\n';
  }

  void write_opinion(const std::string& child) {
    for (const Json& opinion : exam_.value("opinions", Json::array())) {
      if (field(opinion, "exam") != child) continue;
      out_ << "  " << label("question", "question") << field(opinion, "question") << '\n';
      if (field(opinion, "text").empty()) continue;
      out_ << "  " << say("answer by ", "réponse de ") << field(opinion, "reader") << '\n';
      write_quoted(field(opinion, "text"));
    }
  }

  void write_quoted(const std::string& text) {
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);) out_ << "  | " << line << '\n';
  }

  void write_timeline() {
    std::vector<std::vector<std::string>> rows = {{"INDEX", "AT", "EVENT", "BY", "SITE"}};
    if (is_french_) rows = {{"HEURE", "", "PAR", "VIA"}};
    // An import appends what happened in a local room.
    auto items = exam_.value("timeline", std::vector<Json>());
    std::stable_sort(items.begin(), items.end(),
                     [](const Json& a, const Json& b) { return field(a, "at") < field(b, "at"); });
    for (const Json& t : items) {
      std::vector<std::string> row = {named(t, "event", Group::event), field(t, "by"),
                                      field(t, "site")};
      row.insert(row.begin(), is_french_ ? clock(t, "at") : with_local_times(field(t, "at")));
      if (!is_french_) row.insert(row.begin(), field(t, "index"));
      rows.push_back(std::move(row));
    }
    write_table(out_, rows);
  }

  std::string kind_text(const Json& report) const {
    const std::string standing = presentation::report_standing(exam_, report);
    if (is_french_) return report_said(standing);
    return standing == field(report, "kind")
               ? standing
               : presentation::label(Group::report, standing, Language::english);
  }

  void write_reports() {
    for (const Json& r : exam_.value("reports", Json::array())) {
      out_ << say("report, ", "") << kind_text(r);
      if (r.value("version", 0) > 0) out_ << ", version " << field(r, "version");
      out_ << say(", by ", ", de ") << field(r, "author") << say(" at ", " via ")
           << field(r, "site") << ", " << clock(r, "at");
      if (!field(r, "critical").empty()) {
        out_ << ", " << critical("critical: ", field(r, "critical"));
      }
      out_ << (is_withdrawn(exam_, r) ? say(" (withdrawn)", " (retiré)") : "") << '\n';
      if (r.value("misses_change", false)) write_warning("misses_change");
      write_quoted(field(r, "text"));
    }
    for (const Json& d : exam_.value("deliveries", Json::array())) {
      const bool is_notice = d.value("version", 0) == 0;
      out_ << (is_notice ? say("refusal or cancellation notice", "avis de refus ou d'annulation")
                         : say("report version ", "compte rendu, version ") + field(d, "version"))
           << say(" to ", ", à ") << field(d, "recipient") << say(": ", " : ")
           << named(d, "state", Group::delivery) << ' ' << field(d, "detail") << '\n';
    }
  }

  const Json& exam_;
  const bool is_french_;
  std::ostringstream out_;
};

}  // namespace

std::string exam_text(const Json& exam, Language language) { return Page(exam, language).text(); }

std::string task_table(const Json& rows) {
  std::vector<std::vector<std::string>> table = {{"EXAM", "TASK", "OWNER", "DUE", ""}};
  for (const Json& row : rows) {
    for (const Json& task : row.value("tasks", Json::array())) {
      table.push_back({field(row, "exam"), field(task, "task"), field(task, "owner"),
                       clock(task, "due_at"), task.value("overdue", false) ? "OVERDUE" : ""});
    }
  }
  std::ostringstream out;
  if (table.size() > 1) write_table(out, table);
  return out.str();
}

std::string newest_note(const Json& exam, EventKind kind) {
  std::string text;
  for (const Json& note : exam.value("notes", Json::array())) {
    if (field(note, "event") == name_of(kind)) text = field(note, "text");
  }
  return text;
}

}  // namespace vigie::cli
