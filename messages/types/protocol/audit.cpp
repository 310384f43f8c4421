#include "messages/types/protocol/audit.hpp"

namespace vigie {

AuditRecorder& no_audit() {
  struct Nothing final : AuditRecorder {
    void record(const Accessor&, const Access&) override {}
    void flush() override {}
    LogIndex last_entry() const override { return {}; }
    std::optional<AuditHead> synced_head() const override { return std::nullopt; }
    Result<std::string> answer(const Accessor&, std::string_view) override {
      return Error{Errc::unknown_command, "this node has no audit trail"};
    }
  };
  static Nothing nothing;
  return nothing;
}

}  // namespace vigie
