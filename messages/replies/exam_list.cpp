#include "messages/replies/exam_list.hpp"

#include <algorithm>
#include <utility>

namespace vigie::replies {
namespace {

constexpr std::pair<ExamFlag, std::string_view> shown_flags[] = {
    {ExamFlag::modality_unknown, "modality_unknown"},
    {ExamFlag::identity_provisional, "identity_provisional"},
    {ExamFlag::bad_charset, "bad_charset"},
    {ExamFlag::no_agreement, "no_agreement"},
    {ExamFlag::exceptional, "exceptional"},
    {ExamFlag::partial, "partial"},
    {ExamFlag::reused_number, "reused_number"},
    {ExamFlag::amended, "amended"},
    {ExamFlag::late_report, "late_report"},
    {ExamFlag::undelivered, "undelivered"},
    {ExamFlag::asked_stat, "asked_stat"},
    {ExamFlag::urgency_mapped, "urgency_mapped"},
    {ExamFlag::phoned, "phoned"},
    {ExamFlag::pinned, "pinned"},
    {ExamFlag::critical, "critical"},
    {ExamFlag::cancel_asked, "cancel_asked"},
    {ExamFlag::unauthorised_modality, "unauthorised_modality"},
    {ExamFlag::over_quota, "over_quota"},
    {ExamFlag::overflow, "overflow"},
    {ExamFlag::instead_of_ultrasound, "instead_of_ultrasound"},
    {ExamFlag::bypassed, "bypassed"},
    {ExamFlag::announced, "announced"},
    {ExamFlag::other_patient, "other_patient"},
    {ExamFlag::urgency_lowered, "urgency_lowered"},
    {ExamFlag::unacked_change, "unacked_change"},
    {ExamFlag::local, "local"},
    {ExamFlag::goes_preliminary, "goes_preliminary"},
    {ExamFlag::moved, "moved"},
    {ExamFlag::reader_regulated, "reader_regulated"},
    {ExamFlag::read_twice, "read_twice"}};

}  // namespace

std::vector<std::string> flag_names(ExamFlag flags) {
  std::vector<std::string> names;
  for (const auto& [flag, name] : shown_flags) {
    if (has(flags, flag)) names.emplace_back(name);
  }
  return names;
}

bool ExamRow::has(ExamFlag any) const {
  for (const auto& [flag, name] : shown_flags) {
    if (vigie::has(any, flag) && std::ranges::contains(flags, name)) return true;
  }
  return false;
}

bool ExamRow::has(TaskKind kind) const {
  return std::ranges::contains(tasks, kind, &TaskRow::task);
}

std::uint32_t ExamRow::unread_for(Role addressee) const {
  for (const auto& [role, count] : unread_messages) {
    if (role == addressee) return count;
  }
  return 0;
}

}  // namespace vigie::replies
