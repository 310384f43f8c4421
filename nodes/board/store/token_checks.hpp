// The checks of API tokens that have no login yet. A token cannot be guessed, so a failure delays
// nothing. A check takes a connection to a node for some seconds, so their number is limited, and
// tokens that were refused before have a separate limit.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "messages/types/base/result.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::board {

class TokenChecks {
 public:
  static constexpr int running_max = 64, running_from_one_max = 8, repeated_max = 4;
  /// A refused token may become valid: a node was behind, or its end date is extended.
  static constexpr Millis refusal_lasts{10'000}, refusal_remembered{600'000};
  using Done = std::function<void(const Result<void>&)>;

  /// `done` gets the outcome of the token's check; or, at once, Errc::unauthorised or Errc::busy.
  /// @return true: the caller must start that check, and call finish().
  [[nodiscard]] bool join(const std::string& token, const std::string& address, BootTime now,
                          Done done);
  void finish(const std::string& token, const Result<void>& outcome, BootTime now);

 private:
  struct Check {
    std::string address;
    bool is_repeated = false;
    std::vector<Done> waiting = {};
  };
  bool has_room(const Check& check) const;

  std::map<std::string, Check> running_;
  std::map<std::string, BootTime> refused_at_;
};

}  // namespace vigie::board
