// What local rooms acknowledged and delivered, against the shared room's log and records.
#include <algorithm>
#include <set>

#include "tests/verify/checks.hpp"
#include "tests/verify/content.hpp"

namespace vigie::verify {
namespace {

class LocalEvidence {
 public:
  LocalEvidence(const Journals& journals, Verdict& verdict)
      : journals_(journals), verdict_(verdict) {
    for (const ReportText& text : journals.texts()) texts_.emplace(text.report, fnv(text.text));
    for (const ExamRecord& exam : journals.local_exams()) {
      for (const RecordedReport& report : exam.reports) texts_.emplace(report.id, fnv(report.text));
    }
    for (const ExamId exam : journals.recorded())
      has_erased_ = has_erased_ || journals.record(exam)->is_erased;
  }

  void check_answers(const History& local) {
    for (const AnswerLine& a : local.answers) {
      if (is_temporary(a.code)) continue;
      ++verdict_.answers;
      const Invoke& sent = local.invokes[a.invoke];
      const bool is_report = a.command == "sign" || a.command == "revise_report";
      if (a.code != Errc::ok || (!is_report && a.command != "submit")) {
        ++verdict_.answers_unchecked;
        continue;
      }
      const auto is_known = [&](std::uint64_t order) { return journals_.orders().contains(order); };
      const bool is_there = is_report ? texts_.contains({sent.report, sent.text})
                                      : std::ranges::all_of(sent.orders, is_known);
      if (!is_there && has_erased_ && journals_.first().value != 1) {
        ++verdict_.answers_unchecked;
        continue;
      }
      ++verdict_.answers_by_record;
      if (is_there) continue;
      ++verdict_.lost;
      verdict_.add("lost", local.at(a.place) + ": a local room answered " + std::string{a.command} +
                               " with ok, and the shared room does not have it");
    }
  }

  void check_deliveries(const Reports& reports) {
    if (!reports.kept) return;
    for (const ExamRecord& exam : journals_.local_exams()) {
      const bool is_signed =
          std::ranges::count(exam.reports, ReportKind::final_, &RecordedReport::kind) > 0;
      if (!is_signed || exam.number.empty() || journals_.recipients(exam.establishment) == 0u)
        continue;
      std::set<std::string> finals;
      for (const HospitalReport& r : reports.all) {
        const bool is_about_it = r.placer == exam.number && journals_.is_number_of(r.exam, exam);
        if (is_about_it && r.control == "RE" && r.status == "F") finals.insert(r.text);
      }
      const std::string name = "local exam " + std::to_string(exam.exam.value);
      if (finals.size() > 1)
        verdict_.add("two_finals", name + ": its hospital got differing final reports");
      // A report on an order that the shared room knew may be late, and is then not sent.
      if (finals.empty() && !journals_.was_submitted(exam.order) && !exam.copy_of) {
        verdict_.add("undelivered", name + ": its report did not arrive as final");
      }
    }
  }

 private:
  const Journals& journals_;
  Verdict& verdict_;
  std::set<std::pair<ReportId, std::uint64_t>> texts_;  ///< with the hash of the text
  bool has_erased_ = false;
};

}  // namespace

void check_local_rooms(const Journals& journals, const History& history, const Reports& reports,
                       Verdict& verdict) {
  LocalEvidence evidence{journals, verdict};
  for (const auto& [room, local] : history.local_rooms) {
    evidence.check_answers(*local);
    check_holders(*local, verdict);
  }
  evidence.check_deliveries(reports);
}

}  // namespace vigie::verify
