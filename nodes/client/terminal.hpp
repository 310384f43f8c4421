// The input and the alerts of a reading client on a terminal (ops/docs/reading-clients.md).
//
// Standard input may hold lines that were pasted for an earlier patient. Every answer therefore
// ends with a line that names its exam, and a text starts only after such a line.
#pragma once

#include <atomic>
#include <string>
#include <thread>

#include "nodes/client/reader.hpp"

namespace vigie::client {

/// Reads a radiologist's texts from standard input, and prints to standard output. It takes all of
/// the Reader's notices, and prints those that have an alert.
class Terminal {
 public:
  /// @param reader Must outlive the Terminal, whose destructor closes it.
  explicit Terminal(Reader& reader);
  Terminal(const Terminal&) = delete;
  Terminal& operator=(const Terminal&) = delete;
  ~Terminal();

  /// False once the input has ended.
  bool is_open() const;
  /// As Reader::next_exam(). Between two exams, it asks what becomes of each outdated report.
  /// @errors Also stopping, when the input ends.
  Result<Assignment> next_exam();
  /// Accepts and shows the exam, reads its report or a countersignature, reads that back, and signs
  /// it if the radiologist agrees. It prints why a step has failed; the exam then comes again.
  void read(Assignment& exam);

 private:
  void print_alerts();
  void settle_outdated_reports();
  /// @return false: the radiologist must be asked again.
  bool settle(const Details& shown);
  bool revise(const Details& shown, ReportKind kind);

  Reader& reader_;
  std::atomic<bool> may_have_outdated_ = true;  ///< at first, from before this run
  std::thread alerts_;
};

}  // namespace vigie::client
