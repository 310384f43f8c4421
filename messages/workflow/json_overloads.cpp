#include "messages/workflow/alerts.hpp"
#include "messages/workflow/protocols.hpp"

namespace vigie::presentation {

Alert exam_alert(const Json& exam, Role role) {
  return exam_alert(replies::read<replies::ExamDetail>(exam), role);
}
int unread_count(const Json& exam, Role role) {
  return static_cast<int>(unread_count(replies::read<replies::ExamRow>(exam), role));
}
bool may_close(Role role, std::string_view owner) {
  Role named = Role::none;
  role_of(owner, named);
  return may_close(role, named);
}
std::string report_standing(const Json& exam, const Json& report) {
  return report_standing(replies::read<replies::ExamRow>(exam),
                         replies::read<replies::ReportRow>(report));
}
const Json* replaced_report(const Json& exam) {
  const auto details = replies::read<replies::ExamDetail>(exam);
  const replies::ReportRow* report = replaced_report(details);
  return report ? &exam["reports"][static_cast<std::size_t>(report - details.reports.data())]
                : nullptr;
}
bool has_outdated_report(const Json& exam) { return exam.value("outdated_report", false); }
Json protocols_json(const Directory& directory, const ExamCard& request) {
  return to_json(protocol_advice(directory, request, {}));
}

}  // namespace vigie::presentation
