// Records login events: in the board's log, and in the audit trail of the node that the board's own
// connection reaches. A login never waits for either.
#pragma once

#include <filesystem>

#include "config/settings/board_file.hpp"
#include "nodes/board/connection/user_connection.hpp"
#include "nodes/board/http/worker.hpp"
#include "nodes/board/store/login_events.hpp"

namespace vigie::board {

class LoginAudit {
 public:
  /// @param connection Under the board's own key; null: events go to the log only.
  LoginAudit(const settings::BoardSettings& settings, Worker& disk, UserConnection* connection);
  /// Before `disk` ends, so that it writes the events that still wait.
  ~LoginAudit();
  LoginAudit(const LoginAudit&) = delete;
  LoginAudit& operator=(const LoginAudit&) = delete;

  void record(const LoginEvent& event);
  /// Once a second: retries.
  void sweep();

 private:
  void send();
  void write_file();

  std::filesystem::path file_;
  Worker& disk_;
  UserConnection* connection_;
  LoginEvents events_;
  bool is_sending_ = false, is_writing_ = false, is_file_old_ = false, has_disk_failed_ = false;
};

}  // namespace vigie::board
