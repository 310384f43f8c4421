#include "messages/types/node/basis.hpp"

#include <algorithm>
#include <ranges>

namespace vigie {
namespace {

/// A modality that only one side states is no difference, and CR and DX are both radiography.
bool are_other_modalities(Modality one, Modality other) {
  constexpr auto radiography = Set<Modality>::of(Modality::cr, Modality::dx);
  if (one == Modality::unknown || other == Modality::unknown) return false;
  return one != other && !(radiography.contains(one) && radiography.contains(other));
}

}  // namespace

bool are_opposite(Side one, Side other) {
  return (one == Side::left && other == Side::right) || (one == Side::right && other == Side::left);
}

OrderBasis current_order(const Exam& exam) {
  const Request& request = exam.request;
  if (exam.orders.empty())
    return {request.patient_key, request.side, request.modality, request.procedure};
  OrderBasis order = exam.orders.back().order;
  order.modality = request.modality;  // a regulator can set it too
  return order;
}

Concerns differences(const OrderBasis& written_for, const Exam& exam) {
  const OrderBasis now = current_order(exam);
  Concerns found = written_for.unknown;
  if (written_for.patient != now.patient) found.add(Concern::patient);
  if (written_for.side != now.side || are_opposite(written_for.question_side, now.question_side))
    found.add(Concern::side);
  if (are_other_modalities(written_for.modality, now.modality)) found.add(Concern::modality);
  if (written_for.procedure != now.procedure) {
    found.add(Concern::procedure);
  } else if (written_for.region != now.region) {
    found.add(Concern::region);
  }
  if (written_for.doubts < now.doubts) found.add(Concern::set_aside);
  return found;
}

Concerns outdated_by(const OrderBasis& written_for, const Exam& exam) {
  return differences(written_for, exam).without(Concerns::of(Concern::set_aside));
}

Concerns outdated_by(const Report& text, const Exam& exam) {
  if (!text.basis.is_set || text.kind == ReportKind::withdrawal) return {};
  return outdated_by(text.basis.order, exam);
}

bool lacks_images(const Report& text, const Exam& exam) {
  return text.basis.images.count > 0 && text.basis.images.remaining() < exam.images &&
         text.kind != ReportKind::withdrawal;
}

ImagesRead fewer(ImagesRead one, ImagesRead other) {
  return std::ranges::min(one, other, {}, &ImagesRead::remaining);
}

const Report* current_report(const Exam& exam) {
  const Report* preliminary = nullptr;
  for (const Report& report : exam.reports | std::views::reverse) {
    if (is_version(report.kind)) return &report;
    if (!preliminary && report.kind == ReportKind::preliminary) preliminary = &report;
  }
  return is_open(exam) ? preliminary : nullptr;
}

std::vector<const Report*> texts_sent_with(const Report& report, const Exam& exam) {
  std::vector<const Report*> texts;
  for (const Report& earlier : exam.reports) {
    if (report.kind != ReportKind::addendum || earlier.version >= report.version) continue;
    if (!is_version(earlier.kind)) continue;
    if (earlier.kind != ReportKind::addendum) texts.clear();
    if (earlier.kind != ReportKind::withdrawal) texts.push_back(&earlier);
  }
  texts.push_back(&report);
  return texts;
}

Concerns message_outdated_by(const Report& report, const Exam& exam) {
  if (report.kind != ReportKind::addendum) return outdated_by(report, exam);
  Concerns all;
  for (const Report* text : texts_sent_with(report, exam)) all = all | outdated_by(*text, exam);
  return all;
}

bool is_report_suspended(const Exam& exam) {
  const Report* report = current_report(exam);
  return report && !message_outdated_by(*report, exam).empty();
}

}  // namespace vigie
