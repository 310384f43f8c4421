#include "actors/host/clients/store_and_forward.hpp"

#include <algorithm>

#include "actors/host/clients/signed_texts.hpp"
#include "messages/codec/proposal_codec.hpp"
#include "messages/codec/stored_reports_codec.hpp"
#include "messages/types/base/holds.hpp"
#include "ops/telemetry/log.hpp"

namespace vigie::actors {
namespace {

/// With a quorum, a commit takes less.
constexpr Millis forward_timeout{1000};

}  // namespace

StoredReports::StoredReports(std::string_view value) {
  codec::DecodedStoredReports unforwarded = codec::decode_stored_reports(value);
  for (FileReport& report : unforwarded.reports) add(std::move(report));
  unreadable_ = std::move(unforwarded.unreadable);
  if (!unreadable_.empty()) {
    telemetry::log_error("kept_report_unreadable", {{"bytes", unreadable_.size()}});
  }
}

std::string StoredReports::text() const {
  std::string all;
  for (const FileReport& report : all_) all += codec::encode_stored_report(report);
  return all + unreadable_;
}

bool StoredReports::has(const FileReport& report) const {
  return std::any_of(all_.begin(), all_.end(),
                     [&](const FileReport& r) { return is_same_text(r, report); });
}

bool StoredReports::keep(FileReport report) {
  if (bytes_ + codec::encode_stored_report(report).size() > stored_reports_bytes_max) return false;
  add(std::move(report));
  return true;
}

std::vector<FileReport> StoredReports::in_forwarding_order() const {
  std::vector<FileReport> all = all_;
  const auto preliminary = std::stable_partition(
      all.begin(), all.end(),
      [](const FileReport& report) { return !std::holds_alternative<Preliminary>(report.report); });
  std::reverse(preliminary, all.end());
  return all;
}

void StoredReports::add(FileReport report) {
  bytes_ += codec::encode_stored_report(report).size();
  all_.push_back(std::move(report));
}

void StoredReports::forget(const FileReport& report) {
  const auto at = std::find(all_.begin(), all_.end(), report);
  if (at == all_.end()) return;
  bytes_ -= codec::encode_stored_report(*at).size();
  all_.erase(at);
}

std::vector<FileReport> StoreAndForward::reports() const {
  std::vector<FileReport> written = stored_.all();
  std::erase_if(written, [&](const FileReport& r) { return unwritten_.contains(report_of(r)); });
  return written;
}

bool StoreAndForward::can_forward() const { return replica_.leader() && !shell_.clock.is_guess(); }

bool StoreAndForward::is_forwarding_signature_of(PersonId reader) const {
  return can_forward() && std::ranges::any_of(stored_.all(), [&](const FileReport& stored) {
           return stored.author == reader && std::holds_alternative<Sign>(stored.report);
         });
}

/// A client that reconnects may have missed the notice. One connection gets it once: a retry then
/// gets the cause of the outage, so that the client tries another centre.
bool StoreAndForward::is_notified(const Pending& pending) const {
  const auto notified = notified_.find(pending.report);
  return notified != notified_.end() && notified->second == pending.connection;
}

/// Nothing: it is no report, or not known to be a reader's.
std::optional<FileReport> StoreAndForward::report_in(Now now, const Pending& pending) const {
  auto proposal = codec::decode_proposal(pending.proposal);
  if (!proposal) return std::nullopt;
  const room::Session* session = room_.state().sessions().find(proposal->session);
  const Key* key = directory().key(proposal->key);
  FileReport unforwarded;
  if (session && session->key == proposal->key) {
    if (session->role == Role::reader) unforwarded.author = session->person;
  } else if (key && key->is_good(shell_.keys_at) &&
             !key->concentrator) {  // a concentrator carries many people
    const Person* person = directory().person(key->person);
    if (person && person->roles.contains(Role::reader)) unforwarded.author = person->id;
  }
  unforwarded.revision = directory().revision();
  unforwarded.written = shell_.clock.at(now);
  unforwarded.images = images_of(room_.state(), exam_of(proposal->command));
  if (auto* sign = std::get_if<Sign>(&proposal->command)) {
    unforwarded.report = std::move(*sign);
  } else if (auto* preliminary = std::get_if<Preliminary>(&proposal->command)) {
    unforwarded.report = std::move(*preliminary);
  } else if (auto* revised = std::get_if<ReviseReport>(&proposal->command)) {
    // A duty head can also withdraw a report, and only the session shows the role.
    if (!session && revised->kind == ReportKind::withdrawal) return std::nullopt;
    unforwarded.report = std::move(*revised);
  } else {
    return std::nullopt;
  }
  state_revision(room_.state(), unforwarded);
  return unforwarded.author && report_of(unforwarded) ? std::optional(std::move(unforwarded))
                                                      : std::nullopt;
}

void StoreAndForward::keep(Now now, bool is_idle) {
  const std::size_t before = stored_.all().size();
  std::vector<Pending*> unforwarded;
  for (auto& [correlation, pending] : proposals_.all()) {
    const bool is_due =
        pending.is_report && (is_idle || now.boot - pending.since >= forward_timeout);
    if (!is_due) continue;
    pending.is_report = false;  // looked at once
    auto report = report_in(now, pending);
    if (!report) continue;
    pending.report = report_of(*report);
    if (stored_.has(*report) && is_notified(pending)) continue;  // another text may have its id
    const bool is_new = !stored_.has(*report);
    if (is_new && !stored_.keep(std::move(*report))) continue;
    if (is_new) unwritten_.insert(pending.report);
    if (is_new && shell_.clock.is_guess()) guessed_[pending.report] = now.boot;
    unforwarded.push_back(&pending);
  }
  if (stored_.all().size() != before) write();
  for (Pending* pending : unforwarded) pending->stored_reports_write_no = last_write_;
  if (!unforwarded.empty() && synced_ == last_write_) written(last_write_);
}

void StoreAndForward::write() {
  DiskJob job;
  job.stored_reports_write_no = ++last_write_;
  job.batch.values.emplace_back(codec::stored_reports_key, stored_.text());
  ports_.write(std::move(job));
}

void StoreAndForward::written(std::uint64_t number) {
  synced_ = number;
  if (number == last_write_) unwritten_.clear();
  std::vector<std::uint64_t> notified;
  for (const auto& [correlation, pending] : proposals_.all()) {
    if (!pending.stored_reports_write_no || pending.stored_reports_write_no > number) continue;
    notified_[pending.report] = pending.connection;
    notified.push_back(correlation);
  }
  Answer unforwarded;
  unforwarded.code = Errc::kept;
  for (const std::uint64_t correlation : notified) proposals_.answer(correlation, unforwarded);
}

void StoreAndForward::forget(const FileReport& report) {
  notified_.erase(report_of(report));
  guessed_.erase(report_of(report));
  stored_.forget(report);
  write();
}

void StoreAndForward::forget_if_there(const Command& command, const Answer& answer) {
  if (stored_.all().empty()) return;
  const bool is_late = holds_any<Sign>(command) &&
                       (answer.code == Errc::stale || answer.code == Errc::already_final);
  if (answer.code != Errc::ok && !is_late) return;
  const auto is_it = [&](const FileReport& stored) { return is_same_text(stored, command); };
  const auto& all = stored_.all();
  const auto at = std::find_if(all.begin(), all.end(), is_it);
  if (at != all.end()) forget(FileReport(*at));
}

void StoreAndForward::file(Now now) {
  if (!can_forward()) return;
  for (const FileReport& report : stored_.in_forwarding_order()) {
    const ReportId id = report_of(report);
    if (!forwarding_.insert(id).second) continue;
    FileReport dated = report;
    check_side(room_.state(), dated);
    if (const auto stored = guessed_.find(id); stored != guessed_.end()) {
      const FedTime written = shell_.now(now) - (now.boot - stored->second);
      if (!is_within(written - report.written)) dated.written = written;
    }
    local_(now, std::move(dated), [this, id, report](const Answer& answer) {
      forwarding_.erase(id);
      if (answer.code == Errc::ok) forget(report);  // otherwise it is retried within a second
    });
  }
}

}  // namespace vigie::actors
