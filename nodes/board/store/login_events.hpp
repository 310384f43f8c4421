// Login events on their way to a node's audit trail. They wait here, and in a file, while no node
// answers. Pure: LoginAudit sends them and writes the file.
#pragma once

#include <cstddef>
#include <deque>
#include <string>
#include <string_view>

#include "messages/types/base/ids.hpp"
#include "messages/types/base/time.hpp"

namespace vigie::board {

/// Has no member for the typed name: people type their password into that field.
struct LoginEvent {
  std::string event;    ///< "login", "logout", "enrol"...
  std::string outcome;  ///< "ok", or the refusal's code
  std::string address;
  PersonId person = {};  ///< 0: unknown
  KeyId key = {};
  std::string detail = {};  ///< the method or the cause
};

class LoginEvents {
 public:
  static constexpr std::size_t count_max = 10'000;

  /// @param saved An earlier text(); lines that are not events are skipped.
  LoginEvents(std::string board, std::string_view saved);

  /// When count_max are waiting, the event is counted instead, and `events_dropped` follows later.
  void add(const LoginEvent& event, UtcTime now);
  bool empty() const { return lines_.empty(); }
  /// The argument of a `record` query with the oldest events.
  std::string next_batch();
  /// Removes the events of the last next_batch().
  void acknowledge(UtcTime now);
  /// One JSON object per line.
  std::string text() const;

 private:
  std::string board_;
  std::deque<std::string> lines_;
  std::size_t batch_ = 0, dropped_ = 0;
};

}  // namespace vigie::board
