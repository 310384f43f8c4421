// The child processes of `vigie demo` and their temporary directory. The destructor ends the
// processes and deletes the directory. If the demo is killed, the kernel still ends the processes.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <filesystem>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "messages/types/base/result.hpp"

namespace vigie::cli {

class DemoProcesses {
 public:
  DemoProcesses() = default;
  ~DemoProcesses() { clean_up(); }
  DemoProcesses(const DemoProcesses&) = delete;
  DemoProcesses& operator=(const DemoProcesses&) = delete;

  /// Creates the directory in $TMPDIR. The timeout of all later waits starts now.
  Result<void> begin(std::chrono::seconds timeout);
  const std::filesystem::path& folder() const { return folder_; }

  /// Starts a program that is installed beside this one, and expects it to keep running.
  /// @param name Of the process, in messages. @errors Errc::not_found, Errc::io_error.
  Result<void> start(const std::string& name, const std::vector<std::string>& command);
  /// Runs such a program to its end.
  /// @return Its standard output. @errors Errc::busy: it failed, with its messages. As wait_for().
  Result<std::string> run(const std::string& name, const std::vector<std::string>& command);

  /// Calls `is_done` every few milliseconds until it returns true.
  /// @errors Errc::stopping: a signal. Errc::timeout. Errc::unreachable: a started process ended.
  Result<void> wait_for(const std::string& what, const std::function<bool()>& is_done);
  /// May be called more than once.
  void clean_up();

 private:
  Result<pid_t> spawn(const std::string& name, std::vector<std::string> command);
  /// The error of wait_for() if one of its conditions holds.
  Result<void> check(const std::string& what);
  std::string messages_of(const std::string& name) const;

  std::filesystem::path folder_;
  std::chrono::steady_clock::time_point deadline_;
  std::map<std::string, pid_t> running_;
};

}  // namespace vigie::cli
