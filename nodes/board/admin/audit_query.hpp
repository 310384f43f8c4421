// One query of the audit trail. Each node has a trail of its own, so the query connects to every
// centre under the auditor's key, and merges their lines.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "nodes/board/admin/trail_reader.hpp"
#include "nodes/board/connection/users.hpp"

namespace vigie::board {

struct AuditCriteria {
  audit::PageRequest filters;
  std::string kind;
  std::size_t size = 100;
  std::vector<TrailPosition> page;  ///< empty: the start of every trail
};

/// @errors bad_value, with the field in `about`.
Result<AuditCriteria> audit_criteria_in(const Json& body, const Directory& directory);

class AuditQuery {
 public:
  /// Starts the query. `done` runs once, from the event loop, and may destroy this object.
  AuditQuery(Loop& loop, const Users& users, const link::KeyPair& keys,
             std::shared_ptr<const Directory> directory, AuditCriteria criteria,
             std::function<void()> done);

  /// `records`, `next` and `missing`. Once, after `done`.
  Json take_reply(Language language);

 private:
  struct Centre {
    std::string name;
    TrailPosition start;
    std::unique_ptr<UserConnection> connection;  ///< null: board.toml does not list it
    std::optional<TrailReader> reader;
    std::string problem;
    bool is_busy = false;
  };
  void begin_pass();
  void ask(Centre& centre);
  void end_pass_when_idle();
  void resolve_order();

  Loop& loop_;
  std::shared_ptr<const Directory> directory_;
  AuditCriteria criteria_;
  std::function<void()> done_;
  std::vector<Centre> centres_;
  bool is_resolving_order_;  ///< the first pass finds the exams that had the order number
  BootTime deadline_;
  Waiting ending_;
};

}  // namespace vigie::board
