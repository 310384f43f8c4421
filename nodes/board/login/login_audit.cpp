#include "nodes/board/login/login_audit.hpp"

#include <utility>

#include "nodes/board/json/timestamps.hpp"
#include "ops/telemetry/log.hpp"
#include "storage/files/files.hpp"

namespace vigie::board {

LoginAudit::LoginAudit(const settings::BoardSettings& settings, Worker& disk,
                       UserConnection* connection)
    : file_(settings.data / "login-events.jsonl"),
      disk_(disk),
      connection_(connection),
      events_(settings.site, files::read(file_).value_or("")) {}

LoginAudit::~LoginAudit() {
  is_writing_ = false;
  write_file();
}

void LoginAudit::record(const LoginEvent& event) {
  const bool is_wrong_secret = event.outcome.starts_with("wrong_") ||
                               event.outcome == "code_used" || event.outcome == "bad_token";
  if (is_wrong_secret) telemetry::log_warning("login_failed", {{"client", event.address}});
  telemetry::log_info("login_event", {{"what", event.event},
                                      {"outcome", event.outcome},
                                      {"person", event.person},
                                      {"client", event.address},
                                      {"detail", event.detail}});
  if (!connection_) return;
  events_.add(event, utc_now());
  is_file_old_ = true;
  sweep();
}

void LoginAudit::sweep() {
  write_file();
  send();
}

void LoginAudit::send() {
  if (is_sending_ || events_.empty() || !connection_ || !connection_->is_up()) return;
  is_sending_ = true;
  connection_->ask(QueryKind::record, events_.next_batch(), [this](const QueryReply& reply) {
    is_sending_ = false;
    // A batch that the node can never accept must not hold up the later ones.
    if (reply.code == Errc::bad_value) telemetry::log_error("login_events_refused", {});
    if (reply.code != Errc::ok && reply.code != Errc::bad_value) return;
    events_.acknowledge(utc_now());
    is_file_old_ = true;
    sweep();
  });
}

void LoginAudit::write_file() {
  if (is_writing_ || !std::exchange(is_file_old_, false)) return;
  is_writing_ = true;
  disk_.ask<Result<void>>(
      [file = file_, text = events_.text()] { return files::replace(file, text); },
      [this](Result<void> written) {
        if (!written && !has_disk_failed_) {
          telemetry::log_error("login_events_not_written", {{"what", written.error().what}});
        }
        has_disk_failed_ = !written;
        is_writing_ = false;
        is_file_old_ = is_file_old_ || !written;
        if (written) write_file();
      });
}

}  // namespace vigie::board
