#include "nodes/mllp/stored_report_sender.hpp"

#include <set>
#include <utility>

#include "actors/core/delivery/report_versions.hpp"

namespace vigie::door {

void StoredReportSender::update(const std::shared_ptr<const Directory>& directory,
                                const TimeScale& dates) {
  using Phase = LocalRoomPort::Phase;
  const Phase phase = local_.phase();
  if (phase != Phase::awaiting_confirmation && phase != Phase::open) return send_only({});
  const auto look_up = [=, this, inbox = inbox_](const std::vector<FileReport>& stored) {
    std::set<ExamId> exams;
    std::vector<ExamQuery> queries;
    for (const FileReport& report : stored) {
      if (exams.insert(exam_of(report)).second) queries.push_back({{exam_of(report), {}}, {}});
    }
    shared_.find(std::move(queries), [=, this](std::vector<std::vector<Exam>> found) {
      inbox->post([=, this, found = std::move(found)] {
        Jobs jobs;
        for (const std::vector<Exam>& exam : found) {
          if (exam.empty()) continue;
          const Jobs own = delivery::stored_report_jobs(exam[0], stored, *directory, dates);
          jobs.insert(jobs.end(), own.begin(), own.end());
        }
        send_only(jobs);
      });
    });
  };
  local_.stored_reports([look_up, inbox = inbox_](std::vector<FileReport> stored) {
    inbox->post([look_up, stored = std::move(stored)] { look_up(stored); });
  });
}

void StoredReportSender::send_only(const Jobs& jobs) {
  std::map<delivery::DeliveryKey, ReportId> wanted;
  for (const auto& job : jobs) {
    wanted[{job->exam, job->version, job->recipient}] = job->record.reports.back().id;
  }
  std::erase_if(sent_, [&](const auto& entry) {
    const auto& [key, report] = entry;
    const auto at = wanted.find(key);
    if (at != wanted.end() && at->second == report) return false;
    sender_.withdraw(key.exam, key.version, key.recipient);
    return true;
  });
  for (const auto& job : jobs) {
    const delivery::DeliveryKey key{job->exam, job->version, job->recipient};
    if (sent_.emplace(key, wanted[key]).second) sender_.send(job, [](SendOutcome, const auto&) {});
  }
}

}  // namespace vigie::door
