#include "actors/host/cluster/health_reports.hpp"

#include <algorithm>
#include <cmath>

#include "actors/core/views/health.hpp"
#include "messages/workflow/expiries.hpp"
#include "messages/workflow/problems.hpp"

namespace vigie::actors {

/// The threads that find these faults publish them as gauges.
HealthReports::Findings HealthReports::own_findings() const {
  const std::string& here = settings_.site_name;
  Findings found;
  const auto add_if = [&](bool is_faulty, const char* kind, const std::string& subject) {
    if (is_faulty) found.push_back({kind, subject, here});
  };
  const telemetry::StorageMetrics& disk = metrics_.storage;
  add_if(metrics_.audit.failing.last() > 0, "audit_failing", here);
  // A restart repairs no file. A new data directory does.
  const Memo* stored = room_.state().memos().find(views::health_key(settings_.self));
  const bool was_damaged = stored && stored->text.contains("archive_damaged ");
  const bool is_unchecked = !shell_.has_scrubbed && settings_.boot.value > 1;
  add_if(disk.archive_file_damaged.last() > 0 || (was_damaged && is_unchecked), "archive_damaged",
         here);
  add_if(disk.archive_damaged.last() > 0, "records_damaged", here);
  add_if(shell_.is_snapshot_unreadable, "snapshot_unreadable", here);
  // Folders that share a disk give one problem. They are not measured at the same instant.
  double reported_free = 0, reported_size = 0;
  const auto check_space = [&](const char* kind, double free, double size) {
    const bool is_same_disk = size == reported_size && std::abs(free - reported_free) < size / 1000;
    if (is_same_disk || !presentation::is_disk_filling(std::llround(free), std::llround(size)))
      return;
    found.push_back({kind, here, here});
    reported_free = free;
    reported_size = size;
  };
  check_space("disk_filling", disk.free_bytes.last(), disk.size_bytes.last());
  check_space("audit_disk_filling", disk.audit_free_bytes.last(), disk.audit_size_bytes.last());
  check_space("backup_disk_filling", disk.backup_free_bytes.last(), disk.backup_size_bytes.last());
  add_if(shell_.local_room.unavailable == local_journal_unusable, "local_room_unusable", here);
  for (const auto& peer : refused_peers_) found.push_back({"peer_refused", peer.first, here});
  const telemetry::DoorMetrics& feeds = metrics_.door;
  const auto faults = std::ssize(found);
  for (std::size_t i = 0; i < feeds.client_ca_ends.size(); ++i) {
    UtcTime first;
    for (const auto* row :
         {&feeds.client_ca_ends, &feeds.server_cert_ends, &feeds.client_cert_ends}) {
      const UtcTime end{static_cast<std::int64_t>(row->at(i).last()) * 1000};
      if (end.value > 0 && (!first || end < first)) first = end;
    }
    if (!first) continue;
    const bool is_near = first < shell_.keys_at + presentation::certificate_notice;
    found.push_back({is_near ? "certificate_ending" : "certificate_valid",
                     feeds.client_ca_ends.value(i), here, first});
  }
  // A memo has room for about twenty.
  std::ranges::stable_sort(found.begin() + faults, found.end(), {}, &replies::HealthFinding::until);
  return found;
}

void HealthReports::work(Now now, bool is_in_service) {
  is_in_service_ = is_in_service;
  ++seconds_run_;
  std::erase_if(refused_peers_, [&](const auto& peer) { return now.boot - peer.second > 2_min; });
  if (is_settled()) store(now, views::health_key(settings_.self), own_findings());
}

void HealthReports::note_refused_peer(Now now, const PublicKey& bytes) {
  const Key* key = directory().key_with(bytes);
  std::string centre = "unknown";
  for (const Site& site : directory().sites) {
    if (site.node_key == bytes || (key && key->node == site.id)) centre = site.name;
  }
  refused_peers_[centre] = now.boot;
}

Result<void> HealthReports::report(Now now, KeyId key, Set<Role> roles, Findings findings) {
  const Role role = roles.contains(Role::board) ? Role::board : Role::gateway;
  if (!roles.contains(role)) return Error{Errc::unauthorised, {}};
  const std::string prefix = role == Role::board ? "board_" : "pacs_";
  const auto is_control = [](unsigned char byte) { return byte < ' ' || byte == 0x7F; };
  for (const replies::HealthFinding& one : findings) {
    if (!one.kind.starts_with(prefix) || std::ranges::any_of(one.kind + one.subject, is_control))
      return bad_value("health: each kind must begin with " + prefix +
                       ", and each text be one line");
  }
  findings.insert(findings.begin(), replies::HealthFinding{std::string(name_of(role))});
  store(now, views::health_key(key), findings);
  return {};
}

/// A proposal that is lost or held back is made again at a later report.
void HealthReports::store(Now now, const MemoKey& key, const Findings& findings) {
  if (settings_.local_room || !is_in_service_) return;
  const Memo* stored = room_.state().memos().find(key);
  const std::string text = views::health_text(findings);
  if (text == (stored ? stored->text : "") || now.boot < next_proposal_[key]) return;
  next_proposal_[key] = now.boot + 2_s;
  propose_(now, Remember{key, {}, text}, [](const Answer&) {});
}

}  // namespace vigie::actors
