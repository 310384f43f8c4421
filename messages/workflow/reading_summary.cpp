#include "messages/workflow/reading_summary.hpp"

#include <utility>
#include <vector>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/support/text.hpp"
#include "messages/workflow/birth_date.hpp"
#include "messages/workflow/exam_name.hpp"
#include "messages/workflow/labels.hpp"
#include "messages/workflow/order_view.hpp"
#include "messages/workflow/report_view.hpp"
#include "messages/workflow/risks.hpp"

namespace vigie::presentation {
namespace {

class ReadingSummary {
 public:
  void add_patient(const replies::ExamDetail& exam) {
    const std::string side(exam.side == Side::none ? "" : name_of(exam.side));
    lines_.push_back(spaced({exam.placer_order, exam_name(exam, english)}) +
                     (side.empty() ? "" : ", side " + side) + " (" +
                     listed({exam.exam, std::string(name_of(exam.urgency))}) + ")");
    if (exam.purpose) add(named(Group::purpose, name_of(*exam.purpose)), exam.parent);
    if (exam.purpose == Purpose::region) add("Region", named(Group::region, name_of(exam.region)));
    const hl7::Sealed payload = hl7::unsealed(exam.sealed);
    const hl7::Identity& who = payload.identity;
    const std::string usual = who.usual_name == who.birth_name ? "" : who.usual_name;
    add("Patient",
        listed({spaced({who.birth_name, usual, who.given}),
                birth_and_age(who.birth_date, exam.received_at), who.sex, who.ipp, who.ins}));
    if (emphasis_of(Group::age, name_of(exam.age_class)) != Emphasis::none)
      add("WARNING", named(Group::age, name_of(exam.age_class)));
    add("Requester", listed({spaced({payload.requester.family, payload.requester.given}),
                             exam.establishment, exam.callback_phone}));
    for (const std::string& flag : exam.flags) {
      if (emphasis_of(Group::flag, flag) == Emphasis::warning)
        add("WARNING", named(Group::flag, flag));
    }
  }

  void add_order(const replies::ExamDetail& exam) {
    const replies::OrderView order = order_view(exam, english);
    for (const auto& line : order.stop) add("CHANGED", line);
    for (const auto& line : order.question) add("Question", line);
    for (const auto& hazard : order.hazards) {
      add(hazard.status == replies::HazardStatus::present ? "CAUTION" : "Safety",
          hazard_line(hazard, english));
    }
    for (const auto& item : order.warnings)
      add("WARNING", listed({named(Group::context, item.code), item.text}));
    for (const auto& item : order.items) add(named(Group::context, item.code), item.text);
    for (const auto& line : order.changes) add("Earlier change", line);
    for (const auto& line : order.other) add("Other", line);
    for (const auto& one : exchanges_of(exam))
      add(spaced({"Hospital's answer", one.question}), one.answer);
    add("Protocol", listed({exam.protocol, exam.instructions}));
    for (const auto& one : exam.checklist) add("Checklist, " + one.item, one.answer);
    for (const auto& one : exam.to_hospital) {
      if (one.receipt == replies::InstructionReceipt::pending)
        add("Not yet received by the hospital",
            listed({named(Group::instruction, name_of(one.kind)), one.text}));
    }
  }

  void add_images(const replies::ExamDetail& exam) {
    if (exam.images != 0) add("Images", std::to_string(exam.images));
    if (has_image_change(exam)) add("WARNING", std::string(image_change_question(english)));
    add("Dose", exam.dose);
    for (const auto& one : exam.prior_studies) add("Prior study", prior_line(one));
    for (const auto& one : exam.possible_priors)
      add("Prior study, POSSIBLY ANOTHER PATIENT'S", prior_line(one));
    for (const auto* results : {&exam.findings, &exam.possible_findings}) {
      for (const replies::FindingRow& one : *results) {
        const std::string_view verdict = one.verdict == Verdict::none ? "" : name_of(one.verdict);
        add("AI result of " + one.engine,
            listed({one.subject.empty() ? one.finding : one.subject, named(Group::verdict, verdict),
                    one.value, named(Group::verdict, one.caveat)}));
      }
    }
  }

  void add_messages(const replies::ExamDetail& exam) {
    for (const auto* messages : {&exam.parent_messages, &exam.messages}) {
      for (const replies::MessageRow& one : *messages) add("Message from " + one.from, one.text);
    }
  }

  void add_texts(const replies::ExamDetail& exam) {
    for (const auto& note : exam.notes) {
      // add_readings() has the questions that were asked on an original exam.
      if (note.event == EventKind::read_asked && !exam.opinions.empty() && exam.parent.empty())
        continue;
      add(listed({named(Group::event, note.extras.name("event", note.event)), note.by}), note.text);
    }
    for (const replies::ReportRow& one : exam.reports) {
      add("Draft by " + one.drafted_by.value_or(""), one.draft);
      add_text(listed({named(Group::report, report_standing(exam, one)), one.author}), one);
      if (one.misses_change) add("WARNING", outdated_warning(one, english));
      if (one.images_read != 0) add("WARNING", unread_images_warning(one.images_read, english));
    }
    for (const replies::RegionRow& one : exam.regions) {
      if (one.misses_change) add_text(listed({"LEFT OUT OF THE REPORT", one.author}), one);
    }
    if (!exam.critical_result) return;
    add("CRITICAL RESULT", exam.critical_result->finding);
    for (const auto& mark : exam.critical_result->marks)
      add(listed({"CRITICAL RESULT", mark.finding, mark.author}), mark.text);
  }

  void add_readings(const replies::ExamDetail& exam) {
    for (const replies::OpinionRow& one : exam.opinions) {
      add(spaced({named(Group::purpose, name_of(one.purpose)), one.exam}),
          listed({one.region ? named(Group::region, name_of(*one.region)) : "",
                  named(Group::state, name_of(one.state)), one.question}));
      if (!one.countersigned) add_text("Answer of " + one.reader, one);
    }
    if (exam.countersign)
      return add_text("To countersign, by " + exam.countersign->author, *exam.countersign);
    for (const auto& one : exam.under_review) add_text("To review, by " + one.author, one);
  }

  std::string text() const { return support::join(lines_, "\n"); }

 private:
  static constexpr Language english = Language::english;

  static std::string named(Group group, std::string_view name) {
    return label(group, name, english);
  }
  static std::string spaced(std::vector<std::string> parts) {
    return support::join_filled(std::move(parts), " ");
  }
  static std::string listed(std::vector<std::string> parts) {
    return support::join_filled(std::move(parts), ", ");
  }
  /// "born 2023-01-01, age 4". The age is on the day of the order.
  static std::string birth_and_age(std::string date, UtcTime ordered) {
    if (date.empty()) return {};
    if (date.size() >= 8 && date.find_first_not_of("0123456789") >= 8)
      date = date.substr(0, 4) + '-' + date.substr(4, 2) + '-' + date.substr(6, 2);
    const auto birth = read_birth_date(date, ordered, english);
    const int years = birth ? birth->years.value_or(-1) : -1;
    if (years < 0) return "born " + date;
    return "born " + date + ", age " + (years == 0 ? "under 1" : std::to_string(years));
  }
  static std::string prior_line(const replies::PriorStudy& study) {
    return listed({study.date, std::string(name_of(study.modality)), study.description});
  }

  /// Further lines of the value are indented, so that they cannot pass for other facts.
  void add(const std::string& heading, const std::string& value) {
    if (value.empty()) return;
    std::string& line = lines_.emplace_back(heading + ": ");
    for (const char c : value) {
      line += c == '\n' ? "\n    " : std::string(1, static_cast<unsigned char>(c) < ' ' ? ' ' : c);
    }
  }

  template <class Row>
  void add_text(const std::string& heading, const Row& row) {
    add(heading + (row.critical.empty() ? "" : ", CRITICAL (" + row.critical + ")"), row.text);
  }

  std::vector<std::string> lines_;
};

}  // namespace

std::string reading_summary(const replies::ExamDetail& exam, const replies::ExamDetail* original) {
  ReadingSummary summary;
  summary.add_patient(exam);
  summary.add_order(exam);
  summary.add_images(exam);
  summary.add_messages(exam);
  if (original) summary.add_texts(*original);
  summary.add_texts(exam);
  summary.add_readings(exam);
  return summary.text();
}

bool has_image_change(const replies::ExamDetail& exam) {
  bool is_accepted = false, has_changed = false;
  for (const replies::TimelineRow& item : exam.timeline) {
    switch (item.event) {
      case EventKind::read_accepted:
        is_accepted = true;
        has_changed = false;
        break;
      case EventKind::images_added:
      case EventKind::study_linked:
      case EventKind::study_gone:
      case EventKind::study_unlinked:
        has_changed = is_accepted;
        break;
      default:
        break;
    }
  }
  return has_changed && !is_final(exam.state);
}

std::string_view image_change_question(Language language) {
  return language == Language::french
             ? "les IMAGES ONT CHANGÉ depuis le début de la lecture : rechargez-les"
             : "the IMAGES HAVE CHANGED since the reading began: reload them";
}

}  // namespace vigie::presentation
