// The users of the centres' local rooms: hospitals with HL7 feeds, the person who confirms that a
// centre works alone, and readers who read, regulate and copy shared exams there.
#pragma once

#include <map>
#include <memory>
#include <vector>

#include "tests/sim/listener.hpp"

namespace vigie::sim {

class LocalUsers final : public Target {
 public:
  /// @param people Those of the shared room; one of them confirms.
  LocalUsers(Town& town, const Directory& directory, Findings& findings,
             const std::vector<std::unique_ptr<Person>>& people);
  ~LocalUsers() override;

  void on_event(std::uint32_t kind, std::uint64_t value) override;

 private:
  class Team;

  void look_after(SiteId site);
  void confirm(SiteId site);

  Town& town_;
  Findings& findings_;
  const std::vector<std::unique_ptr<Person>>& people_;
  Chance chance_;
  std::vector<std::unique_ptr<Listener>> listeners_;  ///< by site number - 1
  std::vector<std::unique_ptr<Target>> hospitals_;
  std::vector<std::unique_ptr<Team>> teams_;  ///< of all openings, since events may still name them
  std::map<SiteId, Team*> current_;
};

/// @param pause Between two orders, on average.
std::unique_ptr<Target> make_feed_hospital(Town& town, const Establishment& hospital,
                                           std::vector<Listener*> entries, Time pause);

}  // namespace vigie::sim
