#include "actors/core/delivery/report_versions.hpp"

#include <algorithm>
#include <limits>
#include <utility>
#include <variant>

#include "messages/hl7/payload/sealed.hpp"
#include "messages/hl7/reports/read_back.hpp"
#include "messages/hl7/reports/split_report.hpp"
#include "messages/hl7/text/charset.hpp"
#include "messages/support/text.hpp"
#include "messages/types/exam_number.hpp"
#include "messages/types/node/identities.hpp"
#include "messages/types/node/replaced_preliminary.hpp"

namespace vigie::delivery {
namespace {

/// The exam's next version, had the shared room accepted `stored`.
Report as_next_version(const Exam& exam, const FileReport& stored) {
  Report report;
  report.id = report_of(stored);
  report.version = next(newest_version(exam));
  const auto* revised = std::get_if<ReviseReport>(&stored.report);
  report.kind = revised ? revised->kind : ReportKind::final_;
  report.author = stored.author;
  report.site = exam.reading_site;
  report.index = {std::numeric_limits<std::uint64_t>::max()};
  report.at = stored.written;
  report.revision = stored.revision;
  std::visit(
      [&](const auto& written) {
        report.text = written.text;
        report.critical = written.critical;
      },
      stored.report);
  if (revised && report.kind == ReportKind::correction && !revised->drops_critical &&
      report.critical.empty())
    report.critical = critical_before(exam, report);
  return report;
}

/// The hospital has this text already, or was told that the exam is reported or over.
bool is_outdated(const Exam& exam, const FileReport& stored) {
  return std::ranges::contains(exam.reports, report_of(stored), &Report::id) ||
         (!is_open(exam) && !std::holds_alternative<ReviseReport>(stored.report));
}

/// Each region of a split report has its own workstation's encoding, under a heading in UTF-8.
std::string decoded_text(std::string_view text) {
  const auto decoded = [](std::string_view part) {
    return hl7::is_utf8(part) ? std::string(part) : hl7::decode_message(part, {}, '~', {}).text;
  };
  if (!hl7::is_split_report(text)) return decoded(text);
  std::vector<std::string> regions;
  for (const RegionBlock& block : region_blocks(text))
    regions.push_back(support::join_filled({decoded(block.heading), decoded(block.text)}, "\n"));
  return support::join_filled(std::move(regions), "\n\n");
}

/// The mark of a split report joins several findings with " ; ".
bool includes_findings(const std::string& mark, const std::string& findings) {
  return std::ranges::all_of(support::split(findings, ";"), [&](const std::string& finding) {
    return std::ranges::any_of(support::split(mark, ";"), [&](const std::string& one) {
      return support::trim(one) == support::trim(finding);
    });
  });
}

std::string mark_in_words(const std::string& mark) {
  return mark == "CRITIQUE" ? "appelez le radiologue" : mark;
}

/// What `report` must recall of a preliminary report's mark; empty: nothing.
std::string finding_to_recall(const Report& preliminary, const Report& report) {
  const std::string& mark = preliminary.critical;
  if (hl7::is_split_report(preliminary.text))
    return includes_findings(report.critical, mark) ? "" : mark_in_words(mark);
  std::string finding = mark == "CRITIQUE" ? text_of(preliminary) : mark;
  std::ranges::replace(finding, '\n', ' ');
  return finding == report.critical ? "" : finding;
}

/// The marks of preliminary reports that later ones have replaced. An opinion's or a held text's
/// mark was in no report. Nothing after `report` counts, so that its message does not change.
std::vector<std::string> replaced_marks(const Exam& exam, const Report& report) {
  std::vector<std::string> marks;
  for (const CriticalMark& mark : exam.critical_marks) {
    const auto has_sent_it = [&](const TimelineItem& item) {
      return is_event(item, EventKind::report_preliminary) && item.at == mark.at &&
             item.index <= report.index;
    };
    const auto still_has_it = [&](const Report& one) {
      return one.kind != ReportKind::late && !is_replaced_preliminary(one) &&
             one.version <= report.version && includes_findings(one.critical, mark.finding);
    };
    const bool is_for_other_order = mark.revision == 0;
    if (!is_for_other_order && std::ranges::any_of(exam.timeline, has_sent_it) &&
        std::ranges::none_of(exam.reports, still_has_it))
      marks.push_back(mark.finding);
  }
  return marks;
}

std::string words_of(const std::vector<hl7::TextRun>& runs) {
  std::string words;
  for (const hl7::TextRun& run : runs) words += run.text;
  return words;
}

/// Below level 12, only Exam::critical remains of a replaced preliminary report.
bool has_unlisted_mark(const Exam& exam) {
  const auto is_from_other_text = [](const TimelineItem& item) {
    return is_event(item, EventKind::critical_raised);
  };
  return !exam.critical.empty() && exam.critical_marks.empty() &&
         std::ranges::none_of(exam.timeline, is_from_other_text) &&
         !std::ranges::contains(exam.reports, exam.critical, &Report::critical);
}

}  // namespace

ReportVersion newest_version(const Exam& exam) {
  ReportVersion newest;
  for (const Report& report : exam.reports) {
    if (is_version(report.kind)) newest = std::max(newest, report.version);
  }
  return newest;
}

const Report* version_of(const Exam& exam, ReportVersion version) {
  const auto at = std::find_if(exam.reports.begin(), exam.reports.end(), [&](const Report& r) {
    return is_version(r.kind) && r.version == version;
  });
  return at == exam.reports.end() ? nullptr : &*at;
}

const Report* report_to_send(const DeliveryJob& job) {
  if (delivery_kind(job.version) == DeliveryKind::chart_withdrawal)
    return version_of(job.record, newest_version(job.record));
  return job.version == preliminary_version ? preliminary_of(job.record)
                                            : version_of(job.record, job.version);
}

const Report* report_to_print(const Exam& exam, ReportVersion version) {
  if (version) return version_of(exam, version);
  const Report* newest = nullptr;
  for (const Report& report : exam.reports) {
    if (report.kind == ReportKind::preliminary) newest = &report;
  }
  return newest;
}

std::vector<const Report*> before(const Exam& exam, const Report& report) {
  std::vector<const Report*> out;
  for (const Report& r : exam.reports) {
    if (is_version(r.kind) && r.version < report.version) out.push_back(&r);
  }
  std::sort(out.begin(), out.end(),
            [](const Report* a, const Report* b) { return a->version < b->version; });
  return out;
}

std::string text_of(const Report& report) {
  if (hl7::is_utf8(report.text) && hl7::is_rtf(report.text)) {
    return report.text +
           "\n(Ce compte rendu a été signé au format RTF. S'il est illisible, appelez le "
           "radiologue.)";
  }
  if (hl7::is_utf8(report.text)) return report.text;
  return decoded_text(report.text) +
         "\n(Ce texte est arrivé dans un autre encodage que l'UTF-8 : il a été lu comme du "
         "Windows-1252.)";
}

std::string critical_before(const Exam& exam, const Report& report) {
  std::string finding;
  for (const Report* r : before(exam, report)) {
    if (r->kind != ReportKind::addendum || !r->critical.empty())
      finding = vigie::is_outdated(*r, exam) ? "" : r->critical;
  }
  return finding;
}

std::vector<std::string> preliminary_findings(const Exam& exam, const Report& report) {
  std::vector<std::string> out;
  const auto is_withdrawal = [](const Report* r) { return r->kind == ReportKind::withdrawal; };
  if (std::ranges::any_of(before(exam, report), is_withdrawal)) return out;
  const auto add = [&](std::string finding) {
    if (!finding.empty() && !std::ranges::contains(out, finding)) out.push_back(std::move(finding));
  };
  for (const Report& r : exam.reports) {
    if (r.kind == ReportKind::preliminary && !is_replaced_preliminary(r) &&
        !vigie::is_outdated(r, exam))
      add(finding_to_recall(r, report));
  }
  for (const std::string& mark : replaced_marks(exam, report)) add(mark_in_words(mark));
  if (has_unlisted_mark(exam) && exam.orders.size() <= 1) add(mark_in_words(exam.critical));
  return out;
}

std::vector<PreliminaryChange> preliminary_changes(const Exam& exam, const Report& report) {
  std::vector<PreliminaryChange> changes;
  // A version that was signed below level 13 keeps the message that it had.
  if (report.kind != ReportKind::final_ || !report.basis.is_set || report.basis.is_inferred)
    return changes;
  std::vector<std::string> compared;
  const auto compare = [&](const Report& earlier, bool is_by_reviewer) {
    if (vigie::is_outdated(earlier, exam) || std::ranges::contains(compared, earlier.text)) return;
    compared.push_back(earlier.text);
    for (auto& passage :
         hl7::changed_passages({{ReportKind::final_, text_of(earlier)}}, text_of(report))) {
      const auto quotes_it = [&](const PreliminaryChange& one) {
        return words_of(one.passage.before) == words_of(passage.before);
      };
      if (is_by_reviewer || (!passage.before.empty() && std::ranges::none_of(changes, quotes_it)))
        changes.push_back({std::move(passage), is_by_reviewer});
    }
  };
  for (const Countersignature& one : exam.countersignatures) {
    if (one.draft.kind == ReportKind::final_) compare(one.draft, true);
  }
  for (const Report& earlier : exam.reports) {
    if (&earlier == &report) break;  // nothing after it counts, so that its message does not change
    if (earlier.kind == ReportKind::preliminary || earlier.sent_locally != LocalSending::none)
      compare(earlier, false);
  }
  return changes;
}

std::vector<hl7::ChangedPassage> dropped_passages(const Exam& exam, const Report& report) {
  std::vector<hl7::ChangedPassage> passages;
  for (PreliminaryChange& one : preliminary_changes(exam, report)) {
    if (!one.is_by_reviewer) passages.emplace_back(std::move(one.passage)).after.clear();
  }
  return passages;
}

hl7::LocalTime exam_time(const Exam& exam, const TimeScale& dates, const LocalClock& clock) {
  const auto sealed = hl7::unseal(exam.request.sealed);
  const auto stated_time = sealed ? clock.read(sealed->exam_time) : hl7::LocalTime{};
  return stated_time.utc ? stated_time : clock.at(dates.utc(exam.first_image_at));
}

std::vector<std::shared_ptr<const DeliveryJob>> stored_report_jobs(
    Exam exam, const std::vector<FileReport>& stored, const Directory& directory,
    const TimeScale& dates) {
  std::vector<std::shared_ptr<const DeliveryJob>> jobs;
  const Establishment* hospital = directory.establishment(exam.request.establishment);
  if (hospital == nullptr) return jobs;
  exam.flags = exam.flags | ExamFlag::goes_preliminary;
  for (const FileReport& one : stored) {
    if (exam_of(one) != exam.id || is_outdated(exam, one)) continue;
    exam.reports.push_back(as_next_version(exam, one));
    DeliveryJob job;
    job.exam = exam.id;
    job.exam_number = exam_number(directory, exam.id);
    job.record = exam;
    job.version = exam.reports.back().version;
    job.dates = dates;
    set_identities(job, directory, one.author, one.revision);
    for (const std::string& feed : hospital->recipients) {
      job.feed = feed;
      jobs.push_back(std::make_shared<DeliveryJob>(job));
      ++job.recipient;
    }
  }
  return jobs;
}

}  // namespace vigie::delivery
