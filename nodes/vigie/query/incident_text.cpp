#include "nodes/vigie/query/incident_text.hpp"

#include <nlohmann/json.hpp>

#include "nodes/vigie/common/look.hpp"

namespace vigie::cli {
namespace {

/// "LYS-7K2Q p0 ch-gap"
std::string exam_label(const Json& r) {
  std::string label = field(r, "exam");
  for (const char* key : {"urgency", "establishment"}) {
    if (!field(r, key).empty()) label += ' ' + field(r, key);
  }
  return label;
}

/// Version 0 is the notice of a refusal or cancellation. A stored report has no version yet.
bool is_urgent_report(const Json& r) {
  const std::string urgency = field(r, "urgency");
  return (urgency == "p0" || urgency == "p1") && r.value("version", 1) != 0;
}

std::string phone_advice(const Json& r) {
  const std::string phone = field(r, "phone");
  if (!is_urgent_report(r)) return phone.empty() ? "" : "; phone " + phone;
  return "; PHONE THE RESULT: " +
         (phone.empty() ? "`vigie exam " + field(r, "exam") + "` shows the number" : phone);
}

/// An older node sends no `reason`, so the state decides first.
std::string delivery_reason(const Json& r) {
  const std::string recipient = field(r, "recipient"), detail = on_one_line(field(r, "detail"));
  if (field(r, "state") == "failed") {
    return "delivery to " + recipient + " failed" + (detail.empty() ? "" : " (" + detail + ')') +
           " and is not retried";
  }
  if (field(r, "reason") == "centre_out_of_service") {
    return field(r, "owner") + ", which has to send it, is out of service";
  }
  return recipient + " does not acknowledge it (" + field(r, "owner") + " keeps trying)";
}

std::string delivery_line(const Json& r) {
  const std::string what = r.value("version", 1) == 0 ? "notice of refusal or cancellation"
                                                      : "report version " + field(r, "version");
  return "undelivered " + exam_label(r) + ": " + what + ", waiting since " + clock(r, "since") +
         "; " + delivery_reason(r) + phone_advice(r);
}

std::string kept_line(const Json& r) {
  const std::string site = field(r, "site");
  return "undelivered " + exam_label(r) + ": report by " + field(r, "author") + ", waiting since " +
         clock(r, "since") + "; stored at " + (site.empty() ? "this centre" : site) +
         " until it is back in service" + phone_advice(r);
}

std::string late_line(const Json& r) {
  const bool is_unclaimed = field(r, "state") == "REQUESTED";
  return "LATE " + exam_label(r) + ": " + field(r, "state") +
         (is_unclaimed ? ", unclaimed since " : ", was due at ") + clock(r, "since");
}

std::string parked_line(const Json& r) {
  return "late report for closed or unknown exam " + field(r, "exam") + ", by " +
         field(r, "author") + " at " + clock(r, "at");
}

std::string images_line(const Json& r) {
  return "images missing " + exam_label(r) + ": " + field(r, "state") + " since " +
         clock(r, "since");
}

std::string task_line(const Json& r) {
  const std::string phone = field(r, "phone");
  return "task " + exam_label(r) + ": " + field(r, "task") + ", due at " + clock(r, "due_at") +
         (r.value("overdue", false) ? ", OVERDUE" : "") + (phone.empty() ? "" : "; phone " + phone);
}

/// Empty if nothing is wrong.
std::string centre_line(const Json& r) {
  std::string faults;
  const auto add = [&](const std::string& what) { faults += (faults.empty() ? "" : ", ") + what; };
  if (!r.value("reachable", true)) add("out of service");
  if (r.value("draining", false)) add("draining");
  if (r.value("degraded", false)) add("in degraded mode");
  if (r.value("closed_posts", 0) > 0) add("posts closed: " + field(r, "closed_posts"));
  return faults.empty() ? faults : "centre " + field(r, "site") + ": " + faults;
}

}  // namespace

std::vector<std::string> incident_lines(const Json& incidents) {
  struct Kind {
    const char* key;
    std::string (*line_of)(const Json&);
    bool lists_reports;
  };
  constexpr Kind kinds[] = {{"centres", centre_line, false},     {"late", late_line, false},
                            {"deliveries", delivery_line, true}, {"kept", kept_line, true},
                            {"parked", parked_line, false},      {"images", images_line, false},
                            {"tasks", task_line, false}};
  std::vector<std::string> p0, p1, rest;
  for (const Kind& kind : kinds) {
    for (const Json& row : incidents.value(kind.key, Json::array())) {
      std::string line = kind.line_of(row);
      if (line.empty()) continue;
      const bool is_first = kind.lists_reports && is_urgent_report(row);
      (!is_first ? rest : field(row, "urgency") == "p0" ? p0 : p1).push_back(std::move(line));
    }
  }
  p0.insert(p0.end(), p1.begin(), p1.end());
  p0.insert(p0.end(), rest.begin(), rest.end());
  return p0;
}

}  // namespace vigie::cli
