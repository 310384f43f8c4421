// The local room writes to the node's one audit trail. Its lines carry "room=local", and its log
// indexes stay out of the trail, where they would be taken for the shared room's.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "messages/types/audit.hpp"

namespace vigie::actors {

class LocalAudit final : public AuditRecorder {
 public:
  /// @param recorded The local entries up to it were applied by an earlier process. The few after
  /// it may get a second line.
  LocalAudit(AuditRecorder& trail, LogIndex recorded) : trail_(trail), recorded_(recorded) {}

  void record(const Accessor& who, const Access& access) override {
    std::string detail = "room=local";
    if (!access.detail.empty()) (detail += ' ') += access.detail;
    Access marked = access;
    marked.detail = detail;
    marked.entry = {};
    trail_.record(who, marked);
  }
  void flush() override { trail_.flush(); }
  LogIndex last_entry() const override { return recorded_; }
  bool is_failing() const override { return trail_.is_failing(); }
  /// No other centre could witness it.
  std::optional<AuditHead> synced_head() const override { return std::nullopt; }
  Result<std::string> answer(const Accessor& auditor, std::string_view request) override {
    return trail_.answer(auditor, request);
  }

 private:
  AuditRecorder& trail_;
  const LogIndex recorded_;
};

}  // namespace vigie::actors
