// One running centre: settings in, a node that serves out. The only place that knows every part.
//
// Start order: preflight checks, supervised actors, journal, disk thread, room actor, link, MLLP
// listeners, HTTP. What happens when a part fails: actors/supervisor/restart_table.hpp.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "config/settings/settings.hpp"
#include "messages/types/base/result.hpp"

namespace vigie::site {

class Site {
 public:
  /// Starts everything; serves when it returns.
  /// @param version Of the program, for status and logs.
  /// @errors From the part that could not start: foreign_folder, locked, corrupt, port_in_use,
  /// bad_configuration, unauthorised (the self-test of the doors), io_error. unreachable: a listen
  /// address does not exist yet, so try again later.
  static Result<std::unique_ptr<Site>> start(const settings::SiteSettings& settings,
                                             const std::string& version);
  /// stop().
  ~Site();
  Site(const Site&) = delete;
  Site& operator=(const Site&) = delete;

  /// What the node does, in a few words. Asks the room, as /readyz does, and waits a second at
  /// most. Nothing: the room does not answer.
  std::optional<std::string> state();
  /// Reads hospitals' certificates again whose files have changed, or all of them. Waits for disks.
  void look_after_certificates(bool is_asked);
  /// For tests: ends the "reader", "regulator", "queue" or "delivery" actor as a crash would.
  /// @return false: no supervised actor has that name.
  bool kill_actor(std::string_view name);

  /// Tells the room that the coming stop is planned. Waits a second at most.
  void announce_stop();
  /// Leaves in good order: answers who waits, writes what is pending, closes. Idempotent.
  void stop();

 private:
  struct Parts;
  explicit Site(std::unique_ptr<Parts> parts);
  std::unique_ptr<Parts> parts_;
};

}  // namespace vigie::site
