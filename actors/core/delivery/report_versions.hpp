// What a version of a report says, given the exam's earlier versions. The ORU and the PDF share it.
#pragma once

#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "actors/core/delivery/local_clock.hpp"
#include "messages/hl7/reports/report_changes.hpp"
#include "messages/types/exam.hpp"
#include "messages/types/node/applied.hpp"
#include "messages/types/node/basis.hpp"
#include "messages/types/node/report_timeline.hpp"
#include "messages/types/node/time_scale.hpp"
#include "messages/types/protocol/command.hpp"

namespace vigie::delivery {

/// The highest version; 0 if there is at most a preliminary report.
ReportVersion newest_version(const Exam& exam);
/// nullptr: the exam has no such version.
const Report* version_of(const Exam& exam, ReportVersion version);

/// The job's version or the newest preliminary report; nullptr: there is none.
const Report* report_to_send(const DeliveryJob& job);
/// Version 0 is the newest preliminary report.
const Report* report_to_print(const Exam& exam, ReportVersion version);

/// The versions before `report`, the oldest first.
std::vector<const Report*> before(const Exam& exam, const Report& report);

/// The signed text. If a workstation sent it in another encoding, the report says how it was
/// decoded. RTF is refused at signing; RTF accepted below level 9 is sent unchanged, since a
/// conversion could silently change its meaning.
std::string text_of(const Report& report);

/// The critical finding of the text that stood before `report`; empty: none.
std::string critical_before(const Exam& exam, const Report& report);

/// The critical findings of preliminary reports, which may never have reached the hospital: each
/// by its code, or by its text where the reader gave no code. A withdrawal takes them back.
std::vector<std::string> preliminary_findings(const Exam& exam, const Report& report);

/// A passage that the hospital has had as preliminary, and that the first version changes or lacks.
struct PreliminaryChange {
  hl7::ChangedPassage passage;
  bool is_by_reviewer = false;  ///< then a passage that was only added is listed too
};
/// Empty for any other version. An outdated preliminary report has had its recall instead.
std::vector<PreliminaryChange> preliminary_changes(const Exam& exam, const Report& report);

/// Those that no reviewer has changed, with only their former words: the whole report follows.
std::vector<hl7::ChangedPassage> dropped_passages(const Exam& exam, const Report& report);

/// When the examination was made: as its hospital says, else when its first image came.
hl7::LocalTime exam_time(const Exam& exam, const TimeScale& dates, const LocalClock& clock);

// A signed report that goes out as preliminary, because its centre works alone and another centre
// may be reading the same exam. The shared room sends the final report after the return.

inline bool is_provisional(const Exam& exam) { return has(exam.flags, ExamFlag::goes_preliminary); }

/// The ORU's text, the CDA and the PDF start with these.
inline constexpr std::string_view provisional_headline = "COMPTE RENDU PRÉLIMINAIRE";
inline constexpr std::string_view provisional_explanation =
    "Le centre de garde est coupé des autres centres. Le radiologue va vous téléphoner. Le compte "
    "rendu définitif suivra et pourra en différer ; si vous l'avez déjà reçu, appelez le "
    "radiologue.";

/// One job for each of the hospital's recipients and each of `stored` that is about `exam`, in that
/// order. The reports are on this node's disk, and not in the shared room (rule 0).
/// @param stored From views::admitted_reports().
/// @param exam As the shared copy has it.
std::vector<std::shared_ptr<const DeliveryJob>> stored_report_jobs(
    Exam exam, const std::vector<FileReport>& stored, const Directory& directory,
    const TimeScale& dates);

}  // namespace vigie::delivery
