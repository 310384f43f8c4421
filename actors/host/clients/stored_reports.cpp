#include "actors/host/clients/stored_reports.hpp"

#include <algorithm>

#include "messages/codec/stored_reports_codec.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {

StoredReports::StoredReports(std::string_view value) {
  codec::KeptOnDisk kept = codec::decode_kept(value);
  for (FileReport& report : kept.reports) add(std::move(report));
  unreadable_ = std::move(kept.unreadable);
  if (!unreadable_.empty()) {
    telemetry::log_error("kept_report_unreadable", {{"bytes", unreadable_.size()}});
  }
}

std::string StoredReports::text() const {
  std::string all;
  for (const FileReport& report : all_) all += codec::encode_kept(report);
  return all + unreadable_;
}

bool StoredReports::has(const FileReport& report) const {
  return std::any_of(all_.begin(), all_.end(),
                     [&](const FileReport& r) { return r.report == report.report; });
}

bool StoredReports::keep(FileReport report) {
  if (bytes_ + codec::encode_kept(report).size() > kept_bytes_max) return false;
  add(std::move(report));
  return true;
}

std::vector<FileReport> StoredReports::in_order_of_filing() const {
  std::vector<FileReport> all = all_;
  const auto preliminary = std::stable_partition(
      all.begin(), all.end(),
      [](const FileReport& report) { return !std::holds_alternative<Preliminary>(report.report); });
  std::reverse(preliminary, all.end());
  return all;
}

void StoredReports::add(FileReport report) {
  bytes_ += codec::encode_kept(report).size();
  all_.push_back(std::move(report));
}

void StoredReports::forget(const FileReport& report) {
  const auto at = std::find(all_.begin(), all_.end(), report);
  if (at == all_.end()) return;
  bytes_ -= codec::encode_kept(*at).size();
  all_.erase(at);
}

}  // namespace vigie::actors
