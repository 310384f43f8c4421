#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <tuple>

#include "messages/types/base/holds.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/protocol/batch.hpp"
#include "tests/verify/checks.hpp"
#include "tests/verify/content.hpp"
#include "tests/verify/joint_reports.hpp"
#include "tests/verify/linear/history.hpp"

namespace vigie::verify {
namespace {

class HospitalSide {
 public:
  HospitalSide(const Journals& journals, const History& history, const Reports& reports,
               Verdict& verdict)
      : journals_(journals),
        reports_(reports),
        verdict_(verdict),
        signs_(final_signs(journals, history)) {
    for (const ReportText& text : journals.texts()) texts_[text.exam].push_back(&text);
    learn_orders(history);
    learn_children(history);
  }

  void run() {
    for (const HospitalReport& r : reports_.all) check(r);
    if (!reports_.kept) no_listener();
    for (const auto& [index, exam] : signs_.known) {
      if (!arrived_.contains(index)) owed(exam, "signed", index);
    }
    for (const AckedDelivery& d : journals_.acked()) {
      if (d.version && !delivered_.contains(d.exam)) owed(d.exam, "acknowledged", d.index);
    }
    verdict_.reports_delivered = delivered_.size();
  }

 private:
  void learn_orders(const History& history) {
    for (const AnswerLine& a : history.answers) {
      if (a.command != "submit" || a.code != Errc::ok) continue;
      const auto& orders = history.invokes[a.invoke].orders;
      const std::vector<ExamId> exams = a.exams.empty() ? std::vector{a.exam} : a.exams;
      for (std::size_t i = 0; i < std::min(orders.size(), exams.size()); ++i) {
        order_of_[exams[i]] = orders[i];
      }
    }
    std::map<LogIndex, std::vector<ExamId>> submitted;
    for (const EventLine& e : history.events) {
      if (e.view || e.kind != EventKind::request_submitted) continue;
      auto& exams = submitted[e.index];
      if (std::find(exams.begin(), exams.end(), e.exam) == exams.end()) exams.push_back(e.exam);
    }
    for (auto& [index, exams] : submitted) {
      const auto orders = journals_.submits().find(index);
      if (orders == journals_.submits().end() || orders->second.size() != exams.size()) continue;
      std::sort(exams.begin(), exams.end());  // numbered in the order of the message
      for (std::size_t i = 0; i < exams.size(); ++i) order_of_[exams[i]] = orders->second[i];
    }
  }

  /// Readings once more, by who asked for them, by what was shown of them, and by their records.
  void learn_children(const History& history) {
    for (const AnswerLine& a : history.answers) {
      if (a.command == "ask_read" && a.code == Errc::ok) children_.insert(a.exam);
      if (a.command == "sign" && a.code == Errc::wrong_state) waiting_.insert(a.index);
    }
    for (const ReportText& text : journals_.texts()) {
      if (is_countersignature(journals_, text.index)) perhaps_children_.insert(text.exam);
    }
    for (const ExamId exam : journals_.recorded()) {
      if (journals_.record(exam)->number.empty()) children_.insert(exam);
    }
    std::map<ExamId, const EventLine*> first;
    for (const EventLine& e : history.events) {
      const EventLine*& known = first[e.exam];
      if (!e.view && e.exam && (!known || e.index < known->index)) known = &e;
    }
    for (const auto& [exam, e] : first) {  // an exam with an order began with its order
      const bool asked = e && e->kind == EventKind::read_asked;
      if (asked && !order_of_.contains(exam)) perhaps_children_.insert(exam);
    }
  }
  bool is_child(ExamId exam) const {
    return children_.contains(exam) || perhaps_children_.contains(exam);
  }

  /// Load without hospitals. What was owed to one cannot be checked then, which is never passed
  /// over.
  void no_listener() {
    for (const AckedDelivery& d : journals_.acked()) {
      if (d.version) delivered_.insert(d.exam);
    }
    std::set<ExamId> owed_exams;
    for (const auto& [index, exam] : signs_.known) {
      if (has_recipient(exam) && !is_child(exam)) owed_exams.insert(exam);
    }
    verdict_.note("no listener: " + std::to_string(owed_exams.size()) +
                  " signed exams have recipients; deliveries are counted as the log tells them");
    if (owed_exams.empty()) return;
    verdict_.add("no_listener", std::to_string(owed_exams.size()) +
                                    " reports were owed to hospitals, and none that arrived was "
                                    "kept to be checked");
  }

  /// The exams that a speakable number may mean: one, when the log still has the directory.
  std::vector<ExamId> exams_of(const std::string& number) {
    if (journals_.directory()) {
      const auto exam = parse_exam_number(*journals_.directory(), number);
      return exam ? std::vector{*exam} : std::vector<ExamId>{};
    }
    const std::string door = number.substr(0, number.find('-'));
    auto& numbers = numbers_of_[door];
    if (numbers.empty()) {
      for (const auto& [exam, texts] : texts_) numbers[exam_number(door, exam)].push_back(exam);
      for (const ExamRecord& exam : journals_.local_exams()) {
        auto& known = numbers[exam_number(door, exam.exam)];
        if (known.empty()) known.push_back(exam.exam);
      }
    }
    const auto found = numbers.find(number);
    return found == numbers.end() ? std::vector<ExamId>{} : found->second;
  }

  void check(const HospitalReport& r) {
    const auto wrong = [&](std::string_view kind, const std::string& what) {
      verdict_.add(kind, r.file + ": " + what);
    };
    retries(r);
    const std::vector<ExamId> exams = exams_of(r.exam);
    const bool complete = journals_.first().value == 1;
    if (exams.empty() && complete) return wrong("report_order", "no such exam as " + r.exam);
    place_of_order(r, exams);
    if (r.control != "RE") return;  // an answer to the request, not a report
    const bool preliminary = r.status == "P";
    if (!preliminary && r.status != "F" && r.status != "C") {
      return wrong("report", "OBR-25 is " + r.status);
    }
    bool any = false, known = is_from_local_room(r, exams, any);
    for (const ExamId exam : exams) {
      for (const ReportText* text : texts_[exam]) {
        // It was sent before its forwarding, or before a colleague's reading.
        const bool is_ahead = preliminary && (text->was_stored || waiting_.contains(text->index));
        if (!is_ahead && (text->preliminary != preliminary || !may_be_current(*text))) continue;
        any = true;
        if (!says(r, *text)) continue;
        known = true;
        if (children_.contains(exam)) wrong("report_of_child", r.exam + " is read for another");
        if (!preliminary) delivered_.insert(exam), arrived_.insert(text->index);
      }
    }
    if (known || is_replacement(r, exams) || is_joint_report(r, exams)) return;
    if (any) return wrong("report_text", r.exam + " was signed with another text");
    if (complete) wrong("report_unsigned", "nobody signed " + r.exam);
  }

  /// A local room's text may arrive as preliminary and as final, under either number of its exam.
  /// @param has_texts Set if there was a text to compare with.
  bool is_from_local_room(const HospitalReport& r, const std::vector<ExamId>& exams,
                          bool& has_texts) {
    bool is_found = false;
    for (const ExamRecord& exam : journals_.local_exams()) {
      if (exam.number != r.placer || !journals_.is_number_of(r.exam, exam)) continue;
      for (const RecordedReport& report : exam.reports) {
        has_texts = true;
        const auto adds_to = [&](const RecordedReport& whole) {
          return report.kind == ReportKind::addendum &&
                 is_text_of(r, with_addendum(report.text, whole.text));
        };
        const bool is_withdrawal =
            report.kind == ReportKind::withdrawal && is_withdrawal_of(r, report.text);
        is_found = is_found || is_text_of(r, report.text) || is_withdrawal ||
                   std::ranges::any_of(exam.reports, adds_to);
      }
    }
    if (is_found && r.status != "P") delivered_.insert(exams.begin(), exams.end());
    return is_found;
  }

  static std::string with_addendum(const std::string& addendum, const std::string& whole) {
    return "ADDENDUM\n" + addendum + "\n\n" + whole;
  }
  static bool is_withdrawal_of(const HospitalReport& r, const std::string& reason) {
    const std::string withdrawn = "COMPTE RENDU RETIRÉ";
    return is_text_of(r, withdrawn) || is_text_of(r, withdrawn + " : " + reason);
  }

  /// After a withdrawal, the text signed for a child exam goes out as its parent's correction.
  bool is_replacement(const HospitalReport& r, const std::vector<ExamId>& exams) {
    const auto is_withdrawal = [](const ReportText* t) {
      return t->kind == ReportKind::withdrawal;
    };
    const bool was_withdrawn = std::ranges::any_of(
        exams, [&](ExamId exam) { return std::ranges::any_of(texts_[exam], is_withdrawal); });
    return was_withdrawn && r.status == "C" &&
           std::ranges::any_of(journals_.texts(), [&](const ReportText& text) {
             return !text.preliminary && is_child(text.exam) && is_text_of(r, text.text);
           });
  }

  /// The log does not name a review's parent, so the texts of all child exams are candidates.
  bool is_joint_report(const HospitalReport& r, const std::vector<ExamId>& exams) {
    const bool is_split =
        has_region_heading(r.text) &&
        std::ranges::any_of(exams, [&](ExamId exam) { return may_be_split(journals_, exam); });
    const bool is_addendum = r.text.starts_with("ADDENDUM");
    std::vector<const ReportText*> candidates;
    for (const ReportText& text : journals_.texts()) {
      const bool is_own = std::ranges::count(exams, text.exam) > 0;
      if (is_own     ? is_split || is_addendum
          : is_split ? is_child(text.exam)
                     : is_countersignature(journals_, text.index))
        candidates.push_back(&text);
    }
    const auto joined = texts_joined_in(r, candidates);
    const auto is_colleagues = [&](const ReportText* text) { return is_child(text->exam); };
    if (!joined || (!is_split && std::ranges::none_of(*joined, is_colleagues))) return false;
    if (r.status == "P") return true;
    delivered_.insert(exams.begin(), exams.end());
    for (const ReportText* text : *joined) arrived_.insert(text->index);
    return true;
  }

  /// As hospitals get it: an addendum alone, or with the text that it adds to.
  bool says(const HospitalReport& r, const ReportText& text) const {
    if (is_text_of(r, text.text)) return true;
    if (text.kind == ReportKind::withdrawal) return is_withdrawal_of(r, text.text);
    if (text.kind != ReportKind::addendum) return false;
    const auto& all = texts_.at(text.exam);
    return std::any_of(all.begin(), all.end(), [&](const ReportText* whole) {
      if (whole->preliminary || whole->kind == ReportKind::addendum) return false;
      return is_text_of(r, with_addendum(text.text, whole->text));
    });
  }

  /// Versions that say the same are as many messages.
  std::size_t versions_like(const HospitalReport& r) {
    std::set<ReportId> ids;
    for (const ExamId exam : exams_of(r.exam)) {
      for (const ReportText* text : texts_[exam]) {
        if (!text->preliminary && says(r, *text)) ids.insert(text->report);
      }
    }
    return std::max<std::size_t>(ids.size(), 1);
  }

  bool may_be_current(const ReportText& text) const {
    return text.preliminary || signs_.known.contains(text.index) ||
           signs_.unknown.contains(text.index);
  }

  /// The report must name the order that its exam was made of.
  void place_of_order(const HospitalReport& r, const std::vector<ExamId>& exams) {
    if (r.placer.empty()) return;
    const bool linked = std::any_of(exams.begin(), exams.end(), [&](ExamId exam) {
      const auto [first, last] = journals_.linked().equal_range(exam);
      return std::any_of(first, last, [&](const auto& link) { return link.second == r.placer; });
    });
    if (linked) return;
    const auto [known, fresh] = placer_of_.emplace(r.exam, r.placer);
    if (!fresh && known->second != r.placer) {
      verdict_.add("report_order", r.file + ": " + r.exam + " with two order numbers");
    }
    bool fits = exams.empty();
    for (const ExamId exam : exams) {
      const auto order = order_of_.find(exam);
      if (order == order_of_.end()) {
        fits = true;
        continue;
      }
      const auto found = journals_.orders().find(order->second);
      if (found == journals_.orders().end() || found->second.number == r.placer) fits = true;
    }
    const bool ordered =
        journals_.first().value != 1 ||
        std::any_of(journals_.orders().begin(), journals_.orders().end(),
                    [&](const auto& order) { return order.second.number == r.placer; });
    if (!fits || !ordered) {
      verdict_.add("report_order", r.file + ": " + r.exam + " is not of order " + r.placer);
    }
  }

  /// The commands since the exam's first text that can give it another patient or number.
  /// Unlimited if the log has no such text.
  std::size_t changes_of_filing(const HospitalReport& r) {
    const std::vector<ExamId> exams = exams_of(r.exam);
    if (exams.size() != 1 || texts_[exams.front()].empty()) return SIZE_MAX;
    const auto is_change = [&](const Command& command) {
      const auto* amend = std::get_if<Amend>(&command);
      if (amend) return amend->request.key.number == r.placer;
      if (!holds_any<Submit, LinkOrder, AcquisitionComplete>(command))
        return holds_any<ImportExams>(command);
      const linear::Said said = linear::said_by(command);
      return said.exam == exams.front() ||
             std::ranges::count(said.orders, r.placer, &OrderKey::number) > 0;
    };
    const auto& log = journals_.proposals();
    std::size_t count = 0;
    for (auto at = log.upper_bound(texts_[exams.front()].front()->index); at != log.end(); ++at) {
      count += std::ranges::any_of(commands_in(at->second.command), is_change);
    }
    return count;
  }

  /// D14: each try of a report is the same bytes.
  void retries(const HospitalReport& r) {
    const auto [same, first] = by_id_.emplace(r.message_id, &r);
    if (!first && same->second->bytes != r.bytes) {
      verdict_.add("report_retry",
                   r.file + ": MSH-10 of " + same->second->file + ", but other bytes");
    }
    auto& same_words = by_version_[{r.exam, r.receiver, r.control + r.status, r.text}];
    same_words.emplace(r.message_id, &r);
    if (same_words.size() == 1) return;
    std::map<std::string, std::size_t> by_filing;
    for (const auto& [id, report] : same_words) ++by_filing[report->filing];
    const std::size_t versions = versions_like(r);
    const bool has_cause =
        same_words.size() <= versions || by_filing.size() - 1 <= changes_of_filing(r);
    if (by_filing[r.filing] > versions || !has_cause) {
      verdict_.add("report_retry", r.file + ": the report of " + same_words.begin()->second->file +
                                       " under another MSH-10");
    }
  }

  void owed(ExamId exam, const std::string& why, LogIndex index) {
    if (!reports_.kept || !has_recipient(exam) || is_child(exam)) return;
    if (reports_.recorded_after && index <= reports_.recorded_after) return;
    const ExamRecord* record = journals_.record(exam);
    if (record && record->is_erased) return;  // no text is left to compare its report with
    if (!missing_.insert({exam, index}).second) return;
    verdict_.add("undelivered", "exam " + std::to_string(exam.value) + ", " + why + " at " +
                                    std::to_string(index.value) + ": its report did not arrive");
  }

  /// By the directory that the journals kept: without recipients no report is owed to anybody.
  bool has_recipient(ExamId exam) const {
    const auto of = establishment_of(exam);
    const auto recipients = of ? journals_.recipients(*of) : std::nullopt;
    return !recipients || *recipients > 0;
  }

  std::optional<EstablishmentId> establishment_of(ExamId exam) const {
    if (const ExamRecord* record = journals_.record(exam)) return record->establishment;
    const auto order = order_of_.find(exam);
    if (order == order_of_.end()) return {};
    const auto found = journals_.orders().find(order->second);
    if (found == journals_.orders().end()) return {};
    return found->second.establishment;
  }

  const Journals& journals_;
  const Reports& reports_;
  Verdict& verdict_;
  FinalSigns signs_;
  std::map<ExamId, std::vector<const ReportText*>> texts_;
  std::map<ExamId, std::uint64_t> order_of_;
  std::map<std::string, std::map<std::string, std::vector<ExamId>>> numbers_of_;
  std::map<std::string, std::string> placer_of_;
  std::map<std::string, const HospitalReport*> by_id_;
  using Words = std::tuple<std::string, std::string, std::string, std::string>;
  std::map<Words, std::map<std::string, const HospitalReport*>> by_version_;  ///< by MSH-10
  std::set<ExamId> delivered_, children_, perhaps_children_;
  std::set<LogIndex> waiting_;  ///< signatures that had to wait for a colleague
  std::set<LogIndex> arrived_;  ///< texts, by where they were signed
  std::set<std::pair<ExamId, LogIndex>> missing_;
};

}  // namespace

void check_reports(const Journals& journals, const History& history, const Reports& reports,
                   Verdict& verdict) {
  if (reports.recorded_after) {
    const std::string past =
        "generated history up to " + std::to_string(reports.recorded_after.value);
    verdict.note(past + ": its reports were not sent");
    const auto is_inside = [&](const AnswerLine& a) {
      return a.index && a.index <= reports.recorded_after;
    };
    if (std::ranges::any_of(history.answers, is_inside)) {
      verdict.add("history", "a client was answered inside the " + past);
    }
  }
  HospitalSide{journals, history, reports, verdict}.run();
}

}  // namespace vigie::verify
